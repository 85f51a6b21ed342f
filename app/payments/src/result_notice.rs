//! Results of calls that a provider reports only by webhook, and the commands that record them.

use ledger::payments::{AttemptState, PaymentRef, PaymentResult, PaymentStep};
use ledger::{Command, Ledger, Money, OrderId};

use crate::{AttemptName, failures_of_key};

/// The payment provider's report of the result of one payment step, such as an authorization or a capture. The refunds
/// of a sold order are reported as a [`RefundNotice`](crate::RefundNotice) instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultNotice {
    /// Usher's order id.
    pub order: String,
    /// The idempotency key of the provider call whose result is reported. For a refund, this is a shortened form of the
    /// key. The short form keeps the suffix that counts the refund's earlier failures. It omits all other suffixes,
    /// such as the suffix that identifies the refunded tickets.
    pub key: String,
    /// The provider's payment id.
    pub reference: PaymentRef,
    /// The step whose result is reported. A successful capture implies a successful authorization.
    pub step: PaymentStep,
    /// The provider's reason; `None` after a success.
    pub failure: Option<String>,
    /// The payment's amount and its currency (ISO 4217). Only the result of an authorization has them.
    pub price: Option<(Money, String)>,
}

impl ResultNotice {
    /// Returns the command that records the reported result of a provider call, or `None` if there is nothing to
    /// record. A `None` can be trusted even on a replica that lags behind the leader.
    ///
    /// `drops` is set only if the order was found neither in the ledger nor in the archive. It is the number of events
    /// that the shard had archived, read before the search of the archive. The ledger uses it to detect that the order
    /// may have been archived during the search (see [`Command::RecordLatePayment`]).
    pub fn command(&self, ledger: &Ledger, order: OrderId, name: AttemptName, drops: Option<u64>) -> Option<Command> {
        let (step, attempt, opened_s) = (self.step, name.number, Some(name.opened_s));
        let result = match self.failure.clone() {
            Some(reason) => PaymentResult::Refused { reason },
            None => PaymentResult::Done {
                reference: self.reference.clone(),
            },
        };
        let known = ledger.attempt(order, attempt);
        let is_own = known.is_some_and(|it| it.reference == self.reference);
        let is_undone = is_own && known.is_some_and(|it| it.state == AttemptState::Cancelled);
        if is_undone && step == PaymentStep::Refund && self.failure.is_some() {
            // The cancellation was a refund, and has failed. The merchant has the money again, as after a late capture.
            let reference = self.reference.clone();
            return Some(Command::RecordPayment {
                order,
                step: PaymentStep::Capture,
                attempt,
                opened_s,
                result: PaymentResult::Done { reference },
            });
        }
        // A second cancellation would wait for a result that has been reported already.
        if is_undone || ledger.is_payment_recorded(order, step, attempt, opened_s, &result) {
            return None;
        }
        // The ledger cannot tell which payment a refusal is about.
        let key = ledger::payments::AttemptKey { order, attempt };
        let states_payment = self.failure.is_none() && step != PaymentStep::Refund;
        if !states_payment && ledger.is_other_payment(key, &self.reference) {
            return None;
        }
        Some(match (step, drops) {
            (PaymentStep::Refund, _) => Command::RecordRefund {
                order,
                attempt,
                opened_s: name.opened_s,
                failures: failures_of_key(&self.key),
                result,
            },
            (_, Some(drops)) => Command::RecordLatePayment {
                order,
                step,
                attempt,
                opened_s,
                result,
                drops,
            },
            (_, None) => Command::RecordPayment {
                order,
                step,
                attempt,
                opened_s,
                result,
            },
        })
    }
}
