//! One reader of the feed for all subscriptions.
//!
//! Each read fills every inbox whose cursor lies in the range that is read, so subscriptions that keep up share one
//! decoding of each fact. A round has at most two reads of bounded size: one for the subscription that is least behind,
//! and one for the others in turn. Replays and slow receivers therefore neither delay the others nor occupy the node.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::subscriptions::{FEED_GONE_TYPE, FEED_REWOUND_TYPE};
use base::Context;
use catalogue::feed::FeedLine;
use catalogue::subscriptions::SubscriptionId;
use ledger::ShardId;

use super::inbox::{Channel, ITEMS_MAX, Item};
use super::settings::accepts;
use crate::feed::{self, Cursor, ReadError, ReadLimits, fact_type, owner};

const SCANNED_PER_READ_MAX: usize = 10_000;

#[derive(Default)]
pub(super) struct Scanner {
    /// The subscription that had the last turn.
    last_turn: Option<SubscriptionId>,
}

/// An inbox that a read fills.
struct Target<'a> {
    channel: &'a Channel,
    /// Set when a wanted fact does not fit. The inbox then takes no further part in the read.
    is_full: bool,
}

impl Scanner {
    /// `channels` is in the order of ids.
    pub async fn round(&mut self, context: &Context, channels: &[Arc<Channel>]) {
        let newest = Cursor::newest(context);
        let Some(nearest) = least_behind(channels, &newest) else {
            return;
        };
        scan(context, nearest, channels).await;
        if let Some(next) = self.take_turn(channels, &newest) {
            scan(context, next, channels).await;
        }
    }

    fn take_turn<'a>(&mut self, channels: &'a [Arc<Channel>], newest: &Cursor) -> Option<&'a Channel> {
        let first = channels.partition_point(|one| Some(one.subscription.id) <= self.last_turn);
        let mut in_turn = channels[first..].iter().chain(&channels[..first]);
        let next = in_turn.find(|one| lag(one, newest).is_some())?;
        self.last_turn = Some(next.subscription.id);
        Some(next)
    }
}

fn least_behind<'a>(channels: &'a [Arc<Channel>], newest: &Cursor) -> Option<&'a Channel> {
    let lags = channels.iter().filter_map(|one| Some((lag(one, newest)?, &**one)));
    lags.min_by_key(|(lag, _)| *lag).map(|(_, nearest)| nearest)
}

/// The number of facts that are left to scan for an inbox. `None` if it needs no read now.
fn lag(channel: &Channel, newest: &Cursor) -> Option<u64> {
    let inbox = channel.lock();
    if !inbox.is_enabled() || inbox.items.len() > ITEMS_MAX / 2 {
        return None;
    }
    if inbox.scanned.cluster != newest.cluster {
        return Some(u64::MAX);
    }
    let lag = inbox.scanned.distance_to(newest);
    (lag > 0).then_some(lag)
}

/// Reads from the cursor of `first` on, until its inbox is full.
async fn scan(context: &Context, first: &Channel, channels: &[Arc<Channel>]) {
    let (mut from, room) = {
        let inbox = first.lock();
        (inbox.scanned.clone(), ITEMS_MAX - inbox.items.len())
    };
    // An earlier leader may have been further in a shard. The read would wait for that shard.
    for (next, end) in from.next.iter_mut().zip(Cursor::newest(context).next) {
        *next = end.min(*next);
    }
    let mut targets = BTreeMap::<u128, Vec<Target<'_>>>::new();
    for channel in channels {
        let inbox = channel.lock();
        if inbox.is_enabled() && inbox.scanned.cluster == from.cluster {
            let of_house = targets.entry(channel.subscription.house.0).or_default();
            of_house.push(Target {
                channel,
                is_full: false,
            });
        }
    }
    let limits = ReadLimits {
        facts: room,
        scanned: SCANNED_PER_READ_MAX,
    };
    let distribute = |group: ShardId, line: &FeedLine| {
        let Some((kind, (event, house))) = fact_type(line).zip(owner(context, line)) else {
            return false;
        };
        let (mut shared, mut is_for_first) = (None, false);
        for target in targets.get_mut(&house.0).into_iter().flatten() {
            let subscription = &target.channel.subscription;
            if accepts(&subscription.settings, kind, event) {
                let line = shared.get_or_insert_with(|| Arc::new(line.clone()));
                let is_added = target.offer(&from, group, line);
                is_for_first |= is_added && subscription.id == first.subscription.id;
            }
        }
        is_for_first
    };
    let (kind, resume) = match feed::read(context, &from, limits, distribute).await {
        Ok(batch) => {
            for target in targets.values().flatten() {
                target.skip(&from, &batch.cursor);
            }
            return;
        }
        Err(ReadError::Gone { mut resume }) => {
            for (next, scanned) in resume.next.iter_mut().zip(&first.lock().scanned.next) {
                *next = (*next).max(*scanned);
            }
            (FEED_GONE_TYPE, resume)
        }
        Err(ReadError::Rewound { resume }) => (FEED_REWOUND_TYPE, resume),
        Err(ReadError::Foreign) => (FEED_REWOUND_TYPE, Cursor::oldest(context)),
        Err(error @ (ReadError::Ahead | ReadError::Unavailable)) => {
            tracing::debug!(%error, "the feed is read again for webhooks");
            return;
        }
    };
    let mut inbox = first.lock();
    inbox.scanned.clone_from(&resume);
    inbox.items.push_back(Item::Gap { kind, resume });
    first.wake_worker.notify_one();
}

impl Target<'_> {
    /// Adds a wanted fact if the read, which began at `from`, has covered everything between the inbox's cursor and the
    /// fact.
    fn offer(&mut self, from: &Cursor, group: ShardId, line: &Arc<FeedLine>) -> bool {
        let mut inbox = self.channel.lock();
        let covered = from.next_of(group)..=line.number;
        if self.is_full || !covered.contains(&inbox.scanned.next_of(group)) {
            return false;
        }
        if inbox.items.len() >= ITEMS_MAX {
            self.is_full = true;
            return false;
        }
        inbox.scanned.pass(group, line.number);
        inbox.items.push_back(Item::Fact(group, line.clone()));
        self.channel.wake_worker.notify_one();
        true
    }

    /// Moves the inbox's cursor over the unwanted facts at the end of a read.
    fn skip(&self, from: &Cursor, to: &Cursor) {
        let mut inbox = self.channel.lock();
        let ranges = from.next.iter().zip(&to.next);
        for (next, (from, to)) in inbox.scanned.next.iter_mut().zip(ranges) {
            if !self.is_full && (*from..*to).contains(next) {
                *next = *to;
            }
        }
    }
}
