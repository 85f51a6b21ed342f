//! Seat ids as the API writes them.

use catalogue::{EventRecord, seat_ids};
use ledger::events::Layout;
use ledger::{SeatNo, SectionNo};

/// `<section>-<row>-<number>`; `None` in a standing section.
pub fn seat_id(record: &EventRecord, section: SectionNo, seat: SeatNo) -> Option<String> {
    let seats_per_row = seats_per_row(record, section)?;
    let name = record.section_name(section);
    Some(seat_ids::seat_id(name, seats_per_row, seat))
}

/// `None` in a standing section.
pub fn seats_per_row(record: &EventRecord, section: SectionNo) -> Option<u16> {
    match &record.plan.section(section)?.layout {
        Layout::Seated(grid) => Some(grid.seats_per_row),
        Layout::Standing { .. } => None,
    }
}
