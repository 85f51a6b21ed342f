//! P2, P13: an exchange has both of its sides or neither. In a settled cluster, the money that has left old orders is
//! what has paid for new ones. `postings_balance` ties each side to its tickets.
//!
//! Mechanism: an exchange is one transaction (ADR 0111).

use ledger::journal::Account;

use super::Evidence;

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let orders = evidence.journal.iter();
    let balances = orders.map(|(order, totals)| (order, totals.balance(Account::Exchanges)));
    let balances: Vec<_> = balances.filter(|(_, balance)| *balance != 0).collect();
    match balances.iter().map(|(_, balance)| balance).sum::<i128>() {
        0 => Vec::new(),
        sum => vec![format!("exchanges leave {sum}: {balances:?}")],
    }
}

#[cfg(test)]
mod tests {
    use ledger::OrderId;
    use ledger::journal::{PostingKind, Totals};

    use super::super::example::posting;
    use super::*;

    #[test]
    fn a_new_order_needs_the_money_of_an_old_one() {
        let mut evidence = Evidence::default();
        let paid = posting(PostingKind::Payment, [Account::Exchanges, Account::Sales], 10);
        evidence.journal.insert(OrderId(1), Totals::of([&paid]));
        assert_eq!(check(&evidence).len(), 1);
        let given = posting(PostingKind::Refund, [Account::Sales, Account::Exchanges], 10);
        evidence.journal.insert(OrderId(2), Totals::of([&given]));
        assert!(check(&evidence).is_empty());
    }
}
