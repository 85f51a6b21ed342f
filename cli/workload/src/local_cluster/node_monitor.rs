//! Monitor of the running nodes and the number of Raft groups that each leads, for the progress display and for fault
//! injection.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use super::{Cluster, Node};
use crate::progress::NodeStatus;
use ops::verify::online::fetch;

const STATUS_TIMEOUT: Duration = Duration::from_millis(800);

#[derive(Debug)]
pub struct NodeMonitor {
    admins: Mutex<Vec<SocketAddr>>,
    statuses: Mutex<Vec<NodeStatus>>,
}

impl NodeMonitor {
    /// Observes the nodes of a cluster in which all run.
    pub fn new(cluster: &Cluster) -> Self {
        let monitor = Self {
            admins: Mutex::default(),
            statuses: Mutex::default(),
        };
        monitor.add_new_nodes(cluster);
        monitor
    }

    /// Also observes the nodes that were added to the cluster since the last call.
    pub fn add_new_nodes(&self, cluster: &Cluster) {
        let mut statuses = self.lock();
        let known = statuses.len();
        statuses.extend(cluster.nodes[known..].iter().map(running));
        drop(statuses);
        *self.admins.lock().unwrap_or_else(PoisonError::into_inner) = cluster.admin_addresses();
    }

    pub fn statuses(&self) -> Vec<NodeStatus> {
        self.lock().clone()
    }

    /// Records that a node was stopped or started.
    pub fn set_running(&self, index: usize, up: bool) {
        self.lock()[index].up = up;
    }

    /// Asks the nodes for the leader of each group.
    pub async fn refresh(&self) {
        let admins = self.admins.lock();
        let admins = admins.unwrap_or_else(PoisonError::into_inner).clone();
        let leaders = group_leaders(&admins).await;
        for status in self.lock().iter_mut() {
            status.leads = leaders.values().filter(|leader| **leader == status.id).count();
        }
    }

    /// Index of the running node that leads the most groups, and how many it leads.
    pub fn busiest_leader(&self) -> Option<(usize, usize)> {
        let statuses = self.lock();
        let up = statuses.iter().enumerate().filter(|(_, status)| status.up);
        up.map(|(index, status)| (index, status.leads))
            .max_by_key(|&(_, leads)| leads)
    }

    fn lock(&self) -> MutexGuard<'_, Vec<NodeStatus>> {
        self.statuses.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The leader of each group, as the node with the highest term of that group reports it. Nodes that do not
/// answer are left out.
pub async fn group_leaders(admins: &[SocketAddr]) -> BTreeMap<u32, u64> {
    let mut leaders: BTreeMap<u32, (u64, u64)> = BTreeMap::new();
    for admin in admins {
        let Ok(status) = fetch::status(*admin, STATUS_TIMEOUT).await else {
            continue;
        };
        for group in status.groups {
            let Some(leader) = group.leader else { continue };
            let known = leaders.entry(group.group).or_insert((group.term, leader));
            *known = (*known).max((group.term, leader));
        }
    }
    let leader = |(group, (_, leader))| (group, leader);
    leaders.into_iter().map(leader).collect()
}

fn running(node: &Node) -> NodeStatus {
    NodeStatus {
        id: node.id,
        role: node.role,
        url: format!("http://{}", node.http),
        up: true,
        leads: 0,
    }
}
