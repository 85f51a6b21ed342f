//! Hooks for money that goes back: refunds, and losses at the payment provider.

use crate::ids::*;
use crate::mail::{MailReason, OrderMail};
use crate::messages::Message;
use crate::state::Ledger;

impl Ledger {
    /// Called after the refund of all remaining tickets has begun. Returns their credit, corrects the invoice and schedules an
    /// email. `kept_share` is the organizer's fee, in hundredths of a percent.
    pub(crate) fn on_order_refunded(&mut self, id: OrderId, kept_share: u16) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        self.refund_credit(id, order.places_left(), kept_share);
        self.correct_invoice(id, None, kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }

    /// Called after the refund of the tickets in the mask `places` has begun, while others stay valid. Returns their credit,
    /// corrects the invoice and schedules an email.
    pub(crate) fn on_tickets_refunded(&mut self, id: OrderId, places: u64, kept_share: u16) {
        self.refund_credit(id, places, kept_share);
        self.correct_invoice(id, Some(places), kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }

    /// Called when a refund has failed for the first time, or has become a debt. Schedules an email, whose reason does not
    /// matter: every email about a sold order states the status of its refunds.
    pub(crate) fn on_refund_failed(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id).filter(|order| order.is_sold()) {
            let reason = match order.mail {
                OrderMail::Due(waiting) => waiting,
                _ => MailReason::Again,
            };
            self.schedule_mail(id, reason);
        }
    }

    /// Called after a refund in the provider's dashboard was recorded. Withdraws unspent store credit for money that was refunded
    /// this way. Example: a ticket of 50 was returned for credit, and its payment is then refunded, so the credit of 50 is withdrawn.
    pub(crate) fn on_dashboard_refund(&mut self, id: OrderId) {
        self.withdraw_unpaid_credit(id);
    }

    /// Called after an order's disputes, or the money that covers them, have changed. Gives the buyer back the store credit that was
    /// withheld for the disputes, as far as it is not needed to cover them.
    pub(crate) fn on_disputes_covered(&mut self, id: OrderId) {
        self.return_spent_credit(id, 0);
    }

    /// Called after an order's payment was charged back, has failed after the sale, or was suspended. Ends the resale listings of the
    /// order's tickets.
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

    /// Called after an order's payment has failed after the sale. Withdraws unspent store credit that was granted for tickets of that
    /// payment. `is_unannounced` means that the tickets were already void, so no refund informs the buyer and an email is scheduled
    /// here.
    pub(crate) fn on_payment_bounced(&mut self, id: OrderId, is_unannounced: bool) {
        if is_unannounced {
            self.schedule_mail(id, MailReason::Refund);
        }
        self.withdraw_unpaid_credit(id);
    }
}
