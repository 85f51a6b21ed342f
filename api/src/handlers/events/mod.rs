//! Handlers: events.

pub mod broadcasts;
pub mod rendered_events;
pub mod rendered_maps;
pub mod seats;
pub mod stream;

use api_types::events::{
    ChangeAnswer, ChangeQuery, ChangeRequest, CountsView, CreateQuery, CreateRequest,
    CreatedAnswer, EventList, EventView, ListQuery, RefundsAnswer, SaleAnswer, SaleRequest,
};
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::{CatalogueCommand, EventRecord, text};
use http::{HeaderValue, StatusCode, header};
use ledger::event::{EventPlan, EventRules};
use ledger::queue::draw::commitment;
use ledger::{EventId, version};
use services::after_sale::check_rules;
use services::auth::{AuditContext, Caller, ChosenHouse, Task};
use services::clients::Client;
use services::events::browse::{Shown, event_view, json_bytes, page, planned_counts};
use services::events::create::{check_end, described, draw_rules, in_shards, request_hash};
use services::events::filter::check_list_query;
use services::events::request::create_request_validate;
use services::events::{
    change, counts_by_section, delete, event_of_key, own, payment_rate, refunds, sale, sale_state,
};
use services::halls::Places;
use services::input::EVENT_BYTES_MAX;
use services::receipts::tax::check_rates;
use services::{events, rejections};

use crate::AppState;
use crate::extract::{IdempotencyKey, Json, PathText, Query};

/// The events: without parameters all of them, up to 10,000, and otherwise a page. The answer may be a second old, and a minute on a busy node.
#[utoipa::path(get, path = "/api/v1/events", tag = "events",
    params(ListQuery),
    responses((status = 200, body = EventList), (status = "4XX", body = ProblemBody)))]
pub async fn events_list(
    State(state): State<AppState>,
    Client(client): Client,
    Query(query): Query<ListQuery>,
) -> Result<Response, Problem> {
    let filter = check_list_query(query)?;
    let (reader, asked) = (state.clone(), filter.clone());
    let page = move || json_bytes(&page(&reader, &asked, reader.backend.events())?);
    let (now, calculations) = (state.backend.now(), &state.calculations);
    let page = state
        .event_pages
        .get(filter, now, (calculations, client), page)
        .await?;
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=1"),
    ];
    Ok((headers, page).into_response())
}

/// An event with its sections.
#[utoipa::path(get, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = EventView), (status = "4XX", body = ProblemBody)))]
pub async fn event_show(
    State(state): State<AppState>,
    PathText(event_id): PathText,
) -> Result<Response, Problem> {
    let record = state.event(events::parse_event_id(&event_id)?)?;
    let house = state.house_of(&record);
    let by_section = counts_by_section(&state, &record)?;
    let places = Places::of(&state, &record);
    let shown = Shown {
        version: record.plan.version,
        sale: sale_state(
            &record,
            state.backend.now(),
            &CountsView::total(&by_section),
        ),
        has_hall: places.hall().is_some(),
        house: house.as_ref().map_or(0, |house| house.revision),
        by_section,
    };
    let render = |shown: &Shown| json_bytes(&event_view(&record, &places, shown, house.as_deref()));
    let event = record.plan.event;
    let document = state.rendered_events.get(event, shown, render)?;
    let kind = (header::CONTENT_TYPE, "application/json");
    Ok(([kind], document).into_response())
}

/// What [`show`] would answer about an event that does not exist yet.
pub(crate) fn preview(state: &AppState, record: &EventRecord) -> Result<Response, Problem> {
    let by_section: Vec<CountsView> = record.plan.sections.iter().map(planned_counts).collect();
    let places = Places::of(state, record);
    let shown = Shown {
        version: record.plan.version,
        sale: sale_state(record, state.backend.now(), &CountsView::total(&by_section)),
        has_hall: places.hall().is_some(),
        house: 0,
        by_section,
    };
    let house = state.house_of(record);
    Ok(axum::Json(event_view(record, &places, &shown, house.as_deref())).into_response())
}

/// Changes what people read about an event, or corrects its prices, limits and seats.
#[utoipa::path(patch, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path),
        ("check" = Option<bool>, Query, description = "changes nothing, and answers with what would be announced")),
    request_body = ChangeRequest,
    responses((status = 200, body = ChangeAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn event_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Query(ChangeQuery { check }): Query<ChangeQuery>,
    Json(request): Json<ChangeRequest, EVENT_BYTES_MAX>,
) -> Result<axum::Json<ChangeAnswer>, Problem> {
    change::change(
        &state,
        caller,
        audit,
        &event_id,
        ChangeQuery { check },
        request,
    )
    .await
    .map(axum::Json)
}

/// Creates an event.
#[utoipa::path(post, path = "/api/v1/events", tag = "events", request_body = CreateRequest,
    params(("check" = Option<bool>, Query, description = "creates nothing, and answers with the event as it would be"),
        ("Usher-House" = Option<String>, Header, description = "the house that runs the event; by default the caller's first one")),
    responses((status = 201, body = CreatedAnswer), (status = 200, description = "The event is valid", body = EventView), (status = "4XX", body = ProblemBody)))]
pub async fn event_create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    IdempotencyKey(key): IdempotencyKey,
    Query(CreateQuery { check }): Query<CreateQuery>,
    Json(request): Json<CreateRequest, EVENT_BYTES_MAX>,
) -> Result<Response, Problem> {
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::Sale)?;
    let mut random = [0; 48];
    state.backend.entropy(&mut random);
    let (secret, id) = random.split_at(32);
    let request_hash = Some(request_hash(&request));
    let (details, hall) = described(&state, &request).await?;
    check_rates(&details)?;
    let event = match key {
        Some(key) => event_of_key(house.0, &key),
        None => EventId(u128::from_be_bytes(id.try_into().expect("16 bytes"))),
    };
    if let Ok(known) = state.event(event)
        && known.request_hash == request_hash
        && !check
    {
        // A repeated request needs no log entry.
        events::wait_until_installed(&state, event, known.plan.version).await;
        return Ok(created(&known));
    }
    let waiting_room_shard = state.router()?.waiting_room_shard(event);
    let draw = match request.queue {
        Some(_) => {
            let secret = secret.try_into().expect("32 bytes");
            Some(draw_rules(&state, waiting_room_shard, secret).await?)
        }
        None => None,
    };
    let valid = create_request_validate(&request, draw, hall.as_ref().map(|loaded| &loaded.hall))?;
    check_end(&details, &valid.rules)?;
    let (section_names, sections) = in_shards(&state, event, request.spread, valid.sections)?;
    let mut rules = EventRules {
        waiting_room_shard,
        after_sale: details.after_sale,
        ..valid.rules
    };
    if rules.release_window_ms > 0 {
        state.require_version(waiting_room_shard, version::DRAW_BY_BEACON)?;
    }
    payment_rate::fit(&state, event, &mut rules, "queue.admit_per_minute")?;
    let record = EventRecord {
        plan: EventPlan {
            event,
            version: 1,
            rules,
            sections,
        },
        name: request.name,
        venue: request.venue,
        section_names,
        organizer: house.0,
        created_at: state.backend.now(),
        details,
        request_hash,
    };
    check_rules(&record.plan, &record.details)?;
    match check {
        true => preview(&state, &record),
        false => store(&state, &audit, record).await,
    }
}

async fn store(
    state: &AppState,
    audit: &AuditContext,
    record: EventRecord,
) -> Result<Response, Problem> {
    let event = record.plan.event;
    let about = format!("{} {:?}", text::id(event.0), record.name);
    let audit_entry = audit.entry(state, "event.create", about);
    let command = CatalogueCommand::CreateEvent(Box::new(record));
    let committed = state
        .backend
        .propose_catalogue(audit_entry, command, state.config.limits.deadline)
        .await?;
    committed.outcome.map_err(rejections::catalogue)?;
    events::wait_until_installed(state, event, 1).await;
    let record = state.event(event).map_err(|_| {
        Problem::new(
            Code::OUTCOME_UNKNOWN,
            "the event was created; this node has not applied that yet",
        )
        .with("event_id", text::id(event.0))
    })?;
    Ok(created(&record))
}

fn created(record: &EventRecord) -> Response {
    let event_id = text::id(record.plan.event.0);
    let location = HeaderValue::from_str(&format!("/api/v1/events/{event_id}"));
    let secret = record.plan.rules.draw_secret();
    let body = axum::Json(CreatedAnswer {
        event_id,
        draw_commitment: secret.map(|secret| text::hex(&commitment(secret))),
    });
    let mut response = (StatusCode::CREATED, body).into_response();
    if let Ok(location) = location {
        response.headers_mut().insert(header::LOCATION, location);
    }
    response
}

/// Deletes an event. Its sale has to be closed, and it must not have any order, paid and refunded ones included.
/// Orders that ended unpaid do not count.
#[utoipa::path(delete, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path)),
    responses((status = 204, description = "The event is deleted"),
        (status = "4XX", body = ProblemBody)))]
pub async fn event_delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
) -> Result<StatusCode, Problem> {
    delete::delete(&state, caller, audit, &event_id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The caller's own events: those of an organizer's houses, or of the one in `Usher-House`; the only one of a key for one event; and
/// all for operators. The parameters are those of `GET /api/v1/events`.
#[utoipa::path(get, path = "/api/v1/organizer/events", tag = "events",
    params(ListQuery, ("Usher-House" = Option<String>, Header, description = "only events of this house")),
    responses((status = 200, body = EventList), (status = "4XX", body = ProblemBody)))]
pub async fn own_events(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    client: Client,
    Query(query): Query<ListQuery>,
) -> Result<axum::Json<EventList>, Problem> {
    own::list(&state, caller, chosen, client, query)
        .await
        .map(axum::Json)
}

/// Counts the event's orders by the state of their refund.
#[utoipa::path(get, path = "/api/v1/events/{id}/refunds", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = RefundsAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn event_refunds(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<axum::Json<RefundsAnswer>, Problem> {
    refunds::refunds(&state, caller, &event_id)
        .await
        .map(axum::Json)
}

/// Opens, pauses, resumes or closes the sale, or changes how fast people are admitted.
#[utoipa::path(patch, path = "/api/v1/events/{id}/sale", tag = "events", params(("id" = String, Path)),
    request_body = SaleRequest,
    responses((status = 200, body = SaleAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn sale_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<SaleRequest>,
) -> Result<axum::Json<SaleAnswer>, Problem> {
    sale::change(&state, caller, audit, &event_id, request)
        .await
        .map(axum::Json)
}
