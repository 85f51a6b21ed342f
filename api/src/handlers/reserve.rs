//! Handlers: reserve.

use api_types::orders::{OrderView, Price};
use api_types::problem::{Code, Problem, ProblemBody};
use api_types::reserve::{BuyerChangeRequest, ReserveAnswer, ReserveRequest};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use ledger::OrderId;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use probes::planted;
use services::auth::Caller;
use services::events::sale::check_end;
use services::halls::Places;
use services::orders::seat_view::{seat_view_of_held, seat_view_of_order};
use services::orders::{FoundOrder, wait_until_held};
use services::reserve::attempts::Attempts;
use services::reserve::open_order::{HeldOrder, outcome_unknown};
use services::reserve::request::reserve_request_fits;
use services::reserve::{Seed, change_buyer, exchange, leaves_none_alone, plan, with_voucher};
use services::{idempotency, queue};
use tokio::time::Instant;

use crate::AppState;
use crate::extract::{IdempotencyKey, Json, PathText};

/// Gives a held order to another account, with its seats, ticket types, voucher, answers and invoice address. The answer is the order of
/// the new buyer, which has another id. Credit stays with the present buyer, whose turn in a waiting room ends.
#[utoipa::path(post, path = "/api/v1/orders/{id}/buyer", tag = "orders", params(("id" = String, Path)),
    request_body = BuyerChangeRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_buyer(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<BuyerChangeRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    change_buyer::change(&state, caller, &id, request)
        .await
        .map(axum::Json)
}

/// Reserves seats: named ones, places in standing sections, or the best available.
#[utoipa::path(post, path = "/api/v1/seats/reserve", tag = "orders", request_body = ReserveRequest,
    responses((status = 201, body = ReserveAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn reserve(
    State(state): State<AppState>,
    caller: Caller,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<ReserveRequest>,
) -> Result<Response, Problem> {
    let buyer = caller.require_buyer()?;
    let event = text::parse_event(&request.event_id)
        .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))?;
    let record = state.event(event)?;
    // The home shard depends on the buyer alone, so that it can enforce the limit of seats per buyer.
    let mut home_of = buyer;
    planted!(HomeByRequest => home_of.0 ^= key.iter().flat_map(|key| key.bytes()).map(u128::from).sum::<u128>());
    let home = cluster::route::home(&record.plan, home_of)
        .ok_or_else(|| Problem::new(Code::INTERNAL, "the event has no sections"))?;
    let seed = Seed::new(&state, event, buyer, home, key.as_deref());
    if let Err(over) = check_end(&state, &record)
        && seed.find_order(&state).await?.is_none()
    {
        return Err(over);
    }
    let earlier = match &request.replaces {
        Some(id) => exchange::replaced(&state, event, buyer, id).await?,
        None => None,
    };
    let voucher = with_voucher::find(&state, &caller, &record, &request, earlier.as_deref())?;
    let places = Places::of(&state, &record);
    let has_standby = !record.plan.rules.standby_sections.is_empty();
    // What these requests do depends on the seats that were free, or held by the buyer, when they were first sent.
    if (request.has_exceptions() || earlier.is_some() || voucher.is_some() || has_standby)
        && let Some(known) = seed.find_order(&state).await?
    {
        // Other shards may still hold their seats for it.
        let found = wait_until_held(&state, known.id, buyer).await;
        if let FoundOrder::Open(order) = found.map_err(|_| outcome_unknown(known.id))? {
            // The ledger does not see this request, so it cannot compare it with the first one.
            if order.phase() == OrderPhase::Held && !reserve_request_fits(&request, &record, &order)
            {
                return Err(idempotency::reused());
            }
            return Ok(answer_of(&places, &order));
        }
    }
    let plan = match with_voucher::kept_plan(&state, &record, &request, voucher, &seed)? {
        Some(plan) => plan,
        None => plan::plan(&state, &record, &request, &seed)?,
    };
    if record.details.no_single_seats {
        leaves_none_alone::check(&state, &record, &plan, earlier.as_deref())?;
    }
    let attempts = Attempts {
        state: &state,
        record: &record,
        seed: &seed,
        buyer,
        pass: match with_voucher::opens_early(&record, voucher, state.backend.now()) {
            true => None,
            false => queue::check_pass(&state, &record, buyer, request.queue_token.as_deref())?,
        },
        plan: &plan,
        instead_of: None,
        voucher,
        office: None,
        deadline: Instant::now() + state.config.limits.deadline,
    };
    let opened = match earlier {
        Some(earlier) => exchange::exchange(&attempts, &earlier).await?,
        None => attempts.run().await.map_err(|refused| refused.problem)?,
    };
    if voucher.is_some()
        && let FoundOrder::Open(order) = wait_until_held(&state, opened.id, buyer).await?
    {
        return Ok(answer_of(&places, &order));
    }
    Ok(answer(&places, opened.id, &opened.held))
}

/// An order at its own prices, which can differ from those of its sections.
fn answer_of(places: &Places<'_>, order: &Order) -> Response {
    let answer = ReserveAnswer {
        order_id: text::id(order.id.0),
        held_until: text::time(order.until),
        seats: seat_view_of_order(places, order),
        price: Price::of(places.record(), order.amount()),
    };
    (StatusCode::CREATED, axum::Json(answer)).into_response()
}

fn answer(places: &Places<'_>, order: OrderId, held: &HeldOrder) -> Response {
    let prices = held
        .legs
        .iter()
        .map(|leg| leg.price_each * u64::from(leg.seats.count()));
    let amount = prices.sum();
    let answer = ReserveAnswer {
        order_id: text::id(order.0),
        held_until: text::time(held.until),
        seats: seat_view_of_held(places, &held.legs),
        price: Price::of(places.record(), amount),
    };
    (StatusCode::CREATED, axum::Json(answer)).into_response()
}
