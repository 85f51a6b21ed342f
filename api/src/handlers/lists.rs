//! Handlers for reports on attendees, orders, sales and subscribers.

use api_types::lists::ListQuery;
use api_types::news::SubscribersQuery;
use api_types::problem::Problem;
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use back_office::lists::export::{self, List};
use back_office::lists::subscribers::Subscribers;
use base::auth::{AuditContext, ChosenHouse};
use base::identity::Caller;
use bytes::Bytes;
use futures::TryStreamExt;
use futures::stream::BoxStream;

use crate::{CoreState, download};

pub async fn lists(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    query: ListQuery,
) -> Result<Response, Problem> {
    Ok(match export::read(state, &caller, &audit, id, query).await? {
        List::View(view) => (download::PRIVATE, axum::Json(view)).into_response(),
        List::File { stem, format, chunks } => download::spreadsheet(format, &stem, streamed(chunks)),
    })
}

pub async fn subscribers(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    query: SubscribersQuery,
) -> Result<Response, Problem> {
    let read = back_office::lists::subscribers::read(state, &caller, chosen, &audit, query);
    Ok(match read.await? {
        Subscribers::Count(count) => (download::PRIVATE, axum::Json(count)).into_response(),
        Subscribers::File { format, chunks } => download::spreadsheet(format, "subscribers", streamed(chunks)),
    })
}

/// An error closes the connection, so that the client does not take a part for the whole file.
fn streamed(chunks: BoxStream<'static, Result<Bytes, Problem>>) -> Body {
    Body::from_stream(chunks.map_err(|problem| std::io::Error::other(format!("{problem:?}"))))
}
