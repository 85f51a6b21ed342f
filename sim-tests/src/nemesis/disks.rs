//! Faults of disks: damaged and missing data, failed and slow syncs, and no space. Each function injects one and ends
//! it; `None` if no node suits it.

use raft_node::storage::SpaceLevel;
use test_disks::sim_disk::CrashMode;

use super::processes::down_and_up;
use super::target::running;
use super::{combined, pause};
use crate::fault::{Corruption, FileKind, Target};
use crate::history::History;
use crate::world::World;

/// Damage to one file of a node.
pub struct Damage {
    pub corruption: Corruption,
    pub file: FileKind,
    /// Selects the damaged position.
    pub position: u64,
}

/// The process dies but not the machine, so its disk keeps all synced data except what this fault damages.
pub async fn corrupt(world: &World, history: &History, node: Target, damage: Damage, down_ms: u64) -> Option<()> {
    let node = running(world, node).filter(|node| world.may_lose(*node))?;
    world.kill(node, false);
    let Damage {
        corruption,
        file,
        position,
    } = damage;
    if let Some(path) = world.corrupt(node, corruption, file, position) {
        history.note(&format!("nemesis: {path} of node {} is damaged", node + 1));
        world.count(match (corruption, file) {
            (Corruption::Missing, _) => "23 a snapshot is missing",
            (Corruption::Short, _) => "23 a snapshot is truncated",
            (Corruption::BitFlip, FileKind::Log | FileKind::Tail) => "18 a bit of the log flips",
            (Corruption::BitFlip, FileKind::Snapshot) => "18 a bit of a snapshot flips",
            (Corruption::Misdirected, _) => "18 a write is misdirected",
            (Corruption::Stale, _) => "18 a sector is stale",
        });
    }
    pause(down_ms).await;
    world.restart(node);
    Some(())
}

pub async fn sync_error(world: &World, node: Target, power_after_ms: Option<u64>) -> Option<()> {
    let node = running(world, node)?;
    world.disk(node).fail_next_sync();
    let Some(after_ms) = power_after_ms else {
        return Some(());
    };
    pause(after_ms).await;
    world.count("19 a sync fails, and then power");
    down_and_up(world, node, CrashMode::LoseUnsynced, 500).await;
    Some(())
}

pub async fn unsynced(world: &World, node: Target, file: FileKind, for_ms: u64, down_ms: u64) -> Option<()> {
    let node = running(world, node)?;
    world.count("16 power fails after a while without a sync");
    combined::unsynced(world, node, file, for_ms).await;
    down_and_up(world, node, CrashMode::LoseUnsynced, down_ms).await;
    Some(())
}

pub async fn full(world: &World, node: Target, for_ms: u64) -> Option<()> {
    let node = running(world, node)?;
    // Derived from the duration, so that older plans keep their meaning.
    let all = for_ms % 4 == 0;
    let left = [2_000, 20_000, 300_000][for_ms as usize % 3];
    let (row, full) = if all {
        ("20 all disks are full", world.members())
    } else {
        ("20 a disk is full", vec![node])
    };
    world.count(row);
    for node in &full {
        let disk = world.disk(*node);
        disk.set_quota(Some(disk.used_bytes() + left));
    }
    pause(for_ms).await;
    for node in full {
        if let Some(running) = world.running_node(node)
            && running.node.health().disk_space().level() > SpaceLevel::Ample
        {
            world.count("20 a node reports that its disk is full");
        }
        world.disk(node).set_quota(None);
    }
    Some(())
}

pub async fn stall(world: &World, node: Target, for_ms: u64) -> Option<()> {
    let node = running(world, node)?;
    world.count("21 a disk does not complete syncs");
    world.stall(node, None, for_ms);
    pause(for_ms).await;
    Some(())
}

/// Builds a snapshot and purges the log up to it.
pub async fn compact(world: &World, group: u32, node: Target) -> Option<()> {
    let node = running(world, node).and_then(|node| world.running_node(node))?;
    if node.node.build_snapshot(group).await.is_ok() {
        world.count("29 a snapshot is built now");
    }
    pause(500).await;
    if node.node.purge_log(group).await.is_ok() {
        world.count("29 the log is purged up to its snapshot");
    }
    Some(())
}
