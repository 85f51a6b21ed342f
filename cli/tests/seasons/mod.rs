//! Goal: after random seasons, every report about money agrees with an independent model to the cent, also with killed nodes and
//! after a restore.
//!
//! Method: `main.mjs` starts the nodes and runs the seasons over HTTP. `cargo xtask seasons N` runs this test with more of them.

use std::process::Command;

use crate::support::USHER;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/seasons/main.mjs");

#[test]
fn every_report_agrees_with_the_model() {
    let Some(node) = test_programs::debian("node", "nodejs") else {
        return;
    };
    let mut script = Command::new(node);
    script.args([SCRIPT, USHER]).args(test_programs::postgres());
    let status = script.status();
    assert!(status.expect("node starts").success());
}
