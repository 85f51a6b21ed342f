//! Sums of postings, and the figures that follow from them.

use std::collections::BTreeMap;

use super::posting::{Account, Posting, PostingKind};

/// Postings of one kind between the same accounts, together with their reversals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Flow {
    pub kind: PostingKind,
    pub debit: Account,
    pub credit: Account,
}

/// The sum of a [`Flow`], less its reversals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Total {
    /// The sum in minor units. Negative only for a period with reversals of earlier postings.
    pub amount: i128,
    /// Number of postings, reversals included.
    pub postings: i64,
}

/// Sums of postings in one currency.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Totals(BTreeMap<Flow, Total>);

/// The money of an order or an event, in minor units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OrderMoney {
    /// The money that was paid before refunds, with surcharges and without payments that have failed.
    pub paid: u64,
    /// Refunds that are complete, pending or owed.
    pub returned: u64,
    /// The part of `returned` that the provider still has to carry out.
    pub pending: u64,
    /// The part of `returned` that a clerk has to pay out.
    pub owed: u64,
    /// The part of `returned` that a clerk has paid out, or that was paid in another way.
    pub paid_out: u64,
    /// The part of `returned` that has paid for tickets of another event.
    pub exchanged: u64,
    /// The part of `returned` whose refund has failed and has not succeeded since. Only known for an order.
    pub stuck: u64,
    /// The money that the customer's bank has taken back after a dispute.
    pub charged_back: u64,
    /// Debits that have bounced.
    pub failed: u64,
    /// The fees that were retained for returned tickets, from money or credit.
    pub fees: u64,
}

impl OrderMoney {
    /// The part of `returned` that the buyer gets as money.
    pub fn refunded(&self) -> u64 {
        self.returned.saturating_sub(self.exchanged)
    }

    /// The money that is left to the organizer, in minor units: 100 paid, 30 returned and 20 charged back leave 50. Money that
    /// has become credit is part of it.
    pub fn income(&self) -> u64 {
        self.paid
            .saturating_sub(self.returned)
            .saturating_sub(self.charged_back)
    }
}

/// What was paid, returned and charged back, from the sum of each kind of postings.
fn income_parts(net: impl Fn(PostingKind) -> i128) -> [i128; 3] {
    [
        net(PostingKind::Payment) - net(PostingKind::FailedPayment),
        net(PostingKind::Refund) + net(PostingKind::ProviderRefund) - net(PostingKind::Offset),
        net(PostingKind::Chargeback),
    ]
}

fn income(net: impl Fn(PostingKind) -> i128) -> i128 {
    let [paid, returned, charged_back] = income_parts(net);
    paid - returned - charged_back
}

impl Posting {
    /// The posting's effect on [`OrderMoney::income`], in minor units.
    pub fn income(&self) -> i128 {
        income(|kind| if kind == self.kind { self.signed() } else { 0 })
    }

    pub fn flow(&self) -> Flow {
        let (debit, credit) = match self.is_reversal {
            true => (self.credit, self.debit),
            false => (self.debit, self.credit),
        };
        Flow {
            kind: self.kind,
            debit,
            credit,
        }
    }
}

pub fn unsigned(amount: i128) -> u64 {
    u64::try_from(amount.max(0)).unwrap_or(u64::MAX)
}

impl Totals {
    pub fn of<'a>(postings: impl IntoIterator<Item = &'a Posting>) -> Self {
        let mut totals = Self::default();
        postings.into_iter().for_each(|posting| totals.add(posting));
        totals
    }

    pub fn add(&mut self, posting: &Posting) {
        self.change(posting.flow(), posting.signed(), 1);
    }

    pub(super) fn remove(&mut self, posting: &Posting) {
        self.change(posting.flow(), -posting.signed(), -1);
    }

    /// Adds sums in the same currency.
    pub fn merge(&mut self, other: &Self) {
        for (flow, total) in other.flows() {
            self.change(flow, total.amount, total.postings);
        }
    }

    fn change(&mut self, flow: Flow, amount: i128, postings: i64) {
        let total = self.0.entry(flow).or_default();
        total.amount += amount;
        total.postings += postings;
        if *total == Total::default() {
            self.0.remove(&flow);
        }
    }

    /// Each flow with its sum, sorted by kind and then by accounts.
    pub fn flows(&self) -> impl Iterator<Item = (Flow, Total)> + '_ {
        self.0.iter().map(|(flow, total)| (*flow, *total))
    }

    /// The amounts that have to be posted to get from `before` to these sums.
    pub(super) fn since(&self, before: &Self) -> Vec<(Flow, i128)> {
        let mut difference = self.clone();
        for (flow, total) in before.flows() {
            difference.change(flow, -total.amount, 0);
        }
        let amounts = difference.flows().map(|(flow, total)| (flow, total.amount));
        amounts.filter(|(_, amount)| *amount != 0).collect()
    }

    /// The sum of the flows for which `is_wanted` returns `true`, in minor units.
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

    /// The sum that invoices less their corrections have to state, in minor units: the money that was received for sales and not
    /// given back. Of a payment of 100 with a refund of 30 and a chargeback of 20 it is 70, because a chargeback does not undo a
    /// sale. Credit is taxed with the payment that it came from (ADR 0069).
    pub fn invoiced(&self) -> i128 {
        let is_money = |account| !matches!(account, Account::Credit | Account::Fees);
        self.sum(|flow| flow.credit == Account::Sales && is_money(flow.debit))
            - self.sum(|flow| flow.debit == Account::Sales && is_money(flow.credit))
    }

    /// The organizer's income in minor units. Unlike [`OrderMoney::income`] it can be negative, if banks have taken money that
    /// was already refunded, so the incomes of orders can be added up.
    pub fn income(&self) -> i128 {
        income(|kind| self.net(kind))
    }

    pub fn money(&self) -> OrderMoney {
        use Account::{Exchanges, Owed};
        let is_paid_out =
            |it: Flow| it.kind == PostingKind::Payout && it.debit == Owed && it.credit != Exchanges;
        let carried = self.sum(|it| it.kind == PostingKind::Refund && it.credit == Exchanges);
        let taken_back = self.sum(|it| it.kind == PostingKind::Offset && it.debit == Exchanges);
        let [paid, returned, charged_back] = income_parts(|kind| self.net(kind)).map(unsigned);
        OrderMoney {
            paid,
            returned,
            pending: unsigned(-self.balance(Account::PendingRefunds)),
            owed: unsigned(-self.balance(Owed)),
            paid_out: unsigned(self.sum(is_paid_out)),
            exchanged: unsigned(carried - taken_back),
            stuck: 0,
            charged_back,
            failed: unsigned(self.net(PostingKind::FailedPayment)),
            fees: unsigned(self.net(PostingKind::Fee)),
        }
    }
}
