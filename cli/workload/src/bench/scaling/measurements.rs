//! The measured costs, as Markdown tables and as JSON.

use std::fmt;

use serde::Serialize;

use crate::bench::harness::{Cell, number, table, text};
use crate::bench::load::Row;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Measurements {
    pub idle: Vec<IdleCluster>,
    #[serde(rename = "stock")]
    pub events: Vec<EventCost>,
    pub held: Option<HeldSeats>,
    pub joins: Option<Joins>,
    pub reads: Vec<Row>,
    pub connections: Option<Connections>,
    #[serde(rename = "reserves")]
    pub reservations: Vec<Reservations>,
}

/// The average of all nodes of a cluster without load.
#[derive(Clone, Debug, Serialize)]
pub struct IdleCluster {
    pub nodes: u64,
    /// Without the system group.
    pub shards: u16,
    /// Time from the start of the first process until all nodes are ready.
    pub ready_s: f64,
    /// Resident memory.
    pub rss_mib: f64,
    /// Percentage of one core.
    pub cpu_percent: f64,
    /// Syncs of the write-ahead log.
    pub syncs_per_s: f64,
    /// Frames sent to other nodes.
    pub frames_per_s: f64,
    pub link_bytes_per_s: f64,
    pub threads: f64,
    /// Open files, including sockets.
    pub files: f64,
}

/// The cost of an event by its number of seats. Memory, log and disk are those of one node.
#[derive(Clone, Debug, Serialize)]
pub struct EventCost {
    pub seats: u32,
    /// Latency of the event's creation.
    pub created_s: f64,
    /// Growth of resident memory.
    pub rss_bytes_per_seat: f64,
    pub log_bytes_per_seat: f64,
    /// Latency of the first request for the event's page.
    pub page_ms: f64,
    pub page_bytes: usize,
    /// Latency of the first request for the seat map of a section.
    pub section_ms: f64,
    pub section_bytes: usize,
    /// Time until a killed node is ready again.
    pub restart_s: f64,
    /// Size of the data directory, including preallocated log files.
    pub disk_mib: f64,
}

/// The cost of held seats on one node. Each order holds ten seats.
#[derive(Clone, Debug, Serialize)]
pub struct HeldSeats {
    pub seats: u32,
    /// Growth of resident memory.
    pub rss_bytes_per_seat: f64,
    pub log_bytes_per_seat: f64,
    /// Time until a killed node is ready again.
    pub restart_s: f64,
}

/// The cost of buyers who join a waiting room.
#[derive(Clone, Debug, Serialize)]
pub struct Joins {
    #[serde(rename = "people")]
    pub buyers: usize,
    pub row: Row,
    /// Average number of joins in a log entry.
    pub joins_per_entry: f64,
    /// Log bytes of one node for each buyer.
    pub log_bytes: f64,
    /// Growth of resident memory of one node for each buyer.
    pub rss_bytes: f64,
}

/// The cost of idle HTTP connections to one node.
#[derive(Clone, Debug, Serialize)]
pub struct Connections {
    pub count: usize,
    /// Growth of resident memory for each connection.
    pub rss_bytes: f64,
    /// Percentage of one core while all connections are open.
    pub cpu_percent: f64,
}

/// A run of [`Workload::Hold`](crate::bench::load::Workload::Hold).
#[derive(Clone, Debug, Serialize)]
pub struct Reservations {
    pub nodes: u64,
    /// Number of shards that hold the event's seats.
    pub spread: u16,
    /// The nodes to which clients send requests: `all` or `leader`.
    pub targets: &'static str,
    pub row: Row,
    /// Average number of commands in a log entry.
    pub commands_per_entry: f64,
    /// Log syncs of all nodes for each entry.
    pub syncs_per_entry: f64,
    /// Log bytes of one node for each command.
    pub log_bytes_per_command: f64,
    /// Bytes sent between all nodes for each command.
    pub link_bytes_per_command: f64,
    /// Frames sent between all nodes for each command.
    pub frames_per_command: f64,
}

/// Markdown tables, as in `docs/internals/resource-costs.md`.
impl fmt::Display for Measurements {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tables = [
            table(&self.idle, idle),
            table(&self.events, event),
            table(&self.held, held),
            table(&self.joins, joins),
            table(&self.reads, read),
            table(&self.connections, open_connections),
            table(&self.reservations, reservations),
        ];
        let mut tables = tables.iter().flatten();
        tables.try_for_each(|table| writeln!(f, "{table}\n"))
    }
}

fn ms(us: u64) -> f64 {
    us as f64 / 1e3
}

fn idle(it: &IdleCluster) -> Vec<Cell> {
    vec![
        text("nodes", it.nodes),
        text("shards", it.shards),
        number("ready s", 1, it.ready_s),
        number("memory MiB", 0, it.rss_mib),
        number("CPU % of a core", 1, it.cpu_percent),
        number("syncs/s", 1, it.syncs_per_s),
        number("frames/s", 0, it.frames_per_s),
        number("kB/s sent", 1, it.link_bytes_per_s / 1e3),
        number("threads", 0, it.threads),
        number("files", 0, it.files),
    ]
}

fn event(it: &EventCost) -> Vec<Cell> {
    vec![
        text("seats", it.seats),
        number("created s", 2, it.created_s),
        number("memory B/seat", 1, it.rss_bytes_per_seat),
        number("log B/seat", 2, it.log_bytes_per_seat),
        number("page ms", 1, it.page_ms),
        number("page kB", 1, it.page_bytes as f64 / 1e3),
        number("section ms", 1, it.section_ms),
        number("section kB", 0, it.section_bytes as f64 / 1e3),
        number("restart s", 1, it.restart_s),
        number("disk MiB", 0, it.disk_mib),
    ]
}

fn held(it: &HeldSeats) -> Vec<Cell> {
    vec![
        text("seats held", it.seats),
        number("memory B/seat", 0, it.rss_bytes_per_seat),
        number("log B/seat", 0, it.log_bytes_per_seat),
        number("restart s", 1, it.restart_s),
    ]
}

fn joins(it: &Joins) -> Vec<Cell> {
    vec![
        text("buyers", it.buyers),
        number("joins/s", 0, it.row.requests_per_s),
        number("CPU µs", 0, it.row.server_cpu_us),
        number("p50 ms", 1, ms(it.row.p50_us)),
        number("p99 ms", 1, ms(it.row.p99_us)),
        number("joins per entry", 0, it.joins_per_entry),
        number("log B", 0, it.log_bytes),
        number("memory B", 0, it.rss_bytes),
    ]
}

fn read(it: &Row) -> Vec<Cell> {
    vec![
        text("read", &it.mode),
        text("clients", it.clients),
        number("requests/s", 0, it.requests_per_s),
        number("CPU µs", 0, it.server_cpu_us),
        number("p50 ms", 2, ms(it.p50_us)),
        number("p99 ms", 2, ms(it.p99_us)),
    ]
}

fn open_connections(it: &Connections) -> Vec<Cell> {
    vec![
        text("open connections", it.count),
        number("memory B per connection", 0, it.rss_bytes),
        number("CPU % of a core", 1, it.cpu_percent),
    ]
}

fn reservations(it: &Reservations) -> Vec<Cell> {
    vec![
        text("nodes", it.nodes),
        text("spread", it.spread),
        text("targets", it.targets),
        text("clients", it.row.clients),
        number("requests/s", 0, it.row.requests_per_s),
        number("CPU µs", 0, it.row.server_cpu_us),
        number("p50 ms", 2, ms(it.row.p50_us)),
        number("p99 ms", 1, ms(it.row.p99_us)),
        number("commands per entry", 1, it.commands_per_entry),
        number("syncs per entry", 2, it.syncs_per_entry),
        number("log B", 0, it.log_bytes_per_command),
        number("B sent", 0, it.link_bytes_per_command),
        number("frames", 1, it.frames_per_command),
    ]
}
