//! Handler for the settlement of an event or a tour.

use api_types::event_settlement::EventSettlementQuery;
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::event_settlement::{self, Answer};
use base::identity::Caller;

use crate::{CoreState, download};

pub async fn show(
    state: &CoreState,
    caller: Caller,
    id: &str,
    query: EventSettlementQuery,
) -> Result<Response, Problem> {
    Ok(match event_settlement::show(state, caller, id, query).await? {
        Answer::View(view) => (download::PRIVATE, axum::Json(view)).into_response(),
        Answer::File(file) => download::attachment(&file.content_type, &file.name, file.content),
    })
}
