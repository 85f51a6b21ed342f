//! The results of `usher bench scale-out`, as Markdown and as JSON.

use std::fmt;

use serde::Serialize;
use server::config::Role;

use crate::bench::harness::usage::{self, ByNode};
use crate::bench::harness::{Cell, number, table, text};
use crate::bench::load::Row;

/// The load for which Usher is designed, in seat operations per second, and the number of shards that carry it.
const DESIGN_RATE: f64 = 200_000.0;
const DESIGN_SHARDS: f64 = 16.0;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Results {
    pub shard_nodes: Vec<ShardNodes>,
    pub cost: Option<BusyShard>,
    pub fronts: Option<Fronts>,
    pub connections: Option<Connections>,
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

#[derive(Clone, Debug, Serialize)]
pub struct Connections {
    pub wanted: usize,
    /// Less than `wanted` if memory did not suffice.
    pub opened: usize,
    /// Open at once throughout the sale and its verification: the sum of each client process's lowest count.
    pub held: usize,
    pub fronts: usize,
    pub client_processes: usize,
    /// Open files after the sale, which confirm the clients' count.
    pub files_of_fronts: u64,
    /// Growth of the fronts' resident memory for each connection, without the kernel's part.
    pub front_bytes_each: u64,
    /// Decrease of the machine's available memory for each connection: both ends, and the kernel's part.
    pub machine_bytes_each: u64,
    /// Answered during the sale and its verification.
    pub polls: usize,
    pub failed_polls: u64,
    pub poll_p99_us: u64,
    /// Before the connections were opened.
    pub sale_alone: Row,
    pub sale: Row,
}

impl fmt::Display for Results {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            table(&self.shard_nodes, shard_nodes),
            self.cost.as_ref().map(BusyShard::text),
            self.fronts.as_ref().map(Fronts::text),
            self.connections.as_ref().map(Connections::text),
        ];
        let parts: Vec<_> = parts.into_iter().flatten().collect();
        f.write_str(&parts.join("\n\n"))
    }
}

fn shard_nodes(it: &ShardNodes) -> Vec<Cell> {
    vec![
        text("shard nodes", it.shard_nodes),
        text("operations", it.operations),
        number("busiest: commands", 0, it.busiest.commands),
        number("log kB", 0, it.busiest.log_bytes / 1e3),
        number("sent kB", 0, it.busiest.replication_bytes / 1e3),
        number("all: commands", 0, it.total.commands),
        number("log kB", 0, it.total.log_bytes / 1e3),
        number("sent kB", 0, it.total.replication_bytes / 1e3),
        number("CPU µs: fronts", 0, it.cpu_us.fronts),
        number("shard nodes", 0, it.cpu_us.shard_nodes),
        number("each core node", 0, it.cpu_us.each_core_node),
    ]
}

impl Work {
    /// `combine` is [`ByNode::total`] or [`ByNode::highest`].
    pub fn of_shard_nodes(used: &ByNode, combine: fn(&ByNode, Role, usage::Figure) -> f64) -> Self {
        Self {
            commands: combine(used, Role::Shard, |node| node.commands),
            log_bytes: combine(used, Role::Shard, |node| node.log_bytes),
            replication_bytes: combine(used, Role::Shard, |node| node.link_bytes),
        }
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
        let rounds = self.polls.iter().map(|it| (Some(it), it.shard_nodes));
        let rows = std::iter::once((None, self.without_polls)).chain(rounds);
        let table = table(rows, polls).expect("there is a row without polls");
        format!(
            "{} people wait, and each reads their position and the public document.\n\n{table}\n\n\
             A front was ready within {:.2} s.",
            self.people, self.ready_s
        )
    }
}

/// `round` is `None` in the row without polls.
fn polls((round, load): (Option<&Polls>, ShardNodeLoad)) -> Vec<Cell> {
    let figure = |of: fn(&Polls) -> f64| round.map_or(String::new(), |it| format!("{:.0}", of(it)));
    let shares = round.iter().flat_map(|it| &it.shares);
    let shares: Vec<_> = shares.map(|it| format!("{:.0} %", it * 100.0)).collect();
    let fronts = round.map_or("no polls".to_owned(), |it| it.fronts.to_string());
    vec![
        text("fronts", fronts),
        text("reads", figure(|it| it.reads)),
        text("share of each front", shares.join(", ")),
        text("reads at core nodes", figure(|it| it.reads_at_core_nodes)),
        text("CPU µs per read", figure(|it| it.front_cpu_us)),
        number("shard nodes: commands/s", 1, load.commands_per_s),
        number("log B/s", 0, load.log_bytes_per_s),
        number("sent B/s", 0, load.sent_bytes_per_s),
        number("CPU %", 1, load.cpu_percent),
    ]
}

impl Connections {
    fn text(&self) -> String {
        let rows = [(0, &self.sale_alone), (self.held, &self.sale)];
        let table = table(rows, sale).expect("there are two rows");
        let shortage = if self.opened < self.wanted {
            format!(
                "Memory sufficed for only {} of {} connections. ",
                self.opened, self.wanted
            )
        } else {
            String::new()
        };
        format!(
            "{shortage}{} connections of {} client processes were held at once during a verified sale through {} fronts, \
             which then had {} open files.\n\
             Each took {} bytes in its front, and {} on the machine, with its client and the kernel.\n\
             {} polls were answered, with a p99 of {:.1} ms, and {} failed.\n\n{table}",
            self.held,
            self.client_processes,
            self.fronts,
            self.files_of_fronts,
            self.front_bytes_each,
            self.machine_bytes_each,
            self.polls,
            self.poll_p99_us as f64 / 1e3,
            self.failed_polls
        )
    }
}

fn sale((connections, it): (usize, &Row)) -> Vec<Cell> {
    let ms = |heading, us: u64| number(heading, 1, us as f64 / 1e3);
    vec![
        text("connections", connections),
        number("purchases/s", 0, it.granted_per_s),
        ms("reservation: p50 ms", it.p50_us),
        ms("p99 ms", it.p99_us),
        ms("payment: p50 ms", it.confirm_p50_us),
        ms("p99 ms", it.confirm_p99_us),
        text("reservations answered 503", it.busy),
    ]
}
