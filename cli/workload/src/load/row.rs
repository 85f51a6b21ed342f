//! The measurements of one run. Their names are those that other tools use for the same workload.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Row {
    /// Name of the measured system.
    pub target: String,
    /// Name of the workload.
    pub mode: String,
    pub clients: usize,
    pub seconds: f64,
    /// All answered requests but those answered 503.
    pub requests_per_s: f64,
    /// Orders that got their four seats.
    pub granted_per_s: f64,
    /// Latency of reservations, granted or refused.
    pub p50_us: u64,
    pub p99_us: u64,
    pub p999_us: u64,
    /// Latency of payments; 0 for workloads without them.
    pub confirm_p50_us: u64,
    /// Latency of releases or refunds.
    pub release_p50_us: u64,
    /// CPU time of all server processes for each request.
    pub server_cpu_us: f64,
    /// CPU time of the load generator for each request.
    pub client_cpu_us: f64,
    /// Number of cores that other processes kept busy.
    pub other_cpu: f64,
    /// Milliseconds that a fixed calculation took before the run, to compare the speed of machines.
    pub yardstick_ms: f64,
    /// Requests answered 503, which count nowhere else.
    pub busy: u64,
    /// Planned orders in a second. `None` for a closed loop.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<f64>,
    /// Taken seats after the run, each of them verified.
    pub held: usize,
    /// Free seats after the run.
    pub free: usize,
    /// How old the figures of organizers who watched were when the next ones came.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub figures_age_p50_ms: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub figures_age_max_ms: Option<u64>,
    /// The same measurement again, where that is part of the workload.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub repeated: Option<Box<Row>>,
}

/// The first two lines of a Markdown table of rows.
pub const TABLE_HEAD: &str = "| target | mode | clients | requests/s | granted/s | p50 ms \
     | p99 ms | p99.9 ms | server µs | client µs | other cores | yardstick ms |\n\
     |---|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|";

impl Row {
    /// The line of a Markdown table with the columns of [`TABLE_HEAD`].
    pub fn table_line(&self) -> String {
        let ms = |us: u64| us as f64 / 1e3;
        format!(
            "| {} | {} | {} | {:.0} | {:.0} | {:.2} | {:.2} | {:.2} | {:.0} | {:.0} | {:.2} | {:.0} |",
            self.target,
            self.mode,
            self.clients,
            self.requests_per_s,
            self.granted_per_s,
            ms(self.p50_us),
            ms(self.p99_us),
            ms(self.p999_us),
            self.server_cpu_us,
            self.client_cpu_us,
            self.other_cpu,
            self.yardstick_ms
        )
    }
}
