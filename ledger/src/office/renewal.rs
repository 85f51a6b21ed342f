//! Expiry and renewal of box office reservations (ADR 0113).
//!
//! A bank transfer can arrive weeks after the reservation's deadline. The shard therefore keeps a record of each
//! reservation that ends unpaid, unless it was cancelled. The record stays until the reservation is renewed or its
//! event is removed from the shard. A renewal opens a new order that replaces the expired reservation
//! (`reservations.rs`).

use crate::Money;
use crate::command::{CloseReason, OpenOrder};
use crate::ids::*;
use crate::mail::OrderMail;
use crate::orders::{ClosedOrder, Order, OrderState, ProviderTime};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The expired reservation `id`, as it was just before it expired. `None` if there is no such reservation, or if a
    /// repeated request has since opened a new order with the same id.
    pub fn expired_reservation(&self, id: OrderId) -> Option<&Order> {
        let expired = self.expired_reservations.get(id)?;
        self.orders.get(&id).is_none().then_some(expired)
    }

    /// The expired reservations of an event, the earliest deadline first.
    pub fn expired_reservations_of(&self, event: EventId) -> impl Iterator<Item = &Order> {
        let ids = self.expired_reservations.of_event(event);
        ids.filter_map(|id| self.expired_reservation(id))
    }

    /// The expired reservation that the request `open` renews; `None` if the request is not a renewal.
    pub(crate) fn renewed_by(&self, open: &OpenOrder) -> Option<&Order> {
        self.expired_reservation(open.instead_of.filter(|_| open.has_tickets())?)
    }

    /// Stores an order that has just been closed among the expired reservations, so that it can be renewed if its
    /// customer pays late. This applies only to a reservation that has expired or whose payment has failed.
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
        let prices: Vec<Vec<Money>> = sections.map(|it| it.type_prices.clone()).collect();
        if saved.shown_prices.is_empty() && prices.iter().any(|it| !it.is_empty()) {
            saved.shown_prices = prices;
        }
        if let Some(expired) = Order::restored(&saved) {
            self.expired_reservations.insert(expired);
        }
    }

    /// Removes the expired reservation `id`, because another order takes its place. Returns `false` if there is no such
    /// reservation. The reservation is remembered as a closed order from `now` on, so that a repeated request for it is
    /// recognized.
    pub(crate) fn close_expired(&mut self, id: OrderId, now: Timestamp) -> bool {
        let Some(order) = self.expired_reservations.remove(id) else {
            return false;
        };
        self.closed
            .remember(ClosedOrder::new(&order, CloseReason::Expired, now));
        true
    }
}
