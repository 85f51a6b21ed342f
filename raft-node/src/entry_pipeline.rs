//! Limits and paces the entries that a leader has in flight (ADR 0007).
//!
//! On a fast network there is one: commands that arrive meanwhile share the next entry, and few large entries cost all
//! replicas less. On a slow one they would wait for a second round trip, so entries overlap, evenly spaced. The
//! *shortest* recent commit tells the two apart, because load makes most commits slow, and more entries would make that
//! worse.

use std::time::Duration;

use tokio::time::{Instant, timeout};

use crate::watch;

/// The shortest commit is that of the present and the previous period.
const PERIOD: Duration = Duration::from_secs(60);

/// The entries in flight of one leader in one term.
pub(crate) struct EntryPipeline {
    publisher: watch::Sender<State>,
    state: watch::Receiver<State>,
    entries_max: u32,
    spacing_min: Duration,
    newest_at: Instant,
}

#[derive(Clone, Copy)]
struct State {
    in_flight: u32,
    /// In the previous period, and in the present one.
    shortest_commits: [Option<Duration>; 2],
    period_ends_at: Instant,
}

impl State {
    fn record_commit(&mut self, took: Duration, now: Instant) {
        let [previous, present] = &mut self.shortest_commits;
        if now >= self.period_ends_at {
            (*previous, self.period_ends_at) = (present.take(), now + PERIOD);
        }
        *present = Some(present.map_or(took, |shortest| shortest.min(took)));
    }

    /// The number of entries that may be in flight, and the time between the starts of two.
    fn pace(&self, entries_max: u32, spacing_min: Duration) -> (u32, Duration) {
        if spacing_min.is_zero() {
            return (entries_max, Duration::ZERO);
        }
        let commits = self.shortest_commits.into_iter().flatten();
        let shortest = commits.min().unwrap_or_default();
        let fitting = (shortest.as_micros() / spacing_min.as_micros()).min(entries_max.into());
        let entries = (fitting as u32).max(1);
        (entries, shortest / entries)
    }
}

/// An entry is in flight until this is dropped.
pub(crate) struct Slot {
    publisher: watch::Sender<State>,
    started_at: Instant,
    /// Refusals are immediate, and say nothing about the network.
    is_committed: bool,
}

impl Slot {
    pub(crate) fn finish(mut self, is_committed: bool) {
        self.is_committed = is_committed;
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        self.publisher.publish_if(|state| {
            state.in_flight -= 1;
            if self.is_committed {
                let now = Instant::now();
                state.record_commit(now - self.started_at, now);
            }
            true
        });
    }
}

impl EntryPipeline {
    /// With a `spacing_min` of zero, `entries_max` entries may be in flight on any network.
    pub(crate) fn new(entries_max: usize, spacing_min: Duration) -> Self {
        let now = Instant::now();
        let (publisher, state) = watch::channel(State {
            in_flight: 0,
            shortest_commits: [None; 2],
            period_ends_at: now + PERIOD,
        });
        Self {
            publisher,
            state,
            entries_max: u32::try_from(entries_max).unwrap_or(u32::MAX),
            spacing_min,
            newest_at: now,
        }
    }

    /// Returns when the next entry may be proposed.
    pub(crate) async fn ready(&mut self) {
        let pace = |state: &State| state.pace(self.entries_max, self.spacing_min);
        let state = self.state.eventually(|it| it.in_flight < pace(it).0).await;
        let (_, spacing) = pace(&state);
        if state.in_flight > 0 && !spacing.is_zero() {
            let drained = self.state.eventually(|it| it.in_flight == 0);
            let rest = spacing.saturating_sub(self.newest_at.elapsed());
            // Either ends the wait.
            let (Ok(_) | Err(_)) = timeout(rest, drained).await;
        }
    }

    /// Counts an entry that is proposed now.
    pub(crate) fn start(&mut self) -> Slot {
        self.newest_at = Instant::now();
        self.publisher.publish_if(|state| {
            state.in_flight += 1;
            // Only this pipeline waits for the state.
            false
        });
        Slot {
            publisher: self.publisher.clone(),
            started_at: self.newest_at,
            is_committed: false,
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    const SPACING: Duration = Duration::from_millis(4);

    fn record(pipeline: &EntryPipeline, took_ms: u64, at: Instant) {
        pipeline.publisher.publish_if(|state| {
            state.record_commit(Duration::from_millis(took_ms), at);
            true
        });
    }

    fn pace_ms(pipeline: &EntryPipeline) -> (u32, u128) {
        let (entries, spacing) = pipeline.state.borrow().pace(8, SPACING);
        (entries, spacing.as_millis())
    }

    #[tokio::test]
    async fn entries_overlap_only_if_every_recent_commit_was_slow() {
        let (pipeline, now) = (EntryPipeline::new(8, SPACING), Instant::now());
        assert_eq!(pace_ms(&pipeline).0, 1, "nothing is known yet");
        for (took_ms, pace) in [(160, (8, 20)), (30, (7, 4)), (500, (7, 4)), (7, (1, 7))] {
            record(&pipeline, took_ms, now);
            assert_eq!(pace_ms(&pipeline), pace, "after {took_ms} ms");
        }
        record(&pipeline, 30, now + PERIOD);
        assert_eq!(pace_ms(&pipeline).0, 1, "the previous period counts");
        record(&pipeline, 30, now + 2 * PERIOD);
        assert_eq!(pace_ms(&pipeline), (7, 4));
    }

    #[tokio::test]
    async fn the_next_entry_waits_for_a_free_slot_and_for_its_spacing() {
        let hour = Duration::from_secs(3_600);
        let mut pipeline = EntryPipeline::new(2, hour);
        let first = pipeline.start();
        assert!(pipeline.ready().now_or_never().is_none(), "one at a time");
        first.finish(false);
        assert_eq!(pipeline.state.borrow().shortest_commits, [None; 2]);

        record(&pipeline, 2 * 3_600_000, Instant::now());
        let first = pipeline.start();
        assert!(pipeline.ready().now_or_never().is_none(), "too early");
        drop(first);
        assert!(pipeline.ready().now_or_never().is_some(), "none in flight");

        let mut pipeline = EntryPipeline::new(2, SPACING);
        record(&pipeline, 30, Instant::now());
        let _first = pipeline.start();
        pipeline.ready().await;
        let second = pipeline.start();
        tokio::time::sleep(Duration::from_millis(20)).await;
        assert!(pipeline.ready().now_or_never().is_none(), "two at most");
        drop(second);
        pipeline.ready().await;
    }
}
