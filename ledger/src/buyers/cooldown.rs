//! The cooldown after [unpaid holds](super::unpaid), which applies to all nights of a tour.

use super::BuyerKey;
use super::unpaid::Unpaid;
use crate::ids::{BuyerId, EventId, Timestamp};
use crate::outcome::Rejection;
use crate::state::Ledger;

impl Ledger {
    /// A buyer's record of unpaid holds over all nights of an event's tour; `None` if the buyer has no unpaid holds.
    ///
    /// When an order ends unpaid, the updated record is stored under that order's night. Different nights can therefore
    /// have different versions of the record, and this function returns the newest version.
    pub(crate) fn unpaid_in_tour(&self, key: BuyerKey) -> Option<Unpaid> {
        let own = self.unpaid.get(key);
        if self.tours.is_empty() {
            return own;
        }
        let progress = |it: &Unpaid| (it.pauses, it.orders, it.has_unconfirmed, it.transfer_ms);
        self.other_nights(key.event).fold(own, |latest, night| {
            let event = night.event;
            let other = self.unpaid.get(BuyerKey { event, ..key });
            other.into_iter().chain(latest).max_by_key(progress)
        })
    }

    /// The end of a buyer's cooldown after unpaid orders; `None` if they can order now. Only the buyer's home shard
    /// knows it.
    pub fn paused_until(&self, event: EventId, buyer: BuyerId) -> Option<Timestamp> {
        let until = self.unpaid_in_tour(BuyerKey { event, buyer })?.paused_until;
        (self.clock.now < until).then_some(until)
    }

    pub(crate) fn check_cooldown(&self, key: BuyerKey) -> Result<(), Rejection> {
        match self.paused_until(key.event, key.buyer) {
            Some(until) => {
                probes::reached(probes::Mark::PausedAfterUnpaidOrders);
                Err(Rejection::UnpaidOrdersMax { until })
            }
            None => Ok(()),
        }
    }

    /// Ends a buyer's sessions (periods for choosing seats after admission from a waiting room) at an event and in the
    /// sale phases of the event's tour.
    pub(crate) fn end_turns(&mut self, key: BuyerKey, now: Timestamp) {
        let phases = self.phases(key.event).map(|it| it.event);
        let phases: Vec<_> = phases.filter(|it| !self.archive.is_sealed(*it)).collect();
        for event in phases.into_iter().chain([key.event]) {
            // A session that ended within a pause would be extended with it.
            let at = self.pause(event).map_or(now, |pause| pause.since);
            self.buyers.end_session(BuyerKey { event, ..key }, at);
        }
    }
}
