//! Goal: after random seasons, every report about money is right to the cent, also with killed nodes and after a restore.
//!
//! Method: scripts start the nodes and run the seasons over HTTP. `main.mjs` makes one step at a time and compares the reports with an
//! independent model; `cargo xtask seasons N` runs more of its seasons. In `clerks/`, six clerks make `CLERK_CHANGES` changes
//! concurrently, and the books are compared with each other.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::USHER;

fn run(script: &str, postgres: Option<PathBuf>) {
    let Some(node) = test_programs::debian("node", "nodejs") else {
        return;
    };
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/seasons");
    let mut node = Command::new(node);
    node.arg(folder.join(script)).arg(USHER).args(postgres);
    assert!(node.status().expect("node starts").success());
}

#[test]
fn every_report_agrees_with_the_model() {
    run("main.mjs", test_programs::postgres());
}

#[test]
fn the_books_agree_after_six_clerks_and_crashes() {
    run("clerks/main.mjs", None);
}
