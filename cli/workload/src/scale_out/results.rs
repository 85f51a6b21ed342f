//! The results of `usher bench scale-out`, as Markdown and as JSON.

use serde::Serialize;

/// The load for which Usher is designed, in seat operations per second, and the number of shards that carry it.
const DESIGN_RATE: f64 = 200_000.0;
const DESIGN_SHARDS: f64 = 16.0;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Results {
    pub shard_nodes: Vec<ShardNodes>,
    pub cost: Option<BusyShard>,
    pub fronts: Option<Fronts>,
}

/// One run at the fixed rate.
#[derive(Clone, Debug, Serialize)]
pub struct ShardNodes {
    pub shard_nodes: u64,
    /// Answered reservations and releases.
    pub operations: u64,
    /// The highest value of any shard node, for each figure.
    pub busiest: Work,
    /// The sum of all shard nodes.
    pub total: Work,
    pub cpu_us: CpuPerOperation,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Work {
    /// Applied commands.
    pub commands: f64,
    pub log_bytes: f64,
    /// Bytes sent to other nodes.
    pub replication_bytes: f64,
}

/// Microseconds of CPU time for one seat operation.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct CpuPerOperation {
    /// All fronts together.
    pub fronts: f64,
    /// All shard nodes together.
    pub shard_nodes: f64,
    /// Each core node applies every operation, so this does not fall with more nodes.
    pub each_core_node: f64,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct BusyShard {
    pub operations_per_s: f64,
    pub cpu_us: CpuPerOperation,
    pub calculation: Calculation,
}

/// Not measured: the costs in one busy shard, multiplied by the rate.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Calculation {
    pub operations_per_s: f64,
    pub cpu_cores_of_fronts: f64,
    pub cpu_cores_of_shard_nodes: f64,
    pub cpu_cores_of_each_core_node: f64,
    pub log_bytes_per_s_of_each_core_node: f64,
}

#[derive(Clone, Debug, Serialize)]
pub struct Fronts {
    pub people: usize,
    /// The longest time from the start of a front's process until it was ready.
    pub ready_s: f64,
    pub without_polls: ShardNodeLoad,
    pub polls: Vec<Polls>,
    pub connections: Connections,
}

/// One round in which each buyer polls.
#[derive(Clone, Debug, Serialize)]
pub struct Polls {
    pub fronts: u64,
    /// As the fronts count them.
    pub reads: f64,
    /// Each front's part of the reads, from 0 to 1.
    pub shares: Vec<f64>,
    pub reads_at_core_nodes: f64,
    /// CPU time for each read.
    pub front_cpu_us: f64,
    pub shard_nodes: ShardNodeLoad,
}

/// The sum of all shard nodes.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct ShardNodeLoad {
    pub commands_per_s: f64,
    pub log_bytes_per_s: f64,
    pub sent_bytes_per_s: f64,
    /// Percentage of one CPU core.
    pub cpu_percent: f64,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Connections {
    /// As the front's open files show it.
    pub count: f64,
    /// Growth of the front's resident memory for each connection, without the kernel's buffers.
    pub rss_bytes: f64,
}

impl Results {
    pub fn text(&self) -> String {
        let mut parts = Vec::new();
        if !self.shard_nodes.is_empty() {
            parts.push(table(
                "| shard nodes | operations | busiest: commands | log kB | sent kB | all: commands | log kB | sent kB \
                 | CPU µs: fronts | shard nodes | each core node |",
                self.shard_nodes.iter().map(ShardNodes::line),
            ));
        }
        parts.extend(self.cost.iter().map(BusyShard::text));
        parts.extend(self.fronts.iter().map(Fronts::text));
        parts.join("\n\n")
    }
}

pub(crate) fn table(head: &str, lines: impl Iterator<Item = String>) -> String {
    let rule = "|--:".repeat(head.matches('|').count() - 1);
    let lines: Vec<String> = lines.collect();
    format!("{head}\n{rule}|\n{}", lines.join("\n"))
}

impl Work {
    pub(crate) fn cells(self) -> String {
        let (log, sent) = (self.log_bytes / 1e3, self.replication_bytes / 1e3);
        format!("{:.0} | {log:.0} | {sent:.0}", self.commands)
    }
}

impl ShardNodes {
    fn line(&self) -> String {
        format!(
            "| {} | {} | {} | {} | {:.0} | {:.0} | {:.0} |",
            self.shard_nodes,
            self.operations,
            self.busiest.cells(),
            self.total.cells(),
            self.cpu_us.fronts,
            self.cpu_us.shard_nodes,
            self.cpu_us.each_core_node
        )
    }
}

impl BusyShard {
    pub(super) fn new(operations_per_s: f64, cpu_us: CpuPerOperation, log_bytes: f64) -> Self {
        let cores = |micros: f64| micros * DESIGN_RATE / 1e6;
        Self {
            operations_per_s,
            cpu_us,
            calculation: Calculation {
                operations_per_s: DESIGN_RATE,
                cpu_cores_of_fronts: cores(cpu_us.fronts),
                cpu_cores_of_shard_nodes: cores(cpu_us.shard_nodes),
                cpu_cores_of_each_core_node: cores(cpu_us.each_core_node),
                log_bytes_per_s_of_each_core_node: log_bytes * DESIGN_RATE,
            },
        }
    }

    fn text(&self) -> String {
        let (cpu, result) = (self.cpu_us, self.calculation);
        format!(
            "One shard at {:.0} operations a second: {:.1} µs of CPU time per operation at the front, {:.1} µs at three \
             shard nodes together, {:.1} µs at each core node.\n\
             Calculation, not a measurement: {DESIGN_RATE} operations a second, {:.0} in each of {DESIGN_SHARDS} shards, keep \
             {:.1} CPU cores of fronts busy, {:.1} of shard nodes, and {:.1} of each core node, which writes {:.0} MB of log a second.",
            self.operations_per_s,
            cpu.fronts,
            cpu.shard_nodes,
            cpu.each_core_node,
            DESIGN_RATE / DESIGN_SHARDS,
            result.cpu_cores_of_fronts,
            result.cpu_cores_of_shard_nodes,
            result.cpu_cores_of_each_core_node,
            result.log_bytes_per_s_of_each_core_node / 1e6
        )
    }
}

impl Fronts {
    fn text(&self) -> String {
        let quiet = format!("| no polls | | | | | {} |", self.without_polls.cells());
        let table = table(
            "| fronts | reads | share of each front | reads at core nodes | CPU µs per read \
             | shard nodes: commands/s | log B/s | sent B/s | CPU % |",
            std::iter::once(quiet).chain(self.polls.iter().map(Polls::line)),
        );
        format!(
            "{} people wait, and each reads their position and the public document.\n\n{table}\n\n\
             A front was ready within {:.2} s. {:.0} open connections took {:.0} bytes of its memory each.",
            self.people, self.ready_s, self.connections.count, self.connections.rss_bytes
        )
    }
}

impl Polls {
    fn line(&self) -> String {
        let percent = |share: &f64| format!("{:.0} %", share * 100.0);
        let shares: Vec<String> = self.shares.iter().map(percent).collect();
        format!(
            "| {} | {:.0} | {} | {:.0} | {:.0} | {} |",
            self.fronts,
            self.reads,
            shares.join(", "),
            self.reads_at_core_nodes,
            self.front_cpu_us,
            self.shard_nodes.cells()
        )
    }
}

impl ShardNodeLoad {
    fn cells(self) -> String {
        format!(
            "{:.1} | {:.0} | {:.0} | {:.1}",
            self.commands_per_s, self.log_bytes_per_s, self.sent_bytes_per_s, self.cpu_percent
        )
    }
}
