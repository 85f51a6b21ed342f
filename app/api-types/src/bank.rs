//! Bank statements: their import, the entries that need a clerk, and payout files.

use serde::{Deserialize, Serialize};

use crate::orders::Price;
use crate::schema::{IntoParams, ToSchema};

pub const STATEMENT_BYTES_MAX: usize = 16 << 20;
/// Entries and transfers that an answer lists.
pub const LISTED_MAX: usize = 500;

/// With `columns`, it is the mapping of a table. An import stores that for the table's layout, and later files need
/// none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BankImportQuery {
    /// `true`: only says what the import would do.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
    /// Meanings of a table's columns, which count from 1: `1:date,3:amount,6:reference`. The others are `direction`,
    /// `money_in`, `money_out`, `payer`, `payee`, `iban`, `currency`, `status` and `own_account`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub columns: Option<String>,
    /// `day_first`, `month_first` or `year_first`. Absent: the order that fits the file best.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dates: Option<String>,
    /// The decimal separator, `point` or `comma`, for files whose amounts do not show it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decimals: Option<String>,
    /// `inverted` if negative amounts are money in. The default is `plain`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signs: Option<String>,
    /// Values of the direction column that mean money in, separated by commas. `(empty)` stands for an empty cell.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub money_in: Option<String>,
    /// Those that mean money out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub money_out: Option<String>,
    /// Statuses of lines that the bank has booked, separated by commas.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub booked: Option<String>,
    /// Statuses of lines that are pending, or have moved no money.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skipped: Option<String>,
}

/// A table, and how it is read or could be read.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankTable {
    /// Lines below the headings.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub line_count: usize,
    /// Whether the house has a mapping for this layout.
    pub is_stored: bool,
    /// The query that confirms this reading: the stated or stored mapping, or else a proposal.
    pub query: BankImportQuery,
    pub columns: Vec<BankColumn>,
    /// Up to five lines, of both directions.
    pub samples: Vec<BankSample>,
    /// The values of the direction column and the status columns.
    pub values: Vec<BankValue>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankColumn {
    /// Empty in a table without headings.
    pub heading: String,
    /// As in the query's `columns`. Absent: it is only searched for payment references.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub meaning: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankSample {
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub line: u64,
    pub cells: Vec<String>,
    /// Absent for a line that is skipped or cannot be read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_money_out: Option<bool>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankValue {
    /// `direction` or `status`.
    pub column: String,
    pub value: String,
    /// `money_in`, `money_out`, `booked` or `skipped`. Absent: the query has to name it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub meaning: Option<String>,
}

/// The booked transactions of a file in one direction, whatever becomes of them.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct BankFlow {
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub count: usize,
    /// One for each currency.
    pub totals: Vec<Price>,
    /// The first 500, in a preview.
    pub lines: Vec<BankLine>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankLine {
    /// As in `2027-03-12`.
    pub date: String,
    /// Without a sign.
    pub amount: Price,
    /// Absent for roles without the right `people`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// `booked`, `listed`, `known`, `ignored` or `too_old`.
    pub result: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<BankReason>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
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
    #[serde(default)]
    pub money_in: BankFlow,
    #[serde(default)]
    pub money_out: BankFlow,
    /// Present in the preview of a table.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub table: Option<BankTable>,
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
    /// Removes the entry from the list, and moves no money. A reversal that the bank marks is posted first.
    Dismiss,
    /// Confirms that a debit has taken a payment back, and posts it as a chargeback of each order that this has paid.
    Reverse,
    /// Confirms that a debit is a refund by hand, and records it unless that was done before.
    Refund,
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
    /// All orders that a stored debit may concern.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub order_ids: Vec<String>,
    /// A reversal is recorded, and the entry is only listed for information.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub posted: bool,
    /// The entry was dealt with before. It is listed again, because a repair or a restore has lost that change of its
    /// order.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub relisted: bool,
}

/// A consequence of a repair or a restore that a clerk has to know. It moves no money.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankNoticeView {
    /// With it, the notice is dismissed like an entry.
    pub entry_id: String,
    pub kind: BankNoticeKind,
    /// RFC 3339. For `restored`, the time of the backup. For the other kinds, when the loss was found.
    pub at: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    /// The order's payment reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<Price>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum BankNoticeKind {
    /// The cluster was restored, and later payout files are unknown. No file is created until this notice is dismissed.
    Restored,
    /// A refund in a payout file was lost, and is recorded again as an amount. Tickets that it had voided are valid
    /// again.
    RefundLost,
    /// An order that waited for a bank transfer is lost or has ended. Its buyer may still send the money.
    ReservationLost,
    /// The payment of an order is lost. It is not booked again, because all of it has left the account again or is in a
    /// payout file.
    PaymentReturned,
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
    /// Consequences of repairs and restores, at most 500.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub notices: Vec<BankNoticeView>,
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
    /// Present if a payout file may have paid it. Dismissing this id like an entry confirms that it is unpaid.
    /// Absent for roles without the right `people`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_id: Option<String>,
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
    /// The payee's IBAN does not have the length or the structure of its country.
    Iban,
    /// A payout file that a restore has lost may have paid it. See `hold_id`.
    Restore,
    /// It was dismissed from its file, which the bank may have. If so, the action `refund` closes it. See `hold_id`.
    Removed,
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
    /// For `book` and `reverse`: the id or the payment reference of an order. Absent: the entry's own orders.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<String>,
    /// For `book`: pays the order although the entry is less than its price. Further entries for it with the reason
    /// `short` are booked too, and what is still missing becomes a discount. Without it, the answer is `PAYMENT_SHORT`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub accept_shortfall: bool,
    /// For `dismiss`: the entry concerns none of its orders, although the bank marks it as a reversal. Without it, the
    /// answer is `PAYMENT_DISPUTED` if the order is unclear.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub unrelated: bool,
}
