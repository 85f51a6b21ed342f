//! The effect of maintenance on a sale: what was done to the cluster at which time, and how the latency of
//! reservations compares with the time before.

use std::time::{Duration, Instant};

use serde::Serialize;

use super::client_record::ClientRecord;
use super::sale::Sale;
use crate::progress::Progress;
use crate::statistics::{longest_gap, millis, nearest_rank};

/// How long the sale runs undisturbed before the maintenance, as a baseline.
const BASELINE_DURATION: Duration = Duration::from_secs(10);

/// The steps of the maintenance and their times.
#[derive(Clone, Debug)]
pub struct MaintenanceLog {
    baseline_start: Instant,
    start: Instant,
    end: Instant,
    steps: Vec<(Instant, String)>,
}

/// The maintenance and its effect, as the report shows it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct MaintenanceReport {
    /// Duration of the maintenance.
    pub seconds: f64,
    /// Latency of reservations before the maintenance.
    pub quiet_p99_ms: f64,
    /// Latency of reservations during the maintenance.
    pub moving_p99_ms: f64,
    /// Number of reservations answered before and during the maintenance.
    pub reserves: (usize, usize),
    /// Longest time without a granted reservation before the maintenance.
    pub quiet_pause_ms: u64,
    /// Longest time without a granted reservation during the maintenance.
    pub longest_pause_ms: u64,
    /// Orders that were opened before a step and paid after it.
    pub paid_after_step: u64,
    /// The steps, each with the seconds since the start of the maintenance.
    pub done: Vec<(f64, String)>,
}

impl MaintenanceLog {
    /// Waits until the first seat is sold and the baseline is measured; the maintenance starts then.
    pub async fn start(sale: &Sale) -> Self {
        sale.wait_until(|pages| pages.counts.sold > 0).await;
        let baseline_start = Instant::now();
        tokio::time::sleep(BASELINE_DURATION).await;
        Self::after_baseline(baseline_start)
    }

    /// The maintenance starts now.
    pub fn after_baseline(baseline_start: Instant) -> Self {
        let start = Instant::now();
        Self {
            baseline_start,
            start,
            end: start,
            steps: Vec::new(),
        }
    }

    /// Records and prints a completed step. The maintenance ends with the last one.
    pub fn add(&mut self, progress: &Progress, step: String) {
        self.end = Instant::now();
        let seconds = (self.end - self.start).as_secs_f64();
        progress.print(&format!("{step}, {seconds:.1} s"));
        self.steps.push((self.end, step));
    }

    pub fn report(&self, record: &ClientRecord) -> MaintenanceReport {
        let since_start = |at: Instant| ((at - self.start).as_secs_f64() * 10.0).round() / 10.0;
        let before = latencies(&record.reserves, self.baseline_start, self.start);
        let during = latencies(&record.reserves, self.start, self.end);
        let pause = |from, to| millis(longest_gap(&record.grants, from, to));
        let steps = self.steps.iter();
        MaintenanceReport {
            seconds: since_start(self.end),
            quiet_p99_ms: p99_ms(&before),
            moving_p99_ms: p99_ms(&during),
            reserves: (before.len(), during.len()),
            quiet_pause_ms: pause(self.baseline_start, self.start),
            longest_pause_ms: pause(self.start, self.end),
            paid_after_step: record.paid_after_step,
            done: steps.map(|(at, step)| (since_start(*at), step.clone())).collect(),
        }
    }
}

impl MaintenanceReport {
    pub fn lines(&self) -> Vec<String> {
        let steps = self.done.iter();
        let mut lines: Vec<String> = steps.map(|(at, step)| format!("{at:>6} s  {step}")).collect();
        lines.push(format!(
            "reserve p99 {} ms before the maintenance ({} requests), {} ms during it ({} requests); \
             longest pause {} ms before, {} ms during",
            self.quiet_p99_ms,
            self.reserves.0,
            self.moving_p99_ms,
            self.reserves.1,
            self.quiet_pause_ms,
            self.longest_pause_ms
        ));
        if self.paid_after_step > 0 {
            let orders = self.paid_after_step;
            lines.push(format!("{orders} orders were opened before a step and paid after it"));
        }
        lines
    }
}

/// The sorted latencies, in microseconds, of the reservations that were answered between two times.
fn latencies(reserves: &[(Instant, u32)], from: Instant, to: Instant) -> Vec<u32> {
    let inside = reserves.iter().filter(|(at, _)| (from..to).contains(at));
    let mut latencies: Vec<u32> = inside.map(|(_, micros)| *micros).collect();
    latencies.sort_unstable();
    latencies
}

fn p99_ms(sorted_micros: &[u32]) -> f64 {
    let micros = nearest_rank(sorted_micros, 99).unwrap_or(0);
    (f64::from(micros) / 10.0).round() / 100.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_reservations_during_the_maintenance_count_as_affected_by_it() {
        let start = Instant::now();
        let at = |ms: u64| start + Duration::from_millis(ms);
        let mut record = ClientRecord::default();
        for ms in 0..1_000 {
            record.grants.push(at(ms));
            record.reserves.push((at(ms), 1_000));
        }
        // During the maintenance there is a pause of 250 ms, and 2 % of the reservations take 9 ms.
        for ms in (1_000..1_400).chain(1_650..2_000) {
            record.grants.push(at(ms));
            let slow = ms % 50 == 0;
            record.reserves.push((at(ms), if slow { 9_000 } else { 1_500 }));
        }
        record.reserves.push((at(2_500), 999_999));
        let log = MaintenanceLog {
            baseline_start: at(0),
            start: at(1_000),
            end: at(2_000),
            steps: vec![(at(1_500), "something".to_owned())],
        };
        let report = log.report(&record);
        assert_eq!((report.quiet_p99_ms, report.moving_p99_ms), (1.0, 9.0));
        assert_eq!((report.quiet_pause_ms, report.longest_pause_ms), (1, 251));
        assert_eq!(report.reserves, (1_000, 750));
        assert_eq!(report.done, [(0.5, "something".to_owned())]);
        assert_eq!(p99_ms(&[]), 0.0);
    }
}
