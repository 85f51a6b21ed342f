//! Halls and pictures by the id in an address.

use std::sync::Arc;

use catalogue::DocumentId;
use catalogue::text;
use http::{HeaderName, HeaderValue, header};

use super::cache::LoadedHall;
use super::image::{Picture, recognise};
use crate::clients::AddressBlock;
use crate::problem::{Code, Problem};
use crate::state::AppState;

/// The headers of a document with the id in its address.
pub(super) const FOR_EVER: [(HeaderName, HeaderValue); 1] = [(
    header::CACHE_CONTROL,
    HeaderValue::from_static("public, max-age=31536000, immutable"),
)];

pub(super) fn unknown() -> Problem {
    Problem::new(Code::DOCUMENT_UNKNOWN, "no such hall plan or picture")
}

pub(super) fn parse_document(id: &str) -> Result<DocumentId, Problem> {
    text::parse_id(id).map(DocumentId).ok_or_else(unknown)
}

impl AppState {
    /// The hall of an event with a hall plan.
    pub fn hall(&self, chart: DocumentId) -> Option<Arc<LoadedHall>> {
        self.halls.get(&*self.backend, chart)
    }

    /// The picture with the id `id`; `None` if there is none.
    pub fn picture(&self, id: &str) -> Option<Picture> {
        let document = self.backend.document(parse_document(id).ok()?)?;
        recognise(&document).ok()
    }
}

/// The hall with the id `id`, for requests that anybody can send.
pub(crate) async fn hall(
    state: &AppState,
    client: Option<AddressBlock>,
    id: &str,
) -> Result<Arc<LoadedHall>, Problem> {
    let document = parse_document(id)?;
    if let Some(known) = state.halls.use_again(document) {
        return Ok(known);
    }
    if state.backend.document(document).is_none() {
        return Err(unknown());
    }
    let reader = state.clone();
    let read = move || reader.hall(document);
    let hall = state.calculations.run(client, read).await?;
    hall.ok_or_else(unknown)
}
