//! The results of a sale.

use std::fmt;

use serde::Serialize;

use super::costs::Cost;
use crate::bench::harness::table;

#[derive(Serialize)]
pub struct Report {
    /// From the sample.
    pub steps: Vec<Cost>,
    /// Arrivals, joins by API if there were any, polls for the positions, and purchases.
    pub parts: Vec<Cost>,
    pub seats_sold: u32,
    pub codes_sent: u64,
    pub ticket_emails: u64,
    /// Positions that admission has passed, including those of people who have left.
    pub positions_passed: u64,
    /// People who began their turn; `None` below two.
    pub admitted_per_minute: Option<f64>,
    /// The highest resident memory of each core node, each front and the benchmark's own process, before the ledger's
    /// verification.
    pub core_memory_mib: Vec<u64>,
    pub front_memory_mib: Vec<u64>,
    pub generator_memory_mib: u64,
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tables = [
            table(&self.steps, Cost::cells),
            table(&self.parts, Cost::cells_with_rate),
        ];
        for table in tables.into_iter().flatten() {
            writeln!(f, "{table}\n")?;
        }
        let total = |what: fn(&Cost) -> f64| self.parts.iter().map(what).sum::<f64>();
        writeln!(
            f,
            "sale: {} seats in {:.0} s, with {:.1} MB of log at a core node",
            self.seats_sold,
            total(|part| part.seconds),
            total(|part| part.log_bytes * f64::from(part.people)) / 1e6
        )?;
        writeln!(
            f,
            "emails: {} codes, {} with tickets",
            self.codes_sent, self.ticket_emails
        )?;
        writeln!(
            f,
            "admission: {:.0} people a minute, {} positions passed",
            self.admitted_per_minute.unwrap_or(0.0),
            self.positions_passed
        )?;
        writeln!(
            f,
            "peak memory in MiB: core nodes {:?}, fronts {:?}, generator {}",
            self.core_memory_mib, self.front_memory_mib, self.generator_memory_mib
        )?;
        write!(
            f,
            "verified: the draw, the ledger, and that every buyer has their email"
        )
    }
}
