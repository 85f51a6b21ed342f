//! Storage of the ids that the payment provider assigns to the refunds which Usher requests.
//!
//! Some providers identify a refund in their notices only by their own id. Without the stored id, Usher would mistake
//! its own refund for one that a person has made in the provider's dashboard, and count it twice.
//!
//! A refund that finds less money than it has requested counts as made in full, because the buyer has the rest from
//! refunds in the dashboard. The report of such a refund takes over its part, so that each failure makes only its own
//! amount a debt.

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::reference::RefundCall;
use crate::Money;
use crate::ids::OrderId;
use crate::limits::{PROVIDER_REFERENCE_BYTES_MAX, REFUND_CALLS_PER_ORDER_MAX};
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The recorded calls for refunds of an order, oldest first.
    pub fn refund_calls_of(&self, order: OrderId) -> &[RefundCall] {
        self.refund_calls.get(&order).map_or(&[], Vec::as_slice)
    }

    /// The amount that an order's refunds count as made, although it comes from refunds in the provider's dashboard
    /// that are not reported yet. It is 30 if the reversal of a payment of 100 has paid 70.
    pub fn unreported_refunds(&self, order: OrderId) -> Money {
        self.shortfalls(order).map(|(_, amount)| amount).sum()
    }

    fn shortfalls(&self, order: OrderId) -> impl Iterator<Item = (AttemptKey, Money)> {
        let parts = self.orders.get(&order).map(|it| self.parts_of_payment(it));
        let own = parts
            .into_iter()
            .flatten()
            .filter(|(_, part)| part.state == AttemptState::Refunded && !part.is_foreign_refund());
        own.filter_map(move |(key, part)| {
            let latest = (key.attempt, part.refund_failures());
            let calls = self.refund_calls_of(order).iter();
            let mut calls = calls.filter(|it| (it.attempt, it.failures) == latest);
            let paid = calls.find_map(|it| it.paid)?;
            Some((key, part.amount.saturating_sub(paid)))
        })
    }

    /// Records that a refund in the provider's dashboard has paid `amount` of [`Self::unreported_refunds`]. No sum
    /// changes.
    pub(super) fn assign_shortfalls(&mut self, order: OrderId, mut amount: Money) -> Outcome {
        let payer = self.dashboard_payer(self.paid_order(order)?);
        self.begin_posting(order);
        for (key, shortfall) in self.shortfalls(order).collect::<Vec<_>>() {
            let (part, state) = (amount.min(shortfall), AttemptState::Refunded);
            amount -= self.take_from_payment(key, part, state, |it| it.paid_by = payer)?;
        }
        self.payment_acceptance(order)
    }

    /// Handles [`Command::RecordRefundCall`](crate::Command::RecordRefundCall): stores the provider's id of a refund
    /// that Usher has requested, or adds the paid amount to a stored id.
    ///
    /// # Errors
    /// `PaymentStale` if the call adds nothing, if the order was never paid, or if the order has no such refund.
    pub(crate) fn record_refund_call(&mut self, order: OrderId, call: &RefundCall) -> Outcome {
        if !(version::REFUND_CALLS..version::REFUND_FACTS).contains(&self.version) {
            return Err(Rejection::VersionOld);
        }
        let key = AttemptKey {
            order,
            attempt: call.attempt,
        };
        let was_called = |it: &Attempt| it.is_returned() && it.refund_failures() >= call.failures;
        let known = self.refund_calls_of(order);
        let stored = known.iter().position(|it| it.id == call.id);
        if self.paid_order(order).is_err()
            || !self.payments.get(key).is_some_and(was_called)
            || stored.is_some_and(|at| known[at].paid.is_some() || call.paid.is_none())
        {
            return Err(Rejection::PaymentStale);
        }
        if call.id.len() > PROVIDER_REFERENCE_BYTES_MAX {
            return Err(Rejection::TextTooLong);
        }
        if stored.is_none() && known.len() >= REFUND_CALLS_PER_ORDER_MAX {
            return Err(Rejection::PaymentAttemptsMax);
        }
        let acceptance = self.payment_acceptance(order)?;
        let calls = self.refund_calls.entry(order).or_default();
        match stored {
            Some(at) => calls[at].paid = call.paid,
            None => calls.push(call.clone()),
        }
        Ok(acceptance)
    }
}
