//! Documents as files of the blob store, from [`version::DOCUMENT_FILES`](crate::version::DOCUMENT_FILES) on (ADR
//! 0096).
//!
//! The proposer stores the file first. The catalogue keeps what pages and lists need to know without reading it.

use std::collections::BTreeSet;

use crate::documents::stored;
use crate::{Catalogue, CatalogueOutcome, CatalogueRejection, DOCUMENT_BYTES_MAX, DocumentId};

/// Bytes of a hall plan's name.
const NAME_BYTES_MAX: usize = 1_024;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentFormat {
    HallPlan,
    Jpeg,
    Png,
    Webp,
    /// Stored by an earlier release, and not recognized by this one.
    Unknown,
    /// See [`AccessFile`](crate::AccessFile).
    AccessList,
}

impl DocumentFormat {
    /// Whether core nodes keep such a document in memory while no archived event uses it.
    pub(crate) fn is_resident(self) -> bool {
        matches!(self, Self::HallPlan | Self::AccessList)
    }
}

/// The description of a document's file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DocumentFile {
    /// In bytes.
    pub size: u32,
    pub format: DocumentFormat,
    /// Of a hall plan; empty for a picture.
    pub name: String,
    /// Of a picture, in pixels; 0 for a hall plan.
    pub width: u32,
    pub height: u32,
}

impl DocumentFile {
    fn check(&self) -> Result<(), CatalogueRejection> {
        let is_valid = (1..=DOCUMENT_BYTES_MAX).contains(&(self.size as usize)) && self.name.len() <= NAME_BYTES_MAX;
        is_valid.then_some(()).ok_or(CatalogueRejection::DocumentInvalid)
    }
}

impl Catalogue {
    /// Checks that `RegisterDocument` would be accepted, so that no file is stored for an upload that is refused.
    pub fn check_document(
        &self,
        document: DocumentId,
        file: &DocumentFile,
        owner: u128,
    ) -> Result<(), CatalogueRejection> {
        file.check()?;
        let is_in_memory = file.format.is_resident();
        let fits =
            self.documents.contains(document) || self.has_room_for(Some(owner), file.size as usize, is_in_memory);
        fits.then_some(()).ok_or(CatalogueRejection::DocumentsMax)
    }

    pub(super) fn register_document(
        &mut self,
        document: DocumentId,
        file: &DocumentFile,
        owner: u128,
    ) -> CatalogueOutcome {
        self.check_document(document, file, owner)?;
        if self.documents.contains(document) {
            self.documents.add_owner(document, Some(owner));
        } else {
            self.documents.add_file(document, file.clone(), BTreeSet::from([owner]));
        }
        self.documents.drop_uploads();
        stored(file.size as usize)
    }

    pub(super) fn move_document(&mut self, document: DocumentId, file: &DocumentFile) -> CatalogueOutcome {
        file.check()?;
        let size = self.documents.size(document);
        if size.ok_or(CatalogueRejection::DocumentUnknown)? != file.size as usize {
            return Err(CatalogueRejection::DocumentInvalid);
        }
        if self.documents.complete.remove(&document).is_some() {
            self.documents.files.insert(document, file.clone());
        }
        self.documents.drop_uploads();
        stored(file.size as usize)
    }
}
