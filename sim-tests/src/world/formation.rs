//! Formation of the cluster, by `usher init` or by the setting `bootstrap`.
//!
//! With `founder_silent_ms`, one founder is down or cut off meanwhile. The cluster version cannot be raised without it,
//! so the others have to wait: they are not ready, and `usher init` names the founder (`formation_waits_for_all`).

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use catalogue::version::PREVIOUS;
use cluster::SYSTEM_GROUP;
use http::Request;
use tokio::time::{sleep, timeout};

use super::{RunningNode, World};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::seed::Stream;

const PROPERTY: &str = "formation_waits_for_all";
const PAUSE: Duration = Duration::from_millis(500);
/// Much less than the first election takes.
const LOOK_EVERY: Duration = Duration::from_millis(1);
/// Allows for several attempts, each of which waits for the silent founder.
const NAMED_WITHIN: Duration = Duration::from_secs(90);
const FORMED_WITHIN: Duration = Duration::from_secs(400);

struct Formation {
    world: Arc<World>,
    operator: Client<World>,
    random: Stream,
}

/// Returns when the cluster exists at the newest version that its nodes support.
pub async fn form(world: &Arc<World>, history: &Arc<History>) {
    let entropy = world.scenario.entropy;
    let formation = Formation {
        world: world.clone(),
        operator: Client::new(world.clone(), history.clone(), entropy, "operator"),
        random: Stream::new(entropy, "formation"),
    };
    let formed = timeout(FORMED_WITHIN, formation.run()).await;
    formed.expect("the nodes form a cluster");
}

impl Formation {
    async fn run(&self) {
        let scenario = &self.world.scenario;
        self.until(|_| true).await;
        if scenario.founder_silent_ms > 0 {
            self.silence_a_founder().await;
        }
        if scenario.bootstraps() {
            let has_shards = |it: &RunningNode| it.replicas.catalogue.read(|it, _, _| it.router().is_some());
            self.until(has_shards).await;
            return self.world.count("the nodes form their cluster");
        }
        // `usher init` repeats its request until the cluster exists.
        loop {
            let reply = self.init(self.operator.random().next()).await;
            // A cluster that was formed too early keeps its version, and the run goes on to its checks.
            if let Reply::Answered(200, body) = reply
                && (body["version"] == scenario.first_version() || !self.world.reported_violations().is_empty())
            {
                return;
            }
            self.operator.pause(200, 600).await;
        }
    }

    async fn silence_a_founder(&self) {
        let (world, scenario) = (&self.world, &self.world.scenario);
        let silent = self.random.below(scenario.nodes as u64) as usize;
        // A bootstrap begins only when all founders answer.
        while scenario.bootstraps() && !self.has_begun() {
            sleep(LOOK_EVERY).await;
        }
        let is_down = self.random.percent(50);
        let links = world.links_of(silent, true, true);
        let row = if is_down {
            "39 a founder is down"
        } else {
            "39 a founder is cut off"
        };
        world.count(row);
        let history = self.operator.history();
        history.note(&format!("{row}: node {}", silent + 1));
        if is_down {
            world.kill(silent, false);
        } else {
            world.connectivity.cut(&links);
        }
        if !scenario.bootstraps() {
            let named = timeout(NAMED_WITHIN, self.init_without(silent)).await;
            if named.is_err() {
                let found = format!("`usher init` does not name node {}", silent + 1);
                world.report_violation(PROPERTY, found);
            }
        }
        let until = world.elapsed() + Duration::from_millis(scenario.founder_silent_ms);
        while world.elapsed() < until {
            self.check_readiness().await;
            sleep(PAUSE).await;
        }
        history.note(&format!("node {} answers again", silent + 1));
        if is_down {
            world.restart(silent);
        } else {
            world.connectivity.restore(&links);
        }
    }

    /// Repeats `usher init` at another founder until it names the silent one.
    async fn init_without(&self, silent: usize) {
        let nodes = self.world.scenario.nodes as u64;
        let at = (silent as u64 + self.random.between(1, nodes - 1)) % nodes;
        let name = format!("node {} does not answer", silent + 1);
        loop {
            match self.init(at).await {
                reply @ Reply::Answered(503, _) if reply.contains(&name) => return,
                Reply::Answered(200, body) => {
                    let found = format!("{name}, and `usher init` succeeds: {body}");
                    return self.world.report_violation(PROPERTY, found);
                }
                _ => self.operator.pause(200, 600).await,
            }
        }
    }

    async fn init(&self, at: u64) -> Reply {
        let (path, nothing) = ("/operator/admin/init", serde_json::json!({}));
        let reply = self.operator.call_at(at, "POST", path, None, &nothing);
        let reply = reply.await;
        let history = self.operator.history();
        history.note(&format!("init: {}", reply.code()));
        reply
    }

    /// A node whose catalogue is still not raised after its answer must not have been ready.
    async fn check_readiness(&self) {
        for node in self.world.members() {
            let request = Request::get("/readyz").body(Bytes::new());
            let request = request.expect("a well formed request");
            let answer = self.world.exchange(node as u64, request).await;
            let running = self.world.running_node(node);
            if answer.is_some_and(|it| it.status == 200) && running.is_some_and(|it| !is_raised(&it)) {
                let found = format!("node {} is ready before the raise", node + 1);
                self.world.report_violation(PROPERTY, found);
            }
        }
    }

    /// Whether a founder has initialized the system group.
    fn has_begun(&self) -> bool {
        let running = self.world.running_members();
        let mut groups = running.iter().flat_map(|(_, node)| node.status());
        groups.any(|it| it.group == SYSTEM_GROUP && !it.voters.is_empty())
    }

    /// Waits until all founders run and meet the condition.
    async fn until(&self, is_met: impl Fn(&RunningNode) -> bool) {
        let meets = |node| self.world.running_node(node).is_some_and(|it| is_met(&it));
        while !self.world.members().into_iter().all(meets) {
            sleep(PAUSE).await;
        }
    }
}

fn is_raised(node: &RunningNode) -> bool {
    node.replicas.catalogue.read(|it, _, _| it.version()) >= PREVIOUS
}
