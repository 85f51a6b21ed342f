//! Handlers of tours and their phases.

use api_types::imports::ImportQuery;
use api_types::phases::ListAnswer;
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::phases::{codes, lists};
use base::auth::AuditContext;
use base::clients::Client;
use base::events::parse_event_id;
use base::identity::Caller;
use http::{StatusCode, header};

use crate::arguments::Upload;
use crate::sale::json_bytes;
use crate::{CoreState, download};

pub async fn tour_show(state: &CoreState, id: &str) -> Result<Response, Problem> {
    let event = parse_event_id(id)?;
    let prices = &state.app.sale.price_lists;
    let render = || json_bytes(&sale::events::tour::show(state, prices, event)?);
    let body = state.app.sale.tours.get(event, state.backend.now(), render)?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((headers, body).into_response())
}

pub async fn phase_codes(
    state: &CoreState,
    caller: Caller,
    client: Client,
    id: &str,
    number: &str,
) -> Result<Response, Problem> {
    let file = codes::file(state, caller, client, id, number).await?;
    Ok(download::attachment("text/csv; charset=utf-8", "codes.csv", file))
}

#[expect(clippy::too_many_arguments, reason = "the route table passes each argument")]
pub async fn phase_list_create(
    state: &CoreState,
    caller: Caller,
    Client(client): Client,
    audit: AuditContext,
    id: &str,
    number: &str,
    query: ImportQuery,
    file: Upload<'_>,
) -> Result<(StatusCode, axum::Json<ListAnswer>), Problem> {
    let phase = lists::authorize(state, &caller, id, number).await?;
    let status = if query.check {
        StatusCode::OK
    } else {
        StatusCode::CREATED
    };
    let answer = lists::create(state, &phase, client, &audit, query, file.read().await?).await?;
    Ok((status, axum::Json(answer)))
}
