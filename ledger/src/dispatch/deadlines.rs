//! The handler of each kind of deadline (P5). It is harmless to handle a deadline late, because every decision compares
//! the deadline with the clock again.

use crate::due::Due;
use crate::ids::Timestamp;
use crate::limits::DEADLINES_PER_TICK_MAX;
use crate::outcome::{Acceptance, Outcome};
use crate::state::Ledger;

impl Ledger {
    /// Handles deadlines that have passed, earliest first. One call handles only a limited number of deadlines.
    pub(crate) fn tick(&mut self, now: Timestamp) -> Outcome {
        let mut swept = 0;
        while swept < probes::limit(DEADLINES_PER_TICK_MAX, 3) {
            let Some((_, due)) = self.due.pop_due(now) else {
                break;
            };
            swept += 1;
            match due {
                Due::Order(order) => self.order_due(order, now),
                // Fallback for an order of another home shard that sends no messages.
                Due::Leg(leg) => {
                    self.seats.expire(leg, now, &mut self.due);
                }
                Due::WaitingRoom(event) => self.waiting_room_due(event, now),
                Due::Stock(event) => self.stock_due(event, now),
                Due::Resale(ticket) => self.resale_due(ticket, now),
            }
        }
        swept += self.continue_refunds(now) + self.abort_overdue(now);
        Ok(Acceptance::Ticked { swept: swept as u32 })
    }
}
