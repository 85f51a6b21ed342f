//! The state of a replica's checks, which its applier and the tasks of [`crate::check`] share.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use crate::machine::FrozenState;
use crate::storage::{QuarantineFiles, QuarantineRecord};
use crate::transport::peer::StateDigest;
use crate::types::{LogId, Payload};
use crate::watch;

/// Digests that a replica keeps for members that are behind.
pub(crate) const DIGESTS_MAX: usize = 8;

/// The checks of one replica, shared by its applier and its tasks.
pub(crate) struct Checks {
    pub(crate) state: watch::Sender<State>,
    /// The newest checkpoint, until it is hashed. An older one is dropped.
    waiting: Mutex<Option<Checkpoint>>,
    pub(crate) files: QuarantineFiles,
}

/// A copy of the state at a checkpoint.
pub(crate) struct Checkpoint {
    pub(crate) at: LogId,
    pub(crate) state: Box<dyn FrozenState>,
    /// See [`crate::Machine::feed_end`].
    pub(crate) feed_end: u64,
}

#[derive(Clone, Default)]
pub(crate) struct State {
    /// Index of the newest checkpoint at which the state was copied.
    pub(crate) copied_at: u64,
    /// Index of the newest checkpoint whose comparison has ended.
    pub(crate) compared_at: u64,
    /// Oldest first.
    pub(crate) digests: Vec<StateDigest>,
    /// Index of the newest checkpoint at which this replica was equal to the majority.
    pub(crate) equal_at: u64,
    /// The end of the feed at that checkpoint.
    pub(crate) equal_feed_end: u64,
    /// When the last hashing ended, by the monotonic clock, and how long it took.
    pub(crate) hashed: Option<(Duration, Duration)>,
    /// An operator has chosen this replica's state over the others, for checkpoints up to this index.
    pub(crate) trusted_through: u64,
    pub(crate) quarantine: Option<QuarantineRecord>,
    /// The checkpoint of the newest evidence on this node.
    pub(crate) evidence_at: Option<u64>,
    /// Members that wait for a copy of this replica's state.
    pub(crate) sending_to: BTreeSet<u64>,
}

impl Checks {
    pub(crate) fn new(files: QuarantineFiles) -> Arc<Self> {
        Arc::new(Self {
            state: watch::channel(State::default()).0,
            waiting: Mutex::default(),
            files,
        })
    }

    /// Passes a checkpoint on to be hashed and compared.
    pub(crate) fn submit(&self, checkpoint: Checkpoint) {
        let index = checkpoint.at.index();
        let _older = self.waiting().replace(checkpoint);
        self.change(|state| state.copied_at = index);
    }

    /// Why this replica is quarantined; `None` if it is not.
    pub(crate) fn quarantine(&self) -> Option<QuarantineRecord> {
        self.state.borrow().quarantine.clone()
    }

    pub(crate) fn is_quarantined(&self) -> bool {
        self.state.borrow().quarantine.is_some()
    }

    /// Returns as soon as this replica is quarantined.
    pub(crate) async fn quarantined(&self) {
        let mut state = self.state.receiver();
        state.eventually(|state| state.quarantine.is_some()).await;
    }

    pub(crate) fn set_quarantine(&self, record: Option<QuarantineRecord>) {
        self.change(|state| state.quarantine = record);
    }

    /// Withdraws the digests of a state that was found wrong or is replaced, so that they count in no verdict.
    pub(crate) fn void_digests(&self) {
        self.change(|state| state.digests.iter_mut().for_each(|it| it.is_void = true));
    }

    /// See [`GroupStatus::equal_at`](crate::GroupStatus::equal_at).
    pub(crate) fn equal_at(&self) -> u64 {
        self.state.borrow().equal_at
    }

    /// See [`GroupStatus::differed_at`](crate::GroupStatus::differed_at).
    pub(crate) fn differed_at(&self) -> Option<u64> {
        let state = self.state.borrow();
        let quarantined_at = state.quarantine.as_ref().map(|record| record.checkpoint);
        quarantined_at.or(state.evidence_at)
    }

    pub(crate) fn change(&self, change: impl FnOnce(&mut State)) {
        self.state.publish_if(|state| {
            change(state);
            true
        });
    }

    pub(crate) fn waiting(&self) -> MutexGuard<'_, Option<Checkpoint>> {
        self.waiting.lock().expect("nothing panics with this lock")
    }
}

pub(crate) fn is_checkpoint(payload: &Payload) -> bool {
    matches!(payload, Payload::Normal(batch) if batch.commands.is_empty())
}
