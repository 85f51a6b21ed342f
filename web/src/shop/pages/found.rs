//! `/o/{order}/found`: the seats that the shop has found and reserved, in the hall. The visitor keeps them, looks at
//! others or chooses some, and pays only after that. Without a hall plan there is no picture to look at, so the payment
//! follows on the same page.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{OrderState, OrderView, SeatView};
use api_types::problem::Code;
use askama::Template;
use http::HeaderMap;
use serde::Deserialize;

use super::checkout::{Countdown, checkout};
use super::current_order::CurrentOrder;
use super::extras_links;
use super::order::load;
use super::order_query::OrderQuery;
use crate::shop::areas::{admission_count, counted_name};
use crate::shop::categories::{Plate, letter_of};
use crate::shop::format::{event_time, ticket_price};
use crate::shop::own_path::encode;
use crate::shop::places::names_of_order;
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{Frame, Id, Language, PageResult, Params, Visitor, private_html, redirect};
use crate::texts::PageTexts;

/// So many times the shop shows other seats. Each time an order ends unpaid, and after ten of them a person has to
/// pause.
const OTHERS_MAX: usize = 6;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct RefusedQuery {
    /// The API's code for why there are no other seats.
    refused: String,
}

/// The visitor's options for seats that the shop has found.
pub struct Offered {
    /// Why the same seats are shown again.
    pub message: Option<ProblemText>,
    /// Number of tickets with their price, or the seats.
    pub each: String,
    pub has_others: bool,
    /// Idempotency key of an order of other seats.
    pub key: String,
}

#[derive(Template)]
#[template(path = "shop/found.html")]
struct FoundPage<'a> {
    frame: Frame,
    event: &'a EventView,
    /// Date and time; empty if they are not known.
    when: String,
    time: Countdown,
    offered: Offered,
    plates: Vec<Plate>,
    /// Where the seats are and what is special about them.
    facts: Vec<String>,
    /// Address of a picture of the hall with the seats.
    picture: String,
    total: String,
    /// The page that follows if the visitor keeps the seats.
    next: String,
}

pub async fn show(
    visitor: &Visitor,
    Id(id): Id,
    Params(query): Params<RefusedQuery>,
    headers: HeaderMap,
) -> PageResult {
    let shop = &visitor.shop;
    let caller = visitor.person()?;
    let order = load(shop, caller, &id).await?;
    if order.state() != OrderState::Pending || order.bank_transfer.is_some() {
        return Ok(redirect(&format!("/o/{id}")));
    }
    let event = caller.send(calls::event_show(&order.event_id)).await?;
    let language = visitor.language;
    let t = PageTexts::of(language);
    let known = CurrentOrder::read(shop, &headers, &event.event_id);
    let seen = known.map_or(0, |known| known.seen.len());
    let shown_before = seen / usize::from(admission_count(&order).max(1));
    let offered = Offered {
        message: (!query.refused.is_empty()).then(|| why_these(language, &query.refused)),
        each: each(language, &order).unwrap_or_else(|| names_of_order(t, &event, &order)),
        has_others: shown_before < OTHERS_MAX && order.seats.iter().any(|seat| seat.seat_id().is_some()),
        key: shop.new_key(),
    };
    let Some(picture) = picture(&event, &order) else {
        let query = OrderQuery::default();
        return checkout(visitor, &order, &event, &query, &headers, Some(offered)).await;
    };
    let total = match order.price.amount {
        0 => t.free.to_owned(),
        amount => ticket_price(language, amount, &order.price.currency),
    };
    let time = Countdown::of(shop, language, &order, &event);
    let next = extras_links::step(visitor, &event, &order).await?;
    let frame = visitor.frame(t.found).of_event(shop, &event);
    let mut frame = frame.with_script("order.js");
    frame.path = format!("/o/{id}/found");
    let plate = |seat: &SeatView| Plate {
        t,
        letter: letter_of(&event, seat.section()),
        place: seat.place().cloned(),
        section: match seat.standing_count() {
            Some(count) => counted_name(&event, seat.section(), count.into()),
            None => String::new(),
        },
    };
    Ok(private_html(&FoundPage {
        frame: frame.refreshed_without_scripts(time.refresh_s()),
        when: event_time(
            language,
            event.about.starts_at.as_deref(),
            event.about.time_zone.as_deref(),
        ),
        time,
        offered,
        plates: order.seats.iter().map(plate).collect(),
        facts: facts(t, &order),
        picture,
        total,
        next: next.unwrap_or_else(|| format!("/o/{id}")),
        event: &event,
    }))
}

/// Why the page shows the same seats again.
fn why_these(language: Language, refused: &str) -> ProblemText {
    let t = PageTexts::of(language);
    match Code::named(refused) {
        Some(Code::NOT_ENOUGH_SEATS) => ProblemText::new(t.no_others, t.still_yours),
        refused => {
            let text = problem_text(language, refused);
            let more = format!("{} {}", text.explanation, t.still_yours);
            ProblemText::new(text.title, more)
        }
    }
}

/// Blocks, doors and what people should know about the seats, each once.
fn facts(t: &PageTexts, order: &OrderView) -> Vec<String> {
    let mut facts: Vec<String> = Vec::new();
    let places = || order.seats.iter().filter_map(|seat| seat.place());
    let blocks = places().map(|place| format!("{}.", place.block));
    let doors = places().filter_map(|place| place.entrance.as_ref());
    let doors = doors.map(|door| fill(t.enter_by, &[door]));
    let notes = places().flat_map(|place| {
        let notes = t.place_notes(place);
        notes.map(|note| format!("{}: {note}.", t.chair_name(place)))
    });
    let line = places().any(|place| place.entrance.is_some());
    let line = line.then(|| t.line_is_way.to_owned());
    for fact in blocks.chain(doors).chain(line).chain(notes) {
        if !facts.contains(&fact) {
            facts.push(fact);
        }
    }
    facts
}

fn picture(event: &EventView, order: &OrderView) -> Option<String> {
    let seats = order.seats.iter().filter_map(|seat| seat.seat_id());
    let seats: Vec<&str> = seats.collect();
    let chart = event.chart_id.as_ref().filter(|_| !seats.is_empty())?;
    Some(format!("/hall/{chart}.svg?found={}", encode(&seats.join(","))))
}

/// `2 tickets, €68 each`; `None` if they have different prices.
fn each(language: Language, order: &OrderView) -> Option<String> {
    let t = PageTexts::of(language);
    let first = order.seats.first()?.price();
    let is_same = order.seats.iter().all(|seat| seat.price() == first);
    let each = ticket_price(language, first, &order.price.currency);
    match order.seat_count() {
        count if count != admission_count(order) => None,
        count if count == 1 || order.price.amount == 0 => Some(fill(t.tickets, &[&count.to_string()])),
        count if is_same => Some(fill(t.tickets_each, &[&count.to_string(), &each])),
        _ => None,
    }
}
