//! The groups of an event's orders with their scores, the highest first.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use catalogue::ReviewRules;
use ledger::{BuyerId, EventId};

use super::addresses::Pattern;
use super::groups::groups;
use super::paid_orders::{PaidOrder, PaidOrders};
use super::signals::{Signal, signals};
use super::weights::score;
use crate::shared_results::SharedResults;

/// The lists of events, by event and revision of the house, which has the weights.
pub type ReviewCache = SharedResults<(EventId, u64), Arc<[Scored]>>;

/// Groups that are kept. Nobody looks at more.
const GROUPS_MAX: usize = 1_000;

/// Orders of a group that are shown and decided together. Others follow when these are decided.
pub const ORDERS_PER_GROUP_MAX: usize = 64;

pub struct Scored {
    pub score: u8,
    pub found: Vec<Signal>,
    /// By time.
    pub orders: Vec<PaidOrder>,
}

/// The groups of the first event that reach the threshold.
pub fn scored(
    all: &PaidOrders,
    patterns: &BTreeMap<BuyerId, Pattern>,
    rules: &ReviewRules,
) -> Arc<[Scored]> {
    let scored = groups(all.of_event(0)).into_iter().filter_map(|group| {
        let found = signals(all, &group, patterns);
        let score = score(rules, &found);
        (score >= rules.threshold).then(|| Scored {
            score,
            found,
            orders: group.into_iter().copied().collect(),
        })
    });
    let mut scored: Vec<Scored> = scored.collect();
    scored.sort_by_key(|group| {
        let first = group
            .orders
            .first()
            .map(|order| (order.opened_at, order.id));
        (Reverse(group.score), first)
    });
    scored.truncate(GROUPS_MAX);
    scored.into()
}
