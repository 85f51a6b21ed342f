//! `/organizer/events/{id}/guests`: complimentary tickets for a list of names, pasted or from a file. Guests with an
//! email address get their ticket by email.
//!
//! The first step shows who gets which seat, and the second gives the tickets away. Pressing its button twice gives
//! nothing twice.

use api::bodies::BodyRule;
use api_types::batches::{GuestListRequest, GuestOrderResult, GuestRequest, ItemStatus};
use api_types::client::calls;
use api_types::events::EventView;
use askama::Template;
use axum::extract::Request;
use axum::response::Response;
use http::StatusCode;
use locale::format::{fill, number};
use serde::Deserialize;
use web::shop::categories::Category;
use web::shop::places::{names_of_order, of_seat};
use web::shop::texts::problem_text;
use web::shop::{
    Form, Frame, Id, Language, PageResult, Params, Refusal, Shop, Visitor, invalid_form, private_html,
    private_html_with,
};

use super::choose::{load, refusal};
use super::guest_list::{self, GuestList, tickets};
use super::words::EventSeats;
use crate::organizer::confirmation::has_changed;
use crate::organizer::form_key;
use crate::organizer::form_state::FormState;
use crate::organizer::imports::upload::{Upload, forget_file};
use crate::organizer::offers::choices;
use crate::texts::{ImportTexts, OrganizerTexts, PageTexts, SeatingTexts};

/// Where the guests sit.
enum Places {
    /// At least as many seats as tickets.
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
    i: &'static ImportTexts,
    list: GuestList,
    /// The visitor has confirmed, but has also edited the form.
    is_outdated: bool,
    id: String,
    input: FormState,
    zones: Vec<Zone>,
    has_seats: bool,
    /// The proposed seats of each guest. Empty before the first click.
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
    fn new(visitor: &Visitor, event: &EventView, input: FormState) -> Self {
        let language = visitor.language;
        let s = SeatingTexts::of(language);
        let zone = |category: &Category<'_>| Zone {
            number: category.key.clone(),
            letter: category.letter,
            name: category.label(),
        };
        Self {
            frame: visitor.frame(s.give),
            o: OrganizerTexts::of(language),
            s,
            i: ImportTexts::of(language),
            list: GuestList::default(),
            is_outdated: false,
            has_seats: event.has_seats(),
            id: event.event_id.clone(),
            zones: categories(visitor, event).iter().map(zone).collect(),
            key: form_key::of_input(visitor, &input),
            input,
            lines: Vec::new(),
            button: String::new(),
            given: Vec::new(),
            message: String::new(),
            reasons: Vec::new(),
        }
    }
}

/// An area has all its tiers, of which each guest gets the first with room.
fn categories<'a>(visitor: &Visitor, event: &'a EventView) -> Vec<Category<'a>> {
    choices(event, visitor.shop.now(), |it| it.tiers.clone())
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<GuestsQuery>) -> PageResult {
    let (event, _) = load(&visitor.shop, visitor.person()?, &id).await?;
    let mut input = FormState::default();
    input.set("key", form_key::of_url(visitor)?);
    input.set("rows", query.rows);
    Ok(private_html(&GuestsPage::new(visitor, &event, input)))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id, request: Request) -> PageResult {
    let caller = visitor.person()?;
    let (event, seats) = load(&visitor.shop, caller, &id).await?;
    let language = visitor.language;
    let Upload { mut input, file } = Upload::read(visitor, &form, request, BodyRule::GUEST_LIST, &id).await?;
    let list = GuestList::read(visitor, &id, &mut input, file).await?;
    let (guests, count) = (&list.guests, tickets(&list.guests));
    let Some(places) = places(visitor, &event, &seats, count, &mut input) else {
        let page = GuestsPage {
            list,
            ..GuestsPage::new(visitor, &event, input)
        };
        return Ok(invalid_form(&page));
    };
    let is_confirmed = input.is("action", "give");
    let (Places::Seats(names) | Places::Best(names)) = &places;
    if has_changed(&mut input, &(guests, names)) || !is_confirmed {
        return Ok(private_html(&GuestsPage {
            lines: proposed(&visitor.shop, language, &event, guests, &places),
            button: fill(SeatingTexts::of(language).give_now, &[&number(language, count as u64)]),
            is_outdated: is_confirmed,
            list,
            ..GuestsPage::new(visitor, &event, input)
        }));
    }
    let request = list_request(language, input.get("key"), guests, places);
    let outcome = match caller.send(calls::guest_list_issue(&id, &request)).await {
        Ok(answer) => Outcome::of(language, &event, guests, answer.orders),
        Err(refusal) => Outcome::refused(language, guests, &refusal),
    };
    Ok(result(visitor, &event, input, list, outcome))
}

/// The form's key is not the `Idempotency-Key`, because the form can be sent again with further guests.
fn list_request(language: Language, key: &str, guests: &[GuestRequest], places: Places) -> GuestListRequest {
    let (mut seat_ids, sections) = match places {
        Places::Seats(seats) => (seats, Vec::new()),
        Places::Best(sections) => (Vec::new(), sections),
    };
    seat_ids.truncate(tickets(guests));
    GuestListRequest {
        guests: guests.to_vec(),
        seat_ids,
        sections,
        language,
        batch_key: Some(key.to_owned()).filter(|key| !key.is_empty()),
    }
}

/// The places for `count` tickets. `None` if something in the form is wrong, which is noted at its field.
fn places(
    visitor: &Visitor,
    event: &EventView,
    seats: &EventSeats,
    count: usize,
    input: &mut FormState,
) -> Option<Places> {
    let language = visitor.language;
    let s = SeatingTexts::of(language);
    let places = if input.text("rows").is_empty() {
        let all = categories(visitor, event);
        match all.iter().find(|it| all.len() == 1 || it.key == input.get("zone")) {
            Some(category) => {
                let names = category.sections.iter().map(|section| section.name.clone());
                Some(Places::Best(names.collect()))
            }
            None => {
                input.refuse("zone", s.choose_price);
                None
            }
        }
    } else {
        let chosen = seats.choose(input.get("rows"), std::iter::empty());
        match (refusal(language, &chosen), chosen) {
            (None, Ok(chosen)) if chosen.ids.len() < count => {
                let counts = [count, chosen.ids.len()];
                let [names, seats] = counts.map(|count| number(language, count as u64));
                input.refuse("rows", fill(s.too_few, &[&names, &seats]));
                None
            }
            (None, Ok(chosen)) => Some(Places::Seats(chosen.ids)),
            (why, _) => {
                input.refuse("rows", why.unwrap_or_default());
                None
            }
        }
    };
    places.filter(|_| input.faults() == 0)
}

fn way(s: &SeatingTexts, guest: &GuestRequest) -> String {
    match &guest.email {
        None => s.to_print.to_owned(),
        Some(email) => format!("{} {email}", s.by_mail),
    }
}

fn proposed(shop: &Shop, language: Language, event: &EventView, guests: &[GuestRequest], places: &Places) -> Vec<Line> {
    let (t, s) = (PageTexts::of(language), SeatingTexts::of(language));
    let line = |(at, guest): (usize, &GuestRequest)| {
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
    let holders = guests
        .iter()
        .flat_map(|guest| std::iter::repeat_n(guest, guest.tickets()));
    holders.enumerate().map(line).collect()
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
    fn of(language: Language, event: &EventView, guests: &[GuestRequest], orders: Vec<GuestOrderResult>) -> Self {
        let (t, s) = (PageTexts::of(language), SeatingTexts::of(language));
        let mut outcome = Self::default();
        for result in orders {
            let guests = guests.get(result.first_guest..result.first_guest + result.guest_count);
            let guests = guests.unwrap_or_default();
            let (Some(order), Some(first)) = (result.order, guests.first()) else {
                outcome.left.extend(guests.iter().map(guest_list::line));
                outcome.is_unfinished |= result.status == ItemStatus::Unfinished;
                let why = result.refusal.map(|why| problem_text(language, why.code()));
                outcome.reasons.extend(why.map(|why| why.title.to_owned()));
                continue;
            };
            let names = guests.iter().map(|guest| guest.name.as_str());
            outcome.given_count += tickets(guests);
            outcome.given.push(Line {
                who: names.collect::<Vec<_>>().join("; "),
                seat: names_of_order(t, event, &order),
                way: way(s, first),
                print: if first.email.is_none() {
                    order.order_id
                } else {
                    String::new()
                },
            });
        }
        outcome
    }

    /// The whole list was refused. The form keeps its key, because an earlier request may have issued tickets.
    fn refused(language: Language, guests: &[GuestRequest], refusal: &Refusal) -> Self {
        Self {
            left: guests.iter().map(guest_list::line).collect(),
            reasons: vec![problem_text(language, refusal.code()).title.to_owned()],
            is_unfinished: true,
            ..Self::default()
        }
    }
}

/// The page afterwards. Guests without a ticket stay in the form.
fn result(
    visitor: &Visitor,
    event: &EventView,
    mut input: FormState,
    mut list: GuestList,
    outcome: Outcome,
) -> Response {
    let language = visitor.language;
    let s = SeatingTexts::of(language);
    // An unfinished request is sent again as it is. Otherwise the remaining guests need other seats.
    if !outcome.is_unfinished {
        input.set("names", outcome.left.join("\n"));
        input.set("rows", "");
        input.set("key", "");
        forget_file(&mut input);
        list = GuestList::default();
    }
    let mut page = GuestsPage::new(visitor, event, input);
    page.list = list;
    page.given = outcome.given;
    page.message = fill(s.given, &[&number(language, outcome.given_count as u64)]);
    if outcome.left.is_empty() {
        return private_html(&page);
    }
    page.reasons = outcome.reasons;
    page.reasons.sort_unstable();
    page.reasons.dedup();
    page.reasons.insert(0, s.not_given.to_owned());
    private_html_with(StatusCode::CONFLICT, &page)
}
