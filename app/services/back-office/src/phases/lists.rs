//! Upload and removal of the files of a phase's access list. A file is added as a whole or not at all.

use std::sync::Arc;

use api_types::imports::{FindingCode, ImportQuery, ListPreview};
use api_types::phases::{LIST_ENTRIES_MAX, LIST_FILES_MAX, ListAnswer};
use api_types::problem::{Code, Problem};
use base::address_block::AddressBlock;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::{
    AccessFile, AuditEntry, CatalogueCommand, CatalogueRejection, DocumentId, EventRecord, ListKind, PhaseAccess, text,
};
use people::HouseId;
use sale::queue::access::LoadedAccess;

use super::manage::{propose, save_phase};
use super::tour::Tour;
use crate::halls::upload;
use crate::list_import::entries::{self, Entries, List};
use crate::list_import::findings::finding;

/// The phase whose list the caller may change. Called before the file is read.
pub async fn authorize(
    context: &Context,
    caller: &Caller,
    event_id: &str,
    number: &str,
) -> Result<Arc<EventRecord>, Problem> {
    let tour = Tour::authorized(context, caller, Task::Sale, event_id).await?;
    let phase = tour.phase(number)?;
    list_of(phase)?;
    Ok(phase.clone())
}

fn list_of(phase: &EventRecord) -> Result<(&PhaseAccess, ListKind, [u8; 16]), Problem> {
    match &phase.details.access {
        Some(access @ PhaseAccess::List { kind, key, .. }) => Ok((access, *kind, *key)),
        _ => Err(Problem::new(Code::NOT_FOUND, "this phase has no list")),
    }
}

/// Adds the entries in `file` to a phase that [`authorize`] has returned. With `query.check` the file is only read.
pub async fn create(
    context: &Context,
    phase: &EventRecord,
    client: Option<AddressBlock>,
    audit: &AuditContext,
    query: ImportQuery,
    file: Bytes,
) -> Result<ListAnswer, Problem> {
    let permit = context.admit_upload(client).await?;
    // Another file may have been added while this one was received.
    let phase = context.event_or_phase(phase.plan.event)?;
    let (access, kind, key) = list_of(&phase)?;
    let (choices, files) = (entries::choices(kind, &query)?, access.files().to_vec());
    let (known, reader) = (LoadedAccess::load(context, access).await?, context.clone());
    let read = move || {
        let people = &reader.config.people;
        let (entries, mut preview) = Entries::read(&file, &List { kind, key, people }, &choices);
        let bytes = Bytes::from(entries.document());
        let document = DocumentId::of(&bytes);
        let is_known = files.iter().any(|it| it.document == document);
        if !is_known {
            entries.ask_about_repeats(&known, &choices, &mut preview);
            entries.ask_about_void(&known, &choices, &mut preview);
            check_room(&files, entries.count(), &mut preview);
        }
        let answer = ListAnswer {
            file_id: text::id(document.0),
            entries: entries.count(),
            is_known,
            preview,
        };
        (answer, document, bytes, entries.check)
    };
    let (answer, document, bytes, check) = permit.read(read).await?;
    if !answer.preview.faults.is_empty() {
        let faults: Vec<_> = answer.preview.faults.iter().map(|it| &*it.detail).collect();
        let problem = Problem::new(Code::ACCESS_LIST_INVALID, faults.join("; "));
        return Err(problem.with("preview", serde_json::json!(answer.preview)));
    }
    if !query.check && !answer.is_known {
        let file = AccessFile {
            document,
            entries: answer.entries,
            uploaded_at: context.backend.now(),
            check,
        };
        let entry = audit.entry(context, "phase.list.create", about(&phase, &file));
        add(context, &phase, file, bytes, entry).await?;
    }
    Ok(answer)
}

fn check_room(files: &[AccessFile], entries: u32, preview: &mut ListPreview) {
    let room = LIST_ENTRIES_MAX.saturating_sub(files.iter().map(|it| it.entries).sum());
    if files.len() >= LIST_FILES_MAX {
        preview.faults.push(finding(FindingCode::TooManyFiles, LIST_FILES_MAX));
    } else if entries > room {
        preview.faults.push(finding(FindingCode::ListFull, room));
    }
}

/// Stores a file that was compared with the files of `checked`.
async fn add(
    context: &Context,
    checked: &EventRecord,
    file: AccessFile,
    bytes: Bytes,
    entry: AuditEntry,
) -> Result<(), Problem> {
    let compared = list_of(checked)?.0.files();
    let add = |before: &EventRecord| {
        with_files(before, |files| {
            if files.iter().any(|it| it.document == file.document) {
                return Ok(());
            }
            if files.iter().any(|it| !compared.contains(it)) {
                let detail = "another file was added at the same time; send this one again";
                return Err(Problem::new(Code::VERSION_CONFLICT, detail).retry_after_s(1));
            }
            files.push(file);
            Ok(())
        })
    };
    let saved = async {
        // Only the first command with an entry is recorded, and has a fact in the feed.
        let stored = AuditEntry {
            id: context.random_id(),
            action: "phase.list.upload".to_owned(),
            ..entry.clone()
        };
        upload::store_list(context, file.document, bytes, HouseId(checked.organizer), stored).await?;
        save_phase(context, checked.plan.event, &entry, add).await
    };
    let saved = saved.await;
    if saved.is_err()
        && let Err(problem) = release(context, checked, file.document, entry).await
    {
        tracing::warn!(
            document = text::id(file.document.0),
            ?problem,
            "an unused access list was not deleted"
        );
    }
    saved.map(drop)
}

/// Removes one file. People who have joined with its entries keep their positions.
pub async fn delete(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    number: &str,
    file_id: &str,
) -> Result<(), Problem> {
    let phase = authorize(context, &caller, event_id, number).await?;
    let mut files = list_of(&phase)?.0.files().iter();
    let file = files.find(|it| Some(it.document.0) == text::parse_id(file_id));
    let file = file.ok_or_else(|| Problem::new(Code::NOT_FOUND, "the list has no such file"))?;
    let entry = audit.entry(context, "phase.list.delete", about(&phase, file));
    let remove = |before: &EventRecord| {
        with_files(before, |files| {
            files.retain(|it| it.document != file.document);
            Ok(())
        })
    };
    save_phase(context, phase.plan.event, &entry, remove).await?;
    release(context, &phase, file.document, entry).await
}

fn with_files(
    phase: &EventRecord,
    change: impl FnOnce(&mut Vec<AccessFile>) -> Result<(), Problem>,
) -> Result<EventRecord, Problem> {
    let mut phase = phase.clone();
    if let Some(PhaseAccess::List { files, .. }) = &mut phase.details.access {
        change(files)?;
    }
    Ok(phase)
}

/// Deletes a document, unless it is gone or the phase has it after all.
async fn release(
    context: &Context,
    phase: &EventRecord,
    document: DocumentId,
    entry: AuditEntry,
) -> Result<(), Problem> {
    let house = HouseId(phase.organizer);
    match propose(context, entry, CatalogueCommand::ReleaseDocument { document, house }).await? {
        Ok(_) | Err(CatalogueRejection::DocumentInUse | CatalogueRejection::DocumentUnknown) => Ok(()),
        Err(why) => Err(rejections::catalogue(why)),
    }
}

fn about(phase: &EventRecord, file: &AccessFile) -> String {
    let tour = text::id(phase.plan.tour_id().0);
    format!("{tour} {:?} {} entries", phase.name, file.entries)
}
