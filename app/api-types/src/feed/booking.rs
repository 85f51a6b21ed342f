//! A paid order as the feed reports it. Amounts are in minor units.

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// A paid order after a change. All lists are complete, except `postings`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BookingView {
    /// ISO 4217.
    pub currency: String,
    /// Void tickets included.
    pub items: Vec<ItemView>,
    pub payments: Vec<PaymentView>,
    /// Only those that this change has added.
    pub postings: Vec<PostingView>,
    /// Receipts and invoices.
    pub invoices: Vec<DocumentNumberView>,
    pub credit_notes: Vec<DocumentNumberView>,
}

/// A ticket of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ItemView {
    /// Position in the order, from 1.
    #[schema(minimum = 1, maximum = 65535)]
    pub position: u32,
    pub ticket_id: String,
    pub section: String,
    /// Null in a standing section.
    pub seat_id: Option<String>,
    /// Null if the event has no ticket types, and for an extra.
    pub ticket_type: Option<String>,
    /// The amount paid with money, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
    /// Discount from a promo code.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub discount: u64,
    /// The amount paid with credit, in addition to `price`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub credit: u64,
    pub is_valid: bool,
}

/// A payment of an order, or a part of one that is refunded or retained.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PaymentView {
    /// Unique within the order.
    #[schema(minimum = 0, maximum = 255)]
    pub number: u8,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: u64,
    /// `pending`, `declined`, `cancelled`, `captured`, `refund_pending`, `refund_failed`, `refunded`,
    /// `refunded_otherwise`, `retained`, `owed` or `charged_back`.
    pub state: String,
    /// `provider`, or at the box office `cash`, `card` or `transfer`.
    pub method: String,
    /// The provider's id of the payment.
    pub reference: Option<String>,
    /// Name of the provider's account that has the payment. Absent for the default account, and unless `method` is
    /// `provider`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_account: Option<String>,
    /// The clerk whose till has taken it.
    pub clerk_id: Option<String>,
}

/// An amount that moves between two accounts. It never changes; a reversal undoes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PostingView {
    /// Position among all postings of the order, from 1.
    #[schema(minimum = 1, maximum = 4294967295i64)]
    pub position: u32,
    pub at: String,
    /// `payment`, `credit_spent`, `refund`, `provider_refund`, `fee`, `credit_granted`, `failed_payment`, `chargeback`,
    /// `debt`, `offset` or `payout`. There can be others later.
    pub kind: String,
    pub is_reversal: bool,
    /// An account of the monthly statement.
    pub debit: String,
    pub credit: String,
    /// Minor units; never 0.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub amount: u64,
    /// The tickets that were sold or became void with it.
    pub ticket_ids: Vec<String>,
    /// As that of the order's payment, if `debit` or `credit` is `provider`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_account: Option<String>,
    /// The clerk, if one of the accounts is a till.
    pub clerk_id: Option<String>,
}

/// An invoice or a credit note.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DocumentNumberView {
    /// As it is printed on the document.
    pub number: String,
    pub issued_at: String,
}
