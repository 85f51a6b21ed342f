//! Restarts processes that ended by themselves, as an init system does, and replaces members as an operator
//! would: a node joins, another one is drained and removed, and the cluster does the rest.
//!
//! A node with damaged data has to refuse to start, and is then replaced as its message demands. A node with undamaged
//! data has to start, whenever its process ended (`good_data_is_accepted`; `raft-node/src/storage/wal/recover.rs`). No
//! node may exit because its disk is full (`full_disks_are_borne`).

use std::sync::{Arc, Weak};
use std::time::Duration;

use http::Request;
use http_body_util::Full;
use server::admin::MembersView;
use test_disks::sim_disk::CrashMode;
use tokio::sync::{mpsc, oneshot};

use super::machine::{MachineState, Why};
use super::{World, first_shard_node};
use crate::endpoint::Answer;
use crate::history::History;

/// How long a node may take to answer before another one is asked.
const TIMEOUT: Duration = Duration::from_secs(10);
/// A replica's message about an entry of a newer release.
const NOT_UNDERSTOOD: &str = "was written by a newer release";
/// Interval between two polls.
const PAUSE: Duration = Duration::from_millis(500);

/// Why a process ended, with its node and the number of the process.
pub type Reports = mpsc::UnboundedSender<(usize, u64, Report)>;

/// Why a process ended.
#[derive(Clone, Debug)]
pub enum Report {
    /// A failure after which a restart may succeed.
    Failed(String),
    /// The node refuses its data.
    Refuses(String),
}

/// A member that has to be replaced.
pub struct Replacement {
    pub node: usize,
    pub why: Why,
}

/// A request of an operator.
#[derive(Clone, Copy)]
struct Wanted<'a> {
    /// Its action in the audit log.
    action: &'static str,
    method: &'static str,
    path: &'a str,
}

/// The supervisor of all machines.
#[derive(Clone)]
pub struct Supervisor {
    world: Weak<World>,
    history: Arc<History>,
}

impl Supervisor {
    pub fn new(world: &Arc<World>, history: Arc<History>) -> Self {
        Self {
            world: Arc::downgrade(world),
            history,
        }
    }

    /// Records processes that ended and restarts them.
    pub async fn listen(self, mut reports: mpsc::UnboundedReceiver<(usize, u64, Report)>) {
        while let Some((node, number, report)) = reports.recv().await {
            let Some(world) = self.world.upgrade() else {
                return;
            };
            let process = &world.machines[node].process;
            let newest = *world.lock(&process.starts);
            if newest != number || process.state() != MachineState::Up {
                continue;
            }
            self.note(&format!("node {} ended: {report:?}", node + 1));
            world.kill(node, false);
            let corrupted = *world.lock(&process.corrupted);
            match report {
                Report::Failed(reason) => {
                    if reason.contains(NOT_UNDERSTOOD) {
                        let found = format!("node {} stops: {reason}", node + 1);
                        world.report_violation("upgrades_are_safe", found);
                    }
                    if reason.contains("injected") {
                        world.fault_counts.count("19 a sync fails, and the node with it");
                    }
                    if reason.contains("no storage space") || reason.contains("StorageFull") {
                        let found = format!("node {} ended because its disk was full: {reason}", node + 1);
                        world.report_violation("full_disks_are_borne", found);
                    }
                    let world = self.world.clone();
                    let wait = Duration::from_millis(200 + 300 * (number % 4));
                    tokio::spawn(async move {
                        tokio::time::sleep(wait).await;
                        if let Some(world) = world.upgrade() {
                            world.restart(node);
                        }
                    });
                }
                Report::Refuses(_) if corrupted => {
                    world.fault_counts.count("18 a damaged node refuses to start");
                    world.retire(node, Why::Damaged);
                }
                Report::Refuses(reason) => {
                    let found = format!("node {} refuses undamaged data: {reason}", node + 1);
                    world.report_violation("good_data_is_accepted", found);
                }
            }
        }
    }

    /// Replaces members one after the other.
    pub async fn run_replacements(self, mut replacements: mpsc::UnboundedReceiver<Replacement>) {
        while let Some(Replacement { node, why }) = replacements.recv().await {
            let Some(world) = self.world.upgrade() else {
                return;
            };
            let absent = |machine: &&super::Machine| machine.process.state() == MachineState::Absent;
            let new_node = world.machines[..first_shard_node(&world.scenario)]
                .iter()
                .find(absent)
                .map(|machine| machine.node);
            let Some(new_node) = new_node else {
                self.note("no spare machine is left");
                *world.lock(&world.replacements_left) -= 1;
                continue;
            };
            self.note(&format!("node {} replaces node {}: {why:?}", new_node + 1, node + 1));
            world.switch_on(new_node);
            world.lock(&world.members).insert(new_node);
            self.joined(&world, new_node).await;
            // A member that is still running can be drained first, so that it leaves without votes.
            if why == Why::Replaced && node % 2 == 0 {
                self.drain(&world, node, new_node).await;
            }
            self.remove(&world, node, new_node).await;
            world.lock(&world.members).remove(&node);
            world.machines[node].process.set_state(MachineState::Gone);
            world.machines[node].stop(CrashMode::KeepAll);
            world.lock(&world.damaged).remove(&node);
            world.fault_counts.count("27 a member is replaced");
            self.note(&format!("node {} left", node + 1));
            *world.lock(&world.replacements_left) -= 1;
        }
    }

    /// Waits until the cluster has registered the new node, which the node requests by itself.
    async fn joined(&self, world: &World, new_node: usize) {
        let id = new_node as u64 + 1;
        loop {
            let members = self.members(world, new_node, new_node).await;
            if members.is_some_and(|members| members.nodes.iter().any(|node| node.id == id)) {
                return world.fault_counts.count("27 a learner is added");
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Drains a node; repeats the request until it is granted.
    async fn drain(&self, world: &World, node: usize, new_node: usize) {
        let id = node as u64 + 1;
        let path = format!("/operator/admin/members/{id}/drain?anyway=true");
        let wanted = Wanted {
            action: "node.drain",
            method: "POST",
            path: &path,
        };
        self.retry_until_granted(world, wanted, node, new_node).await;
        loop {
            let members = self.members(world, node, new_node).await;
            let drained = members.is_some_and(|members| {
                let mut nodes = members.nodes.iter();
                let node = nodes.find(|node| node.id == id);
                members.placement > 0 && node.is_none_or(|node| node.votes == 0)
            });
            if drained {
                return world.fault_counts.count("27 a member is drained");
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Removes a node; repeats the request until it is granted, and waits until no group contains the node.
    async fn remove(&self, world: &World, node: usize, new_node: usize) {
        let id = node as u64 + 1;
        let path = format!("/operator/admin/members/{id}?anyway=true");
        let wanted = Wanted {
            action: "node.remove",
            method: "DELETE",
            path: &path,
        };
        self.retry_until_granted(world, wanted, node, new_node).await;
        loop {
            let members = self.members(world, node, new_node).await;
            if members.is_some_and(|members| members.gone.contains(&id)) {
                return;
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Repeats a request until it is granted, with a new request id each time.
    async fn retry_until_granted(&self, world: &World, wanted: Wanted<'_>, node: usize, new_node: usize) {
        let Wanted { action, method, path } = wanted;
        for attempt in 0.. {
            let name = format!("supervisor-{node}-{new_node}-{action}-{attempt}");
            match self.send(world, method, path, &name, node, new_node).await {
                Some(answer) if answer.status == 200 => {
                    return self.history.granted(&name, action);
                }
                Some(answer) => {
                    let body = String::from_utf8_lossy(&answer.body).into_owned();
                    self.note(&format!("{method} {path}: {} {body}", answer.status));
                }
                None => self.note(&format!("{method} {path}: no answer")),
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// The members according to a running node.
    async fn members(&self, world: &World, node: usize, new_node: usize) -> Option<MembersView> {
        let path = "/operator/admin/members";
        let answer = self.send(world, "GET", path, "", node, new_node).await?;
        serde_json::from_slice(&answer.body).ok()
    }

    /// Asks a running member other than the leaving and the joining node.
    async fn send(
        &self,
        world: &World,
        method: &str,
        path: &str,
        name: &str,
        node: usize,
        new_node: usize,
    ) -> Option<Answer> {
        let members = world.members().into_iter();
        let mut able = members.filter(|member| *member != node && *member != new_node);
        let running = able.find_map(|member| {
            if world.is_down(member) {
                None
            } else {
                world.running_node(member)
            }
        })?;
        let request = Request::builder().method(method).uri(path);
        let request = request.header("x-request-id", name);
        let request = request.body(Full::default()).expect("a well formed request");
        let (reply, answer) = oneshot::channel();
        running.inbox.send((request, reply)).await.ok()?;
        tokio::time::timeout(TIMEOUT, answer).await.ok()?.ok()
    }

    fn note(&self, what: &str) {
        self.history.note(&format!("supervisor: {what}"));
    }
}
