//! Payment types that the ledger shares with the worker that calls the payment provider.

use super::Claim;
use super::reference::PaymentRef;
use crate::ids::{OrderId, Timestamp};
use crate::{Money, PlaceMask};

/// A call to the payment provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PaymentStep {
    /// Reserves the money.
    Authorize,
    /// Takes the reserved money.
    Capture,
    /// Cancels a payment's authorization, which releases the buyer's reserved money.
    Cancel,
    /// Returns captured money.
    Refund,
}

/// The outcome of a call to the payment provider.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PaymentResult {
    Done {
        /// The provider's id of the payment.
        reference: PaymentRef,
    },
    /// The call certainly had no effect and never will.
    Refused { reason: String },
    /// The authorization continues after the buyer has acted, for example confirmed it with their bank. No other call
    /// has this result.
    BuyerMustAct {
        /// The provider's id of the payment.
        reference: PaymentRef,
        action: ActionUrl,
    },
    /// The provider has accepted the call and reports its outcome later.
    Accepted {
        /// The provider's id of the payment.
        reference: PaymentRef,
    },
    /// The outcome is unknown (time-out, 5xx, conflict). Never treated as a failure.
    Unknown,
}

impl PaymentResult {
    /// The provider's id of the payment, if the result states it.
    pub fn reference(&self) -> Option<&PaymentRef> {
        match self {
            Self::Done { reference } | Self::BuyerMustAct { reference, .. } | Self::Accepted { reference } => {
                Some(reference)
            }
            Self::Refused { .. } | Self::Unknown => None,
        }
    }
}

/// The page of the provider or of the bank at which the buyer confirms a payment.
///
/// It is a secret of the buyer, so `Debug` does not show it.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct ActionUrl(pub String);

impl std::fmt::Debug for ActionUrl {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "ActionUrl({} bytes)", self.0.len())
    }
}

/// A call to the payment provider that must be repeated until its outcome is recorded.
///
/// Pending calls follow from replicated state, so a new leader continues them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PaymentDue {
    pub order: OrderId,
    pub step: PaymentStep,
    /// Number of the payment attempt; part of the idempotency key.
    pub attempt: u8,
    /// When the order was opened, in seconds since the Unix epoch. This time is part of the payment call's idempotency
    /// key. It is 0 for orders that were opened by older releases of Usher, which did not record the time.
    pub opened_s: u32,
    /// The amount to authorize, capture or refund. It is 0 if the payment belongs to no known order. For an amount of
    /// 0, the provider gives the whole payment back to the buyer.
    pub amount: Money,
    /// ISO 4217 code of the currency.
    pub currency: [u8; 3],
    /// The buyer's opaque payment method. If `resumes` is set, it is the data that the buyer's browser brought back
    /// from the bank.
    pub method: String,
    /// The provider's id of the payment; empty until it is known.
    pub reference: PaymentRef,
    /// Whether an earlier try of this call had an unknown outcome. If so, the worker must look the payment up at the
    /// provider before it repeats the call with the same idempotency key.
    pub unknown: bool,
    /// Whether this authorization has begun and continues after the buyer has acted.
    pub resumes: bool,
    /// For a refund of single tickets, their places in the order. They are part of the idempotency key.
    pub seats: PlaceMask,
    /// A number that distinguishes the idempotency keys of an order's refunds. It is random from cluster version 8 on,
    /// and before that the sum of two values:
    /// - the id of the clerk's request, if a clerk refunds an amount without returning tickets;
    /// - the amount, in minor units, that had already been refunded in the provider's dashboard when this refund began.
    pub request: u64,
    /// Whether parts of the payment are refunded separately or retained, so that this refund must name its amount.
    /// Example: of a payment of 100, a fee of 10 is retained. The refund is for 90, although the provider still
    /// has 100.
    pub has_parts: bool,
    /// How often this refund has failed. The number is part of the idempotency key, so that each retry has a new key.
    /// With the same key, the provider would only repeat its earlier refusal.
    pub failures: u8,
    /// What a refund is for.
    pub claim: Claim,
}

impl PaymentDue {
    /// The name of the provider's account at which the call is made.
    pub fn account(&self) -> &str {
        self.reference.account_or_that_of(&self.method)
    }
}

/// The page at which the buyer has to confirm a payment, and the deadline for that.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BuyerAction {
    pub url: ActionUrl,
    pub until: Timestamp,
}
