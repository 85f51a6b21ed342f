//! `usher bench rush --scalper`: what the rules of a sale leave of a reseller's profit.

use std::path::Path;

use super::{Error, start};
use crate::print_line;

/// Holds the sale with other rules each time.
pub(super) async fn measure(accounts: u16, json: bool, dir: &Path) -> Result<(), Error> {
    let cluster = start(dir, 3, 8).await?;
    let outcomes = workload::scalper::run(&cluster, accounts).await;
    cluster.stop().await;
    for outcome in outcomes? {
        print_line(&match json {
            true => serde_json::to_string(&outcome).expect("plain data under plain keys"),
            false => outcome.to_string(),
        });
    }
    Ok(())
}
