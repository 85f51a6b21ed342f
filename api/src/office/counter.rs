//! `POST /api/v1/organizer/orders`: the box office reserves seats for somebody who stands there or calls, whatever the online sale does.

use axum::extract::State;
use catalogue::text;
use cluster::route::only_shard;
use http::StatusCode;
use ledger::command::OfficeOrder;
use ledger::outcome::OrderPhase;
use ledger::{Timestamp, version};
use serde::Deserialize;
use utoipa::ToSchema;

use super::customer::{Customer, NAME_CHARS_MAX};
use crate::auth::{AuditContext, Caller, Task};
use crate::events::is_line;
use crate::extract::Json;
use crate::halls::Places;
use crate::idempotency::RequestKey;
use crate::orders::{FoundOrder, OrderView, set_names, wait_until_held};
use crate::problem::{Code, Problem};
use crate::reserve::{BestAvailable, OfficeWish, StandingWant, reserve_at_office};
use crate::state::AppState;
use locale::Language;

/// How long somebody at the counter has to pay.
const AT_COUNTER_MS: u64 = 10 * 60_000;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfficeRequest {
    #[schema(format = "uuid")]
    pub event_id: String,
    /// Numbered seats, also those that are held back.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub seat_ids: Vec<String>,
    /// Places in standing sections.
    #[serde(default)]
    #[schema(max_items = 8)]
    pub general_admission: Vec<StandingWant>,
    /// Or the best free seats.
    pub best_available: Option<BestAvailable>,
    /// Where the tickets are sent. Without it, they are only printed.
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// The customer. Without `email`, it is printed on the tickets that `names` leaves out.
    #[schema(max_length = 200)]
    pub name: Option<String>,
    /// Who will use the tickets, in the order of `seats` of the answer. The names stand on the tickets and on the lists of the doors.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub names: Vec<String>,
    /// `en` or `de`, of the mails.
    #[serde(default)]
    pub language: Language,
    /// Until when the seats are kept without a payment, RFC 3339, at most 45 days. By default ten minutes.
    #[schema(format = "date-time")]
    pub until: Option<String>,
}

/// Reserves seats as the box office. Limits for a person, the waiting room and the state of the sale do not count.
#[utoipa::path(post, path = "/api/v1/organizer/orders", tag = "orders", request_body = OfficeRequest,
    responses((status = 201, body = OrderView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn reserve(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    RequestKey(key): RequestKey,
    Json(request): Json<OfficeRequest>,
) -> Result<(StatusCode, axum::Json<OrderView>), Problem> {
    let event = text::parse_event(&request.event_id)
        .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))?;
    let record = state.event(event)?;
    state.require(&caller, Task::Orders, &record)?;
    if only_shard(&record.plan).is_none() {
        let detail = "the event is spread over several shards (`spread`, or above 100,000 places)";
        return Err(Problem::new(Code::OFFICE_NOT_POSSIBLE, detail));
    }
    let now = state.backend.now();
    let until = match &request.until {
        Some(until) => read_until(until, now)?,
        None => now.plus_ms(AT_COUNTER_MS),
    };
    let best = request.best_available.as_ref().map_or(0, |best| best.count);
    let standing = request.general_admission.iter().map(|want| want.count);
    let wanted = standing.chain([best]).map(usize::from).sum::<usize>() + request.seat_ids.len();
    if request.names.len() > wanted {
        return Err(Problem::field("names", "more names than seats"));
    }
    for (number, name) in request.names.iter().enumerate() {
        if !is_line(name, NAME_CHARS_MAX) {
            let detail = format!("1 to {NAME_CHARS_MAX} printable characters");
            return Err(Problem::field(format!("names[{number}]"), detail));
        }
    }
    let key = key.unwrap_or_else(|| text::id(state.random_id()));
    let (name, email) = (request.name.as_deref(), request.email.as_deref());
    let customer = Customer::read(&state, name, email, request.language)?;
    let buyer = customer.buyer(event, &key);
    let home = cluster::route::home(&record.plan, buyer);
    let home = home.ok_or_else(|| Problem::new(Code::INTERNAL, "the event has no sections"))?;
    state.require_version(home, version::OFFICE_ORDERS)?;
    let wish = OfficeWish {
        buyer,
        customer: customer.prepare(&state).await?,
        key,
        seat_ids: request.seat_ids,
        general_admission: request.general_admission,
        best_available: request.best_available,
        office: OfficeOrder { until },
    };
    let order = reserve_at_office(&state, &record, wish).await?;
    let about = format!("{} for {}", text::id(event.0), text::id(order.0));
    state
        .add_audit_entry(audit.entry(&state, "office.reserve", about))
        .await?;
    let found: FoundOrder = wait_until_held(&state, order, buyer).await?;
    let mut names = request.names;
    // Without an address, the customer is found by the name on the tickets.
    if let (Some(name), None) = (&customer.name, customer.person()) {
        names.resize(wanted, name.clone());
    }
    // A buyer may have corrected the names of a paid order since.
    if let FoundOrder::Open(order) = &found
        && order.phase() == OrderPhase::Held
        && !names.is_empty()
    {
        set_names(&state, &record, order, &names).await?;
    }
    state.remind_of(&record, &found).await?;
    let view = OrderView::of(&Places::of(&state, &record), &found, false);
    Ok((StatusCode::CREATED, axum::Json(view)))
}

fn read_until(until: &str, now: Timestamp) -> Result<Timestamp, Problem> {
    let latest = now.plus_ms(ledger::limits::OFFICE_HOLD_MS_MAX);
    let until = text::parse_time(until).filter(|until| *until > now && *until <= latest);
    until.ok_or_else(|| Problem::field("until", "a time within the next 45 days"))
}
