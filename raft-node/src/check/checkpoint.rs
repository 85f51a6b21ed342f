//! Checkpoints: the log entries at which all replicas hash their state.
//!
//! A checkpoint is an ordinary entry without commands, so every release, backup and offline tool can apply it.

use std::time::Duration;

use tokio::time::{sleep, timeout};

use crate::client::Client;
use crate::group::Group;
use crate::transport::wire::{Reason, Refused};

/// Periodic checks of all groups together hash for at most one part in this many of the time.
const TIME_DIVISOR: u32 = 100;

/// Appends a checkpoint as the leader, and returns its index.
///
/// It waits for the verdict about the one before. So when a group halts without a majority, that checkpoint is the last
/// in the log, and a voter that returns hashes it and decides.
pub(super) async fn append(group: &Group) -> Result<u64, Refused> {
    let mut state = group.checks.state.receiver();
    let idle = state.eventually(|it| it.compared_at >= it.copied_at).await;
    let known = *group.leader.borrow();
    let reject = |text| Err(Refused::new(Reason::Rejected).with_text(text));
    if known.node == Some(group.config.node_id) && group.halted().is_some() {
        return reject("its leader has halted");
    }
    if !group.proposals.is_open() {
        return Err(Refused::new(Reason::NotLeader).with_leader(known.node));
    }
    if !group.replica.is_checkable() {
        return reject("its cluster version is too old: finish the upgrade first");
    }
    group.proposals.checkpoint_wanted.notify_one();
    let mut leader = group.leader.clone();
    tokio::select! {
        biased;
        now = state.eventually(|it| it.copied_at > idle.copied_at) => Ok(now.copied_at),
        now = leader.eventually(|now| *now != known) => {
            Err(Refused::new(Reason::NotLeader).with_leader(now.node))
        }
    }
}

/// Appends checkpoints while this node leads, until the task is dropped.
///
/// Their times follow from the wall clock, so a change of the leader does not postpone them. They differ between
/// groups, so that a node has one copy of a state at a time.
pub(super) async fn schedule(client: &Client, group: &Group) {
    let every_ms = group.config.check_every_ms;
    if every_ms == 0 {
        return;
    }
    let half = Duration::from_millis(every_ms / 2);
    // Multiples of the golden ratio are spread evenly for any number of groups.
    let offset_ms = every_ms / 1_000 * (u64::from(group.id) * 618 % 1_000);
    loop {
        sleep(half).await;
        let passed_ms = (client.context.health.now_ms() + offset_ms) % every_ms;
        sleep(Duration::from_millis(every_ms - passed_ms)).await;
        if group.proposals.is_open() && is_affordable(client, group) {
            let appended = timeout(half, append(group)).await;
            tracing::debug!(group = group.id, ?appended, "a periodic check");
        }
    }
}

fn is_affordable(client: &Client, group: &Group) -> bool {
    let groups = client.context.groups.all().len() as u32;
    let hashed = group.checks.state.borrow().hashed;
    hashed.is_none_or(|(at, took)| client.now() >= at + took * TIME_DIVISOR * groups)
}
