//! Adjustment of the seat table's deadlines after an operator has set the shard's clock back (`state/reset_clock.rs`).

use std::collections::BTreeSet;

use super::SeatTable;
use super::legs::{LegRecord, LegState};
use crate::clock::Rewind;
use crate::due::{Due, DueIndex};
use crate::ids::EventId;
use crate::limits::{ENDED_LEG_MARGIN_MS, LEG_EXPIRY_MARGIN_MS, STOCK_REPORT_INTERVAL_MS};
use crate::slab::Keyed;

impl SeatTable {
    /// Adjusts the deadlines of the seat table after an operator has set the shard's clock back. This affects delayed
    /// releases of seats, stock reports, and the times until which ended legs are remembered.
    ///
    /// Holds of orders with another home shard keep their deadlines, because those deadlines were set by the other
    /// shard's clock.
    pub(crate) fn rewind(&mut self, rewind: Rewind, sealed: &BTreeSet<EventId>, due: &mut DueIndex) {
        let releasing = |leg: &LegRecord| (leg.state == LegState::Releasing).then(|| leg.key());
        for leg in self.legs.find_some(releasing) {
            let Some(no) = self.legs.find(leg) else {
                continue;
            };
            let record = self.legs.get_mut(no);
            due.clear(record.until, Due::Leg(leg));
            record.until = rewind.keep_remaining(record.until);
            due.set(record.until, Due::Leg(leg));
        }
        for event in self.event_ids().into_iter().filter(|it| !sealed.contains(it)) {
            let at = self.event_index.get(&event);
            let Some(seats) = at.and_then(|at| self.events.get_mut(*at as usize)) else {
                continue;
            };
            let stock = &mut seats.stock;
            stock.reported_at = stock.reported_at.min(rewind.to);
            if let Some(due_at) = &mut stock.due_at {
                due.clear(*due_at, Due::Stock(event));
                *due_at = rewind.limit(*due_at, STOCK_REPORT_INTERVAL_MS);
                due.set(*due_at, Due::Stock(event));
            }
            // Areas that had ended by the wrong clock are on sale again.
            if stock.has_areas {
                stock.schedule(event, rewind.to, due);
            }
        }
        let margin_ms = LEG_EXPIRY_MARGIN_MS + ENDED_LEG_MARGIN_MS;
        let latest = rewind.to.plus_ms(self.hold_ms_longest).plus_ms(margin_ms);
        self.ended.forget_by(latest);
    }
}
