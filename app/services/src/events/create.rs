//! `POST /api/v1/events`: creates an event and assigns its sections to shards, which never changes
//! afterwards. With `check=true` it only says what the event would be.

use std::sync::Arc;

use api_types::events::{CreateRequest, TicketTypeRequest};
use api_types::problem::{Code, Problem};
use catalogue::backend::SYSTEM;
use catalogue::version::{BEST_ROWS, RETURNS_END};
use catalogue::{DocumentId, EventDetails, TicketType, text};
use cluster::sharding::{assign_sections, default_shard_count};
use ledger::event::{DrawRules, EventRules, Grid, Layout, SectionPlan};
use ledger::queue::beacon::Beacon;
use ledger::{EventId, ShardId, version};
use sha2::{Digest, Sha256};

use super::request::ValidSection;
use crate::Context;
use crate::events::about::about_apply;
use crate::halls::{LoadedHall, load_hall};
use crate::input::id_of_key;

/// What people read about the event, and its hall.
pub async fn described(
    context: &Context,
    request: &CreateRequest,
) -> Result<(EventDetails, Option<Arc<LoadedHall>>), Problem> {
    let mut details = EventDetails {
        returns_end_with_doors: context.backend.version() >= RETURNS_END,
        ..EventDetails::default()
    };
    if let Some(about) = &request.about {
        about_apply(about, context, &mut details)?;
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
    let hall = load_hall(context, None, chart).await;
    let hall = hall.map_err(|problem| match problem.code() == Code::DOCUMENT_UNKNOWN {
        true => unknown(),
        false => problem,
    })?;
    Ok((details, Some(hall)))
}

/// # Errors
/// The sale would end before it opens.
pub fn check_end(details: &EventDetails, rules: &EventRules) -> Result<(), Problem> {
    match details.sale_ends_at {
        Some(end) if end <= rules.opens_at => {
            let detail = "the sale must end after it opens";
            Err(Problem::field("about.sale_ends_at", detail))
        }
        _ => Ok(()),
    }
}

/// Names and plans of the sections, which are assigned to shards for ever.
pub fn in_shards(
    context: &Context,
    event: EventId,
    spread: Option<u16>,
    sections: Vec<(String, ValidSection)>,
) -> Result<(Vec<String>, Vec<SectionPlan>), Problem> {
    let (names, sections): (Vec<String>, Vec<ValidSection>) = sections.into_iter().unzip();
    let capacities = sections.iter().map(|section| section.layout.capacity());
    let capacities: Vec<u32> = capacities.collect();
    let capacity = capacities.iter().copied().map(u64::from).sum();
    let spread = spread.unwrap_or_else(|| default_shard_count(capacity));
    let shards = assign_sections(context.router()?, &capacities, event.0 as u64, spread);
    let has_best_rows = context.backend.version() >= BEST_ROWS;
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

/// What decides the draw of a new event. Until the cluster version is raised, nodes of releases without a beacon apply the
/// same log.
pub async fn draw_rules(
    context: &Context,
    shard: ShardId,
    secret: [u8; 32],
) -> Result<DrawRules, Problem> {
    let has_beacon = || context.backend.version() >= version::DRAW_BY_BEACON;
    if !has_beacon() {
        // This node may not know yet that the version was raised.
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
    }
    if !has_beacon() {
        return Ok(DrawRules::Secret {
            secret,
            public_value: Vec::new(),
        });
    }
    context.require_version(shard, version::DRAW_BY_BEACON)?;
    Ok(DrawRules::Public {
        beacon: match context.config.dev {
            true => Beacon::Test,
            false => Beacon::Quicknet,
        },
        pseudonym_key: secret,
    })
}

/// Tells a repeated request from a different one with the same `Idempotency-Key`. The event's rules cannot be
/// compared instead: they may have been changed since (found by simulator seeds 15 and 60).
pub fn request_hash(request: &CreateRequest) -> u128 {
    let mut hash = Sha256::new();
    hash.update(b"usher create 1");
    hash.update(serde_json::to_vec(request).expect("plain data becomes JSON"));
    text::id_of(hash.finalize().into())
}

/// The id of the event that a house creates with this `Idempotency-Key`.
pub fn event_of_key(organizer: u128, key: &str) -> EventId {
    EventId(id_of_key("usher event 1", organizer, key))
}
