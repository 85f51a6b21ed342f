//! Timed release of named blocks, a job of the system group's leader.
//!
//! A release is the command of a release by hand: one correction that unblocks the seats and removes the block, if the
//! event is still at the version that was read. So it is never half done, and a late or repeated one frees nothing.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::blocks::NamedBlock;
use catalogue::{Actor, AuditEntry, EventRecord, text};
use futures::future::{BoxFuture, join_all};
use ledger::{EventId, Timestamp};

use super::blocking::{releases_blocks, with_seats};
use super::change::{no_correction, save};

const PAUSE: Duration = Duration::from_secs(1);

/// Events that wait for their shards at the same time.
const EVENTS_AT_ONCE: usize = 32;

/// Releases blocks when their time has come. Never returns.
pub fn run_timed_releases(context: Context) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut watched: Vec<Arc<EventRecord>> = Vec::new();
        let mut revision: Option<u64> = None;
        loop {
            read_catalogue(&*context.backend, |catalogue| {
                if revision.replace(catalogue.revision()) != Some(catalogue.revision()) {
                    let events = catalogue.events();
                    watched = Vec::from_iter(events.filter(|it| has_release_time(it)).cloned());
                }
            });
            let now = context.backend.now();
            let due: Vec<EventId> = watched
                .iter()
                .filter(|record| due_blocks(record, now).next().is_some())
                .map(|record| record.plan.event)
                .collect();
            for events in due.chunks(EVENTS_AT_ONCE) {
                let mut releases = Vec::new();
                for event in events {
                    releases.push(release_due(&context, *event));
                }
                // The next pass repeats a release that has failed.
                for (event, result) in events.iter().zip(join_all(releases).await) {
                    if let Err(problem) = result {
                        tracing::warn!(?event, ?problem, "blocked seats are not released yet");
                    }
                }
            }
            tokio::time::sleep(PAUSE).await;
        }
    })
}

/// Releases the blocks of an event whose time has come.
///
/// # Errors
/// The system group has no leader, or its answer is not known. The call can be repeated.
pub async fn release_due(context: &Context, event: EventId) -> Result<(), Problem> {
    let entry = AuditEntry {
        id: context.random_id(),
        actor: Actor::Cluster,
        request: String::new(),
        action: "event.seats".to_owned(),
        about: format!("{} named block released", text::id(event.0)),
    };
    let saved = save(context, event, &entry, |record| {
        let due = due_blocks(record, context.backend.now());
        let release: BTreeSet<_> = due.flat_map(NamedBlock::seats).collect();
        let correction = no_correction(record);
        Ok(with_seats(record, correction, &BTreeSet::new(), &release))
    });
    saved.await.map(drop)
}

fn has_release_time(record: &EventRecord) -> bool {
    let mut blocks = record.details.blocks.iter();
    blocks.any(|block| block.release_at.is_some())
}

fn due_blocks(record: &EventRecord, now: Timestamp) -> impl Iterator<Item = &NamedBlock> {
    let is_running = releases_blocks(record, now);
    let blocks = record.details.blocks.iter();
    blocks.filter(move |block| is_running && block.release_at.is_some_and(|at| at <= now))
}
