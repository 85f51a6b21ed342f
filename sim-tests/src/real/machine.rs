//! Real nodes that are killed, stopped and restarted, and the links between them.

use std::io;
use std::path::PathBuf;
use std::time::Duration;

use ops::verify::online::fetch;
use server::config::RaftTiming;
use test_disks::volatile_cache_disk::CacheMode;
use tokio::process::{Child, Command};
use workload::local_cluster::{Cluster, Error, Plan};
use workload::sandbox::Faults;

use super::links::Links;
use super::plan::{NODES, SHARDS};
use crate::fault::Target;
use crate::seed::Stream;

/// Maximum duration of a node's restart.
const BACK_WITHIN: Duration = Duration::from_secs(60);
/// Deadline for asking a node for the leader.
const STATUS_WITHIN: Duration = Duration::from_millis(300);

const PROVIDER_FAULTS: Faults = Faults {
    delay_ms: 5,
    lost_answer_percent: 3,
    decline_percent: 5,
    duplicate_webhook_percent: 10,
    reorder_webhooks: true,
    ..Faults::NONE
};

/// Configuration of a run's nodes.
#[derive(Clone, Debug)]
pub struct Setup {
    pub program: PathBuf,
    /// Directory of all files.
    pub dir: PathBuf,
    /// Whether disks report syncs without syncing. Such a run has to fail.
    pub lying_disks: bool,
}

/// The cluster under test.
pub struct TestCluster {
    pub cluster: Cluster,
    pub links: Links,
    lying_disks: bool,
    random: Stream,
}

impl TestCluster {
    /// Starts the cluster and waits until it is ready.
    pub async fn start(setup: &Setup, seed: u64) -> Result<Self, Error> {
        let plan = Plan::new(NODES as u64, SHARDS, setup.dir.clone());
        let mut cluster = Cluster::prepare(&plan, setup.program.clone())?;
        // With few entries between snapshots, recovery meets snapshots, purges and reused segments.
        cluster.raft = Some(RaftTiming {
            snapshot_every_entries: 1_000,
            ..RaftTiming::default()
        });
        let peers: Vec<_> = cluster.nodes.iter().map(|node| node.peer).collect();
        let links = Links::open(&peers).await;
        let (links, addresses) = links.map_err(|source| Error::Spawn {
            what: "the links".to_owned(),
            source,
        })?;
        for (node, address) in cluster.nodes.iter_mut().zip(addresses) {
            node.advertised_peer = address;
        }
        let mut machine = Self {
            cluster,
            links,
            lying_disks: setup.lying_disks,
            random: Stream::new(seed, "disks"),
        };
        machine.cluster.write_configs()?;
        for node in 0..NODES {
            // Disks report false syncs only after the first restart, because the cluster has to be initialized
            // first.
            machine.boot(node, "lose-unsynced".to_owned())?;
        }
        machine.cluster.initialize().await?;
        machine.cluster.provider.set_faults(PROVIDER_FAULTS).await?;
        Ok(machine)
    }

    /// Kills nodes at the same time.
    pub fn kill(&mut self, nodes: &[usize]) {
        self.cluster.kill_nodes(nodes);
        nodes.iter().for_each(|node| self.links.set_pid(*node, None));
    }

    /// Starts a node on the data of its previous process.
    pub fn restart(&mut self, node: usize) -> Result<(), Error> {
        let seed = self.random.next();
        let disk = match (self.lying_disks, self.random.percent(60)) {
            (true, _) => format!("ignore-syncs:{seed}"),
            (false, true) => format!("lose-unsynced:{seed}"),
            (false, false) => "lose-unsynced".to_owned(),
        };
        self.boot(node, disk)
    }

    fn boot(&mut self, node: usize, disk: String) -> Result<(), Error> {
        debug_assert!(disk.parse::<CacheMode>().is_ok(), "{disk}");
        self.cluster.start_node_with(node, &["--disk".to_owned(), disk])?;
        self.links.set_pid(node, self.cluster.nodes[node].pid());
        Ok(())
    }

    /// Waits until all nodes answer.
    ///
    /// # Errors
    /// A node has exited by itself or did not answer in time.
    pub async fn await_alive(&mut self) -> Result<(), Error> {
        for node in 0..NODES {
            self.cluster
                .await_probe(node, "/livez", "alive again", BACK_WITHIN)
                .await?;
        }
        Ok(())
    }

    /// Stops a process and continues it later. A helper process does this, so that the node continues even if
    /// this program dies.
    pub fn stall(&self, node: usize, for_ms: u64) -> io::Result<Option<Child>> {
        let Some(pid) = self.cluster.nodes[node].pid() else {
            return Ok(None);
        };
        let seconds = format!("{}.{:03}", for_ms / 1_000, for_ms % 1_000);
        let script = "kill -STOP $0; sleep $1; kill -CONT $0";
        let helper = Command::new("sh")
            .args(["-c", script, &pid.to_string(), &seconds])
            .spawn()?;
        Ok(Some(helper))
    }

    /// The node that a fault hits now.
    pub async fn find(&self, target: Target) -> usize {
        match target {
            Target::Node(node) => node,
            Target::Leader(group) => match self.leader(group).await {
                Some(node) => node,
                None => self.random.below(NODES as u64) as usize,
            },
        }
    }

    /// The leader of a group according to any node.
    pub async fn leader(&self, group: u32) -> Option<usize> {
        for admin in self.cluster.admin_addresses() {
            let Ok(status) = fetch::status(admin, STATUS_WITHIN).await else {
                continue;
            };
            let of_group = status.groups.iter().find(|status| status.group == group);
            if let Some(leader) = of_group.and_then(|status| status.leader) {
                return usize::try_from(leader - 1).ok();
            }
        }
        None
    }
}
