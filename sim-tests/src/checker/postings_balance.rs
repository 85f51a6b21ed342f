//! P13: every movement of money is posted once. At every log index, the postings of an order leave on the account
//! `sales` what its valid tickets have cost, and no more is paid to the customer than was due.
//!
//! The expected sums follow from the prices of the seats and from the commands, not from the ledger's payments. They
//! are exact for an order without credit, disputes, and refunds that leave the tickets valid. Each of those widens the
//! range by its amount.
//!
//! Mechanism: postings are derived in one place, `ledger/src/journal/`.

use std::collections::BTreeMap;

use ledger::command::RefundScope;
use ledger::journal::{Account, Posting, PostingKind};
use ledger::{Command, Money};

use super::RunRecord;
use super::order_books::Books;

/// What the commands about an order have done besides selling and refunding tickets, in minor units.
#[derive(Default)]
struct OtherMovements {
    /// Refunds of amounts, by request.
    amounts: BTreeMap<u64, u64>,
    /// The highest sum of refunds that the old order of an exchange has passed on.
    reported: u64,
    /// The reported refunds that pay no claim of their own, by id. One that Usher has requested has the amount 0.
    by_others: BTreeMap<String, u64>,
    /// A dispute can be about the whole payment.
    is_disputed: bool,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for (order, versions) in &record.books.0 {
        let mut other = OtherMovements::default();
        let first = versions.iter().find_map(|version| {
            other.add(version.command.as_ref());
            Some((version, other.judge(&version.books)?))
        });
        wrong.extend(first.map(|(version, what)| {
            let (index, postings) = (version.index, &version.books.postings);
            format!("{order} after entry {index}: {what}: {postings:?}")
        }));
    }
    wrong
}

impl OtherMovements {
    fn add(&mut self, command: Option<&Command>) {
        match command {
            Some(Command::OfficeRefund(refund)) => {
                if let RefundScope::Amount { amount } = refund.scope {
                    self.amounts.insert(refund.request, amount.0);
                }
            }
            Some(Command::RecordRefunds(report)) => {
                for refund in &report.refunds {
                    let amount = self.by_others.entry(refund.id.clone()).or_insert(refund.amount.0);
                    match (refund.repetitions, refund.call) {
                        (0, Some(_)) => *amount = 0,
                        (0, None) => {}
                        // The provider has made it again by itself, perhaps after Usher has replaced it.
                        _ => *amount = refund.amount.0,
                    }
                }
            }
            Some(Command::RecordDispute(_)) => self.is_disputed = true,
            Some(Command::CarryLoss(report)) => {
                self.reported = self.reported.max(report.loss.refunded.0);
                self.is_disputed |= report.loss.charged_back + report.loss.failed > Money::ZERO;
            }
            _ => {}
        }
    }

    /// What is wrong with the postings; `None` if nothing is.
    fn judge(&self, books: &Books) -> Option<String> {
        let sum = |is_wanted: &dyn Fn(&Posting) -> bool| -> i128 {
            let wanted = books.postings.iter().filter(|it| is_wanted(it));
            wanted.map(|it| it.amount.signed()).sum()
        };
        let credited = |account| sum(&|it| it.credit == account) - sum(&|it| it.debit == account);
        let mut postings = books.postings.iter();
        if postings.any(|it| it.amount == Money::ZERO || it.debit == it.credit) {
            return Some("a posting moves nothing".to_owned());
        }
        if credited(Account::Owed) < 0 || credited(Account::PendingRefunds) < 0 {
            return Some("the customer got more than was due".to_owned());
        }
        for (request, amount) in &self.amounts {
            let posted = sum(&|it| it.request == *request && it.kind == PostingKind::Refund);
            if posted != i128::from(*amount) {
                return Some(format!("a refund of {amount} is posted as {posted}"));
            }
        }
        let disputed = sum(&|it| self.is_disputed && it.kind == PostingKind::Payment);
        let refunded = self.amounts.values().chain(self.by_others.values());
        let in_advance = i128::from(refunded.sum::<u64>() + self.reported);
        let (price, sales) = (i128::from(books.price), credited(Account::Sales));
        let expected = price - in_advance - disputed..=price + i128::from(books.credit) + disputed;
        (!expected.contains(&sales)).then(|| format!("sales are {sales} instead of {expected:?}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{office_refund, paid_books, posting, with_books};

    #[test]
    fn sales_follow_the_valid_tickets_and_the_refunded_amounts() {
        let violations = |command, price, refunds: &[u64]| {
            let before = paid_books(Account::Provider, 100);
            let mut after = Books {
                price,
                ..before.clone()
            };
            let accounts = [Account::Sales, Account::PendingRefunds];
            after.postings.extend(refunds.iter().map(|amount| Posting {
                request: 1,
                ..posting(PostingKind::Refund, accounts, *amount)
            }));
            check(&with_books(vec![(None, before), (command, after)])).len()
        };
        assert_eq!(violations(None, 60, &[40]), 0);
        assert_eq!(violations(None, 60, &[]), 1, "not posted");
        assert_eq!(violations(None, 60, &[40, 40]), 1, "posted twice");
        let refund = || Some(office_refund(RefundScope::Amount { amount: Money(10) }, true));
        assert_eq!(violations(refund(), 100, &[10]), 0);
        assert_eq!(violations(refund(), 100, &[9]), 1);
        assert_eq!(violations(None, 100, &[10]), 1);
    }
}
