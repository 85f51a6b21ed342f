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
use crate::version;

/// What the sum of a payment's refunds means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReturnedSum {
    /// The payment or the sale is not complete here, so the report has to be repeated later.
    Early,
    /// Usher has begun all of these refunds.
    Own,
    /// People have returned the rest of the payment.
    Rest,
    /// People have returned this amount, in minor units. The tickets stay valid.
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
            | AttemptState::Kept
            | AttemptState::ChargedBack => return None,
            AttemptState::Captured
            | AttemptState::Refunding
            | AttemptState::RefundAccepted
            | AttemptState::RefundFailed
            | AttemptState::ReturnedOtherwise
            | AttemptState::Owed
            | AttemptState::Refunded => {}
        }
        let kept = self.payments.kept(paid);
        let (foreign, retained) = self.foreign_refunds(paid, total)?;
        let for_tickets = foreign.saturating_sub(self.owed_after_disputes(paid.order));
        // The refund may have been meant for money that has become credit, so the tickets stay valid while that is left.
        let credited = retained.min(order.credit().map_or(0, |credit| credit.granted));
        let is_rest = match kept {
            0 => for_tickets > 0 && for_tickets == retained && self.refunded_in_advance(order) > 0,
            _ => for_tickets >= kept.saturating_add(credited),
        };
        Some(match foreign {
            0 => ReturnedSum::Own,
            _ if is_rest => ReturnedSum::Rest,
            part => ReturnedSum::Part(part),
        })
    }

    /// The part of `total` that Usher does not know yet, and how much retained money it can come from.
    fn foreign_refunds(&self, paid: AttemptKey, total: u64) -> Option<(u64, u64)> {
        let (price, _) = self.original_price(paid)?;
        let kept = self.payments.kept(paid);
        let parts = || keys_of_order(paid.order).filter_map(|key| self.payments.get(key));
        let sum_of = |state| -> u64 {
            let wanted = parts().filter(|part| part.state == state);
            wanted.map(|part| part.amount).sum()
        };
        // A provider may still count refunds that have failed.
        let failed = parts().map(|part| part.amount.saturating_mul(part.refund_failures().into()));
        let own = (price - kept).saturating_add(failed.fold(0, u64::saturating_add));
        // None of these went to the provider as a refund. A debt without a failure comes from a dispute that was won.
        let debts = parts().filter(|part| {
            matches!(
                part.state,
                AttemptState::Owed | AttemptState::ReturnedOtherwise
            ) && part.refund_failures() == 0
        });
        let own = own.saturating_sub(debts.map(|debt| debt.amount).sum());
        let retained = sum_of(AttemptState::Kept);
        let own = own.saturating_sub(retained + sum_of(AttemptState::ChargedBack));
        let retained = match self.version >= version::JOURNAL {
            true => retained,
            false => 0,
        };
        let foreign = total.saturating_sub(own);
        let held = kept + retained + self.owed_after_disputes(paid.order);
        Some((foreign.min(held), retained))
    }

    /// Debts for which the provider still has the money, and was never asked for a refund.
    fn debts_after_disputes(&self, order: OrderId) -> impl Iterator<Item = (AttemptKey, u64)> {
        let parts = keys_of_order(order).filter_map(|key| Some((key, self.payments.get(key)?)));
        let debts = parts.filter(|(_, part)| {
            part.state == AttemptState::Owed && part.refund_failures() == 0 && part.till().is_none()
        });
        debts.map(|(key, part)| (key, part.amount))
    }

    fn owed_after_disputes(&self, order: OrderId) -> u64 {
        self.debts_after_disputes(order)
            .map(|(_, amount)| amount)
            .sum()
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
        let is_rest = match self.judge_returned(key, total) {
            None | Some(ReturnedSum::Early | ReturnedSum::Own) => {
                return Err(Rejection::PaymentStale);
            }
            Some(ReturnedSum::Rest) if self.version < version::JOURNAL => {
                return self.refunded_by_provider(paid, now);
            }
            Some(sum) => sum == ReturnedSum::Rest,
        };
        let (foreign, _) = self.foreign_refunds(paid, total).unwrap_or_default();
        self.dry_run_copy([key.order])
            .post_foreign_refund(paid, foreign, is_rest)?;
        self.post_foreign_refund(paid, foreign, is_rest)
    }

    /// Sets a refund against debts, then takes it from the payment, and beyond that from the money that was retained of it.
    fn post_foreign_refund(&mut self, paid: AttemptKey, amount: u64, is_rest: bool) -> Outcome {
        let in_dashboard = self.version >= version::JOURNAL;
        let describe = |refund: &mut RefundDetails| refund.in_dashboard = in_dashboard;
        self.begin_posting(paid.order);
        let mut amount = amount;
        for (debt, _) in self.debts_after_disputes(paid.order).collect::<Vec<_>>() {
            amount -= self.take_from_payment(debt, amount, AttemptState::Refunded, |_| {})?;
        }
        let from_payment = amount.min(self.payments.kept(paid));
        if let Some(retained) = self.payments.retained_part(paid.order) {
            let beyond = amount - from_payment;
            self.take_from_payment(retained, beyond, AttemptState::Refunded, describe)?;
        }
        if is_rest {
            return self.void_refunded_order(paid, self.clock.now);
        }
        probes::reached(probes::Mark::PartReturnedByPeople);
        self.take_from_payment(paid, from_payment, AttemptState::Refunded, describe)?;
        self.payment_receipt(paid.order)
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
