//! The task that acts on a node's [`ClockWatch`]: it pauses the expiry of stored data after a gap, and resets the
//! clocks of a single node's groups to a corrected clock.

use std::sync::atomic::Ordering;
use std::sync::{Arc, Weak};
use std::time::Duration;

use base::Context;
use catalogue::backend::catch_up_all;
use catalogue::{Actor, AuditEntry};
use cluster::SYSTEM_GROUP;
use futures::future::join;
use people::PeopleCommand;
use raft_node::Node;
use tokio::time::{Instant, sleep};

use super::ClockWatch;
use super::record::OFFSET_MS_MAX;
use crate::machines::reset_clock_command;
use crate::start_checks::StartChecks;
use crate::version::Raise;

const INTERVAL: Duration = Duration::from_secs(1);
const TIMEOUT: Duration = Duration::from_secs(5);
/// Pause between two calls to the beacon while a group's clock is wrong.
const BEACON_PAUSE: Duration = Duration::from_secs(60);

pub(crate) struct Follower {
    pub(crate) watch: Arc<ClockWatch>,
    /// A strong reference would keep a stopping node alive.
    pub(crate) node: Weak<Node>,
    pub(crate) context: Context,
    pub(crate) raise: Arc<Raise>,
    pub(crate) checks: Arc<StartChecks>,
}

impl Follower {
    /// Runs until it is dropped.
    pub(crate) async fn run(self) {
        let store = async {
            let mut stored = None;
            loop {
                self.watch.store(&mut stored).await;
                sleep(INTERVAL).await;
            }
        };
        let follow = async {
            self.raise.wait_for(SYSTEM_GROUP).await;
            let (mut needs_pause, mut next_call) = (self.watch.gap_ms() > 0, Instant::now());
            loop {
                needs_pause = needs_pause && !self.pause_expiry().await;
                if let Err(reason) = self.follow(&mut next_call).await {
                    tracing::debug!(reason, "the groups' clocks are compared later");
                }
                // Also after a failure: a group that has halted must not keep the others from selling.
                self.checks.awaits_clock.store(false, Ordering::Relaxed);
                sleep(INTERVAL).await;
            }
        };
        join(store, follow).await;
    }

    /// Returns whether the command was decided. It is refused until an upgrade is finished.
    async fn pause_expiry(&self) -> bool {
        let backend = &self.context.backend;
        let paused = backend.propose_people(None, PeopleCommand::PauseExpiry, TIMEOUT);
        paused.await.is_ok()
    }

    async fn follow(&self, next_call: &mut Instant) -> Result<(), String> {
        let (record, now_ms) = self.watch.with(|record, now_ms| (*record, now_ms));
        let has_gone_back = record.is_ahead_of(now_ms);
        if !has_gone_back && self.wrong_groups().is_empty() {
            return Ok(());
        }
        // A replica that is still loading shows neither its clock nor its voters.
        let caught_up = catch_up_all(&*self.context.backend, TIMEOUT).await;
        caught_up.map_err(|error| error.to_string())?;
        let wrong = self.wrong_groups();
        if !wrong.is_empty() {
            let is_right = record.is_corrected(now_ms) || self.is_confirmed(next_call).await;
            if !is_right || !self.is_alone() {
                return Ok(());
            }
            self.reset(&wrong).await?;
        }
        self.watch.with(|record, now_ms| record.go_back(now_ms));
        Ok(())
    }

    fn is_alone(&self) -> bool {
        let voters = |node: Arc<Node>| node.status().into_iter().map(|it| it.voters.len()).max();
        self.node.upgrade().and_then(voters) == Some(1)
    }

    fn wrong_groups(&self) -> Vec<u32> {
        let Some(node) = self.node.upgrade() else {
            return Vec::new();
        };
        let offset_ms = |group| node.clock_ahead_ms(group).unwrap_or_default().unsigned_abs();
        let groups = node.groups().into_iter();
        groups.filter(|it| offset_ms(*it) > OFFSET_MS_MAX).collect()
    }

    async fn is_confirmed(&self, next_call: &mut Instant) -> bool {
        let beacon = self.watch.beacon.as_ref();
        let Some(beacon) = beacon.filter(|_| *next_call <= Instant::now()) else {
            return false;
        };
        *next_call = Instant::now() + BEACON_PAUSE;
        let beacon_ms = beacon.time_ms().await;
        beacon_ms.is_some_and(|it| it.abs_diff(self.watch.clock.now_ms()) < OFFSET_MS_MAX / 2)
    }

    async fn reset(&self, groups: &[u32]) -> Result<(), String> {
        let client = self.node.upgrade().ok_or("the node has stopped")?.client();
        let entry = AuditEntry {
            id: self.context.random_id(),
            actor: Actor::Cluster,
            request: String::new(),
            action: "clock.reset".to_owned(),
            about: format!("groups {groups:?}"),
        };
        let added = self.context.add_audit_entry(entry).await;
        added.map_err(|problem| problem.detail().to_owned())?;
        for &group in groups {
            let proposed = client.propose(group, reset_clock_command(group), TIMEOUT);
            let committed = proposed.await.map_err(|error| error.to_string())?;
            let applied = client.wait_applied(group, committed.index, TIMEOUT).await;
            applied.map_err(|error| error.to_string())?;
        }
        tracing::warn!(?groups, "the groups follow this machine's corrected clock");
        Ok(())
    }
}
