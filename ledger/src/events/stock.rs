//! Counting of the remaining tickets (stock) for the waiting rooms of sale phases and of events with areas. In these
//! two cases, the stock is not simply the sum of the available seats of one event's sections.

use super::{ALL_PERCENT, EventPlan, Sale};
use crate::ids::{EventId, Timestamp};
use crate::messages::Message;
use crate::seats::Stock;
use crate::state::Ledger;

impl Ledger {
    /// Counts the tickets that this shard has left for an event that sells areas (products without numbered seats).
    /// `None` if the event is unknown or has no areas.
    pub(super) fn area_stock(&self, event: EventId, now: Timestamp) -> Option<Stock> {
        let plan = Some(&self.events.get(&event)?.plan).filter(|it| it.has_areas())?;
        Some(plan.stock(self.seats.section_counts(event), ALL_PERCENT, now, |_| true))
    }

    /// The tickets that a sale phase can still sell in this shard, summed over all nights of its tour and limited to
    /// the phase's share of each section. `None` if the event is not a phase. The seats of a night whose sale is paused
    /// count as held, because they may become available again. If all nights are paused, admission stands still, and
    /// the seats count as they will afterwards.
    pub(super) fn phase_stock(&self, event: EventId, now: Timestamp) -> Option<Stock> {
        let ceiling = self.events.get(&event)?.plan.rules.phase()?.ceiling_percent;
        let mut stock = Stock::default();
        let on_sale = |night: &&EventPlan| !night.rules.has_night_ended(now);
        let is_paused = self.has_only_paused_nights(event, now);
        for night in self.other_nights(event).filter(on_sale) {
            let kept = &night.rules.standby_sections;
            let counts = self.seats.section_counts(night.event);
            let own = night.stock(counts, ceiling, now, |it| !kept.contains(&it));
            let sum = match night.rules.sale {
                Sale::Paused if !is_paused => &mut stock.held,
                _ => &mut stock.available,
            };
            *sum = sum.saturating_add(own.available);
            stock.held = stock.held.saturating_add(own.held);
        }
        Some(stock)
    }

    /// Schedules a report of this shard's remaining tickets to the waiting room of each sale phase of an event's tour.
    /// Phases that have ended or are being archived get no report. Called after the event or its seats have changed.
    pub(crate) fn schedule_phase_stock(&mut self, event: EventId, now: Timestamp) {
        let phases = self.phases(event).filter(|it| !it.rules.has_phase_ended(now));
        let phases = phases.map(|it| it.event);
        let phases: Vec<_> = phases.filter(|it| !self.archive.is_sealed(*it)).collect();
        for phase in phases {
            self.seats.schedule_stock_report(phase, now, &mut self.due);
        }
    }

    /// Asks the other shards to report their remaining tickets (stock) again, because their earlier reports may have
    /// arrived before this shard had created the waiting room. This is needed only for sale phases and events with
    /// areas. For other events, the initial stock is computed from the event's plan.
    pub(super) fn request_stock(&mut self, plan: &EventPlan) {
        let shards = match &plan.rules.tour {
            _ if plan.rules.waiting_room_shard != self.shard => return,
            Some(tour) if plan.is_phase() => tour.shards(),
            _ if plan.has_areas() && plan.rules.queue.is_some() => plan.shards(),
            _ => return,
        };
        for shard in shards.into_iter().filter(|it| *it != self.shard) {
            let event = plan.event;
            self.outboxes.send(shard, Message::ReportStock { event });
        }
    }
}
