//! `cargo xtask seasons`: random seasons over HTTP, whose reports about money are compared with an independent model,
//! or with the books of Adyen and the bank.

use crate::runner::named_tests;

const WITH_MODEL: &str = "seasons::every_report_agrees_with_the_model";
const OUTSIDE: &str = "seasons::the_journal_has_what_adyen_and_the_bank_have_moved";

#[derive(clap::Args)]
pub struct Args {
    /// Number of seasons.
    count: u64,
    /// Seed of the first season. The others have the following ones.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Pay at stand-ins of Adyen and a bank, which take money back, and compare their books with the journal.
    #[arg(long)]
    outside: bool,
}

pub fn run(args: &Args) -> Result<(), String> {
    let variables = [
        ("SEASONS", args.count.to_string().into()),
        ("SEASONS_SEED", args.seed.to_string().into()),
    ];
    let test = if args.outside { OUTSIDE } else { WITH_MODEL };
    named_tests("--test=nodes", &[test], &variables)
}
