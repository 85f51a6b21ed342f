//! An operator who adds shard nodes and shards during the sale, drains a shard node and lets it return, and removes
//! another one.
//!
//! Clusters grow to up to 12 nodes (settings `shard_nodes` and `added_shards`).

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use server::admin::MembersView;
use test_disks::sim_disk::CrashMode;

use super::machine::MachineState;
use super::operator::Operator;
use super::{World, first_shard_node};
use crate::history::History;
use crate::seed::Stream;

const PAUSE: Duration = Duration::from_millis(500);

pub struct ScaleOut {
    world: Arc<World>,
    operator: Operator,
    random: Stream,
}

impl ScaleOut {
    pub fn new(world: Arc<World>, history: Arc<History>) -> Self {
        let entropy = world.scenario.entropy;
        Self {
            random: Stream::new(entropy, "scale-out"),
            operator: Operator::new(world.clone(), history, "scale-out requests"),
            world,
        }
    }

    /// What happens before the events are created.
    pub async fn before_sale(&self) {
        if self.world.scenario.scales_out_early {
            self.begin().await;
            self.until(|it| it.settled || self.waits_only_for_clocks(it)).await;
        }
    }

    /// Whether all remaining steps transfer a leadership to a node whose clock is wrong. Clocks are skewed from the
    /// start, and such a node must not lead until the world has healed.
    fn waits_only_for_clocks(&self, members: &MembersView) -> bool {
        let nodes = self.world.nodes_with_disks().into_iter();
        let refused: Vec<String> = nodes
            .filter_map(|node| self.world.running_node(node))
            .filter(|running| running.node.health().clock_is_far())
            .map(|running| format!("transfer the leadership to node {}", running.id))
            .collect();
        let is_refused = |step: &String| refused.iter().any(|it| step.ends_with(it));
        members.blocked.is_empty() && members.steps.iter().all(is_refused)
    }

    /// Returns when all moves have ended.
    pub async fn during_sale(self) {
        let scenario = &self.world.scenario;
        if scenario.shard_nodes == 0 && scenario.added_shards == 0 {
            return;
        }
        if !scenario.scales_out_early {
            self.pause().await;
            self.begin().await;
        }
        let nodes = self.shard_nodes();
        if let [first, .., last] = nodes[..] {
            self.pause().await;
            self.join(&nodes[nodes.len().div_ceil(2)..]).await;
            self.rebalance("all").await;
            self.pause().await;
            self.drain_and_return(first).await;
            self.remove(last).await;
        } else if let [only] = nodes[..] {
            self.drain_and_return(only).await;
        }
        let shards = scenario.all_shards();
        self.until(|it| it.settled && it.shards == shards).await;
    }

    /// Adds the first half of the shard nodes, and the shards.
    async fn begin(&self) {
        let nodes = self.shard_nodes();
        if !nodes.is_empty() {
            self.join(&nodes[..nodes.len().div_ceil(2)]).await;
            self.rebalance("first").await;
        }
        if self.world.scenario.added_shards > 0 {
            let body = json!({ "to": self.world.scenario.all_shards() });
            // A repeated request changes nothing, and has no audit record.
            self.request("shards", None, "POST", "shards", &body).await;
            self.world.count("37 shards are added");
        }
    }

    fn shard_nodes(&self) -> Vec<usize> {
        let scenario = &self.world.scenario;
        let nodes = first_shard_node(scenario)..;
        nodes.take(scenario.shard_nodes).collect()
    }

    async fn join(&self, nodes: &[usize]) {
        for node in nodes {
            self.world.switch_on(*node);
            self.world.lock(&self.world.shard_nodes).insert(*node);
            self.world.count("37 a shard node joins");
        }
        let has_answered = |members: &MembersView, node: &usize| {
            let mut known = members.nodes.iter();
            known.any(|known| known.id == id(*node) && known.heard_ms.is_some())
        };
        self.until(|members| nodes.iter().all(|node| has_answered(members, node)))
            .await;
    }

    async fn rebalance(&self, name: &str) {
        let action = Some("cluster.rebalance");
        self.request(name, action, "POST", "rebalance?anyway=true", &json!({}))
            .await;
    }

    /// The node closes all of its shards, and opens some of them again.
    async fn drain_and_return(&self, node: usize) {
        let path = |action| format!("members/{}/{action}?anyway=true", id(node));
        self.request("away", Some("node.drain"), "POST", &path("drain"), &Value::Null)
            .await;
        let has_closed = || self.world.running_node(node).is_some_and(|it| it.node.groups() == [0]);
        while !has_closed() {
            tokio::time::sleep(PAUSE).await;
        }
        self.request("back", Some("node.undrain"), "POST", &path("undrain"), &Value::Null)
            .await;
        self.rebalance("back").await;
        self.world.count("37 a shard node is drained and returns");
    }

    async fn remove(&self, node: usize) {
        let path = format!("members/{}?anyway=true", id(node));
        self.request("leave", Some("node.remove"), "DELETE", &path, &Value::Null)
            .await;
        self.until(|members| members.gone.contains(&id(node))).await;
        self.world.lock(&self.world.shard_nodes).remove(&node);
        let machine = &self.world.machines[node];
        machine.process.set_state(MachineState::Gone);
        machine.stop(CrashMode::KeepAll);
        self.world.count("37 a shard node leaves");
    }

    /// Repeats a request until it is granted. `action` is its record in the audit log.
    async fn request(&self, name: &str, action: Option<&str>, method: &str, path: &str, body: &Value) {
        let path = format!("/operator/admin/{path}");
        for attempt in 0.. {
            let request = format!("scale-out-{name}-{}-{attempt}", action.unwrap_or(method));
            if self.operator.ask(method, &path, &request, body).await.is_some() {
                return action.into_iter().for_each(|it| self.operator.granted(&request, it));
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn until(&self, holds: impl Fn(&MembersView) -> bool) {
        loop {
            tokio::time::sleep(PAUSE).await;
            let members = self.operator.ask("GET", "/operator/admin/members", "", &Value::Null);
            let members = members.await.map(serde_json::from_value::<MembersView>);
            let members = members.map(|it| it.expect("the node has written it"));
            if members.is_some_and(|it| !it.outside && it.placement > 0 && holds(&it)) {
                return;
            }
        }
    }

    async fn pause(&self) {
        let ms = self.random.below(self.world.scenario.duration_ms / 5);
        tokio::time::sleep(Duration::from_millis(ms)).await;
    }
}

fn id(node: usize) -> u64 {
    node as u64 + 1
}
