//! Valid tickets whose money has gone back to the buyer by a chargeback or by a refund in the provider's dashboard.
//!
//! The order's shard derives this, and the ticket's shard does not know it. The decision about a scan therefore does
//! not depend on it: the node that receives the scan looks it up in its own replica.

use crate::ids::{EventId, TicketId};
use crate::orders::Order;
use crate::payments::{Attempt, AttemptState, SuspensionCause};
use crate::state::Ledger;

impl Ledger {
    /// Whether no money is left for an order's valid tickets, unless a clerk has given all of it back as goodwill.
    pub(crate) fn has_lost_its_money(&self, order: &Order) -> bool {
        if !order.is_paid() || order.amount().is_zero() || self.payments.kept_of(order).is_positive() {
            return false;
        }
        // A refund that the provider is repeating counts as made, and a person may have replaced it meanwhile.
        let mut suspensions = self.suspensions_of(order.id).iter();
        let is_in_doubt = suspensions.any(|it| it.is_open && it.cause == SuspensionCause::RefundFailed);
        let is_lost = |part: &Attempt| match part.state {
            AttemptState::ChargedBack => true,
            AttemptState::Refunded => {
                !is_in_doubt
                    && part.rare.refund().is_some_and(|it| it.in_dashboard)
                    && self.advance_since(order, part.number).is_positive()
            }
            _ => false,
        };
        let mut parts = self.payments.of_order(order);
        parts.any(|(_, part)| part.amount.is_positive() && is_lost(part))
    }

    /// The valid tickets of an order for which the organizer has nothing left. Free tickets, and those for which store
    /// credit has paid, are not among them.
    pub fn unpaid_tickets(&self, order: &Order) -> Vec<TicketId> {
        if !self.has_lost_its_money(order) {
            return Vec::new();
        }
        let is_unpaid = |ticket: &TicketId| {
            order.place_of(*ticket).is_some_and(|(leg, ordinal)| {
                let place = order.place(leg, ordinal);
                let price = order.price_at(place).filter(|_| order.valid_places().contains(place));
                price.is_some_and(|it| it.price.is_positive() && it.credit.is_zero())
            })
        };
        order.tickets().filter(is_unpaid).collect()
    }

    /// [`Self::unpaid_tickets`] for all of an event's orders in this shard. Only orders without money are visited.
    pub fn unpaid_tickets_of(&self, event: EventId) -> Vec<TicketId> {
        let orders = self.orders_without_money(event).filter_map(|id| self.order(id));
        orders.flat_map(|it| self.unpaid_tickets(it)).collect()
    }
}
