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

    /// Called after a dashboard refund was taken from an order's payment. Withdraws credit whose money that refund has returned.
    pub(crate) fn on_dashboard_refund(&mut self, id: OrderId) {
        self.withdraw_unpaid_credit(id);
    }

    /// Called after an order's disputes, or the money that covers them, have changed. Returns withheld credit that they no longer need.
    pub(crate) fn on_disputes_covered(&mut self, id: OrderId) {
        self.return_spent_credit(id, 0);
    }

    /// Called after a chargeback, a bounce or the suspension of an order's payment. Ends the resale listings of its tickets.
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

    /// Called after an order's payment has bounced. Withdraws credit that the payment had become. `is_unannounced` means that the
    /// tickets were void before, so that no refund informs the buyer and an email has to be scheduled here.
    pub(crate) fn on_payment_bounced(&mut self, id: OrderId, is_unannounced: bool) {
        if is_unannounced {
            self.schedule_mail(id, MailReason::Refund);
        }
        self.withdraw_unpaid_credit(id);
    }
}
