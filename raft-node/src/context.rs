//! Shared state of all parts of a running node.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::admission::Admission;
use crate::config::NodeConfig;
use crate::group::Group;
use crate::groups::Groups;
use crate::health::Health;
use crate::platform::Platform;
use crate::remote_groups::RemoteGroups;
use crate::transport::link::Links;

pub(crate) struct NodeContext {
    pub(crate) config: Arc<NodeConfig>,
    pub(crate) platform: Platform,
    pub(crate) links: Arc<Links>,
    pub(crate) groups: Groups,
    pub(crate) remote_groups: RemoteGroups,
    pub(crate) health: Arc<Health>,
    pub(crate) admission: Arc<Admission>,
    pub(crate) stopping: AtomicBool,
}

impl NodeContext {
    /// This node's replica of a group; `None` when it has none, or when the node is stopping.
    pub(crate) fn group(&self, group: u32) -> Option<Arc<Group>> {
        if self.stopping.load(Ordering::Relaxed) {
            return None;
        }
        self.groups.get(group)
    }
}
