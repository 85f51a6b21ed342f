//! The measurements of one run. Their names are those that other tools use for the same workload.

use std::fmt;

use hdrhistogram::Histogram;
use serde::{Deserialize, Serialize};

use crate::bench::harness::cpu::Spent;
use crate::bench::harness::print_line;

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
    pub confirm_p99_us: u64,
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
    /// Time after the run until the read models were complete. `server_cpu_us` includes it, and the rates do not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub read_model_wait_ms: Option<u64>,
    /// The same measurement again, where that is part of the workload.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub repeated: Option<Box<Row>>,
}

/// The first two lines of a Markdown table of rows.
const TABLE_HEAD: &str = "| target | mode | clients | requests/s | granted/s | p50 ms \
     | p99 ms | p99.9 ms | server µs | client µs | other cores | yardstick ms |\n\
     |---|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|--:|";

impl Row {
    /// The figures that all workloads have. `latencies` are in microseconds, and may cover only some of the `requests`.
    pub(super) fn new(spent: &Spent, requests: u64, latencies: &Histogram<u64>) -> Self {
        let per_request = |cpu_s: f64| (cpu_s * 1e7 / requests.max(1) as f64).round() / 10.0;
        Self {
            seconds: spent.seconds,
            requests_per_s: (requests as f64 / spent.seconds).round(),
            p50_us: latencies.value_at_quantile(0.5),
            p99_us: latencies.value_at_quantile(0.99),
            p999_us: latencies.value_at_quantile(0.999),
            server_cpu_us: per_request(spent.cpu.server),
            client_cpu_us: per_request(spent.cpu.client),
            other_cpu: (spent.cpu.other.max(0.0) / spent.seconds * 100.0).round() / 100.0,
            yardstick_ms: spent.yardstick_ms,
            ..Self::default()
        }
    }

    /// Begins a table of rows. JSON has no head.
    pub(crate) fn print_head(json: bool) {
        if !json {
            print_line(TABLE_HEAD);
        }
    }
}

/// A line of the table.
impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ms = |us: u64| us as f64 / 1e3;
        write!(
            f,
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
