//! Handlers for the box office: order search, payments and closings.

use api_types::office::{ClosingsQuery, FindQuery, FoundOrders, OfficePayRequest};
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::office::closings::Closings;
use services::office::{closings, find, pay};

use crate::handlers::orders::pay::respond;
use crate::{AppState, download};

pub async fn orders_find(
    state: &AppState,
    caller: Caller,
    chosen: ChosenHouse,
    query: FindQuery,
) -> Result<FoundOrders, Problem> {
    find::find(state, &state.people_index, caller, chosen, query).await
}

pub async fn office_pay(
    state: &AppState,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: OfficePayRequest,
) -> Result<Response, Problem> {
    let outcome = pay::record(state, caller, audit, id, request);
    outcome.await.map(respond)
}

pub async fn closings_list(
    state: &AppState,
    caller: Caller,
    chosen: ChosenHouse,
    query: ClosingsQuery,
) -> Result<Response, Problem> {
    Ok(match closings::list(state, &caller, chosen, query).await? {
        Closings::Page(page) => (download::PRIVATE, axum::Json(page)).into_response(),
        Closings::Spreadsheet(format, file) => download::spreadsheet(format, "closings", file),
    })
}
