//! Halls and pictures by their id.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::backend::read_catalogue;
use catalogue::{DocumentId, EventRecord, text};

use super::image::{Picture, recognise};
use crate::address_block::AddressBlock;
use crate::caches::halls::LoadedHall;
use crate::{Context, SaleContext};

pub fn unknown() -> Problem {
    Problem::new(Code::DOCUMENT_UNKNOWN, "no such hall plan or picture")
}

pub fn parse_document(id: &str) -> Result<DocumentId, Problem> {
    text::parse_id(id).map(DocumentId).ok_or_else(unknown)
}

impl SaleContext {
    /// The hall of an event; `None` if it has no hall plan.
    ///
    /// # Errors
    /// `NOT_READY` until this node has loaded the plan. Without it, seats would have other names.
    pub fn hall_of(&self, record: &EventRecord) -> Result<Option<Arc<LoadedHall>>, Problem> {
        let Some(chart) = record.details.chart else {
            return Ok(None);
        };
        if let Some(known) = self.halls.use_again(chart) {
            return Ok(Some(known));
        }
        let detail = "this node has not received the event's hall plan";
        let plan = self.loaded_document(chart);
        let plan = plan.ok_or_else(|| Problem::new(Code::NOT_READY, detail))?;
        Ok(self.halls.calculate(chart, &plan))
    }

    /// A hall whose plan is in memory: that of an event which was just read, or one that the caller has pinned.
    pub fn hall(&self, chart: DocumentId) -> Option<Arc<LoadedHall>> {
        let known = self.halls.use_again(chart);
        known.or_else(|| self.halls.calculate(chart, &self.loaded_document(chart)?))
    }

    /// The picture with the id `id`; `None` if there is none. Its file is not read.
    pub fn picture(&self, id: &str) -> Option<Picture> {
        let id = parse_document(id).ok()?;
        read_catalogue(&*self.backend, |catalogue| match catalogue.documents().get(id) {
            Some(bytes) => recognise(bytes).ok(),
            None => Picture::of_file(catalogue.documents().file(id)?),
        })
    }
}

/// The hall with the id `id`, for unauthenticated requests.
pub async fn hall(context: &Context, client: Option<AddressBlock>, id: &str) -> Result<Arc<LoadedHall>, Problem> {
    let document = parse_document(id)?;
    if let Some(known) = context.halls.use_again(document) {
        return Ok(known);
    }
    if context.picture(id).is_some() {
        return Err(unknown());
    }
    let plan = context.load_document(document).await?.ok_or_else(unknown)?;
    let reader = context.clone();
    let read = move || {
        let known = reader.halls.use_again(document);
        known.or_else(|| reader.halls.calculate(document, &plan.bytes()))
    };
    let hall = context.calculations.run(client, read).await?;
    hall.ok_or_else(unknown)
}
