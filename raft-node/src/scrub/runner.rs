//! The scrubber's task: chooses the next file, keeps the rate, and stores the progress.
//!
//! The kind is chosen anew for every file, so a pass over the archive that takes days does not delay the daily ones.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use super::progress::{self, Progress};
use super::{Kind, Shared, Source, Totals, on_io_thread};
use crate::context::NodeContext;

/// No pass begins earlier after a start, unless it is requested: the node has to catch up first.
const START_DELAY: Duration = Duration::from_secs(60);
/// Time after which a failed check, repair or listing is repeated.
const RETRY_INTERVAL: Duration = Duration::from_secs(600);
/// A restart loses at most so much of a pass.
const STORE_INTERVAL: Duration = Duration::from_secs(30);
const IDLE_INTERVAL: Duration = Duration::from_millis(500);
/// A smaller file counts as this size, because it costs a seek.
const FILE_BYTES_MIN: u64 = 64 << 10;

pub(super) struct Runner {
    context: Arc<NodeContext>,
    shared: Arc<Shared>,
}

/// The remaining work for one kind. Times are monotonic.
struct Work {
    kind: Kind,
    source: Arc<dyn Source>,
    /// The rest of the running pass, sorted; `None` before its files are listed.
    queue: Option<VecDeque<String>>,
    paused_until: Duration,
    retries: Vec<String>,
    retry_at: Duration,
}

impl Runner {
    pub(super) fn new(context: Arc<NodeContext>, shared: Arc<Shared>) -> Self {
        Self { context, shared }
    }

    /// Runs until the node stops.
    pub(super) async fn run(self, sources: BTreeMap<Kind, Arc<dyn Source>>) {
        self.load().await;
        let mut stored_at = self.now();
        let all = sources.into_iter().map(|(kind, source)| Work {
            kind,
            source,
            queue: None,
            paused_until: stored_at + START_DELAY,
            retries: Vec::new(),
            retry_at: Duration::ZERO,
        });
        let mut all: Vec<Work> = all.collect();
        let mut is_changed = false;
        while !self.is_stopping() {
            self.take_request(&mut all);
            let mut read = None;
            for work in &mut all {
                read = self.step(work).await;
                if read.is_some() {
                    break;
                }
            }
            is_changed |= read.is_some();
            if is_changed && (read.is_none() || self.now() >= stored_at + STORE_INTERVAL) {
                self.store().await;
                (is_changed, stored_at) = (false, self.now());
            }
            tokio::time::sleep(read.map_or(IDLE_INTERVAL, |bytes| self.pause(bytes))).await;
        }
    }

    fn take_request(&self, all: &mut [Work]) {
        let mut state = self.shared.state();
        if !std::mem::take(&mut state.is_requested) {
            return;
        }
        for (progress, _) in state.kinds.values_mut() {
            progress.begin();
        }
        for work in all {
            (work.queue, work.paused_until) = (None, Duration::ZERO);
            work.retry_at = Duration::ZERO;
        }
    }

    /// Does the next step for a kind, and returns the number of bytes read; `None` if nothing is due.
    async fn step(&self, work: &mut Work) -> Option<u64> {
        let (kind, now) = (work.kind, self.now());
        if now < work.paused_until {
            return None;
        }
        if work.retries.is_empty() && work.retry_at <= now {
            work.retries = self.change(kind, |it, _| it.unrepaired.keys().cloned().collect());
            work.retry_at = now + RETRY_INTERVAL;
        }
        if let Some(name) = work.retries.pop() {
            return Some(self.check(kind, &*work.source, &name).await);
        }
        let now_ms = self.shared.clock.now_ms();
        let interval_ms = self.shared.options.interval_ms(kind);
        let cursor = self.change(kind, |progress, _| {
            if !progress.is_running() && progress.is_due(now_ms, interval_ms) {
                progress.begin();
            }
            progress.cursor.clone()
        })?;
        let Some(queue) = &mut work.queue else {
            self.list(work, &cursor).await;
            return Some(0);
        };
        let Some(name) = queue.pop_front() else {
            work.queue = None;
            self.change(kind, |progress, _| {
                (progress.cursor, progress.finished_ms) = (None, Some(now_ms));
                let (kind, files, bytes) = (kind.name(), progress.files, progress.bytes);
                tracing::debug!(kind, files, bytes, "a scrub has finished");
            });
            return Some(0);
        };
        let bytes = self.check(kind, &*work.source, &name).await;
        self.change(kind, |progress, _| {
            progress.cursor = Some(name);
            progress.files += 1;
            progress.bytes += bytes;
        });
        Some(bytes)
    }

    async fn list(&self, work: &mut Work, cursor: &str) {
        match work.source.list().await {
            Ok(mut names) => {
                names.retain(|name| name.as_str() > cursor);
                names.sort_unstable();
                work.queue = Some(names.into());
            }
            Err(_) if self.is_stopping() => {}
            Err(error) => {
                tracing::warn!(kind = work.kind.name(), %error, "cannot list the files to scrub");
                work.paused_until = self.now() + RETRY_INTERVAL;
                self.change(work.kind, |progress, _| {
                    (progress.cursor, progress.error) = (None, Some(error.to_string()));
                });
            }
        }
    }

    /// Checks a file and records the findings. Returns the number of bytes read.
    async fn check(&self, kind: Kind, source: &dyn Source, file: &str) -> u64 {
        let checked = source.check(file).await;
        let (name, is_damaged) = (kind.name(), checked.damaged > 0);
        match &checked.error {
            // Nothing is stored any more, so the next start repeats the check.
            Some(_) if self.is_stopping() => return 0,
            Some(error) if is_damaged => {
                tracing::error!(kind = name, file, error, "a damaged file was not repaired");
            }
            Some(error) => tracing::warn!(kind = name, file, error, "a file was not verified"),
            None if is_damaged => tracing::warn!(kind = name, file, "a damaged file was repaired"),
            None => {}
        }
        self.change(kind, |progress, totals| {
            totals.damaged += progress.record(file, &checked);
            totals.bytes += checked.bytes;
        });
        checked.bytes
    }

    async fn load(&self) {
        let platform = &self.context.platform;
        let disk = platform.disk.clone();
        match on_io_thread(platform, async move { progress::load(&*disk).await }).await {
            Ok(mut stored) => {
                for (kind, (progress, _)) in &mut self.shared.state().kinds {
                    if let Some(found) = stored.remove(kind.name()) {
                        *progress = found;
                    }
                }
            }
            Err(error) => {
                tracing::warn!(%error, "the file `scrub` is unreadable: passes begin again")
            }
        }
    }

    async fn store(&self) {
        // The directory may belong to the next process already.
        if self.is_stopping() {
            return;
        }
        let mut kinds = BTreeMap::new();
        for (kind, (progress, _)) in &self.shared.state().kinds {
            kinds.insert(kind.name().to_owned(), progress.clone());
        }
        let platform = &self.context.platform;
        let disk = platform.disk.clone();
        let stored = on_io_thread(platform, async move { progress::store(&*disk, kinds).await });
        if let Err(error) = stored.await {
            tracing::warn!(%error, "cannot store the progress of the scrub");
        }
    }

    fn change<T>(&self, kind: Kind, change: impl FnOnce(&mut Progress, &mut Totals) -> T) -> T {
        let mut state = self.shared.state();
        let entry = state.kinds.get_mut(&kind);
        let (progress, totals) = entry.expect("every kind with a source has an entry");
        change(progress, totals)
    }

    fn pause(&self, bytes: u64) -> Duration {
        let micros = bytes.max(FILE_BYTES_MIN).saturating_mul(1_000_000);
        Duration::from_micros(micros / self.shared.options.bytes_per_s.max(1))
    }

    fn now(&self) -> Duration {
        self.shared.clock.monotonic()
    }

    fn is_stopping(&self) -> bool {
        self.context.stopping.load(Ordering::Relaxed)
    }
}
