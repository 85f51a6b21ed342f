//! Payments that the buyer has to confirm, for example with 3-D Secure.
//!
//! The order's legs stay pinned while it waits. The confirmation has its own deadline, which is not extended if the
//! buyer returns without confirming. At the deadline, the provider is asked for the outcome once more, because the
//! buyer may have confirmed and then closed the page. If the payment is still unconfirmed, it is cancelled. The order
//! does not end before the provider has confirmed that cancellation.

use super::attempt::{AttemptKey, AttemptState};
use super::{BuyerAction, PaymentResult};
use crate::change::Change;
use crate::command::CloseReason;
use crate::ids::*;
use crate::limits::{
    BUYER_ACTION_TIMEOUT_MS, PAYMENT_ACCEPTED_TIMEOUT_MS, PAYMENT_ATTEMPTS_MAX, PAYMENT_METHOD_BYTES_MAX,
    PAYMENT_UNKNOWN_TIMEOUT_MS,
};
use crate::orders::OrderState;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    pub(super) fn await_buyer(&mut self, id: OrderId, result: &PaymentResult, now: Timestamp) {
        let (Some(order), PaymentResult::BuyerMustAct { action, .. }) = (self.orders.get_mut(&id), result) else {
            return;
        };
        let latest = order.until.plus_ms(BUYER_ACTION_TIMEOUT_MS);
        let until = match order.buyer_action() {
            Some(known) => known.until,
            None => now.plus_ms(BUYER_ACTION_TIMEOUT_MS).min(latest),
        };
        if now >= until {
            probes::reached(probes::Mark::BuyerDidNotAct);
            self.cancel_payment(id, now);
            return;
        }
        probes::reached(probes::Mark::BuyerMustAct);
        order.set_buyer_action(Some(BuyerAction {
            url: action.clone(),
            until,
        }));
        order.wait_for_buyer(now);
        order.enter(OrderState::AwaitingBuyer { deadline: until }, &mut self.due);
        let awaited = Change::BuyerMustAct {
            order: order.reference(),
            until,
        };
        self.feed.record(&mut self.seats.changes, awaited);
    }

    /// Makes the order wait for an authorization that the provider has accepted and whose outcome it reports later.
    pub(super) fn await_provider(&mut self, id: OrderId, now: Timestamp) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        // A repeated answer does not extend the deadline.
        if matches!(
            order.state(),
            OrderState::AuthPending { .. } | OrderState::AwaitingBuyer { .. }
        ) {
            let deadline = now.plus_ms(PAYMENT_ACCEPTED_TIMEOUT_MS);
            order.enter(OrderState::AuthAccepted { deadline }, &mut self.due);
            let in_doubt = Change::PaymentInDoubt {
                order: order.reference(),
                attempt: order.attempts,
            };
            self.feed.record(&mut self.seats.changes, in_doubt);
        }
    }

    /// Handles [`Command::ResumePayment`](crate::Command::ResumePayment): asks the payment provider for the outcome of
    /// a payment that needed the buyer's confirmation, such as 3-D Secure.
    pub(crate) fn resume_payment(&mut self, id: OrderId, buyer: BuyerId, proof: &str, now: Timestamp) -> Outcome {
        if proof.len() > PAYMENT_METHOD_BYTES_MAX {
            return Err(Rejection::TextTooLong);
        }
        if self.is_awaiting(id, buyer)? {
            self.ask_about_action(id, proof, now);
        }
        self.payment_acceptance(id)
    }

    /// Handles [`Command::AbandonPayment`](crate::Command::AbandonPayment): cancels a payment that waits for its
    /// buyer's confirmation.
    pub(crate) fn abandon_payment(&mut self, id: OrderId, buyer: BuyerId, now: Timestamp) -> Outcome {
        if self.is_awaiting(id, buyer)? {
            self.cancel_payment(id, now);
        }
        self.payment_acceptance(id)
    }

    /// Whether the order's payment waits for the buyer's confirmation. Rejects an unknown order, and an order of
    /// another buyer.
    fn is_awaiting(&self, id: OrderId, buyer: BuyerId) -> Result<bool, Rejection> {
        let (owner, state) = match self.orders.get(&id) {
            Some(order) => (order.buyer, Some(order.state())),
            None => {
                let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
                (closed.buyer, None)
            }
        };
        if owner == buyer {
            Ok(matches!(state, Some(OrderState::AwaitingBuyer { .. })))
        } else {
            Err(Rejection::OrderNotOfBuyer)
        }
    }

    /// Resumes an authorization that has waited for the buyer's confirmation, so that the payment worker asks the
    /// provider for its outcome. `proof` is the data that the buyer's browser brought back from the bank.
    pub(crate) fn ask_about_action(&mut self, id: OrderId, proof: &str, now: Timestamp) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let deadline = now.plus_ms(PAYMENT_UNKNOWN_TIMEOUT_MS);
        if self.version >= version::UNCONFIRMED_PAYMENTS_COUNTED {
            order.wait_for_provider(now);
        }
        order.enter(OrderState::AuthPending { deadline }, &mut self.due);
        let key = AttemptKey {
            order: id,
            attempt: order.attempts,
        };
        self.payments.change(key, |attempt| {
            let (_, mark) = super::request_mark::split_mark(attempt.rare.method());
            let method = format!("{proof}{mark}");
            attempt.rare.set_method(&method);
            attempt.enter(AttemptState::Resuming, now);
        });
    }

    /// Handles the provider's confirmation that an authorization is cancelled. Normally the order ends. It returns to
    /// the held state instead, so that the buyer can pay again, if all of these conditions hold:
    /// - The order's deadline has not passed.
    /// - The order has payment attempts left.
    /// - The cancelled payment was waiting for the buyer's confirmation, or the order is waiting for a bank transfer.
    pub(super) fn payment_cancelled(&mut self, id: OrderId, now: Timestamp) {
        let is_held_again = self.orders.get(&id).is_some_and(|order| {
            (order.buyer_action().is_some() || order.awaits_bank_transfer())
                && now < order.until
                && order.attempts < PAYMENT_ATTEMPTS_MAX
        });
        if is_held_again {
            self.unpin_to_held(id, now);
        } else {
            self.end_order(id, CloseReason::PaymentCancelled, now);
        }
    }
}
