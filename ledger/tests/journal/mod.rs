//! Goal (P13): postings and documents never change, the journal agrees with the provider's books and with the tills,
//! and no buyer gets money twice.
//!
//! Method: one seed is the life of one order with an honest provider (`books.rs`) and random steps of its buyer, of
//! clerks and of the bank (`steps.rs`). The properties are checked after every command (`season.rs`). Planted bugs show
//! that the checks detect errors.

mod books;
mod season;
mod steps;

use std::collections::BTreeSet;

use ledger::journal::PostingKind;
use ledger::{Command, Money};
use season::Season;
use test_ledger::seeds;

const SEEDS: u64 = 1_500;

/// The kinds of postings of a seed, and whether each was a reversal.
fn run(seed: u64) -> Result<BTreeSet<(PostingKind, bool)>, String> {
    let season = seeds::run(seed, Season::new(seed), Season::play)?;
    let postings = season.postings.iter();
    Ok(postings.map(|it| (it.kind, it.is_reversal)).collect())
}

#[test]
fn the_journal_agrees_with_provider_and_tills_and_never_changes() {
    let mut seen = BTreeSet::new();
    for seed in 0..SEEDS {
        seen.extend(run(seed).unwrap_or_else(|failure| panic!("{failure}")));
    }
    // All kinds but spent credit, which `ticket_histories` covers.
    let reversed = seen.iter().filter(|(_, is_reversal)| *is_reversal).count();
    assert!(seen.len() - reversed == 10 && reversed >= 5, "{seen:?}");
}

/// At cluster version 7: after a restore, the provider reports the lost refund and still knows its key.
#[test]
fn a_refund_has_another_key_after_one_that_only_the_provider_has_reported() {
    let key_after = |total| {
        let bought = (0..).step_by(3).map(Season::new).find_map(|mut season| {
            season.buy();
            (season.books.charged > 2).then_some(season)
        });
        let mut season = bought.expect("a payment by card");
        let order = season.id;
        let report = Command::RecordReturned {
            order,
            attempt: 1,
            opened_s: None,
            total: Money(total),
            failures: 0,
            carried: Vec::new(),
            report: 0,
        };
        assert_eq!(season.apply(report).is_ok(), total > 0);
        assert!(season.apply(Command::StartRefund { order }).is_ok());
        let due = season.ledger().payments_due(1).pop().expect("a refund");
        (due.attempt, due.seats.0, due.request)
    };
    assert_eq!([0, 1, 2].map(key_after), [(1, 0, 0), (1, 0, 1), (1, 0, 2)]);
}

#[test]
#[cfg(debug_assertions)]
fn planted_bugs_of_the_journal_are_detected() {
    seeds::assert_detected(&seeds::bugs_of("journal"), SEEDS, |seed| run(seed).is_err());
}
