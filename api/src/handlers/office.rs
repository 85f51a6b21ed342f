//! Handlers: office.

use api_types::office::{
    BlockingAnswer, BlockingRequest, ClosingList, ClosingRequest, ClosingView, ClosingsQuery,
    FindQuery, FoundOrders, MailToRequest, MailToView, NoteRequest, NoteView, OfficePayRequest,
    OfficeRequest, OrderHistory, SplitRequest, Takings, TakingsQuery,
};
use api_types::orders::{OrderStatusAnswer, OrderView, PayAnswer};
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::{StatusCode, header};
use ledger::command::{Command, VoucherCode};
use ledger::version;
use payments::OfficeWay;
use services::auth::{AuditContext, Caller, ChosenHouse, Task};
use services::idempotency::RequestKey;
use services::input::file_kind;
use services::office::closings::file::line;
use services::office::closings::till::open_till;
use services::office::closings::view::closing_view;
use services::office::closings::{CLOSINGS_DEFAULT, CLOSINGS_MAX, Known, till};
use services::office::{
    SEATS_BYTES_MAX, blocking, closings, counter, find, history, order_file, release, split,
    takings,
};
use services::orders::{FoundOrder, find_visible};
use services::rejections;
use spreadsheets::{Kind, Table};

use crate::AppState;
use crate::extract::{Json, PathText, PathTexts, Query};
use crate::handlers::orders::pay::pay_at_office;

/// Takes seats out of the sale, or puts them back. All others stay as they are.
#[utoipa::path(patch, path = "/api/v1/events/{id}/seats", tag = "events", params(("id" = String, Path)),
    request_body = BlockingRequest,
    responses((status = 200, body = BlockingAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn seats_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<BlockingRequest, SEATS_BYTES_MAX>,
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
    find::find(&state, caller, chosen, query)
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

/// Records the payment of a reserved order, and issues its tickets.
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
    let (found, record) = find_visible(&state, &id, &caller, Task::Orders, true).await?;
    state.require(&caller, Task::Orders, &record)?;
    let FoundOrder::Open(order) = found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    let home = order.id.home();
    state.require_version(home, version::OFFICE_ORDERS)?;
    let way = OfficeWay::parse(&request.method);
    if way.is_none() && request.method != "free" {
        return Err(Problem::field("method", "cash, card, transfer or free"));
    }
    let about = format!("{} {}", text::id(order.id.0), request.method);
    state
        .add_audit_entry(audit.entry(&state, "office.pay", about))
        .await?;
    let method = match way {
        Some(way) => way.method(caller.person.0),
        None => {
            let command = Command::UseVoucher {
                order: order.id,
                buyer: order.buyer,
                code: Some(VoucherCode::COMPLIMENTARY),
            };
            let deadline = state.config.limits.deadline;
            let given = state.backend.propose(home, command, deadline).await?;
            match given.outcome {
                // A repeated request.
                Ok(_) | Err(ledger::Rejection::OrderInPayment) => String::new(),
                Err(why) => return Err(rejections::problem(why)),
            }
        }
    };
    pay_at_office(&state, &order, method, request.price).await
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

/// Gives some seats of an order to another person, in one log entry. The answer is the order that has them afterwards: a new one for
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

pub fn write(state: &AppState, known: &Known, kind: Kind) -> Result<Response, Problem> {
    let lines = known.iter().flat_map(|(number, closing)| {
        let view = closing_view(state, *number, closing);
        let lines = view.sums.iter().map(|sum| line(&view, sum));
        lines.collect::<Vec<_>>()
    });
    let table = Table {
        columns: vec![
            "number",
            "closed at (UTC)",
            "till",
            "person",
            "payment",
            "currency",
            "payments",
            "opening money",
            "taken",
            "returned",
            "expected",
            "counted",
            "difference",
            "remark",
        ],
        lines: lines.collect(),
    };
    let file = table.write(kind);
    let file = file.map_err(|error| Problem::new(Code::INTERNAL, error.to_string()))?;
    let name = format!("attachment; filename=\"closings.{}\"", kind.extension());
    let headers = [
        (header::CONTENT_TYPE, kind.content_type().to_owned()),
        (header::CONTENT_DISPOSITION, name),
    ];
    Ok((headers, file).into_response())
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
    let house = state.rights(&caller).house(chosen, Task::Orders)?;
    let limit = query.limit.unwrap_or(CLOSINGS_DEFAULT);
    if !(1..=CLOSINGS_MAX).contains(&limit) {
        let detail = format!("1 to {CLOSINGS_MAX}");
        return Err(Problem::new(Code::QUERY_INVALID, detail).at("limit"));
    }
    state.catch_up_with_tills().await?;
    let known = state.backend.closings(house);
    let no_store = [(header::CACHE_CONTROL, "private, no-store")];
    if let Some(kind) = file_kind(query.format.as_deref())? {
        let file = write(&state, &known, kind)?;
        return Ok((no_store, file).into_response());
    }
    let open = till::all_of(&state, house, caller.person, &known).await?;
    let before = query.before.unwrap_or(u32::MAX);
    let closings = known.iter().rev().filter(|(number, _)| *number < before);
    let closings = closings.take(limit);
    let list = ClosingList {
        open: open.iter().map(|till| open_till(&state, till)).collect(),
        closings: closings
            .map(|(number, closing)| closing_view(&state, *number, closing))
            .collect(),
    };
    Ok((no_store, axum::Json(list)).into_response())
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
