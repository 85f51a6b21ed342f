//! Goal: after random seasons, every report about money is right to the cent, also with killed nodes and after a
//! restore.
//!
//! Method: scripts start the nodes and run the seasons over HTTP. `main.mjs` makes one step at a time and compares the
//! reports with an independent model; `cargo xtask seasons N` runs more of its seasons. In `outside/`, Adyen and a bank
//! take money back, and their books are compared with the journal. In `clerks/`, six clerks make `CLERK_CHANGES`
//! changes concurrently, and the books are compared with each other.

use std::ffi::OsString;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use test_adyen::{Account, Server, Webhooks};

use crate::support::USHER;

fn run(script: &str, argument: Option<OsString>) {
    let Some(node) = test_programs::debian("node", "nodejs") else {
        return;
    };
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/seasons");
    let mut node = Command::new(node);
    node.arg(folder.join(script)).arg(USHER).args(argument);
    assert!(node.status().expect("node starts").success());
}

#[test]
fn every_report_agrees_with_the_model() {
    run("main.mjs", test_programs::postgres().map(OsString::from));
}

#[tokio::test]
async fn the_journal_has_what_adyen_and_the_bank_have_moved() {
    let adyen = Server::start(Account::default(), Webhooks::default(), Arc::default()).await;
    let address = adyen.address.to_string().into();
    let seasons = tokio::task::spawn_blocking(|| run("outside/main.mjs", Some(address)));
    seasons.await.expect("the seasons keep both rules");
}

#[test]
fn the_books_agree_after_six_clerks_and_crashes() {
    run("clerks/main.mjs", None);
}
