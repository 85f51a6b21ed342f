//! `/api/v1/drafts`: events that are not published yet.
//!
//! A draft contains the beginning of the request that creates an event. To publish it, that request is sent to
//! `POST /api/v1/events` with the draft's `publish_key`, so that a repetition creates no second event. Nobody but the organizer
//! and operators sees a draft.

mod answers;
mod content;

use std::sync::Arc;

use axum::extract::State;
use catalogue::backend::SYSTEM;
use catalogue::text;
use catalogue::{AuditEntry, CatalogueCommand, CatalogueReceipt, DRAFT_BYTES_MAX, Draft, DraftId};
use http::StatusCode;
use ledger::EventId;
use people::HouseId;
use serde::Deserialize;
use serde_json::Value;
use utoipa::ToSchema;

pub use self::answers::{DraftList, DraftSummary, DraftView};
use crate::auth::{AuditContext, Caller, ChosenHouse, Rights, Task};
use crate::extract::{IdempotencyKey, Json, PathText, Query, id_of_key};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

/// A draft, and the fields around it.
const REQUEST_BYTES_MAX: usize = DRAFT_BYTES_MAX + 1_024;

/// An empty request begins an empty draft.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDraft {
    /// Fields of `POST /api/v1/events`. All of them may be absent.
    #[schema(value_type = Option<Object>)]
    event: Option<Value>,
    /// Id of one of the caller's events, of which the draft is a copy. In the place of `event`.
    copy_of: Option<String>,
    /// With `copy_of`: when the new event begins, RFC 3339. All other times keep their distance to it.
    #[schema(format = "date-time")]
    starts_at: Option<String>,
    /// With `copy_of`: when its sale opens, RFC 3339. By default as long before the beginning as that of the copied event.
    #[schema(format = "date-time")]
    opens_at: Option<String>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SavedDraft {
    /// The revision that was read and is replaced.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    revision: u64,
    /// Fields of `POST /api/v1/events`, in the place of all earlier ones.
    #[schema(value_type = Object)]
    event: Value,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteQuery {
    revision: Option<u64>,
}

/// Begins a draft.
#[utoipa::path(post, path = "/api/v1/drafts", tag = "drafts", request_body = NewDraft,
    params(("Usher-House" = Option<String>, Header, description = "the house of the draft; by default the caller's first one. Copies belong to that of their event")),
    responses((status = 201, body = DraftView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<NewDraft, REQUEST_BYTES_MAX>,
) -> Result<(StatusCode, axum::Json<DraftView>), Problem> {
    caller.require_all_events()?;
    let rights = state.rights(&caller);
    let (house, event) = request.content(&state, &rights, chosen).await?;
    let id = DraftId(match key {
        Some(key) => id_of_key("usher draft 1", house.0, &key),
        None => state.random_id(),
    });
    let draft = Draft {
        organizer: house.0,
        revision: 1,
        changed_at: state.backend.now(),
        body: content::bytes(&event)?,
    };
    let entry = audit.entry(&state, "draft.create", about(id, &event));
    let saved = state.save_draft(id, draft, entry).await;
    let view = saved.map_err(|problem| match problem.code() {
        Code::DRAFT_CHANGED => problem.restated(
            Code::IDEMPOTENCY_KEY_REUSED,
            "another draft was begun with this key",
        ),
        _ => problem,
    })?;
    Ok((StatusCode::CREATED, axum::Json(view)))
}

/// The caller's drafts, the one that was changed last first.
#[utoipa::path(get, path = "/api/v1/drafts", tag = "drafts",
    params(("Usher-House" = Option<String>, Header, description = "only drafts of this house")),
    responses((status = 200, body = DraftList), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<axum::Json<DraftList>, Problem> {
    caller.require_all_events()?;
    state.catch_up_with_drafts().await?;
    let rights = state.rights(&caller);
    let is_chosen = |draft: &Draft| chosen.0.is_none_or(|house| house.0 == draft.organizer);
    let drafts = state.backend.drafts().into_iter();
    let own = drafts.filter(|(_, draft)| is_own(&rights, draft) && is_chosen(draft));
    let mut own: Vec<_> = own.collect();
    own.sort_by_key(|(id, draft)| (std::cmp::Reverse(draft.changed_at), *id));
    let drafts = own.iter().map(|(id, draft)| DraftSummary::of(*id, draft));
    Ok(axum::Json(DraftList {
        drafts: drafts.collect(),
    }))
}

/// A draft.
#[utoipa::path(get, path = "/api/v1/drafts/{id}", tag = "drafts", params(("id" = String, Path)),
    responses((status = 200, body = DraftView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<DraftView>, Problem> {
    let (id, draft) = state.own_draft(&caller, &id).await?;
    DraftView::of(id, &draft).map(axum::Json)
}

/// Replaces a draft's content. Refused if somebody else has saved it since it was read.
#[utoipa::path(patch, path = "/api/v1/drafts/{id}", tag = "drafts", params(("id" = String, Path)), request_body = SavedDraft,
    responses((status = 200, body = DraftView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn save(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<SavedDraft, REQUEST_BYTES_MAX>,
) -> Result<axum::Json<DraftView>, Problem> {
    if request.revision == 0 {
        return Err(Problem::field("revision", "at least 1"));
    }
    let (id, known) = state.own_draft(&caller, &id).await?;
    content::check(&request.event)?;
    let body = content::bytes(&request.event)?;
    if request.revision == known.revision && known.body == body {
        return DraftView::of(id, &known).map(axum::Json);
    }
    let draft = Draft {
        organizer: known.organizer,
        revision: request.revision.saturating_add(1),
        changed_at: state.backend.now(),
        body,
    };
    let entry = audit.entry(&state, "draft.change", about(id, &request.event));
    state.save_draft(id, draft, entry).await.map(axum::Json)
}

/// Deletes a draft.
#[utoipa::path(delete, path = "/api/v1/drafts/{id}", tag = "drafts",
    params(("id" = String, Path),
        ("revision" = Option<u64>, Query, minimum = 1, maximum = 9007199254740991i64, description = "deletes no later one")),
    responses((status = 204, description = "The draft is deleted"), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Query(query): Query<DeleteQuery>,
) -> Result<StatusCode, Problem> {
    let (draft, known) = state.own_draft(&caller, &id).await?;
    let entry = audit.entry(&state, "draft.delete", text::id(draft.0));
    let revision = query.revision.unwrap_or(known.revision);
    let command = CatalogueCommand::DeleteDraft { draft, revision };
    let deadline = state.config.limits.deadline;
    let committed = state.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    Ok(StatusCode::NO_CONTENT)
}

impl NewDraft {
    /// What the draft contains, and the house to which it belongs.
    async fn content(
        self,
        state: &AppState,
        rights: &Rights,
        chosen: ChosenHouse,
    ) -> Result<(HouseId, Value), Problem> {
        let Some(copied) = self.copy_of else {
            for (field, given) in [("starts_at", &self.starts_at), ("opens_at", &self.opens_at)] {
                if given.is_some() {
                    return Err(Problem::field(field, "belongs to copy_of"));
                }
            }
            let event = self
                .event
                .unwrap_or_else(|| Value::Object(Default::default()));
            content::check(&event)?;
            return Ok((rights.house(chosen, Task::Sale)?, event));
        };
        if self.event.is_some() {
            return Err(Problem::field("event", "either event or copy_of"));
        }
        let unknown = || Problem::field("copy_of", "no such event");
        let event: EventId = text::parse_event(&copied).ok_or_else(unknown)?;
        let record = state.event_to_change(event).await.map_err(|_| unknown())?;
        rights.require(Task::Sale, &record)?;
        let time = |field: &str, given: &str| {
            let invalid = || Problem::field(field, "an RFC 3339 time since 1970");
            text::parse_time(given).ok_or_else(invalid)
        };
        let starts_at = time("starts_at", self.starts_at.as_deref().unwrap_or_default())?;
        let opens_at = self.opens_at.as_deref();
        let opens_at = opens_at.map(|given| time("opens_at", given)).transpose()?;
        let copy = content::copy(state, &record, starts_at, opens_at)?;
        Ok((HouseId(record.organizer), copy))
    }
}

impl AppState {
    /// Drafts are read from the local replica, after it has everything that other nodes have acknowledged.
    async fn catch_up_with_drafts(&self) -> Result<(), Problem> {
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        Ok(())
    }

    /// # Errors
    /// `DRAFT_UNKNOWN`, also for a draft of somebody else.
    async fn own_draft(&self, caller: &Caller, id: &str) -> Result<(DraftId, Arc<Draft>), Problem> {
        caller.require_all_events()?;
        let unknown = || Problem::new(Code::DRAFT_UNKNOWN, "it may have been published or deleted");
        let id = text::parse_id(id).map(DraftId).ok_or_else(unknown)?;
        self.catch_up_with_drafts().await?;
        let (drafts, rights) = (self.backend.drafts(), self.rights(caller));
        let draft = drafts.get(&id).filter(|draft| is_own(&rights, draft));
        draft.map(|draft| (id, draft.clone())).ok_or_else(unknown)
    }

    async fn save_draft(
        &self,
        id: DraftId,
        draft: Draft,
        entry: AuditEntry,
    ) -> Result<DraftView, Problem> {
        let command = CatalogueCommand::SaveDraft {
            draft: id,
            content: Box::new(draft.clone()),
        };
        let deadline = self.config.limits.deadline;
        let committed = self.backend.propose_catalogue(entry, command, deadline);
        match committed.await?.outcome.map_err(rejections::catalogue)? {
            CatalogueReceipt::DraftSaved { .. } => DraftView::of(id, &draft),
            _ => Err(rejections::unexpected_receipt()),
        }
    }
}

fn is_own(rights: &Rights, draft: &Draft) -> bool {
    rights.may_in(Task::Sale, HouseId(draft.organizer))
}

/// What the audit log says about a draft: its id, and its name if it has one.
fn about(id: DraftId, event: &Value) -> String {
    match event["name"].as_str() {
        Some(name) => format!("{} {name:?}", text::id(id.0)),
        None => text::id(id.0),
    }
}
