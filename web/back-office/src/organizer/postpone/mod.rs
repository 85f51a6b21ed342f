//! `/organizer/events/{id}/postpone`: a new date for an event, with a preview of each time that moves.
//!
//! The form returns the times that it has shown. The API refuses a postponement with another result, and the page then
//! shows the new preview.

mod preview;

use api_types::client::calls;
use api_types::events::{ChangeQuery, EventView, PostponeRequest, REASON_CHARS_MAX, SaleState};
use api_types::problem::{Code, FieldCause};
use askama::Template;
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::fill;
use web::shop::{
    Failure, Form, Frame, Id, PageResult, Refusal, Visitor, form_status, private_html, private_html_with, redirect,
};

use self::preview::Preview;
use super::event::require_own;
use super::form_state::FormState;
use super::times::{from_field, to_field};
use crate::texts::{NavigationTexts, OrganizerTexts, PostponeTexts};

const MINUTE_MS: u64 = 60_000;

#[derive(Template)]
#[template(path = "organizer/postpone.html")]
struct PostponePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    p: &'static PostponeTexts,
    title: &'static str,
    event: EventView,
    /// The start of the event or of its first day; `None` if the event cannot be postponed.
    start: Option<Timestamp>,
    input: FormState,
    preview: Option<Preview>,
    /// The reason why the event was not postponed; empty without one.
    message: &'static str,
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    Ok(private_html(&PostponePage::read(visitor, &id).await?))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let mut page = PostponePage::read(visitor, &id).await?;
    page.input = FormState::of(&form);
    let Some((before, start)) = page.start.zip(page.read_start()) else {
        return Ok(private_html_with(form_status(true), &page));
    };
    let mut request = read_request(&form, start);
    let send = |request: &PostponeRequest, check| {
        caller.send(calls::event_postpone(&id, request).query(&ChangeQuery { check }))
    };
    // A form that is sent twice finds the event at the start that it has shown.
    let is_shown = request.expected.values().any(|it| *it == request.starts_at);
    if form.get("action") == "postpone" && !request.expected.is_empty() && (start != before || is_shown) {
        match send(&request, false).await {
            Ok(_) => return Ok(redirect(&format!("/organizer/events/{id}?done=announced"))),
            Err(refusal) => page.explain(refusal)?,
        }
    }
    if start == before {
        page.input.refuse("date", page.p.same_start);
    }
    request.expected.clear();
    if page.input.faults() == 0 {
        let mut answer = send(&request, true).await;
        // A time of the form is no longer optional, so the preview starts from the defaults.
        if (answer.as_ref()).is_err_and(|it| it.text("field") == Some("moves")) {
            request.moves.clear();
            answer = send(&request, true).await;
        }
        match answer {
            Ok(answer) => {
                let starts = [before, start];
                page.preview = Some(Preview::new(visitor, &page.event, starts, &answer));
            }
            Err(refusal) => page.explain(refusal)?,
        }
    }
    let status = form_status(page.input.faults() > 0 || !page.message.is_empty());
    Ok(private_html_with(status, &page))
}

/// Each field `time` has the id of a time and its result, and for an optional one also the result if its box is
/// checked.
fn read_request(form: &Form, start: Timestamp) -> PostponeRequest {
    let mut request = PostponeRequest {
        starts_at: text::time(start),
        reason: Some(form.get("reason").to_owned()),
        ..PostponeRequest::default()
    };
    let input = FormState::of(form);
    for (_, time) in form.0.iter().filter(|(name, _)| name == "time") {
        let mut parts = time.split(' ').map(str::to_owned);
        let (Some(id), Some(mut result)) = (parts.next(), parts.next()) else {
            continue;
        };
        if let Some(moved) = parts.next() {
            let moves = input.is(&format!("move-{id}"), "1");
            request.moves.insert(id.clone(), moves);
            if moves {
                result = moved;
            }
        }
        request.expected.insert(id, result);
    }
    request
}

impl PostponePage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        require_own(caller, id).await?;
        let event = caller.send(calls::event_show(id)).await?;
        let title = NavigationTexts::of(language).postpone;
        let frame = visitor.frame(title);
        if !frame.may("sale") {
            return Err(Failure::NotFound);
        }
        let first_day = event.days.first().map(|day| &*day.starts_at);
        let start = first_day.or(event.about.starts_at.as_deref());
        let shown = to_field(start, event.about.time_zone.as_deref().unwrap_or_default());
        let (date, clock) = shown.split_once('T').unwrap_or_default();
        let mut input = FormState::default();
        input.set("date", date);
        input.set("clock", clock);
        let is_open = |at: &Timestamp| *at > visitor.shop.now() && event.sale() != SaleState::Cancelled;
        let start = start.and_then(text::parse_time).filter(is_open);
        Ok(Self {
            frame,
            o: OrganizerTexts::of(language),
            p: PostponeTexts::of(language),
            title,
            event,
            start,
            input,
            preview: None,
            message: "",
        })
    }

    /// The entered start. It keeps the seconds that the fields do not show, so that other times move by whole minutes.
    fn read_start(&mut self) -> Option<Timestamp> {
        let zone = TimeZone::get(self.event.about.time_zone.as_deref().unwrap_or_default());
        let entered = format!("{}T{}", self.input.text("date"), self.input.text("clock"));
        let start = from_field(&entered, &zone.unwrap_or(TimeZone::UTC));
        if start.is_none() {
            self.input.refuse("date", self.o.no_time);
        }
        Some(start?.plus_ms(self.start?.0 % MINUTE_MS))
    }

    /// Notes a refusal at its field, or above the form.
    fn explain(&mut self, refusal: Refusal) -> Result<(), Failure> {
        let (o, p) = (self.o, self.p);
        match (refusal.text("field"), refusal.cause()) {
            (_, Some(FieldCause::DateExists)) => self.input.refuse("date", o.date_exists),
            (Some("starts_at"), Some(FieldCause::TimeInPast)) => self.input.refuse("date", o.in_past),
            (Some("starts_at"), _) => self.input.refuse("date", p.too_far),
            _ if refusal.is(Code::LETTERS_MAX) => self.input.refuse("reason", p.too_many_reasons),
            (Some("reason"), _) => {
                let why = fill(o.too_long, &[&REASON_CHARS_MAX.to_string()]);
                self.input.refuse("reason", why);
            }
            (Some(_), _) => self.message = p.not_in_order,
            _ if refusal.is(Code::VERSION_CONFLICT) => self.message = p.outdated,
            _ if refusal.is(Code::TRANSITION_ILLEGAL) => self.message = p.impossible,
            _ => return Err(refusal.into()),
        }
        Ok(())
    }

    fn date_label(&self) -> &'static str {
        if self.event.days.is_empty() {
            self.p.new_date
        } else {
            self.p.new_first_day
        }
    }
}
