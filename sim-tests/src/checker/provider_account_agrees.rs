//! P13: in a settled cluster, the account `provider` of every paid order has what the provider's own books have, and no
//! refund is pending.
//!
//! That includes refunds in the dashboard, failed refunds, chargebacks and bounced debits. Mechanism: refunds are
//! stored by the provider's ids (ADR 0152).

use std::collections::BTreeMap;

use catalogue::text::parse_order;
use ledger::OrderId;
use ledger::journal::Account;

use super::Evidence;

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let mut balances: BTreeMap<OrderId, u64> = BTreeMap::new();
    for payment in &evidence.payments {
        if let Some(order) = parse_order(&payment.order) {
            *balances.entry(order).or_default() += payment.balance();
        }
    }
    let mut wrong = Vec::new();
    for (order, totals) in &evidence.journal {
        let balance = balances.get(order).copied().unwrap_or_default();
        let posted = totals.balance(Account::Provider);
        if posted != i128::from(balance) || totals.balance(Account::PendingRefunds) != 0 {
            wrong.push(format!(
                "{order}: the provider has {balance}, and its account {posted}: {totals:?}"
            ));
        }
    }
    wrong
}
