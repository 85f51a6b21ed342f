//! Hooks for changes of a held order, and for its end without a sale.

use crate::command::{CloseReason, OpenOrder};
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::state::Ledger;

impl Ledger {
    /// Called after the prices of a held order's seats were recalculated. The new prices do not yet take store credit
    /// into account, so this hook applies the order's store credit again.
    pub(crate) fn on_prices_changed(&mut self, id: OrderId) {
        self.spend_credit_again(id);
    }

    /// Checks that a new order may replace the held order `earlier` and take over its seats.
    pub(crate) fn check_replacement(&self, earlier: &Order, open: &OpenOrder) -> Result<(), Rejection> {
        if earlier.is_by_bank_transfer() && open.office.is_none() {
            return Err(Rejection::OrderAwaitsTransfer);
        }
        self.check_voucher_seats(earlier, open)
    }

    /// Called after a new order has replaced the unpaid order `earlier`. The new order inherits the sales source and
    /// any pending bank transfer.
    ///
    /// Store credit that was applied to `earlier` has already gone back to the buyer's balance. It is applied to the
    /// new order in only two cases:
    ///
    /// - A clerk has changed a box office reservation, and the new order contains tickets.
    /// - A buyer has changed only the extras of an order.
    pub(crate) fn on_order_replaced(&mut self, earlier: &Order, open: &OpenOrder) {
        if let Some(order) = self.orders.get_mut(&open.order) {
            order.source = earlier.source.or(order.source);
        }
        self.keep_bank_transfer(open.order, earlier);
        let is_continued = match open.office {
            Some(_) if open.has_tickets() => true,
            // The counter can have changed the customer, so the credit is not spent again.
            Some(_) => {
                if self.version >= crate::version::LINE_TERMS {
                    self.keep_admissions(open.order, earlier);
                }
                false
            }
            None => self.keep_admissions(open.order, earlier),
        };
        if let Some(credit) = earlier.credit().filter(|_| is_continued) {
            self.spend_credit(open.order, Some(credit.issuer), credit.frozen);
        }
    }

    /// Checks that giving an order to another buyer does not exceed the usage limit of the order's promo code for that
    /// buyer. Uses only the counts that this shard knows.
    pub(crate) fn check_buyer_change(&self, order: &Order, buyer: BuyerId) -> Result<(), Rejection> {
        let limit = self.shared_code_limit(order, buyer);
        match limit.map(|limit| self.quota_left(order.event, &[limit])) {
            Some(left) if left < order.voucher_tickets() => Err(Rejection::VoucherUsedUp { left }),
            _ => Ok(()),
        }
    }

    /// Checks the new buyer's promo code limit like [`Self::check_buyer_change`], but asks the shard that keeps the
    /// count.
    pub(crate) fn confirm_buyer_change(&mut self, order: &Order, buyer: BuyerId) -> Result<(), Rejection> {
        self.check_voucher_limit(order, order.voucher_tickets(), buyer)
    }

    /// Called after an order has ended unpaid and was removed. Gives its store credit back to the buyer, and stops
    /// counting it among the orders that await a bank transfer. An expired box office reservation is kept, so that a
    /// clerk can renew it.
    pub(crate) fn on_order_closed(&mut self, order: &Order, why: CloseReason, now: Timestamp) {
        self.release_credit(order);
        self.charge_transfer_budget(order, why, now);
        self.vouchers.remove_bank_transfer(order);
        self.keep_expired(order, why, now);
    }
}
