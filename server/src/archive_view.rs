//! The archive as operators' tools read it: the list of archived events, and the checks of one event's file.

use std::collections::BTreeMap;
use std::sync::Arc;

use catalogue::archive::file::EventFile;
use catalogue::archive::{ArchiveStatus, ArchivedEvent, Contents};
use catalogue::text;
use ledger::archive::MarkState;
use serde::{Deserialize, Serialize};

use crate::machines::Replicas;
use crate::verification_view::{self, VerificationView};

/// Response of `GET /admin/archive`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ArchiveView {
    /// Number of times that an event was archived or restored.
    pub generation: u64,
    /// The events that are archived or being restored, by id.
    pub events: Vec<ArchivedEventView>,
    /// Disagreements between the catalogue and the shards. They last for a moment while a replica is behind.
    pub mismatches: Vec<String>,
    /// Paths of the hall plans and pictures that the catalogue refers to and the node lacks.
    #[serde(default)]
    pub missing_documents: Vec<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ArchivedEventView {
    pub event: String,
    /// An event that is restored and archived again has a new seal, and a new file.
    pub seal: u64,
    /// Time of its last posting, in ms since the epoch; `None` without postings.
    pub last_posting_ms: Option<u64>,
}

/// Response of `GET /admin/archive/audit?event=ID`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ArchivedFileView {
    /// What is wrong with the file.
    pub problems: Vec<String>,
    /// The event's part of each shard; empty if the file cannot be read.
    pub groups: Vec<VerificationView>,
}

impl ArchiveView {
    pub fn of(replicas: &Replicas) -> Self {
        let archive = replicas.catalogue.read(|catalogue, _, _| catalogue.archive().clone());
        let mut mismatches = Vec::new();
        for (shard, replica) in replicas.ledgers.iter() {
            let marks: BTreeMap<_, _> = replica.read(|ledger, _, _| ledger.archive_marks().collect());
            let own = archive.events();
            for archived in own.filter(|it| it.contents.shards.contains(&shard)) {
                let mark = marks.get(&archived.event).filter(|mark| mark.seal == archived.seal);
                let is_restoring = archive.status(archived.event) == ArchiveStatus::Restoring;
                if !mark.is_some_and(|mark| is_restoring || mark.state != MarkState::Open) {
                    let event = text::id(archived.event.0);
                    mismatches.push(format!(
                        "event {event} is archived, but neither sealed nor dropped in shard {shard}"
                    ));
                }
            }
            for (&event, mark) in &marks {
                let is_archived = archive.event(event).is_some_and(|it| it.seal == mark.seal);
                let is_deleted = || replicas.catalogue.read(|catalogue, _, _| catalogue.is_deleted(event));
                if mark.state == MarkState::Dropped && !is_archived && !is_deleted() {
                    let event = text::id(event.0);
                    mismatches.push(format!(
                        "shard {shard} has dropped event {event}, which is not in the archive"
                    ));
                }
            }
        }
        let events = archive.events().map(|archived| ArchivedEventView {
            event: text::id(archived.event.0),
            seal: archived.seal,
            last_posting_ms: archived.contents.last_posting_at.map(|at| at.0),
        });
        Self {
            generation: archive.generation(),
            events: events.collect(),
            mismatches,
            missing_documents: Vec::new(),
        }
    }
}

impl ArchivedFileView {
    /// Compares a file with the catalogue's summary of it.
    pub fn of(archived: &ArchivedEvent, file: &EventFile) -> Self {
        let listed = &archived.contents;
        let (at, has_details) = (listed.archived_at, listed.has_imported_details);
        let found = Contents::of(&file.slices, listed.file, at, has_details);
        let summary = ArchivedEvent::new(&file.record, file.seal, listed.clone());
        let overview = catalogue::archive::Overview::of(&file.record, &file.slices);
        let period = |it: &Contents| (it.first_posting_at, it.last_posting_at);
        let comparisons = [
            ("shards", found.shards == listed.shards),
            ("record", summary == *archived),
            ("number of orders", found.orders == listed.orders),
            ("sums of accounts", found.accounts == listed.accounts),
            ("times of postings", period(&found) == period(listed)),
            ("till sums", found.tills == listed.tills),
            ("overview", listed.overview.is_none_or(|it| it == overview)),
        ];
        let different = comparisons.into_iter().filter(|(_, is_equal)| !is_equal);
        let problems = different.map(|(what, _)| format!("its file and the catalogue differ in the {what}"));
        let record = Arc::new(file.record.clone());
        let slices = file.slices.iter();
        let groups = slices.map(|slice| verification_view::view(slice, 0, &|_| Some(record.clone())));
        Self {
            problems: problems.collect(),
            groups: groups.collect(),
        }
    }

    pub fn unreadable(reason: impl ToString) -> Self {
        Self {
            problems: vec![reason.to_string()],
            groups: Vec::new(),
        }
    }
}
