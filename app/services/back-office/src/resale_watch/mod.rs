//! The automatic fraud review, and the emails about resellers: a job of the system group's leader. It never changes an
//! order.
//!
//! A pass compares each upcoming event's running totals with those of the previous pass, and reads only the shards that
//! have applied an entry since. Orders are read only by a review. The results are in the catalogue
//! ([`catalogue::ResaleWatch`]).
//!
//! | module | contents |
//! |---|---|
//! | `alerts` | the conditions of both alerts, for the job and for the pages |
//! | `event` | the job's state and steps for one event or sale phase |
//! | `schedule` | the times of an event's reviews |
//! | `emails` | the texts for the house's admins |

pub(crate) mod alerts;
mod emails;
mod event;
pub(crate) mod schedule;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::{Catalogue, version};
use futures::future::BoxFuture;
use ledger::EventId;

use self::event::{Progress, WatchedEvent};

const PAUSE: Duration = Duration::from_secs(2);

/// Further reviews wait for the next pass, so that the backlog after an upgrade leaves time for other calculations.
const REVIEWS_PER_PASS_MAX: usize = 4;

/// The job lets other tasks of its thread run after this many events.
const EVENTS_PER_TURN: usize = 128;

/// The state of one leadership.
#[derive(Default)]
pub struct ResaleWatcher {
    /// The revision of the catalogue from which `events` were read.
    revision: Option<u64>,
    events: BTreeMap<EventId, WatchedEvent>,
}

/// Never returns.
pub fn run_resale_watch(context: Context) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut watcher = ResaleWatcher::default();
        loop {
            tokio::time::sleep(PAUSE).await;
            if let Err(problem) = watcher.pass(&context).await {
                tracing::debug!(?problem, "sales are watched for resellers later");
            }
        }
    })
}

impl ResaleWatcher {
    /// Does what is due. The failure of one event is logged, and repeated by a later pass.
    ///
    /// # Errors
    /// The replicas cannot be read.
    pub fn pass<'a>(&'a mut self, context: &'a Context) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(async move {
            if context.backend.version() < version::RESALE_WATCH {
                return Ok(());
            }
            if self.revision.is_none() {
                // The previous leader may have recorded an email a moment ago.
                let deadline = context.config.limits.deadline;
                context.backend.catch_up(SYSTEM, deadline).await?;
            }
            read_catalogue(&*context.backend, |it| self.follow(it));
            let (progress, mut due) = (Progress::read(context)?, Vec::new());
            for (number, event) in self.events.values_mut().enumerate() {
                if number % EVENTS_PER_TURN == EVENTS_PER_TURN - 1 {
                    tokio::task::yield_now().await;
                }
                if event.is_active(progress.now) {
                    let result = event.update(context, &progress).await;
                    event.note(result, progress.now);
                    due.extend(event.review_due(progress.now).map(|since| (since, event)));
                }
            }
            // A running sale comes before the backlog.
            due.sort_by_key(|(since, _)| Reverse(*since));
            for (_, event) in due.into_iter().take(REVIEWS_PER_PASS_MAX) {
                let result = event.review(context, progress.now).await;
                event.note(result, progress.now);
            }
            Ok(())
        })
    }

    fn follow(&mut self, catalogue: &Catalogue) {
        if self.revision.replace(catalogue.revision()) == Some(catalogue.revision()) {
            return;
        }
        self.events.retain(|id, _| catalogue.event(*id).is_some());
        for record in catalogue.events() {
            let id = record.plan.event;
            match self.events.get_mut(&id) {
                Some(known) if Arc::ptr_eq(known.record(), record) => {}
                Some(known) => known.set_record(catalogue, record),
                None => drop(self.events.insert(id, WatchedEvent::new(catalogue, record))),
            }
        }
    }
}
