//! Splitting of a box office order into legs. A group booking can have more seats in one section than a single leg can
//! hold.

use api_types::problem::Problem;
use catalogue::EventRecord;
use ledger::command::{LegWant, Want};
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::seat_list::SeatList;
use ledger::{SeatNo, SectionNo};

use super::plan::{refuse_imported, within_legs_max};

/// Splits a list of seats into legs, the parts of an order that each lie in one section, and keeps their sequence. The
/// seats of a section must be adjacent in the list; a standing place has no seat number.
pub fn group_legs(record: &EventRecord, seats: &[(SectionNo, Option<SeatNo>)]) -> Result<Vec<LegWant>, Problem> {
    let mut legs = Vec::new();
    for seats in seats.chunk_by(|one, next| one.0 == next.0) {
        let (section, count) = (seats[0].0, seats.len() as u8);
        let numbers: Vec<SeatNo> = seats.iter().filter_map(|seat| seat.1).collect();
        for seat in &numbers {
            refuse_imported(record, section, *seat)?;
        }
        let lists = numbers.chunks(SEATS_PER_LEG_MAX).filter_map(SeatList::new);
        let wants = lists.map(|seats| Want::Seats { section, seats });
        let standing = numbers.is_empty().then_some(Want::Standing { section, count });
        let plan = record.plan.section(section);
        let shard = plan.expect("a section of the event").shard;
        legs.extend(wants.chain(standing).map(|want| LegWant { shard, want }));
    }
    within_legs_max(legs)
}
