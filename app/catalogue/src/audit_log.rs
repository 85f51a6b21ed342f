//! The audit log records which operator or organizer changed what, and when (ADR 0013).
//!
//! The log is part of the replicated state, so it cannot be altered on a single node. A record is written by
//! the log entry that makes the change. Where the change is made elsewhere (a refund, a leadership transfer),
//! a separate entry writes the record first.
//!
//! The newest [`AUDIT_RECORDS_MAX`] records are kept; older ones remain in the feed. Record numbers have no
//! gaps, so a missing record is noticed.

use std::collections::VecDeque;

use ledger::Timestamp;

use super::records::KeyId;

pub const AUDIT_RECORDS_MAX: usize = 4_096;
/// Bytes of each text field of a record; longer texts are truncated.
pub const AUDIT_TEXT_BYTES_MAX: usize = 256;

/// The originator of a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Actor {
    /// A client of a listener that requires no authentication (loopback, without TLS).
    Unproven,
    /// The holder of a client certificate with this common name.
    Certificate { name: String, role: String },
    /// The holder of a key of the HTTP API.
    Key { id: KeyId, name: String, role: String },
    /// A user with a token of the identity provider. `id` is a hash of issuer and subject.
    Person { id: u128, role: String },
    /// A command that changed the data directory of a stopped node.
    CommandLine,
    /// A background job. From cluster version 5 on.
    Cluster,
}

/// What the caller of an audited change submits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditEntry {
    /// Drawn once per request, so that a repeated proposal is recorded once.
    pub id: u128,
    pub actor: Actor,
    /// Request id, as in log messages.
    pub request: String,
    /// Kind of change for programs, for example `node.drain` or `sale.pause`.
    pub action: String,
    /// Details for people.
    pub about: String,
}

/// An audit entry as stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditRecord {
    /// Sequence number, from 1 without gaps.
    pub number: u64,
    /// Time of the system group. It goes back when an operator resets the group's clock.
    pub at: Timestamp,
    pub entry: AuditEntry,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuditLog {
    pub(crate) records: VecDeque<AuditRecord>,
}

impl AuditLog {
    /// The stored records, oldest first.
    pub fn records(&self) -> impl DoubleEndedIterator<Item = &AuditRecord> {
        self.records.iter()
    }

    /// The records whose details contain this text, oldest first.
    pub fn about(&self, text: &str) -> Vec<AuditRecord> {
        let records = self.records();
        let about = records.filter(|record| record.entry.about.contains(text));
        about.cloned().collect()
    }

    /// The number that the next record will have.
    pub fn next_number(&self) -> u64 {
        self.records.back().map_or(1, |last| last.number + 1)
    }

    /// The time of the newest record.
    pub(super) fn last_at(&self) -> Timestamp {
        self.records.back().map_or(Timestamp(0), |last| last.at)
    }

    pub(super) fn append(&mut self, at: Timestamp, entry: &AuditEntry, records_max: usize) {
        if self.records().rev().any(|known| known.entry.id == entry.id) {
            return;
        }
        let record = AuditRecord {
            number: self.next_number(),
            at,
            entry: entry.truncated(),
        };
        if self.records.len() >= records_max {
            self.records.pop_front();
        }
        self.records.push_back(record);
    }
}

impl AuditEntry {
    fn truncated(&self) -> Self {
        let mut entry = self.clone();
        truncate(&mut entry.request);
        truncate(&mut entry.action);
        truncate(&mut entry.about);
        match &mut entry.actor {
            Actor::Certificate { name, role } | Actor::Key { name, role, .. } => {
                truncate(name);
                truncate(role);
            }
            Actor::Person { role, .. } => truncate(role),
            Actor::Unproven | Actor::CommandLine | Actor::Cluster => {}
        }
        entry
    }
}

fn truncate(text: &mut String) {
    text.truncate(text.floor_char_boundary(AUDIT_TEXT_BYTES_MAX));
    // The records stay in memory; the unused part of a long text must not.
    text.shrink_to_fit();
}
