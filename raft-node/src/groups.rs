//! The replicas that this node has open.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use crate::group::Group;

type ById = BTreeMap<u32, Arc<Group>>;

/// Changed only by [`crate::group_host`]. Clones share the map.
#[derive(Clone, Default)]
pub(crate) struct Groups(Arc<RwLock<ById>>);

impl Groups {
    pub(crate) fn get(&self, group: u32) -> Option<Arc<Group>> {
        self.read().get(&group).cloned()
    }

    /// In the order of their ids.
    pub(crate) fn all(&self) -> Vec<Arc<Group>> {
        self.read().values().cloned().collect()
    }

    /// The known leader of each group that has one.
    pub(crate) fn leaders(&self) -> Vec<u64> {
        let groups = self.read();
        let leaders = groups.values().map(|group| group.leader.borrow().node);
        leaders.flatten().collect()
    }

    pub(crate) fn insert(&self, group: Arc<Group>) {
        self.write().insert(group.id, group);
    }

    pub(crate) fn remove(&self, group: u32) -> Option<Arc<Group>> {
        self.write().remove(&group)
    }

    // No operation leaves the map half changed.
    fn read(&self) -> RwLockReadGuard<'_, ById> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, ById> {
        self.0.write().unwrap_or_else(PoisonError::into_inner)
    }
}
