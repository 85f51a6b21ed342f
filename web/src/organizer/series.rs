//! The same event on other dates: drafts, or events that are published at once.

use axum::response::Response;
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use serde_json::json;

use super::draft::Draft;
use super::event::EventPage;
use super::preview::is_about_content;
use super::times::from_field;
use super::typed::Typed;
use crate::shop::Shop;
use crate::shop::render::redirect;
use crate::shop::visitor::{Failure, Form, Visitor};

/// Dates of one request.
const DATES_MAX: usize = 60;
/// Empty fields for further dates.
const MORE_DATES: usize = 4;

/// Names of the fields for dates, with some empty ones.
pub fn fields(typed: &Typed) -> Vec<String> {
    let field = |at: usize| format!("date-{at}");
    let last = (0..DATES_MAX)
        .rev()
        .find(|at| !typed.text(&field(*at)).is_empty());
    let shown = last.map_or(0, |last| last + 1) + MORE_DATES;
    (0..shown.min(DATES_MAX)).map(field).collect()
}

/// Copies the event to every date of the form.
pub async fn copy(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    id: &str,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let page = EventPage::read(shop, visitor, id).await?;
    let o = page.o;
    let mut typed = Typed::of(form);
    let dates = read(&page, &mut typed, shop.now());
    let fields = fields(&typed);
    let fields: Vec<&str> = fields
        .iter()
        .map(String::as_str)
        .chain(["copy_opens"])
        .collect();
    if typed.faults() > 0 || form.get("action") == "more_dates" {
        return EventPage::refuse(shop, visitor, id, &fields, &typed).await;
    }
    let is_together = typed.get("copy_opens") == "same";
    let (mut drafts, mut published) = (Vec::new(), 0);
    for (field, starts_at) in dates {
        let mut request = json!({ "copy_of": id, "starts_at": text::time(starts_at) });
        if is_together {
            request["opens_at"] = json!(page.opens_at);
        }
        // A second click finds the same drafts and events.
        let key = format!("{} {} {is_together}", form.get("key"), starts_at.0);
        let created = shop.api.post(caller, "/api/v1/drafts", &key, &request);
        let draft = match created.await {
            Ok(view) => Draft::of(view),
            Err(refusal) if refusal.is("DRAFTS_MAX") => {
                typed.refuse(&field, o.too_many_drafts);
                return EventPage::refuse(shop, visitor, id, &fields, &typed).await;
            }
            Err(refusal) => return Err(refusal.into()),
        };
        if form.get("action") != "publish_copies" {
            drafts.push(draft);
            continue;
        }
        match draft.publish(shop, caller).await {
            Ok(_) => published += 1,
            // Its preview says why.
            Err(refusal) if is_about_content(&refusal) => drafts.push(draft),
            Err(refusal) => return Err(refusal.into()),
        }
    }
    Ok(redirect(&match (&*drafts, published) {
        ([draft], 0) => draft.path(""),
        _ => format!("/organizer?drafts={}&published={published}", drafts.len()),
    }))
}

/// The dates with their fields. What is wrong is noted at its field.
fn read(page: &EventPage, typed: &mut Typed, now: Timestamp) -> Vec<(String, Timestamp)> {
    let o = page.o;
    let zone = TimeZone::get(page.typed.get("zone")).unwrap_or(TimeZone::UTC);
    let mut dates: Vec<(String, Timestamp)> = Vec::new();
    for field in fields(typed) {
        let given = typed.text(&field);
        if given.is_empty() {
            continue;
        }
        match from_field(given, &zone) {
            None => typed.refuse(&field, o.no_time),
            Some(at) if at <= now => typed.refuse(&field, o.in_past),
            Some(at) if dates.iter().any(|(_, other)| *other == at) => {
                typed.refuse(&field, o.date_twice);
            }
            Some(at) => dates.push((field, at)),
        }
    }
    if dates.is_empty() && typed.get("action") != "more_dates" {
        typed.refuse("date-0", o.no_time);
    }
    dates
}
