//! Takings by clerk and payment method, from the payments of all shards.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use catalogue::EventRecord;
use ledger::orders::Order;
use ledger::payments::{Attempt, AttemptState};
use ledger::{BuyerId, EventId, Timestamp};
use payments::{OfficeWay, office_payment};

use super::taken_at::taken_at;
use crate::Context;

/// A person, a way of payment and a currency (ISO 4217).
pub type Key = (BuyerId, OfficeWay, [u8; 3]);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sum {
    /// Minor units, refunds included.
    pub taken: u64,
    /// Minor units, of tickets that were refunded.
    pub returned: u64,
    /// Number of payments.
    pub payments: u32,
}

/// What counts between two times.
#[derive(Clone, Copy, Debug)]
pub struct Period {
    pub since: Timestamp,
    pub until: Timestamp,
}

impl Period {
    pub const ALWAYS: Self = Self {
        since: Timestamp(0),
        until: Timestamp(u64::MAX),
    };

    fn has(self, at: Timestamp) -> bool {
        (self.since..self.until).contains(&at)
    }
}

impl Sum {
    /// A payment counts when it was taken, also while its refund is under way, and the refund when the money has gone back. So the sums
    /// of all time never become smaller.
    fn add(&mut self, period: Period, order: &Order, attempt: &Attempt) {
        let is_returned = matches!(
            attempt.state,
            AttemptState::Refunded | AttemptState::ReturnedOtherwise
        );
        if !is_returned && !attempt.captured {
            return;
        }
        if is_returned && period.has(attempt.since) {
            self.returned += attempt.amount;
        }
        if period.has(taken_at(order, attempt)) {
            self.taken += attempt.amount;
            // The refund of a single ticket takes its part from the payment, and is none itself.
            self.payments += u32::from(attempt.kind().is_order_charge());
        }
    }
}

/// What was taken in a period for the events that are wanted. Walks through all payments of this node's replicas.
pub fn sums(
    context: &Context,
    period: Period,
    is_wanted: impl Fn(&EventRecord) -> bool,
) -> Result<BTreeMap<Key, Sum>, Problem> {
    let records = context.backend.events().into_iter();
    let wanted = records.filter(|record| is_wanted(record));
    let events: BTreeSet<EventId> = wanted.map(|record| record.plan.event).collect();
    let mut sums: BTreeMap<Key, Sum> = BTreeMap::new();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            ledger.each_attempt(|order, attempt| {
                let Some((way, clerk)) = office_payment(&attempt.reference) else {
                    return;
                };
                let order = ledger.order(order);
                if let Some(order) = order.filter(|order| events.contains(&order.event)) {
                    let key = (BuyerId(clerk), way, attempt.currency);
                    sums.entry(key).or_default().add(period, order, attempt);
                }
            });
        })?;
    }
    sums.retain(|_, sum| sum.taken + sum.returned > 0);
    Ok(sums)
}
