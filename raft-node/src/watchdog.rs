//! Watches all groups and the write-ahead log for missing progress (see [`crate::health::Stuck`]).
//!
//! What is stuck is logged and reported. If only this process can be the cause (its log writer, its applier,
//! its proposer), the node ends after some time as a last resort: the other voters elect leaders meanwhile,
//! and no acknowledged command is lost.

use std::sync::Arc;
use std::time::Duration;

use openraft::ServerState;

use crate::applier::index_of;
use crate::client::Client;
use crate::error::Failure;
use crate::group::Group;
use crate::health::{Detector, Progress, Stuck};
use crate::storage::WalCounters;
use crate::watch;

const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The node ends when something is stuck for this many times `stuck_after_ms`.
const END_AFTER_FACTOR: u32 = 4;

/// Checks until the task is dropped, or until the node must end, which it publishes to `failed`.
pub(crate) async fn run(client: Client, wal: Arc<WalCounters>, failed: watch::Sender<Option<Failure>>) {
    let context = &client.context;
    let limit = Duration::from_millis(context.config.stuck_after_ms);
    if limit.is_zero() {
        return;
    }
    let mut detector = Detector::default();
    loop {
        client.wait_for_round(CHECK_INTERVAL).await;
        let now = client.now();
        let disk_full = context.health.disk_space().waiting_writes() > 0;
        let mut stuck = detector.record(now, None, log_progress(&wal, disk_full), limit);
        for group in &context.groups.all() {
            let progress = group_progress(group, limit, disk_full);
            stuck.extend(detector.record(now, Some(group.id), progress, limit));
        }
        let before = context.health.set_stuck(stuck.clone());
        log_changes(&client, &before, &stuck);
        let end_after = limit * END_AFTER_FACTOR;
        let fatal = stuck
            .iter()
            .find(|stuck| stuck.cause.is_local() && Duration::from_millis(stuck.for_ms) >= end_after);
        if let Some(fatal) = fatal {
            let reason = format!("{fatal}: only a restart of this process can help");
            let failure = Failure {
                stuck: true,
                ..Failure::new(fatal.group, reason)
            };
            return failure.report(&failed);
        }
    }
}

fn log_progress(wal: &WalCounters, disk_full: bool) -> Progress {
    let (requested, completed) = wal.requests();
    let has_work = requested > completed && !disk_full;
    [None, has_work.then_some(completed), None, None]
}

fn group_progress(group: &Group, limit: Duration, disk_full: bool) -> Progress {
    // A restart would not help, and it would interrupt the other groups.
    if group.halted().is_some() {
        return [None; 4];
    }
    let metrics = group.metrics();
    let leads = metrics.state == ServerState::Leader && metrics.vote.committed;
    let last = metrics.last_log_index.unwrap_or(0);
    let committed = index_of(&metrics.local_committed);
    let applied = group.applied.borrow().index;
    let (queued, batches_taken) = group.proposals.progress();
    let voters = metrics.membership_config.membership().voter_ids().count();
    let acked = metrics.last_quorum_acked;
    let quorum_answers = voters == 1 || acked.is_some_and(|at| at.into_inner().elapsed() < limit);
    // While entries are in flight, the proposer waits for them.
    let idle = last == committed && committed == applied;
    [
        (leads && queued > 0 && idle).then_some(batches_taken),
        None,
        (leads && quorum_answers && last > committed && !disk_full).then_some(committed),
        (committed > applied && !disk_full).then_some(applied),
    ]
}

/// Logs what became stuck, with the group's metrics, and what makes progress again.
fn log_changes(client: &Client, before: &[Stuck], now: &[Stuck]) {
    let is_in = |list: &[Stuck], stuck: &Stuck| list.iter().any(|other| other.is_same(stuck));
    for stuck in now.iter().filter(|stuck| !is_in(before, stuck)) {
        let group = stuck.group.and_then(|group| client.context.groups.get(group));
        let metrics = group.map(|group| group.metrics().to_string());
        tracing::error!(
            group = stuck.group,
            cause = ?stuck.cause,
            for_ms = stuck.for_ms,
            metrics,
            "no progress although there is work"
        );
    }
    for stuck in before.iter().filter(|stuck| !is_in(now, stuck)) {
        tracing::warn!(group = stuck.group, cause = ?stuck.cause, "makes progress again");
    }
}
