//! Facts of the feed as the application reads them (P12, ADR 0091).
//!
//! A shard's facts are the changes of its ledger. The system group's facts are the records of the audit log, with their
//! numbers.

use bytes::Bytes;
use ledger::events::Sale;
use ledger::{Change, EventId, ShardId, Timestamp};
use prost::Message;
use proto::wire::Wire;
use proto::{DecodeError, messages, numbers, v1};

use crate::backend::SYSTEM;
use crate::{AuditEntry, AuditRecord, Catalogue, CatalogueCommand, CatalogueOutcome, EventRecord};

/// A fact with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedLine {
    /// Counts the group's facts without gaps. Equal on every node.
    pub number: u64,
    /// Index of the log entry that has caused it.
    pub index: u64,
    /// Time of that entry.
    pub at: Timestamp,
    pub fact: Fact,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    Change(Change),
    Audit(Box<AuditFact>),
}

impl FeedLine {
    /// `None` in the feed of the system group.
    pub fn change(&self) -> Option<&Change> {
        match &self.fact {
            Fact::Change(change) => Some(change),
            Fact::Audit(_) => None,
        }
    }

    /// `None` in the feed of a shard.
    pub fn audit(&self) -> Option<&AuditFact> {
        match &self.fact {
            Fact::Change(_) => None,
            Fact::Audit(fact) => Some(fact),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditFact {
    pub record: AuditRecord,
    /// The event that the same command has created, changed or deleted.
    pub event: Option<EventFact>,
}

/// An event or a phase after a change, or before its deletion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventFact {
    pub kind: EventFactKind,
    pub event: EventId,
    /// As [`EventRecord::organizer`].
    pub organizer: u128,
    pub version: u64,
    pub name: String,
    pub venue: String,
    pub starts_at: Option<Timestamp>,
    pub sale: Sale,
    pub tour: Option<EventId>,
    pub is_phase: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventFactKind {
    Created,
    Changed,
    Deleted,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FeedError {
    /// The facts have expired, or were lost on all nodes.
    #[error("facts before number {first} are no longer kept")]
    Gone { first: u64 },
    /// This node is fetching the facts, or cannot read them now. Another node may answer.
    #[error("this node does not have these facts now")]
    Unavailable,
}

numbers! {
    EventFactKind { Created = 1, Changed = 2, Deleted = 3 }
}

messages! {
    AuditFact = AuditFact { record, event }
    EventFact = EventFact { kind, event, organizer, version, name, venue, starts_at: starts_at_ms, sale, tour, is_phase }
}

pub fn encode_audit_facts(facts: &[AuditFact]) -> Bytes {
    let mut out = Vec::new();
    for fact in facts {
        let fact: v1::AuditFact = fact.encode();
        out.extend(fact.encode_length_delimited_to_vec());
    }
    out.into()
}

/// Decodes the facts of one log entry of a group.
pub fn decode_facts(group: ShardId, mut bytes: &[u8]) -> Result<Vec<Fact>, DecodeError> {
    if group != SYSTEM {
        let changes = proto::facts::decode(bytes)?;
        return Ok(changes.into_iter().map(Fact::Change).collect());
    }
    let mut facts = Vec::new();
    while !bytes.is_empty() {
        let fact = v1::AuditFact::decode_length_delimited(&mut bytes)?;
        let fact = <AuditFact as Wire<v1::AuditFact>>::decode(fact, "fact")?;
        facts.push(Fact::Audit(Box::new(fact)));
    }
    Ok(facts)
}

impl Catalogue {
    /// [`Self::apply_audited`], which also adds the command's fact to `facts`, if it has one.
    pub fn apply_reported(
        &mut self,
        at: Timestamp,
        entry: Option<&AuditEntry>,
        command: &CatalogueCommand,
        facts: &mut Vec<AuditFact>,
    ) -> CatalogueOutcome {
        let event_of = |catalogue: &Self| catalogue.event(command.changed_event()?).cloned();
        let (number, before) = (self.audit_log.next_number(), event_of(self));
        let outcome = self.apply_audited(at, entry, command);
        let newest = self.audit_log.records().next_back();
        if let Some(record) = newest.filter(|record| record.number == number) {
            let event = match (before, event_of(self)) {
                (None, Some(after)) => Some(event_fact(EventFactKind::Created, &after)),
                (Some(before), None) => Some(event_fact(EventFactKind::Deleted, &before)),
                (Some(before), Some(after)) if before.plan.version != after.plan.version => {
                    Some(event_fact(EventFactKind::Changed, &after))
                }
                _ => None,
            };
            let record = record.clone();
            facts.push(AuditFact { record, event });
        }
        outcome
    }
}

fn event_fact(kind: EventFactKind, record: &EventRecord) -> EventFact {
    EventFact {
        kind,
        event: record.plan.event,
        organizer: record.organizer,
        version: record.plan.version,
        name: record.name.clone(),
        venue: record.venue.clone(),
        starts_at: record.details.starts_at,
        sale: record.plan.rules.sale,
        tour: record.plan.rules.tour.as_ref().map(|it| it.id),
        is_phase: record.plan.is_phase(),
    }
}
