//! Drafts: events that are not published yet.
//!
//! A draft contains the beginning of the request that creates an event. Only its house and operators see it.
//! [`publish`] turns it into an event, and [`series`] copies an event to many dates.

mod answers;
mod content;
mod further_dates;
pub mod publish;
pub mod series;

use std::sync::Arc;

use api_types::drafts::{DeleteQuery, DraftList, DraftView, NewDraft, SavedDraft};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, ChosenHouse, Rights, Task};
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections};
use catalogue::backend::SYSTEM;
use catalogue::{AuditEntry, CatalogueAcceptance, CatalogueCommand, DRAFT_BYTES_MAX, Draft, DraftId, text};
use ledger::EventId;
use people::HouseId;
use serde_json::Value;

use crate::events::create::event_of_key;
use crate::tax::house_tax;
use answers::{draft_summary, draft_view};

/// A draft, and the fields around it.
pub const REQUEST_BYTES_MAX: usize = DRAFT_BYTES_MAX + 1_024;

/// Begins a draft.
pub async fn create(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    key: Option<String>,
    request: NewDraft,
) -> Result<DraftView, Problem> {
    caller.require_all_events()?;
    let rights = context.rights(&caller);
    let (house, event) = new_draft_content(request, context, &rights, chosen).await?;
    store_new(context, audit, key, house, event).await
}

/// Stores the result of [`new_draft_content`].
async fn store_new(
    context: &Context,
    audit: AuditContext,
    key: Option<String>,
    house: HouseId,
    mut event: Value,
) -> Result<DraftView, Problem> {
    if let Some(tax) = house_tax(context, house).await? {
        content::default_tax(&mut event, &tax);
    }
    let id = match key {
        Some(key) => draft_of_key(house, &key),
        None => DraftId(context.random_id()),
    };
    let draft = Draft {
        organizer: house.0,
        revision: 1,
        changed_at: context.backend.now(),
        body: content::bytes(&event)?,
    };
    let entry = audit.entry(context, "draft.create", about(id, &event));
    let saved = save_draft(context, id, draft, entry).await;
    let view = saved.map_err(|problem| match problem.code() {
        Code::DRAFT_CHANGED => problem.restated(Code::IDEMPOTENCY_KEY_REUSED, "another draft was begun with this key"),
        _ => problem,
    })?;
    Ok(view)
}

/// The caller's drafts, the one that was changed last first.
pub async fn list(context: &Context, caller: Caller, chosen: ChosenHouse) -> Result<DraftList, Problem> {
    caller.require_all_events()?;
    catch_up_with_drafts(context).await?;
    let rights = context.rights(&caller);
    let is_chosen = |draft: &Draft| chosen.0.is_none_or(|house| house.0 == draft.organizer);
    let drafts = context.backend.drafts().into_iter();
    let own = drafts.filter(|(_, draft)| is_own(&rights, draft) && is_chosen(draft));
    let mut own: Vec<_> = own.collect();
    own.sort_by_key(|(id, draft)| (std::cmp::Reverse(draft.changed_at), *id));
    let drafts = own.iter().map(|(id, draft)| draft_summary(*id, draft));
    Ok(DraftList {
        drafts: drafts.collect(),
    })
}

/// A draft.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<DraftView, Problem> {
    let (id, draft) = own_draft(context, &caller, id).await?;
    draft_view(id, &draft)
}

/// Replaces a draft's content.
pub async fn save(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: SavedDraft,
) -> Result<DraftView, Problem> {
    if request.revision == 0 {
        return Err(Problem::field("revision", "at least 1"));
    }
    let (id, known) = own_draft(context, &caller, id).await?;
    content::check(&request.event)?;
    let body = content::bytes(&request.event)?;
    if request.revision == known.revision && known.body == body {
        return draft_view(id, &known);
    }
    let draft = Draft {
        organizer: known.organizer,
        revision: request.revision.saturating_add(1),
        changed_at: context.backend.now(),
        body,
    };
    let entry = audit.entry(context, "draft.change", about(id, &request.event));
    save_draft(context, id, draft, entry).await
}

/// Deletes a draft.
pub async fn delete(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    query: DeleteQuery,
) -> Result<(), Problem> {
    let (draft, known) = own_draft(context, &caller, id).await?;
    let entry = audit.entry(context, "draft.delete", text::id(draft.0));
    let revision = query.revision.unwrap_or(known.revision);
    let command = CatalogueCommand::DeleteDraft { draft, revision };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    Ok(())
}

/// The content of a new draft, and the house to which it belongs.
async fn new_draft_content(
    draft: NewDraft,
    context: &Context,
    rights: &Rights,
    chosen: ChosenHouse,
) -> Result<(HouseId, Value), Problem> {
    let Some(copied) = draft.copy_of else {
        for (field, given) in [("starts_at", &draft.starts_at), ("opens_at", &draft.opens_at)] {
            if given.is_some() {
                return Err(Problem::field(field, "belongs to copy_of"));
            }
        }
        let event = draft.event.unwrap_or_else(|| Value::Object(Default::default()));
        content::check(&event)?;
        return Ok((rights.house(chosen, Task::Sale)?, event));
    };
    if draft.event.is_some() {
        return Err(Problem::field("event", "either event or copy_of"));
    }
    let unknown = || Problem::field("copy_of", "no such event");
    let event: EventId = text::parse_event(&copied).ok_or_else(unknown)?;
    let archive = context.for_event(event).await?;
    let context = archive.as_ref().unwrap_or(context);
    let record = context.event_to_change(event).await.map_err(|_| unknown())?;
    rights.require_in(Task::Sale, HouseId(record.organizer))?;
    let time = |field: &str, given: &str| {
        let invalid = || Problem::field(field, "an RFC 3339 time since 1970");
        text::parse_time(given).ok_or_else(invalid)
    };
    let starts_at = time("starts_at", draft.starts_at.as_deref().unwrap_or_default())?;
    let opens_at = draft.opens_at.as_deref();
    let opens_at = opens_at.map(|given| time("opens_at", given)).transpose()?;
    let copy = content::copy(context, &record, starts_at, opens_at)?;
    Ok((HouseId(record.organizer), copy))
}

/// Drafts are read from the local replica, after it has everything that other nodes have acknowledged.
async fn catch_up_with_drafts(context: &Context) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(())
}

/// # Errors
/// `DRAFT_UNKNOWN`, also for a draft that the caller may not access.
async fn own_draft(context: &Context, caller: &Caller, id: &str) -> Result<(DraftId, Arc<Draft>), Problem> {
    caller.require_all_events()?;
    let unknown = || Problem::new(Code::DRAFT_UNKNOWN, "it may have been published or deleted");
    let id = text::parse_id(id).map(DraftId).ok_or_else(unknown)?;
    catch_up_with_drafts(context).await?;
    let draft = catalogue::backend::read_catalogue(&*context.backend, |it| it.drafts().get(&id).cloned());
    let rights = context.rights(caller);
    let draft = draft.filter(|draft| is_own(&rights, draft));
    draft.map(|draft| (id, draft)).ok_or_else(unknown)
}

async fn save_draft(context: &Context, id: DraftId, draft: Draft, entry: AuditEntry) -> Result<DraftView, Problem> {
    let command = CatalogueCommand::SaveDraft {
        draft: id,
        content: Box::new(draft.clone()),
    };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    match committed.await?.outcome.map_err(rejections::catalogue)? {
        CatalogueAcceptance::DraftSaved { .. } => draft_view(id, &draft),
        _ => Err(rejections::unexpected_acceptance()),
    }
}

/// The id of the draft that a house creates with this `Idempotency-Key`.
fn draft_of_key(house: HouseId, key: &str) -> DraftId {
    DraftId(id_of_key("usher draft 1", house.0, key))
}

/// The ids of the draft that a house creates with this `Idempotency-Key`, and of the event that it becomes.
pub fn ids_of_key(house: u128, key: &str) -> (DraftId, EventId) {
    let draft = draft_of_key(HouseId(house), key);
    (draft, event_of_key(house, &publish::publish_key(draft)))
}

fn is_own(rights: &Rights, draft: &Draft) -> bool {
    rights.may_in(Task::Sale, HouseId(draft.organizer))
}

/// The description of a draft in the audit log: its id, and its name if it has one.
fn about(id: DraftId, event: &Value) -> String {
    match event["name"].as_str() {
        Some(name) => format!("{} {name:?}", text::id(id.0)),
        None => text::id(id.0),
    }
}
