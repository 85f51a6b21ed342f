//! The stored decisions about debits, for their comparison with a shard that has gone back (`rollback`).

use api_types::bank::BankReason;
use api_types::problem::Problem;
use ledger::{Money, OrderId};

use super::{Share, debit_of, orders, suspend_again};
use crate::bank_statements::posting;
use crate::bank_statements::records::{Books, Entry};

/// What a debit has done to one of its orders.
pub(in crate::bank_statements) enum Decided {
    /// The decision is missing, or not finished.
    Open,
    Unrelated,
    Reversal {
        amount: Money,
    },
    /// A refund by hand.
    Refund {
        amount: Money,
        beyond_debts: Money,
        /// The request id of the refund beyond the debts.
        refund: u64,
    },
}

type Decisions = (Option<u128>, Vec<(OrderId, Decided)>);

/// The clerk of a debit's latest decision, and the result for each order.
pub(in crate::bank_statements) fn decisions_of(books: &Books, entry: u128) -> Result<Decisions, Problem> {
    let debit = debit_of(books, entry)?.content;
    let decided = |share: &Share| match share {
        _ if !share.is_done => Decided::Open,
        // Only a refund by hand is matched with payouts.
        _ if share.matched > 0 => Decided::Refund {
            amount: Money(share.matched),
            beyond_debts: Money(share.refunded),
            refund: debit.request + 1,
        },
        _ if share.taken > 0 => Decided::Reversal {
            amount: Money(share.taken),
        },
        _ => Decided::Unrelated,
    };
    let shares = debit.shares.iter();
    let shares = shares.map(|it| (OrderId(it.order), decided(it)));
    Ok((debit.clerk, shares.collect()))
}

/// Ends the suspensions of an order by debits that are decided, and resumes the others.
pub(in crate::bank_statements) async fn follow_decisions(books: &Books, order: OrderId) -> Result<(), Problem> {
    for debit in posting::debits_of(&books.context, order).await? {
        let shares = debit_of(books, debit)?.content.shares;
        if shares.iter().any(|it| it.order == order.0 && it.is_done) {
            posting::set_suspended(&books.context, order, debit, false).await?;
        } else {
            suspend_again(books, order, debit).await?;
        }
    }
    Ok(())
}

/// Suspends the orders of the debits that a comparison has listed.
pub(in crate::bank_statements) async fn suspend_relisted(books: &Books) -> Result<(), Problem> {
    let mut entries = books.calculate(Books::open::<Entry>).await?;
    entries.retain(|it| it.content.is_relisted && it.content.reason == BankReason::Reversal);
    for entry in orders::assign(books, entries).await? {
        let shares = debit_of(books, entry.id)?.content.shares;
        for share in shares.iter().filter(|it| !it.is_done) {
            posting::suspend(&books.context, OrderId(share.order), &entry).await?;
        }
    }
    Ok(())
}
