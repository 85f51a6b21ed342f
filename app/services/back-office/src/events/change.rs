//! Changes of a published event.
//!
//! The hall never changes. When name, place or time change, people who have tickets get a mail. The start is fixed once
//! the event has begun, and everything else once the event and its sale are over.

use after_sale::gate::door_rules;
use after_sale::holders::resales::reschedule_resales;
use api_types::events::{About, ChangeAnswer, ChangeQuery, ChangeRequest};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections, versions};
use catalogue::blocks::is_blocked;
use catalogue::{
    AuditEntry, CatalogueAcceptance, CatalogueCommand, CatalogueRejection, ChangeDetails, CorrectEvent, EventRecord,
    ProductionId, text,
};
use ledger::{EventId, Timestamp};
use sale::events::tour::Members;

use super::about::apply_about;
use super::announcement::announced_change;
use super::areas::{self, AreaChange};
use super::correct::corrected_plan;
use super::request::check_names;
use super::resale_laws;
use super::reschedule::follow_start;
use super::{changing_codes, production, resale_protection, ticket_types};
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
    if request.expected_version.is_some() {
        production::catch_up(context).await?;
    }
    let mut announced = Vec::new();
    // The event before a change that ends its protection against resale.
    let mut protected = None;
    let version = save(context, event, &audit_entry, |record| {
        context.require(&caller, Task::Sale, record)?;
        versions::require(request.expected_version, record.plan.version)?;
        let rules = &record.plan.rules;
        if rules.tour.is_some() && request.max_per_buyer.is_some_and(|it| it != rules.buyer_seats_max) {
            for night in Members::of(context, record).nights {
                context.require(&caller, Task::Sale, &night)?;
            }
        }
        let change = changed_texts(&request, production, context, record)?;
        announced = match &change {
            Some(change) if change.is_announced => change.details.changed.clone(),
            _ => Vec::new(),
        };
        let is_unprotected = |it: &ChangeDetails| !it.details.has_resale_protection;
        protected = (record.details.has_resale_protection && change.as_ref().is_some_and(is_unprotected))
            .then(|| Box::new(record.clone()));
        let command = change_command(&request, context, record, change)?;
        Ok(command.filter(|_| !check))
    });
    let version = version.await?;
    if let Some(before) = protected.filter(|_| !check) {
        Box::pin(crate::letters::deliver_now(context, &before)).await?;
    }
    if !check && (request.about.is_some() || request.days.is_some()) {
        reschedule_resales(context, event).await?;
        let moves_doors = |about: &About| about.starts_at.is_some() || about.doors_at.is_some();
        if request.days.is_some() || request.about.as_ref().is_some_and(moves_doors) {
            Box::pin(crate::office::delayed::reschedule(context, event)).await?;
        }
        let end = request
            .about
            .and_then(|it| it.starts_at.or(it.ends_at).or(it.time_zone));
        if end.is_some() || request.days.is_some() {
            Box::pin(shorten_reservations(context, event)).await?;
        }
    }
    Ok(ChangeAnswer {
        version,
        announced,
        dates: Vec::new(),
    })
}

/// Makes a change that starts from the event's latest version, also while others change it. `None` changes nothing.
/// Returns the version afterwards.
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
    // Shards have the sale period of an area, which also ends with its last day.
    let known = (&record.details.days, &record.details.areas);
    let has_other_terms = change
        .as_ref()
        .is_some_and(|it| (&it.details.days, &it.details.areas) != known);
    if request.corrections().is_empty() && !has_other_terms {
        let change = change.map(|change| CatalogueCommand::ChangeDetails(Box::new(change)));
        return Ok(change);
    }
    let details = change.as_ref().map(|change| &change.details);
    let details = details.unwrap_or(&record.details);
    let (rules, mut sections) = corrected_plan(request, context, record, details)?;
    let mut imported = details.imported.clone();
    for places in &mut imported {
        places.deduct_from(&mut sections);
    }
    let is_same = rules == record.plan.rules && sections == record.plan.sections && imported == record.details.imported;
    if change.is_none() && is_same {
        return Ok(None);
    }
    let unchanged = no_correction(record);
    let mut change = change.unwrap_or(unchanged.change);
    change.details.imported = imported;
    change.details.retain_named_seats(|seat| is_blocked(&sections, seat));
    let correction = CorrectEvent {
        change,
        rules,
        sections,
    };
    Ok(Some(CatalogueCommand::CorrectEvent(Box::new(correction))))
}

fn check_changeable(request: &ChangeRequest, record: &EventRecord, now: Timestamp) -> Result<(), Problem> {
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
    let loaded = if request.ticket_types.is_empty() && request.areas.is_empty() {
        None
    } else {
        context.hall_of(record)?
    };
    let (names, hall) = (&record.section_names[..], loaded.as_ref().map(|it| &it.hall));
    ticket_types::apply(&request.ticket_types, (names, hall), &mut details)?;
    let moved = follow_start(request, &details, now)?;
    let mut details = moved.details;
    if let Some(about) = &moved.about {
        let deadline = details.return_deadline(now);
        apply_about(about, context, &mut details)?;
        details.keep_return_deadline(deadline);
        changing_codes::check(context, record, &details)?;
        resale_protection::check_unsold(context, record, &details)?;
        check_rates(&details)?;
        resale_laws::check(&details)?;
    }
    let is_newly_listed = details.is_listed() && !record.details.is_listed();
    let default = (is_newly_listed && details.slugs.is_empty()).then_some("");
    if let Some(requested) = request.slug.as_deref().or(default) {
        super::slug::change(
            context,
            record.plan.event,
            record.organizer,
            &name,
            requested,
            &mut details,
        )?;
    }
    let change = AreaChange {
        days: None,
        areas: &moved.areas,
        names,
        sections: &record.plan.sections,
        hall,
    };
    areas::describe(&change, &mut details)?;
    resale_protection::check_date(&details)?;
    crate::translations::check_names(&name, names, &details)?;
    areas::check_taken(context, record, &request.areas, &details)?;
    if details.doors_at != record.details.doors_at {
        door_rules::check_times(&details.doors, details.doors_at)?;
    }
    announced_change(context, record, name, venue, details)
}
