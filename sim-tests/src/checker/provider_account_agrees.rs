//! P13: in a settled cluster, the account `provider` of every paid order has what the provider's own books have, and no refund is
//! pending.
//!
//! The provider reports only the sum of a payment's refunds. A refund in its dashboard can therefore stay unposted if Usher has begun
//! refunds of the same order.

use std::collections::BTreeMap;

use catalogue::text::parse_order;
use ledger::OrderId;
use ledger::journal::{Account, PostingKind};

use super::Evidence;

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let mut books: BTreeMap<OrderId, (u64, u64)> = BTreeMap::new();
    for payment in &evidence.payments {
        if let Some(order) = parse_order(&payment.order) {
            let (balance, by_people) = books.entry(order).or_default();
            *balance += payment.balance();
            *by_people += payment.returned_by_people;
        }
    }
    let mut wrong = Vec::new();
    for (order, totals) in &evidence.journal {
        let (balance, by_people) = books.get(order).copied().unwrap_or_default();
        let unposted = match totals.net(PostingKind::Refund) {
            0 => 0,
            _ => i128::from(by_people) - totals.net(PostingKind::ProviderRefund),
        };
        let expected = i128::from(balance)..=i128::from(balance) + unposted.max(0);
        let posted = totals.balance(Account::Provider);
        if !expected.contains(&posted) || totals.balance(Account::PendingRefunds) != 0 {
            wrong.push(format!(
                "{order}: the provider has {balance}, and its account {posted}: {totals:?}"
            ));
        }
    }
    wrong
}
