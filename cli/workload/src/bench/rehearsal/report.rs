//! The results of a rehearsal, and what has limited its sales.

use std::fmt;

use api_types::crowd::{ARRIVAL_MINUTES, CHOOSING_S, PAYING_S};
use api_types::events::CountsView;

use super::Rehearsal;
use super::meter::Spent;
use crate::bench::harness::process::memory_peak_mib;
use crate::statistics::percentiles;

/// Turns that begin this much after their admission show that the shop cannot keep up.
const LATE_S: f64 = 30.0;
/// The usual time between the polls of a person who is far from their turn.
const POLL_INTERVAL_S: f64 = 20.0;
/// With fewer arrivals or purchases, the CPU time of each is mostly that of filling caches.
const SAMPLE_MIN: u32 = 100;
/// The Ready page accepts no higher figure.
const CAPACITY_MAX: f64 = 10_000_000.0;

/// Of a phase, or of the nights' own sales together.
pub struct SaleResult {
    pub name: String,
    pub arrived: u32,
    pub buyers: u32,
    pub tickets: u32,
    pub is_sold_out: bool,
    pub was_paused: bool,
    /// From the opening to the last payment, or without one to the end.
    pub seconds: f64,
    /// The beginning of each turn in seconds after the opening, and how many further people had been admitted by then.
    pub turns: Vec<(f64, u64)>,
    /// At the end; `None` without a waiting room.
    pub admit_per_minute: Option<u32>,
    pub verifies_at_turn: bool,
    /// The median and the 99th percentile after the draw. Before it, the crowd sends as much as the shop can answer.
    pub page_ms: [u64; 2],
    pub arrivals: Spent,
    pub polls: Spent,
    pub purchases: Spent,
}

pub struct Report {
    /// Labels and texts.
    rows: Vec<(String, String)>,
    pub is_verified: bool,
    verification: String,
    /// The arrivals and purchases a minute for which the machine has CPU time.
    pub capacity: Option<(u32, u32)>,
}

impl Report {
    pub(super) fn new(
        rehearsal: &Rehearsal<'_>,
        sales: Vec<SaleResult>,
        left: CountsView,
        (is_verified, verification): (bool, String),
    ) -> Self {
        let mut report = Self {
            rows: Vec::new(),
            is_verified,
            verification,
            capacity: None,
        };
        let (code_waits, missing) = {
            let mailboxes = rehearsal.mail.mailboxes();
            (mailboxes.code_waits_s.clone(), mailboxes.awaiting_tickets.len())
        };
        let [code_s, slow_code_s, longest_code_s] = percentiles(code_waits, [50, 90, 100]);
        for sale in &sales {
            report.add_sale(sale, limit(rehearsal, sale, slow_code_s.into()));
        }
        let for_sale = left.capacity - left.blocked;
        report.add("Tickets", format!("{} of {for_sale} sold", left.sold));
        let waits = format!("half arrived within {code_s:.1} s, all within {longest_code_s:.1} s");
        report.add("Sign-in codes", waits);
        let errors = rehearsal.fans.errors.get();
        report.add(
            "Errors",
            format!("{errors} people gave up, {missing} buyers got no email"),
        );
        for example in rehearsal.fans.examples.borrow().iter() {
            report.add("", example.clone());
        }
        let alerts = rehearsal.alerts.borrow();
        let alerts = Vec::from_iter(alerts.iter().map(|it| format!("{}, {}", it.name, it.when)));
        let none = || "none".to_owned();
        report.add(
            "Alerts",
            Some(alerts.join("; ")).filter(|it| !it.is_empty()).unwrap_or_else(none),
        );
        report.add_machine(rehearsal, &sales);
        report
    }

    fn add(&mut self, label: &str, text: String) {
        self.rows.push((label.to_owned(), text));
    }

    fn add_sale(&mut self, sale: &SaleResult, limit: &str) {
        let (tickets, buyers, time) = (sale.tickets, sale.buyers, time(sale.seconds));
        let end = if sale.is_sold_out {
            "sold out after"
        } else {
            "not sold out in"
        };
        let pause = if sale.was_paused { ", pauses included" } else { "" };
        self.add(
            &sale.name,
            format!("{end} {time}{pause}: {tickets} tickets for {buyers} buyers"),
        );
        let mut arrivals = format!("{} people in {}", sale.arrived, self::time(sale.arrivals.seconds));
        let has_queue = sale.admit_per_minute.is_some();
        if has_queue && sale.arrivals.seconds > f64::from(ARRIVAL_MINUTES * 60) {
            arrivals += &format!(". If they come in the last {ARRIVAL_MINUTES} min, some miss the draw");
        }
        self.add("  Arrivals", arrivals);
        let waits = sale.turns.iter().map(|it| it.0).collect();
        let [usual, longest] = percentiles(waits, [50, 100]).map(self::time);
        let turns = sale.turns.len();
        let waits = if has_queue {
            format!("{turns} people had a turn, half within {usual}, all within {longest}")
        } else {
            format!("no waiting room; {turns} people began to choose within {longest}")
        };
        self.add("  Waits", waits);
        let [usual, slow] = sale.page_ms;
        self.add(
            "  Pages",
            format!("half answered within {usual} ms, 99 % within {slow} ms"),
        );
        self.add("  Limited by", limit.to_owned());
    }

    fn add_machine(&mut self, rehearsal: &Rehearsal<'_>, sales: &[SaleResult]) {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let (peak, memory) = (rehearsal.meter.peak_cores.get(), rehearsal.meter.peak_memory_mib.get());
        let own = memory_peak_mib(std::process::id());
        self.add(
            "Peaks",
            format!("shop {peak:.1} of {cores} cores and {memory} MiB; crowd {own} MiB"),
        );
        let arrived: u32 = sales.iter().map(|it| it.arrived).sum();
        let buyers: u32 = sales.iter().map(|it| it.buyers).sum();
        let each = |what: fn(&SaleResult) -> Spent, count: u32| {
            let spent: Spent = sales.iter().map(what).sum();
            [spent.shop_s, spent.crowd_s].map(|it| it / f64::from(count.max(1)))
        };
        let (arrival, purchase) = (each(|it| it.arrivals, arrived), each(|it| it.purchases, buyers));
        for (label, count, times) in [
            ("CPU per arrival", arrived, arrival),
            ("CPU per purchase", buyers, purchase),
        ] {
            let [shop, crowd] = times.map(|it| it * 1e3);
            if count > 0 {
                self.add(label, format!("shop {shop:.2} ms, crowd {crowd:.2} ms"));
            }
        }
        if rehearsal.plan.trouble.is_none() && buyers >= SAMPLE_MIN {
            let per_minute = |cpu_s: f64| (cores as f64 * 60.0 / cpu_s).clamp(1.0, CAPACITY_MAX) as u32;
            let (arrivals, purchases) = (per_minute(arrival[0]), per_minute(purchase[0]));
            let text =
                format!("{arrivals} arrivals or {purchases} purchases a minute, calculated from the shop's CPU time");
            self.add("Capacity", text);
            self.capacity = Some((arrivals, purchases));
        }
        let waiting = sales.iter().map(|it| it.arrived).max().unwrap_or(0);
        let poll_cores = each(|it| it.polls, arrived)[0] * f64::from(waiting) / POLL_INTERVAL_S;
        self.add(
            "Left out",
            format!(
                "repeated polls of waiting people (about {poll_cores:.1} cores), live seat maps, TLS, the network,"
            ),
        );
        self.add("", "and the real delays of mail server and payment provider".to_owned());
    }
}

/// `code_s` is the time within which nine of ten sign-in codes arrived.
fn limit(rehearsal: &Rehearsal<'_>, sale: &SaleResult, code_s: f64) -> &'static str {
    let [last_turn_s] = percentiles(sale.turns.iter().map(|it| it.0).collect(), [100]);
    if let Some(trouble) = rehearsal
        .plan
        .trouble
        .filter(|it| *it == super::Trouble::DeclinedPayments)
    {
        return trouble.name();
    }
    if !sale.is_sold_out {
        return "demand: the crowd did not want all tickets";
    }
    if last_turn_s < f64::from(CHOOSING_S + PAYING_S) {
        return "the time that buyers take to choose and pay";
    }
    let Some(rate) = sale.admit_per_minute else {
        return "this machine. Add a waiting room";
    };
    let [behind] = percentiles(sale.turns.iter().map(|it| it.1).collect(), [50]);
    let is_behind = behind as f64 > f64::from(rate) * LATE_S / 60.0;
    let is_slower = sale.turns.len() as f64 / last_turn_s * 60.0 < f64::from(rate) * 0.8;
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let spent = sale.purchases;
    let is_busy = (spent.shop_s + spent.crowd_s) / spent.seconds > cores as f64 * 0.7;
    let served = rehearsal.plan.original.orders_per_minute;
    if sale.verifies_at_turn && !is_busy && (is_behind || is_slower && code_s > 1.0) {
        "the mail server, which sends the sign-in codes"
    } else if is_behind {
        "this machine, which the crowd shares with the shop"
    } else if served.is_some_and(|served| rate >= served) {
        "the payment account, which allows no higher admission rate"
    } else {
        "the admission rate"
    }
}

fn time(seconds: f64) -> String {
    match seconds.round() as u64 {
        seconds @ ..60 => format!("{seconds} s"),
        seconds => format!("{} min {} s", seconds / 60, seconds % 60),
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (label, text) in &self.rows {
            writeln!(f, "{label:<17} {text}")?;
        }
        let verdict = if self.is_verified { "passed" } else { "FAILED" };
        write!(f, "{:<17} {verdict}", "usher verify")?;
        let lines = self.verification.lines();
        // The last line is the summary.
        let skipped = if self.is_verified {
            lines.clone().count().saturating_sub(1)
        } else {
            0
        };
        lines
            .skip(skipped)
            .try_for_each(|line| write!(f, "\n{:<17} {line}", ""))
    }
}
