//! A buyer's budget for unpaid bank transfers at an event, or at all nights of a tour (P7, ADR 0139).
//!
//! The budget has three limits:
//! - The number of tickets that wait for a transfer is limited by the purchase limit per buyer.
//! - The number of extras that wait for a transfer is limited separately, by the same number.
//! - The total time for which the buyer's orders have waited without being paid is limited by the event's payment
//!   period (`days_to_pay`).

use crate::buyers::BuyerKey;
use crate::command::CloseReason;
use crate::events::{AreaKind, EventPlan, Sale};
use crate::ids::*;
use crate::orders::Order;
use crate::state::Ledger;
use crate::version;

const DAY_MS: u64 = 86_400_000;

/// How much a buyer has used of their budget for unpaid bank transfers, which limits reserved extras and time spent
/// without paying.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TransferUse {
    /// Number of extras in the buyer's orders that wait for a bank transfer.
    pub extras: u32,
    /// The total time for which the buyer's earlier orders have waited for a bank transfer before they ended unpaid, in
    /// milliseconds.
    pub ended_ms: u64,
    /// Age of the buyer's oldest order that still waits for a bank transfer, in milliseconds.
    pub waiting_ms: u64,
}

impl TransferUse {
    /// Adds `other` to a buyer's usage of the limits on unpaid bank transfers. `other` is the usage by further orders
    /// of the same buyer, such as those in another shard.
    pub fn add(&mut self, other: Self) {
        self.extras = self.extras.saturating_add(other.extras);
        self.ended_ms = self.ended_ms.saturating_add(other.ended_ms);
        self.waiting_ms = self.waiting_ms.max(other.waiting_ms);
    }

    /// Whether the buyer may pay `order` by bank transfer, given their other transfers that are unpaid. Two limits
    /// apply:
    /// - The total time for which the buyer's orders have waited unpaid must be shorter than the event's payment
    ///   period.
    /// - The number of extras that wait for a transfer must not exceed the seat limit per buyer. This limit is checked
    ///   only if both `order` and another waiting order of the buyer have extras.
    pub fn allows(self, order: &Order, plan: &EventPlan) -> bool {
        let (rules, extras) = (&plan.rules, extras_of(order, plan));
        let days = rules.bank_transfer.map_or(0, |it| it.days_to_pay);
        let used_ms = self.ended_ms.saturating_add(self.waiting_ms);
        let has_days = used_ms == 0 || used_ms < u64::from(days) * DAY_MS;
        let has_places =
            extras == 0 || self.extras == 0 || self.extras.saturating_add(extras) <= rules.buyer_seats_max.into();
        has_days && has_places
    }
}

/// Number of an order's extras that count towards the budget for unpaid bank transfers. Donations are not scarce and do
/// not count, except that an order with only donations counts as one extra.
fn extras_of(order: &Order, plan: &EventPlan) -> u32 {
    let extras = order.places_in_areas(plan, |area| area.kind == AreaKind::Extra);
    u32::from(extras.count()).max((order.admission_count(plan) == 0).into())
}

impl Ledger {
    /// How much of a buyer's budget for unpaid bank transfers is used by their orders in this shard. It covers the
    /// given event and the other nights of its tour.
    pub fn transfer_use(&self, event: EventId, buyer: BuyerId) -> TransferUse {
        let mut used = TransferUse::default();
        if self.version < version::TRANSFER_BUDGETS {
            return used;
        }
        let unpaid = self.unpaid_in_tour(BuyerKey { event, buyer });
        used.ended_ms = unpaid.map_or(0, |it| it.transfer_ms);
        let own = self.events.get(&event).map(|state| &state.plan);
        for plan in self.other_nights(event).chain(own) {
            let key = |id| (plan.event, buyer, OrderId(id));
            let waiting = self.vouchers.transfers.range(key(0)..=key(u128::MAX));
            for order in waiting.filter_map(|(.., id)| self.orders.get(id)) {
                used.add(TransferUse {
                    extras: extras_of(order, plan),
                    ended_ms: 0,
                    waiting_ms: self.clock.now.since_ms(order.opened_at()),
                });
            }
        }
        used
    }

    /// Stops a held order from counting towards its buyer's limit on unpaid bank transfers. When the order ends, the
    /// time for which it was held is then not counted against the buyer.
    ///
    /// Use this function when another order takes over the seats of this order. The caller must end this order in the
    /// same log entry.
    pub(crate) fn exempt_from_transfer_budget(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id).filter(|it| it.is_hold()) {
            let key = (order.event, order.buyer, id);
            self.vouchers.transfers.remove(&key);
        }
    }

    /// Charges the duration of an order that has ended without its bank transfer to the buyer's budget for unpaid
    /// transfers. Nothing is charged if the order was exempted, if its event is cancelled, or if it ended because it
    /// lost its seats.
    pub(crate) fn charge_transfer_budget(&mut self, order: &Order, why: CloseReason, now: Timestamp) {
        let (event, buyer) = (order.event, order.buyer);
        if self.version < version::TRANSFER_BUDGETS
            || why == CloseReason::LegLost
            || !self.vouchers.transfers.contains(&(event, buyer, order.id))
        {
            return;
        }
        let state = self.events.get(&event);
        if state.is_none_or(|it| it.plan.rules.sale == Sale::Cancelled) {
            return;
        }
        let key = BuyerKey { event, buyer };
        let mut unpaid = self.unpaid_in_tour(key).unwrap_or_default();
        let waited_ms = now.min(order.until).since_ms(order.opened_at());
        unpaid.transfer_ms = unpaid.transfer_ms.saturating_add(waited_ms);
        self.unpaid.restore(key, unpaid);
    }
}
