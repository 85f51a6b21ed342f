//! A ticket's scans in the order in which they happened.
//!
//! The ledger keeps them in the order of their upload. If two offline doors admit the same ticket, the door that
//! reconnects first has the entry and the other one the clash, whichever scan was made first.

use ledger::scan::{Movement, RecordedScan};

use super::terms::Terms;

/// The scans that are not undone, oldest first. The earliest admission of a day is the entry, and a later one the
/// clash.
pub fn in_time_order(terms: &Terms, recorded: &[RecordedScan]) -> Vec<RecordedScan> {
    let mut scans: Vec<_> = recorded.iter().filter(|it| !it.is_undone).copied().collect();
    for index in 0..scans.len() {
        let (earlier, later) = scans.split_at_mut(index);
        let scan = &mut later[0];
        let day = terms.period_at(scan.at());
        let entries = earlier
            .iter_mut()
            .filter(|it| it.movement == Movement::Entry && it.is_within(day));
        if scan.movement == Movement::Clash
            && let Some(entry) = entries.min_by_key(|it| it.at_s)
            && scan.at_s < entry.at_s
        {
            std::mem::swap(&mut scan.movement, &mut entry.movement);
        }
    }
    scans.sort_by_key(|scan| scan.at_s);
    scans
}
