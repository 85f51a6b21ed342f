//! A server of the stand-in for scripts that are run by hand. It prints its address, and runs until it is ended.
#![expect(clippy::print_stdout, reason = "a command-line tool")]

use std::sync::Arc;

use test_adyen::{Account, Server, Webhooks};

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let server = Server::start(Account::new("OperaECOM"), Webhooks::default(), Arc::default()).await;
    println!("{}", server.address);
    std::future::pending::<()>().await;
}
