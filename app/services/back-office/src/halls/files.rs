//! Descriptions of documents for the catalogue, and the conversion into files of those that an earlier release has
//! stored.

use api_types::problem::{Code, Problem};
use base::halls::image;
use base::{Context, blocking, rejections};
use bytes::Bytes;
use catalogue::backend::read_catalogue;
use catalogue::blobs::{BlobKind, Copies};
use catalogue::{CatalogueCommand, CatalogueRejection, DocumentFile, DocumentFormat, DocumentId};
use serde::Deserialize;

/// The name of a hall plan; `None` for other documents.
pub(super) fn plan_name(document: &[u8]) -> Option<String> {
    #[derive(Deserialize)]
    struct Named {
        name: String,
    }
    let named: Named = serde_json::from_slice(document).ok()?;
    Some(named.name)
}

pub(super) async fn describe(document: Bytes) -> Result<DocumentFile, Problem> {
    let described = blocking::run(move || {
        let number = |value: usize| u32::try_from(value).unwrap_or(u32::MAX);
        let (format, name, width, height) = match image::recognise(&document) {
            Ok(picture) => (picture.format(), String::new(), picture.width, picture.height),
            Err(_) => match plan_name(&document) {
                Some(name) => (DocumentFormat::HallPlan, name, 0, 0),
                None => (DocumentFormat::Unknown, String::new(), 0, 0),
            },
        };
        DocumentFile {
            size: number(document.len()),
            format,
            name,
            width: number(width),
            height: number(height),
        }
    });
    let failed = || Problem::new(Code::INTERNAL, "the document could not be read");
    described.await.ok_or_else(failed)
}

/// Moves all documents from the state into files. Returns how many it has moved.
///
/// # Errors
/// Fewer than three nodes have stored a file, or a command has failed. A later call continues.
pub async fn move_to_files(context: &Context) -> Result<usize, Problem> {
    let documents: Vec<DocumentId> = read_catalogue(&*context.backend, |catalogue| {
        catalogue.documents().iter().map(|(id, _)| id).collect()
    });
    let mut moved = 0;
    for document in documents {
        let Some(bytes) = context.document_in_state(document) else {
            continue;
        };
        let file = describe(bytes.clone()).await?;
        let (backend, deadline) = (&context.backend, context.config.limits.deadline);
        backend.blobs().store(BlobKind::Document, bytes, Copies::Three).await?;
        let command = CatalogueCommand::MoveDocument { document, file };
        match backend.propose_own_change(command, deadline).await?.outcome {
            Ok(_) => moved += 1,
            // It was deleted meanwhile.
            Err(CatalogueRejection::DocumentUnknown) => {}
            Err(rejection) => return Err(rejections::catalogue(rejection)),
        }
    }
    Ok(moved)
}
