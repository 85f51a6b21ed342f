//! `/organizer/events/{id}/reservations`: the unpaid reservations of an event, and the form for a new one.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::problem::Code;
use api_types::reservations::ReservationRequest;
use askama::Template;
use http::HeaderMap;
use locale::format::known;
use serde::Deserialize;
use web::shop::visitor::language::in_region;
use web::shop::{
    Failure, Form, Frame, Id, Language, PageResult, Params, Visitor, invalid_form, private_html, redirect,
};

use super::form::{self, Fields};
use super::line::ReservationLine;
use crate::organizer::form_key;
use crate::organizer::form_state::FormState;
use crate::organizer::seating::EventSeats;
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
    can_mail: bool,
    languages: Vec<Language>,
    form: Fields,
    input: FormState,
    key: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// Seats that were chosen on the map.
    rows: String,
}

impl ListPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let shop = &visitor.shop;
        let (caller, language) = (visitor.person()?, visitor.language);
        let list = caller.send(calls::reservations_list(id)).await?;
        let event = caller.send(calls::event_show(id)).await?;
        let g = GroupTexts::of(language);
        let lines = list.reservations.iter();
        Ok(Self {
            frame: visitor.frame(g.title),
            o: OrganizerTexts::of(language),
            g,
            k: CounterTexts::of(language),
            lines: lines.map(|it| ReservationLine::new(language, &event, it)).collect(),
            has_more: list.more,
            can_mail: shop.state.config.shop.sends_mail,
            languages: Language::all().collect(),
            form: Fields::new(visitor, &event, |_| false),
            event,
            input: FormState::default(),
            key: shop.new_key(),
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let mut page = ListPage::read(visitor, &id).await?;
    page.key = form_key::of_url(visitor)?;
    let (event, input) = (&page.event, &mut page.input);
    input.set("until", form::usual_day(event, visitor.shop.now()));
    input.set("language", visitor.language.without_region().code());
    input.set("send", "1");
    if !query.rows.is_empty() {
        let seats = EventSeats::load(&visitor.shop, visitor.person()?, event).await?;
        if let Ok(chosen) = seats.choose(&query.rows, std::iter::empty()) {
            input.set("count-0", chosen.ids.len().to_string());
        }
        input.set("rows", query.rows);
    }
    Ok(private_html(&page))
}

pub async fn create(visitor: &Visitor, form: Form, headers: HeaderMap, Id(id): Id) -> PageResult {
    let mut page = ListPage::read(visitor, &id).await?;
    page.input = FormState::of(&form);
    let (event, input) = (&page.event, &mut page.input);
    let tickets = page.form.tickets(input);
    let mut seats = form::seats(visitor, event, &tickets, input).await?;
    form::avoid_areas(visitor.language, event, &mut seats, input);
    let language = Language::find(input.get("language")).unwrap_or(visitor.language);
    let request = ReservationRequest {
        tickets,
        seat_ids: seats.ids,
        sections: seats.sections,
        name: input.text("name").to_owned(),
        email: known(input.text("email")),
        language: in_region(language, &headers),
        until: form::until(visitor, event, input),
        send_email: input.is("send", "1"),
    };
    if input.faults() == 0 {
        let call = calls::reservation_create(&id, &request).key(form.get("key"));
        match visitor.person()?.send(call).await {
            Ok(reserved) => {
                return Ok(redirect(&format!(
                    "/organizer/orders/{}?done=reserved",
                    reserved.order_id
                )));
            }
            Err(refusal) => {
                // The ledger remembers these under their key, also when the seats become available.
                if refusal.is_any(&[Code::SEAT_TAKEN, Code::NOT_ENOUGH_SEATS]) {
                    input.set("key", "");
                }
                match form_key::explain(visitor, &refusal) {
                    Some((field, why)) => input.refuse(field, why),
                    None => page.form.explain(input, &request.tickets, refusal)?,
                }
            }
        }
    }
    page.key = form_key::of_input(visitor, &page.input);
    Ok(invalid_form(&page))
}
