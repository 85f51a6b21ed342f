//! Protection from a wall clock that no other node contradicts (ADR 0002).
//!
//! A node cannot tell a long outage from a wrong clock, and has to sell after an outage. It therefore does nothing
//! irreversible by schedule for a day after a long gap in its times. A single node also waits while the beacon
//! contradicts its clock, and resets the groups' clocks when its own was corrected.

mod follow;
mod record;

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use raft_node::platform::Clock;

pub(crate) use self::follow::Follower;
use self::record::Record;
use crate::config::Config;
use crate::durable_file;
use crate::providers::BeaconSource;

/// The [`Record`] in the data directory.
pub const FILE: &str = "clock";

/// The file is rewritten when the time has moved by this much.
const WRITE_INTERVAL_MS: u64 = 10 * 60_000;
/// A start compares the clock with the beacon if it is further than this from the stored time, and waits while it is
/// further from the beacon. Clocks that only drift stay below it, and a wrong time zone does not.
const START_OFFSET_MS_MAX: u64 = 30 * 60_000;
const CONTRADICTION_PAUSE: Duration = Duration::from_secs(3);

pub(crate) struct ClockWatch {
    path: PathBuf,
    clock: Arc<dyn Clock>,
    /// `None` unless the settings name only this node.
    beacon: Option<Arc<dyn BeaconSource>>,
    /// With the monotonic time of the last reading, in ms.
    record: Mutex<(Record, u64)>,
}

impl ClockWatch {
    /// Returns when the node may start. It must be called before anything is stamped.
    pub(crate) async fn begin(
        config: &Config,
        clock: Arc<dyn Clock>,
        beacon: Option<Arc<dyn BeaconSource>>,
    ) -> Arc<Self> {
        let path = config.data_dir.join(FILE);
        let mut record = read(&path).unwrap_or_else(|| Record::new(clock.now_ms()));
        // A development node never calls the beacon.
        let beacon = beacon.filter(|_| config.peers.len() == 1 && !config.dev);
        let has_moved = record.seen_ms.abs_diff(clock.now_ms()) > START_OFFSET_MS_MAX;
        let is_confirmed = match &beacon {
            Some(beacon) if has_moved => wait_while_contradicted(&*clock, &**beacon).await,
            _ => false,
        };
        let now_ms = clock.now_ms();
        record.advance(0, now_ms);
        if is_confirmed && !record.is_ahead_of(now_ms) {
            record.gap = None;
        }
        if let Some(gap) = record.gap {
            tracing::warn!(
                days = gap.to_ms.saturating_sub(gap.from_ms) / 86_400_000,
                "the clock is far ahead of this node's last run, so nothing is archived or erased by schedule for a day. If it is wrong, correct it"
            );
        }
        let record = Mutex::new((record, monotonic_ms(&*clock)));
        Arc::new(Self {
            path,
            clock,
            beacon,
            record,
        })
    }

    /// Reads the wall clock, and passes it to `look` with the record that includes it.
    fn with<T>(&self, look: impl FnOnce(&mut Record, u64) -> T) -> T {
        let mut locked = self.record.lock().unwrap_or_else(PoisonError::into_inner);
        let (record, read_at_ms) = &mut *locked;
        let (now_ms, monotonic_ms) = (self.clock.now_ms(), monotonic_ms(&*self.clock));
        record.advance(monotonic_ms.saturating_sub(*read_at_ms), now_ms);
        *read_at_ms = monotonic_ms;
        look(record, now_ms)
    }

    pub(crate) fn is_doubtful(&self) -> bool {
        self.with(|record, now_ms| record.is_doubtful(now_ms))
    }

    /// The length of the gap that is doubted; 0 without one.
    pub(crate) fn gap_ms(&self) -> u64 {
        let gap = self.with(|record, _| record.gap);
        gap.map_or(0, |gap| gap.to_ms.saturating_sub(gap.from_ms))
    }

    /// Stores the record if it differs much from `stored`.
    async fn store(&self, stored: &mut Option<Record>) {
        let record = self.with(|record, _| *record);
        let is_current = |it: Record| it.gap == record.gap && it.seen_ms.abs_diff(record.seen_ms) < WRITE_INTERVAL_MS;
        if stored.is_some_and(is_current) {
            return;
        }
        // Also after an error, which is then logged once in an interval.
        *stored = Some(record);
        let path = self.path.clone();
        if let Some(Err(error)) = base::blocking::run(move || write(&path, record)).await {
            tracing::error!(%error, "the time cannot be noted in the data directory");
        }
    }
}

/// Notes in `dir` the time of the state that is restored into it, in ms since the Unix epoch.
///
/// # Errors
/// The file cannot be written.
pub fn remember_restored(dir: &Path, stamped_ms: u64) -> io::Result<()> {
    write(&dir.join(FILE), Record::new(stamped_ms))
}

fn write(path: &Path, record: Record) -> io::Result<()> {
    durable_file::replace(path, &serde_json::to_vec(&record)?)
}

/// `None` if there is no usable record, which must not keep a shop from starting.
fn read(path: &Path) -> Option<Record> {
    let parse = |bytes: Vec<u8>| serde_json::from_slice(&bytes).map_err(io::Error::from);
    match std::fs::read(path).and_then(parse) {
        Ok(record) => Some(record),
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        Err(error) => {
            tracing::warn!(%error, "the time of this node's last run is unknown");
            None
        }
    }
}

fn monotonic_ms(clock: &dyn Clock) -> u64 {
    u64::try_from(clock.monotonic().as_millis()).unwrap_or(u64::MAX)
}

/// Returns whether the beacon has confirmed the clock; `false` if it does not answer.
async fn wait_while_contradicted(clock: &dyn Clock, beacon: &dyn BeaconSource) -> bool {
    let mut is_logged = false;
    while let Some(beacon_ms) = beacon.time_ms().await {
        let clock_ms = clock.now_ms();
        if clock_ms.abs_diff(beacon_ms) <= START_OFFSET_MS_MAX {
            return true;
        }
        if !std::mem::replace(&mut is_logged, true) {
            tracing::error!(
                minutes = clock_ms.abs_diff(beacon_ms) / 60_000,
                is_ahead = clock_ms > beacon_ms,
                "this machine's clock differs from the time of `beacon_urls`. The node starts when the clock is corrected"
            );
        }
        tokio::time::sleep(CONTRADICTION_PAUSE).await;
    }
    false
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU64, Ordering};

    use futures::future::BoxFuture;

    use super::*;
    use crate::config::tests::with_lines;

    const DAY: u64 = 86_400_000;

    struct SetClock(AtomicU64);

    impl Clock for SetClock {
        fn now_ms(&self) -> u64 {
            self.0.load(Ordering::Relaxed)
        }

        fn monotonic(&self) -> Duration {
            Duration::ZERO
        }
    }

    struct FixedBeacon(Option<u64>);

    impl BeaconSource for FixedBeacon {
        fn value(&self, _: u64) -> BoxFuture<'_, Option<Vec<u8>>> {
            Box::pin(async { None })
        }

        fn time_ms(&self) -> BoxFuture<'_, Option<u64>> {
            Box::pin(async { self.0 })
        }
    }

    #[tokio::test]
    async fn a_single_node_waits_only_while_the_beacon_contradicts_its_clock() {
        let dir = tempfile::tempdir().expect("a directory");
        let mut config = with_lines("");
        (config.data_dir, config.dev) = (dir.path().into(), false);
        config.peers.truncate(1);
        remember_restored(dir.path(), 100 * DAY).expect("it can be written");
        let clock = Arc::new(SetClock(AtomicU64::new(130 * DAY)));
        let begin = |time_ms| ClockWatch::begin(&config, clock.clone(), Some(Arc::new(FixedBeacon(time_ms))));
        assert!(begin(None).await.is_doubtful());

        let mut start = Box::pin(begin(Some(114 * DAY)));
        let waited = tokio::time::timeout(Duration::from_millis(100), &mut start).await;
        assert!(waited.is_err());
        clock.0.store(114 * DAY, Ordering::Relaxed);
        assert!(!start.await.is_doubtful(), "the outage is confirmed");
    }
}
