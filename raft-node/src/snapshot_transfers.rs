//! Tracking of the snapshots that a leader is sending. Their receivers will need the log behind them.

use std::sync::{Mutex, MutexGuard};

use tokio::time::Instant;

/// The transfers of one group.
#[derive(Default)]
pub(crate) struct Transfers(Mutex<State>);

#[derive(Default)]
struct State {
    running: usize,
    /// Until then, the receivers of completed transfers may be fetching the log.
    catching_up_until: Option<Instant>,
}

impl Transfers {
    pub(crate) fn begin(&self) -> Transfer<'_> {
        self.lock().running += 1;
        Transfer {
            transfers: self,
            began: Instant::now(),
        }
    }

    /// Whether a replica is receiving a snapshot, or the entries that were appended meanwhile.
    pub(crate) fn is_log_needed(&self) -> bool {
        let state = self.lock();
        state.running > 0 || state.catching_up_until > Some(Instant::now())
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("nothing panics with this lock")
    }
}

/// A running transfer. It has failed if it is dropped.
pub(crate) struct Transfer<'a> {
    transfers: &'a Transfers,
    began: Instant,
}

impl Transfer<'_> {
    /// The receiver gets as much time for the log as it needed for the snapshot, which is rarely smaller.
    pub(crate) fn complete(self) {
        let until = Instant::now() + self.began.elapsed();
        let mut state = self.transfers.lock();
        state.catching_up_until = state.catching_up_until.max(Some(until));
    }
}

impl Drop for Transfer<'_> {
    fn drop(&mut self) {
        self.transfers.lock().running -= 1;
    }
}
