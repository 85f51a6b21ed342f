//! Archiving and restoring of events by organizers and operators, and the list of archived events. Nothing here loads a
//! file.

use std::cmp::Reverse;
use std::sync::Arc;

use api_types::events::{ArchiveState, ArchiveView, ArchivedList, ArchivedQuery, ArchivedSummary, ListQuery};
use api_types::problem::Problem;
use base::Context;
use base::archive::{AnyEvent, request_archive, request_restore};
use base::auth::{AuditContext, ChosenHouse, Task};
use base::clients::Client;
use base::events::parse_event_id;
use base::identity::Caller;
use base::rejections::unknown_event;
use catalogue::archive::{ArchiveStatus, ArchivedEvent};
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::{AuditEntry, text};
use ledger::events::Sale;
use ledger::{EventId, Timestamp};
use locale::format::known;
use people::HouseId;
use sale::events::filter::Filter;

#[derive(Clone, Copy, Debug)]
pub enum Action {
    Archive,
    Restore,
}

/// An event and its state in the archive, read together.
struct Entry {
    event: AnyEvent,
    view: ArchiveView,
}

/// Whether an event is archived.
pub async fn show(context: &Context, caller: Caller, event_id: &str) -> Result<ArchiveView, Problem> {
    let event = parse_event_id(event_id)?;
    Ok(authorize(context, &caller, Task::Figures, event).await?.view)
}

/// Archives or restores an event for a member of its house.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    action: Action,
) -> Result<ArchiveView, Problem> {
    let event = parse_event_id(event_id)?;
    authorize(context, &caller, Task::Sale, event).await?;
    let entry = |action: &str, about: String| audit.entry(context, action, about);
    carry_out(context, event, action, entry).await
}

/// As [`change`], for a caller that is authorized. `audit_entry` gets the action and what it is about.
///
/// # Errors
/// As in [`request_archive`] and [`request_restore`].
pub async fn carry_out(
    context: &Context,
    event: EventId,
    action: Action,
    audit_entry: impl FnOnce(&str, String) -> AuditEntry,
) -> Result<ArchiveView, Problem> {
    let known = current(context, event).await?.event;
    let about = format!("{} {:?}", text::id(event.0), known.name());
    match action {
        Action::Archive => request_archive(context, event, audit_entry("event.archive", about)).await?,
        Action::Restore => request_restore(context, event, audit_entry("event.restore", about)).await?,
    };
    Ok(local(context, event).ok_or_else(unknown_event)?.view)
}

async fn authorize(context: &Context, caller: &Caller, task: Task, event: EventId) -> Result<Entry, Problem> {
    let entry = current(context, event).await?;
    let (rights, house) = (context.rights(caller), HouseId(entry.event.organizer()));
    if rights.may_at(task, event, house) {
        Ok(entry)
    } else {
        Err(rights.refusal(house))
    }
}

async fn current(context: &Context, event: EventId) -> Result<Entry, Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    local(context, event).ok_or_else(unknown_event)
}

fn local(context: &Context, event: EventId) -> Option<Entry> {
    read_catalogue(&*context.backend, |catalogue| {
        let archived = catalogue.archive().event(event);
        let view = ArchiveView {
            status: match catalogue.archive().status(event) {
                ArchiveStatus::Live => ArchiveState::Live,
                ArchiveStatus::Archiving => ArchiveState::Archiving,
                ArchiveStatus::Archived => ArchiveState::Archived,
                ArchiveStatus::Restoring => ArchiveState::Restoring,
            },
            archived_at: archived.map(|it| text::time(it.contents.archived_at)),
        };
        let event = match archived {
            Some(archived) => AnyEvent::Archived(archived.clone()),
            None => AnyEvent::Live(catalogue.event(event)?.clone()),
        };
        Some(Entry { event, view })
    })
}

/// A page of the caller's archived events, chosen as in [`own::list`](super::own::list).
pub async fn list(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    query: ArchivedQuery,
) -> Result<ArchivedList, Problem> {
    let filter = Filter::parse(ListQuery {
        after: query.after,
        limit: query.limit,
        search: query.search,
        order: Some("start".to_owned()),
        ..ListQuery::default()
    })?;
    // The last event of the page before may have been restored since.
    let after = filter.after.and_then(|event| {
        let known = context.any_event(event)?;
        Some(position(known.starts_at(), known.created_at(), event))
    });
    let (rights, reader) = (context.rights(&caller), context.clone());
    let page = move || {
        let mut events: Vec<Arc<ArchivedEvent>> = read_catalogue(&*reader.backend, |catalogue| {
            catalogue.archive().events().cloned().collect()
        });
        let key = |it: &ArchivedEvent| position(it.starts_at, it.created_at, it.event);
        events.retain(|it| {
            let house = HouseId(it.organizer);
            rights.may_at(Task::Figures, it.event, house)
                && !it.is_phase()
                && chosen.0.is_none_or(|chosen| chosen == house)
                && after.is_none_or(|after| key(it) > after)
                && filter.has_words([&it.name, &it.venue])
        });
        events.sort_unstable_by_key(|it| key(it));
        let has_more = events.len() > filter.limit;
        events.truncate(filter.limit);
        let last = events.last().filter(|_| has_more);
        ArchivedList {
            next: last.map(|it| text::id(it.event.0)),
            events: events.iter().map(|it| summary(it)).collect(),
        }
    };
    context.calculations.run(client, page).await
}

fn position(starts_at: Option<Timestamp>, created_at: Timestamp, event: EventId) -> (Reverse<Timestamp>, EventId) {
    (Reverse(starts_at.unwrap_or(created_at)), event)
}

fn summary(archived: &ArchivedEvent) -> ArchivedSummary {
    ArchivedSummary {
        event_id: text::id(archived.event.0),
        name: archived.name.clone(),
        venue: archived.venue.clone(),
        starts_at: archived.starts_at.map(text::time),
        time_zone: known(&archived.time_zone),
        cancelled: archived.sale == Sale::Cancelled,
        orders: archived.contents.orders,
        archived_at: text::time(archived.contents.archived_at),
    }
}
