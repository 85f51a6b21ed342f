//! Events of a provider that reports every result by webhook. `events/` decides what they mean for the ledger.

use ledger::Money;
use ledger::payments::{PaymentRef, RecordSuspension};
use serde::{Deserialize, Serialize};

use crate::PaymentOrigin;

/// One event, without personal data. The inbox stores it as JSON, so the names of fields and kinds must not change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderEvent {
    pub kind: EventKind,
    /// The payment provider's name for this type of webhook event.
    pub code: String,
    /// The provider's id of the capture, refund or dispute. If the event names none of them, it is the id of the
    /// payment.
    pub id: String,
    /// The provider's id of the payment that the event is about. The event is matched to a payment by this id, and not
    /// by the merchant reference in `hint`.
    #[serde(with = "crate::reference_text")]
    pub payment: PaymentRef,
    /// The order and idempotency key in the event's merchant reference, the text that Usher attaches to its requests.
    /// They are only a hint, because a person can enter any reference in the provider's dashboard.
    pub hint: Option<PaymentOrigin>,
    /// The amount that the event states.
    #[serde(with = "crate::money_number")]
    pub amount: Money,
    /// The currency's ISO 4217 code.
    pub currency: String,
    /// The reason that the provider gives for the event, such as the cause of a failure.
    pub reason: String,
    /// When the event happened by the provider's clock, in milliseconds since the Unix epoch.
    pub at_ms: u64,
    /// Whether Usher itself created this event to end a payment's suspension. Usher does so when the suspension
    /// expires, or when a settlement report or an operator decides the outcome. Such events are never stored in the
    /// inbox.
    #[serde(skip)]
    pub is_decision: bool,
}

/// The kinds of events that a payment provider reports. Several variants have these flags:
///
/// - `is_repetition`: the provider states that it has retried a failed capture or refund.
/// - `is_final`: the capture or refund has failed for a cause after which the provider does not retry it.
/// - `is_reversal`: the event answers a request to cancel or refund the whole payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    Authorized {
        is_captured: bool,
    },
    Captured {
        is_repetition: bool,
    },
    CaptureRefused(Refusal),
    /// The card scheme has rejected a capture that was reported as successful.
    CaptureFailed {
        is_final: bool,
    },
    /// The authorization has expired, or was cancelled by a person.
    AuthorizationEnded,
    /// The provider has cancelled the authorization, in response to a request to cancel or refund the whole payment.
    Cancelled,
    Refunded {
        is_reversal: bool,
        is_repetition: bool,
    },
    RefundRefused {
        is_reversal: bool,
        refusal: Refusal,
    },
    /// The card scheme has rejected a refund that was reported as successful.
    RefundFailed {
        is_final: bool,
    },
    /// The buyer's bank has sent a refund back.
    RefundReturned,
    ChargedBack,
    ChargebackReversed,
    /// The second chargeback of a dispute, after the first was reversed.
    ChargedBackAgain,
    /// The merchant has won the arbitration of a dispute. An earlier chargeback reversal may already have reported the
    /// same outcome.
    DisputeWon,
    DisputeLost,
}

/// Why the provider has not carried out a call that it had accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The payment had already been refunded in full, so no money was left for the call.
    Refunded,
    /// No money is left of the payment, for a reason other than a refund, such as a cancellation or a chargeback.
    NoBalance,
    Other,
}

/// The beginning or end of a suspension.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuspensionNotice {
    /// The reference of the suspended payment. The notice is ignored unless the order was paid with this payment.
    pub reference: PaymentRef,
    pub report: RecordSuspension,
}
