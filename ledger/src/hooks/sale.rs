//! Hooks for the commit point, the completed sale and refunds.

use crate::after_sale::CheckedRefunds;
use crate::ids::*;
use crate::mail::MailReason;
use crate::state::Ledger;

use crate::outcome::Rejection;

/// Side effects of a sale that have been checked and can no longer fail.
pub(crate) struct PreparedCommit {
    resale_refunds: CheckedRefunds,
}

impl Ledger {
    /// Whether [`Self::prepare_commit`] can need other shards, or has to wait for them: an exchange locks a seller's order at any event.
    pub(crate) fn commit_may_ask(&self, id: OrderId) -> bool {
        self.orders.get(&id).is_some_and(|order| {
            order.has_listed_seats()
                || !self.seats.has_none_on_sale()
                    && (self.is_spread(order.event) || !self.transactions.locks.is_empty())
        })
    }

    /// Checks the side effects of selling an order's seats. Changes nothing.
    ///
    /// # Errors
    /// A seat is listed for resale, and its ticket cannot be refunded any more, for example because it was used.
    pub(crate) fn prepare_commit(
        &mut self,
        id: OrderId,
        now: Timestamp,
    ) -> Result<PreparedCommit, Rejection> {
        let refunds = self.resold_to(id)?;
        let resale_refunds = self.ask_sellers(refunds)?.check(self, now)?;
        Ok(PreparedCommit { resale_refunds })
    }

    /// The order is committed, and its seats are sold or being sold.
    pub(crate) fn on_seats_sold(&mut self, prepared: PreparedCommit, now: Timestamp) {
        self.apply_resale_refunds(prepared.resale_refunds, now);
    }

    pub(crate) fn on_order_paid(&mut self, id: OrderId) {
        self.issue_invoice(id);
        self.post_sale(id);
        self.schedule_mail(id, MailReason::Tickets);
    }

    /// The refund of all remaining tickets has begun. `kept_share` is the organizer's fee, in hundredths of a percent.
    pub(crate) fn on_order_refunded(&mut self, id: OrderId, kept_share: u16, now: Timestamp) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let places = order.places_left();
        self.vouchers.give_back(order, order.voucher_tickets());
        self.refund_surcharges(id, now);
        self.refund_credit(id, places, kept_share);
        self.correct_invoice(id, None, kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }

    /// The refund of the tickets in the mask `places` has begun, and others stay valid.
    pub(crate) fn on_tickets_refunded(&mut self, id: OrderId, places: u64, kept_share: u16) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let with_voucher = order.voucher().map_or(0, |used| used.places & places);
        self.vouchers.give_back(order, with_voucher.count_ones());
        self.refund_credit(id, places, kept_share);
        self.correct_invoice(id, Some(places), kept_share);
        self.schedule_mail(id, MailReason::Refund);
    }
}
