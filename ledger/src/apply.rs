//! [`Ledger::apply`], and the work before and after every command.

use crate::command::{Command, Stamp};
use crate::ids::Timestamp;
use crate::journal::Cause;
use crate::outcome::{Acceptance, Outcome};
use crate::payments::AttemptKey;
use crate::state::Ledger;

impl Ledger {
    /// Applies one command. The same commands with the same stamps always give the same outcomes and state.
    ///
    /// # Errors
    ///
    /// A [`Rejection`] means that the command changed nothing but the clock.
    pub fn apply(&mut self, stamp: Stamp, command: &Command) -> Outcome {
        // A restore appends these two commands to a backup, which may violate an invariant already.
        let is_of_restore = matches!(command, Command::SetVersion { .. } | Command::RecordRollback { .. });
        let is_checked = cfg!(debug_assertions) && (!is_of_restore || self.check_invariants().is_ok());
        let before = self.clock.now;
        let now = self.clock.advance(stamp.at);
        self.entropy = stamp.entropy;
        if self.closed_since.is_none() {
            self.forget_ended_orders(now);
        }
        self.transactions.forget_old_outcomes(now);
        let outcome = self.run(command, stamp.at, before);
        self.applied += 1;
        if is_checked {
            self.check_invariants_sampled();
        }
        outcome
    }

    /// Executes a command. If the command is accepted, its changes are recorded in the journal and the change feed. If
    /// it is rejected, they are discarded.
    pub(crate) fn run(&mut self, command: &Command, stamped: Timestamp, before: Timestamp) -> Outcome {
        let checkpoint = self.feed.checkpoint();
        let outcome = self.decide(command, stamped, before, self.clock.now);
        if outcome.is_err() {
            self.forget_changed_counters();
        } else {
            self.balance_changed_orders();
        }
        self.complete_changes(Cause::of(command));
        if outcome.is_err() {
            self.feed.roll_back(checkpoint, &mut self.seats.changes);
        }
        self.end_run(command, outcome)
    }

    /// Completes the changes that the present command has made so far: blocks freed seats that are not for sale,
    /// records journal postings and feed entries, and reports changed ticket counts.
    pub(crate) fn complete_changes(&mut self, cause: Cause) {
        self.seats.settle();
        if !self.journal.open.is_empty() {
            self.finish_postings(cause);
        }
        self.feed.record_all(&mut self.seats.changes);
        self.report_counts();
    }

    pub(crate) fn set_version(&mut self, version: u16) -> Acceptance {
        self.record_old_codes(version);
        self.store_unfinished_postings(version);
        self.record_pass_owners(version);
        let before = self.version;
        self.version = before.max(version);
        if before < crate::version::PAUSES_STOP_TURNS {
            for event in Vec::from_iter(self.events.keys().copied()) {
                self.follow_pauses(event, self.clock.now);
            }
        }
        Acceptance::VersionSet { version: self.version }
    }

    fn forget_ended_orders(&mut self, now: Timestamp) {
        self.refused.prune(now, |_| {});
        let payments = &mut self.payments;
        self.closed.prune(now, |closed| {
            for attempt in 1..=closed.attempts {
                payments.remove_settled(AttemptKey {
                    order: closed.id,
                    attempt,
                });
            }
        });
    }
}
