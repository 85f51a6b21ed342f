//! The history of the failures and retries that a provider has reported for one capture or refund (ADR 0144).
//!
//! Usher uses the history to decide whether it is certain that the money has moved. After one failure and one
//! successful retry, it is certain. If another failure is then reported, it is no longer certain, because a provider
//! can resend an old webhook with a later date.
//!
//! The ledger stores each report as a suspension record that has already ended and has no amount. The record's id is
//! `MOVEMENT#OUTCOME@TIME`, where `MOVEMENT` is the id of the capture or refund. The stored history does not depend on
//! the order in which the webhooks arrive.

use ledger::payments::{RecordSuspension, SuspensionCause};
use ledger::{Ledger, Money, OrderId, Timestamp};

use crate::{EventKind, ProviderEvent};

/// What the provider reports about a capture or refund that it had first reported as successful, such as a failure or a
/// retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Failed,
    /// The capture or refund has failed for a cause after which the provider does not retry it.
    FailedFinally,
    Repeated,
    /// The buyer's bank has rejected the refund and sent the money back to the merchant. The provider never retries
    /// such a refund, so any later report about it is a duplicate.
    Returned,
}

impl Outcome {
    const ALL: [Self; 4] = [Self::Failed, Self::FailedFinally, Self::Repeated, Self::Returned];

    /// A short name for the reported outcome of a capture or refund, such as `failed`. The ledger stores the name as
    /// part of the report's id, so the name must never change.
    fn name(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::FailedFinally => "final",
            Self::Repeated => "repeated",
            Self::Returned => "returned",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Report {
    pub(super) outcome: Outcome,
    at: Timestamp,
}

impl Report {
    /// Returns the outcome that an event reports, or `None` if the event is not a failure, a retry or a refund that the
    /// bank has sent back.
    pub(super) fn of(event: &ProviderEvent) -> Option<Self> {
        use EventKind as Kind;
        let outcome = match event.kind {
            Kind::CaptureFailed { is_final } | Kind::RefundFailed { is_final } => {
                if is_final {
                    Outcome::FailedFinally
                } else {
                    Outcome::Failed
                }
            }
            Kind::Captured { is_repetition } | Kind::Refunded { is_repetition, .. } => {
                is_repetition.then_some(Outcome::Repeated)?
            }
            Kind::RefundReturned => Outcome::Returned,
            _ => return None,
        };
        let at = event.at();
        Some(Self { outcome, at })
    }

    /// Builds the ledger record that stores this reported failure or retry in the history of a capture or refund. `id`
    /// identifies that capture or refund.
    pub(super) fn note(self, order: OrderId, id: &str, cause: SuspensionCause) -> RecordSuspension {
        RecordSuspension {
            order,
            id: format!("{id}#{}@{}", self.outcome.name(), self.at.0),
            cause,
            is_open: false,
            amount: Money::ZERO,
            reason: String::new(),
            reported_at: self.at,
        }
    }
}

/// The failures and retries of one capture or refund (a movement of money) that the ledger has recorded.
#[derive(Debug, Default)]
pub struct MovementHistory(Vec<Report>);

impl MovementHistory {
    /// Reads from the ledger the failures and retries that the payment provider has reported for one capture or refund.
    /// `id` identifies that capture or refund: it is the id of the suspension that its failure causes.
    pub fn of(ledger: &Ledger, order: OrderId, id: &str) -> Self {
        let reports = ledger.suspensions_of(order).iter().filter_map(|note| {
            let rest = note.id.as_str().strip_prefix(id)?.strip_prefix('#')?;
            let (name, _) = rest.split_once('@')?;
            Some(Report {
                outcome: Outcome::ALL.into_iter().find(|it| it.name() == name)?,
                at: note.reported_at,
            })
        });
        Self(reports.collect())
    }

    /// Builds the ledger record that adds a failure or a retry from a settlement report to the history of a capture or
    /// refund. If `change` begins a suspension, a failure is recorded. If `change` ends a suspension, a successful
    /// retry is recorded.
    pub fn note_of(change: &RecordSuspension) -> RecordSuspension {
        let outcome = if change.is_open {
            Outcome::Failed
        } else {
            Outcome::Repeated
        };
        let at = change.reported_at;
        Report { outcome, at }.note(change.order, &change.id, change.cause)
    }

    /// Builds the ledger record that adds a return by the buyer's bank from a settlement report to the history of a
    /// refund.
    pub fn note_of_return(end: &RecordSuspension) -> RecordSuspension {
        let (outcome, at) = (Outcome::Returned, end.reported_at);
        Report { outcome, at }.note(end.order, &end.id, end.cause)
    }

    /// Whether the buyer's bank has sent the refund back.
    pub fn is_returned(&self) -> bool {
        self.has(Outcome::Returned)
    }

    /// Whether the webhooks leave open if the money has moved. That is so if the provider has reported a successful
    /// retry, and also a later failure or several failures. For example, after "failed", "retried" and "failed" for a
    /// refund of €30, the last report may be a duplicate, so the buyer may or may not have the €30. No further webhook
    /// resolves this doubt.
    pub fn is_doubtful(&self) -> bool {
        let failures = self.times(Outcome::Failed);
        let mut failures = failures.chain(self.times(Outcome::FailedFinally));
        match (self.first(Outcome::Repeated), failures.next()) {
            (Some(repeated), Some(failed)) => failed > repeated || failures.next().is_some(),
            _ => false,
        }
    }

    /// Whether the capture or refund has failed for good after a successful retry. A failure is final if its cause
    /// rules out further retries by the provider.
    ///
    /// Only the earliest final failure and the earliest retry are compared, because later reports may be duplicates.
    pub fn has_final_failure(&self) -> bool {
        let (repeated, failed) = (Outcome::Repeated, Outcome::FailedFinally);
        let times = self.first(repeated).zip(self.first(failed));
        times.is_some_and(|(repeated, failed)| failed > repeated)
    }

    pub(super) fn has(&self, outcome: Outcome) -> bool {
        self.first(outcome).is_some()
    }

    /// Adds a report, and returns whether it is new.
    pub(super) fn insert(&mut self, report: Report) -> bool {
        let is_new = !self.0.contains(&report);
        self.0.extend(is_new.then_some(report));
        is_new
    }

    fn first(&self, outcome: Outcome) -> Option<Timestamp> {
        self.times(outcome).min()
    }

    fn times(&self, outcome: Outcome) -> impl Iterator<Item = Timestamp> {
        let same = self.0.iter().filter(move |it| it.outcome == outcome);
        same.map(|it| it.at)
    }
}
