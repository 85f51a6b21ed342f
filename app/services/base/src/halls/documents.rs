//! Reading of hall plans and pictures.
//!
//! Files are read asynchronously. Code that cannot wait uses `Context::loaded_document`, and relies on pins: every node
//! pins [`Catalogue::resident_documents`](catalogue::Catalogue::resident_documents), and an open archive pins its hall
//! plan.

use api_types::problem::Problem;
use bytes::Bytes;
use catalogue::backend::read_catalogue;
use catalogue::blobs::BlobKey;
use catalogue::{DocumentId, EventRecord};

use crate::caches::documents::{DocumentPin, DocumentPins};
use crate::{Context, SaleContext};

impl SaleContext {
    /// A document that is in memory. `None` says nothing about whether it exists.
    pub fn loaded_document(&self, id: DocumentId) -> Option<Bytes> {
        let pin = self.halls.documents.get(id);
        pin.map(|pin| pin.bytes()).or_else(|| self.document_in_state(id))
    }

    pub(super) fn has_document(&self, id: DocumentId) -> bool {
        read_catalogue(&*self.backend, |catalogue| catalogue.documents().contains(id))
    }

    /// The bytes of a document that is not a file.
    pub fn document_in_state(&self, id: DocumentId) -> Option<Bytes> {
        let bytes = read_catalogue(&*self.backend, |catalogue| catalogue.documents().get(id).cloned());
        bytes.map(Bytes::from_owner)
    }
}

impl Context {
    /// A hall plan or a picture, from memory, the disk or another node. `None` if the local catalogue has no such
    /// document.
    ///
    /// # Errors
    /// `NOT_READY` if no reachable node has its file.
    pub async fn load_document(&self, id: DocumentId) -> Result<Option<DocumentPin>, Problem> {
        if !self.has_document(id) {
            return Ok(None);
        }
        let cache = &self.halls.documents;
        if let Some(pin) = cache.get(id) {
            return Ok(Some(pin));
        }
        let bytes = match self.document_in_state(id) {
            Some(bytes) => bytes,
            None => self.backend.blobs().read(BlobKey::document(id)).await?,
        };
        Ok(Some(cache.insert(id, bytes)))
    }

    /// Loads what the synchronous readers of an event need. Live events do not need this.
    ///
    /// # Errors
    /// As [`Self::load_document`].
    pub async fn load_documents(&self, record: &EventRecord) -> Result<DocumentPins, Problem> {
        let _plan = match record.details.chart {
            Some(chart) => self.load_document(chart).await?,
            None => None,
        };
        Ok(DocumentPins { _plan })
    }
}
