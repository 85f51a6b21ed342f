//! The index of histories: changes by their order or ticket, and audit records by the ids in their details.
//!
//! It holds copies, so its lines stay when the feed or the audit log no longer has them. Writing a line twice changes
//! nothing.

use base::read_model::{IndexedChanges, subject_of};
use catalogue::feed::{Fact, FeedLine};
use catalogue::{AuditRecord, text};
use ledger::ShardId;

use super::batch::Lines;
use super::progress::Progress;
use super::store::{Store, StoreError};
use super::{codec, keys};

/// Lines that a query returns for one id. Of more changes, it returns the newest.
const LINES_MAX: usize = 10_000;
/// Length of an id as [`text::id`] writes it, and the position of its first hyphen.
const ID_BYTES: usize = 36;
const FIRST_HYPHEN: usize = 8;

/// Adds a fact of a group, if a history needs it.
pub fn put(lines: &mut Lines, group: ShardId, line: &FeedLine) {
    match &line.fact {
        Fact::Change(change) => {
            if let Some(subject) = subject_of(change) {
                let key = keys::change_of(subject, group, line.number);
                lines.insert(key, codec::change(line.index, line.at, change));
            }
        }
        Fact::Audit(fact) => lines.extend(audit_pairs(&fact.record)),
    }
}

/// The keys and values of an audit record: one for each id in its details.
pub fn audit_pairs(record: &AuditRecord) -> impl Iterator<Item = (Vec<u8>, Vec<u8>)> + '_ {
    let about = &record.entry.about;
    let ids = about.match_indices('-').filter_map(|(hyphen, _)| {
        let start = hyphen.checked_sub(FIRST_HYPHEN)?;
        text::parse_id(about.get(start..start + ID_BYTES)?)
    });
    ids.map(|id| {
        let key = keys::audit_record(id, &record.entry.action, record.number);
        (key, codec::audit_record(record))
    })
}

pub fn changes(store: &Store, shard: ShardId, subjects: &[u128]) -> Result<IndexedChanges, StoreError> {
    // Before the lines, which then include everything that it states.
    let progress = Progress::read(store, shard)?;
    let mut lines = Vec::new();
    for subject in subjects {
        let pairs = store.db.scan_prefix(keys::changes_of(*subject, shard));
        for pair in pairs.rev().take(LINES_MAX) {
            let (key, bytes) = pair?;
            let line = keys::last_u64(&key).and_then(|number| codec::read_change(number, &bytes));
            lines.push(line.ok_or(StoreError::Damaged("a line of a history"))?);
        }
    }
    Ok(IndexedChanges {
        lines,
        next: progress.last + 1,
        has_gaps: !progress.unindexed.is_empty(),
    })
}

pub fn audit_records(store: &Store, id: u128, action: Option<&str>) -> Result<Vec<AuditRecord>, StoreError> {
    let values = store.db.scan_prefix(keys::audit_records(id, action)).values();
    let read = |bytes: sled::Result<sled::IVec>| {
        codec::read_audit_record(&bytes?).ok_or(StoreError::Damaged("an audit record"))
    };
    values.rev().take(LINES_MAX).map(read).collect()
}
