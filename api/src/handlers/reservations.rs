//! Handler for the PDF of a reservation.

use api_types::problem::Problem;
use api_types::reservations::DocumentQuery;
use axum::response::Response;
use services::auth::Caller;
use services::office::reservations::documents;

use crate::{AppState, download};

pub async fn reservation_pdf(
    state: &AppState,
    caller: Caller,
    id: &str,
    query: DocumentQuery,
) -> Result<Response, Problem> {
    let file = documents::pdf(state, caller, id, query).await?;
    Ok(download::inline("application/pdf", "reservation.pdf", file))
}
