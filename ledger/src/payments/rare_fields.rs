//! Fields of a payment attempt that are usually empty, such as the details of a refund.

use std::hash::{Hash, Hasher};

use super::Claim;
use crate::ids::Timestamp;
use crate::journal::Account;
use crate::text::Text;
use crate::{Money, PlaceMask};

/// Details of a refund, which are stored with its [`Attempt`](super::Attempt).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RefundDetails {
    /// The indexes, within their order, of the tickets that are refunded; see
    /// [`PaymentDue::seats`](crate::payments::PaymentDue::seats). If the record is not a refund but a surcharge, such
    /// as for a seat upgrade, these are the tickets for which the surcharge was paid.
    pub seats: PlaceMask,
    /// How often the refund has failed; see [`PaymentDue::failures`](crate::payments::PaymentDue::failures).
    pub failures: u8,
    /// Why the latest refund has failed, in the provider's words.
    pub reason: Text,
    /// The start of the refund's backoff. The more time has passed since then, the longer Usher pauses before it calls
    /// the payment provider again. The time is set at the first pause, and again if the refund fails after it was
    /// reported as done.
    pub begun: Timestamp,
    /// When the refund's latest pause ends, so that the provider is called again.
    pub next: Timestamp,
    /// The journal account from which this refund was paid to the buyer, for example a clerk's till. `None` if the
    /// refund came from the account that had received the payment, or if the account is unknown.
    pub paid_by: Option<Account>,
    /// Whether a person has made the refund in the provider's dashboard. Not recorded below cluster version 5.
    pub in_dashboard: bool,
    /// A number that is included in the refund's idempotency key, so that different refunds of one order have different
    /// keys; see [`PaymentDue::request`](crate::payments::PaymentDue::request).
    pub request: u64,
    /// The amount that was moved back to the order's payment because store credit was withdrawn from the buyer. It
    /// applies only to money that the organizer had kept in return for granting that credit. Used from cluster version
    /// 6 on.
    ///
    /// Example: after a refund in the provider's dashboard, the order has 20 too little to pay for its valid tickets. A
    /// clerk withdraws 20 of the buyer's credit to fill that gap, so the value is 20.
    pub restored: Money,
    /// What the money is due for. From cluster version 8 on.
    pub claim: Claim,
}

impl Hash for RefundDetails {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            seats,
            failures,
            reason,
            begun,
            next,
            paid_by,
            in_dashboard,
            request,
            restored,
            claim,
        } = self;
        (seats, failures, reason, begun, next).hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if paid_by.is_some() || *in_dashboard || *request != 0 {
            (paid_by, in_dashboard, request).hash(state);
        }
        if restored.is_positive() {
            restored.hash(state);
        }
        if *claim != Claim::default() {
            claim.hash(state);
        }
    }
}

/// The fields that a payment attempt needs only rarely or briefly: the buyer's payment method until the capture, and
/// the details of a partial or paused refund. They are boxed to save memory, and take only 8 bytes while they are
/// empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RareFields(Option<Box<Both>>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Both {
    method: Text,
    refund: RefundDetails,
    is_test: bool,
}

impl RareFields {
    pub fn new(method: Text, refund: RefundDetails) -> Self {
        Self::boxed(Both {
            method,
            refund,
            is_test: false,
        })
    }

    fn boxed(both: Both) -> Self {
        Self((both != Both::default()).then(|| Box::new(both)))
    }

    /// Whether the payment was made with a provider's test keys. The parts that are split off a payment do not have
    /// this mark.
    pub fn is_test(&self) -> bool {
        self.0.as_ref().is_some_and(|both| both.is_test)
    }

    #[must_use]
    pub fn with_test(mut self, is_test: bool) -> Self {
        if is_test != self.is_test() {
            self.change(|both| both.is_test = is_test);
        }
        self
    }

    /// The token that stands for the buyer's payment method, such as a card. It is erased when the payment is captured,
    /// so that it cannot leak. Later calls to the provider use the payment's reference instead.
    pub fn method(&self) -> &str {
        self.0.as_ref().map_or("", |both| both.method.as_str())
    }

    pub fn refund(&self) -> Option<&RefundDetails> {
        let refund = self.0.as_ref().map(|both| &both.refund);
        refund.filter(|refund| **refund != RefundDetails::default())
    }

    pub(super) fn set_method(&mut self, method: &str) {
        self.change(|both| both.method = method.into());
    }

    pub(crate) fn change_refund(&mut self, change: impl FnOnce(&mut RefundDetails)) {
        self.change(|both| change(&mut both.refund));
    }

    fn change(&mut self, change: impl FnOnce(&mut Both)) {
        let mut both = self.0.take().map(|both| *both).unwrap_or_default();
        change(&mut both);
        *self = Self::boxed(both);
    }
}

/// Hashes the fields for the digest by which replicas compare their state. Empty refund details are left out, so that
/// replicas that run an earlier release compute the same digest.
impl Hash for RareFields {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self(both) = self;
        let none = Both::default();
        let Both {
            method,
            refund,
            is_test,
        } = both.as_deref().unwrap_or(&none);
        method.hash(state);
        if *refund != none.refund {
            refund.hash(state);
        }
        if *is_test {
            "test".hash(state);
        }
    }
}
