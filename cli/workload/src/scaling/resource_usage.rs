//! Resources that the nodes of a cluster have used, read from `/proc` and from the metrics of the nodes.

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use super::Error;
use crate::load::cpu;
use crate::local_cluster::{Cluster, Node};
use http_client::{Connection, Request};
use server::metric_rates::Scrape;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// The usage of all nodes at one time.
pub(crate) struct ResourceUsage {
    at: Instant,
    nodes: Vec<NodeUsage>,
}

#[derive(Clone, Debug, Default)]
struct NodeUsage {
    process: Process,
    scrape: Scrape,
}

/// Usage of a process as the operating system reports it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Process {
    pub(crate) cpu_s: f64,
    /// Resident memory.
    pub(crate) rss_bytes: u64,
    pub(crate) threads: u64,
    /// Open files, including sockets.
    pub(crate) files: u64,
}

/// The difference between two times, summed over all nodes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct UsageDelta {
    pub(crate) seconds: f64,
    pub(crate) nodes: f64,
    pub(crate) cpu_s: f64,
    /// Growth of resident memory.
    pub(crate) rss_bytes: f64,
    /// Applied commands. A command counts once, although every replica applies it.
    pub(crate) commands: f64,
    /// Applied log entries, which count once as well.
    pub(crate) entries: f64,
    pub(crate) syncs: f64,
    pub(crate) log_bytes: f64,
    pub(crate) frames: f64,
    pub(crate) link_bytes: f64,
    /// Answered requests of the public API.
    pub(crate) requests: f64,
}

impl ResourceUsage {
    pub(crate) async fn read(cluster: &Cluster) -> Result<Self, Error> {
        Self::of(&cluster.members().collect::<Vec<_>>()).await
    }

    pub(crate) async fn of(measured: &[&Node]) -> Result<Self, Error> {
        let mut nodes = Vec::new();
        for node in measured {
            let pid = node.pid().ok_or_else(|| Error::Missing(node.name()))?;
            nodes.push(NodeUsage {
                process: Process::of(pid)?,
                scrape: scrape(node.admin).await?,
            });
        }
        let at = Instant::now();
        Ok(Self { at, nodes })
    }

    /// The average of all nodes.
    pub(crate) fn mean(&self, what: impl Fn(&Process) -> f64) -> f64 {
        let all: f64 = self.nodes.iter().map(|node| what(&node.process)).sum();
        all / self.nodes.len().max(1) as f64
    }

    pub(crate) fn since(&self, before: &Self) -> UsageDelta {
        let sum = |usage: &Self, what: &dyn Fn(&NodeUsage) -> f64| -> f64 {
            usage.nodes.iter().map(what).sum()
        };
        let grown = |what: &dyn Fn(&NodeUsage) -> f64| sum(self, what) - sum(before, what);
        let counted =
            |name: &'static str| grown(&move |node: &NodeUsage| node.scrape.sum(name, &[]));
        let replicated =
            |name, label| self.most_advanced(name, label) - before.most_advanced(name, label);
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

async fn scrape(admin: SocketAddr) -> Result<Scrape, Error> {
    let mut connection = Connection::new(admin);
    let reply = connection
        .call(&Request::get("/metrics"), REQUEST_TIMEOUT)
        .await?;
    Ok(Scrape::parse(&String::from_utf8_lossy(reply.body)))
}

impl Process {
    fn of(pid: u32) -> Result<Self, Error> {
        let status = fs::read_to_string(format!("/proc/{pid}/status"))?;
        let files = fs::read_dir(format!("/proc/{pid}/fd"))?.count() as u64;
        Ok(Self {
            cpu_s: cpu::seconds(pid)?,
            rss_bytes: field(&status, "VmRSS:").unwrap_or(0) * 1_024,
            threads: field(&status, "Threads:").unwrap_or(0),
            files,
        })
    }
}

/// The value of a field of `/proc/PID/status`.
fn field(status: &str, name: &str) -> Option<u64> {
    let line = status.lines().find_map(|line| line.strip_prefix(name))?;
    line.split_whitespace().next()?.parse().ok()
}

/// Total size of all files below a directory.
pub(crate) fn bytes_below(dir: &Path) -> Result<u64, Error> {
    let mut bytes = 0;
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        bytes += match entry.file_type()?.is_dir() {
            true => bytes_below(&entry.path())?,
            // A file that was deleted meanwhile counts as empty.
            false => entry.metadata().map_or(0, |found| found.len()),
        };
    }
    Ok(bytes)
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
        let before = usage(
            &["usher_wal_syncs_total 5\n", "usher_wal_syncs_total 7\n"],
            1.0,
        );
        let one = "usher_wal_syncs_total 15\nusher_ledger_commands_total{shard=\"1\"} 40\n\
                   usher_raft_applied_index{group=\"1\"} 4\nusher_raft_applied_index{group=\"0\"} 2\n";
        let two = "usher_wal_syncs_total 10\nusher_ledger_commands_total{shard=\"1\"} 38\n\
                   usher_raft_applied_index{group=\"1\"} 3\n";
        let used = usage(&[one, two], 3.0).since(&before);
        assert_eq!((used.syncs, used.commands, used.entries), (13.0, 40.0, 6.0));
        assert_eq!((used.cpu_s, used.nodes), (4.0, 2.0));
    }

    #[test]
    fn this_process_has_memory_threads_and_files() {
        let process = Process::of(std::process::id()).expect("Linux");
        assert!(process.rss_bytes > 1 << 20 && process.threads > 0 && process.files > 2);
        assert_eq!(
            field("VmRSS:\t  120 kB\nThreads:\t3\n", "Threads:"),
            Some(3)
        );
    }
}
