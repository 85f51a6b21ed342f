//! Replaced values that issued documents still state.

use base::people::superseded::{PRESENT, Superseded, stated_time};
use ledger::Timestamp;

#[test]
fn a_later_change_never_alters_what_an_earlier_time_had() {
    let mut earlier = Superseded::default();
    // The clock goes back before the last change.
    for (until, value) in [(1_999, 'a'), (4_200, 'b'), (3_000, 'c')] {
        earlier.push(Timestamp(until), value);
    }
    let stated = |at_s: u64| earlier.at(stated_time(Timestamp(at_s * 1_000))).copied();
    assert_eq!(
        [0, 1, 2, 3, 4].map(stated),
        [Some('a'), Some('a'), Some('b'), Some('b'), None]
    );
    assert_eq!((earlier.iter().count(), earlier.at(PRESENT)), (2, None));
}
