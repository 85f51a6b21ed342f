//! The one function that makes an order agree with the refunds of its payment.

use probes::planted;

use super::{RefundStatus, Voiding};
use crate::exchanges::CarriedMoney;
use crate::ids::OrderId;
use crate::outcome::Rejection;
use crate::payments::{AttemptState, PaymentKind};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Balances the orders that the present command has changed.
    pub(crate) fn balance_changed_orders(&mut self) {
        if self.version >= version::REFUND_FACTS {
            for id in Vec::from_iter(self.journal.open.iter().map(|it| it.order)) {
                self.balance_refunds(id, &[], Voiding::Never);
            }
        }
    }

    /// Afterwards, the order's parts account for exactly its live refunds, and no claim is open that a refund or a
    /// dispute could cover.
    ///
    /// Example: Usher's refund of 50 for one of three tickets is made again in the dashboard, which leaves only 50 for
    /// the other two. When the first refund fails, the second pays its claim, and the two tickets have their 100 again.
    ///
    /// If the order has no number for a further part, the rest stays an [excess](Self::excess_refunds), which holds its
    /// outflows.
    pub(crate) fn balance_refunds(&mut self, id: OrderId, carried: &[CarriedMoney], voiding: Voiding) {
        let (Ok(()) | Err(_)) = self.try_to_balance(id, carried, voiding);
        if self.is_disputed(id) {
            self.release_disputes_for_claims(id);
            self.cover_disputes(id);
        }
        self.forget_answered_calls(id);
    }

    fn try_to_balance(&mut self, id: OrderId, carried: &[CarriedMoney], voiding: Voiding) -> Result<(), Rejection> {
        let covered = self.covered_refunds(self.paid_order(id)?);
        let reported = self.reported_refunds(id);
        self.release_failed(id, covered.saturating_sub(reported))?;
        let mut amount = reported.saturating_sub(covered);
        if !planted!(ReplacementNotMatched) {
            amount = amount.saturating_add(self.release_for_claims(id, carried)?);
        }
        self.cover(id, amount, carried, voiding)
    }

    /// A chargeback that has taken the money of valid tickets gives it back if it can cover an open claim instead.
    fn release_disputes_for_claims(&mut self, id: OrderId) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let mut amount = self.open_claims(order).min(self.refunded_in_advance(order));
        let paid = order.payment_key();
        let parts = self
            .parts_of_payment(order)
            .filter(|(key, part)| part.state == AttemptState::ChargedBack && key.kind() == PaymentKind::Part);
        for key in Vec::from_iter(parts.map(|(key, _)| key)) {
            amount -= self.payments.merge_back(key, paid, amount);
        }
    }

    /// Removes the unknown refunds whose claims have been paid, or have gone on to their next try. If another refund or
    /// a dispute has covered the claim, the call may still have been carried out, so it stays.
    fn forget_answered_calls(&mut self, order: OrderId) {
        let Some(mut refunds) = self.refunds.get(&order).cloned() else {
            return;
        };
        refunds.retain(|refund| {
            let claim = self.claim_of(order, refund);
            refund.status != RefundStatus::Unknown
                || claim.is_some_and(|it| self.is_open_claim(order, it))
                || self.is_crossed(order, refund)
        });
        self.store_refunds(order, refunds);
    }
}
