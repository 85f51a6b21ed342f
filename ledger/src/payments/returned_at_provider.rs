//! Money that people return in the provider's dashboard.
//!
//! The provider only states the sum of all refunds of a payment. Usher's own refunds begin in the log before the provider makes
//! them, so whatever the sum contains besides was returned by people. If that is the rest of the payment, the remaining tickets
//! become void. Any other amount fits no ticket for certain: the tickets stay valid, people have to decide, and the amount counts
//! for the tickets that are refunded next.

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::rare_fields::RefundDetails;
use super::table::keys_of_order;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::orders::OrderState;
use crate::outcome::{Outcome, Rejection};

/// What the sum of a payment's refunds means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReturnedSum {
    /// The payment or the sale is not complete here, so the report has to be repeated later.
    Early,
    /// Usher has begun all of these refunds.
    Own,
    /// People have returned the rest of the payment.
    Rest,
    /// People have returned this amount, in minor units. It is less than the rest.
    Part(u64),
}

impl Ledger {
    /// What a buyer has paid, in minor units, whatever was returned since, and the currency.
    pub fn original_price(&self, key: AttemptKey) -> Option<(u64, [u8; 3])> {
        let paid = self.payments.get(self.payment_of(key))?;
        let parts = keys_of_order(key.order).filter(|key| key.kind() == PaymentKind::Part);
        let parts = parts.filter_map(|key| self.payments.get(key));
        let price = parts.fold(paid.amount, |sum, part| sum.saturating_add(part.amount));
        Some((price, paid.currency))
    }

    /// What it means that the provider has returned `total` of a payment so far. `None` if no known order was paid with it.
    pub fn judge_returned(&self, key: AttemptKey, total: u64) -> Option<ReturnedSum> {
        let order = self.orders.get(&key.order)?;
        let paid = self.payment_of(key);
        if order.attempts != paid.attempt {
            return None;
        }
        let is_being_sold = matches!(order.state(), OrderState::Committed { .. });
        match self.payments.get(paid)?.state {
            AttemptState::Authorizing
            | AttemptState::AwaitingBuyer
            | AttemptState::Resuming
            | AttemptState::Capturing => return Some(ReturnedSum::Early),
            AttemptState::Captured if is_being_sold => return Some(ReturnedSum::Early),
            AttemptState::Declined
            | AttemptState::Cancelling
            | AttemptState::Cancelled
            | AttemptState::Settled
            | AttemptState::Kept => return None,
            AttemptState::Captured
            | AttemptState::Refunding
            | AttemptState::RefundAccepted
            | AttemptState::RefundFailed
            | AttemptState::ReturnedOtherwise
            | AttemptState::Refunded => {}
        }
        let (price, _) = self.original_price(paid)?;
        let kept = self.payments.kept(paid);
        // A provider may still count refunds that have failed.
        let parts = keys_of_order(key.order).filter_map(|key| self.payments.get(key));
        let failed = parts.map(|part| part.amount.saturating_mul(part.refund_failures().into()));
        let own = (price - kept).saturating_add(failed.fold(0, u64::saturating_add));
        // What the organizer keeps has not been returned.
        let parts = keys_of_order(key.order).filter_map(|key| self.payments.get(key));
        let fees = parts.filter(|part| part.state == AttemptState::Kept);
        let own = own.saturating_sub(fees.map(|fee| fee.amount).sum());
        Some(match total.saturating_sub(own).min(kept) {
            0 => ReturnedSum::Own,
            rest if rest == kept => ReturnedSum::Rest,
            part => ReturnedSum::Part(part),
        })
    }

    /// Handles [`Command::RecordReturned`](crate::Command::RecordReturned).
    pub(crate) fn record_returned(
        &mut self,
        key: AttemptKey,
        opened_s: Option<u32>,
        total: u64,
        now: Timestamp,
    ) -> Outcome {
        let paid = self.payment_of(key);
        let is_known = |known: &Attempt| known.opened_s.fits(opened_s);
        if !self.payments.get(paid).is_some_and(is_known) {
            return Err(Rejection::PaymentStale);
        }
        match self.judge_returned(key, total) {
            None | Some(ReturnedSum::Early | ReturnedSum::Own) => Err(Rejection::PaymentStale),
            Some(ReturnedSum::Rest) => self.refunded_by_provider(paid, now),
            Some(ReturnedSum::Part(amount)) => {
                probes::reached(probes::Mark::PartReturnedByPeople);
                let refund = RefundDetails::default();
                self.recount_sale(key.order, |ledger| {
                    ledger.split_payment(paid, amount, AttemptState::Refunded, refund, now)
                })?;
                self.payment_receipt(key.order)
            }
        }
    }

    /// The payment that an attempt is about, which can be a refund of a part of it.
    fn payment_of(&self, key: AttemptKey) -> AttemptKey {
        match (self.orders.get(&key.order), key.kind()) {
            (Some(order), PaymentKind::Part) => AttemptKey {
                attempt: order.attempts,
                ..key
            },
            _ => key,
        }
    }
}
