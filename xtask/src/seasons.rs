//! `cargo xtask seasons`: random seasons over HTTP, whose reports about money are compared with an independent model.

use crate::run::{FEATURES, check};
use crate::test::linting_cargo;

#[derive(clap::Args)]
pub struct Args {
    /// Number of seasons.
    count: u64,
    /// Seed of the first season. The others have the following ones.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

/// Uses the build of `cargo xtask test`.
pub fn run(args: &Args) -> Result<(), String> {
    let mut test = linting_cargo(&["test", "--locked", "--workspace", FEATURES, "--test=nodes"]);
    test.args(["--", "--nocapture", "--exact"])
        .arg("seasons::every_report_agrees_with_the_model")
        .env("SEASONS", args.count.to_string())
        .env("SEASONS_SEED", args.seed.to_string());
    check(test)
}
