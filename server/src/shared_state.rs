//! A state machine shared between its replica, which applies entries, and this node's readers.

use std::ops::{Deref, DerefMut};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

pub struct SharedState<T> {
    state: RwLock<Applied<T>>,
    /// Changed only under the write lock.
    is_discarded: AtomicBool,
    is_loading: AtomicBool,
    times_replaced: AtomicU64,
}

/// A machine and the last entry applied to it.
pub(crate) struct Applied<T> {
    pub(crate) machine: T,
    /// Log index of the last entry applied; 0 before the first.
    pub(crate) index: u64,
    /// Time stamp of that entry, ms since the epoch.
    pub(crate) at_ms: u64,
}

impl<T> SharedState<T> {
    pub fn new(machine: T) -> Arc<Self> {
        let state = Applied {
            machine,
            index: 0,
            at_ms: 0,
        };
        Arc::new(Self {
            state: RwLock::new(state),
            is_discarded: AtomicBool::new(false),
            is_loading: AtomicBool::new(false),
            times_replaced: AtomicU64::new(0),
        })
    }

    /// Calls `read` with the machine, the index of the last applied entry and that entry's time stamp (ms).
    /// The replica applies nothing until `read` returns, so it must be short.
    pub fn read<R>(&self, read: impl FnOnce(&T, u64, u64) -> R) -> R {
        let state = self.lock();
        read(&state.machine, state.index, state.at_ms)
    }

    /// A copy of what [`Self::read`] passes, for work that takes longer than copying does (ADR 0095).
    pub fn copy(&self) -> (T, u64, u64)
    where
        T: Clone,
    {
        self.read(|machine, index, at_ms| (machine.clone(), index, at_ms))
    }

    /// Whether the state was discarded after a panic or a difference, and is not rebuilt yet. Readers see an empty one
    /// then.
    pub fn is_discarded(&self) -> bool {
        self.is_discarded.load(Ordering::Acquire)
    }

    /// Whether its replica is being opened. Readers do not see all that this node has stored then.
    pub fn is_loading(&self) -> bool {
        self.is_loading.load(Ordering::Acquire)
    }

    pub(crate) fn set_loading(&self, is_loading: bool) {
        self.is_loading.store(is_loading, Ordering::Release);
    }

    /// How often the state was discarded or restored from a snapshot. Records have other slots in memory afterwards.
    pub fn times_replaced(&self) -> u64 {
        self.times_replaced.load(Ordering::Acquire)
    }

    // A writer that panics leaves an empty state, so a poisoned lock holds nothing half-changed.
    fn lock(&self) -> RwLockReadGuard<'_, Applied<T>> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn write(&self) -> WriteGuard<'_, T>
    where
        T: Emptied,
    {
        WriteGuard {
            state: self.state.write().unwrap_or_else(PoisonError::into_inner),
            is_discarded: &self.is_discarded,
            times_replaced: &self.times_replaced,
        }
    }
}

/// A state machine that has an initial state.
pub(crate) trait Emptied {
    /// The state of the same group before its first entry.
    fn emptied(&self) -> Self;
}

/// Exclusive access to the state. If its holder panics, the state is discarded before any reader sees it.
pub(crate) struct WriteGuard<'a, T: Emptied> {
    state: RwLockWriteGuard<'a, Applied<T>>,
    is_discarded: &'a AtomicBool,
    times_replaced: &'a AtomicU64,
}

impl<T: Emptied> WriteGuard<'_, T> {
    pub(crate) fn discard(&mut self) {
        self.times_replaced.fetch_add(1, Ordering::Release);
        self.is_discarded.store(true, Ordering::Release);
        *self.state = Applied {
            machine: self.state.machine.emptied(),
            index: 0,
            at_ms: 0,
        };
    }

    pub(crate) fn restore(&mut self, state: Applied<T>) {
        self.times_replaced.fetch_add(1, Ordering::Release);
        *self.state = state;
        self.is_discarded.store(false, Ordering::Release);
    }
}

impl<T: Emptied> Drop for WriteGuard<'_, T> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.discard();
        }
    }
}

impl<T: Emptied> Deref for WriteGuard<'_, T> {
    type Target = Applied<T>;

    fn deref(&self) -> &Applied<T> {
        &self.state
    }
}

impl<T: Emptied> DerefMut for WriteGuard<'_, T> {
    fn deref_mut(&mut self) -> &mut Applied<T> {
        &mut self.state
    }
}
