//! Suspension of an order's refunds and payouts while the outcome of a capture, refund or bank debit is unknown (ADR
//! 0144).
//!
//! The tickets of a suspended order stay valid, but no money is paid out for it. Returns, resales, exchanges, moves to
//! seats at another price, refunds by clerks and payouts are refused. Some refunds cannot be refused, such as those for
//! a cancelled event. Such a refund voids its tickets and waits in [`AttemptState::RefundSuspended`].
//!
//! A suspension creates no posting and never ends by itself. Once the outcome is known, a service records it with the
//! usual command and then ends the suspension.
//!
//! Example: the capture of 100 fails, and the event is cancelled. If the provider captures the 100 later, their refund
//! begins. If the capture fails permanently, there is nothing to refund, and the provider is not called.

use super::attempt::{AttemptKey, AttemptState};
use super::suspension_types::{RecordSuspension, Suspension, SuspensionCause};
use crate::ids::*;
use crate::limits::{PROVIDER_REFERENCE_BYTES_MAX, REFUND_REASON_BYTES_MAX, SUSPENSIONS_PER_ORDER_MAX};
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The open and ended suspensions of an order, in the order of their first reports.
    pub fn suspensions_of(&self, order: OrderId) -> &[Suspension] {
        self.suspensions.get(&order).map_or(&[], Vec::as_slice)
    }

    pub fn suspension(&self, order: OrderId, id: &str) -> Option<&Suspension> {
        let mut all = self.suspensions_of(order).iter();
        all.find(|it| it.id.as_str() == id)
    }

    pub fn is_suspended(&self, order: OrderId) -> bool {
        self.suspensions_of(order).iter().any(|it| it.is_open)
    }

    /// The open suspensions of the shard, sorted by order. Only orders that have had a suspension are visited.
    pub fn open_suspensions(&self) -> impl Iterator<Item = (OrderId, &Suspension)> {
        let lists = self.suspensions.iter();
        let all = lists.flat_map(|(order, list)| list.iter().map(|it| (*order, it)));
        all.filter(|(_, it)| it.is_open)
    }

    /// Checks that money may be returned for an order.
    ///
    /// # Errors
    /// `PaymentSuspended` if the order has an open suspension.
    pub(crate) fn check_not_suspended(&self, order: OrderId) -> Result<(), Rejection> {
        if self.is_suspended(order) {
            Err(Rejection::PaymentSuspended)
        } else {
            Ok(())
        }
    }

    /// The state in which an online refund of this order begins: `RefundSuspended` while the order is suspended,
    /// otherwise `Refunding`.
    pub(crate) fn new_refund_call(&self, order: OrderId) -> AttemptState {
        if self.is_suspended(order) {
            AttemptState::RefundSuspended
        } else {
            AttemptState::Refunding
        }
    }

    /// Handles [`Command::RecordSuspension`](crate::Command::RecordSuspension): begins, updates or ends a suspension of
    /// an order's refunds and payouts.
    ///
    /// # Errors
    /// `OrderInPayment` if the order's payment is still in progress, so the caller has to repeat the report later.
    /// `PaymentStale` if the order is not paid, or if the ledger already has this report or a later one.
    pub(crate) fn record_suspension(&mut self, report: &RecordSuspension) -> Outcome {
        let (id, now) = (report.order, self.clock.now);
        self.check_suspension(report)?;
        let was_suspended = self.is_suspended(id);
        let reason = &report.reason[..report.reason.floor_char_boundary(REFUND_REASON_BYTES_MAX)];
        let mut new = Suspension {
            id: report.id.as_str().into(),
            cause: report.cause,
            is_open: report.is_open,
            amount: report.amount,
            reason: reason.into(),
            reported_at: report.reported_at,
            since: now,
        };
        self.begin_posting(id);
        let list = self.suspensions.entry(id).or_default();
        match list.iter_mut().find(|it| it.id == new.id) {
            Some(known) => {
                if known.is_open {
                    new.since = known.since;
                }
                *known = new;
            }
            None => list.push(new),
        }
        match (was_suspended, self.is_suspended(id)) {
            (false, true) => self.on_payment_disputed(id),
            (true, false) => self.resume_refunds(id, now),
            _ => {}
        }
        self.payment_acceptance(id)
    }

    fn check_suspension(&self, report: &RecordSuspension) -> Result<(), Rejection> {
        let since = match report.cause {
            SuspensionCause::Restore => version::REFUND_FACTS,
            _ => version::SUSPENSIONS,
        };
        if self.version < since {
            return Err(Rejection::VersionOld);
        }
        if self.paid_order(report.order).is_err() {
            let is_paying = self.order(report.order).is_some_and(Order::accepts_payment_results);
            return Err(if is_paying {
                Rejection::OrderInPayment
            } else {
                Rejection::PaymentStale
            });
        }
        if report.id.len() > PROVIDER_REFERENCE_BYTES_MAX {
            return Err(Rejection::TextTooLong);
        }
        let rank = (report.reported_at, !report.is_open);
        match self.suspension(report.order, &report.id) {
            Some(known) if rank <= (known.reported_at, !known.is_open) => Err(Rejection::PaymentStale),
            None if self.suspensions_of(report.order).len() >= SUSPENSIONS_PER_ORDER_MAX => {
                Err(Rejection::PaymentAttemptsMax)
            }
            _ => Ok(()),
        }
    }

    /// Begins the refunds that have waited for the end of the order's suspensions.
    fn resume_refunds(&mut self, id: OrderId, now: Timestamp) {
        let keys = self.orders.get(&id).map(|it| self.payments.keys_of(it));
        for key in keys.into_iter().flatten() {
            let state = self.payments.get(key).map(|it| it.state);
            if state == Some(AttemptState::RefundSuspended) {
                self.call_refund_again(key, now);
            }
        }
    }

    /// Restarts a refund for which the provider has not been called for a long time, or never. The pauses between its
    /// retries and the lifetime of its new idempotency key are measured from now.
    pub(crate) fn call_refund_again(&mut self, key: AttemptKey, now: Timestamp) {
        let state = self.new_refund_call(key.order);
        let restarts = self.version >= version::SUSPENSIONS;
        self.payments.change(key, |attempt| {
            attempt.enter(state, now);
            if restarts {
                attempt.rare.change_refund(|it| it.begun = Timestamp::default());
            }
        });
    }
}
