//! The state of a sale after it is resumed.

use back_office::events::sale::next_state;
use ledger::Timestamp;
use ledger::events::Sale;

/// Release 0.6.0 left the time of the opening in the future.
#[test]
fn a_pause_remembers_that_a_sale_was_opened_early() {
    let mut rules = ledger::examples::rules();
    (rules.sale, rules.opens_at) = (Sale::Open, Timestamp(2));
    rules.set_sale(Sale::Paused, Timestamp(1));
    let resumed = next_state(&rules, "resume", true, Timestamp(1));
    assert_eq!(resumed.ok(), Some(Sale::Open));
}

#[test]
fn resuming_does_not_open_a_sale_early_that_a_repair_has_paused() {
    let mut rules = ledger::examples::rules();
    (rules.sale, rules.opens_at) = (Sale::Paused, Timestamp(2));
    for (was_scheduled, now, expected) in [
        (true, 1, Sale::Scheduled),
        (true, 2, Sale::Open),
        (false, 1, Sale::Open),
    ] {
        let resumed = next_state(&rules, "resume", was_scheduled, Timestamp(now));
        assert_eq!(resumed.ok(), Some(expected));
    }
}
