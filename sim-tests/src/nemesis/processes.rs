//! Faults of processes and machines: kills, power failures, stopped processes, wrong clocks, replaced nodes, and
//! leaders that change. Each function injects one and ends it; `None` if no node suits it.

use std::sync::Arc;

use test_disks::sim_disk::CrashMode;

use super::pause;
use super::target::{known, running};
use crate::fault::Target;
use crate::history::History;
use crate::world::World;
use crate::world::machine::Why;

pub async fn kill(world: &World, node: Target, power: bool, down_ms: u64) -> Option<()> {
    let node = running(world, node)?;
    world.count("1 a node is killed and restarted");
    world.kill(node, power);
    pause(down_ms).await;
    world.restart(node);
    Some(())
}

pub async fn power_cut(world: &World, down_ms: u64) -> Option<()> {
    world.count("2 all nodes lose power");
    kill_many(world, world.nodes_with_disks(), true, down_ms).await
}

pub async fn kill_majority(world: &World, power: bool, down_ms: u64) -> Option<()> {
    world.count("2 most nodes are killed at once");
    let mut most = world.members();
    most.truncate(most.len() / 2 + 1);
    kill_many(world, most, power, down_ms).await
}

async fn kill_many(world: &World, nodes: Vec<usize>, power: bool, down_ms: u64) -> Option<()> {
    for node in &nodes {
        if !world.is_down(*node) {
            world.kill(*node, power);
        }
    }
    pause(down_ms).await;
    for node in nodes {
        world.restart(node);
    }
    Some(())
}

pub async fn kill_repeatedly(world: &World, node: Target, times: u64, every_ms: u64) -> Option<()> {
    let node = running(world, node)?;
    world.count("4 a node is killed repeatedly");
    for _ in 0..times {
        world.kill(node, false);
        pause(every_ms / 4).await;
        world.restart(node);
        pause(every_ms - every_ms / 4).await;
    }
    Some(())
}

/// Each time, power fails during many writes: while one sync is slow, others queue up, and their combined write is
/// torn. Then power fails a few more times before the remains are overwritten.
pub async fn tear_writes(world: &World, node: Target, times: u64, every_ms: u64) -> Option<()> {
    let node = running(world, node)?;
    world.count("4 power fails repeatedly");
    for _ in 0..times {
        pause(every_ms / 2).await;
        world.stall(node, None, every_ms);
        pause(every_ms / 2).await;
        world.let_one_sync_pass(node);
        pause(125).await;
        for life_ms in [20, 15, 12, 10, 8, 6, 4, 3].map(|part| every_ms / part) {
            down_and_up(world, node, CrashMode::KeepSubset, 20).await;
            pause(life_ms).await;
        }
    }
    Some(())
}

/// A node loses power for a while, if it is running.
pub async fn down_and_up(world: &World, node: usize, mode: CrashMode, down_ms: u64) {
    if !world.is_down(node) {
        world.crash(node, mode);
    }
    world.unstall(node);
    pause(down_ms).await;
    world.restart(node);
}

pub async fn stop(world: &World, node: Target, for_ms: u64) -> Option<()> {
    let node = running(world, node)?;
    world.count("5 a process is stopped for a while");
    world.pause(node);
    pause(for_ms).await;
    world.resume(node);
    Some(())
}

pub fn panic(world: &World, group: u32) -> Option<()> {
    let node = running(world, Target::Leader(group))?;
    world.panic_at(node, group);
    Some(())
}

pub async fn clock_jump(world: &World, node: Target, by_ms: i64, for_ms: u64) -> Option<()> {
    let node = known(world, node)?;
    world.count(if by_ms > 0 {
        "26 a clock jumps forward"
    } else {
        "26 a clock jumps back"
    });
    world.shift_clock(node, by_ms);
    pause(for_ms).await;
    world.shift_clock(node, -by_ms);
    Some(())
}

pub fn wipe(world: &World, node: Target) -> Option<()> {
    let node = running(world, node).filter(|node| world.may_lose(*node))?;
    world.count("22 an empty disk and a new node id");
    world.kill(node, true);
    world.retire(node, Why::Wiped);
    Some(())
}

pub fn replace(world: &World, node: Target) -> Option<()> {
    let node = running(world, node).filter(|node| world.may_lose(*node))?;
    world.retire(node, Why::Replaced);
    Some(())
}

pub async fn move_leader(world: &Arc<World>, history: &History, group: u32, to: usize) -> Option<()> {
    let leader = running(world, Target::Leader(group)).filter(|leader| *leader != to)?;
    let leader = world.running_node(leader)?;
    let node = leader.node.clone();
    let moving = async move { node.transfer_leadership(group, to as u64 + 1).await };
    let moved = leader.run_inside(moving).await;
    history.note(&format!("nemesis: moved: {moved:?}"));
    if moved.is_some_and(|moved| moved.is_ok()) {
        world.count("28 a leadership is transferred");
    }
    Some(())
}

pub async fn start_election(world: &World, group: u32, node: usize) -> Option<()> {
    let started = world.running_node(node)?.node.start_election(group).await;
    if started.is_ok() {
        world.count("28 a node starts a needless election");
    }
    Some(())
}

pub async fn burst(world: &World, history: &History, node: Target, requests: u64) -> Option<()> {
    let node = running(world, node)?;
    let (sent, shed) = world.send_burst(node, requests).await;
    history.note(&format!("nemesis: {shed} of {sent} shed"));
    if sent > 0 {
        world.count("33 a burst of requests");
        world.fault_counts.count_many("33 a request is shed", shed);
    }
    Some(())
}
