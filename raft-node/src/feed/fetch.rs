//! Filling of gaps in the feeds from the other members of their groups.
//!
//! A gap is filled from its end backwards, one whole segment at a time, so a crash loses only the segment in transit.
//! One task serves all groups with small requests, because they share the link with heartbeats.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use bytes::Bytes;
use probes::planted;

use super::{Facts, Feed, FeedError, segment};
use crate::client::Client;
use crate::group::Group;
use crate::transport::wire::{Kind, Reason, Refused};

const INTERVAL: Duration = Duration::from_millis(500);
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);
const ANSWER_BYTES: usize = 256 << 10;
/// How often members are asked again for lost facts: one that was down may have them.
const LOST_INTERVAL: Duration = Duration::from_secs(60);
/// How long a minority of the members is waited for, if a gap begins with the first fact. Such facts have usually
/// expired.
const OLDEST_PATIENCE: Duration = Duration::from_secs(60);
/// The same for a gap between facts that the replica has.
const INNER_PATIENCE: Duration = Duration::from_secs(3_600);

/// Answers a peer's request for the entries that end before a fact. The answer has no entries if this replica lacks
/// them too.
pub(crate) async fn serve(feed: &Feed, request: Bytes) -> Result<Bytes, Refused> {
    let end = <[u8; 8]>::try_from(&request[..]).map_err(|_| Refused::new(Reason::Foreign))?;
    let end = u64::from_be_bytes(end);
    let is_in_gap = || feed.gaps().iter().any(|gap| gap.start < end && end <= gap.end);
    let entries = match feed.read_before(end, ANSWER_BYTES).await {
        Ok(entries) if !entries.is_empty() => entries,
        Err(FeedError::Gone { .. }) => Vec::new(),
        Err(FeedError::Unavailable) if is_in_gap() && !feed.index().awaits_import => Vec::new(),
        // It may have them later.
        _ => return Err(Refused::new(Reason::Stopped)),
    };
    Ok(segment::encode(feed.0.files.cluster, feed.0.group, &entries))
}

/// Fills gaps until the task is dropped.
pub(crate) async fn run(client: Client) {
    let mut searches: BTreeMap<u32, Search> = BTreeMap::new();
    loop {
        let mut has_fetched = false;
        for group in &client.context.groups.all() {
            let search = searches.entry(group.id).or_default();
            has_fetched |= search.step(&client, group).await;
        }
        if !has_fetched {
            client.wait_for_round(INTERVAL).await;
        }
    }
}

/// The state of the search for one group's facts. Times are monotonic.
#[derive(Default)]
struct Search {
    /// Since when no member has filled a gap, by its end.
    failing: BTreeMap<u64, Duration>,
    /// When lost facts are asked for again.
    retry_lost_at: Duration,
    /// The member that has answered last. It is asked first, so that one that is down does not delay every segment.
    source: Option<u64>,
}

/// The result of asking the members.
enum Found {
    /// With the member that has sent them.
    Entries(Vec<Facts>, u64),
    /// The number of members that lack the facts, this one included, and of all members.
    Nothing { lacking: usize, members: usize },
}

impl Search {
    /// Fetches one segment of each gap. Returns whether there was any.
    async fn step(&mut self, client: &Client, group: &Group) -> bool {
        let (gaps, now) = (group.feed.gaps(), client.now());
        self.failing.retain(|end, _| gaps.iter().any(|gap| gap.end == *end));
        let retries_lost = self.retry_lost_at <= now;
        if retries_lost {
            self.retry_lost_at = now + LOST_INTERVAL;
        }
        let mut has_fetched = false;
        for gap in gaps {
            let is_due = retries_lost || !group.feed.index().is_lost(&gap);
            if is_due && !planted!(FeedNotFetched) {
                has_fetched |= self.fetch(client, group, gap).await;
            }
        }
        has_fetched
    }

    async fn fetch(&mut self, client: &Client, group: &Group, gap: Range<u64>) -> bool {
        let (feed, now) = (&group.feed, client.now());
        let options = &feed.0.files.options;
        // Older facts would be deleted again at once.
        let room = options.bytes_max.saturating_sub(feed.index().bytes());
        if gap.start == 1 && room < 2 * options.segment_bytes as u64 {
            give_up(feed, &gap);
            return false;
        }
        let entries = match ask_members(client, group, &gap, self.source).await {
            Found::Entries(entries, source) => {
                self.source = Some(source);
                entries
            }
            Found::Nothing { lacking, members } => {
                if self.is_hopeless(&gap, lacking, members, now) {
                    give_up(feed, &gap);
                }
                return false;
            }
        };
        let newest_ms = entries.last().map_or(0, |facts| facts.at_ms);
        if gap.start == 1 && feed.index().has_expired(newest_ms, feed.keep_ms()) {
            give_up(feed, &gap);
            return false;
        }
        probes::reached(probes::Mark::FeedFetched);
        feed.fill(entries).await.unwrap_or_else(|error| {
            tracing::error!(group = group.id, %error, "fetched facts cannot be written");
            false
        })
    }

    fn is_hopeless(&mut self, gap: &Range<u64>, lacking: usize, members: usize, now: Duration) -> bool {
        let since = *self.failing.entry(gap.end).or_insert(now);
        let patience = match gap.start {
            1 => OLDEST_PATIENCE,
            _ => INNER_PATIENCE,
        };
        members > 0 && (lacking >= members || 2 * lacking > members && now >= since + patience)
    }
}

fn give_up(feed: &Feed, gap: &Range<u64>) {
    let mut index = feed.index();
    if index.awaits_import || index.is_lost(gap) {
        return;
    }
    index.lose(gap);
    drop(index);
    feed.write_in_background();
    if gap.start > 1 {
        let (group, first, end) = (feed.0.group, gap.start, gap.end);
        tracing::error!(group, first, end, "no node has these facts of the feed");
    }
}

async fn ask_members(client: &Client, group: &Group, gap: &Range<u64>, first: Option<u64>) -> Found {
    let mut members: Vec<u64> = {
        let metrics = group.metrics();
        let members = metrics.membership_config.membership().nodes();
        members.map(|(node, _)| *node).collect()
    };
    members.sort_by_key(|node| Some(*node) != first);
    let mut lacking = 0;
    for node in &members {
        if *node == client.context.config.node_id {
            lacking += 1;
            continue;
        }
        match collect(client, group, *node, gap).await {
            Some(entries) if entries.is_empty() => lacking += 1,
            Some(entries) => return Found::Entries(entries, *node),
            None => {}
        }
    }
    let members = members.len();
    Found::Nothing { lacking, members }
}

/// Up to a segment of the entries at the end of a gap. Empty if the member lacks them; `None` if it does not tell.
async fn collect(client: &Client, group: &Group, node: u64, gap: &Range<u64>) -> Option<Vec<Facts>> {
    let segment_bytes = group.feed.0.files.options.segment_bytes;
    let (mut newest_first, mut bytes, mut end) = (Vec::new(), 0, gap.end);
    while end > gap.start && bytes < segment_bytes {
        let entries = match ask(client, group, node, end).await {
            None if newest_first.is_empty() => return None,
            answer => answer.unwrap_or_default(),
        };
        let before = end;
        for facts in entries.into_iter().rev() {
            if facts.end() != end || facts.first < gap.start || bytes >= segment_bytes {
                break;
            }
            (end, bytes) = (facts.first, bytes + facts.size());
            newest_first.push(facts);
        }
        if end == before {
            break;
        }
    }
    newest_first.reverse();
    Some(newest_first)
}

async fn ask(client: &Client, group: &Group, node: u64, end: u64) -> Option<Vec<Facts>> {
    let link = client.link(group, node)?;
    let request = Bytes::copy_from_slice(&end.to_be_bytes());
    match link.call(group.id, Kind::Feed, request, ANSWER_TIMEOUT).await {
        Ok(answer) => segment::decode(client.context.config.cluster_id, group.id, answer),
        Err(error) => {
            tracing::debug!(group = group.id, node, %error, "facts of the feed were not fetched");
            None
        }
    }
}
