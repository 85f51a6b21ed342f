//! The same event on other dates: drafts, or events that are published at once.

use api_types::batches::{DATES_MAX, ItemStatus, SeriesRequest};
use api_types::client::calls;
use api_types::events::{EventSummary, EventView, SaleState};
use api_types::problem::{Code, FieldCause};
use catalogue::text;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use web::shop::{Form, PageResult, Refusal, Shop, Visitor, redirect};

use super::causes::is_about_content;
use super::form_state::FormState;
use super::production::ProductionPage;
use super::times::{from_field, to_field};

/// Empty fields for further dates.
const MORE_DATES: usize = 4;

/// Names of the fields for dates, with some empty ones.
pub fn fields(input: &FormState) -> Vec<String> {
    let field = |at: usize| format!("date-{at}");
    let last = (0..DATES_MAX).rev().find(|at| !input.text(&field(*at)).is_empty());
    let shown = last.map_or(0, |last| last + 1) + MORE_DATES;
    (0..shown.min(DATES_MAX)).map(field).collect()
}

/// `nights` are those of the event's tour.
pub fn empty_form(shop: &Shop, event: &EventView, nights: &[&EventSummary]) -> FormState {
    let starts_at = event.about.starts_at.as_deref().and_then(text::parse_time);
    let has_begun = starts_at.is_some_and(|at| at <= shop.now());
    let mut input = FormState::default();
    input.set("key", shop.new_key());
    // A single event with a sale phase is a tour too. Neither its copy nor that of a past tour should share the
    // purchase limit.
    let is_upcoming = |night: &&EventSummary| {
        night.starts_at.as_deref().and_then(text::parse_time) > Some(shop.now()) && night.sale() != SaleState::Cancelled
    };
    if nights.len() > 1 && nights.iter().any(is_upcoming) {
        input.set("night", "1");
    }
    // A series is sold together, and an earlier year's event is not.
    input.set("copy_opens", if has_begun { "" } else { "same" });
    input
}

/// When the event's sale opens, or now if it was opened before its time.
fn opening(event: &EventView, now: Timestamp) -> String {
    match event.sale() {
        SaleState::Open if text::parse_time(&event.opens_at) > Some(now) => text::time(now),
        _ => event.opens_at.clone(),
    }
}

/// Copies the event to every date of the form.
pub async fn copy(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let caller = visitor.person()?;
    let page = ProductionPage::read(visitor, id).await?;
    let o = page.o;
    let mut input = FormState::of(form);
    let dates = read(&page, &mut input, visitor.shop.now());
    if input.faults() > 0 || form.get("action") == "more_dates" {
        return Ok(page.with_form(input));
    }
    if !input.is("weekdays", "change") && changes_weekdays(&page.event, &dates) {
        input.set("weekdays", "change");
        return Ok(page.with_form(input));
    }
    let (mut drafts, mut published, mut refused) = (Vec::new(), 0, 0);
    let mut left = &dates[..];
    // The API leaves the dates for which it has no time. It always attempts the first one.
    while !left.is_empty() {
        let request = SeriesRequest {
            dates: left.iter().map(|(_, at)| text::time(*at)).collect(),
            opens_at: (input.get("copy_opens") == "same").then(|| opening(&page.event, visitor.shop.now())),
            night_of: input.is("night", "1").then(|| id.to_owned()),
            publish: form.get("action") == "publish_copies",
            // A second click finds the same drafts and events, also with more dates or the other button.
            batch_key: Some(form.get("key").to_owned()).filter(|key| !key.is_empty()),
        };
        let answer = caller.send(calls::series_create(id, &request));
        for (date, (field, _)) in answer.await?.dates.into_iter().zip(left) {
            match (date.refusal.map(Refusal::from), date.draft_id) {
                (None, _) if date.status == ItemStatus::Unfinished => break,
                (None, None) => published += 1,
                (None, Some(draft)) => drafts.push(draft),
                // Its preview says why it is not published.
                (Some(refusal), Some(draft)) if is_about_content(&refusal) => drafts.push(draft),
                (Some(refusal), None) if refusal.cause() == Some(FieldCause::DateExists) => {
                    input.refuse(field, o.date_exists);
                    refused += 1;
                }
                (Some(refusal), _) if refusal.is(Code::DRAFTS_MAX) => {
                    input.refuse(field, o.too_many_drafts);
                    return Ok(page.with_form(input));
                }
                (Some(refusal), _) => return Err(refusal.into()),
            }
        }
        left = &dates[drafts.len() + published + refused..];
    }
    if refused > 0 {
        // Its list has the other dates now. Sending the form again does not add them twice.
        return Ok(ProductionPage::read(visitor, id).await?.with_form(input));
    }
    Ok(redirect(&match (&*drafts, published) {
        ([draft], 0) => format!("/organizer/drafts/{draft}"),
        ([], _) if input.is("night", "1") => super::phases::path(id),
        _ => format!("/organizer?drafts={}&published={published}", drafts.len()),
    }))
}

/// Whether the days of a copy fall on other weekdays than the event's. Their names can then be wrong.
fn changes_weekdays(event: &EventView, dates: &[(String, Timestamp)]) -> bool {
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let weekday = |at: &str| {
        let local = to_field(Some(at), zone).parse::<DateTime>();
        local.ok().map(DateTime::weekday)
    };
    event.days.first().is_some_and(|first| {
        let own = weekday(&first.starts_at);
        dates.iter().any(|(_, at)| weekday(&text::time(*at)) != own)
    })
}

/// The dates with their fields. Errors are noted at their fields.
fn read(page: &ProductionPage, input: &mut FormState, now: Timestamp) -> Vec<(String, Timestamp)> {
    let o = page.o;
    let zone = page.event.about.time_zone.as_deref().unwrap_or_default();
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let mut dates: Vec<(String, Timestamp)> = Vec::new();
    for field in fields(input) {
        let given = input.text(&field);
        if given.is_empty() {
            continue;
        }
        match from_field(given, &zone) {
            None => input.refuse(&field, o.no_time),
            Some(at) if at <= now => input.refuse(&field, o.in_past),
            Some(at) if dates.iter().any(|(_, other)| *other == at) => {
                input.refuse(&field, o.date_twice);
            }
            Some(at) => dates.push((field, at)),
        }
    }
    if dates.is_empty() && input.get("action") != "more_dates" {
        input.refuse("date-0", o.no_time);
    }
    dates
}
