//! The reads of a payment, from which the simulator tells whether Usher could know of a refund in the dashboard when it
//! sent its own.

use std::collections::BTreeMap;
use std::time::Duration;

use payments::model::{Payment, RefundState};
use tokio::time::Instant;

use super::record::ByPeople;
use super::refunds::DASHBOARD_KEY;

/// A node also reads a payment for webhooks. Of its reads that are this close to its latest one, the oldest counts as
/// that of a call's check.
const CHECK_WITHIN: Duration = Duration::from_secs(10);

struct Read {
    node: usize,
    at: Instant,
    /// Number of refunds that the payment had.
    refund_count: usize,
}

#[derive(Default)]
pub(super) struct Reads {
    reads: Vec<Read>,
    /// For each refund call by its key: the number of refunds in the read before its first try. `None` without a read.
    known_to_calls: BTreeMap<String, Option<usize>>,
}

impl Reads {
    pub(super) fn add_read(&mut self, node: usize, payment: &Payment) {
        self.reads.push(Read {
            node,
            at: Instant::now(),
            refund_count: payment.refunds.len(),
        });
    }

    /// Notes a call whose amount has to allow for earlier refunds in the dashboard, even if it does not reach the
    /// provider.
    pub(super) fn add_call(&mut self, node: usize, key: &str) {
        let own = || self.reads.iter().filter(|it| it.node == node);
        let latest = own().next_back();
        let check = latest.and_then(|last| own().find(|it| last.at - it.at <= CHECK_WITHIN));
        let known = check.map(|it| it.refund_count);
        self.known_to_calls.entry(key.to_owned()).or_insert(known);
    }

    /// The payment's refund in the dashboard.
    pub(super) fn by_people(&self, payment: &Payment) -> ByPeople {
        let mut refunds = payment.refunds.iter().enumerate();
        let Some((index, by_hand)) = refunds.find(|(_, it)| it.key == DASHBOARD_KEY) else {
            return ByPeople::default();
        };
        // A call without a read has no excuse.
        let is_deducted = refunds.any(|(_, later)| {
            let known = self.known_to_calls.get(&later.key);
            later.status != RefundState::Failed && known.is_some_and(|count| count.is_none_or(|count| count > index))
        });
        let returned = match by_hand.status {
            RefundState::Failed => 0,
            RefundState::Pending | RefundState::Succeeded => by_hand.amount,
        };
        ByPeople {
            was_made: true,
            returned,
            undeducted: if is_deducted { 0 } else { returned },
        }
    }
}
