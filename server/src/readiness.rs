//! Readiness of this node to serve buyers, with every reason against it: the response to `GET /readyz`.
//!
//! Each reason has a stable code for programs and a sentence for operators that says what to do. A node that is not
//! ready still serves the requests that reach it, as far as it can. A problem that the other nodes have too, such as an
//! election or full disks, is no reason while this node can still serve (ADR 0107).

use std::sync::Arc;

use catalogue::backend::Missing;
use cluster::SYSTEM_GROUP;
use cluster::members::{NodeRole, NodeState};
use raft_node::health::{Health, Service, Unfit};
use raft_node::platform::tls::Tls;
use raft_node::storage::SpaceLevel;
use raft_node::{GroupStatus, Node, Quarantine, watch};
use tokio::time::Instant;

use super::machines::Replicas;
use crate::closed_shop::ResumeOrder;
use crate::read_model::ReadModel;
use crate::start_checks::StartChecks;
use crate::version::{Raise, shard_waits};

/// Buyers must not be shown older replicas than this.
pub(crate) const STALENESS_MS_MAX: u64 = 10_000;

/// A replica without a leader counts as ready up to this age, which covers an election.
const ELECTION_MS_MAX: u64 = 6_000;

pub struct Readiness {
    node_id: u64,
    role: NodeRole,
    started: Instant,
    draining: watch::Sender<bool>,
    read_model: Option<Arc<ReadModel>>,
    /// Certificates shown to other nodes.
    peer_tls: Option<Arc<Tls>>,
    pub(super) raise: Arc<Raise>,
    resume_order: Option<Arc<ResumeOrder>>,
    pub(super) checks: Arc<StartChecks>,
}

impl Readiness {
    pub(crate) fn new(
        node_id: u64,
        role: NodeRole,
        read_model: Option<Arc<ReadModel>>,
        peer_tls: Option<Arc<Tls>>,
        raise: Arc<Raise>,
        resume_order: Option<Arc<ResumeOrder>>,
        checks: Arc<StartChecks>,
    ) -> Self {
        Self {
            node_id,
            role,
            started: Instant::now(),
            draining: watch::channel(false).0,
            read_model,
            peer_tls,
            raise,
            resume_order,
            checks,
        }
    }

    /// Makes the node unready for the rest of its life, so that load balancers send requests elsewhere.
    pub fn drain(&self) {
        self.draining.publish(true);
    }

    /// Resolves once [`Self::drain`] was called.
    pub async fn drained(&self) {
        self.draining.receiver().eventually(|draining| *draining).await;
    }

    /// Every reason why the node is not ready; empty when it is.
    pub(super) fn missing(&self, node: &Node, replicas: &Replicas) -> Vec<Missing> {
        let mut found = Vec::new();
        let mut miss = |what, detail: String| found.push(Missing { what, detail });
        if *self.draining.borrow() {
            miss("draining", "this node is stopping".to_owned());
        }
        if replicas.catalogue.is_discarded() {
            let detail = "the state of group 0 is being rebuilt";
            miss("halted", detail.to_owned());
            return found;
        }
        let router = replicas.catalogue.read(|catalogue, _, _| catalogue.router());
        let Some(router) = router else {
            let detail = if node.client().needs_id() {
                "this node's data directory is empty, and it waits to join its cluster (usher cluster status)"
            } else {
                "the cluster has not been initialized (usher init); with `bootstrap`, it waits for all peers"
            };
            miss("initialized", detail.to_owned());
            return found;
        };
        if let Some(reason) = not_a_member(self.node_id, replicas) {
            miss("member", reason.to_owned());
        }
        if self.resume_order.as_ref().is_some_and(|it| it.is_awaited()) {
            miss("resuming", "the restored shop is being resumed".to_owned());
        }
        let mut version = self.raise.pending();
        let groups = node.status();
        if let Some(detail) = partition(node.health(), &groups) {
            miss("peers", detail);
        }
        let is_open = |shard: u16| groups.iter().any(|it| it.group == u32::from(shard));
        if self.role == NodeRole::Core
            && let Some(shard) = router.shards().find(|shard| !is_open(shard.0))
        {
            miss("fresh", format!("this node has not opened shard {shard} yet"));
        }
        for group in groups {
            if group.group > u32::from(router.count()) || self.is_excused(node, &group) {
                continue;
            }
            let id = group.group;
            let age_ms = node.staleness_ms(id);
            if let Some(reason) = group.stopped {
                miss("consensus", format!("group {id} has stopped: {reason}"));
            } else if let Some(halt) = group.halt {
                // A group that has halted on most nodes must not take all of them out of the load balancer.
                if halt.quarantine == Some(Quarantine::Rebuilding) {
                    miss("halted", format!("the state of group {id} is being rebuilt"));
                } else if halt.is_left_behind {
                    let index = halt.index;
                    let detail = format!(
                        "group {id} has halted at entry {index} here, and goes on at other nodes: run their release"
                    );
                    miss("halted", detail);
                }
            } else if group.leader.is_none() && age_ms > ELECTION_MS_MAX {
                miss("leader", format!("group {id} has no leader"));
            } else if age_ms > STALENESS_MS_MAX {
                // Groups that are read are refreshed more often.
                node.note_read(id);
                let detail = match age_ms {
                    u64::MAX => format!("the age of this node's replica of group {id} is unknown"),
                    age_ms => {
                        let seconds = age_ms / 1_000;
                        format!("this node's replica of group {id} may be {seconds} s old")
                    }
                };
                miss("fresh", detail);
            } else if !self.raise.has_reached(id) {
                version.get_or_insert_with(|| shard_waits(id));
            }
        }
        if let Some(detail) = version {
            miss("version", detail);
        }
        let health = node.health();
        for stuck in health.stuck() {
            miss("progress", stuck.to_string());
        }
        if health.clock_is_far() {
            let detail = "this node's clock is far from those of most voters: correct it";
            miss("clock", detail.to_owned());
        }
        if !health.reaches(Service::Payments) && health.has_better_peer(Unfit::NoPayments) {
            miss(
                "payments",
                "this node cannot reach the payment provider, and other nodes can".to_owned(),
            );
        }
        let level = health.disk_space().level();
        if level > SpaceLevel::Ample && health.has_better_peer(Unfit::DiskFull(level)) {
            let free = health.disk_space().capacity();
            let free = free.map_or(String::new(), |space| format!(" ({} MB left)", space.free >> 20));
            miss("disk", format!("the disk is full{free}: free some space"));
        }
        if let Some(read_model) = &self.read_model
            && !read_model.is_open()
        {
            miss("read_model", "the buyers' lists are not open yet".to_owned());
        }
        if let Some(tls) = &self.peer_tls
            && let Err(error) = tls.check_own_certificate()
        {
            miss("certificate", error.to_string());
        }
        // The checks wait for a leader, so other reasons say more.
        if found.is_empty() {
            found.extend(self.checks.missing());
        }
        found
    }

    /// Whether the state of a replica says nothing about this node. A shard that has lost its voters must not take the
    /// nodes out of the load balancer that only read it: they can still sell the events of all other shards.
    fn is_excused(&self, node: &Node, group: &GroupStatus) -> bool {
        if group.group == SYSTEM_GROUP
            || group.voters.contains(&self.node_id)
            || group.stopped.is_some()
            || group.halt.is_some()
        {
            return false;
        }
        let is_starting = self.started.elapsed().as_millis() < STALENESS_MS_MAX.into();
        let follows = group.learners.contains(&self.node_id) && !node.is_behind(group.group);
        let is_known = !is_starting || node.staleness_ms(group.group) < u64::MAX;
        self.role == NodeRole::Shard || (follows && is_known)
    }
}

/// Why other nodes can sell and this one cannot, according to its links. Buyers can read it, so it has no addresses.
fn partition(health: &Health, groups: &[GroupStatus]) -> Option<String> {
    let connectivity = health.connectivity();
    if connectivity.is_cut_off {
        return Some("this node is cut off from the majority (usher cluster status)".to_owned());
    }
    groups.iter().find_map(|group| {
        let leader = connectivity.members.get(&group.leader?)?;
        (!leader.answers() && connectivity.broken.contains(&leader.node)).then(|| {
            format!(
                "this node cannot reach node {}, which leads group {}",
                leader.node, group.group
            )
        })
    })
}

/// Why load balancers should not send buyers to this node, according to the registry of members.
fn not_a_member(id: u64, replicas: &Replicas) -> Option<&'static str> {
    replicas.catalogue.read(|catalogue, _, _| {
        let registry = catalogue.registry();
        if registry.removed().contains(&id) {
            return Some("this node was removed from the cluster");
        }
        match registry.state(id)? {
            NodeState::Member => None,
            NodeState::Draining => Some("this node is being drained (usher cluster undrain)"),
            NodeState::Leaving => Some("this node is being removed from the cluster"),
        }
    })
}
