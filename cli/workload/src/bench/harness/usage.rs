//! Resources that the nodes of a cluster have used, read from `/proc` and from the metrics of the nodes.

use std::time::Instant;

use http_client::Connection;
use server::config::Role;
use server::metric_rates::Scrape;

use super::process::Process;
use super::{Error, get};
use crate::local_cluster::{Cluster, Node};

/// The usage of all nodes at one time.
pub struct ResourceUsage {
    at: Instant,
    nodes: Vec<NodeUsage>,
}

#[derive(Clone, Debug, Default)]
struct NodeUsage {
    process: Process,
    scrape: Scrape,
}

/// The difference between two times, summed over all nodes.
#[derive(Clone, Copy, Debug, Default)]
pub struct UsageDelta {
    pub seconds: f64,
    pub nodes: f64,
    pub cpu_s: f64,
    /// Growth of resident memory.
    pub rss_bytes: f64,
    /// Applied commands. A command counts once, although every replica applies it.
    pub commands: f64,
    /// Applied log entries, which count once as well.
    pub entries: f64,
    pub syncs: f64,
    pub log_bytes: f64,
    pub frames: f64,
    pub link_bytes: f64,
    /// Answered requests of the public API.
    pub requests: f64,
    /// Requests that fronts have passed on to core nodes.
    pub forwarded: f64,
}

/// Runs `work`, and returns its result with what all members have used meanwhile.
pub async fn during<T>(
    cluster: &Cluster,
    work: impl Future<Output = Result<T, Error>>,
) -> Result<(T, UsageDelta), Error> {
    let before = ResourceUsage::read(cluster).await?;
    let result = work.await?;
    Ok((result, ResourceUsage::read(cluster).await?.since(&before)))
}

/// Like [`during`], but for each node, including fronts.
pub async fn by_node<T>(cluster: &Cluster, work: impl Future<Output = Result<T, Error>>) -> Result<(T, ByNode), Error> {
    let mut before = Vec::new();
    for node in &cluster.nodes {
        before.push(ResourceUsage::of(&[node]).await?);
    }
    let (result, mut used) = (work.await?, Vec::new());
    for (node, before) in cluster.nodes.iter().zip(&before) {
        used.push((node.role, ResourceUsage::of(&[node]).await?.since(before)));
    }
    Ok((result, ByNode(used)))
}

pub struct ByNode(Vec<(Role, UsageDelta)>);

pub type Figure = fn(&UsageDelta) -> f64;

impl ByNode {
    /// One value for each node with this role.
    pub fn each(&self, role: Role, what: Figure) -> Vec<f64> {
        let nodes = self.0.iter().filter(|(of_node, _)| *of_node == role);
        nodes.map(|(_, used)| what(used)).collect()
    }

    pub fn total(&self, role: Role, what: Figure) -> f64 {
        self.each(role, what).into_iter().sum()
    }

    pub fn highest(&self, role: Role, what: Figure) -> f64 {
        self.each(role, what).into_iter().fold(0.0, f64::max)
    }
}

impl ResourceUsage {
    pub async fn read(cluster: &Cluster) -> Result<Self, Error> {
        Self::of(&cluster.members().collect::<Vec<_>>()).await
    }

    pub async fn of(measured: &[&Node]) -> Result<Self, Error> {
        let mut nodes = Vec::new();
        for node in measured {
            let pid = node.pid().ok_or_else(|| Error::missing(&node.name()))?;
            let (process, mut admin) = (Process::of(pid)?, Connection::new(node.admin));
            let metrics = get(&mut admin, "/metrics").await?.body;
            let scrape = Scrape::parse(&String::from_utf8_lossy(metrics));
            nodes.push(NodeUsage { process, scrape });
        }
        let at = Instant::now();
        Ok(Self { at, nodes })
    }

    /// Whether the read models are complete, and no message between shards, payment or email is pending.
    pub fn is_idle(&self) -> bool {
        let pending = [
            "usher_ledger_messages_owed",
            "usher_ledger_payments_owed",
            "usher_api_mails_waiting",
        ];
        self.nodes.iter().all(|NodeUsage { scrape, .. }| {
            scrape.sum("usher_read_model_complete", &[]) > 0.0
                && pending.iter().all(|name| scrape.sum(name, &[]) == 0.0)
        })
    }

    /// The average of all nodes.
    pub fn mean(&self, what: impl Fn(&Process) -> f64) -> f64 {
        let all: f64 = self.nodes.iter().map(|node| what(&node.process)).sum();
        all / self.nodes.len().max(1) as f64
    }

    pub fn since(&self, before: &Self) -> UsageDelta {
        let sum = |usage: &Self, what: &dyn Fn(&NodeUsage) -> f64| -> f64 { usage.nodes.iter().map(what).sum() };
        let grown = |what: &dyn Fn(&NodeUsage) -> f64| sum(self, what) - sum(before, what);
        let counted = |name: &'static str| grown(&move |node: &NodeUsage| node.scrape.sum(name, &[]));
        let replicated = |name, label| self.most_advanced(name, label) - before.most_advanced(name, label);
        UsageDelta {
            seconds: (self.at - before.at).as_secs_f64(),
            nodes: self.nodes.len() as f64,
            cpu_s: grown(&|node| node.process.cpu_s),
            rss_bytes: grown(&|node| node.process.rss_bytes as f64),
            commands: replicated("usher_ledger_commands_total", "shard"),
            entries: replicated("usher_raft_applied_index", "group"),
            syncs: counted("usher_wal_syncs_total"),
            log_bytes: counted("usher_wal_written_bytes_total"),
            frames: counted("usher_links_frames_total"),
            link_bytes: counted("usher_links_payload_bytes_total"),
            requests: counted("usher_api_requests_total"),
            forwarded: counted("usher_front_forwarded_total"),
        }
    }

    /// The sum of a counter over all groups, with the highest value among the replicas of each group.
    fn most_advanced(&self, name: &str, label: &str) -> f64 {
        let mut all = std::collections::BTreeMap::<u32, f64>::new();
        for node in &self.nodes {
            for (group, value) in node.scrape.by_number(name, label, &[]) {
                let known = all.entry(group).or_default();
                *known = known.max(value);
            }
        }
        all.values().sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn usage(texts: &[&str], cpu_s: f64) -> ResourceUsage {
        let node = |text: &&str| NodeUsage {
            process: Process {
                cpu_s,
                ..Process::default()
            },
            scrape: Scrape::parse(text),
        };
        ResourceUsage {
            at: Instant::now(),
            nodes: texts.iter().map(node).collect(),
        }
    }

    #[test]
    fn counters_of_nodes_add_up_and_replicated_entries_count_once() {
        let before = usage(&["usher_wal_syncs_total 5\n", "usher_wal_syncs_total 7\n"], 1.0);
        let one = "usher_wal_syncs_total 15\nusher_ledger_commands_total{shard=\"1\"} 40\n\
                   usher_raft_applied_index{group=\"1\"} 4\nusher_raft_applied_index{group=\"0\"} 2\n";
        let two = "usher_wal_syncs_total 10\nusher_ledger_commands_total{shard=\"1\"} 38\n\
                   usher_raft_applied_index{group=\"1\"} 3\n";
        let used = usage(&[one, two], 3.0).since(&before);
        assert_eq!((used.syncs, used.commands, used.entries), (13.0, 40.0, 6.0));
        assert_eq!((used.cpu_s, used.nodes), (4.0, 2.0));
    }
}
