//! Requests and responses for bank transfer at the checkout.

use ledger::events::BankTransferTerms;
use serde::{Deserialize, Serialize};

use crate::orders::ExpectedPrice;
use crate::schema::ToSchema;

/// The terms on which buyers of an event can pay by bank transfer.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferTerms {
    /// The money has to be booked by the end of this many days after the order, and before the day of the event.
    #[schema(minimum = 1, maximum = 30)]
    pub days_to_pay: u16,
    /// The offer ends this many days before the event begins.
    #[schema(minimum = 2, maximum = 365)]
    pub ends_days_before: u16,
    /// The number of tickets that can wait for a transfer at once. Extras count only in orders without a ticket, as
    /// one.
    #[schema(minimum = 1, maximum = 1000000)]
    pub unpaid_seats_max: u32,
}

impl From<BankTransferTerms> for TransferTerms {
    fn from(terms: BankTransferTerms) -> Self {
        Self {
            days_to_pay: terms.days_to_pay,
            ends_days_before: terms.ends_days_before,
            unpaid_seats_max: terms.unpaid_seats_max,
        }
    }
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct TransferTermsView {
    /// For `expected_version` of a change.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default)]
    pub version: u64,
    /// Absent if the event offers no bank transfer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terms: Option<TransferTerms>,
    /// The tickets that count towards `unpaid_seats_max` now.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub unpaid_seats: u32,
}

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BankTransferRequest {
    /// `price` of the order, as shown to the buyer. If the order has another price now, the answer is `PRICE_CHANGED`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<ExpectedPrice>,
}
