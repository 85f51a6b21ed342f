//! Credit is spent once: in a settled cluster, each account has what its orders were granted, less what they have
//! spent. No order is granted more than was paid for it with credit and with money that the organizer keeps, unless
//! that money has left the provider later.

use std::collections::BTreeMap;

use ledger::credit::{Account, OrderCredit};
use ledger::{Ledger, Money, OrderId};

use super::Evidence;

/// The credit of all shards.
#[derive(Default)]
pub struct Credits {
    pub(super) balances: BTreeMap<Account, u64>,
    orders: Vec<(OrderId, Account, OrderCredit)>,
}

impl Credits {
    pub fn add(&mut self, ledger: &Ledger) {
        for (account, amount) in ledger.balances().iter() {
            *self.balances.entry(account).or_default() += amount.0;
        }
        self.orders.extend(ledger.orders().into_iter().filter_map(|order| {
            let credit = order.credit()?;
            let account = Account {
                buyer: order.buyer,
                issuer: credit.issuer,
                currency: ledger.event(order.event)?.plan.rules.currency,
            };
            Some((order.id, account, credit))
        }));
    }
}

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let mut wrong = Vec::new();
    let balances = evidence.credit.balances.iter();
    let mut surplus: BTreeMap<Account, i128> = balances
        .map(|(account, amount)| (*account, i128::from(*amount)))
        .collect();
    for (order, account, credit) in &evidence.credit.orders {
        *surplus.entry(*account).or_default() += credit.spent.signed() - credit.granted.signed();
        let kept = evidence.fees.get(order).copied().unwrap_or(0);
        // Credit stays valid if its money is refunded in the provider's dashboard, or bounces.
        let undone = evidence.payments_of(*order).filter(|it| it.may_void_tickets());
        let gone: u64 = undone.map(|it| it.by_people.returned + it.disputed()).sum();
        if credit.granted > credit.spent + Money(kept) + Money(gone) {
            wrong.push(format!("{order} has {credit:?}, and the organizer keeps {kept}"));
        }
    }
    let unexplained = surplus.into_iter().filter(|(_, surplus)| *surplus != 0);
    wrong.extend(
        unexplained.map(|(account, surplus)| format!("{account:?} has {surplus} more than its orders explain")),
    );
    wrong
}

#[cfg(test)]
mod tests {
    use ledger::{BuyerId, IssuerId};

    use super::*;

    #[test]
    fn credit_comes_from_kept_money_and_is_in_one_place() {
        let (issuer, returned, bought) = (IssuerId(1), OrderId(1), OrderId(2));
        let account = Account {
            buyer: BuyerId(1),
            issuer,
            currency: *b"EUR",
        };
        let violations = |kept, balance| {
            let order = |id, spent, granted| {
                (
                    id,
                    account,
                    OrderCredit {
                        issuer,
                        spent,
                        granted,
                        withheld: Money::ZERO,
                        claimed: Money::ZERO,
                        frozen: Money::ZERO,
                    },
                )
            };
            let evidence = Evidence {
                fees: [(returned, kept)].into(),
                credit: Credits {
                    balances: [(account, balance)].into(),
                    orders: vec![
                        order(returned, Money::ZERO, Money(90)),
                        order(bought, Money(60), Money::ZERO),
                    ],
                },
                ..Evidence::default()
            };
            check(&evidence).len()
        };
        assert_eq!(violations(100, 30), 0);
        assert_eq!([violations(100, 90), violations(100, 0), violations(80, 30)], [1, 1, 1]);
    }
}
