//! Puts a document into the catalogue, piece by piece. It can be repeated after a failure, and goes on where it stopped.

use bytes::Bytes;
use catalogue::version::DOCUMENT_OWNERS;
use catalogue::{AuditEntry, CatalogueCommand, CatalogueReceipt, DocumentId, Piece};
use people::HouseId;

use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

/// How often an upload may fall back because others took its place.
const BACK_MAX: usize = 64;

pub(super) async fn store(
    state: &AppState,
    document: Bytes,
    owner: HouseId,
    audit_entry: AuditEntry,
) -> Result<DocumentId, Problem> {
    let id = DocumentId::of(&document);
    let owner = (state.backend.version() >= DOCUMENT_OWNERS).then_some(owner.0);
    let pieces: Vec<Piece> = Piece::all(&document, owner).collect();
    let (mut next, mut back) = (0, 0);
    while let Some(piece) = pieces.get(next) {
        let command = CatalogueCommand::StorePiece(piece.clone());
        let deadline = state.config.limits.deadline;
        let committed = state
            .backend
            .propose_catalogue(audit_entry.clone(), command, deadline);
        let stored = committed.await?.outcome.map_err(rejections::catalogue)?;
        let CatalogueReceipt::PieceStored { through } = stored else {
            return Err(rejections::unexpected_receipt());
        };
        let following = pieces.iter().position(|piece| piece.offset >= through);
        let following = following.unwrap_or(pieces.len());
        back += usize::from(following <= next);
        if back > BACK_MAX {
            let detail = "too many documents are being uploaded at the same time";
            return Err(Problem::new(Code::OVERLOADED, detail));
        }
        next = following;
    }
    // The next request may refer to it at this node.
    let deadline = state.config.limits.deadline;
    state
        .backend
        .catch_up(catalogue::backend::SYSTEM, deadline)
        .await?;
    Ok(id)
}
