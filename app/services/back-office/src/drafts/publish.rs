//! Publication of a draft: creates its event and its further dates, then deletes it.
//!
//! The event's id is derived from the draft's house and id. So a draft becomes at most one event, and a repeated
//! request finds that event after the draft is gone.

use api_types::drafts::{DeleteQuery, PublishRequest};
use api_types::events::CreatedAnswer;
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{CatalogueRejection, DraftId, text};
use people::HouseId;

use super::further_dates::{self, Publication};
use super::{content, own_draft};
use crate::events::create::{Creation, create, created_answer, event_of_key};

/// The `Idempotency-Key` from which the id of a draft's event is derived. It never changes.
pub(super) fn publish_key(draft: DraftId) -> String {
    format!("draft {}", text::id(draft.0))
}

/// # Errors
/// `DRAFT_CHANGED` for another revision, and the refusals of [`create`]. `IDEMPOTENCY_KEY_REUSED` if the draft was
/// published before with other content, or its event was deleted.
pub async fn publish(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    PublishRequest { revision }: PublishRequest,
) -> Result<CreatedAnswer, Problem> {
    if revision == 0 {
        return Err(Problem::field("revision", "at least 1"));
    }
    let (draft_id, draft) = match own_draft(context, &caller, id).await {
        Err(problem) if problem.code() == Code::DRAFT_UNKNOWN => {
            return published_before(context, &caller, id).await?.ok_or(problem);
        }
        found => found?,
    };
    if draft.revision != revision {
        let revision = draft.revision;
        return Err(rejections::catalogue(CatalogueRejection::DraftConflict { revision }));
    }
    // The request is well formed even if the draft lacks a field.
    let parsed = content::parse(&draft.body);
    let (event, further) = parsed.map_err(|problem| problem.coded(Code::FIELD_INVALID))?;
    let (house, key) = (HouseId(draft.organizer), publish_key(draft_id));
    let publication = Publication {
        context,
        caller: &caller,
        audit: &audit,
        house,
        key: &key,
    };
    if let Some(further) = &further {
        further_dates::check(&publication, &event, further).await?;
    }
    let house = ChosenHouse(Some(house));
    let created = create(context, &caller, house, &audit, Some(&key), event, false);
    let Creation::Created(created) = created.await? else {
        return Err(rejections::unexpected_acceptance());
    };
    if let Some(further) = &further {
        further_dates::publish(&publication, further).await?;
    }
    let revision = Some(revision);
    match super::delete(context, caller, audit, id, DeleteQuery { revision }).await {
        // A draft that was saved meanwhile stays, and a concurrent request may have deleted it.
        Err(problem) if ![Code::DRAFT_CHANGED, Code::DRAFT_UNKNOWN].contains(&problem.code()) => Err(problem),
        Ok(()) | Err(_) => Ok(created),
    }
}

/// The event of a draft that is gone. Its house is no longer known, and operators have none, so the caller's events are
/// searched.
async fn published_before(context: &Context, caller: &Caller, id: &str) -> Result<Option<CreatedAnswer>, Problem> {
    let Some(key) = text::parse_id(id).map(DraftId).map(publish_key) else {
        return Ok(None);
    };
    let rights = context.rights(caller);
    let own = context.any_events(rights.event_filter(Task::Sale, ChosenHouse(None)));
    match own.into_iter().find(|it| event_of_key(it.organizer(), &key) == it.id()) {
        Some(event) => Ok(Some(created_answer(&*context.whole_record(&event).await?))),
        None => Ok(None),
    }
}
