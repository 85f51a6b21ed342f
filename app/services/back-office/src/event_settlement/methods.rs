//! Sums of postings by payment method. A method's money is the balance of its accounts in the journal.

use std::collections::BTreeMap;

use api_types::event_settlement::{SettlementMethod, SettlementMethodKind as Kind};
use ledger::journal::{Account, Totals};
use ledger::office::OfficeWay;

use crate::lists::money::whole;

/// `None` for the accounts of revenue, which are the other side of these.
fn method_of(account: Account) -> Option<Kind> {
    Some(match account {
        Account::Provider | Account::PendingRefunds => Kind::Online,
        Account::Till(till) => match till.way {
            OfficeWay::Cash => Kind::Cash,
            OfficeWay::Card => Kind::Card,
            OfficeWay::Transfer => Kind::Transfer,
        },
        Account::Credit => Kind::Credit,
        Account::Exchanges => Kind::Exchange,
        Account::PaidOtherwise => Kind::PaidOtherwise,
        Account::Owed => Kind::Owed,
        Account::Sales | Account::Fees | Account::Chargebacks => return None,
    })
}

pub fn of_journal(posted: &Totals) -> Vec<SettlementMethod> {
    sum(posted.flows().flat_map(|(flow, total)| {
        let is_sale = flow.kind.is_purchase();
        let is_chargeback = [flow.debit, flow.credit].contains(&Account::Chargebacks);
        let sides = [(flow.debit, total.amount), (flow.credit, -total.amount)];
        sides.into_iter().filter_map(move |(account, amount)| {
            let only = |applies: bool| if applies { whole(amount) } else { 0 };
            Some(SettlementMethod {
                method: method_of(account)?,
                sales: only(is_sale),
                refunds: only(!is_sale && !is_chargeback),
                chargebacks: only(is_chargeback),
            })
        })
    }))
}

/// One line for each method that has an amount.
pub fn sum(lines: impl Iterator<Item = SettlementMethod>) -> Vec<SettlementMethod> {
    let mut sums = BTreeMap::<Kind, SettlementMethod>::new();
    for line in lines {
        let add = |sum: &mut SettlementMethod| {
            sum.sales += line.sales;
            sum.refunds += line.refunds;
            sum.chargebacks += line.chargebacks;
        };
        sums.entry(line.method).and_modify(add).or_insert(line);
    }
    let sums = sums.into_values();
    sums.filter(|it| [it.sales, it.refunds, it.chargebacks] != [0; 3])
        .collect()
}
