//! The ledgers of the shards of which a node has a replica. They come and go while it runs.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use ledger::{Ledger, ShardId};

use crate::shared_state::SharedState;

pub type SharedLedger = Arc<SharedState<Ledger>>;
type ByShard = BTreeMap<ShardId, SharedLedger>;

/// Its iterators show the ledgers of one moment, in the order of their shards, and hold no lock.
#[derive(Default)]
pub struct Ledgers(RwLock<ByShard>);

impl Ledgers {
    pub fn get(&self, shard: ShardId) -> Option<SharedLedger> {
        self.read().get(&shard).cloned()
    }

    pub fn iter(&self) -> impl Iterator<Item = (ShardId, SharedLedger)> + use<> {
        self.read().clone().into_iter()
    }

    pub fn shards(&self) -> impl Iterator<Item = ShardId> + use<> {
        self.read().clone().into_keys()
    }

    pub fn values(&self) -> impl Iterator<Item = SharedLedger> + use<> {
        self.read().clone().into_values()
    }

    pub fn insert(&self, shard: ShardId, ledger: SharedLedger) {
        self.write().insert(shard, ledger);
    }

    pub fn remove(&self, shard: ShardId) {
        // Freed outside the lock.
        let _removed = self.write().remove(&shard);
    }

    // No operation leaves the map half changed.
    fn read(&self) -> RwLockReadGuard<'_, ByShard> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, ByShard> {
        self.0.write().unwrap_or_else(PoisonError::into_inner)
    }
}

impl FromIterator<(ShardId, SharedLedger)> for Ledgers {
    fn from_iter<I: IntoIterator<Item = (ShardId, SharedLedger)>>(ledgers: I) -> Self {
        Self(RwLock::new(ledgers.into_iter().collect()))
    }
}
