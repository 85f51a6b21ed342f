//! Accounts and postings. A posting moves one amount between two accounts, so its lines always sum to zero.

use crate::ids::{BuyerId, Timestamp};
use crate::payments::{Till, exchanged_method};
use crate::{Money, PlaceMask};

/// An account of the organizer. Amounts are in the currency of the order's event, and include tax.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Account {
    /// Money at the payment provider, before its fees.
    Provider,
    /// The money that one clerk has taken in cash, by card terminal or by bank transfer.
    Till(Till),
    /// The account for money that the organizer has paid back to customers neither through the payment provider nor
    /// from a clerk's till.
    PaidOtherwise,
    /// Refunds that the payment provider still has to carry out.
    PendingRefunds,
    /// Debts to customers that a clerk has to pay out.
    Owed,
    /// Store credit of customers.
    Credit,
    Sales,
    /// The account for money that the organizer keeps: fees for returned tickets, and store credit that was withdrawn
    /// from buyers.
    Fees,
    /// Money that banks have taken back after a dispute.
    Chargebacks,
    /// The clearing account for money that a ticket exchange moves from the old order to the new order. Its balance
    /// over all events is 0. Example: the exchange of a €50 ticket credits this account with €50 in the old order, and
    /// debits it with €50 in the new order.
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

    /// The journal account's name in the API and in exports. The account of a box office till is named after the till's
    /// payment method.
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

/// The reason for a posting. The postings of one command are sorted in the order of these variants.
///
/// The variants describe which accounts are debited and credited. For an order that was paid by an exchange of tickets,
/// the account `Exchanges` takes the place of the provider's account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PostingKind {
    /// The customer has paid. The posting credits sales. It debits the account from which the money came: the payment
    /// provider, a box office till, or `Exchanges` if exchanged tickets have paid for the order.
    Payment,
    /// Store credit has paid for seats. Debits the account `Credit`, and credits sales.
    CreditSpent,
    /// A refund has become due to the customer. The posting debits sales. The credited account depends on the case:
    ///
    /// - `PendingRefunds` if the customer paid online.
    /// - `Owed` if the customer paid in another way.
    /// - `Exchanges` if the money pays for the new order of a ticket exchange.
    Refund,
    /// A person has made a refund in the provider's dashboard. Debits sales, and credits the provider.
    ProviderRefund,
    /// The organizer retains a fee for returned tickets. Debits sales, and credits fees. Reversed when a fee is
    /// refunded.
    Fee,
    /// The customer gets store credit. Debits sales, and credits the account `Credit`. Reversed when credit is
    /// withdrawn or paid out.
    CreditGranted,
    /// A payment has failed after the sale, for example because a direct debit has bounced. The posting debits sales,
    /// and credits the provider's account.
    FailedPayment,
    /// The customer's bank has taken money back. Debits chargebacks, and credits the provider. Reversed when the
    /// dispute is won.
    Chargeback,
    /// The provider will not carry out a refund, so it becomes a debt. Debits pending refunds, and credits `Owed`.
    Debt,
    /// Money that the organizer has lost by a chargeback or a failed payment is set off against another account. There
    /// are two cases:
    ///
    /// - The organizer owed the buyer a refund, and the loss settles that debt. The posting debits `Owed`. Example: the
    ///   buyer was owed €30 after a failed refund, and has got the €30 through a chargeback.
    /// - A ticket exchange has moved the lost money to another order. The posting debits `Exchanges`.
    ///
    /// The posting credits `Chargebacks` for a chargeback, and sales for a failed payment.
    Offset,
    /// The customer has received money. Debits pending refunds or `Owed`, and credits the account that has paid.
    /// Reversed when the customer's bank sends a refund back.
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

/// One entry of the journal, which moves an amount from one account to another. A posting never changes; a later
/// reversal undoes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Posting {
    pub at: Timestamp,
    pub kind: PostingKind,
    /// Whether this posting undoes earlier postings of the same kind. If so, `debit` and `credit` are swapped relative
    /// to those postings.
    pub is_reversal: bool,
    pub debit: Account,
    pub credit: Account,
    /// The amount that moves between the two accounts; never 0.
    pub amount: Money,
    /// The places whose tickets were sold or became void with this posting. Empty if no ticket has changed.
    pub seats: PlaceMask,
    /// The customer or clerk who has caused the posting. `None` for the provider and for background jobs, and if an
    /// earlier release has not recorded the person.
    pub by: Option<BuyerId>,
    /// Id of the clerk's request, by which a repetition is recognized; 0 without one.
    pub request: u64,
}

impl Posting {
    /// The posting's amount in minor units, which is negative for a reversal.
    pub fn signed(&self) -> i128 {
        if self.is_reversal {
            -self.amount.signed()
        } else {
            self.amount.signed()
        }
    }

    /// Whether the posting debits or credits `Account::Provider`, the money at the payment provider. If the organizer
    /// has several accounts with providers, the posting concerns the account that received the order's payment.
    pub fn is_at_provider(&self) -> bool {
        [self.debit, self.credit].contains(&Account::Provider)
    }

    /// The till that has taken or paid the money; `None` if the posting involves none.
    pub fn till(&self) -> Option<Till> {
        self.debit.till().or(self.credit.till())
    }
}

/// The time at which tickets were returned or moved without a posting or a document, as free ones are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VoidTime {
    pub seats: PlaceMask,
    pub at: Timestamp,
}
