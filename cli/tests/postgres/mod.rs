//! Goal: `usher export postgres` keeps a real PostgreSQL equal to the cluster, through outages, kills and a restore,
//! and the manual's queries give the right figures.
//!
//! Method: scripts start the nodes, the database and the exporter. The random seasons (`../seasons/`) check the export
//! as well.

use std::path::PathBuf;
use std::process::Command;

use crate::support::USHER;

fn run(script: &str, programs: &[PathBuf]) {
    let node = test_programs::debian("node", "nodejs");
    let openssl = test_programs::debian("openssl", "openssl");
    let (Some(node), Some(_), Some(postgres)) = (node, openssl, test_programs::postgres()) else {
        return;
    };
    let script = format!("{}/tests/postgres/{script}", env!("CARGO_MANIFEST_DIR"));
    let status = Command::new(node)
        .args([&script, USHER])
        .arg(postgres)
        .args(programs)
        .status();
    assert!(status.expect("node starts").success());
}

#[test]
fn the_manuals_queries_are_right_and_outages_lose_nothing() {
    if let Some(pooler) = test_programs::debian("pgbouncer", "pgbouncer") {
        run("story.mjs", &[pooler]);
    }
}

/// `EXPORT_KILLS` sets the number of kills.
#[test]
fn the_tables_equal_the_ledger_after_random_kills() {
    run("chaos.mjs", &[]);
}
