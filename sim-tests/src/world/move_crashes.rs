//! Kills a node at a step of a move: the one that carries the step out, the leader of the group, or the node that the
//! step names.

use std::sync::{Arc, Weak};
use std::time::Duration;

use cluster::plan::Step;
use tokio::sync::mpsc;

use super::World;
use crate::history::History;
use crate::seed::Stream;

/// A step takes a few round trips and syncs. The kill comes before, during or right after them.
const DELAY_MS_MAX: u64 = 40;

/// Receives the steps inside the nodes' processes.
#[derive(Clone)]
pub struct MoveCrashes(mpsc::UnboundedSender<MoveStep>);

pub struct MoveStep {
    /// In the fault list.
    row: &'static str,
    /// Indexes of the nodes that take part.
    nodes: Vec<usize>,
    group: Option<u32>,
}

impl MoveCrashes {
    pub fn new() -> (Self, mpsc::UnboundedReceiver<MoveStep>) {
        let (sender, steps) = mpsc::unbounded_channel();
        (Self(sender), steps)
    }

    /// The placement reconciler of `node` is about to carry out a step.
    #[rustfmt::skip] // one step a line
    pub fn before(&self, node: usize, step: &Step) {
        let (row, group, named) = match step {
            Step::RegisterNode { .. } => return,
            Step::SetPlacement { .. } => ("36 a crash while the placement is set", None, None),
            Step::AddLearner { group, node, .. } => ("36 a crash while a learner is added", Some(group), Some(node)),
            Step::ChangeVoters { group, voters } => ("36 a crash while voters change", Some(group), voters.last()),
            Step::FinishVoterChange { group, voters } => ("36 a crash while a change of voters is finished", Some(group), voters.last()),
            Step::TransferLeader { group, to } => ("36 a crash while a leadership is transferred", Some(group), Some(to)),
            Step::RemoveLearner { group, node } => ("36 a crash while a learner is removed", Some(group), Some(node)),
            Step::ReleaseReplica { group, node } => ("36 a crash while a replica is released", Some(group), Some(node)),
            Step::FinishNewShards { .. } => ("36 a crash while added shards become usable", None, None),
            Step::FinishNodeRemoval { .. } => ("36 a crash while a node's removal is finished", None, None),
        };
        let nodes = [node].into_iter().chain(named.map(|id| *id as usize - 1)).collect();
        self.send(MoveStep { row, nodes, group: group.copied() });
    }

    /// A node takes a step by itself.
    pub fn at(&self, node: usize, row: &'static str) {
        let (nodes, group) = (vec![node], None);
        self.send(MoveStep { row, nodes, group });
    }

    fn send(&self, step: MoveStep) {
        // Fails after the faults have ended.
        let _ = self.0.send(step);
    }
}

/// Injects the crashes until the world heals.
pub async fn run(world: Weak<World>, history: Arc<History>, mut steps: mpsc::UnboundedReceiver<MoveStep>) {
    let Some(scenario) = world.upgrade().map(|world| world.scenario.clone()) else {
        return;
    };
    let random = Stream::new(scenario.entropy, "move crashes");
    while let Some(MoveStep { row, mut nodes, group }) = steps.recv().await {
        let Some(world) = world.upgrade().filter(|world| !world.is_healed()) else {
            return;
        };
        if !world.has_faults() || !random.percent(scenario.move_crash_percent) {
            continue;
        }
        nodes.extend(group.and_then(|group| world.leader(group)));
        let victim = nodes[random.below(nodes.len() as u64) as usize];
        let (delay_ms, down_ms) = (random.below(DELAY_MS_MAX), random.between(50, 2_000));
        let (power, history) = (random.percent(50), history.clone());
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_millis(delay_ms)).await;
            if world.is_healed() || world.is_down(victim) {
                return;
            }
            history.note(&format!("{row}: node {} is killed", victim + 1));
            world.count(row);
            world.kill(victim, power);
            tokio::time::sleep(Duration::from_millis(down_ms)).await;
            world.restart(victim);
        });
    }
}
