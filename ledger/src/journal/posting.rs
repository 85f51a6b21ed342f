//! Accounts and postings. A posting moves one amount between two accounts, so its lines always sum to zero.

use crate::ids::{BuyerId, Timestamp};
use crate::payments::{Till, exchanged_method};

/// An account of the organizer. Amounts are in the currency of the order's event, and include tax.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Account {
    /// Money at the payment provider, before its fees.
    Provider,
    /// Cash, card terminal or bank transfers of one clerk.
    Till(Till),
    /// Money that the organizer has paid to customers without a till.
    PaidOtherwise,
    /// Refunds that the payment provider still has to carry out.
    PendingRefunds,
    /// Debts to customers that a clerk has to pay out.
    Owed,
    /// Store credit of customers.
    Credit,
    Sales,
    /// Fees that were retained for returned tickets, and credit that was withdrawn.
    Fees,
    /// Money that banks have taken back after a dispute.
    Chargebacks,
    /// Money that exchanges carry from one order to another. Its balance over all events is 0.
    Exchanges,
}

impl Account {
    /// The account that has received the payment with this reference.
    pub fn of_reference(reference: &str) -> Self {
        match exchanged_method(reference) {
            Some(_) => Self::Exchanges,
            None => Till::parse(reference).map_or(Self::Provider, Self::Till),
        }
    }

    /// The account's name in the API and in exports. A till has the name of its payment method.
    pub fn name(self) -> &'static str {
        match self {
            Self::Provider => "provider",
            Self::Till(till) => till.way.name(),
            Self::PaidOtherwise => "paid_otherwise",
            Self::PendingRefunds => "pending_refunds",
            Self::Owed => "owed",
            Self::Credit => "credit",
            Self::Sales => "sales",
            Self::Fees => "fees",
            Self::Chargebacks => "chargebacks",
            Self::Exchanges => "exchanges",
        }
    }

    pub fn till(self) -> Option<Till> {
        match self {
            Self::Till(till) => Some(till),
            _ => None,
        }
    }
}

/// The reason for a posting. The postings of one command are in this order. In the new order of an exchange, the account of exchanges
/// stands in for the provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PostingKind {
    /// The customer has paid. Debits the provider, a till or exchanges, and credits sales.
    Payment,
    /// Store credit has paid for seats. Debits the account `Credit`, and credits sales.
    CreditSpent,
    /// Money is due to the customer. Debits sales, and credits pending refunds, exchanges, or `Owed` if the payment was not online.
    Refund,
    /// A person has made a refund in the provider's dashboard. Debits sales, and credits the provider.
    ProviderRefund,
    /// The organizer retains a fee for returned tickets. Debits sales, and credits fees. Reversed when a fee is refunded.
    Fee,
    /// The customer gets store credit. Debits sales, and credits the account `Credit`. Reversed when credit is withdrawn or paid out.
    CreditGranted,
    /// A debit has bounced after the sale. Debits sales, and credits the provider.
    FailedPayment,
    /// The customer's bank has taken money back. Debits chargebacks, and credits the provider. Reversed when the dispute is won.
    Chargeback,
    /// The provider will not carry out a refund, so it becomes a debt. Debits pending refunds, and credits `Owed`.
    Debt,
    /// A dispute is set against a debt or against the money of an exchange. Debits `Owed` or exchanges, and credits chargebacks,
    /// or sales after a failed payment.
    Offset,
    /// The customer has received money. Debits pending refunds or `Owed`, and credits the account that has paid. Reversed when
    /// the customer's bank sends a refund back.
    Payout,
}

impl PostingKind {
    /// Name in the API and in exports.
    pub fn name(self) -> &'static str {
        match self {
            Self::Payment => "payment",
            Self::CreditSpent => "credit_spent",
            Self::Refund => "refund",
            Self::ProviderRefund => "provider_refund",
            Self::Fee => "fee",
            Self::CreditGranted => "credit_granted",
            Self::FailedPayment => "failed_payment",
            Self::Chargeback => "chargeback",
            Self::Debt => "debt",
            Self::Offset => "offset",
            Self::Payout => "payout",
        }
    }
}

/// One movement of money or of a claim to it. It never changes; a reversal undoes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Posting {
    pub at: Timestamp,
    pub kind: PostingKind,
    /// Whether this posting undoes earlier postings of the same kind. If so, `debit` and `credit` are swapped relative to those
    /// postings.
    pub is_reversal: bool,
    pub debit: Account,
    pub credit: Account,
    /// The amount in minor units; never 0.
    pub amount: u64,
    /// Mask of the places whose tickets were sold or became void with this posting; bit 0 is the first. 0 if no ticket has changed.
    pub seats: u64,
    /// The customer or clerk who has caused it. `None` for the provider and for background jobs, and if an earlier release has not
    /// recorded the person.
    pub by: Option<BuyerId>,
    /// Id of the clerk's request, by which a repetition is recognized; 0 without one.
    pub request: u64,
}

impl Posting {
    /// The amount; negative for a reversal.
    pub fn signed(&self) -> i128 {
        match self.is_reversal {
            true => -i128::from(self.amount),
            false => self.amount.into(),
        }
    }

    /// Whether the posting moves money at the payment provider. It then concerns the provider account of the order's own payment.
    pub fn is_at_provider(&self) -> bool {
        [self.debit, self.credit].contains(&Account::Provider)
    }

    /// The till that has taken or paid the money; `None` if the posting involves none.
    pub fn till(&self) -> Option<Till> {
        self.debit.till().or(self.credit.till())
    }
}
