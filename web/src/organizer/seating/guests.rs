//! `/organizer/events/{id}/guests`: free tickets for a list of names, pasted or from a file. Who has an address gets the ticket by mail.
//!
//! The first step shows who gets which seat, and the second gives the tickets away. Pressing its button twice gives nothing twice.

use api::extract;
use askama::Template;
use axum::Extension;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use locale::format::{fill, number};
use serde::Deserialize;

use super::choose::{load, refusal, when};
use super::giving::{Gift, Given, NotGiven, Places, groups};
use super::guest_list::{self, Guest};
use super::texts::SeatingTexts;
use super::words::EventSeats;
use crate::organizer::file::FileForm;
use crate::organizer::texts::OrganizerTexts;
use crate::organizer::typed::Typed;
use crate::shop::Shop;
use crate::shop::answers::{Event, Place};
use crate::shop::api_client::Refusal;
use crate::shop::categories::{letter, zones};
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::places::names_of_order;
use crate::shop::render::private_html;
use crate::shop::texts::{Language, Texts, problem_text};
use crate::shop::visitor::{Failure, Form, Visitor};

const GUESTS_MAX: usize = 200;
/// A list of names with what spreadsheets add to it.
const FORM_BYTES_MAX: usize = 2 << 20;

#[derive(Template)]
#[template(path = "organizer/guests.html")]
struct GuestsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SeatingTexts,
    id: String,
    name: String,
    when: String,
    typed: Typed,
    zones: Vec<Zone>,
    /// Who gets which seat. Empty before the first click.
    lines: Vec<Line>,
    button: String,
    given: Vec<Line>,
    message: String,
    /// Why some have no ticket yet.
    reasons: Vec<String>,
    key: String,
}

/// The places of one price.
struct Zone {
    number: String,
    letter: &'static str,
    name: String,
}

struct Line {
    who: String,
    /// Empty if the shop chooses the seat.
    seat: String,
    /// Where the ticket is sent, or that it is printed.
    way: String,
    /// The order with tickets to print; empty for others.
    print: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Asked {
    rows: String,
}

impl GuestsPage {
    fn new(shop: &Shop, visitor: &Visitor, event: &Event, typed: Typed) -> Self {
        let language = visitor.language;
        let s = SeatingTexts::of(language);
        let zone = |(zone, sections): (usize, Vec<&crate::shop::answers::Section>)| {
            let names = sections.iter().map(|section| section.name.as_str());
            let category = sections.first().and_then(|one| one.category_name.clone());
            Zone {
                number: zone.to_string(),
                letter: letter(zone),
                name: category.unwrap_or_else(|| names.collect::<Vec<_>>().join(", ")),
            }
        };
        Self {
            frame: visitor.frame(shop, s.give),
            o: OrganizerTexts::of(language),
            s,
            id: event.event_id.clone(),
            name: event.name.clone(),
            when: when(language, event),
            zones: zones(event).into_iter().map(zone).collect(),
            key: Some(typed.get("key").to_owned())
                .filter(|key| !key.is_empty())
                .unwrap_or_else(|| shop.new_key()),
            typed,
            lines: Vec::new(),
            button: String::new(),
            given: Vec::new(),
            message: String::new(),
            reasons: Vec::new(),
        }
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(asked): Params<Asked>,
) -> Result<Response, Failure> {
    let (event, _) = load(&shop, visitor.person()?, &id).await?;
    let mut typed = Typed::default();
    typed.set("rows", asked.rows);
    Ok(private_html(&GuestsPage::new(
        &shop, &visitor, &event, typed,
    )))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
    request: Request,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let (event, seats) = load(&shop, caller, &id).await?;
    let language = visitor.language;
    let mut typed = match form.0.is_empty() {
        false => Typed::of(&form),
        true => with_file(&shop, language, request).await?,
    };
    let wanted = read(language, &event, &seats, &mut typed);
    let Some((guests, places)) = wanted else {
        let page = GuestsPage::new(&shop, &visitor, &event, typed);
        return Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response());
    };
    if typed.get("action") != "give" {
        let mut page = GuestsPage::new(&shop, &visitor, &event, typed);
        page.lines = proposed(&shop, language, &event, &guests, &places);
        page.button = match guests.len() {
            1 => page.s.give_one.to_owned(),
            count => fill(page.s.give_now, &[&number(language, count as u64)]),
        };
        return Ok(private_html(&page));
    }
    let gift = Gift {
        event: &event,
        language,
        places,
        key: typed.get("key"),
    };
    let (given, not_given) = gift.give(&shop, caller, groups(&guests)).await;
    Ok(result(&shop, &visitor, &event, typed, given, not_given))
}

/// Reads a form that can have a file. Its names are added to those that were typed.
async fn with_file(shop: &Shop, language: Language, request: Request) -> Result<Typed, Failure> {
    let (parts, body) = request.into_parts();
    let content_type = parts.headers.get(header::CONTENT_TYPE);
    let content_type = content_type.and_then(|value| value.to_str().ok());
    let body = extract::file(&parts.headers, body, FORM_BYTES_MAX).await;
    let body = body.map_err(|_| Failure::BadForm)?;
    let form = FileForm::read(content_type.unwrap_or_default(), &body).ok_or(Failure::BadForm)?;
    let mut typed = Typed::of(&Form(form.fields));
    if let Some((_, file)) = form.file {
        let read = move || guest_list::lines_of_file(&file);
        let client = shop
            .state
            .clients
            .apparent(&parts.extensions, &parts.headers);
        let lines = shop.state.import(services::clients::Client(client), read);
        match lines.await.map_err(|problem| Refusal::of(&problem))? {
            Ok(lines) if lines.len() > FORM_BYTES_MAX => typed.refuse("names", too_many(language)),
            Ok(lines) => {
                let names = format!("{}\n{lines}", typed.text("names"));
                typed.set("names", names.trim());
            }
            Err(_) => typed.refuse("names", SeatingTexts::of(language).no_file),
        }
    }
    Ok(typed)
}

fn too_many(language: Language) -> String {
    let max = number(language, GUESTS_MAX as u64);
    fill(SeatingTexts::of(language).names_max, &[&max])
}

/// The guests of a form, and where they sit. `None` if something is wrong, which is noted at its field.
fn read(
    language: Language,
    event: &Event,
    seats: &EventSeats,
    typed: &mut Typed,
) -> Option<(Vec<Guest>, Places)> {
    let s = SeatingTexts::of(language);
    let lines = typed.get("names").lines();
    let count = lines.filter(|line| !line.trim().is_empty()).count();
    let guests = match count > GUESTS_MAX {
        true => Ok(Vec::new()),
        false => guest_list::read(typed.get("names")),
    };
    let guests = match guests {
        Err((line, text)) => {
            let line = number(language, line as u64);
            typed.refuse("names", fill(s.no_address, &[&line, &text]));
            Vec::new()
        }
        Ok(guests) if count > GUESTS_MAX => {
            typed.refuse("names", too_many(language));
            guests
        }
        Ok(guests) if guests.is_empty() => {
            typed.refuse("names", s.no_names);
            guests
        }
        Ok(guests) => guests,
    };
    let places = if typed.text("rows").is_empty() {
        let zones = zones(event);
        let zone = typed.get("zone").to_owned();
        let only = zones.first_key_value().filter(|_| zones.len() == 1);
        let known = zones.iter().any(|(number, _)| number.to_string() == zone);
        match (known, only) {
            (true, _) => Some(Places::Best(zone)),
            (false, Some((number, _))) => Some(Places::Best(number.to_string())),
            (false, None) => {
                typed.refuse("zone", s.choose_price);
                None
            }
        }
    } else {
        let chosen = seats.choose(typed.get("rows"), std::iter::empty());
        match (refusal(language, &chosen), chosen) {
            (None, Ok(chosen)) if chosen.ids.len() < guests.len() => {
                let counts = [guests.len(), chosen.ids.len()];
                let [names, seats] = counts.map(|count| number(language, count as u64));
                typed.refuse("rows", fill(s.too_few, &[&names, &seats]));
                None
            }
            (None, Ok(chosen)) => Some(Places::Seats(chosen.ids)),
            (why, _) => {
                typed.refuse("rows", why.unwrap_or_default());
                None
            }
        }
    };
    Some((guests, places?)).filter(|_| typed.faults() == 0)
}

fn way(s: &SeatingTexts, guest: &Guest) -> String {
    match guest.email.as_str() {
        "" => s.to_print.to_owned(),
        email => format!("{} {email}", s.by_mail),
    }
}

fn proposed(
    shop: &Shop,
    language: Language,
    event: &Event,
    guests: &[Guest],
    places: &Places,
) -> Vec<Line> {
    let (t, s) = (Texts::of(language), SeatingTexts::of(language));
    let line = |(at, guest): (usize, &Guest)| {
        let seat = match places {
            Places::Seats(seats) => seats.get(at),
            Places::Best(_) => None,
        };
        let place = seat.and_then(|seat| Place::of_seat(shop, event, seat));
        Line {
            who: guest.name.clone(),
            seat: place.map_or(String::new(), |place| place.name(t)),
            way: way(s, guest),
            print: String::new(),
        }
    };
    guests.iter().enumerate().map(line).collect()
}

/// The page afterwards. Whoever has no ticket yet stays in the form.
fn result(
    shop: &Shop,
    visitor: &Visitor,
    event: &Event,
    mut typed: Typed,
    given: Vec<Given>,
    not_given: Vec<NotGiven>,
) -> Response {
    let language = visitor.language;
    let (t, s) = (Texts::of(language), SeatingTexts::of(language));
    let is_over = |left: &NotGiven| {
        let why = left.why.as_ref();
        why.is_some_and(|why| !why.is_temporary() && why.status < 500)
    };
    // If it is not known what became of a request, the same one is sent again. Otherwise the others need other seats.
    if not_given.iter().all(is_over) {
        let left = not_given.iter().flat_map(|left| &left.guests);
        let left: Vec<String> = left.map(Guest::line).collect();
        typed.set("names", left.join("\n"));
        typed.set("rows", "");
        typed.set("key", "");
    }
    let line = |given: &Given| {
        let names = given.guests.iter().map(|guest| guest.name.as_str());
        let first = given.guests.first();
        let is_printed = first.is_some_and(|first| first.email.is_empty());
        Line {
            who: names.collect::<Vec<_>>().join("; "),
            seat: names_of_order(t, &given.order),
            way: first.map_or(String::new(), |first| way(s, first)),
            print: match is_printed {
                true => given.order.order_id.clone(),
                false => String::new(),
            },
        }
    };
    let count: usize = given.iter().map(|given| given.guests.len()).sum();
    let reason = |left: &NotGiven| {
        let why = problem_text(language, &left.why.as_ref()?.error);
        Some(why.title.to_owned())
    };
    let mut reasons: Vec<String> = not_given.iter().filter_map(reason).collect();
    reasons.sort_unstable();
    reasons.dedup();
    if !not_given.is_empty() {
        reasons.insert(0, s.not_given.to_owned());
    }
    let mut page = GuestsPage::new(shop, visitor, event, typed);
    page.given = given.iter().map(line).collect();
    page.message = fill(s.given, &[&number(language, count as u64)]);
    page.reasons = reasons;
    let status = match not_given.is_empty() {
        true => StatusCode::OK,
        false => StatusCode::CONFLICT,
    };
    (status, private_html(&page)).into_response()
}
