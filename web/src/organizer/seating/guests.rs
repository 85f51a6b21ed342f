//! `/organizer/events/{id}/guests`: complimentary tickets for a list of names, pasted or from a file. Guests with an email address get
//! their ticket by email.
//!
//! The first step shows who gets which seat, and the second gives the tickets away. Pressing its button twice gives nothing twice.

use api::extract;
use api_types::batches::{
    GUESTS_MAX, GuestListRequest, GuestOrderResult, GuestRequest, ItemStatus,
};
use api_types::client::calls;
use api_types::events::{EventView, SectionView};
use askama::Template;
use axum::Extension;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use locale::format::{fill, number};
use serde::Deserialize;

use super::choose::{load, refusal, when};
use super::guest_list::{self, Guest};
use super::words::EventSeats;
use crate::organizer::file::FileForm;
use crate::organizer::form_state::FormState;
use crate::shop::Shop;
use crate::shop::api_client::Refusal;
use crate::shop::categories::{letter, zones};
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::places::{names_of_order, of_seat};
use crate::shop::render::private_html;
use crate::shop::texts::{Language, problem_text};
use crate::shop::visitor::{Failure, Form, Visitor};
use crate::texts::{OrganizerTexts, PageTexts, SeatingTexts};

/// A list of names with what spreadsheets add to it.
const FORM_BYTES_MAX: usize = 2 << 20;

/// Where the guests sit.
enum Places {
    /// At least as many seats as guests.
    Seats(Vec<String>),
    /// The best ones in these sections, which are those of one price zone.
    Best(Vec<String>),
}

#[derive(Template)]
#[template(path = "organizer/guests.html")]
struct GuestsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SeatingTexts,
    id: String,
    name: String,
    when: String,
    typed: FormState,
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
pub struct GuestsQuery {
    rows: String,
}

impl GuestsPage {
    fn new(shop: &Shop, visitor: &Visitor, event: &EventView, typed: FormState) -> Self {
        let language = visitor.language;
        let s = SeatingTexts::of(language);
        let zone = |(zone, sections): (usize, Vec<&SectionView>)| {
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
    Params(query): Params<GuestsQuery>,
) -> Result<Response, Failure> {
    let (event, _) = load(&shop, visitor.person()?, &id).await?;
    let mut typed = FormState::default();
    typed.set("rows", query.rows);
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
        false => FormState::of(&form),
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
        page.button = fill(page.s.give_now, &[&number(language, guests.len() as u64)]);
        return Ok(private_html(&page));
    }
    let request = list_request(language, typed.get("key"), &guests, places);
    let call = calls::guest_list_issue(&id, &request);
    let outcome = match shop.api.send(caller, call).await {
        Ok(answer) => Outcome::of(language, &guests, answer.orders),
        Err(refusal) => match with_invalid_name(&guests, &refusal) {
            Some(guest) => {
                typed.refuse(
                    "names",
                    fill(SeatingTexts::of(language).name_invalid, &[&guest.name]),
                );
                let page = GuestsPage::new(&shop, &visitor, &event, typed);
                return Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response());
            }
            None => Outcome::refused(language, &guests, &refusal),
        },
    };
    Ok(result(&shop, &visitor, &event, typed, outcome))
}

/// The guest whose name the API has refused.
fn with_invalid_name<'a>(guests: &'a [Guest], refusal: &Refusal) -> Option<&'a Guest> {
    let field = refusal.text("field")?;
    let index = field.strip_prefix("guests[")?.strip_suffix("].name")?;
    guests.get(index.parse::<usize>().ok()?)
}

/// The form's key is not the `Idempotency-Key`, because the form can be sent again with further guests.
fn list_request(
    language: Language,
    key: &str,
    guests: &[Guest],
    places: Places,
) -> GuestListRequest {
    let (mut seat_ids, sections) = match places {
        Places::Seats(seats) => (seats, Vec::new()),
        Places::Best(sections) => (Vec::new(), sections),
    };
    seat_ids.truncate(guests.len());
    let guest = |guest: &Guest| GuestRequest {
        name: guest.name.clone(),
        email: Some(guest.email.clone()).filter(|email| !email.is_empty()),
    };
    GuestListRequest {
        guests: guests.iter().map(guest).collect(),
        seat_ids,
        sections,
        language,
        batch_key: Some(key.to_owned()).filter(|key| !key.is_empty()),
    }
}

/// Reads a form that can have a file. Its names are added to those that were typed.
async fn with_file(
    shop: &Shop,
    language: Language,
    request: Request,
) -> Result<FormState, Failure> {
    let (parts, body) = request.into_parts();
    let content_type = parts.headers.get(header::CONTENT_TYPE);
    let content_type = content_type.and_then(|value| value.to_str().ok());
    let body = extract::file(&parts.headers, body, FORM_BYTES_MAX).await;
    let body = body.map_err(|_| Failure::BadForm)?;
    let form = FileForm::read(content_type.unwrap_or_default(), &body).ok_or(Failure::BadForm)?;
    let mut typed = FormState::of(&Form(form.fields));
    if let Some((_, file)) = form.file {
        let read = move || guest_list::lines_of_file(&file);
        let lines = shop.state.import((shop.client_of)(&parts), read);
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
    event: &EventView,
    seats: &EventSeats,
    typed: &mut FormState,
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
        let mut known = zones.iter();
        let zone =
            known.find(|(number, _)| zones.len() == 1 || number.to_string() == typed.get("zone"));
        match zone {
            Some((_, sections)) => {
                let names = sections.iter().map(|section| section.name.clone());
                Some(Places::Best(names.collect()))
            }
            None => {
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
    event: &EventView,
    guests: &[Guest],
    places: &Places,
) -> Vec<Line> {
    let (t, s) = (PageTexts::of(language), SeatingTexts::of(language));
    let line = |(at, guest): (usize, &Guest)| {
        let seat = match places {
            Places::Seats(seats) => seats.get(at),
            Places::Best(_) => None,
        };
        let place = seat.and_then(|seat| of_seat(shop, event, seat));
        Line {
            who: guest.name.clone(),
            seat: place.map_or(String::new(), |place| t.place_name(&place)),
            way: way(s, guest),
            print: String::new(),
        }
    };
    guests.iter().enumerate().map(line).collect()
}

/// The result of a press of the button.
#[derive(Default)]
struct Outcome {
    given: Vec<Line>,
    given_count: usize,
    /// Lines of the guests without a ticket.
    left: Vec<String>,
    reasons: Vec<String>,
    /// Whether the same request has to be sent again.
    is_unfinished: bool,
}

impl Outcome {
    fn of(language: Language, guests: &[Guest], orders: Vec<GuestOrderResult>) -> Self {
        let (t, s) = (PageTexts::of(language), SeatingTexts::of(language));
        let mut outcome = Self::default();
        for result in orders {
            let guests = guests.iter().skip(result.first_guest);
            let guests: Vec<&Guest> = guests.take(result.guest_count).collect();
            let (Some(order), Some(first)) = (result.order, guests.first()) else {
                outcome.left.extend(guests.iter().map(|guest| guest.line()));
                outcome.is_unfinished |= result.status == ItemStatus::Unfinished;
                let why = result.refusal.map(|why| problem_text(language, why.code()));
                outcome.reasons.extend(why.map(|why| why.title.to_owned()));
                continue;
            };
            let names = guests.iter().map(|guest| guest.name.as_str());
            outcome.given_count += guests.len();
            outcome.given.push(Line {
                who: names.collect::<Vec<_>>().join("; "),
                seat: names_of_order(t, &order),
                way: way(s, first),
                print: match first.email.is_empty() {
                    true => order.order_id,
                    false => String::new(),
                },
            });
        }
        outcome
    }

    /// The whole list was refused. The form keeps its key, because an earlier request may have issued tickets.
    fn refused(language: Language, guests: &[Guest], refusal: &Refusal) -> Self {
        Self {
            left: guests.iter().map(Guest::line).collect(),
            reasons: vec![problem_text(language, refusal.code()).title.to_owned()],
            is_unfinished: true,
            ..Self::default()
        }
    }
}

/// The page afterwards. Guests without a ticket stay in the form.
fn result(
    shop: &Shop,
    visitor: &Visitor,
    event: &EventView,
    mut typed: FormState,
    outcome: Outcome,
) -> Response {
    let language = visitor.language;
    let s = SeatingTexts::of(language);
    // An unfinished request is sent again as it is. Otherwise the remaining guests need other seats.
    if !outcome.is_unfinished {
        typed.set("names", outcome.left.join("\n"));
        typed.set("rows", "");
        typed.set("key", "");
    }
    let mut page = GuestsPage::new(shop, visitor, event, typed);
    page.given = outcome.given;
    page.message = fill(s.given, &[&number(language, outcome.given_count as u64)]);
    if outcome.left.is_empty() {
        return private_html(&page);
    }
    page.reasons = outcome.reasons;
    page.reasons.sort_unstable();
    page.reasons.dedup();
    page.reasons.insert(0, s.not_given.to_owned());
    (StatusCode::CONFLICT, private_html(&page)).into_response()
}
