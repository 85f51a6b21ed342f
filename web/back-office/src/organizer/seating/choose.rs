//! `/organizer/events/{id}/seats`: choosing seats on the map or as rows of text, and blocking or releasing them.
//!
//! The address of the second step names the seats, so it can be opened again, and the other pages of the box office
//! take them from it.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::office::BlockingRequest;
use askama::Template;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use locale::format::{fill, number};
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::pages::seats::{MapFrame, legend};
use web::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Params, Shop, Visitor, invalid_form, private_html, redirect,
};

use super::keep::keep;
use super::naming::{self, Naming};
use super::words::{Chosen, EventSeats};
use crate::organizer::event::require_own;
use crate::organizer::form_state::FormState;
use crate::texts::{CorrectTexts, CounterTexts, OrganizerTexts, SeatingTexts};

/// The API's limit for one request.
const SEATS_MAX: usize = 5_000;
/// Seats that can be chosen one by one on the map.
const TAPPED_MAX: u16 = 500;
/// Longer addresses are refused by some proxies.
pub const ROWS_BYTES_MAX: usize = 6_000;

#[derive(Template)]
#[template(path = "organizer/seats.html")]
struct ChoosePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SeatingTexts,
    event: EventView,
    map: Option<MapFrame>,
    has_wheelchair_places: bool,
    input: FormState,
    seats_max: u16,
}

#[derive(Template)]
#[template(path = "organizer/chosen_seats.html")]
pub struct ChosenPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SeatingTexts,
    id: String,
    title: String,
    states: Vec<String>,
    rows: String,
    /// The same in an address.
    query: String,
    /// Whether the page of reservations can make one order of the seats.
    is_one_order: bool,
    message: &'static str,
    k: &'static CounterTexts,
    naming: Naming,
    /// The form with which seats are blocked, or reserved for a customer.
    input: FormState,
    key: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct SeatsQuery {
    rows: String,
    /// The name with which the form for blocking begins.
    block: String,
    /// The completed action.
    done: String,
    /// The orders of a sale with several dates, which the counter gets back with the seats.
    basket: String,
}

/// An event of the organizer's with its seats.
pub async fn load(shop: &Shop, caller: &Caller, id: &str) -> Result<(EventView, EventSeats), Failure> {
    require_own(caller, id).await?;
    let event = caller.send(calls::event_show(id)).await?;
    let seats = EventSeats::load(shop, caller, &event).await?;
    Ok((event, seats))
}

/// Why these seats cannot be chosen together.
pub fn refusal(language: Language, chosen: &Result<Chosen, String>) -> Option<String> {
    let (s, c) = (SeatingTexts::of(language), CorrectTexts::of(language));
    match chosen {
        Err(line) => Some(fill(c.no_seats, &[line])),
        Ok(chosen) if chosen.ids.is_empty() => Some(s.nothing.to_owned()),
        Ok(chosen) if chosen.ids.len() > SEATS_MAX || chosen.rows.len() > ROWS_BYTES_MAX => {
            Some(fill(s.too_many, &[&number(language, SEATS_MAX as u64)]))
        }
        Ok(_) => None,
    }
}

/// `19 seats`.
pub fn count(language: Language, seats: usize) -> String {
    let s = SeatingTexts::of(language);
    fill(s.count, &[&number(language, seats as u64)])
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<SeatsQuery>) -> PageResult {
    let (event, seats) = load(&visitor.shop, visitor.person()?, &id).await?;
    let language = visitor.language;
    let s = SeatingTexts::of(language);
    let mut input = FormState::default();
    input.set("rows", query.rows.clone());
    input.set("block", query.block);
    input.set("basket", query.basket);
    if query.rows.is_empty() {
        return Ok(choose(visitor, event, input));
    }
    let chosen = seats.choose(&query.rows, std::iter::empty());
    match (refusal(language, &chosen), chosen) {
        (None, Ok(chosen)) => {
            let selected = chosen.ids.len();
            let mut page = ChosenPage::new(visitor, &event, &seats, chosen, input).await?;
            if page.naming.unnamed == selected {
                page.input.set("include_unnamed", "1");
            }
            let message = match query.done.as_str() {
                "block" => s.is_blocked,
                "release" => s.is_released,
                _ => "",
            };
            Ok(private_html(&ChosenPage { message, ..page }))
        }
        (why, _) => {
            input.refuse("rows", why.unwrap_or_default());
            Ok(choose(visitor, event, input))
        }
    }
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let (event, seats) = load(&visitor.shop, caller, &id).await?;
    let mut input = FormState::of(&form);
    let chosen = seats.choose(input.get("rows"), form.all("seat"));
    let chosen = match (refusal(visitor.language, &chosen), chosen) {
        (None, Ok(chosen)) => chosen,
        (why, _) => {
            input.refuse("rows", why.unwrap_or_default());
            let page = choose(visitor, event, input);
            return Ok((StatusCode::UNPROCESSABLE_ENTITY, page).into_response());
        }
    };
    let own = format!("/organizer/events/{id}/seats?rows={}", encode(&chosen.rows));
    let action = form.get("action");
    match action {
        "keep" => return keep(visitor, event, &seats, chosen, input).await,
        "block" => {
            naming::block(visitor, &event, &chosen.ids, &mut input).await?;
            if input.faults() > 0 {
                let page = ChosenPage::new(visitor, &event, &seats, chosen, input).await?;
                return Ok(invalid_form(&page));
            }
        }
        "release" => {
            let request = BlockingRequest {
                release: chosen.ids,
                ..BlockingRequest::default()
            };
            caller.send(calls::seats_change(&id, &request)).await?;
        }
        _ => {
            let kept = ["block", "basket"].into_iter().filter(|name| !input.is(name, ""));
            let kept = kept.map(|name| format!("&{name}={}", encode(input.get(name))));
            return Ok(redirect(&format!("{own}{}", kept.collect::<String>())));
        }
    }
    Ok(redirect(&format!("{own}&done={action}")))
}

impl ChosenPage {
    pub async fn new(
        visitor: &Visitor,
        event: &EventView,
        seats: &EventSeats,
        chosen: Chosen,
        input: FormState,
    ) -> Result<Self, Failure> {
        let naming = Naming::read(visitor, event, seats, &chosen.ids).await?;
        let language = visitor.language;
        let s = SeatingTexts::of(language);
        let key = Some(input.get("key")).filter(|key| !key.is_empty());
        Ok(Self {
            naming,
            frame: visitor.frame(s.title),
            o: OrganizerTexts::of(language),
            s,
            k: CounterTexts::of(language),
            id: event.event_id.clone(),
            title: count(language, chosen.ids.len()),
            states: seats.states(language, &chosen.ids),
            is_one_order: chosen.ids.len() <= usize::from(ledger::limits::SEATS_PER_ORDER_MAX),
            query: encode(&chosen.rows),
            rows: chosen.rows,
            message: "",
            key: key.map_or_else(|| visitor.shop.new_key(), str::to_owned),
            input,
        })
    }
}

fn choose(visitor: &Visitor, event: EventView, input: FormState) -> Response {
    let language = visitor.language;
    let s = SeatingTexts::of(language);
    let frame = visitor.frame(s.title);
    private_html(&ChoosePage {
        frame: match event.chart_id {
            Some(_) => frame.with_script("hall.js"),
            None => frame,
        },
        o: OrganizerTexts::of(language),
        s,
        map: event.chart_id.clone().map(|chart| MapFrame {
            chart,
            legend: legend(language, &event),
        }),
        has_wheelchair_places: event.sections.iter().any(|section| section.accessible > 0),
        event,
        input,
        seats_max: TAPPED_MAX,
    })
}
