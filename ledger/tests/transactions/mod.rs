//! Goal (P1, P2, P7, P11): every feature keeps its guarantees at an event on three shards, however its messages interleave with other
//! commands, and with a crash after any of them.
//!
//! Method: one seed is a sale of a tiny event (`steps.rs`). Messages are delivered one at a time, and a shard is often replaced by its
//! snapshot. Limits and seats are checked after every command, and the agreement of the shards whenever no message is on its way
//! (`sale.rs`). `LEDGER_SALES` sets the number of seeds.

mod exchanges;
mod locked_trade_in;
mod repair;
mod sale;
mod steps;

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use sale::Sale;

const SEEDS: u64 = 200;
/// An order that was replaced for another buyer exceeded that buyer's limit of a promo code.
const REGRESSION_SEED: u64 = 295;

/// The kinds of steps that were committed, or the log of a failed sale.
fn run(seed: u64) -> Result<BTreeSet<&'static str>, String> {
    let mut sale = Sale::new(seed);
    if catch_unwind(AssertUnwindSafe(|| sale.play())).is_ok() {
        return Ok(sale.committed);
    }
    Err(format!("{}seed {seed}", log_of(&sale)))
}

fn log_of(sale: &Sale) -> String {
    let log = sale.world.log.iter().flatten();
    let lines = log.map(|(shard, stamp, command, outcome)| {
        format!("{} {shard}: {command:?} -> {outcome:?}\n", stamp.at.0)
    });
    lines.collect()
}

#[test]
fn features_keep_their_guarantees_across_shards() {
    let seeds = std::env::var("LEDGER_SALES").map_or(SEEDS, |it| it.parse().expect("a number"));
    let committed = (0..seeds)
        .chain([REGRESSION_SEED])
        .flat_map(|seed| run(seed).unwrap_or_else(|log| panic!("{log}")));
    assert_eq!(
        committed.collect::<BTreeSet<_>>(),
        ledger::step::Step::KINDS.into()
    );
}

#[test]
#[cfg(all(debug_assertions, not(madsim)))]
fn planted_bugs_across_shards_are_detected() {
    use probes::Bug;
    for bug in [
        Bug::SecondClaimWins,
        Bug::CodeCountedTwice,
        Bug::ResoldInBothShards,
        Bug::ExchangedMoneyRefunded,
    ] {
        let search = || {
            probes::plant_in_thread(bug);
            (0..SEEDS).any(|seed| run(seed).is_err())
        };
        let is_found = std::thread::scope(|scope| scope.spawn(search).join());
        assert!(is_found.expect("no panic"), "{bug:?} went unnoticed");
    }
}
