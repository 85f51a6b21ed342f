//! Sends the mails of a source: reads from the replicated state which are due, sends them, and records which are
//! finished.
//!
//! Runs on a leader. It keeps no state that matters, so a new leader simply starts one.

use std::collections::{HashMap, VecDeque};
use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;
use std::time::Duration;

use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use tokio::sync::RwLockReadGuard;
use tokio::time::{Instant, sleep_until};

use crate::gate::{Gate, pause};
use crate::metrics::DueMetrics;
use crate::retries::Retries;
use crate::{Lane, MailAnswer, MailMetrics, MailSource, MailTransport, NoMessage, Obstacle};

/// Longest pause before a mail is tried again that would meet the same obstacle as all others.
const PAUSE_MAX: Duration = Duration::from_secs(60);
/// A search for new mails holds the state's lock while it skips the retries, so it is followed by a pause of 1 ms for
/// this many.
const SKIPPED_PER_MS: usize = 200;
/// Longest time between two looks at the mails, after which the metrics are correct again.
const LOOK_EVERY: Duration = Duration::from_secs(15);
/// Results in one command.
const RECORDED_MAX: usize = 1_000;
/// Time between two commands with results. No buyer waits for them, and each log entry costs every replica a sync.
const RECORD_SPACING: Duration = Duration::from_millis(250);
/// This many results are recorded without that pause. Until then their mails count as waiting, and after a crash a new
/// leader would send them again.
const DEFERRED_MAX: usize = 16;
/// Pause after results could not be recorded.
const RECORD_PAUSE: Duration = Duration::from_secs(1);

/// What this worker has done about a mail that is not in its [`Retries`].
enum Progress {
    Sending,
    /// It has met an obstacle that concerns all mails.
    Waiting {
        tries: u32,
        until: Instant,
        obstacle: Obstacle,
    },
    /// Sent, or certainly undeliverable, and not yet in the log.
    Finished,
    /// Finished according to the log, but the local replica may still have the mail.
    Recorded,
}

impl Progress {
    fn obstacle(&self) -> Option<Obstacle> {
        match self {
            Self::Waiting { obstacle, .. } => Some(*obstacle),
            _ => None,
        }
    }
}

/// One try of a mail.
#[derive(Clone, Copy)]
struct Try<Id> {
    id: Id,
    /// Counts from 1. For a retry, it counts from the mail's first failure of its own.
    number: u32,
    is_retry: bool,
}

/// Runs until it is dropped. `origin` makes the ids of mails unique among clusters. Workers with the same `transport`
/// share a `gate`.
pub async fn serve_mails<S: MailSource>(
    source: S,
    transport: Arc<dyn MailTransport>,
    gate: Arc<Gate>,
    origin: String,
    metrics: MailMetrics,
) {
    let (source, transport, gate) = (&source, &*transport, &*gate);
    // The organizer's page shows how far an announcement is.
    let due_metrics = (!matches!(S::LANE, Lane::Bulk | Lane::Reminders)).then(|| DueMetrics {
        metrics: &metrics,
        group: source.group(),
        lane: S::LANE,
    });
    // More than can be sent, so that the lane does not lose a turn between two looks at the source.
    let (sending_min, sending_max) = (gate.limits.connections + 1, gate.limits.connections * 2);
    let mut progress: HashMap<S::Id, Progress> = HashMap::new();
    let mut retries: Retries<S::Id> = Retries::new();
    let mut sending = FuturesUnordered::new();
    // The retries in `sending`. They are counted separately, so that they never take the place of a first try.
    let mut retrying: usize = 0;
    let mut finished: VecDeque<(S::Id, bool)> = VecDeque::new();
    // At most one command.
    let mut recording = FuturesUnordered::new();
    // Delays a stop while `finished` or `recording` has results.
    let mut unrecorded: Option<RwLockReadGuard<'_, ()>> = None;
    let mut next_record = Instant::now();
    let mut look_at_all = Instant::now();
    let mut next_search = Instant::now();
    loop {
        let now = Instant::now();
        // Mails that wait for a repetition can be many, so they are seldom compared with the state.
        let looks_at_all = now >= look_at_all;
        if looks_at_all {
            look_at_all = now + LOOK_EVERY;
            retries.retain(|id| source.is_due(id));
        }
        progress.retain(|id, known| match known {
            Progress::Sending | Progress::Finished => true,
            Progress::Waiting { .. } if !looks_at_all => true,
            Progress::Waiting { .. } | Progress::Recorded => source.is_due(id),
        });
        let may_record = now >= next_record || finished.len() >= DEFERRED_MAX;
        if may_record && recording.is_empty() && !finished.is_empty() {
            next_record = now + RECORD_SPACING;
            let results = finished.drain(..finished.len().min(RECORDED_MAX));
            recording.push(record(source, results.collect()));
        }
        unrecorded = unrecorded.filter(|_| !finished.is_empty() || !recording.is_empty());
        let is_wanted = |id: &S::Id| match progress.get(id) {
            None => !retries.contains(id),
            Some(Progress::Waiting { until, .. }) => *until <= now,
            Some(_) => false,
        };
        let (mut wanted, is_pausing) = (0, now < next_search);
        if !is_pausing && sending.len() - retrying <= sending_min {
            wanted = sending_max - (sending.len() - retrying);
            next_search = now + Duration::from_millis((retries.count() / SKIPPED_PER_MS) as u64);
        }
        let due = source.due(wanted, &is_wanted);
        source.note_postponed(retries.count_with(Obstacle::Recipient));
        if let Some(metrics) = &due_metrics {
            let blocked = |obstacle| match gate.obstacle() {
                Some(closed) if closed == obstacle => due.waiting,
                Some(_) => 0,
                None => {
                    let met = progress.values().filter_map(Progress::obstacle);
                    met.filter(|met| *met == obstacle).count() + blocked_retries(&retries, obstacle, gate.is_refusing())
                }
            };
            metrics.set(Some((due.waiting, Obstacle::ALL.map(blocked))));
        }
        for id in due.ids {
            let number = match progress.insert(id, Progress::Sending) {
                Some(Progress::Waiting { tries, .. }) => tries + 1,
                _ => 1,
            };
            let tried = Try {
                id,
                number,
                is_retry: false,
            };
            sending.push(send(source, transport, gate, &origin, tried));
        }
        while retrying < gate.limits.for_retries() {
            let Some((id, failures)) = retries.take(now) else {
                break;
            };
            retrying += 1;
            let tried = Try {
                id,
                number: failures + 1,
                is_retry: true,
            };
            sending.push(send(source, transport, gate, &origin, tried));
        }
        // Those whose pause has ended wait for one of the others, not for a time.
        let waiting = progress.values().filter_map(|known| match known {
            Progress::Waiting { until, .. } => Some(*until),
            _ => None,
        });
        let ends = waiting
            .chain(retries.next_at())
            .chain((!finished.is_empty()).then_some(next_record))
            .chain(is_pausing.then_some(next_search));
        let wake = ends.filter(|end| *end > now).fold(now + LOOK_EVERY, Instant::min);
        tokio::select! {
            biased;
            Some((results, is_recorded)) = recording.next(), if !recording.is_empty() => {
                for (id, is_sent) in results {
                    // A part of the results may be in the log after an error.
                    if is_recorded || !source.is_due(&id) {
                        _ = progress.insert(id, Progress::Recorded);
                    } else {
                        finished.push_back((id, is_sent));
                    }
                }
            }
            Some(answered) = sending.next(), if !sending.is_empty() => {
                // What has been answered meanwhile is recorded with the same command.
                let mut next = Some(answered);
                while let Some((tried, attempt, guard)) = next {
                    unrecorded = Some(guard);
                    let Try { id, number, is_retry } = tried;
                    retrying -= usize::from(is_retry);
                    progress.remove(&id);
                    retries.remove(&id);
                    match after(&id, number, &attempt, &metrics) {
                        Next::Forget => {}
                        Next::Finish => {
                            progress.insert(id, Progress::Finished);
                            finished.push_back((id, attempt == Attempt::Answered(MailAnswer::Sent)));
                        }
                        Next::WaitForServer(obstacle) if !is_retry => {
                            let until = Instant::now() + pause(number, PAUSE_MAX);
                            progress.insert(id, Progress::Waiting { tries: number, until, obstacle });
                        }
                        Next::WaitForServer(obstacle) | Next::Retry(obstacle) => {
                            let failures = if is_retry { number } else { 1 };
                            retries.add(id, failures, obstacle, Instant::now());
                        }
                    }
                    next = sending.next().now_or_never().flatten();
                }
                metrics.set_refused_in_a_row(gate.refused_mails());
                for id in evict_excess(source, &mut retries, &metrics) {
                    progress.insert(id, Progress::Finished);
                    finished.push_back((id, false));
                }
            }
            () = source.changed(due.applied), if !is_pausing && sending.len() - retrying <= sending_min => {}
            () = sleep_until(wake) => {}
        }
    }
}

/// Removes the retries beyond [`MailSource::retries_max`], and returns those that have to be recorded as undeliverable.
fn evict_excess<S: MailSource>(source: &S, retries: &mut Retries<S::Id>, metrics: &MailMetrics) -> Vec<S::Id> {
    let excess = match retries.count() {
        0 => 0,
        count => count.saturating_sub(source.retries_max()),
    };
    let evicted = std::iter::from_fn(|| retries.evict()).take(excess);
    let evicted: Vec<S::Id> = evicted.filter(|id| source.is_due(id)).collect();
    for id in &evicted {
        metrics.count("refused");
        tracing::warn!(mail = ?id, "a refused mail is given up, because too many wait for a retry");
    }
    evicted
}

/// The retries that the metrics count under `cause`. A reply that blames the server or the account raises an urgent
/// alert, so it is believed only while the server `is_refusing` all mails, and counts as [`Obstacle::Refused`]
/// otherwise.
fn blocked_retries<Id: Copy + Eq + Hash>(retries: &Retries<Id>, cause: Obstacle, is_refusing: bool) -> usize {
    let cause_of = |met: Obstacle| {
        if met.concerns_all() && !is_refusing {
            Obstacle::Refused
        } else {
            met
        }
    };
    let counted = Obstacle::ALL.into_iter().filter(|met| cause_of(*met) == cause);
    counted.map(|met| retries.count_with(met)).sum()
}

/// The result of one try.
#[derive(PartialEq)]
enum Attempt {
    Answered(MailAnswer),
    NotWanted,
    /// The mail was deleted or replaced while it waited for its turn.
    NotDue,
}

/// The guard is that of [`Gate::delay_stop`].
async fn send<'a, S: MailSource>(
    source: &S,
    transport: &dyn MailTransport,
    gate: &'a Gate,
    origin: &str,
    tried: Try<S::Id>,
) -> (Try<S::Id>, Attempt, RwLockReadGuard<'a, ()>) {
    let mut pass = if tried.is_retry {
        gate.pass_again(S::LANE).await
    } else {
        gate.pass(S::LANE).await
    };
    let guard = gate.delay_stop().await;
    if !source.is_due(&tried.id) {
        return (tried, Attempt::NotDue, guard);
    }
    let name = format!("{}.{origin}", source.name(&tried.id));
    let answer = match source.message(tried.id).await {
        Ok(message) => {
            pass.begin_sending();
            let answer = if tried.is_retry {
                transport.send(&name, &message).await
            } else {
                transport.send_first(&name, &message).await
            };
            pass.report(&answer);
            answer
        }
        Err(NoMessage::Never(reason)) => MailAnswer::Undeliverable { reason },
        Err(NoMessage::NotWanted) => return (tried, Attempt::NotWanted, guard),
        Err(NoMessage::NotNow(reason)) => MailAnswer::Later {
            obstacle: Obstacle::Unwritten,
            reason,
        },
    };
    (tried, Attempt::Answered(answer), guard)
}

/// Returns the results, and whether all of them are in the log.
async fn record<S: MailSource>(source: &S, results: Vec<(S::Id, bool)>) -> (Vec<(S::Id, bool)>, bool) {
    let Err(error) = source.record(results.clone()).await else {
        return (results, true);
    };
    // They are proposed again. If another node leads by then, it sends the mails once more.
    tracing::debug!(%error, "sent mails could not be recorded");
    tokio::time::sleep(RECORD_PAUSE).await;
    (results, false)
}

/// The next step for a mail after a try.
enum Next {
    Forget,
    Finish,
    /// Every other mail would meet the obstacle too.
    WaitForServer(Obstacle),
    /// The obstacle may be the mail's own.
    Retry(Obstacle),
}

/// Counts and logs a try.
fn after(id: &impl Debug, tries: u32, attempt: &Attempt, metrics: &MailMetrics) -> Next {
    let answer = match attempt {
        Attempt::Answered(answer) => answer,
        Attempt::NotWanted => return Next::Finish,
        Attempt::NotDue => return Next::Forget,
    };
    match answer {
        MailAnswer::Sent => {
            metrics.count("sent");
            Next::Finish
        }
        MailAnswer::Undeliverable { reason } => {
            metrics.count("refused");
            tracing::warn!(mail = ?id, reason, "a mail cannot be delivered");
            Next::Finish
        }
        MailAnswer::Later { obstacle, reason } | MailAnswer::Refused { obstacle, reason } => {
            metrics.count("later");
            let (obstacle, cause) = (*obstacle, obstacle.name());
            match obstacle {
                Obstacle::Recipient | Obstacle::Connection => {
                    tracing::warn!(mail = ?id, tries, cause, reason, "a mail could not be sent yet");
                }
                _ => {
                    let what = "a mail was not accepted and stays due; try `usher mail check`";
                    tracing::error!(mail = ?id, tries, cause, reason, "{what}");
                }
            }
            if matches!(answer, MailAnswer::Later { .. }) && obstacle.concerns_all() {
                Next::WaitForServer(obstacle)
            } else {
                Next::Retry(obstacle)
            }
        }
    }
}
