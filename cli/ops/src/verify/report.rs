//! The result of a verification: a verdict for each promise.
//!
//! A promise counts as judged only after a check has stated that its input was sufficient
//! ([`VerificationReport::judged`]). A promise that no check has judged is never reported as held.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

/// What can be verified from outside (`docs/internals/invariants.md`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Promise {
    P1,
    P2,
    P3,
    P4,
    P5,
    P6,
    P7,
    P11,
    /// The ledger's own invariants, which belong to no single promise.
    Invariants,
}

impl Promise {
    pub const ALL: [Self; 9] = [
        Self::P1,
        Self::P2,
        Self::P3,
        Self::P4,
        Self::P5,
        Self::P6,
        Self::P7,
        Self::P11,
        Self::Invariants,
    ];

    pub fn description(self) -> &'static str {
        match self {
            Self::P1 => "a seat is sold to at most one order",
            Self::P2 => "an order gets all of its seats or none",
            Self::P3 => "an acknowledged change is never lost",
            Self::P4 => "a paid order is charged once, an unpaid order never",
            Self::P5 => "a hold lasts until its deadline",
            Self::P6 => "a buyer has one queue position, which never gets worse",
            Self::P7 => "a buyer gets no more seats than allowed",
            Self::P11 => "a ticket admits once",
            Self::Invariants => "the ledgers' own invariants hold",
        }
    }

    /// The number of the promise.
    fn label(self) -> String {
        match self {
            Self::Invariants => "--".to_owned(),
            numbered => format!("{numbered:?}"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict<'a> {
    /// The input was sufficient, and no violation was found.
    Held,
    Broken,
    /// The input was not sufficient, for this reason, and no violation was found.
    NotJudged(&'a str),
}

/// Only so many violations of each promise are printed.
pub const PRINTED_MAX: usize = 20;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VerificationReport {
    violations: BTreeMap<Promise, BTreeSet<String>>,
    judged: BTreeSet<Promise>,
    /// Why the other promises were not judged.
    reasons: BTreeMap<Promise, String>,
    /// Seats that were sold to two orders.
    pub double_sold: u64,
    /// Acknowledged changes that the replicas do not have.
    pub lost_acks: u64,
    /// Seats sold in the replicas.
    pub seats_sold: u64,
    /// Paid orders in the replicas.
    pub orders_paid: u64,
    /// Payments that the provider captured and did not refund.
    pub charges: u64,
    /// Groups whose replicas had equal digests at an equal log index.
    pub groups_agreed: usize,
    /// Nodes whose replicas were compared.
    pub nodes_compared: usize,
    /// Archived events that were checked. The other counts include them.
    pub events_archived: u64,
}

impl VerificationReport {
    /// Records that the input was sufficient to judge a promise.
    pub fn judged(&mut self, promise: Promise) {
        self.judged.insert(promise);
    }

    /// Records why a promise cannot be judged. This has precedence over [`Self::judged`].
    pub fn not_judged(&mut self, promise: Promise, reason: impl Into<String>) {
        self.reasons.insert(promise, reason.into());
    }

    /// Drops the violations of a promise, because the input has turned out to be insufficient to judge it.
    pub(super) fn retract(&mut self, promise: Promise, reason: String) {
        self.violations.remove(&promise);
        self.not_judged(promise, reason);
    }

    pub fn add_violation(&mut self, promise: Promise, description: String) {
        let violations = self.violations.entry(promise).or_default();
        violations.insert(description);
    }

    pub fn verdict(&self, promise: Promise) -> Verdict<'_> {
        if self.violations.contains_key(&promise) {
            return Verdict::Broken;
        }
        match self.reasons.get(&promise) {
            Some(reason) => Verdict::NotJudged(reason),
            None if self.judged.contains(&promise) => Verdict::Held,
            None => Verdict::NotJudged("there was nothing to judge"),
        }
    }

    /// Whether a promise was judged and no violation of it was found.
    pub fn held(&self, promise: Promise) -> bool {
        self.verdict(promise) == Verdict::Held
    }

    /// Whether any violation was found.
    pub fn is_broken(&self) -> bool {
        !self.violations.is_empty()
    }

    /// Descriptions of the violations of a promise.
    pub fn violations(&self, promise: Promise) -> impl ExactSizeIterator<Item = &str> {
        static NONE: BTreeSet<String> = BTreeSet::new();
        let violations = self.violations.get(&promise).unwrap_or(&NONE);
        violations.iter().map(String::as_str)
    }

    /// Adds the violations and the counts of a report about other orders, and its doubt about a capacity.
    pub(super) fn add(&mut self, other: &Self) {
        for (promise, violations) in &other.violations {
            let own = self.violations.entry(*promise).or_default();
            own.extend(violations.iter().cloned());
        }
        if let Some(reason) = other.reasons.get(&Promise::P1) {
            self.not_judged(Promise::P1, reason);
        }
        self.double_sold += other.double_sold;
        self.seats_sold += other.seats_sold;
        self.orders_paid += other.orders_paid;
        self.charges += other.charges;
        self.events_archived += other.events_archived;
    }

    /// Removes every violation that `other` does not contain as well.
    pub(super) fn retain_common(&mut self, other: &Self) {
        self.violations.retain(|promise, violations| {
            let others = other.violations.get(promise);
            violations.retain(|violation| others.is_some_and(|others| others.contains(violation)));
            !violations.is_empty()
        });
    }

    /// One line for each promise, followed by the violations of it.
    pub fn lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for promise in Promise::ALL {
            let (verdict, reason) = match self.verdict(promise) {
                Verdict::Held => ("held      ", String::new()),
                Verdict::Broken => ("BROKEN    ", String::new()),
                Verdict::NotJudged(reason) => ("not judged", format!(" ({reason})")),
            };
            let (label, description) = (promise.label(), promise.description());
            lines.push(format!("  {label} {verdict} {description}{reason}"));
            let violations = self.violations(promise);
            let more = violations.len().saturating_sub(PRINTED_MAX);
            let printed = violations.take(PRINTED_MAX);
            lines.extend(printed.map(|violation| format!("       - {violation}")));
            if more > 0 {
                lines.push(format!("       - and {more} more"));
            }
        }
        if self.events_archived > 0 {
            lines.push(format!("  archived events included: {}", self.events_archived));
        }
        lines
    }
}
