//! Removal of the legs and tickets of an event that leaves the shard. Its seats are not freed, so the feed reports
//! nothing.

use super::seat::LegNo;
use super::{SeatTable, TicketTable, Tickets};
use crate::due::DueIndex;
use crate::ids::EventId;
use crate::slab::Keyed;

impl SeatTable {
    /// Removes the legs and tickets of an event without freeing their seats. The caller must then call
    /// [`SeatTable::remove_event`].
    pub(crate) fn forget_sales(&mut self, event: EventId, table: &mut TicketTable, due: &mut DueIndex) {
        let tickets = Tickets { table, seats: self }.sorted_of(event);
        for ticket in tickets {
            table.forget(&ticket, self.legs.find(ticket.leg_key()).map(|no| no.0), due);
        }
        for no in self.leg_numbers(event).collect::<Vec<LegNo>>() {
            let record = self.legs.remove(no, &self.sections);
            self.returned.remove(&record.key());
            self.held_prices.remove(&record.key());
            self.end_claim(&record);
            table.old_codes.unsold.remove(&record.generation);
            let section = self.sections[record.section as usize].key();
            self.on_sale.forget_section(section);
        }
    }
}
