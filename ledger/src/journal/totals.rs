//! Sums of the journal's postings, and the amounts that are calculated from these sums, such as the money paid,
//! refunded and disputed for an order.

use std::collections::BTreeMap;

use super::posting::{Account, Posting, PostingKind};
use crate::Money;

/// The key by which postings are summed: the kind of posting, the debited account and the credited account. A reversal
/// is counted under the same key as the posting that it reverses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Flow {
    pub kind: PostingKind,
    pub debit: Account,
    pub credit: Account,
}

/// The sum and the number of the journal's postings that have the same kind and the same two accounts (one [`Flow`]).
/// Reversals of postings are subtracted from the sum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Total {
    /// The sum of the postings less their reversals, in minor units. It can be negative only if the sum covers a period
    /// in which postings from an earlier period were reversed.
    pub amount: i128,
    /// The sum of the reversals, in minor units.
    pub reversed: i128,
    /// Number of postings, reversals included.
    pub postings: i64,
}

/// Sums of postings in one currency.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Totals(BTreeMap<Flow, Total>);

/// The sums that were paid, returned, disputed and retained for an order or an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OrderMoney {
    /// The money that was paid, including surcharges. Refunds are not subtracted, but payments that have bounced are.
    pub paid: Money,
    /// Refunds that are complete, pending or owed.
    pub returned: Money,
    /// The part of the refunds (`returned`) that the payment provider has not paid to the buyer yet.
    pub pending: Money,
    /// The part of `returned` that a clerk has to pay out.
    pub owed: Money,
    /// The part of the refunds (`returned`) that the buyer has received from a clerk, or in another way that bypasses
    /// the payment provider.
    pub paid_out: Money,
    /// The part of the refunds (`returned`) that was used in an exchange to pay for tickets of another event.
    pub exchanged: Money,
    /// The part of `returned` that the buyer has not received because its refund has failed. It is calculated only for
    /// a single order, not for an event.
    pub stuck: Money,
    /// The money that the customer's bank has taken back after a dispute.
    pub charged_back: Money,
    /// The sum of payments that have failed after the sale, such as direct debits that have bounced.
    pub failed: Money,
    /// The fees that the organizer has retained for returned tickets, whether the buyer got money or store credit for
    /// them.
    pub fees: Money,
}

impl OrderMoney {
    /// The part of `returned` that the buyer gets as money. Example: if 50 were returned and 30 of them paid for an
    /// exchange, the result is 20.
    pub fn refunded(&self) -> Money {
        self.returned.saturating_sub(self.exchanged)
    }

    /// The money that is left to the organizer. Example: a payment of 100 with a refund of 30 and a chargeback of 20
    /// leaves 50. Money that the buyer got back as store credit still counts as income.
    pub fn income(&self) -> Money {
        self.paid
            .saturating_sub(self.returned)
            .saturating_sub(self.charged_back)
    }
}

/// The three sums from which an income is calculated, in minor units. Each is negative if reversals outweigh its
/// postings.
struct IncomeParts {
    paid: i128,
    returned: i128,
    charged_back: i128,
}

impl IncomeParts {
    /// Calculates the sums from which an income is made up. The function `net` must return the sum of all postings of a
    /// given kind, less their reversals.
    fn of(net: impl Fn(PostingKind) -> i128) -> Self {
        Self {
            paid: net(PostingKind::Payment) - net(PostingKind::FailedPayment),
            returned: net(PostingKind::Refund) + net(PostingKind::ProviderRefund) - net(PostingKind::Offset),
            charged_back: net(PostingKind::Chargeback),
        }
    }
}

fn income(net: impl Fn(PostingKind) -> i128) -> i128 {
    let parts = IncomeParts::of(net);
    parts.paid - parts.returned - parts.charged_back
}

impl Posting {
    /// The posting's effect on [`OrderMoney::income`], in minor units. Example: a refund of 30 gives -30, and its later
    /// payout gives 0.
    pub fn income(&self) -> i128 {
        income(|kind| if kind == self.kind { self.signed() } else { 0 })
    }

    pub fn flow(&self) -> Flow {
        let (debit, credit) = if self.is_reversal {
            (self.credit, self.debit)
        } else {
            (self.debit, self.credit)
        };
        Flow {
            kind: self.kind,
            debit,
            credit,
        }
    }
}

pub fn unsigned(amount: i128) -> Money {
    u64::try_from(amount.max(0)).map_or(Money::MAX, Money)
}

impl Totals {
    pub fn of<'a>(postings: impl IntoIterator<Item = &'a Posting>) -> Self {
        let mut totals = Self::default();
        postings.into_iter().for_each(|posting| totals.add(posting));
        totals
    }

    pub fn add(&mut self, posting: &Posting) {
        self.change(posting.flow(), posting.signed(), -posting.signed().min(0), 1);
    }

    pub(super) fn remove(&mut self, posting: &Posting) {
        self.change(posting.flow(), -posting.signed(), posting.signed().min(0), -1);
    }

    /// Adds the totals of `other` to these totals. Both must be in the same currency.
    pub fn merge(&mut self, other: &Self) {
        for (flow, total) in other.flows() {
            self.change(flow, total.amount, total.reversed, total.postings);
        }
    }

    fn change(&mut self, flow: Flow, amount: i128, reversed: i128, postings: i64) {
        let total = self.0.entry(flow).or_default();
        total.amount += amount;
        total.reversed += reversed;
        total.postings += postings;
        if *total == Total::default() {
            self.0.remove(&flow);
        }
    }

    /// The sum of postings for each [`Flow`], which is a combination of posting kind, debited account and credited
    /// account. The result is sorted by kind and then by accounts.
    pub fn flows(&self) -> impl Iterator<Item = (Flow, Total)> + '_ {
        self.0.iter().map(|(flow, total)| (*flow, *total))
    }

    /// Subtracts the earlier totals `before` from these totals. Returns the difference in minor units for each flow (a
    /// kind of posting between two accounts) whose sum has changed.
    pub(super) fn since(&self, before: &Self) -> Vec<(Flow, i128)> {
        let mut difference = self.clone();
        for (flow, total) in before.flows() {
            difference.change(flow, -total.amount, 0, 0);
        }
        let amounts = difference.flows().map(|(flow, total)| (flow, total.amount));
        amounts.filter(|(_, amount)| *amount != 0).collect()
    }

    /// Sums the postings that `is_wanted` selects by their kind and accounts (their `Flow`). The result is in minor
    /// units.
    pub fn sum(&self, is_wanted: impl Fn(Flow) -> bool) -> i128 {
        let wanted = self.flows().filter(|(flow, _)| is_wanted(*flow));
        wanted.map(|(_, total)| total.amount).sum()
    }

    /// The sum of one kind of postings, less their reversals.
    pub fn net(&self, kind: PostingKind) -> i128 {
        self.sum(|flow| flow.kind == kind)
    }

    /// The balance of an account in minor units: its debits less its credits.
    pub fn balance(&self, account: Account) -> i128 {
        self.sum(|flow| flow.debit == account) - self.sum(|flow| flow.credit == account)
    }

    /// The total that the invoices must state after their corrections, in minor units. It is the money that was
    /// received for sales, less refunds.
    ///
    /// Example: a payment of 100 with a refund of 30 and a chargeback of 20 gives 70, because a chargeback does not
    /// undo a sale. Store credit does not change the total, because it is taxed with the payment that it came from (ADR
    /// 0069).
    pub fn invoiced(&self) -> i128 {
        let is_money = |account| !matches!(account, Account::Credit | Account::Fees);
        self.sum(|flow| flow.credit == Account::Sales && is_money(flow.debit))
            - self.sum(|flow| flow.debit == Account::Sales && is_money(flow.credit))
    }

    /// The organizer's income in minor units. It is negative if a bank has charged back money that was already
    /// refunded. Example: a payment of 100 with a refund of 30 and a chargeback of 100 gives -30.
    ///
    /// Unlike [`OrderMoney::income`], the result does not stop at zero, so the incomes of several orders can be added
    /// up.
    pub fn income(&self) -> i128 {
        income(|kind| self.net(kind))
    }

    pub fn money(&self) -> OrderMoney {
        use Account::{Exchanges, Owed};
        let is_paid_out = |it: Flow| it.kind == PostingKind::Payout && it.debit == Owed && it.credit != Exchanges;
        let carried = self.sum(|it| it.kind == PostingKind::Refund && it.credit == Exchanges);
        let taken_back = self.sum(|it| it.kind == PostingKind::Offset && it.debit == Exchanges);
        let parts = IncomeParts::of(|kind| self.net(kind));
        OrderMoney {
            paid: unsigned(parts.paid),
            returned: unsigned(parts.returned),
            pending: unsigned(-self.balance(Account::PendingRefunds)),
            owed: unsigned(-self.balance(Owed)),
            paid_out: unsigned(self.sum(is_paid_out)),
            exchanged: unsigned(carried - taken_back),
            stuck: Money::ZERO,
            charged_back: unsigned(parts.charged_back),
            failed: unsigned(self.net(PostingKind::FailedPayment)),
            fees: unsigned(self.net(PostingKind::Fee)),
        }
    }
}
