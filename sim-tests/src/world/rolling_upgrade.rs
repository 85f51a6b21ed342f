//! Upgrades the cluster node by node during the sale and its faults, and raises the cluster version at the end, as
//! `usher cluster upgrade --finish` does. It also attempts this too early. Some nodes try the new release and return to
//! the previous one before their upgrade.
//!
//! A node of the previous release is this program with the schema of that release ([`crate::earlier_release`]): it
//! supports the cluster version [`PREVIOUS`], reports that, and stops at newer commands. A node that has to stop is a
//! violation: `upgrades_are_safe`.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use catalogue::version::{NEWEST, PREVIOUS};
use http::Request;
use http_body_util::Full;
use madsim::task::NodeId;
use server::version::Survey;
use tokio::sync::oneshot;

use super::World;
use super::machine::MachineState;
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::release_changes::release_changes;
use crate::scenario::Scenario;
use crate::seed::Stream;

/// How long a node may take to answer before another one is asked.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Interval between two attempts.
const PAUSE: Duration = Duration::from_millis(700);
/// Limit for a cluster without faults in which all nodes run the new release.
const RAISED_WITHIN: Duration = Duration::from_secs(60);

/// The machines that run an earlier release at the moment. A bug that is planted in upgrades is not in that release.
#[derive(Default)]
pub struct EarlierNodes(Mutex<BTreeSet<NodeId>>);

impl EarlierNodes {
    /// An empty set, which decides where planted bugs of upgrades act.
    pub fn observe() -> Arc<Self> {
        let nodes = Arc::new(Self::default());
        let known = nodes.clone();
        let is_earlier = move || known.lock().contains(&madsim::plugin::node());
        probes::imitate_earlier_release_where(Box::new(is_earlier));
        nodes
    }

    /// Records which release the current machine runs.
    pub fn record(&self, is_earlier: bool) {
        let node = madsim::plugin::node();
        if is_earlier {
            self.lock().insert(node);
        } else {
            self.lock().remove(&node);
        };
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, BTreeSet<NodeId>> {
        self.0.lock().expect("no holder of the lock panics")
    }
}

/// Upgrades every node at its planned time. Returns when the version has been raised.
pub async fn keep(world: Arc<World>, history: Arc<History>) {
    let random = Stream::new(world.scenario.entropy, "upgrader");
    let steps = release_changes(&world.scenario.upgrades_ms, &world.scenario.trials_ms);
    let begin = world.elapsed();
    let mut untouched: BTreeSet<usize> = (0..world.scenario.upgrades_ms.len()).collect();
    for step in &steps {
        let at = begin + Duration::from_millis(step.at_ms);
        tokio::time::sleep(at.saturating_sub(world.elapsed())).await;
        untouched.remove(&step.node);
        // The version can be raised as soon as all members run the new release, and then there is no way back.
        // A member that is being replaced may have left the cluster already.
        let has_way_back = || !world.is_changing() && world.members().iter().any(|node| untouched.contains(node));
        if step.is_return && !has_way_back() {
            continue;
        }
        if random.percent(40) {
            let survey = raise(&world, random.below(64)).await;
            history.note(&format!("the version may be raised too early: {survey:?}"));
        }
        if random.percent(50) {
            stop_in_good_order(&world, step.node).await;
        }
        let supports = if step.is_return && has_way_back() {
            PREVIOUS
        } else {
            NEWEST
        };
        change_release(&world, step.node, supports);
        history.note(&format!(
            "node {} runs a release that supports version {supports}",
            step.node + 1
        ));
    }
    if steps.is_empty() {
        return;
    }
    loop {
        let survey = raise(&world, random.below(64)).await;
        history.note(&format!("the version is raised: {survey:?}"));
        match survey {
            Some(known) if known.version >= NEWEST => break,
            _ => tokio::time::sleep(PAUSE).await,
        }
    }
    world.fault_counts.count("30 the cluster version is raised");
}

/// Whether all shards have the newest cluster version at a running node. Until then, reports about refunds are refused.
pub fn is_finished(world: &World) -> bool {
    world.running_member(0).is_some_and(|running| {
        let mut ledgers = running.replicas.ledgers.values();
        ledgers.all(|it| it.read(|ledger, _, _| ledger.version() >= NEWEST))
    })
}

/// When [`keep`] has to have ended. A short sale can end before the last node's planned upgrade, and no upgrade
/// can be finished before that.
pub fn over_by(upgrades_ms: &[u64], begun: Duration, healed: Duration) -> Duration {
    let last = upgrades_ms.iter().max().copied().unwrap_or(0);
    healed.max(begun + Duration::from_millis(last)) + RAISED_WITHIN
}

/// As on SIGTERM: the node announces its exit, transfers its leaderships and stops.
async fn stop_in_good_order(world: &World, node: usize) {
    let Some(running) = world.running_node(node) else {
        return;
    };
    let stopping = running.node.clone();
    let stopped = running.run_inside(async move { stopping.shutdown().await }).await;
    if stopped.is_some() {
        world.fault_counts.count("30 a node shuts down");
    }
}

/// Restarts a node with another release. A node that is down gets it at its next start.
fn change_release(world: &World, node: usize, supports: u16) {
    let process = &world.machines[node].process;
    *world.lock(&process.supports) = supports;
    if process.state() == MachineState::Up && !world.is_down(node) {
        world.kill(node, false);
        world.restart(node);
    }
    world.fault_counts.count(match supports {
        NEWEST => "30 a node of an earlier release is upgraded",
        _ => "30 a node returns to the earlier release",
    });
}

/// Asks a running node to raise the version. Returns the releases of all nodes, or `None` if it refused.
async fn raise(world: &World, at: u64) -> Option<Survey> {
    let running = world.running_member(at)?;
    let request = Request::builder().method("POST").uri("/operator/admin/version");
    let request = request.body(Full::default()).expect("a well formed request");
    let (reply, answer) = oneshot::channel();
    running.inbox.send((request, reply)).await.ok()?;
    let answer = tokio::time::timeout(TIMEOUT, answer).await.ok()?.ok()?;
    match answer.status {
        200 => serde_json::from_slice(&answer.body).ok(),
        _ => {
            world.fault_counts.count("30 raising the version is refused");
            None
        }
    }
}

/// The version that a machine's release supports at its first start.
pub fn at_first(scenario: &Scenario, node: usize) -> u16 {
    match scenario.upgrades_ms.get(node) {
        Some(_) => PREVIOUS,
        None => NEWEST,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The sale had ended after 33 s while the last node's upgrade was planned for 86 s. The upgrade was then reported
    /// as stuck 60 s after the end of the faults, although it took only a second.
    #[test]
    fn an_upgrade_planned_for_long_after_the_sale_is_waited_for() {
        let second = Duration::from_secs;
        let by = over_by(&[41_000, 83_000], second(2), second(33));
        assert_eq!(by, second(85) + RAISED_WITHIN);
        let by = over_by(&[41_000, 83_000], second(2), second(500));
        assert_eq!(by, second(500) + RAISED_WITHIN);
    }
}
