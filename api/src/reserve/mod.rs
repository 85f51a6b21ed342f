//! `POST /api/v1/seats/reserve`: the hot path.
//!
//! ```text
//! request ──► plan (legs by shard) ──► pass (queue token, local replica) ──► OpenOrder in the order's home shard
//!    all seats in the home shard: held by the same entry ──► 201
//!    seats in other shards: HoldLeg on all legs in parallel ──► all held ──► 201, then RecordHeld
//!                                                           └─► one refused ──► CloseOrder ──► 409
//! ```
//! Only log entries hold or refuse seats; nothing is decided here. After a crash between two steps the outbox
//! relay of the home shard completes the order or releases its seats.

mod alternatives;
mod attempts;
pub(crate) mod change_buyer;
mod exchange;
mod leaves_none_alone;
mod office;
mod open_order;
mod others;
mod plan;
mod refusal;
mod request;
mod single_chairs;
mod with_voucher;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, EventId, Ledger, OrderId, ShardId};
use probes::planted;
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use crate::auth::Caller;
use crate::events::sale::check_end;
use crate::extract::{IdempotencyKey, Json};
use crate::halls::Places;
use crate::orders::{FoundOrder, Price, SeatView, wait_until_held};
use crate::problem::{Code, Problem};
use crate::queue;
use crate::state::AppState;
use attempts::Attempts;
use catalogue::text;
pub(crate) use office::{OfficeWish, reserve_at_office};
use open_order::{HeldOrder, outcome_unknown};
pub(crate) use plan::{named_legs, named_seat};
use request::ReserveAnswer;
pub(crate) use request::{BestAvailable, ReserveRequest, StandingWant};

/// Reserves seats: named ones, places in standing sections, or the best available.
#[utoipa::path(post, path = "/api/v1/seats/reserve", tag = "orders", request_body = ReserveRequest,
    responses((status = 201, body = ReserveAnswer), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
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
            if order.phase() == OrderPhase::Held && !request.fits(&record, &order) {
                return Err(crate::idempotency::reused());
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
        seats: SeatView::of_order(places, order),
        price: Price::of(places.record(), order.amount()),
    };
    (StatusCode::CREATED, axum::Json(answer)).into_response()
}

/// The source of order ids: the buyer's `Idempotency-Key`, or random bytes without one.
struct Seed {
    home: ShardId,
    bytes: [u8; 32],
    /// Whether the bytes come from an `Idempotency-Key`.
    keyed: bool,
}

impl Seed {
    fn new(
        state: &AppState,
        event: EventId,
        buyer: BuyerId,
        home: ShardId,
        key: Option<&str>,
    ) -> Self {
        let Some(key) = key else {
            return Self::random(state, home);
        };
        let mut hash = Sha256::new();
        hash.update(b"usher order 1");
        hash.update(event.0.to_be_bytes());
        hash.update(buyer.0.to_be_bytes());
        hash.update(key.as_bytes());
        Self {
            home,
            bytes: hash.finalize().into(),
            keyed: true,
        }
    }

    fn random(state: &AppState, home: ShardId) -> Self {
        let mut bytes = [0; 32];
        state.backend.entropy(&mut bytes);
        Self {
            home,
            bytes,
            keyed: false,
        }
    }

    /// The order id of an attempt. Attempt 0 uses the seed itself.
    fn order_id(&self, number: usize) -> OrderId {
        let mut bytes = self.bytes;
        if number > 0 {
            let mut hash = Sha256::new();
            hash.update(self.bytes);
            hash.update((number as u64).to_be_bytes());
            bytes = hash.finalize().into();
        }
        OrderId::new(self.home, text::id_of(bytes))
    }

    /// The order that this request has opened before, if it is a repetition.
    async fn find_order(&self, state: &AppState) -> Result<Option<Order>, Problem> {
        if !self.keyed {
            return Ok(None);
        }
        let deadline = state.config.limits.deadline;
        state.backend.catch_up(self.home, deadline).await?;
        let find = |ledger: &Ledger, _| {
            let mut orders = (0..plan::ATTEMPTS_MAX).map(|number| self.order_id(number));
            orders.find_map(|order| ledger.order(order).cloned())
        };
        state.read(self.home, find)
    }

    /// Spreads requests for the best seats over shards that are equally good.
    fn shard_offset(&self) -> usize {
        usize::from(u16::from_be_bytes([self.bytes[30], self.bytes[31]]))
    }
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
        seats: SeatView::of_held(places, &held.legs),
        price: Price::of(places.record(), amount),
    };
    (StatusCode::CREATED, axum::Json(answer)).into_response()
}
