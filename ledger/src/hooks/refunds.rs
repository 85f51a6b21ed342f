//! Hooks for money that goes back: refunds, and losses at the payment provider.

use crate::ids::*;
use crate::mail::{MailReason, OrderMail};
use crate::messages::Message;
use crate::state::Ledger;

impl Ledger {
    /// The refund of all remaining tickets has begun. `kept_share` is the organizer's fee, in hundredths of a percent.
    pub(crate) fn on_order_refunded(&mut self, id: OrderId, kept_share: u16) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        self.refund_credit(id, order.places_left(), kept_share);
        self.correct_invoice(id, None, kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }

    /// The refund of the tickets in the mask `places` has begun, and others stay valid.
    pub(crate) fn on_tickets_refunded(&mut self, id: OrderId, places: u64, kept_share: u16) {
        self.refund_credit(id, places, kept_share);
        self.correct_invoice(id, Some(places), kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }

    /// A refund has failed for the first time, or has become a debt. Every email about a sold order states what has become of its refunds.
    pub(crate) fn on_refund_failed(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id).filter(|order| order.is_sold()) {
            let reason = match order.mail {
                OrderMail::Due(waiting) => waiting,
                _ => MailReason::Again,
            };
            self.schedule_mail(id, reason);
        }
    }

    /// A refund in the provider's dashboard has been taken from the order's payment.
    pub(crate) fn on_dashboard_refund(&mut self, id: OrderId) {
        self.withdraw_unpaid_credit(id);
    }

    /// A bank has taken money of the order, by a chargeback or a bounce, or the order's payment is suspended.
    pub(crate) fn on_payment_disputed(&mut self, id: OrderId) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        for ticket in order.tickets().collect::<Vec<_>>() {
            match ticket.shard() == self.shard {
                true => self.end_resale(ticket),
                false => self
                    .outboxes
                    .send(ticket.shard(), Message::EndListing { ticket }),
            }
        }
    }

    /// The payment has bounced, and the order's tickets are void. `is_unannounced`: they were before, so no refund informs the buyer.
    pub(crate) fn on_payment_bounced(&mut self, id: OrderId, is_unannounced: bool) {
        if is_unannounced {
            self.schedule_mail(id, MailReason::Refund);
        }
        self.withdraw_unpaid_credit(id);
    }
}
