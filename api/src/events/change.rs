//! `PATCH /api/v1/events/{id}`: the organizer changes a published event.
//!
//! The hall and the ticket types never change. When name, place or time change, people who have tickets get a mail. Nothing can be
//! changed after the event has begun.

use std::collections::BTreeMap;

use axum::extract::State;
use catalogue::version::PREVIOUS;
use catalogue::{
    AuditEntry, CatalogueCommand, CatalogueReceipt, CatalogueRejection, ChangeDetails,
    CorrectEvent, EventRecord,
};
use ledger::EventId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::about::{About, place_line};
use super::changing_codes;
use super::correct::SectionCorrection;
use super::in_hall::{CategoryPrice, HeldBack};
use super::request::check_names;
use super::reschedule::follow_start;
use crate::after_sale::check_rules;
use crate::auth::{AuditContext, Caller, Task};
use crate::extract::{EVENT_BYTES_MAX, Json, PathText, Query};
use crate::problem::{Code, Problem};
use crate::receipts::facts;
use crate::receipts::tax::check_rates;
use crate::rejections;
use crate::state::AppState;
use catalogue::text;

/// Attempts to change an event that is changed concurrently.
const ATTEMPTS_MAX: usize = 8;

/// Fields that are absent stay as they are.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeRequest {
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub venue: Option<String>,
    pub about: Option<About>,
    /// When the sale opens, RFC 3339. Possible until it has opened.
    #[schema(format = "date-time")]
    pub opens_at: Option<String>,
    /// Seats that one order may have.
    #[schema(minimum = 1, maximum = 64)]
    pub max_per_order: Option<u16>,
    /// Seats one person may have.
    #[schema(minimum = 1, maximum = 65535)]
    pub max_per_buyer: Option<u16>,
    /// With a hall plan: new prices of categories, in minor units and with all fees. Whoever has reserved seats pays the price that
    /// was shown.
    #[serde(default)]
    pub prices: BTreeMap<String, CategoryPrice>,
    /// With a hall plan: all seats that are not for sale, in place of the earlier list. Seats that somebody has are taken out of the
    /// sale when they become free.
    #[schema(max_items = 1000)]
    pub held_back: Option<Vec<HeldBack>>,
    /// Without a hall plan: the sections that change.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub sections: Vec<SectionCorrection>,
}

#[derive(Deserialize)]
pub struct ChangeQuery {
    #[serde(default)]
    check: bool,
}

#[derive(Serialize, ToSchema)]
pub struct ChangeAnswer {
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
    /// The changed fields about which people with tickets get a mail.
    pub announced: Vec<String>,
}

/// Changes what people read about an event, or corrects its prices, limits and seats.
#[utoipa::path(patch, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path),
        ("check" = Option<bool>, Query, description = "changes nothing, and answers with what would be announced")),
    request_body = ChangeRequest,
    responses((status = 200, body = ChangeAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
    Query(ChangeQuery { check }): Query<ChangeQuery>,
    Json(request): Json<ChangeRequest, EVENT_BYTES_MAX>,
) -> Result<axum::Json<ChangeAnswer>, Problem> {
    let event = super::event_in_path(&path)?;
    let mut about = text::id(event.0);
    for field in request.corrections() {
        about.push(' ');
        about.push_str(field);
    }
    let audit_entry = audit.entry(&state, "event.change", about);
    let mut announced = Vec::new();
    let version = save(&state, event, &audit_entry, |record| {
        state.require(&caller, Task::Sale, record)?;
        let change = request.apply(&state, record)?;
        announced = match &change {
            Some(change) if change.is_announced => change.details.changed.clone(),
            _ => Vec::new(),
        };
        let command = request.command(&state, record, change)?;
        Ok(command.filter(|_| !check))
    });
    let version = version.await?;
    if request.about.is_some() && !check {
        state.reschedule_resales(event).await?;
    }
    Ok(axum::Json(ChangeAnswer { version, announced }))
}

/// Makes a change that starts from the event's latest version, also while others change it. `None` changes nothing. Returns the
/// version afterwards.
pub(crate) async fn save(
    state: &AppState,
    event: EventId,
    audit_entry: &AuditEntry,
    mut change: impl FnMut(&EventRecord) -> Result<Option<CatalogueCommand>, Problem>,
) -> Result<u64, Problem> {
    for _ in 0..ATTEMPTS_MAX {
        let record = state.event_to_change(event).await?;
        let Some(command) = change(&record)? else {
            return Ok(record.plan.version);
        };
        let deadline = state.config.limits.deadline;
        let committed = state
            .backend
            .propose_catalogue(audit_entry.clone(), command, deadline);
        match committed.await?.outcome {
            Ok(CatalogueReceipt::EventSaved { version }) => {
                super::installation::wait_until_installed(state, event, version).await;
                return Ok(version);
            }
            Ok(_) => return Err(rejections::unexpected_receipt()),
            // The next attempt starts from the version that won.
            Err(CatalogueRejection::VersionConflict { version }) => {
                super::installation::wait_until_installed(state, event, version).await;
            }
            Err(why) => return Err(rejections::catalogue(why)),
        }
    }
    let detail = "the event is being changed by others";
    Err(Problem::new(Code::VERSION_CONFLICT, detail).retry_after_s(1))
}

/// A correction that leaves everything as it is.
pub(crate) fn no_correction(record: &EventRecord) -> CorrectEvent {
    CorrectEvent {
        change: ChangeDetails {
            event: record.plan.event,
            expected: record.plan.version,
            name: record.name.clone(),
            venue: record.venue.clone(),
            details: record.details.clone(),
            is_announced: false,
        },
        rules: record.plan.rules.clone(),
        sections: record.plan.sections.clone(),
    }
}

impl ChangeRequest {
    /// The command that makes the change; `None` if nothing differs.
    fn command(
        &self,
        state: &AppState,
        record: &EventRecord,
        change: Option<ChangeDetails>,
    ) -> Result<Option<CatalogueCommand>, Problem> {
        if self.corrections().is_empty() {
            let change = change.map(|change| CatalogueCommand::ChangeDetails(Box::new(change)));
            return Ok(change);
        }
        let details = change.as_ref().map(|change| &change.details);
        let details = details.unwrap_or(&record.details);
        let (rules, sections) = self.correct(state, record, details)?;
        let is_same = rules == record.plan.rules && sections == record.plan.sections;
        if change.is_none() && is_same {
            return Ok(None);
        }
        let unchanged = no_correction(record);
        let correction = CorrectEvent {
            change: change.unwrap_or(unchanged.change),
            rules,
            sections,
        };
        Ok(Some(CatalogueCommand::CorrectEvent(Box::new(correction))))
    }

    /// The new name, place, times and texts; `None` if they do not differ.
    fn apply(
        &self,
        state: &AppState,
        record: &EventRecord,
    ) -> Result<Option<ChangeDetails>, Problem> {
        let now = state.backend.now();
        if record
            .details
            .starts_at
            .is_some_and(|starts_at| starts_at <= now)
        {
            let detail = "the event has begun";
            return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
        }
        let name = self.name.as_ref().unwrap_or(&record.name).clone();
        let venue = self.venue.as_ref().unwrap_or(&record.venue).clone();
        check_names(&name, &venue)?;
        let mut details = record.details.clone();
        if let Some(about) = &self.about {
            let (about, moved) = follow_start(about, &record.details);
            details = moved;
            about.apply(state, &mut details)?;
            changing_codes::check(state, record, &details)?;
            check_rates(&details)?;
            check_rules(&record.plan, &details)?;
        }
        if keeps_previous(state, record)? {
            let before = &record.details;
            if details.starts_at != before.starts_at {
                details.previous_starts_at = before.starts_at;
            }
            if details.doors_at != before.doors_at {
                details.previous_doors_at = before.doors_at;
            }
            if name != record.name {
                details.previous_name.clone_from(&record.name);
            }
            let place = place_line([&record.venue, &before.address, &before.town].map(Some));
            if place_line([&venue, &details.address, &details.town].map(Some)) != place {
                details.previous_place = place;
            }
            facts::keep(record, now, &name, &venue, &mut details)?;
        }
        let (before, after) = (&record.details, &details);
        let changed = [
            ("name", name != record.name),
            ("venue", venue != record.venue),
            ("town", after.town != before.town),
            ("address", after.address != before.address),
            ("starts_at", after.starts_at != before.starts_at),
            ("doors_at", after.doors_at != before.doors_at),
        ];
        let changed = changed.into_iter().filter(|(_, differs)| *differs);
        let changed: Vec<String> = changed.map(|(field, _)| field.to_owned()).collect();
        if changed.is_empty() && after == before {
            return Ok(None);
        }
        let is_announced = !changed.is_empty();
        if is_announced {
            details.changed = changed;
        }
        Ok(Some(ChangeDetails {
            event: record.plan.event,
            expected: record.plan.version,
            name,
            venue,
            details,
            is_announced,
        }))
    }
}

/// Whether every node can store what applied before a change.
fn keeps_previous(state: &AppState, record: &EventRecord) -> Result<bool, Problem> {
    let shard = record.plan.rules.waiting_room_shard;
    state.read(shard, |ledger, _| ledger.version() >= PREVIOUS)
}
