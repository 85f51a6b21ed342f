//! The groups of an event's orders with their signals, and those with the highest scores.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use base::mail_domains::MailDomains;
use base::pools::SharedResults;
use catalogue::ReviewRules;
use ledger::{BuyerId, EventId};
use sale::orders::contact::Contact;

use super::groups::groups;
use super::paid_orders::{PaidOrder, PaidOrders};
use super::patterns::{Account, Pattern, patterns};
use super::signals::{Signal, seats, signals};
use super::weights::score;

/// The lists of events, by event and revision of the house, which has the weights.
pub type ReviewCache = SharedResults<(EventId, u64), Arc<[Scored]>>;

/// Maximum number of groups that are kept. Clerks do not review more.
const GROUPS_MAX: usize = 1_000;

/// Orders of a group that are shown and decided together. Others follow when these are decided.
pub const ORDERS_PER_GROUP_MAX: usize = 64;

pub struct Scored {
    pub score: u8,
    pub found: Vec<Signal>,
    /// By time.
    pub orders: Vec<PaidOrder>,
}

/// All groups of an event with their signals. `contact` decrypts a buyer's name and address, which are forgotten
/// afterwards.
pub fn assessed<'a>(
    all: &'a PaidOrders,
    event: usize,
    domains: &MailDomains,
    contact: impl Fn(BuyerId) -> Option<Contact>,
) -> Vec<(Vec<&'a PaidOrder>, Vec<Signal>)> {
    // They are sorted by buyer, and then by time.
    let orders: Vec<&PaidOrder> = all.of_event(event).collect();
    let mut buyers: Vec<_> = orders.chunk_by(|one, next| one.buyer == next.buyer).collect();
    buyers.sort_by_key(|own| own[0].opened_at);
    let account = |own: &[&PaidOrder]| {
        let Contact { name, email } = contact(own[0].buyer)?;
        Some(Account {
            buyer: own[0].buyer,
            email,
            name,
            seats: seats(own),
            is_at_limit: all.events[event].is_at_limit(seats(own)),
        })
    };
    let accounts: Vec<_> = buyers.into_iter().filter_map(account).collect();
    let patterns = patterns(&accounts, domains);
    // All buyers of a pattern are in one group, so its first one finds it.
    let mut by_buyer: BTreeMap<BuyerId, Vec<&Pattern>> = BTreeMap::new();
    for pattern in &patterns {
        by_buyer.entry(pattern.buyers[0]).or_default().push(pattern);
    }
    let mut assessed = Vec::new();
    for group in groups(orders.iter().copied(), &patterns) {
        let own = group.iter().filter_map(|it| by_buyer.remove(&it.buyer));
        let found = signals(all, &group, &own.flatten().collect::<Vec<_>>());
        assessed.push((group, found));
    }
    assessed
}

/// The groups of the first event that reach the threshold.
pub fn scored(
    all: &PaidOrders,
    domains: &MailDomains,
    contact: impl Fn(BuyerId) -> Option<Contact>,
    rules: &ReviewRules,
) -> Arc<[Scored]> {
    let groups = assessed(all, 0, domains, contact).into_iter();
    let scored = groups.filter_map(|(group, found)| {
        let score = score(rules, &found);
        (score >= rules.threshold).then(|| Scored {
            score,
            found,
            orders: group.into_iter().cloned().collect(),
        })
    });
    let mut scored: Vec<Scored> = scored.collect();
    scored.sort_by_key(|group| {
        let first = group.orders.first().map(|order| (order.opened_at, order.id));
        (Reverse(group.score), Reverse(group.orders.len()), first)
    });
    scored.truncate(GROUPS_MAX);
    scored.into()
}
