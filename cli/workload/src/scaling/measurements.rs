//! The measured costs, as Markdown tables and as JSON.

use std::fmt::Write as _;

use serde::Serialize;

use crate::load::Row;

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

/// A run of [`Workload::Hold`](crate::load::Workload::Hold).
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

impl Measurements {
    /// Markdown tables, as in `docs/internals/resource-costs.md`.
    pub fn tables(&self) -> String {
        let mut text = String::new();
        let mut table = |head: &str, rows: Vec<String>| {
            if !rows.is_empty() {
                let columns = head.matches('|').count() - 1;
                let rule = "|--:".repeat(columns);
                writeln!(text, "{head}\n{rule}|\n{}\n", rows.join("\n"))
                    .expect("writing to memory cannot fail");
            }
        };
        table(
            "| nodes | shards | ready s | memory MiB | CPU % of a core | syncs/s | frames/s | kB/s sent | threads | files |",
            self.idle.iter().map(IdleCluster::line).collect(),
        );
        table(
            "| seats | created s | memory B/seat | log B/seat | page ms | page kB | section ms | section kB | restart s | disk MiB |",
            self.events.iter().map(EventCost::line).collect(),
        );
        table(
            "| seats held | memory B/seat | log B/seat | restart s |",
            self.held.iter().map(HeldSeats::line).collect(),
        );
        table(
            "| buyers | joins/s | CPU µs | p50 ms | p99 ms | joins per entry | log B | memory B |",
            self.joins.iter().map(Joins::line).collect(),
        );
        let reads = self.reads.iter().map(|row| {
            let (p50, p99) = (ms(row.p50_us), ms(row.p99_us));
            let Row { mode, clients, requests_per_s, server_cpu_us, .. } = row;
            format!("| {mode} | {clients} | {requests_per_s:.0} | {server_cpu_us:.0} | {p50:.2} | {p99:.2} |")
        });
        table(
            "| read | clients | requests/s | CPU µs | p50 ms | p99 ms |",
            reads.collect(),
        );
        table(
            "| open connections | memory B per connection | CPU % of a core |",
            self.connections.iter().map(Connections::line).collect(),
        );
        table(
            "| nodes | spread | targets | clients | requests/s | CPU µs | p50 ms | p99 ms | commands per entry | syncs per entry | log B | B sent | frames |",
            self.reservations.iter().map(Reservations::line).collect(),
        );
        text
    }
}

fn ms(us: u64) -> f64 {
    us as f64 / 1e3
}

impl IdleCluster {
    fn line(&self) -> String {
        format!(
            "| {} | {} | {:.1} | {:.0} | {:.1} | {:.1} | {:.0} | {:.1} | {:.0} | {:.0} |",
            self.nodes,
            self.shards,
            self.ready_s,
            self.rss_mib,
            self.cpu_percent,
            self.syncs_per_s,
            self.frames_per_s,
            self.link_bytes_per_s / 1e3,
            self.threads,
            self.files
        )
    }
}

impl EventCost {
    fn line(&self) -> String {
        format!(
            "| {} | {:.2} | {:.1} | {:.2} | {:.1} | {:.1} | {:.1} | {:.0} | {:.1} | {:.0} |",
            self.seats,
            self.created_s,
            self.rss_bytes_per_seat,
            self.log_bytes_per_seat,
            self.page_ms,
            self.page_bytes as f64 / 1e3,
            self.section_ms,
            self.section_bytes as f64 / 1e3,
            self.restart_s,
            self.disk_mib
        )
    }
}

impl HeldSeats {
    fn line(&self) -> String {
        format!(
            "| {} | {:.0} | {:.0} | {:.1} |",
            self.seats, self.rss_bytes_per_seat, self.log_bytes_per_seat, self.restart_s
        )
    }
}

impl Joins {
    fn line(&self) -> String {
        format!(
            "| {} | {:.0} | {:.0} | {:.1} | {:.1} | {:.0} | {:.0} | {:.0} |",
            self.buyers,
            self.row.requests_per_s,
            self.row.server_cpu_us,
            ms(self.row.p50_us),
            ms(self.row.p99_us),
            self.joins_per_entry,
            self.log_bytes,
            self.rss_bytes
        )
    }
}

impl Connections {
    fn line(&self) -> String {
        format!(
            "| {} | {:.0} | {:.1} |",
            self.count, self.rss_bytes, self.cpu_percent
        )
    }
}

impl Reservations {
    fn line(&self) -> String {
        format!(
            "| {} | {} | {} | {} | {:.0} | {:.0} | {:.2} | {:.1} | {:.1} | {:.2} | {:.0} | {:.0} | {:.1} |",
            self.nodes,
            self.spread,
            self.targets,
            self.row.clients,
            self.row.requests_per_s,
            self.row.server_cpu_us,
            ms(self.row.p50_us),
            ms(self.row.p99_us),
            self.commands_per_entry,
            self.syncs_per_entry,
            self.log_bytes_per_command,
            self.link_bytes_per_command,
            self.frames_per_command
        )
    }
}
