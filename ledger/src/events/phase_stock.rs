//! The stock of phases: the seats of all nights in this shard that are within a phase's share.

use super::{EventPlan, Sale};
use crate::ids::{EventId, Timestamp};
use crate::messages::Message;
use crate::seats::Stock;
use crate::state::Ledger;

impl Ledger {
    /// `None` unless the event is a phase. The seats of a paused night count as held, because they may become available again.
    pub(super) fn phase_stock(&self, event: EventId, now: Timestamp) -> Option<Stock> {
        let ceiling = self.events.get(&event)?.plan.rules.phase()?.ceiling_percent;
        let mut stock = Stock::default();
        let on_sale = |night: &&EventPlan| !night.rules.has_night_ended(now);
        for night in self.other_nights(event).filter(on_sale) {
            let kept = &night.rules.standby_sections;
            let sections = self.seats.sections(night.event);
            for section in sections.filter(|it| !kept.contains(&it.key().section)) {
                let counts = section.counts();
                let sum = match night.rules.sale {
                    Sale::Paused => &mut stock.held,
                    _ => &mut stock.available,
                };
                *sum = sum.saturating_add(counts.available_below(ceiling));
                stock.held = stock.held.saturating_add(counts.held + counts.pinned);
            }
        }
        Some(stock)
    }

    /// Schedules the reports of the remaining phases of an event's tour, after a change of the event or its seats.
    pub(crate) fn schedule_phase_stock(&mut self, event: EventId, now: Timestamp) {
        let phases = self
            .phases(event)
            .filter(|it| !it.rules.has_phase_ended(now));
        let phases = phases.map(|it| it.event);
        let phases: Vec<_> = phases.filter(|it| !self.archive.is_sealed(*it)).collect();
        for phase in phases {
            self.seats.schedule_stock_report(phase, now, &mut self.due);
        }
    }

    /// Asks for the reports that other shards may have sent before this one had the phase's waiting room.
    pub(super) fn request_phase_stock(&mut self, plan: &EventPlan) {
        let tour = plan.rules.tour.as_ref().filter(|_| plan.is_phase());
        let Some(tour) = tour.filter(|_| plan.rules.waiting_room_shard == self.shard) else {
            return;
        };
        for shard in tour.shards().into_iter().filter(|it| *it != self.shard) {
            let event = plan.event;
            self.outboxes.send(shard, Message::ReportStock { event });
        }
    }
}
