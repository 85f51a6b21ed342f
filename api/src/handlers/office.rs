//! Handlers for the box office: reservations, order search, order history and tills.

use api_types::office::{
    BlockingAnswer, BlockingRequest, ClosingList, ClosingRequest, ClosingView, ClosingsQuery,
    FindQuery, FoundOrders, MailToRequest, MailToView, NoteRequest, NoteView, OfficePayRequest,
    OfficeRequest, OrderHistory, SplitRequest, Takings, TakingsQuery,
};
use api_types::orders::{OrderStatusAnswer, OrderView, PayAnswer};
use api_types::problem::{Problem, ProblemBody};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::idempotency::RequestKey;
use services::office::closings::Closings;
use services::office::{
    blocking, closings, counter, find, history, order_file, pay, release, split, takings,
};

use crate::extract::{Json, PathText, PathTexts, Query};
use crate::handlers::orders::pay::respond;
use crate::{AppState, State, download};

/// Takes seats out of the sale, or puts them back. All others stay as they are.
#[utoipa::path(patch, path = "/api/v1/events/{id}/seats", tag = "events", params(("id" = String, Path)),
    request_body = BlockingRequest,
    responses((status = 200, body = BlockingAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn seats_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<BlockingRequest>,
) -> Result<axum::Json<BlockingAnswer>, Problem> {
    blocking::change(&state, caller, audit, &event_id, request)
        .await
        .map(axum::Json)
}

/// Reserves seats as the box office. Limits for a person, the waiting room and the state of the sale do not count.
#[utoipa::path(post, path = "/api/v1/organizer/orders", tag = "orders", request_body = OfficeRequest,
    responses((status = 201, body = OrderView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn office_reserve(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    Json(request): Json<OfficeRequest>,
) -> Result<(StatusCode, axum::Json<OrderView>), Problem> {
    let answer = counter::reserve(&state, caller, audit, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Orders of the caller's events: by the beginnings of words in the name or e-mail address of the buyer, or of somebody who has a ticket
/// from the buyer; by the order's number or id; by a seat, as in `F 12` or `Stalls 3 12`; or by a ticket's code, typed or scanned.
/// Orders that ended unpaid are left out.
#[utoipa::path(get, path = "/api/v1/organizer/orders", tag = "orders",
    params(("text" = Option<String>, Query, min_length = 3, description = "at least three letters or digits, or a seat; absent: the latest orders"),
        ("Usher-House" = Option<String>, Header, description = "only orders of this house")),
    responses((status = 200, body = FoundOrders), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn orders_find(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<FindQuery>,
) -> Result<axum::Json<FoundOrders>, Problem> {
    find::find(&state, &state.people_index, caller, chosen, query)
        .await
        .map(axum::Json)
}

/// Writes a note about an order, which everybody of the house sees who may find people. The buyer does not.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/notes", tag = "orders", params(("id" = String, Path)),
    request_body = NoteRequest,
    responses((status = 201, body = NoteView), (status = "4XX", body = ProblemBody)))]
pub async fn order_note(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    key: RequestKey,
    Json(request): Json<NoteRequest>,
) -> Result<(StatusCode, axum::Json<NoteView>), Problem> {
    let answer = order_file::add_note(&state, caller, audit, &id, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Deletes a note.
#[utoipa::path(delete, path = "/api/v1/organizer/orders/{id}/notes/{note}", tag = "orders",
    params(("id" = String, Path), ("note" = String, Path, description = "`note_id` in the order's history")),
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn order_note_delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathTexts(path): PathTexts<2>,
) -> Result<StatusCode, Problem> {
    let [id, note] = path;
    order_file::remove_note(&state, caller, audit, &id, &note).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Sends the mails about an order to another address than that of the buyer's account, for example after a typing error. The account
/// keeps the order.
#[utoipa::path(patch, path = "/api/v1/organizer/orders/{id}/mail-address", tag = "orders", params(("id" = String, Path)),
    request_body = MailToRequest,
    responses((status = 200, body = MailToView), (status = "4XX", body = ProblemBody)))]
pub async fn order_mail_address(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<MailToRequest>,
) -> Result<axum::Json<MailToView>, Problem> {
    order_file::set_mail_to(&state, caller, audit, &id, request)
        .await
        .map(axum::Json)
}

/// Records the payment of a reserved order, and issues its tickets. If another payment has paid the order or is paying it, the answer
/// is `ORDER_IN_PAYMENT`.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/pay", tag = "orders", params(("id" = String, Path)),
    request_body = OfficePayRequest,
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn office_pay(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<OfficePayRequest>,
) -> Result<Response, Problem> {
    let outcome = pay::record(&state, caller, audit, &id, request);
    outcome.await.map(respond)
}

/// Frees the seats of an unpaid reservation of the box office. Those of people who choose online end by themselves. Repeating it changes
/// nothing.
#[utoipa::path(delete, path = "/api/v1/organizer/orders/{id}", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = OrderStatusAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn office_release(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<axum::Json<OrderStatusAnswer>, Problem> {
    release::release(&state, caller, audit, &id)
        .await
        .map(axum::Json)
}

/// Gives some seats of an order to another person. The answer is the order that has them afterwards: a new one for
/// reserved seats, with the same deadline and prices. Paid tickets get new codes, and a mail brings them.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/split", tag = "orders", params(("id" = String, Path)),
    request_body = SplitRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_split(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    PathText(id): PathText,
    Json(request): Json<SplitRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    split::create(&state, caller, audit, key, &id, request)
        .await
        .map(axum::Json)
}

/// Money that the box office has taken for the caller's events.
#[utoipa::path(get, path = "/api/v1/organizer/takings", tag = "orders",
    params(("since" = Option<String>, Query, format = "date-time"), ("until" = Option<String>, Query, format = "date-time")),
    responses((status = 200, body = Takings), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn takings(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<TakingsQuery>,
) -> Result<axum::Json<Takings>, Problem> {
    takings::list(&state, caller, chosen, query)
        .await
        .map(axum::Json)
}

/// What has happened to an order. Notes, addresses and holders are only for roles that find people.
#[utoipa::path(get, path = "/api/v1/organizer/orders/{id}/history", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = OrderHistory), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_history(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<OrderHistory>, Problem> {
    history::show(&state, caller, &id).await.map(axum::Json)
}

/// Closings of the house's tills, and what the caller has not closed yet.
#[utoipa::path(get, path = "/api/v1/organizer/closings", tag = "orders",
    params(("before" = Option<u32>, Query, minimum = 0, maximum = 4294967295i64, description = "only closings with smaller numbers"),
        ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000),
        ("format" = Option<String>, Query, pattern = "^(json|xlsx|en|de)$", description = "a file for spreadsheets with all closings: a workbook, or CSV as English or German programs expect it"),
        ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, content((ClosingList = "application/json"), (String = "text/csv"),
            (Vec<u8> = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"))),
        (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn closings_list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<ClosingsQuery>,
) -> Result<Response, Problem> {
    Ok(
        match closings::list(&state, &caller, chosen, query).await? {
            Closings::Page(page) => (download::PRIVATE, axum::Json(page)).into_response(),
            Closings::Spreadsheet(format, file) => download::spreadsheet(format, "closings", file),
        },
    )
}

/// Closes the caller's till. A closing cannot be changed. What is recorded afterwards counts in the next one.
#[utoipa::path(post, path = "/api/v1/organizer/closings", tag = "orders", request_body = ClosingRequest,
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 201, body = ClosingView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn till_close(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    key: RequestKey,
    Json(request): Json<ClosingRequest>,
) -> Result<(StatusCode, axum::Json<ClosingView>), Problem> {
    let answer = closings::close(&state, caller, chosen, audit, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}
