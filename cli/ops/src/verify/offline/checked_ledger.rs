//! A state machine for the replay whose ledger is checked after every command.

use bytes::Bytes;
use ledger::{Command, EventId, Ledger, ShardId, Timestamp};
use raft_node::machine::{Entry, Machine, RestoreError, UnsupportedEntry};

use super::transitions::TransitionChecker;
use crate::verify::report::Promise;

/// Checking all invariants costs as much as thousands of commands.
const INVARIANTS_CHECK_INTERVAL_ENTRIES: u64 = 256;

pub(super) struct CheckedLedger {
    shard: ShardId,
    /// Term of the last entry in the snapshot; 0 without one.
    snapshot_term: u64,
    pub(super) ledger: Ledger,
    pub(super) transitions: TransitionChecker,
    entries: u64,
}

impl CheckedLedger {
    pub(super) fn new(shard: ShardId, snapshot_term: u64) -> Self {
        Self {
            shard,
            snapshot_term,
            ledger: with_changes(Ledger::new(shard)),
            transitions: TransitionChecker::default(),
            entries: 0,
        }
    }

    /// A restore records no changes. Does nothing before its last piece.
    fn adopt_restored(&mut self, event: EventId) {
        match self.ledger.event_parts(event).map(Ledger::from_parts) {
            Some(Ok(slice)) => self.transitions.adopt(&slice),
            Some(Err(error)) => {
                let found = format!("shard {}: a restored event is malformed: {error}", self.shard);
                self.transitions.violations.insert((Promise::Invariants, found));
            }
            None => {}
        }
    }

    /// The violated invariant, if there is one.
    pub(super) fn check_invariants(&self) -> Option<String> {
        let violation = self.ledger.check_invariants().err()?;
        Some(format!("shard {}: {violation}", self.shard))
    }
}

/// Makes the ledger record its changes, which the checker reads.
fn with_changes(mut ledger: Ledger) -> Ledger {
    ledger.keep_changes(true);
    ledger
}

impl Machine for CheckedLedger {
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry> {
        let stamp = ledger::Stamp {
            at: Timestamp(entry.stamp.at_ms),
            entropy: entry.stamp.draw,
        };
        // A checkpoint does not move the ledger's clock.
        if !entry.commands.is_empty() {
            self.transitions.begin_entry(stamp.at, entry.term);
        }
        for bytes in entry.commands {
            let command = proto::decode_command(bytes).map_err(|error| UnsupportedEntry {
                index: entry.index,
                reason: error.to_string(),
            })?;
            let returning = match &command {
                Command::RestoreEvent(piece) => Some(piece.event),
                _ => None,
            };
            let returning = returning.filter(|event| self.ledger.event(*event).is_none());
            // The outcome is not needed: the recorded changes show what the command did.
            drop(self.ledger.apply(stamp, &command));
            if let Some(event) = returning {
                self.adopt_restored(event);
            }
            if command == Command::ResetClock {
                self.transitions.reset_clock(self.ledger.now(), entry.term);
            }
            let changes: Vec<_> = self.ledger.take_changes().collect();
            self.transitions.check_command(&self.ledger, &command, &changes);
        }
        self.entries += 1;
        if self.entries.is_multiple_of(INVARIANTS_CHECK_INTERVAL_ENTRIES)
            && let Some(found) = self.check_invariants()
        {
            let violations = &mut self.transitions.violations;
            violations.insert((Promise::Invariants, found));
        }
        Ok(Vec::new())
    }

    fn next_due_ms(&self) -> Option<u64> {
        None
    }

    fn stamped_ms(&self) -> u64 {
        self.ledger.now().0
    }

    fn tick_command(&self) -> Bytes {
        Bytes::new()
    }

    fn first_command(&self) -> Option<Bytes> {
        None
    }

    fn digest(&self) -> [u8; 32] {
        self.ledger.digest()
    }

    fn save(&self) -> Vec<Bytes> {
        proto::snapshot::save(&self.ledger)
    }

    fn restore(&mut self, parts: Vec<Bytes>) -> Result<(), RestoreError> {
        server::snapshot_header::read_header(&parts)?;
        let ledger = proto::snapshot::restore(self.shard, &parts[1..]).map_err(|(part, reason)| RestoreError {
            part: part + 1,
            reason: reason.to_string(),
        })?;
        self.ledger = with_changes(ledger);
        self.transitions = TransitionChecker::after_snapshot(&self.ledger, self.snapshot_term);
        Ok(())
    }
}
