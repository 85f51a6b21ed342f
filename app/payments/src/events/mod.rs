//! Events of a provider that reports every result by webhook, and their meaning for the ledger (ADR 0138).
//!
//! An event states what has happened at the provider, by the provider's ids. [`ProviderEvent::resolve`] compares it
//! with the ledger, and returns the notices that record it. Events arrive in any order and any number of times, and
//! recording can stop after any notice. So the same event, resolved again, returns the notices that are still missing,
//! and none that would count twice.

mod captures;
mod chargebacks;
mod history;
mod recorded_refund;
mod refunds;
mod returns;
mod scope;

use std::time::Duration;

use catalogue::text;
use ledger::payments::{Attempt, PaymentKind, Suspension, SuspensionCause};
use ledger::{Ledger, OrderId, Timestamp};
use locale::Language;
use locale::format::price;

pub use self::history::MovementHistory;
pub use self::recorded_refund::{RecordedRefund, RefundChange, refunded_sum};
use self::scope::Scope;
use crate::{EventKind, Notice, ProviderEvent};

/// The period during which the payment provider automatically retries a failed capture or refund.
pub const REPETITION_PERIOD: Duration = Duration::from_hours(10 * 24);

/// The id of the ended suspension that stores up to which time a settlement report without ids has summed an order's
/// refunds. The ids of release 0.6 for the same purpose begin with it.
pub const SUMMED_REFUNDS: &str = "listed#";

/// The result of comparing a payment provider's event with the ledger: either the notices that record the event, or the
/// reason why it cannot be recorded yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Resolution {
    /// The notices that record the event. They have to be recorded in this order, and recording has to stop at the
    /// first failure.
    Notices(Vec<Notice>),
    /// The return of a payment without a sale has failed, and the provider may still retry it. A retry by Usher could
    /// pay the buyer twice.
    AwaitsRepetition,
    /// The ledger has no record of the payment, refund or chargeback that the event refers to. Another event may still
    /// supply it.
    Unmatched,
}

impl ProviderEvent {
    /// Builds the event that declares a failed capture or refund final, because the provider has not retried it within
    /// [`REPETITION_PERIOD`]. `suspension` is the ledger's record of the failure. Returns `None` if that record is
    /// about anything else.
    pub fn of_expired(suspension: &Suspension, payment: &Attempt) -> Option<Self> {
        Some(Self {
            kind: match suspension.cause {
                SuspensionCause::CaptureFailed => EventKind::CaptureFailed { is_final: true },
                SuspensionCause::RefundFailed => EventKind::RefundFailed { is_final: true },
                SuspensionCause::BankDebit | SuspensionCause::Restore | SuspensionCause::Exchange => return None,
            },
            code: "a failure that was not repeated".to_owned(),
            id: suspension.id.as_str().to_owned(),
            payment: payment.reference.clone(),
            hint: None,
            amount: suspension.amount,
            currency: String::from_utf8_lossy(&payment.currency).into_owned(),
            reason: suspension.reason.as_str().to_owned(),
            at_ms: suspension.reported_at.0,
            is_decision: true,
        })
    }

    pub fn hinted_order(&self) -> Option<OrderId> {
        text::parse_order(&self.hint.as_ref()?.order)
    }

    /// Whether the event is one that every ordinary sale produces: an authorization, or a capture that is not a retry.
    /// These events can be interpreted correctly even on a replica that lags behind the leader.
    pub fn is_step_of_sale(&self) -> bool {
        let is_repetition = false;
        matches!(self.kind, EventKind::Authorized { .. }) || self.kind == EventKind::Captured { is_repetition }
    }

    /// Finds the payment attempt of `order` that this provider event is about, by comparing the provider's payment ids.
    pub fn attempt_in<'a>(&self, ledger: &'a Ledger, order: OrderId) -> Option<&'a Attempt> {
        let numbers = PaymentKind::Checkout.numbers();
        let numbers = numbers.chain(PaymentKind::Unclaimed.numbers());
        let mut attempts = numbers.filter_map(|number| ledger.attempt(order, number));
        attempts.find(|it| it.reference == self.payment)
    }

    /// Compares the event with the ledger, and returns what has to be recorded.
    ///
    /// - `order` is the order that the event's payment belongs to. If the ledger does not know the payment, it is the
    ///   order that the event's merchant reference names.
    /// - `cluster` is the cluster id from which idempotency keys are derived.
    /// - `now` is the present time. The ledger's own clock stands still while its shard is idle.
    pub fn resolve(&self, ledger: &Ledger, order: OrderId, cluster: &str, now: Timestamp) -> Resolution {
        use EventKind as Kind;
        let Some(scope) = Scope::new(self, ledger, order, cluster, now) else {
            return Resolution::Unmatched;
        };
        Resolution::Notices(match self.kind {
            Kind::Authorized { is_captured } => scope.authorized(is_captured),
            Kind::Captured { is_repetition } => scope.capture().screen(scope.captured(is_repetition)),
            Kind::CaptureRefused(refusal) => scope.capture_refused(refusal),
            Kind::CaptureFailed { is_final } => scope.capture().screen(scope.capture_failed(is_final)),
            Kind::AuthorizationEnded => scope.never_captured(),
            Kind::Cancelled
            | Kind::Refunded { .. }
            | Kind::RefundRefused { .. }
            | Kind::RefundFailed { .. }
            | Kind::RefundReturned => return scope.refund(),
            Kind::ChargedBack
            | Kind::ChargebackReversed
            | Kind::ChargedBackAgain
            | Kind::DisputeWon
            | Kind::DisputeLost => return scope.chargeback(),
        })
    }

    /// Builds an alarm that tells the operator about this event. The alarm's text describes the event, followed by
    /// `why`.
    pub fn alarm(&self, why: &str) -> Notice {
        let Self {
            code,
            id,
            amount,
            currency,
            reason,
            ..
        } = self;
        let amount = price(Language::EN, amount.0, currency);
        Notice::Alarm {
            about: self.payment.to_string(),
            what: format!("{code} {id} of {amount} ({reason}) {why}"),
        }
    }

    fn at(&self) -> Timestamp {
        Timestamp(self.at_ms)
    }
}
