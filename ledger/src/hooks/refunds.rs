//! Hooks for money that goes back: refunds, and losses at the payment provider.

use crate::ids::*;
use crate::mail::{MailReason, OrderMail};
use crate::messages::Message;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::payments::Purpose;
use crate::state::Ledger;
use crate::{Money, PlaceMask};

impl Ledger {
    /// Called after a refund of all remaining tickets of an order has begun. Gives the buyer back the store credit that
    /// paid for the tickets, corrects the invoice and schedules an email. `kept_share` is the organizer's fee, in
    /// hundredths of a percent.
    pub(crate) fn on_order_refunded(&mut self, id: OrderId, kept_share: u16) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        self.refund_credit(id, order.places_left(), kept_share);
        self.correct_invoice(id, None, kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }

    /// Called after a refund of some of an order's tickets (those at `places`) has begun. Gives the buyer back the
    /// store credit that paid for these tickets, corrects the invoice and schedules an email.
    pub(crate) fn on_tickets_refunded(&mut self, id: OrderId, places: PlaceMask, kept_share: u16) {
        self.refund_credit(id, places, kept_share);
        self.correct_invoice(id, Some(places), kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }

    /// Called when a refund has failed for the first time, or has become a debt that a clerk must pay out. Schedules an
    /// email to tell the buyer. If another email about the order is already scheduled, none is added, because every
    /// such email states the status of the order's refunds.
    pub(crate) fn on_refund_failed(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id).filter(|order| order.is_sold()) {
            let reason = match order.mail {
                OrderMail::Due(waiting) => waiting,
                _ => MailReason::Again,
            };
            self.schedule_mail(id, reason);
        }
    }

    /// Called after a refund in the payment provider's dashboard was recorded. If the buyer has already got store
    /// credit for the same money, the unspent credit is taken back, so that the buyer is not repaid twice.
    ///
    /// Example: a €50 ticket was returned for credit, and its payment is then refunded in the dashboard. The €50 of
    /// credit are taken back.
    pub(crate) fn on_dashboard_refund(&mut self, id: OrderId) {
        self.withdraw_unpaid_credit(id);
    }

    /// The store credit that a refund of an order's money could take back from its buyer.
    pub(crate) fn withdrawable_credit(&self, order: &Order) -> Money {
        self.credit_balance(order)
    }

    /// Called when a refund has returned money that had become store credit which the buyer still has. Withdraws that
    /// credit.
    pub(crate) fn on_credit_refunded(&mut self, id: OrderId, amount: Money) {
        self.withdraw_credit(id, amount);
    }

    /// Called for a refund of goodwill or credit that a clerk has made, and that a restore has lost. Makes it again.
    pub(crate) fn on_clerks_refund_lost(
        &mut self,
        id: OrderId,
        purpose: Purpose,
        amount: Money,
    ) -> Result<(), Rejection> {
        let order = self.paid_order(id)?;
        let credit = self.credited_money(order).min(self.credit_balance(order));
        match purpose {
            Purpose::Credit => self.pay_out_credit(id, amount.min(credit), 0),
            _ => self.refund_amount(id, amount, 0),
        }
    }

    /// Called after an order's disputes, or the money that covers them, have changed. Gives the buyer back the store
    /// credit that was withheld for the disputes, as far as it is not needed to cover them. Example: 30 were withheld
    /// for a chargeback that falls to 10, so the buyer gets 20.
    pub(crate) fn on_disputes_covered(&mut self, id: OrderId) {
        self.return_spent_credit(id, Money::ZERO);
    }

    /// Called after an order's payment was charged back, has failed after the sale, or was suspended. Ends the resale
    /// listings of the order's tickets.
    pub(crate) fn on_payment_disputed(&mut self, id: OrderId) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        for ticket in order.tickets().collect::<Vec<_>>() {
            if ticket.shard() == self.shard {
                self.end_resale(ticket);
            } else {
                self.outboxes.send(ticket.shard(), Message::EndListing { ticket });
            }
        }
    }

    /// Called after an order's payment has failed after the sale, for example because a direct debit has bounced. If
    /// the buyer has returned tickets of that payment for store credit, the unspent credit is taken back.
    ///
    /// If `is_unannounced` is `true`, an email about the failure is also scheduled. The caller sets this flag if the
    /// tickets were already void, because the buyer would otherwise get no email.
    pub(crate) fn on_payment_bounced(&mut self, id: OrderId, is_unannounced: bool) {
        if is_unannounced {
            self.schedule_mail(id, MailReason::Refund);
        }
        self.withdraw_unpaid_credit(id);
    }
}
