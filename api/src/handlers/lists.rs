//! Handlers for reports on attendees, orders and sales.

use api_types::lists::ListQuery;
use api_types::problem::Problem;
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use back_office::lists::export::{self, List};
use base::auth::AuditContext;
use base::identity::Caller;
use futures::TryStreamExt;

use crate::{CoreState, download};

pub async fn lists(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    query: ListQuery,
) -> Result<Response, Problem> {
    Ok(
        match export::read(state, &caller, &audit, id, query).await? {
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
