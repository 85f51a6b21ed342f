//! Handler for the PDF of a reservation.

use api_types::problem::Problem;
use api_types::reservations::DocumentQuery;
use axum::response::Response;
use back_office::office::reservations::documents;
use base::identity::Caller;

use crate::{CoreState, download};

pub async fn reservation_pdf(
    state: &CoreState,
    caller: Caller,
    id: &str,
    query: DocumentQuery,
) -> Result<Response, Problem> {
    let file = documents::pdf(state, caller, id, query).await?;
    Ok(download::inline("application/pdf", "reservation.pdf", file))
}
