//! Series of dates: copies of an event, as drafts or published. They join its production.
//!
//! The id of each draft is derived from the series' key and the date, and the id of its event from the draft's. A
//! repeated request therefore creates nothing twice.

use api_types::batches::{DATES_MAX, DateResult, SeriesAnswer, SeriesRequest};
use api_types::drafts::{NewDraft, PublishRequest};
use api_types::problem::Problem;
use base::Context;
use base::auth::{AuditContext, ChosenHouse, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use catalogue::{DraftId, EventDetails, EventRecord, text};
use ledger::{EventId, Timestamp};

use super::publish::publish;
use super::{catch_up_with_drafts, ids_of_key, new_draft_content, store_new};
use crate::batch::{TimeBudget, check_key, check_length};
use crate::events::production::check_date;

/// Copies an event to other dates. `key` is the request's `Idempotency-Key`.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    key: Option<String>,
    request: SeriesRequest,
) -> Result<SeriesAnswer, Problem> {
    caller.require_all_events()?;
    catch_up_with_drafts(context).await?;
    let original = context.event(parse_event_id(event_id)?)?;
    let house = people::HouseId(original.organizer);
    context.rights(&caller).require_in(Task::Sale, house)?;
    // The original may be archived, and its copies are live.
    let context = &context.live();
    let dates = validate(&request)?;
    let key = request.batch_key.or(key);
    let series = Series {
        context,
        caller,
        audit,
        original: &original,
        key: key.unwrap_or_else(|| text::id(context.random_id())),
        opens_at: request.opens_at,
        night_of: request.night_of,
        is_published: request.publish,
    };
    let (budget, mut results) = (TimeBudget::start(), Vec::with_capacity(dates.len()));
    for starts_at in dates {
        let mut draft_id = None;
        let result = budget.attempt(series.copy(starts_at, &mut draft_id)).await;
        results.push(DateResult {
            starts_at: text::time(starts_at),
            status: result.status,
            draft_id,
            event_id: result.value.flatten(),
            refusal: result.refusal,
        });
    }
    Ok(SeriesAnswer { dates: results })
}

/// Returns the dates.
fn validate(request: &SeriesRequest) -> Result<Vec<Timestamp>, Problem> {
    let invalid_time = |field: &str| Problem::field(field, "an RFC 3339 time since 1970");
    check_length("dates", request.dates.len(), DATES_MAX)?;
    let mut dates = Vec::with_capacity(request.dates.len());
    for (number, date) in request.dates.iter().enumerate() {
        let field = format!("dates[{number}]");
        let date = text::parse_time(date).ok_or_else(|| invalid_time(&field))?;
        if dates.contains(&date) {
            return Err(Problem::field(field, "this date is listed twice"));
        }
        dates.push(date);
    }
    if let Some(opens_at) = &request.opens_at {
        text::parse_time(opens_at).ok_or_else(|| invalid_time("opens_at"))?;
    }
    if let Some(night) = &request.night_of {
        text::parse_event(night).ok_or_else(|| Problem::field("night_of", "the id of an event"))?;
    }
    check_key(request.batch_key.as_deref())?;
    Ok(dates)
}

struct Series<'a> {
    context: &'a Context,
    caller: Caller,
    audit: AuditContext,
    original: &'a EventRecord,
    key: String,
    opens_at: Option<String>,
    night_of: Option<String>,
    is_published: bool,
}

impl Series<'_> {
    /// Returns the id of the event if the date is published. `draft_id` names the draft while it exists, also after a
    /// refusal.
    async fn copy(&self, starts_at: Timestamp, draft_id: &mut Option<String>) -> Result<Option<String>, Problem> {
        let (context, original) = (self.context, text::id(self.original.plan.event.0));
        let opens_together = self.opens_at.is_some();
        let mut key = format!("{original} {} {} {opens_together}", self.key, starts_at.0);
        key.extend(self.night_of.as_deref());
        if self.is_published {
            if let Some(event) = self.published_before(&key) {
                return Ok(Some(event));
            }
            // Before the draft is stored, so that none is left over.
            let details = EventDetails {
                starts_at: Some(starts_at),
                production: Some(self.original.production()),
                ..self.original.details.clone()
            };
            check_date(context, self.ids(&key).1, &self.original.venue, &details)?;
        }
        let copy = NewDraft {
            event: None,
            copy_of: Some(original.clone()),
            starts_at: Some(text::time(starts_at)),
            opens_at: self.opens_at.clone(),
        };
        let (caller, audit) = (self.caller, self.audit.clone());
        let rights = context.rights(&caller);
        let (house, mut event) = new_draft_content(copy, context, &rights, ChosenHouse(None)).await?;
        event["date_of"] = original.into();
        if let Some(night) = self.night_of.as_deref() {
            event["night_of"] = night.into();
        }
        let draft = store_new(context, audit, Some(key), house, event).await?;
        *draft_id = Some(draft.draft_id.clone());
        if !self.is_published {
            return Ok(None);
        }
        let request = PublishRequest {
            revision: draft.revision,
        };
        let event = publish(context, caller, self.audit.clone(), &draft.draft_id, request).await?;
        *draft_id = None;
        Ok(Some(event.event_id))
    }

    fn ids(&self, key: &str) -> (DraftId, EventId) {
        ids_of_key(self.original.organizer, key)
    }

    /// The event of a date that an earlier request has finished. The original may have changed since, so it is not
    /// copied again.
    fn published_before(&self, key: &str) -> Option<String> {
        let (backend, (draft, event)) = (&self.context.backend, self.ids(key));
        let is_finished = self.context.any_event(event).is_some() && !backend.drafts().contains_key(&draft);
        is_finished.then(|| text::id(event.0))
    }
}
