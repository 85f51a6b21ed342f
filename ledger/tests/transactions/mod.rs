//! Goal (P1, P2, P7, P11): every feature keeps its guarantees at an event on three shards, however its messages
//! interleave with other commands, and with a crash after any of them.
//!
//! Method: one seed is a sale of a tiny event (`steps.rs`). Messages are delivered one at a time, and a shard is often
//! replaced by its snapshot. Limits and seats are checked after every command, and the agreement of the shards whenever
//! no message is on its way (`sale.rs`). `LEDGER_SALES` sets the number of seeds.

mod exchanges;
mod locked_trade_in;
mod repair;
mod replaced_order;
mod sale;
mod steps;

use std::collections::BTreeSet;

use sale::Sale;
use test_ledger::seeds;

const SEEDS: u64 = 200;

/// The kinds of steps that were committed, or the log of a failed sale.
fn run(seed: u64) -> Result<BTreeSet<&'static str>, String> {
    seeds::run(seed, Sale::new(seed), Sale::play).map(|sale| sale.committed)
}

#[test]
fn features_keep_their_guarantees_across_shards() {
    let seeds = seeds::variable("LEDGER_SALES").unwrap_or(SEEDS);
    let committed = (0..seeds).flat_map(|seed| run(seed).unwrap_or_else(|log| panic!("{log}")));
    assert_eq!(committed.collect::<BTreeSet<_>>(), ledger::step::Step::KINDS.into());
}

#[test]
#[cfg(debug_assertions)]
fn planted_bugs_across_shards_are_detected() {
    use probes::Bug;
    let bugs = [
        Bug::SecondClaimWins,
        Bug::CodeCountedTwice,
        Bug::ResoldInBothShards,
        Bug::ExchangedMoneyRefunded,
    ];
    seeds::assert_detected(&bugs, SEEDS, |seed| run(seed).is_err());
}
