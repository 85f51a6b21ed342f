//! Handlers for reports on attendees, orders and sales.

use api_types::lists::{ListQuery, ListView};
use api_types::problem::{Problem, ProblemBody};
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use futures::TryStreamExt;
use services::auth::{AuditContext, Caller};
use services::lists::export::{self, List};

use crate::extract::{PathText, Query};
use crate::{AppState, State, download};

/// A list of your events: `attendees`, `orders`, `sales` (by day, category and ticket type), `journal` (receipts by rate of tax;
/// only `from` and `to` choose among them) or `answers` to questions, to look at in JSON, or as a file for spreadsheets.
#[utoipa::path(get, path = "/api/v1/organizer/lists/{id}", tag = "lists",
    params(("id" = String, Path, pattern = "^(attendees|orders|sales|journal|answers)$"), ListQuery),
    responses((status = 200, body = ListView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn lists(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Query(query): Query<ListQuery>,
) -> Result<Response, Problem> {
    Ok(
        match export::read(&state, &caller, &audit, &id, query).await? {
            List::View(view) => (download::PRIVATE, axum::Json(view)).into_response(),
            List::File {
                stem,
                format,
                chunks,
            } => {
                // An error closes the connection, so that the client does not take a part for the whole file.
                let chunks =
                    chunks.map_err(|problem| std::io::Error::other(format!("{problem:?}")));
                download::spreadsheet(format, &stem, Body::from_stream(chunks))
            }
        },
    )
}
