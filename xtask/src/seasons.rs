//! `cargo xtask seasons`: random seasons over HTTP, whose reports about money are compared with an independent model.

use crate::runner::named_tests;

const TEST: &str = "seasons::every_report_agrees_with_the_model";

#[derive(clap::Args)]
pub struct Args {
    /// Number of seasons.
    count: u64,
    /// Seed of the first season. The others have the following ones.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

pub fn run(args: &Args) -> Result<(), String> {
    let variables = [
        ("SEASONS", args.count.to_string().into()),
        ("SEASONS_SEED", args.seed.to_string().into()),
    ];
    named_tests("--test=nodes", &[TEST], &variables)
}
