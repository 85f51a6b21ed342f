//! Bank statements: their import, the entries that need a clerk, and payout files.

use serde::{Deserialize, Serialize};

use crate::orders::Price;
use crate::schema::{IntoParams, ToSchema};

pub const STATEMENT_BYTES_MAX: usize = 16 << 20;
/// Entries and transfers that an answer lists.
pub const LISTED_MAX: usize = 500;

#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct BankImportQuery {
    /// `true`: only says what the import would do.
    pub dry_run: Option<bool>,
}

/// The numbers add up to the transactions of the file.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct BankImport {
    /// Payments with the reference and the price of an unpaid order.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub booked: usize,
    /// Entries that need a clerk.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub listed: usize,
    /// Entries that were imported before.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub known: usize,
    /// Outgoing payments that reverse no payment of an order.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub ignored: usize,
    /// Entries that the bank has not booked yet.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub pending: usize,
    /// Entries from more than two years ago. They may have been imported before.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub too_old: usize,
    /// Entries for which the time did not suffice. Send the file again.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub unfinished: usize,
    /// The listed entries and then the booked ones, at most 500.
    pub entries: Vec<BankEntryView>,
}

/// Why an entry needs a clerk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum BankReason {
    /// Less than the order's price.
    Short,
    /// More than the order's price, or what is left after booking it.
    Excess,
    /// Not in the order's currency.
    Currency,
    /// The order has expired or was cancelled.
    Late,
    /// Another payment has paid the order, or is paying it.
    Repeated,
    /// A clerk has recorded a transfer for the order, which may be this one.
    Recorded,
    /// The text names no order of the house.
    Unknown,
    /// The text names several orders.
    Several,
    /// An outgoing entry that takes a payment back, or names an order.
    Reversal,
    /// A payment for an order that has a reversal.
    Reversed,
    /// An outgoing transfer has come back.
    Returned,
    /// The booking was interrupted. Booking it again finishes it.
    Unfinished,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum BankAction {
    /// Pays an order with the entry. What is left of it stays in the list.
    Book,
    /// Puts a transfer to the payer into the next payout file.
    Return,
    /// Removes the entry from the list, and moves no money.
    Dismiss,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankEntryView {
    pub entry_id: String,
    /// The booking date, as in `2027-03-12`.
    pub date: String,
    /// Without a sign. Of an entry that was booked in part, the rest.
    pub amount: Price,
    /// Absent for an exact match.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<BankReason>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    /// The order's price when the entry was compared with it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<Price>,
    /// Absent for roles without the right `people`, and after an erasure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub party: Option<BankParty>,
    pub actions: Vec<BankAction>,
}

/// The payer or payee. A field is empty if the statement lacks it.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct BankParty {
    pub name: String,
    pub iban: String,
    /// The remittance information.
    pub text: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankOverview {
    /// The IBAN of the house. Absent: it has no bank account, and cannot import statements.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub iban: Option<String>,
    /// Entries that need a clerk: reversals first, then the oldest, at most 500.
    pub entries: Vec<BankEntryView>,
    /// Their number, with those that are not listed.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub entry_count: usize,
    /// Refunds and returns for the next payout file, at most 500.
    pub transfers: Vec<PayoutTransferView>,
    /// Payout files that are not marked as sent, oldest first.
    pub files: Vec<PayoutFileView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PayoutTransferView {
    /// With it, the transfer can be dismissed. Absent for a debt that is still open in the journal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    pub amount: Price,
    /// Absent for roles without the right `people`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub party: Option<BankParty>,
    /// Whether it stays out of the file.
    pub held: bool,
    /// Present if it is held.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub held_reason: Option<HeldReason>,
}

/// Why a transfer stays out of payout files. A refund then remains a debt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum HeldReason {
    /// The same order or IBAN has a reversal, or a debit about which a clerk has to decide.
    Reversal,
    /// The account of the payee or of the house is outside SEPA.
    OutsideSepa,
    /// One of the two accounts is outside the European Economic Area, and the house has no seller with an address.
    AddressMissing,
    /// The name of the payee or of the account's holder cannot be written in SEPA's character set.
    Name,
    /// The amount is above the limit of a SEPA transfer.
    Amount,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PayoutFileView {
    pub file_id: String,
    pub created_at: String,
    /// Number of transfers.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub count: usize,
    pub total: Price,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BankResolution {
    pub action: BankAction,
    /// For `book`: the id or the payment reference of an order. Absent: the entry's own order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<String>,
    /// For `book`: records the whole price as paid although the entry is less. Without it, the answer is `PAYMENT_SHORT`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub accept_shortfall: bool,
}
