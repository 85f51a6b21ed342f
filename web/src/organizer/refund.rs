//! The two steps around a refund: it names the tickets and the money before anything happens, and afterwards the same seats can be
//! reserved again.
//!
//! The log entry that begins a refund also frees the seats, so there is nothing that could be cancelled (ADR 0067).

use askama::Template;
use axum::response::Response;
use catalogue::text;
use locale::format::price;
use serde_json::{Value, json};

use super::office_texts::OfficeTexts;
use super::order_history::History;
use super::orders::find_one;
use super::texts::OrganizerTexts;
use crate::shop::Shop;
use crate::shop::answers::{Event, Order, Place, Seat};
use crate::shop::categories::{Plate, letter_of};
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::pages::credit::amounts;
use crate::shop::places::names;
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::{Texts, fill};
use crate::shop::visitor::{Failure, Form, Visitor};

/// How long the seats of a refund are kept for the same person, if somebody clicked on the wrong ticket.
const KEPT_MS: u64 = 2 * 24 * 3_600_000;

#[derive(Template)]
#[template(path = "organizer/refund.html")]
struct RefundPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    f: &'static OfficeTexts,
    id: String,
    who: String,
    event: String,
    when: String,
    plates: Vec<Plate>,
    /// Seats of tickets that were passed on, each with its holder.
    passed_on: Vec<String>,
    /// Whether somebody has come in with one of the tickets.
    is_used: bool,
    /// What the clerk has to do about money that Usher cannot return; otherwise empty.
    pay_out: String,
    tickets: Vec<String>,
    button: String,
}

/// The tickets of an order with their seats, in the same sequence.
fn tickets(order: &Order) -> impl Iterator<Item = (&String, &Seat)> {
    order.ticket_ids.iter().zip(order.seat_of_each_ticket())
}

/// By the ticket's history, which every role that refunds may read.
async fn has_entered(shop: &Shop, visitor: &Visitor, ticket: &str) -> Result<bool, Failure> {
    let path = format!("/api/v1/tickets/{ticket}/history");
    let past: Value = shop.api.get(visitor.person()?, &path).await?;
    let mut entries = past["history"].as_array().into_iter().flatten();
    Ok(entries.any(|entry| entry["type"] == "entered"))
}

/// Shows what would be refunded.
pub async fn ask(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    id: &str,
) -> Result<Response, Failure> {
    let (caller, language) = (visitor.person()?, visitor.language);
    let (t, f) = (Texts::of(language), OfficeTexts::of(language));
    let line = find_one(shop, visitor, id).await?;
    let order: Order = shop
        .api
        .get(caller, &format!("/api/v1/orders/{id}"))
        .await?;
    let path = format!("/api/v1/events/{}", order.event_id);
    let event: Event = shop.api.get(caller, &path).await?;
    let chosen: Vec<&str> = form.all("ticket").collect();
    let is_all = form.get("action") == "refund_all";
    let chosen = tickets(&order).filter(|(ticket, _)| is_all || chosen.contains(&ticket.as_str()));
    let history = History::read(shop, caller, id).await?;
    let (mut ids, mut plates, mut amount, mut credit) = (Vec::new(), Vec::new(), 0, 0);
    let (mut passed_on, mut is_used) = (Vec::new(), false);
    for (ticket, seat) in chosen {
        if let Some(holder) = history.passed_on(f, ticket) {
            let place = seat.place.iter().map(|place| place.chair(t));
            let place = place.chain([seat.section.clone()]).next();
            passed_on.push(format!("{}: {holder}.", place.unwrap_or_default()));
        }
        is_used |= has_entered(shop, visitor, ticket).await?;
        ids.push(ticket.clone());
        amount += seat.price;
        credit += seat.credit;
        plates.push(Plate {
            t,
            letter: letter_of(&event, &seat.section),
            place: seat.place.clone(),
            section: seat.section.clone(),
        });
    }
    if ids.is_empty() {
        return Ok(redirect(&format!("/organizer/orders/{id}")));
    }
    let pay_out = match history.ways_of_payment()[..] {
        ["cash"] => Some(f.pay_out_cash),
        ["card"] => Some(f.pay_out_card),
        ["transfer"] => Some(f.pay_out_transfer),
        [] | [_] => None,
        _ => Some(f.pay_out_parts),
    };
    let money = price(language, amount, &order.price.currency);
    let amount = amounts(language, [amount, credit], &order.price.currency);
    Ok(private_html(&RefundPage {
        frame: visitor.frame(shop, f.refund),
        o: OrganizerTexts::of(language),
        f,
        id: id.to_owned(),
        who: line.who,
        event: line.event,
        when: line.when,
        plates,
        passed_on,
        is_used,
        pay_out: pay_out.map_or(String::new(), |words| fill(words, &[&money])),
        tickets: ids,
        button: fill(f.refund_now, &[&amount]),
    }))
}

/// Address of the order's page after a refund. It names the seats that are free now.
pub fn done(order: &Order, refunded: &[&str]) -> String {
    let freed = tickets(order).filter(|(ticket, _)| refunded.contains(&ticket.as_str()));
    let freed = freed.filter_map(|(_, seat)| seat.seat_id.clone());
    let freed: Vec<String> = freed.collect();
    let own = format!("/organizer/orders/{}?done=refund", order.order_id);
    match freed.is_empty() {
        true => own,
        false => format!("{own}&freed={}", encode(&freed.join(","))),
    }
}

/// The seats of that address, in words for a button; empty if there are none.
pub fn freed(shop: &Shop, visitor: &Visitor, event: &Event, freed: &str) -> String {
    let f = OfficeTexts::of(visitor.language);
    let places = freed.split(',');
    let places: Vec<Place> = places
        .filter_map(|id| Place::of_seat(shop, event, id))
        .collect();
    match places.is_empty() {
        true => String::new(),
        false => {
            let seats = names(Texts::of(visitor.language), &places);
            fill(f.reserve_again, &[&seats])
        }
    }
}

/// Reserves the seats again, for the same person.
pub async fn reserve_again(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    id: &str,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let line = find_one(shop, visitor, id).await?;
    let order: Order = shop
        .api
        .get(caller, &format!("/api/v1/orders/{id}"))
        .await?;
    let seats = form.get("freed").split(',');
    let seats: Vec<&str> = seats.filter(|seat| !seat.is_empty()).collect();
    let email = Some(&line.email).filter(|email| !email.is_empty());
    let request = json!({
        "event_id": order.event_id, "seat_ids": seats, "email": email,
        "language": visitor.language.code(), "until": text::time(shop.now().plus_ms(KEPT_MS)),
    });
    let path = "/api/v1/organizer/orders";
    let reserved = shop
        .api
        .post::<Order>(caller, path, form.get("key"), &request);
    let reserved = reserved.await?.order_id;
    Ok(redirect(&format!(
        "/organizer/orders/{reserved}?done=reserved"
    )))
}
