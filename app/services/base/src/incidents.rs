//! Recent refusals by bot limits, failures of nodes and postponed sign-in codes, for the live page (ADR 0158).
//!
//! No log entry has them. Each process counts its own, and the processes exchange [`Report`]s. A report replaces the
//! earlier ones of its process, so it can be lost, repeated and passed on.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Mutex, MutexGuard, PoisonError};

use api_types::problem::Code;
use ledger::Timestamp;

/// The time for which an incident counts.
pub const RECENT_MS: u64 = 300_000;
const STEP_MS: u64 = 5_000;

/// The refusals that are aimed at bots. A first challenge is none, because every browser gets it during a rush.
const BOT_LIMITS: [Code; 5] = [
    Code::RATE_LIMITED,
    Code::CLIENT_LIMIT_EXCEEDED,
    Code::CHALLENGE_INVALID,
    Code::TOO_MANY_CODES,
    Code::TOO_MANY_UNPAID,
];

/// The incidents that one process has seen in the [`RECENT_MS`] before `at`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Report {
    /// A random number, so that a restarted node does not replace its earlier report.
    pub process: u64,
    pub at: Timestamp,
    pub refusals: u64,
    pub node_failed_at: Option<Timestamp>,
    /// Sign-in codes that wait for a retry because of their recipient.
    pub postponed_codes: u64,
}

#[derive(Default)]
pub struct Incidents(Mutex<State>);

#[derive(Default)]
struct State {
    process: u64,
    /// This process's refusals by the beginning of their period, oldest first.
    refusals: VecDeque<(Timestamp, u64)>,
    node_failed_at: Option<Timestamp>,
    /// With the time of the count, because only the leader renews it.
    postponed_codes: Option<(Timestamp, u64)>,
    /// By process.
    others: BTreeMap<u64, Report>,
}

/// Also false for a time far in the future, which is from before a correction of the clock.
fn is_recent(at: Timestamp, now: Timestamp) -> bool {
    at.0.abs_diff(now.0) < RECENT_MS
}

impl State {
    fn own(&self, now: Timestamp) -> Report {
        let recent = self.refusals.iter().filter(|(at, _)| is_recent(*at, now));
        let postponed = self.postponed_codes.filter(|(at, _)| is_recent(*at, now));
        Report {
            process: self.process,
            at: now,
            refusals: recent.map(|(_, count)| count).sum(),
            node_failed_at: self.node_failed_at.filter(|at| is_recent(*at, now)),
            postponed_codes: postponed.map_or(0, |(_, codes)| codes),
        }
    }

    fn reports(&self, now: Timestamp) -> impl Iterator<Item = Report> {
        let others = self.others.values().filter(move |it| is_recent(it.at, now));
        others.copied().chain([self.own(now)])
    }
}

impl Incidents {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sets [`Report::process`] of the own reports.
    pub fn set_process(&self, process: u64) {
        self.state().process = process;
    }

    /// Counts a refused request if a bot limit is its reason.
    pub fn count_refusal(&self, code: Code, now: impl FnOnce() -> Timestamp) {
        if !BOT_LIMITS.contains(&code) {
            return;
        }
        let step = Timestamp(now().0 / STEP_MS * STEP_MS);
        let refusals = &mut self.state().refusals;
        match refusals.back_mut() {
            Some((at, count)) if *at == step => *count += 1,
            _ => {
                refusals.retain(|(at, _)| is_recent(*at, step));
                refusals.push_back((step, 1));
            }
        }
    }

    pub fn record_node_failure(&self, now: Timestamp) {
        self.state().node_failed_at = Some(now);
    }

    /// Sets [`Report::postponed_codes`] of the own reports.
    pub fn note_postponed_codes(&self, codes: u64, now: Timestamp) {
        self.state().postponed_codes = Some((now, codes));
    }

    /// The own report, and those of others.
    pub fn reports(&self, now: Timestamp) -> Vec<Report> {
        self.state().reports(now).collect()
    }

    /// Keeps the latest report of each process but the own one.
    pub fn merge(&self, reports: impl IntoIterator<Item = Report>, now: Timestamp) {
        let mut state = self.state();
        let (process, others) = (state.process, &mut state.others);
        for report in reports.into_iter().filter(|it| it.process != process) {
            let known = others.entry(report.process).or_insert(report);
            if known.at < report.at {
                *known = report;
            }
        }
        others.retain(|_, it| is_recent(it.at, now));
    }

    /// The requests that the bot limits of all nodes have refused in the last [`RECENT_MS`].
    pub fn refusals(&self, now: Timestamp) -> u64 {
        let state = self.state();
        let counts = state.reports(now).map(|it| it.refusals);
        counts.fold(0, u64::saturating_add)
    }

    /// The sign-in codes that the mail server has postponed because of their recipient.
    pub fn postponed_codes(&self, now: Timestamp) -> u64 {
        let state = self.state();
        let counts = state.reports(now).map(|it| it.postponed_codes);
        counts.max().unwrap_or(0)
    }

    /// The latest failure of a node in the last [`RECENT_MS`].
    pub fn node_failed_at(&self, now: Timestamp) -> Option<Timestamp> {
        let state = self.state();
        let failures = state.reports(now).filter_map(|it| it.node_failed_at);
        failures.filter(|at| is_recent(*at, now)).max()
    }
}
