//! Blocking of freed seats that are not for sale.
//!
//! A freed seat must not always return to the sale: a corrected plan may have blocked it while an order had it, or it
//! may be reserved for the holders of a voucher. So all freed seats are checked against the plan at the end of each
//! command, and after each message of a delivery.

use probes::planted;

use super::SeatTable;
use crate::due::DueIndex;
use crate::events::EventPlan;
use crate::ids::*;
use crate::outcome::LegSeats;
use crate::seat_list::SeatList;

impl SeatTable {
    /// Updates an event's seats from a corrected plan: the prices, the blocked seats and the standing capacities. Also
    /// creates the areas that the plan has added.
    pub(crate) fn correct(&mut self, plan: &EventPlan, now: Timestamp, due: &mut DueIndex) {
        self.keep_held_prices(plan);
        let Some(event_at) = self.event_index.get(&plan.event).copied() else {
            return;
        };
        let event = &mut self.events[event_at as usize];
        let sections = event.sections.iter().zip(&plan.sections);
        for (at, planned) in sections.filter(|(at, _)| **at != super::ELSEWHERE) {
            let section = &mut self.sections[*at as usize];
            let before = section.counts();
            section.correct(planned);
            event.counts.replace(&before, &section.counts());
        }
        self.add_sections(plan, event_at);
        self.schedule_stock_report(plan.event, now, due);
    }

    /// Temporarily unblocks `seats`, which the event's plan excludes from the sale, so that the command that is being
    /// applied can hold them. The seats of imported tickets stay blocked.
    pub(crate) fn unblock(&mut self, key: SectionKey, seats: &[SeatNo]) {
        for seat in seats {
            if self.section(key).is_none_or(|it| !it.is_imported(*seat)) {
                self.make_room_for_seat(key, *seat);
            }
        }
    }

    /// [`Self::make_room`] for one numbered seat.
    pub(super) fn make_room_for_seat(&mut self, key: SectionKey, seat: SeatNo) {
        let seat = SeatList::new(&[seat]).expect("one seat");
        self.make_room(key, &LegSeats::Numbered(seat));
    }

    /// Makes `seats` available to the command that is being applied, although they are not on sale. The command can
    /// then hold numbered seats that are blocked, or standing places in a full section.
    pub(crate) fn make_room(&mut self, key: SectionKey, seats: &LegSeats) {
        let Some(at) = self.event(key.event).and_then(|event| event.section(key.section)) else {
            return;
        };
        let section = &mut self.sections[at as usize];
        let before = section.counts();
        section.make_room(seats);
        self.unsettled.push((at, *seats));
        let event = &mut self.events[section.event_at()];
        event.counts.replace(&before, &section.counts());
    }

    /// Blocks those of the freed seats that the event's plan does not offer for sale.
    pub(crate) fn settle(&mut self) {
        if self.unsettled.is_empty() {
            return;
        }
        for (at, seats) in std::mem::take(&mut self.unsettled) {
            planted!(BlockedSeatOnSale => continue);
            let section = &mut self.sections[at as usize];
            let event_at = section.event_at();
            if self.events[event_at].pools.has(at) {
                self.settle_pools(event_at);
                continue;
            }
            let before = section.counts();
            section.settle(&seats);
            let event = &mut self.events[event_at];
            event.counts.replace(&before, &section.counts());
            if before != section.counts() {
                probes::reached(probes::Mark::FreedSeatBlocked);
            }
        }
    }
}
