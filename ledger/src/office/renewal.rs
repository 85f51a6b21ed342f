//! Expiry and renewal of box office reservations (ADR 0124).
//!
//! A bank transfer can arrive weeks after the deadline, so a reservation that ends unpaid without a cancellation is kept until it is
//! renewed or its event leaves the shard. A renewal is a new order in its place (`reservations.rs`).

use crate::command::{CloseReason, OpenOrder};
use crate::ids::*;
use crate::mail::OrderMail;
use crate::orders::{ClosedOrder, Order, OrderState, ProviderTime};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// An expired reservation as it was last held. `None` if a repeated request has opened an order with its id since.
    pub fn expired_reservation(&self, id: OrderId) -> Option<&Order> {
        let expired = self.expired_reservations.get(id)?;
        self.orders.get(&id).is_none().then_some(expired)
    }

    /// The expired reservations of an event, the earliest deadline first.
    pub fn expired_reservations_of(&self, event: EventId) -> impl Iterator<Item = &Order> {
        let ids = self.expired_reservations.of_event(event);
        ids.filter_map(|id| self.expired_reservation(id))
    }

    /// The expired reservation that a new order renews.
    pub(crate) fn renewed_by(&self, open: &OpenOrder) -> Option<&Order> {
        self.expired_reservation(open.instead_of.filter(|_| open.has_tickets())?)
    }

    /// Keeps an order that has just been closed, if it is a reservation that its customer may still pay.
    pub(crate) fn keep_expired(&mut self, order: &Order, why: CloseReason, now: Timestamp) {
        if !order.is_reservation() || self.version < version::RESERVATIONS_RENEWED {
            return;
        }
        self.expired_reservations.remove(order.id);
        let has_lapsed = matches!(
            why,
            CloseReason::Expired | CloseReason::Declined | CloseReason::PaymentCancelled
        );
        let Some(event) = self.events.get(&order.event) else {
            return;
        };
        if !has_lapsed || order.is_sold() || !order.all_held() {
            return;
        }
        let mut saved = order.save();
        saved.until = saved.until.min(now);
        saved.opened_at = saved.opened_at.min(saved.until);
        (saved.state, saved.mail) = (OrderState::Held, OrderMail::None);
        (saved.method, saved.buyer_action) = (String::new(), None);
        (saved.provider_time, saved.has_listed_seats) = (ProviderTime::default(), false);
        for leg in &mut saved.legs {
            (leg.pinned, leg.pins_unanswered) = (false, 0);
        }
        // A later correction of prices does not reach this order, and a renewal keeps the agreed ones.
        let sections = order.held_legs().into_iter();
        let sections = sections.filter_map(|leg| event.plan.section(leg.section));
        let prices: Vec<Vec<u64>> = sections.map(|it| it.type_prices.clone()).collect();
        if saved.shown_prices.is_empty() && prices.iter().any(|it| !it.is_empty()) {
            saved.shown_prices = prices;
        }
        if let Some(expired) = Order::restored(&saved) {
            self.expired_reservations.insert(expired);
        }
    }

    /// Closes the expired reservation `id` because another order continues it; returns `false` if there is no such reservation. It is
    /// remembered as a closed order for a new retention period, so that a repeated request is recognized.
    pub(crate) fn close_expired(&mut self, id: OrderId, now: Timestamp) -> bool {
        let Some(order) = self.expired_reservations.remove(id) else {
            return false;
        };
        self.closed
            .remember(ClosedOrder::new(&order, CloseReason::Expired, now));
        true
    }
}
