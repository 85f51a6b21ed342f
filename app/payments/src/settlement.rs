//! The details of a payment that are only available from the provider's settlement reports.

use std::collections::BTreeMap;

use ledger::payments::SuspensionCause;
use ledger::{Money, Timestamp};

use crate::Fee;

/// The totals of one payment's lines in the settlement reports. Balances are in minor units.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settlement {
    /// The gross credits less the gross debits of all lines, whatever their type, by currency (ISO 4217). A settlement
    /// of €100 and a refund of €30 give 7,000.
    pub balances: BTreeMap<String, i64>,
    /// The sum of the provider's provisional reversals, in minor units. The provider reverses a payment or refund for
    /// as long as its acquiring bank has not confirmed it. An unconfirmed payment of €100 is taken back from the
    /// merchant and counts as -10,000. An unconfirmed refund of €30 is given back to the merchant and counts as 3,000.
    pub uncleared: i64,
    /// Whether the payment is settled in installments. If so, later settlement reports can contain further
    /// installments.
    pub has_installments: bool,
    /// The captures and refunds of the payment that have failed. The payment's totals treat each failure as final,
    /// unless the provider has retried the capture or refund successfully.
    pub failures: Vec<ListedFailure>,
    /// The payment's refunds in the order of their first lines, including those that have failed later.
    pub refunds: Vec<ListedRefund>,
    /// The payment's fees in payout currencies other than the first one, with one sum for each currency. For example,
    /// if the provider has paid out the payment in euros and booked a later refund in pounds, this list has the fees in
    /// pounds.
    pub further_fees: Vec<Fee>,
    /// The time up to which the reports list every movement, as in
    /// [`PaymentPage::complete_until`](crate::PaymentPage::complete_until).
    pub complete_until: Timestamp,
}

/// A refund that a settlement report lists as made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedRefund {
    /// The provider's id of the refund; empty if the report lacks it.
    pub id: String,
    pub amount: Money,
    /// When the provider has booked it, in the account's local time like the times of a [`ListedFailure`].
    pub at: Timestamp,
}

/// A capture or refund that a settlement report lists as failed after the provider had booked it. If the failure is
/// recent, the provider may still retry it.
///
/// The times in this type are local times of the payment account, stored as if they were UTC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedFailure {
    /// The provider's id of the capture or the refund; empty if the report lacks it.
    pub id: String,
    pub cause: SuspensionCause,
    /// The amount of the failed capture or refund.
    pub amount: Money,
    pub at: Timestamp,
    /// Whether the buyer's bank has sent the refund back. The provider never retries such a refund.
    pub is_final: bool,
    /// When the provider has successfully retried the capture or refund; `None` if it has not.
    pub repeated_at: Option<Timestamp>,
}
