//! Counts of recent online checkouts, for the live page of a sale (ADR 0158).
//!
//! They are not replicated state: every replica counts the entries that it applies, and one that was restored from a
//! snapshot has counts only from then on.

use std::collections::{BTreeMap, VecDeque};

use crate::ids::{BuyerId, EventId, Timestamp};

/// The resolution of the counts.
const STEP_MS: u64 = 2_000;
/// Measured from an event's latest step, so that the counts outlast a pause.
const RETENTION_MS: u64 = 20 * 60_000;
/// Further declines of a buyer do not count for this time, which is the window of the alert.
const REPEAT_MS: u64 = 180_000;
/// The declined buyers that a shard remembers.
const DECLINED_BUYERS_MAX: usize = 1_024;

/// The checkouts of a period. Orders of the box office do not count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Checkouts {
    /// People whom the waiting room of the event or phase has admitted.
    pub admitted: u64,
    /// New orders, without replacements.
    pub reserved: u64,
    /// Orders that were paid, or whose buyers chose a bank transfer.
    pub paid: u64,
    /// The part of `paid` that the payment provider has authorized.
    pub authorized: u64,
    /// Payments that it has declined, without a buyer's repetitions.
    pub declined: u64,
}

#[derive(Clone, Debug, Default)]
pub struct RecentCheckouts {
    /// The periods with a checkout, by their beginning, oldest first.
    pub steps: VecDeque<(Timestamp, Checkouts)>,
    /// The time and the provider's reason of the latest declined payment.
    pub last_decline: Option<(Timestamp, String)>,
    /// The beginning of the waiting room's latest pause, which may have ended.
    pub paused_at: Option<Timestamp>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct CheckoutCounts {
    pub(crate) since: Timestamp,
    pub(crate) by_event: BTreeMap<EventId, RecentCheckouts>,
    /// The latest declines that were counted, oldest first. A buyer counts once for all nights of a tour.
    declined_buyers: VecDeque<(Timestamp, BuyerId)>,
}

impl CheckoutCounts {
    /// The counts of the present period.
    pub(crate) fn at(&mut self, event: EventId, now: Timestamp) -> &mut Checkouts {
        let steps = &mut self.by_event.entry(event).or_default().steps;
        let step = Timestamp(now.0 - now.0 % STEP_MS);
        if steps.back().is_none_or(|(at, _)| *at != step) {
            // Later steps are from before a reset of the clock.
            steps.retain(|(at, _)| *at < step && step.since_ms(*at) < RETENTION_MS);
            steps.push_back((step, Checkouts::default()));
        }
        let last = steps.len() - 1;
        &mut steps[last].1
    }

    pub(crate) fn count_decline(&mut self, event: EventId, buyer: BuyerId, reason: &str, now: Timestamp) {
        let buyers = &mut self.declined_buyers;
        if buyers
            .iter()
            .any(|(at, it)| *it == buyer && at.0.abs_diff(now.0) < REPEAT_MS)
        {
            return;
        }
        if buyers.len() == DECLINED_BUYERS_MAX {
            buyers.pop_front();
        }
        buyers.push_back((now, buyer));
        self.at(event, now).declined += 1;
        self.by_event.entry(event).or_default().last_decline = Some((now, reason.to_owned()));
    }
}
