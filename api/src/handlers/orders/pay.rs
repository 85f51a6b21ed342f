//! `POST /api/v1/orders/{id}/pay`: starts a payment and waits a bounded time for its outcome.
//!
//! The leader of the order's home shard talks to the payment provider. This handler only watches the local
//! replica for the result; it holds no lock and no log slot meanwhile. Repeating the request is safe.

use api_types::orders::{BuyerActionView, ExpectedPrice, PayAnswer, PayRequest, ResumeRequest};
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use ledger::command::Command;
use ledger::limits::PAYMENT_METHOD_BYTES_MAX;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::AttemptState;
use ledger::{OrderId, Rejection, version};
use payments::is_office_method;
use services::auth::{Caller, Task};
use services::orders::expected_price::check_expected_price;
use services::orders::pay::{READ_INTERVAL, instrument, start_payment};
use services::orders::view::buyer_action_view;
use services::orders::{FoundOrder, answers, find, payable};
use services::receipts::address;
use services::{orders, rejections};
use tokio::time::{Instant, sleep_until, timeout};

use crate::AppState;
use crate::extract::{Json, PathText};

/// Pays an order, or gets the tickets of one that costs nothing. A repeated request returns the outcome.
#[utoipa::path(post, path = "/api/v1/orders/{id}/pay", tag = "orders", params(("id" = String, Path)),
    request_body = PayRequest,
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_pay(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<PayRequest>,
) -> Result<Response, Problem> {
    let buyer = caller.require_buyer()?;
    let method = request.payment_method;
    let is_valid = |method: &String| {
        (1..=PAYMENT_METHOD_BYTES_MAX).contains(&method.len())
            && method.bytes().all(|byte| byte.is_ascii_graphic())
            && !is_office_method(method)
    };
    if !method.as_ref().is_none_or(is_valid) {
        let detail = format!("1 to {PAYMENT_METHOD_BYTES_MAX} visible ASCII characters");
        return Err(Problem::field("payment_method", detail));
    }
    let mut found = orders::find_own_held(&state, &id, buyer).await?;
    let is_open = matches!(found, FoundOrder::Open(_));
    if is_open && (method.is_none() || found.is_free()) {
        // The ticket types, and with them the price, may have been changed through another node a moment ago.
        (found, _) = orders::find_visible(&state, &id, &caller, Task::Orders, true).await?;
    }
    answers::require_complete(&state, &found).await?;
    address::keep_for_payment(&state, &found).await?;
    let order = found.id();
    let (token, instrument) = match method {
        // No card is asked about an order that costs nothing, and none is limited by it.
        _ if found.is_free() => (String::new(), None),
        None => {
            let missing = Problem::new(Code::BODY_INVALID, "missing field `payment_method`");
            return Err(missing.at("payment_method"));
        }
        Some(method) => {
            let token = payable::bind(&state, &found, method.clone())?;
            let instrument = match found.phase() {
                OrderPhase::Opening | OrderPhase::Held => {
                    instrument(&state, order, &method).await?
                }
                // A repeated request.
                _ => None,
            };
            (token, instrument)
        }
    };
    let price = match request.price {
        Some(price) => check_expected_price(price, &state, order).await?,
        None => None,
    };
    let deadline = Instant::now() + state.config.limits.pay_wait;
    let index = start_payment(&state, order, buyer, token, instrument, price).await?;
    wait_for_outcome(&state, order, index, deadline, not_paid).await
}

/// Pays an order with money that the box office has taken. `method` is empty for tickets that cost nothing.
pub(crate) async fn pay_at_office(
    state: &AppState,
    order: &Order,
    method: String,
    price: Option<ExpectedPrice>,
) -> Result<Response, Problem> {
    let price = match price.filter(|_| !method.is_empty()) {
        Some(price) => check_expected_price(price, state, order.id).await?,
        None => None,
    };
    let deadline = Instant::now() + state.config.limits.pay_wait;
    let index = start_payment(state, order.id, order.buyer, method, None, price).await?;
    wait_for_outcome(state, order.id, index, deadline, not_paid).await
}

/// Continues a payment after the buyer has confirmed it or refused to. The provider is asked for the outcome.
#[utoipa::path(post, path = "/api/v1/orders/{id}/pay/resume", tag = "orders", params(("id" = String, Path)),
    request_body = ResumeRequest,
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_pay_resume(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<ResumeRequest>,
) -> Result<Response, Problem> {
    let buyer = caller.require_buyer()?;
    let proof = request.proof;
    if proof.len() > PAYMENT_METHOD_BYTES_MAX || !proof.bytes().all(|byte| byte.is_ascii_graphic())
    {
        let detail = format!("at most {PAYMENT_METHOD_BYTES_MAX} visible ASCII characters");
        return Err(Problem::field("proof", detail));
    }
    let order = find::find_own(&state, &id, buyer).await?.id();
    let command = Command::ResumePayment {
        order,
        buyer,
        proof,
    };
    change_payment(&state, order, command, not_paid).await
}

/// Cancels a payment that waits for its buyer. The seats stay held, and the order can be paid in another way.
#[utoipa::path(delete, path = "/api/v1/orders/{id}/pay", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_pay_abandon(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let buyer = caller.require_buyer()?;
    let order = find::find_own(&state, &id, buyer).await?.id();
    change_payment(
        &state,
        order,
        Command::AbandonPayment { order, buyer },
        payable,
    )
    .await
}

async fn change_payment(
    state: &AppState,
    order: OrderId,
    command: Command,
    when_held: WhenHeld,
) -> Result<Response, Problem> {
    let limits = &state.config.limits;
    let deadline = Instant::now() + limits.pay_wait;
    let home = order.home();
    state.require_version(home, version::PAYMENTS_WAIT)?;
    let committed = state
        .backend
        .propose(home, command, limits.deadline)
        .await?;
    committed.outcome.map_err(rejections::problem)?;
    wait_for_outcome(state, order, committed.index, deadline, when_held).await
}

/// Waits for the outcome of the payment that the entry `started` has started.
async fn wait_for_outcome(
    state: &AppState,
    order: OrderId,
    started: u64,
    deadline: Instant,
    when_held: WhenHeld,
) -> Result<Response, Problem> {
    loop {
        let read_at = Instant::now();
        let Ok((found, index)) = find::read_local(state, order) else {
            // Without a local replica the client has to repeat the request.
            return Ok(processing());
        };
        if index >= started
            && let Some(answer) = final_answer(state, &found.ok_or_else(find::unknown)?, when_held)
        {
            return answer;
        }
        let left = deadline.saturating_duration_since(Instant::now());
        let changed = timeout(left, state.backend.changed(order.home(), index));
        tokio::select! {
            biased;
            changed = changed => {
                if changed.is_err() {
                    return Ok(processing());
                }
            }
            // A node that stops waits for open requests, and its replica does not change any more.
            () = state.backend.stopping() => return Ok(processing()),
        }
        sleep_until(read_at + READ_INTERVAL).await;
    }
}

/// `None` while the payment is not decided.
fn final_answer(
    state: &AppState,
    order: &FoundOrder,
    when_held: WhenHeld,
) -> Option<Result<Response, Problem>> {
    match order.phase() {
        OrderPhase::Opening | OrderPhase::Paying | OrderPhase::InDoubt | OrderPhase::Committed => {
            None
        }
        OrderPhase::Paid => Some(Ok(paid(order))),
        OrderPhase::AwaitingBuyer => Some(Ok(action_required(order))),
        OrderPhase::Held => Some(when_held(state, order)),
        OrderPhase::Refunding | OrderPhase::Refunded => Some(Err(Problem::new(
            Code::ORDER_OVER,
            "the order was refunded",
        )
        .with("reason", "refunded"))),
        OrderPhase::Closed(why) => Some(Err(rejections::problem(Rejection::OrderClosed { why }))),
    }
}

/// What a request answers if the order is held again.
type WhenHeld = fn(&AppState, &FoundOrder) -> Result<Response, Problem>;

/// The provider declined, the payment was cancelled by another request, or the seats could not be pinned in time.
fn not_paid(state: &AppState, found: &FoundOrder) -> Result<Response, Problem> {
    let FoundOrder::Open(order) = found else {
        return Err(find::unknown());
    };
    let declined = state.read(order.id.home(), |ledger, _| {
        let attempt = ledger.attempt(order.id, order.attempts);
        attempt.is_some_and(|attempt| attempt.state == AttemptState::Declined)
    });
    Err(if declined == Ok(true) {
        Problem::new(
            Code::PAYMENT_DECLINED,
            "the provider declined; the seats are still held",
        )
        .with("attempts_left", found.attempts_left())
    } else {
        Problem::new(
            Code::ORDER_NOT_HELD_YET,
            "the payment did not start; try again",
        )
        .retry_after_s(1)
    })
}

fn payable(_: &AppState, _: &FoundOrder) -> Result<Response, Problem> {
    Ok(unpaid(StatusCode::OK, "pending", None))
}

fn paid(order: &FoundOrder) -> Response {
    let answer = PayAnswer {
        status: "paid".into(),
        ticket_ids: order.ticket_ids(),
        action: None,
    };
    axum::Json(answer).into_response()
}

fn unpaid(code: StatusCode, status: &'static str, action: Option<BuyerActionView>) -> Response {
    let answer = PayAnswer {
        status: status.into(),
        ticket_ids: Vec::new(),
        action,
    };
    (code, axum::Json(answer)).into_response()
}

fn action_required(order: &FoundOrder) -> Response {
    let action = buyer_action_view(order);
    unpaid(StatusCode::ACCEPTED, "action_required", action)
}

fn processing() -> Response {
    let mut response = unpaid(StatusCode::ACCEPTED, "processing", None);
    response
        .headers_mut()
        .insert(header::RETRY_AFTER, HeaderValue::from_static("2"));
    response
}
