//! The scrubber: reads a running node's files back, and repairs damaged ones (ADR 0097).
//!
//! Without it, damage would be found at the next start, when the other nodes may be damaged too. Each [`Kind`] of
//! file has its own passes. One file is read at a time, followed by a pause that keeps the average rate. The position
//! of each pass is stored, so that restarts do not keep it from finishing.

mod progress;
mod runner;
mod sources;

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use futures::future::BoxFuture;

pub use self::progress::Progress;
use self::runner::Runner;
use crate::node::Node;
use crate::platform::{Clock, Platform};
use crate::tasks::Task;

/// Kinds of files, in the order of their priority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Log,
    Snapshot,
    /// The identity file, the admission file, and the record of each feed's first fact.
    Metadata,
    Feed,
    Archive,
    Document,
    /// Has no source in this crate.
    ArchiveIndex,
}

impl Kind {
    /// The name in metrics and reports. Persisted.
    pub fn name(self) -> &'static str {
        match self {
            Self::Log => "log",
            Self::Snapshot => "snapshot",
            Self::Metadata => "metadata",
            Self::Feed => "feed",
            Self::Archive => "archive",
            Self::Document => "document",
            Self::ArchiveIndex => "archive_index",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct ScrubOptions {
    /// Average rate of reading.
    pub bytes_per_s: u64,
    /// Time between two passes over the files that a start needs.
    pub state_interval_ms: u64,
    /// Time between two passes over all other files.
    pub history_interval_ms: u64,
}

impl ScrubOptions {
    fn interval_ms(&self, kind: Kind) -> u64 {
        match kind {
            Kind::Log | Kind::Snapshot | Kind::Metadata => self.state_interval_ms,
            _ => self.history_interval_ms,
        }
    }
}

/// The files of one kind.
pub trait Source: Send + Sync {
    /// Names of the files, in any order. They stay the same over restarts.
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>>;

    /// Reads a file back, and repairs it if it is damaged. A file that is no longer needed counts as intact.
    fn check<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Checked>;
}

/// The result of [`Source::check`].
#[derive(Clone, Debug, Default)]
pub struct Checked {
    pub bytes: u64,
    /// Number of damaged files that were found, repaired or not.
    pub damaged: u64,
    /// Why the file could not be checked or repaired. The check is then repeated.
    pub error: Option<String>,
}

/// The state of one kind's passes.
#[derive(Clone, Debug)]
pub struct ScrubStatus {
    pub kind: Kind,
    pub progress: Progress,
    /// Whether a pass is running or requested.
    pub is_running: bool,
    /// By how much the time without a finished pass exceeds two intervals.
    pub overdue_ms: u64,
    pub totals: Totals,
}

/// Counters since the node started.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    pub bytes: u64,
    pub damaged: u64,
}

/// Scrubs a node until it is dropped or the node stops.
pub struct Scrubber {
    shared: Arc<Shared>,
    _task: Task,
}

struct Shared {
    options: ScrubOptions,
    clock: Arc<dyn Clock>,
    state: Mutex<State>,
}

struct State {
    kinds: BTreeMap<Kind, (Progress, Totals)>,
    is_requested: bool,
}

impl Scrubber {
    /// Scrubs the node's own files, and those of `others`.
    pub fn start(node: &Node, options: ScrubOptions, others: Vec<(Kind, Arc<dyn Source>)>) -> Self {
        let sources: BTreeMap<_, _> = sources::of(node).into_iter().chain(others).collect();
        let clock = node.context.platform.clock.clone();
        let now_ms = clock.now_ms();
        let first = |kind: &Kind| (*kind, (Progress::new(now_ms), Totals::default()));
        let state = Mutex::new(State {
            kinds: sources.keys().map(first).collect(),
            is_requested: false,
        });
        let shared = Arc::new(Shared { options, clock, state });
        let runner = Runner::new(node.context.clone(), shared.clone());
        Self {
            shared,
            _task: Task::spawn(runner.run(sources)),
        }
    }

    /// Starts a pass over all kinds. Running passes begin again.
    pub fn request_pass(&self) {
        self.shared.state().is_requested = true;
    }

    pub fn status(&self) -> Vec<ScrubStatus> {
        let (state, now_ms) = (self.shared.state(), self.shared.clock.now_ms());
        let status = |(kind, (progress, totals)): (&Kind, &(Progress, Totals))| ScrubStatus {
            kind: *kind,
            is_running: state.is_requested || progress.is_running(),
            overdue_ms: progress.overdue_ms(now_ms, self.shared.options.interval_ms(*kind)),
            progress: progress.clone(),
            totals: *totals,
        };
        state.kinds.iter().map(status).collect()
    }
}

impl Shared {
    // A panic under this lock could only leave a wrong count.
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn on_io_thread<T: Send + 'static>(
    platform: &Platform,
    work: impl Future<Output = io::Result<T>> + Send + 'static,
) -> io::Result<T> {
    platform.spawner.run_io("scrub", work).await
}
