//! Request and response for the monthly statement of a house.

use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct StatementQuery {
    /// For example `2027-03`; the current month by default.
    #[param(pattern = "^[2-8][0-9]{3}-(0[1-9]|1[0-2])$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub month: Option<String>,
    /// `json`, `xlsx`, CSV with commas (`csv` or `en`), or CSV with semicolons and decimal commas (`de`).
    #[param(pattern = "^(json|xlsx|csv|en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct StatementView {
    /// For example `2027-03`.
    pub month: String,
    /// IANA name of the time zone in which the month begins and ends: that of the house's earliest event, or `UTC`.
    pub time_zone: String,
    /// The currencies with postings up to the end of the month.
    pub currencies: Vec<CurrencyStatement>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CurrencyStatement {
    /// ISO 4217.
    pub currency: String,
    /// All accounts. Their opening balances add up to 0, and so do their closing balances.
    pub accounts: Vec<AccountBalance>,
    /// The month's debits and credits of `provider` by payment account. Absent if all of them belong to the default
    /// account.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub payment_accounts: Vec<PaymentAccountSum>,
    /// The accounts `cash`, `card` and `transfer` by clerk.
    pub tills: Vec<AccountBalance>,
    /// Receipts and invoices of the month less its corrections, by tax rate.
    pub tax: Vec<TaxSum>,
}

/// Amounts are in minor units. Balances are debits less credits.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AccountBalance {
    /// `provider`, `cash`, `card`, `transfer`, `paid_otherwise`, `pending_refunds`, `owed`, `credit`, `exchanges`,
    /// `sales`, `fees` or `chargebacks`. There can be others later.
    pub account: String,
    /// Only for tills.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clerk_id: Option<String>,
    /// Name or email address of a till's clerk, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clerk: Option<String>,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub opening: i64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub debit: i64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub credit: i64,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub closing: i64,
}

/// Amounts are in minor units, before the provider's fees.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PaymentAccountSum {
    /// As in the operator's settings, or `default`.
    pub name: String,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub debit: i64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub credit: i64,
}

/// Amounts are in minor units, and negative if corrections exceed sales.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct TaxSum {
    /// Basis points: 1900 is 19 %. Absent for documents that state no tax, and for sales without documents.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 5000)]
    pub rate: Option<u16>,
    /// True for the sales and refunds that no document states, such as those of orders from releases without receipts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub without_documents: bool,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub net: i64,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub tax: i64,
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub gross: i64,
}
