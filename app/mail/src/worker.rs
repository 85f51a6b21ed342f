//! Sends the mails of a source: reads from the replicated state which are due, sends them, and records which are finished.
//!
//! Runs on a leader. It keeps no state that matters, so a new leader simply starts one.

use std::collections::{HashMap, VecDeque};
use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use tokio::time::{Instant, sleep_until};

use crate::gate::{Gate, pause};
use crate::metrics::DueMetrics;
use crate::{Lane, MailAnswer, MailMetrics, MailSource, MailTransport, NoMessage, Obstacle};

/// Longest pause before a mail is tried again that would meet the same obstacle as all others.
const PAUSE_MAX: Duration = Duration::from_secs(60);
/// The same for a mail with an obstacle of its own, which may last for days.
const OWN_PAUSE_MAX: Duration = Duration::from_secs(3_600);
/// Longest time between two looks at the mails, after which the metrics are correct again.
const LOOK_EVERY: Duration = Duration::from_secs(15);
/// Results in one command.
const RECORDED_MAX: usize = 1_000;
/// Pause after results could not be recorded.
const RECORD_PAUSE: Duration = Duration::from_secs(1);

/// What this worker has done about a mail so far.
enum Progress {
    Sending {
        tries: u32,
    },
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

/// Runs until it is dropped. `origin` makes the ids of mails unique among clusters. Workers with the same `transport` share a
/// `gate`.
pub async fn serve_mails<S: MailSource>(
    source: S,
    transport: Arc<dyn MailTransport>,
    gate: Arc<Gate>,
    origin: String,
    metrics: MailMetrics,
) {
    let (source, transport, gate) = (&source, &*transport, &*gate);
    // The organizer's page shows how far an announcement is.
    let due_metrics = (S::LANE != Lane::Bulk).then(|| DueMetrics {
        metrics: &metrics,
        group: source.group(),
        lane: S::LANE,
    });
    // More than can be sent, so that the lane does not lose a turn between two looks at the source.
    let (sending_min, sending_max) = (gate.limits.connections + 1, gate.limits.connections * 2);
    let mut progress: HashMap<S::Id, Progress> = HashMap::new();
    let mut sending = FuturesUnordered::new();
    let mut finished: VecDeque<(S::Id, bool)> = VecDeque::new();
    // At most one command.
    let mut recording = FuturesUnordered::new();
    let mut look_at_all = Instant::now();
    loop {
        let now = Instant::now();
        // Mails that wait for a repetition can be many, so they are seldom compared with the state.
        let looks_at_all = now >= look_at_all;
        if looks_at_all {
            look_at_all = now + LOOK_EVERY;
        }
        progress.retain(|id, known| match known {
            Progress::Sending { .. } | Progress::Finished => true,
            Progress::Waiting { .. } if !looks_at_all => true,
            Progress::Waiting { .. } | Progress::Recorded => source.is_due(id),
        });
        if recording.is_empty() && !finished.is_empty() {
            let results = finished.drain(..finished.len().min(RECORDED_MAX));
            recording.push(record(source, results.collect()));
        }
        let is_wanted = |id: &S::Id| match progress.get(id) {
            None => true,
            Some(Progress::Waiting { until, .. }) => *until <= now,
            Some(_) => false,
        };
        let wanted = match sending.len() <= sending_min {
            true => sending_max - sending.len(),
            false => 0,
        };
        let due = source.due(wanted, &is_wanted);
        let blocked = |obstacle| match gate.obstacle() {
            Some(closed) if closed == obstacle => due.waiting,
            Some(_) => 0,
            None => {
                let met = progress.values().filter_map(Progress::obstacle);
                met.filter(|met| *met == obstacle).count()
            }
        };
        if let Some(metrics) = &due_metrics {
            metrics.set(Some((due.waiting, Obstacle::ALL.map(blocked))));
        }
        for id in due.ids {
            let tries = match progress.get(&id) {
                Some(Progress::Waiting { tries, .. }) => tries + 1,
                _ => 1,
            };
            progress.insert(id, Progress::Sending { tries });
            sending.push(send(source, transport, gate, &origin, id).map(move |it| (id, it)));
        }
        // Those whose pause has ended wait for one of the others, not for a time.
        let waiting = progress.values().filter_map(|known| match known {
            Progress::Waiting { until, .. } if *until > now => Some(*until),
            _ => None,
        });
        let wake = waiting.min().unwrap_or(now + LOOK_EVERY);
        tokio::select! {
            biased;
            Some((results, is_recorded)) = recording.next(), if !recording.is_empty() => {
                for (id, is_sent) in results {
                    // A part of the results may be in the log after an error.
                    match is_recorded || !source.is_due(&id) {
                        true => _ = progress.insert(id, Progress::Recorded),
                        false => finished.push_back((id, is_sent)),
                    }
                }
            }
            Some(answered) = sending.next(), if !sending.is_empty() => {
                // What has been answered meanwhile is recorded with the same command.
                let mut next = Some(answered);
                while let Some((id, attempt)) = next {
                    let tries = match progress.remove(&id) {
                        Some(Progress::Sending { tries }) => tries,
                        _ => 1,
                    };
                    let known = after(&id, tries, &attempt, &metrics);
                    if matches!(known, Some(Progress::Finished)) {
                        finished.push_back((id, attempt == Attempt::Answered(MailAnswer::Sent)));
                    }
                    progress.extend(known.map(|known| (id, known)));
                    next = sending.next().now_or_never().flatten();
                }
            }
            () = source.changed(due.applied), if sending.len() <= sending_min => {}
            () = sleep_until(wake.min(now + LOOK_EVERY)) => {}
        }
    }
}

/// The result of one try.
#[derive(PartialEq)]
enum Attempt {
    Answered(MailAnswer),
    NotWanted,
    /// The mail was deleted or replaced while it waited for its turn.
    NotDue,
}

async fn send<S: MailSource>(
    source: &S,
    transport: &dyn MailTransport,
    gate: &Gate,
    origin: &str,
    id: S::Id,
) -> Attempt {
    let mut pass = gate.pass(S::LANE).await;
    if !source.is_due(&id) {
        return Attempt::NotDue;
    }
    let name = format!("{}.{origin}", source.name(&id));
    Attempt::Answered(match source.message(id).await {
        Ok(message) => {
            pass.begin_sending();
            let answer = transport.send(&name, &message).await;
            pass.report(&answer);
            answer
        }
        Err(NoMessage::Never(reason)) => MailAnswer::Undeliverable { reason },
        Err(NoMessage::NotWanted) => return Attempt::NotWanted,
        Err(NoMessage::NotNow(reason)) => MailAnswer::Later {
            obstacle: Obstacle::Unwritten,
            reason,
        },
    })
}

/// Returns the results, and whether all of them are in the log.
async fn record<S: MailSource>(
    source: &S,
    results: Vec<(S::Id, bool)>,
) -> (Vec<(S::Id, bool)>, bool) {
    let Err(error) = source.record(results.clone()).await else {
        return (results, true);
    };
    // They are proposed again. If another node leads by then, it sends the mails once more.
    tracing::debug!(%error, "sent mails could not be recorded");
    tokio::time::sleep(RECORD_PAUSE).await;
    (results, false)
}

/// What is next for a mail after a try; `None` if it is forgotten.
fn after(
    id: &impl Debug,
    tries: u32,
    attempt: &Attempt,
    metrics: &MailMetrics,
) -> Option<Progress> {
    let finished = Some(Progress::Finished);
    let answer = match attempt {
        Attempt::Answered(answer) => answer,
        Attempt::NotWanted => return finished,
        Attempt::NotDue => return None,
    };
    match answer {
        MailAnswer::Sent => {
            metrics.count("sent");
            finished
        }
        MailAnswer::Undeliverable { reason } => {
            metrics.count("refused");
            tracing::warn!(mail = ?id, reason, "a mail cannot be delivered");
            finished
        }
        MailAnswer::Later { obstacle, reason } => {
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
            let max = match obstacle.concerns_all() {
                true => PAUSE_MAX,
                false => OWN_PAUSE_MAX,
            };
            let until = Instant::now() + pause(tries, max);
            Some(Progress::Waiting {
                tries,
                until,
                obstacle,
            })
        }
    }
}
