//! `POST /api/v1/events`: creates an event and assigns its sections to shards, which never changes
//! afterwards. With `check=true` it only says what the event would be.

use std::sync::Arc;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::backend::SYSTEM;
use catalogue::version::{BEST_ROWS, RETURNS_END};
use catalogue::{CatalogueCommand, DocumentId, EventDetails, EventRecord, TicketType};
use cluster::sharding::{assign_sections, default_shard_count};
use http::{HeaderValue, StatusCode, header};
use ledger::event::{DrawRules, EventPlan, EventRules, Grid, Layout, SectionPlan};
use ledger::queue::beacon::Beacon;
use ledger::queue::draw::commitment;
use ledger::{EventId, ShardId, version};
use serde::Deserialize;
use sha2::{Digest, Sha256};

use super::browse::EventView;
use super::request::{CreateRequest, CreatedAnswer, TicketTypeRequest, ValidSection};
use crate::after_sale::check_rules;
use crate::auth::{AuditContext, Caller, ChosenHouse, Task};
use crate::extract::{EVENT_BYTES_MAX, IdempotencyKey, Json, Query, id_of_key};
use crate::halls::{LoadedHall, load_hall};
use crate::problem::{Code, Problem};
use crate::receipts::tax::check_rates;
use crate::rejections;
use crate::state::AppState;
use catalogue::text;

#[derive(Deserialize)]
pub struct CreateQuery {
    #[serde(default)]
    check: bool,
}

/// Creates an event.
#[utoipa::path(post, path = "/api/v1/events", tag = "events", request_body = CreateRequest,
    params(("check" = Option<bool>, Query, description = "creates nothing, and answers with the event as it would be"),
        ("Usher-House" = Option<String>, Header, description = "the house that runs the event; by default the caller's first one")),
    responses((status = 201, body = CreatedAnswer), (status = 200, description = "The event is valid", body = EventView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn create(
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
        super::installation::wait_until_installed(&state, event, known.plan.version).await;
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
    let valid = request.validate(draw, hall.as_ref().map(|loaded| &loaded.hall))?;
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
    super::payment_rate::fit(&state, event, &mut rules, "queue.admit_per_minute")?;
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
        true => super::browse::preview(&state, &record),
        false => store(&state, &audit, record).await,
    }
}

/// What people read about the event, and its hall.
async fn described(
    state: &AppState,
    request: &CreateRequest,
) -> Result<(EventDetails, Option<Arc<LoadedHall>>), Problem> {
    let mut details = EventDetails {
        returns_end_with_doors: state.backend.version() >= RETURNS_END,
        ..EventDetails::default()
    };
    if let Some(about) = &request.about {
        about.apply(state, &mut details)?;
    }
    let ticket_type = |requested: &TicketTypeRequest| TicketType {
        name: requested.name.clone(),
        is_companion: requested.companion,
    };
    details.ticket_types = request.ticket_types.iter().map(ticket_type).collect();
    let Some(chart) = &request.chart else {
        return Ok((details, None));
    };
    let unknown = || {
        let detail = "no such hall plan; upload it to /api/v1/charts first";
        Problem::field("chart", detail)
    };
    let id = text::parse_id(chart).map(DocumentId).ok_or_else(unknown)?;
    details.chart = Some(id);
    let hall = load_hall(state, None, chart).await;
    let hall = hall.map_err(|problem| match problem.code() == Code::DOCUMENT_UNKNOWN {
        true => unknown(),
        false => problem,
    })?;
    Ok((details, Some(hall)))
}

/// # Errors
/// The sale would end before it opens.
pub(super) fn check_end(details: &EventDetails, rules: &EventRules) -> Result<(), Problem> {
    match details.sale_ends_at {
        Some(end) if end <= rules.opens_at => {
            let detail = "the sale must end after it opens";
            Err(Problem::field("about.sale_ends_at", detail))
        }
        _ => Ok(()),
    }
}

/// Names and plans of the sections, which are assigned to shards for ever.
fn in_shards(
    state: &AppState,
    event: EventId,
    spread: Option<u16>,
    sections: Vec<(String, ValidSection)>,
) -> Result<(Vec<String>, Vec<SectionPlan>), Problem> {
    let (names, sections): (Vec<String>, Vec<ValidSection>) = sections.into_iter().unzip();
    let capacities = sections.iter().map(|section| section.layout.capacity());
    let capacities: Vec<u32> = capacities.collect();
    let capacity = capacities.iter().copied().map(u64::from).sum();
    let spread = spread.unwrap_or_else(|| default_shard_count(capacity));
    let shards = assign_sections(state.router()?, &capacities, event.0 as u64, spread);
    let has_best_rows = state.backend.version() >= BEST_ROWS;
    let plan = |(section, shard): (ValidSection, ShardId)| SectionPlan {
        shard,
        layout: match section.layout {
            // Nodes of earlier releases apply the same log.
            Layout::Seated(grid) if !has_best_rows => Layout::Seated(Grid {
                best_row: 0,
                behind: 0,
                ..grid
            }),
            layout => layout,
        },
        price: section.price,
        tier: section.tier,
        type_prices: section.type_prices,
    };
    let plans = sections.into_iter().zip(shards).map(plan).collect();
    Ok((names, plans))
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
    super::installation::wait_until_installed(state, event, 1).await;
    let record = state.event(event).map_err(|_| {
        Problem::new(
            Code::OUTCOME_UNKNOWN,
            "the event was created; this node has not applied that yet",
        )
        .with("event_id", text::id(event.0))
    })?;
    Ok(created(&record))
}

/// What decides the draw of a new event. Until the cluster version is raised, nodes of releases without a beacon apply the
/// same log.
async fn draw_rules(
    state: &AppState,
    shard: ShardId,
    secret: [u8; 32],
) -> Result<DrawRules, Problem> {
    let has_beacon = || state.backend.version() >= version::DRAW_BY_BEACON;
    if !has_beacon() {
        // This node may not know yet that the version was raised.
        let deadline = state.config.limits.deadline;
        state.backend.catch_up(SYSTEM, deadline).await?;
    }
    if !has_beacon() {
        return Ok(DrawRules::Secret {
            secret,
            public_value: Vec::new(),
        });
    }
    state.require_version(shard, version::DRAW_BY_BEACON)?;
    Ok(DrawRules::Public {
        beacon: match state.config.dev {
            true => Beacon::Test,
            false => Beacon::Quicknet,
        },
        pseudonym_key: secret,
    })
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

/// Tells a repeated request from a different one with the same `Idempotency-Key`. The event's rules cannot be
/// compared instead: they may have been changed since (found by simulator seeds 15 and 60).
fn request_hash(request: &CreateRequest) -> u128 {
    let mut hash = Sha256::new();
    hash.update(b"usher create 1");
    hash.update(serde_json::to_vec(request).expect("plain data becomes JSON"));
    text::id_of(hash.finalize().into())
}

/// The id of the event that a house creates with this `Idempotency-Key`.
pub fn event_of_key(organizer: u128, key: &str) -> EventId {
    EventId(id_of_key("usher event 1", organizer, key))
}
