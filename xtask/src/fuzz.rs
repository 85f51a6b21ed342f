//! `cargo xtask fuzz`: the tests that give parsers input with random changes (`test_changes`), with more seeds than
//! usual.

use crate::runner::named_tests;

/// All tests that use `test_changes`.
const TESTS: [&str; 9] = [
    "adyen::tests::changed_webhooks_and_reports_are_refused_or_read",
    "changed_bytes::changed_commands_are_refused_or_keep_the_invariants",
    "changed_bytes::changed_snapshots_of_a_ledger_are_refused_or_restored",
    "changed_bytes::changed_snapshots_of_the_system_group_are_refused_or_restored",
    "changed_statements_are_refused_or_read",
    "changed_texts::changed_tickets_are_refused",
    "changed_texts::changed_tokens_and_webhooks_are_refused",
    "settings::tests::changed_files_are_refused_or_read",
    "transport::wire::tests::changed_frames_are_refused_or_understood",
];

#[derive(clap::Args)]
pub struct Args {
    /// Time for each kind of input, such as a command or a part of a snapshot. There are about 250 kinds.
    #[arg(default_value_t = 2)]
    seconds: u64,
}

/// The tests' build checks for overflows, which a release build does not.
pub fn run(args: &Args) -> Result<(), String> {
    let seconds = ("USHER_FUZZ_SECONDS", args.seconds.to_string().into());
    named_tests("--tests", &TESTS, &[seconds])
}
