//! Refunds and claims, as they are reported and as the ledger stores them.

use crate::exchanges::CarriedMoney;
use crate::ids::{OrderId, Timestamp};
use crate::payments::PaymentRef;
use crate::text::Text;
use crate::{Money, PlaceMask};

/// The states of a refund, in the order in which it passes through them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RefundStatus {
    /// The refund may have been made, and the provider cannot be asked.
    Unknown,
    Pending,
    Succeeded,
    /// The refund was refused or cancelled, or its money has come back.
    Failed,
}

impl RefundStatus {
    /// Whether the money has reached the buyer, or is on its way.
    pub fn is_live(self) -> bool {
        matches!(self, Self::Pending | Self::Succeeded)
    }
}

/// One try to pay a claim. Each failure begins the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClaimTry {
    /// The claim's [`Attempt::number`](crate::payments::Attempt::number).
    pub attempt: u8,
    pub failures: u8,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Purpose {
    /// A difference in price, or a claim from before cluster version 8.
    #[default]
    Unstated,
    Tickets,
    /// Tickets of a cancelled event.
    Cancellation,
    /// An amount for which no ticket becomes void.
    Goodwill,
    /// Store credit that is withdrawn in return.
    Credit,
    /// Money that the organizer had retained.
    Fee,
}

/// What a claim is for. The provider stores it with the refund, so that a restore cannot lose it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Claim {
    pub purpose: Purpose,
    /// The places of the tickets that have become void.
    pub places: PlaceMask,
    /// The money that the organizer has retained of these tickets.
    pub fee: Money,
}

impl Claim {
    pub(crate) fn without_tickets(purpose: Purpose) -> Self {
        Self {
            purpose,
            ..Self::default()
        }
    }
}

/// A refund of an order's payment, by Usher or by a person in the provider's dashboard.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Refund {
    /// The provider's id. It is empty while the status is unknown, and for a sum of refunds whose ids are not known.
    pub id: Text,
    pub amount: Money,
    pub status: RefundStatus,
    /// How often the provider has made the refund again by itself after a failure.
    pub repetitions: u8,
    /// The claim for which Usher has requested the refund. Without one, the refund covers whatever is due.
    pub claim: Option<ClaimTry>,
    /// When the provider made the refund, or else when the ledger first stored it.
    pub at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RefundError {
    /// The provider's code for the cause.
    pub reason: String,
    /// Whether the claim becomes a debt. Otherwise it is tried again after a pause.
    pub is_final: bool,
}

/// One refund in a [`RecordRefunds`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReportedRefund {
    pub id: String,
    pub amount: Money,
    pub status: RefundStatus,
    /// Of two reports about a refund, the one with more repetitions counts, and then the one with the later status.
    pub repetitions: u8,
    /// The try that the refund's idempotency key or reference names. The ledger ignores it if the claim does not fit.
    pub call: Option<ClaimTry>,
    /// The [`RefundDetails::request`](crate::payments::RefundDetails::request) in the refund's key; `None` if only a
    /// short form of the key is known.
    pub request: Option<u64>,
    /// The claim that the provider has stored with the refund.
    pub claim: Option<Claim>,
    /// Why the refund has failed. With the status `Unknown`, it means that no answer is expected any more, so the claim
    /// becomes a debt.
    pub failure: Option<RefundError>,
    /// Whether the ledger's sum of refunds without ids includes this one.
    pub is_counted: bool,
    /// When the provider made the refund, if it states that.
    pub at: Option<Timestamp>,
}

impl ReportedRefund {
    /// A refund that names no claim.
    pub fn new(id: impl Into<String>, amount: Money, status: RefundStatus) -> Self {
        Self {
            id: id.into(),
            amount,
            status,
            repetitions: 0,
            call: None,
            request: None,
            claim: None,
            failure: None,
            is_counted: false,
            at: None,
        }
    }
}

/// The content of [`Command::RecordRefunds`](crate::Command::RecordRefunds).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordRefunds {
    pub order: OrderId,
    pub payment: PaymentRef,
    /// Oldest first. Without any, the command only balances the order.
    pub refunds: Vec<ReportedRefund>,
    /// Whether these are all refunds of the payment. They then replace the stored ones that have no id.
    pub is_complete: bool,
    /// Whether the report proves how much is left of the payment, so that tickets without money may become void.
    pub may_void: bool,
    /// See [`RecordDispute::carried`](crate::payments::RecordDispute::carried).
    pub carried: Vec<CarriedMoney>,
}
