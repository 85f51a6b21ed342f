//! Faults that need several conditions at once, which random faults rarely meet. None of them violates a promise
//! by itself. Each creates the situation in which an early acknowledgement, or forgotten state, becomes visible.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use raft_node::{GroupStatus, Role};
use test_disks::sim_disk::CrashMode;

use super::pause;
use super::processes::down_and_up;
use super::target::running;
use crate::fault::{FileKind, Target};
use crate::world::World;

/// Maximum duration of an election, in heartbeats: two attempts.
const ELECTION_BEATS: u64 = 20;
/// How long the old leader continues while the new one is disconnected.
const APART_MS: u64 = 2_500;
/// Time in which a node writes a log entry or a snapshot, unless its disk is stalled.
const WRITE_MS: u64 = 200;
/// After this time a leader has given up its unanswered appends, and can purge the entries in them.
const APPEND_TIMEOUT_MS: u64 = 2_500;
/// Maximum time in which a reconnected node accepts a new leader, or installs a snapshot.
const CATCH_UP_MS: u64 = 5_000;

/// A disk accepts writes of one kind and syncs none of them. For snapshots, the node builds some and purges its
/// log, so that the log depends on them.
pub(super) async fn unsynced(world: &World, node: usize, file: FileKind, for_ms: u64) {
    world.stall(node, Some(file), for_ms + 1_000);
    if file == FileKind::Snapshot {
        let groups = 0..=u32::from(world.scenario.shards);
        let Some(running) = world.running_node(node) else {
            return;
        };
        for group in groups.clone() {
            // A node that refuses to build one has died in the meantime.
            let _ = running.node.build_snapshot(group).await;
        }
        pause(for_ms / 2).await;
        for group in groups {
            let _ = running.node.purge_log(group).await;
        }
        return pause(for_ms / 2).await;
    }
    pause(for_ms).await;
}

/// A new leader is elected by votes that are not synced, if such votes count. Then its voters lose power and
/// meet the old leader, which does not know of the election.
pub(super) async fn power_cut_after_votes(world: &Arc<World>, group: u32, down_ms: u64) -> Option<()> {
    let old = running(world, Target::Leader(group))?;
    let members = world.members();
    let quorum = members.len() / 2 + 1;
    let others = members.iter().copied();
    let mut others = others.filter(|node| *node != old && !world.is_down(*node));
    let candidate = others.next()?;
    let voters: Vec<usize> = others.take(quorum - 1).collect();
    if voters.len() + 1 < quorum {
        return None;
    }
    let away = members
        .iter()
        .filter(|node| **node != candidate && !voters.contains(node));
    let away: Vec<_> = away.map(|node| world.links_of(*node, true, true)).collect();
    away.iter().for_each(|links| world.connectivity.cut(links));
    for voter in &voters {
        world.stall(*voter, Some(FileKind::Log), 60_000);
    }
    for _ in 0..ELECTION_BEATS {
        pause(world.scenario.heartbeat_ms).await;
        if is_leader(world, candidate, group) {
            break;
        }
    }
    world.count("3 power fails after votes were sent");
    let alone = world.links_of(candidate, true, true);
    world.connectivity.cut(&alone);
    for voter in &voters {
        if !world.is_down(*voter) {
            world.crash(*voter, CrashMode::LoseUnsynced);
        }
        world.unstall(*voter);
    }
    away.iter().for_each(|links| world.connectivity.restore(links));
    pause(down_ms).await;
    voters.iter().for_each(|voter| world.restart(*voter));
    pause(APART_MS).await;
    world.connectivity.restore(&alone);
    Some(())
}

fn is_leader(world: &World, node: usize, group: u32) -> bool {
    status(world, node, group).is_some_and(|status| status.role == Role::Leader)
}

/// The status of a replica; `None` if its node is down.
fn status(world: &World, node: usize, group: u32) -> Option<GroupStatus> {
    let mut status = world.running_node(node)?.node.status().into_iter();
    status.find(|status| status.group == group)
}

/// A disconnected leader appends an entry that is never committed. The first entry of its successor has the same
/// index, and so has the end of a snapshot. The old leader returns, installs the snapshot in place of its own
/// entry, and loses power before a sync of its log.
pub(super) async fn power_cut_after_install(world: &Arc<World>, group: u32, down_ms: u64) -> Option<()> {
    let old = running(world, Target::Leader(group))?;
    let alone = world.links_of(old, true, true);
    world.connectivity.cut(&alone);
    world.send_tick(old, group);
    pause(WRITE_MS).await;
    let Some(disconnected) = status(world, old, group) else {
        world.connectivity.restore(&alone);
        return None;
    };
    let others = world.members().into_iter().filter(|node| *node != old);
    let snapshots = others.map(|node| snapshot_at(world, node, group, disconnected.last_log_index));
    join_all(snapshots).await;
    pause(APPEND_TIMEOUT_MS).await;
    world.connectivity.restore(&alone);
    for _ in 0..CATCH_UP_MS {
        if status(world, old, group).is_none_or(|status| status.term > disconnected.term) {
            break;
        }
        pause(1).await;
    }
    // The term is durable now. A sync for another group would cover the truncation as well.
    world.stall(old, Some(FileKind::Log), 60_000);
    let applied = world.running_node(old).and_then(|old| old.node.applied(group));
    if let Some(mut applied) = applied {
        let installed = applied.until(|at| at.term > disconnected.term);
        let installed = tokio::time::timeout(Duration::from_millis(CATCH_UP_MS), installed).await;
        if installed.is_ok() {
            world.count("16 power fails after a snapshot was installed");
        }
    }
    down_and_up(world, old, CrashMode::LoseUnsynced, down_ms).await;
    Some(())
}

/// Builds a snapshot as soon as a replica has applied the entry at `index`, and purges the log up to it.
async fn snapshot_at(world: &World, node: usize, group: u32, index: u64) {
    let running = world.running_node(node);
    let Some((node, mut applied)) = running.and_then(|running| {
        let applied = running.node.applied(group)?;
        Some((running.node, applied))
    }) else {
        return;
    };
    let election = Duration::from_millis(ELECTION_BEATS * world.scenario.heartbeat_ms);
    let reached = applied.until(|at| at.index >= index);
    if tokio::time::timeout(election, reached).await.is_ok() {
        // A node that refuses has died in the meantime.
        let _ = node.build_snapshot(group).await;
        pause(WRITE_MS).await;
        let _ = node.purge_log(group).await;
    }
}

/// See [`crate::fault::Fault::WrongClockElected`].
pub(super) async fn elect_wrong_clock(
    world: &World,
    group: u32,
    node: usize,
    by_ms: i64,
    after_ms: u64,
    for_ms: u64,
) -> Option<()> {
    if world.scenario.clock_lead_max_ms == 0 {
        return None;
    }
    world.shift_clock(node, by_ms);
    pause(after_ms).await;
    let leader = running(world, Target::Leader(group));
    if let Some(leader) = leader {
        world.kill(leader, false);
    }
    if leader == Some(node) {
        // It returns without knowing any other clock.
        pause(WRITE_MS).await;
        world.restart(node);
        pause(WRITE_MS).await;
    }
    if let Some(candidate) = world.running_node(node) {
        // A node that refuses has died in the meantime.
        let _ = candidate.node.start_election(group).await;
    }
    pause(WRITE_MS).await;
    if world.leader(group) == Some(node) {
        world.count("26 a node whose clock is wrong is elected");
    }
    pause(for_ms).await;
    world.shift_clock(node, -by_ms);
    if let Some(leader) = leader.filter(|leader| *leader != node) {
        world.restart(leader);
    }
    Some(())
}

/// A node whose clock is ahead leads a group, stamps entries, and then transfers its leadership.
pub(super) async fn lead_ahead(world: &World, group: u32, node: usize, by_ms: u64, for_ms: u64) -> Option<()> {
    world.shift_clock(node, by_ms as i64);
    if transfer_leadership(world, group, node).await.is_some() {
        world.count("24 a node whose clock is ahead leads");
    }
    pause(for_ms).await;
    world.shift_clock(node, -(by_ms as i64));
    let others = world.members().into_iter();
    let mut others = others.filter(|other| *other != node && !world.is_down(*other));
    if let Some(next) = others.next().filter(|_| world.leader(group) == Some(node)) {
        transfer_leadership(world, group, next).await;
    }
    Some(())
}

/// `None` if the leadership was not transferred.
async fn transfer_leadership(world: &World, group: u32, to: usize) -> Option<()> {
    let leader = running(world, Target::Leader(group)).filter(|leader| *leader != to)?;
    let leader = world.running_node(leader)?;
    // It may dial the other nodes, and those connections have to belong to the leader's machine.
    let node = leader.node.clone();
    let transfer = async move { node.transfer_leadership(group, to as u64 + 1).await };
    leader.run_inside(transfer).await?.ok()
}
