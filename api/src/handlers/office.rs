//! Handlers for the box office: order search, payments and closings.

use api_types::office::{ClosingsQuery, FindQuery, FoundOrders, OfficePayRequest};
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::bank_statements::suspend_after_payment;
use back_office::office::closings::{self, Closings};
use back_office::office::{find, pay};
use base::auth::{AuditContext, ChosenHouse};
use base::identity::Caller;

use crate::handlers::orders::pay::respond;
use crate::{CoreState, download};

pub async fn orders_find(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    query: FindQuery,
) -> Result<FoundOrders, Problem> {
    find::find(state, &state.app.people_index, caller, chosen, query).await
}

pub async fn office_pay(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: OfficePayRequest,
) -> Result<Response, Problem> {
    let is_transfer = request.method == ledger::office::OfficeWay::Transfer.name();
    let outcome = pay::record(state, caller, audit, id, request).await?;
    if is_transfer {
        Box::pin(suspend_after_payment(state, id)).await?;
    }
    Ok(respond(outcome))
}

pub async fn closings_list(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    query: ClosingsQuery,
) -> Result<Response, Problem> {
    Ok(match closings::list(state, &caller, chosen, query).await? {
        Closings::Page(page) => (download::PRIVATE, axum::Json(page)).into_response(),
        Closings::Spreadsheet(format, file) => download::spreadsheet(format, "closings", file),
    })
}
