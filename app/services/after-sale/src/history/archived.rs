//! The archive's share of a buyer's lists. It comes from the node's index and from a small part of each event's file,
//! so the read model need not have these events, and no event is loaded.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use api_types::history::PastEvent;
use api_types::problem::Problem;
use base::Context;
use base::archive::MoveWatch;
use catalogue::archive::{ArchiveKey, Holdings};
use catalogue::backend::read_catalogue;
use catalogue::text;
use ledger::{BuyerId, EventId};

/// The index takes a moment to add an event.
const INDEX_WAIT: Duration = Duration::from_millis(500);

pub(super) struct Archived {
    pub holdings: Holdings,
    /// Whether the index was complete, and all files were read.
    is_complete: bool,
    /// Of the live events whose lines could get lost.
    watch: MoveWatch,
}

impl Archived {
    /// `listed`: events that the read model has of the person. They are found without the index.
    pub async fn of(context: &Context, person: BuyerId, listed: BTreeSet<EventId>) -> Result<Self, Problem> {
        let begin = || std::future::ready(watch(context, &listed));
        let (watch, mut events) = context.until_unmoved(begin).await?;
        let mut is_complete = true;
        if context.has_archive() {
            let keys = vec![ArchiveKey::person(person)];
            let found = context.backend.find_archived(keys, INDEX_WAIT).await;
            events.extend(found.hits.into_iter().map(|(_, event)| event));
            is_complete = found.is_complete;
        }
        let mut holdings = Holdings::default();
        for event in events {
            let Some(archived) = context.backend.archived_event(event) else {
                is_complete = false;
                continue;
            };
            match context.holdings(&archived, person).await {
                Ok(own) => {
                    holdings.orders.extend(own.orders);
                    holdings.tickets.extend(own.tickets);
                }
                // The tickets of coming events are shown in any case.
                Err(problem) => {
                    tracing::warn!(why = problem.detail(), "a buyer's list lacks an archived event");
                    is_complete = false;
                }
            }
        }
        Ok(Self {
            holdings,
            is_complete,
            watch,
        })
    }

    /// Call it after the shards are read.
    pub fn is_complete(&self, context: &Context) -> Result<bool, Problem> {
        Ok(self.is_complete && !self.watch.has_moved(context)?)
    }
}

/// Begins to watch the listed live events and those that can move soon, and returns the archived ones.
fn watch(context: &Context, listed: &BTreeSet<EventId>) -> Result<Option<(MoveWatch, BTreeSet<EventId>)>, Problem> {
    let (archived, live): (BTreeSet<_>, BTreeSet<_>) = read_catalogue(&*context.backend, |catalogue| {
        let archive = catalogue.archive();
        let moving = archive.sealing().map(|(event, _)| event).chain(archive.restored());
        let events = listed.iter().copied().chain(moving);
        events.partition(|event| archive.event(*event).is_some())
    });
    let watch = MoveWatch::begin(context, live.into_iter().collect())?;
    Ok(watch.map(|watch| (watch, archived)))
}

/// Those of the events that are archived, each once.
pub(super) fn past_events(context: &Context, events: impl Iterator<Item = EventId>) -> Vec<PastEvent> {
    let archived: BTreeMap<_, _> = read_catalogue(&*context.backend, |catalogue| {
        let summary = |event| Some((event, catalogue.archive().event(event)?.clone()));
        events.filter_map(summary).collect()
    });
    let views = archived.into_values().map(|archived| PastEvent {
        event_id: text::id(archived.event.0),
        name: archived.name.clone(),
        starts_at: archived.starts_at.map(text::time),
        time_zone: Some(archived.time_zone.clone()).filter(|zone| !zone.is_empty()),
    });
    views.collect()
}
