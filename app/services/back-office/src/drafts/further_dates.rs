//! Publication of a draft's further dates: copies of its event, in one production or as nights of one tour.
//!
//! [`check`] runs before any event exists, so a draft with a fault publishes nothing. The id of each date is derived
//! from the draft's, and the draft is deleted last. After an interruption, publishing it again therefore adds only the
//! missing dates.

use api_types::batches::{DATES_MAX, ItemRefusal};
use api_types::drafts::{FurtherDate, FurtherDates};
use api_types::events::CreateRequest;
use api_types::problem::{Code, FieldCause, Problem};
use base::Context;
use base::auth::{AuditContext, ChosenHouse};
use base::identity::Caller;
use base::input::at_most;
use catalogue::{EventRecord, text};
use ledger::Timestamp;
use people::HouseId;
use serde::Deserialize;

use crate::batch::TimeBudget;
use crate::events::copy::{request_like, sell_areas_together};
use crate::events::create::{create, event_of_key};
use crate::events::request::{ADMIT_PER_MINUTE_MAX, NAME_CHARS_MAX, require_printable};

/// The publication of one draft.
pub(super) struct Publication<'a> {
    pub context: &'a Context,
    pub caller: &'a Caller,
    pub audit: &'a AuditContext,
    pub house: HouseId,
    /// The draft's `publish_key`.
    pub key: &'a str,
}

fn start_of(at: usize, date: &FurtherDate) -> Result<Timestamp, Problem> {
    let field = format!("further_dates.dates[{at}].starts_at");
    let invalid = || Problem::field(field, "an RFC 3339 time since 1970");
    text::parse_time(&date.starts_at).ok_or_else(invalid)
}

/// # Errors
/// The first fault for which a further date would be refused although the `first` one is valid.
pub(super) async fn check(
    publication: &Publication<'_>,
    first: &CreateRequest,
    further: &FurtherDates,
) -> Result<(), Problem> {
    at_most("further_dates.dates", further.dates.len(), DATES_MAX)?;
    let about = first.about.as_ref();
    let first_start = about.and_then(|it| text::parse_time(it.starts_at.as_deref()?));
    let mut starts = Vec::new();
    for (at, date) in further.dates.iter().enumerate() {
        let field = |name: &str| format!("further_dates.dates[{at}].{name}");
        let start = start_of(at, date)?;
        if first_start.is_none_or(|first| start <= first) || starts.contains(&start) {
            let detail = "after about.starts_at, and different from the other dates";
            return Err(Problem::field(field("starts_at"), detail));
        }
        starts.push(start);
        if let Some(venue) = &date.venue {
            require_printable(&field("venue"), venue, NAME_CHARS_MAX)?;
        }
    }
    check_admission_rate(publication, first, further.dates.len() as u32 + 1).await
}

/// The waiting rooms of all dates open together, so they share what the payment account accepts.
async fn check_admission_rate(publication: &Publication<'_>, first: &CreateRequest, dates: u32) -> Result<(), Problem> {
    let Publication { context, key, .. } = *publication;
    let mut together = first.clone();
    // After an interruption, the published dates would count twice.
    let has_begun = context.any_event(event_of_key(publication.house.0, key)).is_some();
    let Some(queue) = together.queue.as_mut().filter(|_| !has_begun) else {
        return Ok(());
    };
    queue.admit_per_minute = (queue.admit_per_minute.saturating_mul(dates)).min(ADMIT_PER_MINUTE_MAX);
    let Err(problem) = publication.create(key, together, true).await else {
        return Ok(());
    };
    Err(match ItemRefusal::of(&problem).cause.map(FieldCause::deserialize) {
        Some(Ok(FieldCause::AdmissionRateTooHigh { max, served })) => {
            let max = max / u64::from(dates);
            let cause = FieldCause::AdmissionRateTooHigh { max, served };
            Problem::invalid("queue.admit_per_minute", cause)
        }
        _ => problem,
    })
}

/// Creates the dates that do not exist yet. The draft's own event exists.
pub(super) async fn publish(publication: &Publication<'_>, further: &FurtherDates) -> Result<(), Problem> {
    let Publication { context, key, .. } = *publication;
    let (house, budget) = (publication.house.0, TimeBudget::start());
    let first = context.event(event_of_key(house, key))?;
    for (at, date) in further.dates.iter().enumerate() {
        let start = start_of(at, date)?;
        let key = format!("{key} {}", start.0);
        if context.any_event(event_of_key(house, &key)).is_some() {
            continue;
        }
        if budget.is_over() {
            let detail = "some dates are not published yet; repeat the request";
            return Err(Problem::new(Code::OUTCOME_UNKNOWN, detail));
        }
        let mut request = copy(context, &first, start, date.venue.as_deref())?;
        request.night_of = request.date_of.clone().filter(|_| further.as_tour);
        publication.create(&key, request, false).await?;
    }
    Ok(())
}

/// Another date of `first`. Their sales open together, and their price tiers end together.
fn copy(
    context: &Context,
    first: &EventRecord,
    start: Timestamp,
    venue: Option<&str>,
) -> Result<CreateRequest, Problem> {
    let mut request = request_like(context, first, start)?;
    request.date_of = Some(text::id(first.plan.event.0));
    request.opens_at = text::time(first.plan.rules.opens_at);
    sell_areas_together(&mut request, first, start);
    if let Some(venue) = venue.filter(|it| *it != first.venue) {
        request.venue = venue.to_owned();
        if let Some(about) = &mut request.about {
            (about.town, about.address) = (None, None);
        }
    }
    Ok(request)
}

impl Publication<'_> {
    async fn create(&self, key: &str, request: CreateRequest, is_dry_run: bool) -> Result<(), Problem> {
        let house = ChosenHouse(Some(self.house));
        let (context, caller, audit) = (self.context, self.caller, self.audit);
        let created = create(context, caller, house, audit, Some(key), request, is_dry_run);
        Box::pin(created).await.map(drop)
    }
}
