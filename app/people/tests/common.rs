//! Constants and helpers that several test files use.

use ledger::version::NEWEST;
use ledger::{BuyerId, Timestamp};
use people::People;
use people::caps::Cap;

pub const ANN: BuyerId = BuyerId(1);
pub const NOW: Timestamp = Timestamp(1_000);

pub fn cap(people: &People, name: &str) -> Cap {
    let caps = People::caps(&|look| look(people), NEWEST);
    let cap = caps.into_iter().find(|cap| cap.name == name);
    cap.expect("a cap of this name")
}

/// The number of records in the table of this cap. Also asserts that every index has exactly the keys of its records.
#[track_caller]
pub fn indexed_records(people: &People, name: &str) -> u64 {
    assert_eq!(people.check_invariants(), Ok(()));
    cap(people, name).used
}
