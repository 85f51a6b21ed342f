//! The archived events that an order search opens.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use base::Context;
use catalogue::archive::{ArchiveKey, ArchivedEvent};
use catalogue::backend::read_catalogue;
use ledger::EventId;

/// Files that one search opens.
const FILES_MAX: usize = 10;
/// No further file is opened after those with so many orders, which take about a second.
const ORDERS_MAX: u64 = 100_000;
/// The index takes a moment to add an event.
const INDEX_WAIT: Duration = Duration::from_secs(1);

pub(super) struct Candidates {
    /// The latest first.
    pub events: Vec<Arc<ArchivedEvent>>,
    /// Whether earlier events have one of the keys too.
    pub has_more: bool,
    /// Whether the index has covered all events.
    pub is_indexed: bool,
}

impl Candidates {
    /// Those of `events` that have one of the keys.
    pub async fn find(context: &Context, keys: Vec<ArchiveKey>, mut events: Vec<Arc<ArchivedEvent>>) -> Self {
        let found = context.backend.find_archived(keys, INDEX_WAIT).await;
        // The index has no hits for an event that was restored meanwhile.
        let are_archived = read_catalogue(&*context.backend, |catalogue| {
            events.iter().all(|it| catalogue.archive().event(it.event).is_some())
        });
        let hits: BTreeSet<EventId> = found.hits.iter().map(|(_, event)| *event).collect();
        events.retain(|archived| hits.contains(&archived.event));
        events.sort_by_key(|it| Reverse(it.ends_at.or(it.starts_at).unwrap_or(it.created_at)));
        let (mut count, mut orders) = (0, 0);
        while count < events.len().min(FILES_MAX) && orders < ORDERS_MAX {
            orders += events[count].contents.orders;
            count += 1;
        }
        let has_more = count < events.len();
        events.truncate(count);
        Self {
            events,
            has_more,
            is_indexed: found.is_complete && are_archived,
        }
    }
}
