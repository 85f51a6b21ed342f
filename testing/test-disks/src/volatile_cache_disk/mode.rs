//! Modes of a volatile disk cache: the unsynced data that it writes back on its own, and the syncs that it ignores.

use std::str::FromStr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use crate::random::SplitMix64;

/// A cache that ignores syncs performs fewer than this many before it begins.
const HONEST_SYNCS_MAX: u64 = 300;

/// How a volatile cache treats syncs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CacheMode {
    /// A sync writes back everything that it covers.
    HonestSyncs {
        /// Seed of the random parts that are also written back before a sync asks for it; `None` for no early
        /// write-back: then a kill loses everything that is not synced.
        early_writes: Option<u64>,
    },
    /// From some sync on, which the seed selects, all syncs report success and do nothing. No node can keep
    /// its promises on such a disk: tests use it to prove that they notice.
    IgnoredSyncs { seed: u64 },
}

impl FromStr for CacheMode {
    type Err = String;

    /// `lose-unsynced`, `lose-unsynced:SEED` (with early write-back) or `ignore-syncs:SEED`.
    fn from_str(text: &str) -> Result<Self, String> {
        let (mode, seed) = match text.split_once(':') {
            Some((mode, seed)) => (mode, Some(seed.parse().map_err(|_| "not a seed")?)),
            None => (text, None),
        };
        match (mode, seed) {
            ("lose-unsynced", early_writes) => Ok(Self::HonestSyncs { early_writes }),
            ("ignore-syncs", Some(seed)) => Ok(Self::IgnoredSyncs { seed }),
            _ => Err("neither lose-unsynced, lose-unsynced:SEED nor ignore-syncs:SEED".to_owned()),
        }
    }
}

/// The running state of a [`CacheMode`].
pub(super) struct Policy {
    early_writes: Mutex<Option<SplitMix64>>,
    /// Syncs that are still performed; `None` when all are.
    honest_syncs_left: Option<AtomicU64>,
}

impl Policy {
    pub(super) fn new(mode: CacheMode) -> Self {
        let (early_writes, honest_syncs) = match mode {
            CacheMode::HonestSyncs { early_writes } => (early_writes.map(SplitMix64), None),
            CacheMode::IgnoredSyncs { seed } => (None, Some(SplitMix64(seed).below(HONEST_SYNCS_MAX))),
        };
        Self {
            early_writes: Mutex::new(early_writes),
            honest_syncs_left: honest_syncs.map(AtomicU64::new),
        }
    }

    /// A random number in `0..length`; `None` without early write-back.
    pub(super) fn random_index(&self, length: usize) -> Option<usize> {
        let mut rng = self.early_writes.lock().unwrap_or_else(PoisonError::into_inner);
        rng.as_mut().map(|rng| rng.index(length))
    }

    /// True in one of `count` cases; never without early write-back.
    pub(super) fn one_in(&self, count: usize) -> bool {
        self.random_index(count) == Some(0)
    }

    /// Whether the present sync is to be ignored. Call once for each sync.
    pub(super) fn ignores_sync(&self) -> bool {
        let Some(left) = &self.honest_syncs_left else {
            return false;
        };
        let count_down = |left: u64| left.checked_sub(1);
        left.try_update(Ordering::Relaxed, Ordering::Relaxed, count_down)
            .is_err()
    }
}
