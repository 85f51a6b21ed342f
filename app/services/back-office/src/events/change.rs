//! Changes of a published event.
//!
//! The hall never changes. When name, place or time change, people who have tickets get a mail. The start is fixed once the event has
//! begun, and everything else once the event and its sale are over.

use after_sale::holders::resales::reschedule_resales;
use api_types::events::{ChangeAnswer, ChangeQuery, ChangeRequest};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::blocks::is_blocked;
use catalogue::version::{AREAS, PREVIOUS, PRODUCTIONS, RETURNS_END};
use catalogue::{
    AuditEntry, CatalogueAcceptance, CatalogueCommand, CatalogueRejection, ChangeDetails,
    CorrectEvent, Day, EventRecord, ProductionId, text,
};
use ledger::{EventId, Timestamp};
use sale::events::about::place_line;
use sale::events::tour::Members;
use sale::receipts::facts;

use super::about::apply_about;
use super::areas::{self, AreaChange};
use super::correct::corrected_plan;
use super::holder_rules::check_rules;
use super::request::check_names;
use super::reschedule::follow_start;
use super::{changing_codes, production, ticket_types};
use crate::office::reservations::deadline::shorten_reservations;
use crate::tax::check_rates;

/// Attempts to change an event that is changed concurrently.
const ATTEMPTS_MAX: usize = 8;

/// Changes what people read about an event, or corrects its prices, limits and seats.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    ChangeQuery { check }: ChangeQuery,
    request: ChangeRequest,
) -> Result<ChangeAnswer, Problem> {
    let event = base::events::parse_event_id(event_id)?;
    let mut about = text::id(event.0);
    for field in request.corrections() {
        about.push(' ');
        about.push_str(field);
    }
    if request.date_of.is_some() {
        about.push_str(" date_of");
    }
    let audit_entry = audit.entry(context, "event.change", about);
    let production = match &request.date_of {
        Some(other) => production::after_change(context, &caller, event, other).await?,
        None => None,
    };
    let mut announced = Vec::new();
    let version = save(context, event, &audit_entry, |record| {
        context.require(&caller, Task::Sale, record)?;
        let rules = &record.plan.rules;
        if rules.tour.is_some()
            && request
                .max_per_buyer
                .is_some_and(|it| it != rules.buyer_seats_max)
        {
            for night in Members::of(context, record).nights {
                context.require(&caller, Task::Sale, &night)?;
            }
        }
        let change = changed_texts(&request, production, context, record)?;
        announced = match &change {
            Some(change) if change.is_announced => change.details.changed.clone(),
            _ => Vec::new(),
        };
        let command = change_command(&request, context, record, change)?;
        Ok(command.filter(|_| !check))
    });
    let version = version.await?;
    if let Some(about) = request.about.filter(|_| !check) {
        reschedule_resales(context, event).await?;
        if about
            .starts_at
            .or(about.ends_at)
            .or(about.time_zone)
            .is_some()
        {
            Box::pin(shorten_reservations(context, event)).await?;
        }
    }
    Ok(ChangeAnswer {
        version,
        announced,
        dates: Vec::new(),
    })
}

/// Makes a change that starts from the event's latest version, also while others change it. `None` changes nothing. Returns the
/// version afterwards.
pub(crate) async fn save(
    context: &Context,
    event: EventId,
    audit_entry: &AuditEntry,
    change: impl FnMut(&EventRecord) -> Result<Option<CatalogueCommand>, Problem>,
) -> Result<u64, Problem> {
    context.event_to_change(event).await?;
    save_known(context, event, audit_entry, change).await
}

/// As [`save`], for an event or a phase that the local replica has.
pub(crate) async fn save_known(
    context: &Context,
    event: EventId,
    audit_entry: &AuditEntry,
    mut change: impl FnMut(&EventRecord) -> Result<Option<CatalogueCommand>, Problem>,
) -> Result<u64, Problem> {
    for _ in 0..ATTEMPTS_MAX {
        let record = context.event_or_phase(event)?;
        let Some(command) = change(&record)? else {
            return Ok(record.plan.version);
        };
        let deadline = context.config.limits.deadline;
        let committed = context
            .backend
            .propose_catalogue(audit_entry.clone(), command, deadline);
        match committed.await?.outcome {
            Ok(CatalogueAcceptance::EventSaved { version }) => {
                base::events::wait_until_installed(context, event, version).await;
                return Ok(version);
            }
            Ok(_) => return Err(rejections::unexpected_acceptance()),
            // The next attempt starts from the version that won.
            Err(CatalogueRejection::VersionConflict { version }) => {
                base::events::wait_until_installed(context, event, version).await;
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

/// The command that makes the change; `None` if nothing differs.
fn change_command(
    request: &ChangeRequest,
    context: &Context,
    record: &EventRecord,
    change: Option<ChangeDetails>,
) -> Result<Option<CatalogueCommand>, Problem> {
    // The sale of an area ends with its last day.
    let has_other_days = change
        .as_ref()
        .is_some_and(|it| it.details.days != record.details.days);
    if request.corrections().is_empty() && !has_other_days {
        let change = change.map(|change| CatalogueCommand::ChangeDetails(Box::new(change)));
        return Ok(change);
    }
    let details = change.as_ref().map(|change| &change.details);
    let details = details.unwrap_or(&record.details);
    let (rules, sections) = corrected_plan(request, context, record, details)?;
    let is_same = rules == record.plan.rules && sections == record.plan.sections;
    if change.is_none() && is_same {
        return Ok(None);
    }
    let unchanged = no_correction(record);
    let mut change = change.unwrap_or(unchanged.change);
    change
        .details
        .retain_named_seats(|seat| is_blocked(&sections, seat));
    let correction = CorrectEvent {
        change,
        rules,
        sections,
    };
    Ok(Some(CatalogueCommand::CorrectEvent(Box::new(correction))))
}

fn check_changeable(
    request: &ChangeRequest,
    record: &EventRecord,
    now: Timestamp,
) -> Result<(), Problem> {
    if !record.details.is_changeable(now) {
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, "the event is over"));
    }
    let has_begun = record.details.starts_at.is_some_and(|at| at <= now);
    let about = request.about.as_ref();
    if has_begun && about.is_some_and(|it| it.starts_at.is_some()) {
        let problem = Problem::new(Code::TRANSITION_ILLEGAL, "the event has begun");
        return Err(problem.at("about.starts_at"));
    }
    Ok(())
}

/// The new name, place, times and texts; `None` if they do not differ.
fn changed_texts(
    request: &ChangeRequest,
    production: Option<ProductionId>,
    context: &Context,
    record: &EventRecord,
) -> Result<Option<ChangeDetails>, Problem> {
    let now = context.backend.now();
    check_changeable(request, record, now)?;
    let name = request.name.as_ref().unwrap_or(&record.name).clone();
    let venue = request.venue.as_ref().unwrap_or(&record.venue).clone();
    check_names(&name, &venue)?;
    let mut details = record.details.clone();
    details.production = production.or(details.production);
    let loaded = match request.ticket_types.is_empty() && request.areas.is_empty() {
        true => None,
        false => context.hall_of(record)?,
    };
    let (names, hall) = (
        &record.section_names[..],
        loaded.as_ref().map(|it| &it.hall),
    );
    ticket_types::apply(&request.ticket_types, (names, hall), &mut details)?;
    if details.ticket_types != record.details.ticket_types {
        context.require_feature(&record.plan, PRODUCTIONS)?;
    }
    if let Some(about) = &request.about {
        let (about, moved) = follow_start(about, &details);
        details = moved;
        let deadline = details.return_deadline(now);
        apply_about(&about, context, &mut details)?;
        if context.backend.version() >= RETURNS_END {
            details.keep_return_deadline(deadline);
        }
        changing_codes::check(context, record, &details)?;
        check_rates(&details)?;
        check_rules(context, &record.plan, &details)?;
    }
    let is_newly_listed = details.is_listed() && !record.details.is_listed();
    let default = (is_newly_listed && details.slugs.is_empty()).then_some("");
    if let Some(requested) = request.slug.as_deref().or(default) {
        super::slug::change(context, (record.plan.event, &name), requested, &mut details)?;
    }
    let change = AreaChange {
        days: request.days.as_deref(),
        areas: &request.areas,
        names,
        sections: &record.plan.sections,
        hall,
    };
    areas::describe(&change, &mut details)?;
    crate::translations::check_names(&name, names, &details)?;
    areas::check_taken(context, record, &request.areas, &details)?;
    if details.has_area_fields() {
        context.require_feature(&record.plan, AREAS)?;
    }
    if details.starts_at != record.details.starts_at {
        production::check_date(context, record.plan.event, &venue, &details)?;
    }
    if keeps_previous(context, record)? {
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
        facts::keep(context, record, &name, &venue, &mut details)?;
    }
    let (before, after) = (&record.details, &details);
    let has_moved = |day: &Day| {
        let mut known = before.days.iter();
        known.any(|it| it.name == day.name && it.starts_at != day.starts_at)
    };
    let changed = [
        ("name", name != record.name),
        ("venue", venue != record.venue),
        ("town", after.town != before.town),
        ("address", after.address != before.address),
        ("starts_at", after.starts_at != before.starts_at),
        ("doors_at", after.doors_at != before.doors_at),
        (
            "days",
            after.starts_at == before.starts_at && after.days.iter().any(has_moved),
        ),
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

/// Whether every node can store what applied before a change.
fn keeps_previous(context: &Context, record: &EventRecord) -> Result<bool, Problem> {
    let shard = record.plan.rules.waiting_room_shard;
    context.read(shard, |ledger, _| ledger.version() >= PREVIOUS)
}
