//! P13: owed is not paid. Money leaves a till only with a command of that till's clerk. A bank can take a transfer
//! back. While an order is suspended, no clerk pays out money for it, and it grants no credit.
//!
//! Mechanism: a refund of a till's money is a debt until its payout.

use ledger::OrderId;
use ledger::command::MovedPrice;
use ledger::journal::{Account, Posting, PostingKind};
use ledger::office::{OfficeWay, Till};
use ledger::{BuyerId, Command};

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for (order, versions) in &record.books.0 {
        let mut known = 0;
        for version in versions {
            let postings = &version.books.postings;
            let added = postings.iter().skip(known);
            known = postings.len();
            let is_exchange = added.clone().any(|it| it.credit == Account::Exchanges);
            let clerk = if is_exchange {
                exchanging_clerk(record, *order)
            } else {
                version.command.as_ref().and_then(paying_clerk)
            };
            for posting in added {
                if version.books.is_suspended && pays_the_buyer(posting) {
                    wrong.push(format!(
                        "{order} in entry {}: {posting:?} is made during a suspension",
                        version.index
                    ));
                }
                let till = posting.credit.till();
                if till.is_some_and(|till| Some(till.clerk) != clerk)
                    && !is_reversed_transfer(posting, version.command.as_ref())
                {
                    wrong.push(format!(
                        "{order} in entry {}: {posting:?} follows from {:?}",
                        version.index, version.command
                    ));
                }
            }
        }
    }
    wrong
}

/// Whether a clerk hands out money, or a returned ticket becomes credit.
fn pays_the_buyer(posting: &Posting) -> bool {
    match posting.kind {
        PostingKind::Payout => posting.credit.till().is_some(),
        PostingKind::CreditGranted => !posting.is_reversal,
        _ => false,
    }
}

fn is_reversed_transfer(posting: &Posting, command: Option<&Command>) -> bool {
    let till = posting.credit.till();
    matches!(posting.kind, PostingKind::Chargeback | PostingKind::FailedPayment)
        && till.is_some_and(|till| till.way == OfficeWay::Transfer)
        && matches!(command, Some(Command::RecordDispute(_)))
}

/// An exchange is decided in the log of its new order. The workload has one clerk for all exchanges of an order.
fn exchanging_clerk(record: &RunRecord, order: OrderId) -> Option<BuyerId> {
    let mut commands = record.entries.iter().flat_map(|entry| &entry.commands);
    commands.find_map(|applied| match (&applied.command, &applied.outcome) {
        (Command::ExchangeTickets(it), Ok(_)) if it.from == order && it.pay_out => Some(it.clerk),
        _ => None,
    })
}

fn paying_clerk(command: &Command) -> Option<BuyerId> {
    match command {
        Command::OfficeRefund(refund) => refund.pay_out.then_some(refund.clerk),
        Command::PayOut(payout) => Some(payout.clerk),
        Command::MoveTickets(moved) => match &moved.price {
            MovedPrice::New { method, .. } => Till::parse(method).map(|till| till.clerk),
            MovedPrice::Kept => None,
        },
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::command::RefundScope;

    use super::*;
    use crate::checker::example::{CLERK, office_refund, paid_books, posting, with_books};

    #[test]
    fn only_its_clerk_takes_money_from_a_till() {
        let violations = |command, clerk| {
            let way = OfficeWay::Cash;
            let till = Account::Till(Till { way, clerk });
            let mut owed = paid_books(till, 100);
            let refund = posting(PostingKind::Refund, [Account::Sales, Account::Owed], 10);
            owed.postings.push(refund);
            let mut paid_out = owed.clone();
            let payout = posting(PostingKind::Payout, [Account::Owed, till], 10);
            paid_out.postings.push(payout);
            check(&with_books(vec![(None, owed), (command, paid_out)])).len()
        };
        let refund = |pay_out| Some(office_refund(RefundScope::Amount { amount: Money(10) }, pay_out));
        assert_eq!(violations(refund(true), CLERK), 0);
        assert_eq!(violations(refund(false), CLERK), 1);
        assert_eq!(violations(refund(true), BuyerId(99)), 1);
        assert_eq!(violations(None, CLERK), 1);
    }

    #[test]
    fn no_clerk_pays_out_during_a_suspension() {
        let violations = |is_suspended| {
            let (way, clerk) = (OfficeWay::Transfer, CLERK);
            let till = Account::Till(Till { way, clerk });
            let mut paid = paid_books(till, 100);
            paid.is_suspended = is_suspended;
            let mut paid_out = paid.clone();
            let payout = posting(PostingKind::Payout, [Account::Owed, till], 10);
            paid_out.postings.push(payout);
            let refund = office_refund(RefundScope::Amount { amount: Money(10) }, true);
            check(&with_books(vec![(None, paid), (Some(refund), paid_out)])).len()
        };
        assert_eq!([false, true].map(violations), [0, 1]);
    }
}
