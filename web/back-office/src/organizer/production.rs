//! `/organizer/events/{id}/production`: the dates of a production, with forms that add dates and make them alike.

use api_types::client::calls;
use api_types::events::{About, ChangeRequest, EventSummary, EventView, ListQuery};
use api_types::houses::HouseView;
use api_types::problem::Code;
use askama::Template;
use axum::response::Response;
use catalogue::text;
use locale::format::fill;
use serde::Deserialize;
use web::shop::{
    Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, private_html, private_html_with, redirect,
};

use super::all_dates::{self, Change, date_label};
use super::event::require_own;
use super::events::{Sold, state};
use super::form_state::FormState;
use super::{houses, series, ticket_types};
use crate::texts::{OrganizerTexts, ProductionTexts, TimelineTexts};

#[derive(Template)]
#[template(path = "organizer/production.html")]
pub struct ProductionPage {
    frame: Frame,
    pub o: &'static OrganizerTexts,
    p: &'static ProductionTexts,
    t: &'static TimelineTexts,
    pub event: EventView,
    dates: Vec<DateLine>,
    /// Upcoming nights of the event's tour that are not dates of its production.
    other_nights: Vec<DateLine>,
    /// Upcoming events of the house that can join, those with the same name first.
    candidates: Vec<DateLine>,
    is_changeable: bool,
    may_create: bool,
    input: FormState,
}

struct DateLine {
    id: String,
    name: String,
    when: String,
    /// Markup.
    state: String,
    is_unlisted: bool,
    sold: Sold,
}

impl DateLine {
    fn of(language: Language, event: EventSummary) -> Self {
        Self {
            when: date_label(language, event.starts_at.as_deref(), event.time_zone.as_deref()),
            state: state(language, event.sale(), &event.opens_at, event.sells_in_phases),
            sold: Sold::of(language, event.counts),
            is_unlisted: event.unlisted,
            id: event.event_id,
            name: event.name,
        }
    }
}

fn path(id: &str) -> String {
    format!("/organizer/events/{id}/production")
}

/// An event that the visitor has the right to change, and its house.
pub async fn event_to_change(visitor: &Visitor, id: &str) -> Result<(EventView, HouseView), Failure> {
    let caller = visitor.person()?;
    require_own(caller, id).await?;
    let house = houses::of_event(caller, id).await?;
    if !houses::may(&house, "sale") {
        return Err(Refusal::from(Code::ROLE_MISSING).into());
    }
    Ok((caller.send(calls::event_show(id)).await?, house))
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// The visitor wants to add nights, even if the event is not in a tour yet.
    night: bool,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let mut page = ProductionPage::read(visitor, &id).await?;
    page.input.set("key", super::form_key::of_url(visitor)?);
    if query.night {
        page.input.set("night", "1");
    }
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    visitor.person()?;
    let change = match form.get("action") {
        "copy" | "more_dates" | "publish_copies" => {
            return series::copy(visitor, &form, &id).await;
        }
        "join" => return join(visitor, &form, &id).await,
        "leave" => Change::Event(Box::new(date_of(""))),
        "repeat" => serde_json::from_str(form.get("change")).map_err(|_| Failure::BadForm)?,
        "align" => {
            let page = ProductionPage::read(visitor, &id).await?;
            if form.get("settings").is_empty() {
                let why = page.p.choose_one;
                return Ok(page.refuse("settings", why));
            }
            Change::Event(Box::new(settings(&page.event, &form)))
        }
        _ => return Err(Failure::BadForm),
    };
    Ok(change.apply(visitor, &id, &path(&id)).await?)
}

fn date_of(event: &str) -> ChangeRequest {
    ChangeRequest {
        date_of: Some(event.to_owned()),
        ..ChangeRequest::default()
    }
}

async fn join(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let page = ProductionPage::read(visitor, id).await?;
    let p = page.p;
    if form.get("event").is_empty() {
        return Ok(page.refuse("event", p.choose_one));
    }
    for other in form.all("event") {
        let call = calls::event_change(other, &date_of(id));
        if let Err(refusal) = visitor.person()?.send(call).await {
            if !refusal.is_any(&[Code::FIELD_INVALID, Code::TRANSITION_ILLEGAL]) {
                return Err(refusal.into());
            }
            // The list now has the events that have joined before this one.
            let page = ProductionPage::read(visitor, id).await?;
            return Ok(page.refuse("event", p.not_joined));
        }
    }
    Ok(redirect(&path(id)))
}

/// The request that gives all dates the chosen settings of `event`.
fn settings(event: &EventView, form: &Form) -> ChangeRequest {
    let is_chosen = |name: &str| form.all("settings").any(|it| it == name);
    let (mut request, mut about) = (ChangeRequest::default(), About::default());
    if is_chosen("prices") {
        request.ticket_types = ticket_types::present(event);
        request.align_prices = true;
    }
    if is_chosen("texts") {
        let or_empty = |text: &Option<String>| Some(text.clone().unwrap_or_default());
        request.name = Some(event.name.clone());
        about.description = or_empty(&event.about.description);
        about.refund_rules = or_empty(&event.about.refund_rules);
        about.picture = or_empty(&event.about.picture);
    }
    if is_chosen("questions") {
        about.questions = Some(event.about.questions.clone().unwrap_or_default());
    }
    if is_chosen("texts") || is_chosen("questions") {
        about.translations.clone_from(&event.about.translations);
    }
    ChangeRequest {
        about: Some(about),
        all_dates: true,
        ..request
    }
}

impl ProductionPage {
    pub async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let shop = &visitor.shop;
        let (caller, language) = (visitor.person()?, visitor.language);
        let (event, house) = event_to_change(visitor, id).await?;
        let dates = all_dates::dates(caller, &event).await?;
        let upcoming = ListQuery {
            from: Some(text::time(shop.now())),
            ..ListQuery::default()
        };
        let mut candidates = all_dates::events_of_house(caller, &event, upcoming).await?;
        candidates.retain(|it| it.production_id != event.production_id);
        let tour = event.tour.as_ref().map(|it| &it.tour_id);
        let is_night = |it: &EventSummary| tour.is_some() && it.tour_id.as_ref() == tour;
        let mut other_nights = candidates.clone();
        other_nights.retain(is_night);
        let nights: Vec<_> = dates.iter().chain(&other_nights).filter(|it| is_night(it)).collect();
        let input = series::empty_form(shop, &event, &nights);
        candidates.sort_by_key(|it| it.name != event.name);
        let line = |event| DateLine::of(language, event);
        let p = ProductionTexts::of(language);
        Ok(Self {
            frame: visitor.frame(p.title),
            o: OrganizerTexts::of(language),
            p,
            t: TimelineTexts::of(language),
            dates: dates.into_iter().map(line).collect(),
            other_nights: other_nights.into_iter().map(line).collect(),
            candidates: candidates.into_iter().map(line).collect(),
            is_changeable: all_dates::is_changeable(shop, &event),
            may_create: !house.limited,
            input,
            event,
        })
    }

    /// Shows the page again with a form as it was sent.
    pub fn with_form(self, input: FormState) -> Response {
        let status = input.status();
        private_html_with(status, &Self { input, ..self })
    }

    fn refuse(self, field: &str, why: &str) -> Response {
        let mut input = self.input.clone();
        input.refuse(field, why);
        self.with_form(input)
    }

    /// Names and labels of the fields for new dates.
    fn date_fields(&self) -> Vec<(String, String)> {
        let labels = (1_usize..).map(|number| fill(self.o.date, &[&number.to_string()]));
        series::fields(&self.input).into_iter().zip(labels).collect()
    }
}
