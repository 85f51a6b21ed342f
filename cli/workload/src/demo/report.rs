//! The report of a demo, as text and as JSON.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use api_types::events::CountsView;
use ops::verify::report::{PRINTED_MAX, Promise, Verdict, VerificationReport};
use serde::Serialize;

use super::client_record::ClientRecord;
use super::festival::LimitReport;
use super::last_seats::LastSeats;
use super::maintenance::MaintenanceReport;
use super::node_kills::KillReport;
use super::outage::AccountReport;
use super::tour_audit::TourReport;
use crate::local_cluster::{Cluster, NodeInfo, ProviderProcess};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ProviderInfo {
    /// `http://IP:PORT`.
    pub url: String,
    pub pid: u32,
    /// The file in which the provider records its payments.
    pub ledger: PathBuf,
}

/// The processes of the demo's cluster. It is also written on its own as soon as the cluster is ready, so
/// that scripts can find the nodes during the sale.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Processes {
    pub nodes: Vec<NodeInfo>,
    pub provider: ProviderInfo,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub second_provider: Option<ProviderInfo>,
}

impl Processes {
    pub fn of(cluster: &Cluster) -> Self {
        let info = |provider: &ProviderProcess| ProviderInfo {
            url: format!("http://{}", provider.address),
            pid: provider.pid(),
            ledger: provider.ledger.clone(),
        };
        Self {
            nodes: cluster.node_infos(),
            provider: info(&cluster.provider),
            second_provider: cluster.second_provider.as_ref().map(info),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Report {
    /// Capacity of the event, including blocked seats.
    pub seats: u64,
    pub sold: u64,
    /// Seats that are still held at the end.
    pub held: u64,
    pub available: u64,
    /// Seats that are not for sale.
    pub blocked: u64,
    pub sold_out: bool,
    /// Seats that belong to two paid orders.
    pub double_sold: u64,
    pub orders_paid: u64,
    /// Payments that the provider captured and did not refund.
    pub charges: u64,
    /// Granted orders that the cluster has lost.
    pub lost_acks: u64,
    pub tickets_verified: u64,
    pub orders_granted: u64,
    /// Reservations whose outcome is unknown.
    pub reserves_unanswered: u64,
    /// Groups whose replicas have the same state.
    pub groups_agreed: usize,
    /// Rate of joins before the event opened.
    pub joins_per_s: f64,
    /// Rate of granted reservations between the first and the last one.
    pub reserves_per_s: f64,
    /// Latency of answered reservations, including retries.
    pub p50_ms: f64,
    pub p99_ms: f64,
    pub p999_ms: f64,
    /// Number of killed leaders.
    pub failovers: usize,
    /// Longest time without a granted reservation after the kill of a leader.
    pub longest_pause_ms: u64,
    /// Time without a granted reservation after the kill of all nodes.
    pub restart_pause_ms: Option<u64>,
    pub kills: Vec<KillReport>,
    /// The effect of scaling or upgrading the cluster during the sale.
    pub scaling: Option<MaintenanceReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tour: Option<TourReport>,
    /// The days of a festival, and its areas and tiers that have a capacity.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub festival: Option<Vec<LimitReport>>,
    /// The payment accounts, if there are several.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub accounts: Vec<AccountReport>,
    /// Duration of the sale.
    pub seconds: f64,
    /// The longest time in which people waited, seats were free, and nobody reserved one.
    pub idle_seats_s: f64,
    /// From 95 % sold until all seats were sold.
    pub last_seats_s: Option<f64>,
    /// Number of refused requests by request, status and error code.
    pub refusals: BTreeMap<String, u64>,
    /// Whether each promise held that the demo judges.
    pub promises: BTreeMap<Promise, bool>,
    /// The verdict for each promise, as text.
    #[serde(skip)]
    pub verdicts: Vec<String>,
    /// Evidence for the broken promises.
    pub faults: BTreeMap<Promise, Vec<String>>,
    #[serde(flatten)]
    pub processes: Processes,
}

/// Measurements of a sale that neither the clients' record nor the verification contains.
pub struct SaleSummary {
    pub kills: Vec<KillReport>,
    pub maintenance: Option<MaintenanceReport>,
    pub duration: Duration,
    /// Number of buyers who joined before the event opened.
    pub buyers: usize,
    pub last_seats: LastSeats,
    pub tour: Option<TourReport>,
    pub festival: Option<Vec<LimitReport>>,
    pub accounts: Vec<AccountReport>,
}

/// Rounds to two digits, because the report is also for reading.
fn round(value: f64) -> f64 {
    if value.is_finite() {
        (value * 100.0).round() / 100.0
    } else {
        0.0
    }
}

fn rate(times: &[Instant]) -> f64 {
    match times {
        [first, .., last] => round((times.len() - 1) as f64 / (*last - *first).as_secs_f64()),
        _ => 0.0,
    }
}

impl Report {
    pub fn new(
        counts: CountsView,
        findings: &VerificationReport,
        record: &ClientRecord,
        summary: SaleSummary,
        processes: Processes,
    ) -> Self {
        let quantile = |q: f64| round(record.reserve_micros.value_at_quantile(q) as f64 / 1e3);
        let kills = summary.kills;
        let of_leaders = kills.iter().filter(|kill| kill.node.is_some());
        let of_all = kills.iter().filter(|kill| kill.node.is_none());
        let judged = Promise::ALL.into_iter().filter_map(|promise| {
            let verdict = findings.verdict(promise);
            let is_judged = !matches!(verdict, Verdict::NotJudged(_));
            is_judged.then_some((promise, verdict == Verdict::Held))
        });
        let promises: BTreeMap<Promise, bool> = judged.collect();
        let broken = promises.iter().filter(|(_, held)| !**held);
        let faults = broken.map(|(promise, _)| {
            let violations = findings.violations(*promise).take(PRINTED_MAX);
            (*promise, violations.map(str::to_owned).collect())
        });
        let joined_early = summary.buyers.min(record.joins.len());
        Self {
            seats: counts.capacity,
            sold: counts.sold,
            held: counts.held,
            available: counts.available,
            blocked: counts.blocked,
            sold_out: counts.available == 0 && counts.held == 0 && counts.sold > 0,
            double_sold: findings.double_sold,
            orders_paid: findings.orders_paid,
            charges: findings.charges,
            lost_acks: findings.lost_acks,
            tickets_verified: record.tickets_verified,
            orders_granted: record.entries().len() as u64,
            reserves_unanswered: record.reserves_unanswered,
            groups_agreed: findings.groups_agreed,
            joins_per_s: rate(&record.joins[..joined_early]),
            reserves_per_s: rate(&record.grants),
            p50_ms: quantile(0.5),
            p99_ms: quantile(0.99),
            p999_ms: quantile(0.999),
            failovers: of_leaders.clone().count(),
            longest_pause_ms: of_leaders.map(|kill| kill.pause_ms).max().unwrap_or_default(),
            restart_pause_ms: of_all.map(|kill| kill.pause_ms).max(),
            kills,
            scaling: summary.maintenance,
            tour: summary.tour,
            festival: summary.festival,
            accounts: summary.accounts,
            seconds: round(summary.duration.as_secs_f64()),
            idle_seats_s: round(summary.last_seats.longest_idle.as_secs_f64()),
            last_seats_s: summary
                .last_seats
                .duration
                .map(|duration| round(duration.as_secs_f64())),
            refusals: record.refusals.clone(),
            verdicts: findings.lines(),
            faults: faults.collect(),
            promises,
            processes,
        }
    }

    /// Whether every promise held.
    pub fn all_held(&self) -> bool {
        self.promises.values().all(|&held| held)
    }

    /// The report as text.
    pub fn lines(&self) -> Vec<String> {
        let mut lines = vec![
            format!(
                "seats {}: sold {}, held {}, available {}, blocked {}{}",
                self.seats,
                self.sold,
                self.held,
                self.available,
                self.blocked,
                if self.sold_out { " - SOLD OUT" } else { "" }
            ),
            format!(
                "orders paid {}, charges {}, tickets verified {}, seats sold twice {}, acknowledged orders lost {}",
                self.orders_paid, self.charges, self.tickets_verified, self.double_sold, self.lost_acks
            ),
            format!(
                "{} s: {} joins/s, {} reserves/s, reserve p50 {} ms, p99 {} ms, p99.9 {} ms",
                self.seconds, self.joins_per_s, self.reserves_per_s, self.p50_ms, self.p99_ms, self.p999_ms
            ),
        ];
        let last = match self.last_seats_s {
            Some(seconds) => format!("; the last 5 % took {seconds} s"),
            None => String::new(),
        };
        lines.push(format!(
            "free seats without any reservation while people waited: at most {} s{last}",
            self.idle_seats_s
        ));
        for kill in &self.kills {
            let what = match kill.node {
                Some(node) => format!("node {node}, the leader of {} groups", kill.led),
                None => "all nodes".to_owned(),
            };
            lines.push(format!(
                "kill -9 of {what} at {} s: no reservation granted for {} ms",
                kill.at_s, kill.pause_ms
            ));
        }
        lines.extend(self.scaling.iter().flat_map(MaintenanceReport::lines));
        lines.extend(self.tour.iter().flat_map(TourReport::lines));
        let limits = self.festival.iter().flatten();
        lines.extend(limits.map(|it| format!("{}: sold {} of {}", it.name, it.sold, it.capacity)));
        lines.extend(self.accounts.iter().map(AccountReport::line));
        let refusals = self.refusals.iter();
        let refusals: Vec<_> = refusals.map(|(what, count)| format!("{what}: {count}")).collect();
        if !refusals.is_empty() {
            lines.push(format!("refused requests: {}", refusals.join(", ")));
        }
        lines.extend(self.verdicts.iter().cloned());
        lines
    }
}
