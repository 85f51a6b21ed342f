//! `/organizer/events/{id}/reservations`: the unpaid reservations of an event, and the form for a new one.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::reservations::ReservationRequest;
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode};
use locale::format::known;
use serde::Deserialize;

use super::form::{self, Fields};
use super::line::ReservationLine;
use crate::organizer::form_state::FormState;
use crate::organizer::seating::EventSeats;
use crate::shop::Shop;
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::Language;
use crate::shop::visitor::language::in_region;
use crate::shop::visitor::{Failure, Form, Visitor};
use crate::texts::{CounterTexts, GroupTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/reservations/list.html")]
struct ListPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    g: &'static GroupTexts,
    k: &'static CounterTexts,
    event: EventView,
    lines: Vec<ReservationLine>,
    has_more: bool,
    is_ready: bool,
    can_mail: bool,
    languages: Vec<Language>,
    form: Fields,
    typed: FormState,
    key: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// Seats that were chosen on the map.
    rows: String,
}

impl ListPage {
    async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let list = shop.api.send(caller, calls::reservations_list(id)).await?;
        let event = shop.api.send(caller, calls::event_show(id)).await?;
        let g = GroupTexts::of(language);
        let lines = list.reservations.iter();
        Ok(Self {
            frame: visitor.frame(shop, g.title),
            o: OrganizerTexts::of(language),
            g,
            k: CounterTexts::of(language),
            lines: lines
                .map(|it| ReservationLine::new(language, &event, it))
                .collect(),
            has_more: list.more,
            is_ready: super::are_ready(shop),
            can_mail: shop.state.config.shop.sends_mail,
            languages: Language::all().collect(),
            form: Fields::new(language, &event, |_| false),
            event,
            typed: FormState::default(),
            key: shop.new_key(),
        })
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(query): Params<PageQuery>,
) -> Result<Response, Failure> {
    let mut page = ListPage::read(&shop, &visitor, &id).await?;
    let (event, typed) = (&page.event, &mut page.typed);
    typed.set("until", form::usual_day(event, shop.now()));
    typed.set("language", visitor.language.without_region().code());
    typed.set("send", "1");
    if !query.rows.is_empty() {
        let seats = EventSeats::load(&shop, visitor.person()?, event).await?;
        if let Ok(chosen) = seats.choose(&query.rows, std::iter::empty()) {
            typed.set("count-0", chosen.ids.len().to_string());
        }
        typed.set("rows", query.rows);
    }
    Ok(private_html(&page))
}

pub async fn create(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    headers: HeaderMap,
    Id(id): Id,
) -> Result<Response, Failure> {
    let mut page = ListPage::read(&shop, &visitor, &id).await?;
    page.typed = FormState::of(&form);
    let (event, typed) = (&page.event, &mut page.typed);
    let tickets = page.form.tickets(typed);
    let seats = form::seats(&shop, &visitor, event, &tickets, typed).await?;
    let language = Language::find(typed.get("language")).unwrap_or(visitor.language);
    let request = ReservationRequest {
        tickets,
        seat_ids: seats.ids,
        sections: seats.sections,
        name: typed.text("name").to_owned(),
        email: known(typed.text("email")),
        language: in_region(&shop, language, &headers),
        until: form::until(&shop, &visitor, event, typed),
        send_email: typed.is("send", "1"),
    };
    if typed.faults() == 0 {
        let call = calls::reservation_create(&id, &request).key(form.get("key"));
        match shop.api.send(visitor.person()?, call).await {
            Ok(reserved) => {
                return Ok(redirect(&format!(
                    "/organizer/orders/{}?done=reserved",
                    reserved.order_id
                )));
            }
            Err(refusal) => page.form.explain(typed, &request.tickets, refusal)?,
        }
    }
    Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response())
}
