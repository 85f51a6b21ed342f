//! Upload of a document: its file is stored on a majority of the nodes, and registered in the catalogue.

use api_types::problem::Problem;
use base::auth::{ChosenHouse, Task};
use base::identity::Caller;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::blobs::{BlobKind, Copies};
use catalogue::{AuditEntry, CatalogueCommand, DocumentFile, DocumentFormat, DocumentId};
use people::HouseId;

use super::files::describe;

/// The house for which the caller uploads. Called before the file is read.
pub fn authorize(context: &Context, caller: &Caller, chosen: ChosenHouse) -> Result<HouseId, Problem> {
    caller.require_all_events()?;
    context.rights(caller).house(chosen, Task::Sale)
}

/// As [`authorize`], for a picture. Members who are limited to certain events need it for those.
pub fn authorize_picture(context: &Context, caller: &Caller, chosen: ChosenHouse) -> Result<HouseId, Problem> {
    context.rights(caller).house_of_member(chosen, Task::Sale)
}

pub(crate) async fn store(
    context: &Context,
    document: Bytes,
    owner: HouseId,
    audit_entry: AuditEntry,
) -> Result<DocumentId, Problem> {
    let id = DocumentId::of(&document);
    let file = describe(document.clone()).await?;
    store_file(context, id, document, file, owner, audit_entry).await?;
    // The next request may refer to it at this node.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(id)
}

/// Hashes can begin like a picture, so the format of an access list is not detected.
pub(crate) async fn store_list(
    context: &Context,
    document: DocumentId,
    bytes: Bytes,
    owner: HouseId,
    audit_entry: AuditEntry,
) -> Result<(), Problem> {
    let file = DocumentFile {
        size: u32::try_from(bytes.len()).unwrap_or(u32::MAX),
        format: DocumentFormat::AccessList,
        name: String::new(),
        width: 0,
        height: 0,
    };
    store_file(context, document, bytes, file, owner, audit_entry).await
}

async fn store_file(
    context: &Context,
    document: DocumentId,
    bytes: Bytes,
    file: DocumentFile,
    HouseId(owner): HouseId,
    audit_entry: AuditEntry,
) -> Result<(), Problem> {
    let (backend, deadline) = (&*context.backend, context.config.limits.deadline);
    // Room may have been made through another node a moment ago.
    backend.catch_up(SYSTEM, deadline).await?;
    let checked = read_catalogue(backend, |catalogue| catalogue.check_document(document, &file, owner));
    checked.map_err(rejections::catalogue)?;
    backend
        .blobs()
        .store(BlobKind::Document, bytes.clone(), Copies::Majority)
        .await?;
    context.halls.documents.insert(document, bytes);
    let command = CatalogueCommand::RegisterDocument { document, file, owner };
    let committed = backend.propose_catalogue(audit_entry, command, deadline).await?;
    committed.outcome.map(drop).map_err(rejections::catalogue)
}
