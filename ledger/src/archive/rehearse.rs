//! Dry run of a command on a copy of an archived event. Repeated and rejected commands change nothing, so they can be
//! answered without restoring the event from the archive.

use super::subject::Subject;
use crate::command::{Command, RefundScope};
use crate::ids::{OrderId, Timestamp};
use crate::outcome::{Outcome, Rejection};
use crate::payments::PaymentKind;
use crate::state::Ledger;

impl Ledger {
    /// Lets an archived event's data decide by the rules of cluster version `version`, as it would after its return to
    /// a shard of that version. Like that return, this migrates nothing. `self` must be empty, or have been built from
    /// [`Ledger::event_parts`].
    #[must_use]
    pub fn slice_at_version(mut self, version: u16) -> Self {
        self.version = self.version.max(version);
        self
    }

    /// Runs a command on a copy of an archived event's data, to answer it without restoring the event. `self` must have
    /// been built from [`Ledger::event_parts`].
    ///
    /// Returns the outcome if the command changes nothing. Returns `None` if the command would change something, or if
    /// it needs data that is not archived with the event.
    ///
    /// For a report of the payment provider, only the order is copied. For any other command, all of the event's data
    /// is copied.
    pub fn rehearse(&self, now: Timestamp, command: &Command) -> Option<Outcome> {
        let subjects = Subject::of_command(command);
        let is_here = |subject: &Subject| {
            let event = self.event_of(*subject);
            event.is_some_and(|event| self.events.contains_key(&event))
        };
        if subjects.is_empty() || !subjects.iter().all(is_here) || needs_shard(command) {
            return None;
        }
        match reported_order(command) {
            Some(order) => self.dry_run_copy([order]).try_on_copy(now, command),
            None => self.try_on_copy(now, command),
        }
    }

    fn try_on_copy(&self, now: Timestamp, command: &Command) -> Option<Outcome> {
        let mut copy = self.clone();
        let later = copy.clock.advance(now);
        let outcome = copy.decide(command, now, self.clock.now, later);
        if outcome.is_err() {
            // `Busy`: it has asked another shard.
            return Some(outcome).filter(|it| *it != Err(Rejection::Busy));
        }
        copy.clock = self.clock;
        let is_unchanged = copy.seats.changes.is_empty()
            && copy.feed_sequence() == self.feed_sequence()
            && copy.digest() == self.digest();
        is_unchanged.then_some(outcome)
    }
}

/// Whether the command depends on balances of store credit or on an unclaimed payment. These stay in the shard and are
/// not archived with an event.
fn needs_shard(command: &Command) -> bool {
    match command {
        Command::OfficeRefund(refund) => match refund.scope {
            RefundScope::Credit { .. } | RefundScope::WithdrawCredit { .. } => true,
            RefundScope::Tickets { .. } | RefundScope::Amount { .. } => false,
        },
        Command::RecordPayment { attempt, .. }
        | Command::RecordLatePayment { attempt, .. }
        | Command::RecordReturned { attempt, .. }
        | Command::RecordRefund { attempt, .. }
        | Command::AbandonRefund { attempt, .. } => PaymentKind::of(*attempt) == PaymentKind::Unclaimed,
        _ => false,
    }
}

/// The order that a command is about, if the command reports on a payment, a refund or a dispute; `None` for other
/// commands. To decide such a command, the ledger needs only that order with its payments and disputes.
fn reported_order(command: &Command) -> Option<OrderId> {
    match command {
        Command::RecordPayment { order, .. }
        | Command::RecordLatePayment { order, .. }
        | Command::RecordReturned { order, .. }
        | Command::RecordRefund { order, .. }
        | Command::RecordRefundCall { order, .. }
        | Command::ClaimCredit { order, .. }
        | Command::AbandonRefund { order, .. } => Some(*order),
        Command::RecordRefunds(report) => Some(report.order),
        Command::RecordDispute(report) => Some(report.order),
        Command::RecordSuspension(report) => Some(report.order),
        Command::CarryLoss(report) => Some(report.order),
        _ => None,
    }
}
