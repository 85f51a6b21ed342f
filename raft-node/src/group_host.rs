//! Opens and closes replicas while the node runs, each with its tasks (ADR 0101).
//!
//! A closed replica keeps its vote, log and snapshot on disk, so opening it again is like a restart. A node that
//! returned to a group with an empty log could vote twice in a term, and help an old configuration to a second
//! majority.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::sync::{Mutex, MutexGuard};

use probes::planted;

use crate::client::Client;
use crate::error::{AdminError, Failure, OpenError};
use crate::feed::WeakFeed;
use crate::group::Group;
use crate::leader::{LeaderTasks, Supervisor};
use crate::machine::Machine;
use crate::open_groups::{OpenedGroup, Opening};
use crate::tasks::Task;
use crate::{check, failover, freshness, halt_survey, log_limit, watch};

pub(crate) struct GroupHost {
    opening: Opening,
    client: Client,
    leader_tasks: watch::Receiver<LeaderTasks>,
    failed: watch::Sender<Option<Failure>>,
    tasks: Mutex<BTreeMap<u32, Vec<Task>>>,
    /// The feeds of closed replicas. Whatever still writes a replica's files holds its feed. Locked during every
    /// change.
    closed: futures::lock::Mutex<BTreeMap<u32, WeakFeed>>,
}

impl GroupHost {
    pub(crate) fn new(
        opening: Opening,
        client: Client,
        leader_tasks: watch::Receiver<LeaderTasks>,
        failed: watch::Sender<Option<Failure>>,
    ) -> Self {
        Self {
            opening,
            client,
            leader_tasks,
            failed,
            tasks: Mutex::default(),
            closed: futures::lock::Mutex::default(),
        }
    }

    /// Starts the tasks of a replica, and lets peers and clients reach it.
    pub(crate) fn run(&self, (group, leader, voters): OpenedGroup) {
        let client = &self.client;
        let supervisor = Supervisor {
            group: group.clone(),
            platform: client.context.platform.clone(),
            client: client.clone(),
            tasks: self.leader_tasks.clone(),
            leader,
            voters,
        };
        client.context.groups.insert(group.clone());
        // Stopped in this order: leader tasks end first.
        let tasks = vec![
            Task::spawn(supervise(supervisor, self.failed.clone())),
            Task::spawn(freshness::run(client.clone(), group.clone())),
            Task::spawn(failover::watch_leader(client.clone(), group.clone())),
            Task::spawn(log_limit::run(group.clone())),
            Task::spawn(halt_survey::run(client.clone(), group.clone())),
            Task::spawn(check::run(client.clone(), group.clone())),
        ];
        self.tasks().insert(group.id, tasks);
    }

    /// Implements [`crate::Node::open_groups`].
    pub(crate) async fn open(&self, machines: BTreeMap<u32, Box<dyn Machine>>) -> Result<(), OpenError> {
        let mut closed = self.closed.lock().await;
        let context = &self.client.context;
        if context.stopping.load(Ordering::Relaxed) {
            return Err(OpenError::Stopped);
        }
        closed.retain(|_, feed| feed.is_in_use());
        let is_in_use = |id: &u32| closed.contains_key(id) || context.groups.get(*id).is_some();
        if let Some(group) = machines.keys().copied().find(is_in_use) {
            return Err(OpenError::InUse { group });
        }
        if let Some(observer) = &context.config.entry_observer {
            for id in machines.keys() {
                observer.opening(*id, self.opening.storage.group(*id).0.promises());
            }
        }
        let opened = self.opening.groups(machines).await.map_err(|error| {
            let failure = Failure {
                refuses_data: error.refuses_data(),
                ..Failure::new(None, error.to_string())
            };
            failure.report(&self.failed);
            OpenError::Stopped
        })?;
        for opened in opened {
            tracing::info!(group = opened.0.id, "opened a replica");
            opened.0.feed.finish_import();
            self.run(opened);
        }
        Ok(())
    }

    /// Implements [`crate::Node::close_group`].
    pub(crate) async fn close(&self, id: u32) -> Result<(), AdminError> {
        let mut closed = self.closed.lock().await;
        let group = self.client.context.group(id).ok_or(AdminError::Stopped)?;
        if self.client.context.config.groups.contains(&id) {
            let text = format!("group {id} is open for as long as the node runs");
            return Err(AdminError::Refused(text));
        }
        // The log of a closed replica stays in memory, and is copied whenever the write-ahead log is compacted.
        if let Err(error) = log_limit::shorten(&group).await {
            tracing::warn!(group = id, %error, "a closed replica keeps its whole log");
        }
        let tasks = self.tasks().remove(&id);
        drop(tasks);
        self.client.context.groups.remove(id);
        closed.insert(id, group.feed.downgrade());
        shut_down(&group).await;
        let synced = group.log.sync().await;
        synced.map_err(|error| AdminError::Refused(error.to_string()))?;
        if let Some(observer) = &self.client.context.config.entry_observer {
            observer.closed(id, group.log.promises());
        }
        planted!(ReplicaReopenedEmpty => self.opening.storage.forget(id));
        probes::reached(probes::Mark::ReplicaClosed);
        tracing::info!(group = id, "closed a replica");
        Ok(())
    }

    /// Ends the tasks of all replicas. The node must be stopping.
    pub(crate) fn stop_tasks(&self) {
        let _all = std::mem::take(&mut *self.tasks());
    }

    /// Stops consensus and closes the storage.
    pub(crate) async fn shut_down(&self) {
        let _no_change = self.closed.lock().await;
        self.stop_tasks();
        for group in self.client.context.groups.all() {
            shut_down(&group).await;
        }
        self.opening.storage.close().await;
    }

    fn tasks(&self) -> MutexGuard<'_, BTreeMap<u32, Vec<Task>>> {
        self.tasks.lock().expect("nothing panics with this lock")
    }
}

async fn shut_down(group: &Group) {
    if let Err(error) = group.raft.shutdown().await {
        tracing::error!(group = group.id, %error, "consensus did not shut down");
    }
}

/// Runs a group's supervisor. If consensus stops while the node does not, the node has failed.
async fn supervise(supervisor: Supervisor, failed: watch::Sender<Option<Failure>>) {
    let (group, context) = (supervisor.group.id, supervisor.client.context.clone());
    let reason = supervisor.run(context.config.node_id).await;
    if context.group(group).is_some() {
        Failure::new(Some(group), format!("consensus stopped: {reason}")).report(&failed);
    }
}
