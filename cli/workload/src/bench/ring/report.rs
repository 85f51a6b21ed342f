//! Averages of the draws, and the bounds that they must keep.

use std::fmt;

use serde::Serialize;

use super::crowd::{Party, Ring};
use super::sale::{Outcome, SEATS, Tally};
use crate::bench::harness::{number, table, text};
use crate::bench::scalper::{PRICE, RESOLD_FOR};
use crate::statistics::percentiles;

/// The draws with one way of verifying addresses.
#[derive(Debug, Serialize)]
pub(super) struct Report {
    ring: Ring,
    verify_at_turn: bool,
    draws: usize,
    /// In the order of [`Party::ALL`].
    groups: [Row; Party::ALL.len()],
    /// Draws with the alert about a large group.
    group_alerts: usize,
    /// Draws with the fraud review's alert.
    fraud_alerts: usize,
    /// Median of those draws, since the first reservation; `None` if there are none.
    fraud_alert_s: Option<f64>,
    /// Median, since the first reservation.
    sold_out_s: f64,
    /// Whether the sale without the reseller had the fraud review's alert.
    has_false_alert: bool,
    profit: Profit,
}

/// Means of the draws, unless noted.
#[derive(Debug, Serialize)]
struct Row {
    group: Party,
    addresses: usize,
    entries: f64,
    kept: f64,
    /// The fewest of any sale in which the party took part.
    kept_min: u64,
    seats: f64,
    percent: f64,
}

/// The reseller's mean profit in minor units. It is calculated from the seats: no ticket is resold.
#[derive(Debug, PartialEq, Serialize)]
struct Profit {
    /// All tickets are transferred at [`RESOLD_FOR`] times their price.
    unprotected: i64,
    /// With "Protect against resale" and ID checks: all tickets are resold at face value, without a fee.
    protected_max: i64,
    /// The same, if none is resold.
    protected_min: i64,
}

impl Row {
    fn new(party: Party, honest: &Outcome, draws: &[Outcome]) -> Self {
        let tallies = || draws.iter().map(|draw| draw.tallies[party as usize]);
        let mean = |of: fn(Tally) -> u64| tallies().map(of).sum::<u64>() as f64 / draws.len() as f64;
        let alone = (party != Party::Reseller).then_some(honest.tallies[party as usize]);
        let seats = mean(|it| it.seats);
        Self {
            group: party,
            addresses: party.addresses(),
            entries: mean(|it| it.entries),
            kept: mean(|it| it.kept),
            kept_min: tallies().chain(alone).map(|it| it.kept).min().unwrap_or(0),
            seats,
            percent: 100.0 * seats / f64::from(SEATS),
        }
    }
}

impl Report {
    /// `honest` is the sale without the reseller. `draws` must not be empty.
    pub(super) fn new(ring: Ring, verify_at_turn: bool, honest: &Outcome, draws: &[Outcome]) -> Self {
        let groups = Party::ALL.map(|party| Row::new(party, honest, draws));
        let paid = (groups[Party::Reseller as usize].seats * PRICE as f64).round() as i64;
        let alerts: Vec<_> = draws.iter().filter_map(|it| it.fraud_alert).collect();
        let median = |times| percentiles::<std::time::Duration, 1>(times, [50])[0].as_secs_f64();
        Self {
            ring,
            verify_at_turn,
            draws: draws.len(),
            groups,
            group_alerts: draws.iter().filter(|it| it.has_group_alert).count(),
            fraud_alerts: alerts.len(),
            fraud_alert_s: (!alerts.is_empty()).then(|| median(alerts)),
            sold_out_s: median(draws.iter().map(|it| it.sold_out).collect()),
            has_false_alert: honest.fraud_alert.is_some(),
            profit: Profit {
                unprotected: paid * (RESOLD_FOR as i64 - 1),
                protected_max: 0,
                protected_min: -paid,
            },
        }
    }

    /// A sentence for each bound that was not kept.
    pub(super) fn failures(&self) -> Vec<String> {
        let mut failures = Vec::new();
        let percent_max = match self.ring {
            Ring::Mailbox => Some(3.0),
            Ring::Domain => Some(17.0),
            Ring::Domains => Some(42.0),
            Ring::Provider => None,
        };
        let percent = self.groups[Party::Reseller as usize].percent;
        if let Some(max) = percent_max.filter(|max| percent > *max) {
            failures.push(format!(
                "the reseller got {percent:.2} % of the seats, more than {max} %"
            ));
        }
        if self.has_false_alert {
            failures.push("honest buyers alone raised the fraud alert".to_owned());
        }
        for party in [Party::Family, Party::University] {
            let (kept, all) = (self.groups[party as usize].kept_min, party.addresses());
            if kept < all as u64 {
                let name = party.name();
                failures.push(format!("the {name} kept {kept} of {all} entries"));
            }
        }
        let with_mode = |failure| format!("{}: {failure}", self.mode());
        failures.into_iter().map(with_mode).collect()
    }

    fn mode(&self) -> &'static str {
        if self.verify_at_turn {
            "verification at the turn"
        } else {
            "sign-in before joining"
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (mode, draws) = (self.mode(), self.draws);
        writeln!(f, "{mode}: {SEATS} seats, means of the verified draws ({draws})\n")?;
        let rows = table(&self.groups, |row| {
            vec![
                text("group", row.group.name()),
                text("addresses", row.addresses),
                number("entries", 1, row.entries),
                number("kept", 1, row.kept),
                number("seats", 1, row.seats),
                number("share, %", 1, row.percent),
            ]
        });
        writeln!(f, "{}\n", rows.unwrap_or_default())?;
        let (groups, frauds) = (self.group_alerts, self.fraud_alerts);
        writeln!(f, "alert about a large group: before {groups} of {draws} draws")?;
        write!(f, "fraud alert: in {frauds} of {draws} sales")?;
        if let Some(seconds) = self.fraud_alert_s {
            write!(f, ", after {seconds:.0} s")?;
        }
        let sold_out_s = self.sold_out_s;
        writeln!(
            f,
            "; sold out after {sold_out_s:.0} s (medians, since the first reservation)"
        )?;
        let alert = if self.has_false_alert { "a" } else { "no" };
        writeln!(f, "honest buyers alone: {alert} fraud alert")?;
        let Profit {
            unprotected,
            protected_max,
            protected_min,
        } = self.profit;
        writeln!(
            f,
            "calculated profit: EUR {} if all tickets are transferred at {RESOLD_FOR} times their price",
            unprotected / 100
        )?;
        writeln!(
            f,
            "with \"Protect against resale\" and ID checks at the door: EUR {} if all are resold at face value without a fee, EUR {} if none is",
            protected_max / 100,
            protected_min / 100
        )
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    /// A sale in which all entries are kept, and the reseller gets these seats.
    fn sale(seats: u64) -> Outcome {
        let mut outcome = Outcome::default();
        for party in Party::ALL {
            outcome.tallies[party as usize].kept = party.addresses() as u64;
        }
        outcome.tallies[Party::Reseller as usize].seats = seats;
        outcome
    }

    #[test]
    fn the_mean_share_may_reach_its_bound_and_bought_accounts_have_none() {
        let failures = |ring, seats: [u64; 2]| Report::new(ring, false, &sale(0), &seats.map(sale)).failures();
        for (ring, seats) in [(Ring::Mailbox, 9), (Ring::Domain, 51), (Ring::Domains, 126)] {
            assert_eq!(failures(ring, [seats - 4, seats + 4]), [""; 0]);
            assert_eq!(failures(ring, [seats, seats + 1]).len(), 1, "{ring:?}");
        }
        assert_eq!(
            failures(Ring::Domain, [60, 60]),
            ["sign-in before joining: the reseller got 20.00 % of the seats, more than 17 %"]
        );
        assert_eq!(failures(Ring::Provider, [300, 300]), [""; 0]);
    }

    #[test]
    fn a_false_alert_or_one_lost_entry_of_the_family_or_the_university_fails_any_run() {
        let (mut honest, mut draws) = (sale(0), [sale(0), sale(0)]);
        honest.fraud_alert = Some(Duration::from_secs(31));
        honest.tallies[Party::Family as usize].kept = 5;
        draws[1].tallies[Party::University as usize].kept = 19;
        draws[1].tallies[Party::Company as usize].kept = 6;
        assert_eq!(
            Report::new(Ring::Provider, true, &honest, &draws).failures(),
            [
                "verification at the turn: honest buyers alone raised the fraud alert",
                "verification at the turn: the family kept 5 of 6 entries",
                "verification at the turn: the university kept 19 of 20 entries",
            ]
        );
    }

    #[test]
    fn the_time_until_the_alert_counts_only_sales_with_one_and_profit_follows_from_seats() {
        let mut draws = [30, 40, 50, 40].map(sale);
        for (draw, seconds) in draws.iter_mut().zip([50, 31, 34]) {
            draw.fraud_alert = Some(Duration::from_secs(seconds));
        }
        let report = Report::new(Ring::Domain, false, &sale(0), &draws);
        assert_eq!((report.fraud_alerts, report.fraud_alert_s), (3, Some(34.0)));
        let profit = Profit {
            unprotected: 200_000,
            protected_max: 0,
            protected_min: -200_000,
        };
        assert_eq!((report.failures(), report.profit), (Vec::new(), profit));
    }
}
