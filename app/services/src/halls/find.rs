//! Halls and pictures by the id in an address.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::{DocumentId, text};

use super::cache::LoadedHall;
use super::image::{Picture, recognise};
use crate::Context;
use crate::clients::AddressBlock;

pub fn unknown() -> Problem {
    Problem::new(Code::DOCUMENT_UNKNOWN, "no such hall plan or picture")
}

pub fn parse_document(id: &str) -> Result<DocumentId, Problem> {
    text::parse_id(id).map(DocumentId).ok_or_else(unknown)
}

impl Context {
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
pub async fn hall(
    context: &Context,
    client: Option<AddressBlock>,
    id: &str,
) -> Result<Arc<LoadedHall>, Problem> {
    let document = parse_document(id)?;
    if let Some(known) = context.halls.use_again(document) {
        return Ok(known);
    }
    if context.backend.document(document).is_none() {
        return Err(unknown());
    }
    let reader = context.clone();
    let read = move || reader.hall(document);
    let hall = context.calculations.run(client, read).await?;
    hall.ok_or_else(unknown)
}
