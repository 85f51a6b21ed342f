//! Confirmation of a refund, and a new reservation of the seats that it has freed.
//!
//! The log entry that begins a refund also frees the seats, so there is nothing that could be cancelled (ADR 0067).

use api_types::client::calls;
use api_types::events::EventView;
use api_types::halls::PlaceView;
use api_types::office::OfficeRequest;
use api_types::orders::{OrderView, SeatView};
use askama::Template;
use axum::response::Response;
use catalogue::text;
use locale::format::price;

use super::office_texts::OfficeTexts;
use super::order_history::{payment_methods, transferred_to};
use super::orders::find_one;
use super::texts::OrganizerTexts;
use crate::shop::Shop;
use crate::shop::categories::{Plate, letter_of};
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::pages::credit::amounts;
use crate::shop::places::{self, names};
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
fn tickets(order: &OrderView) -> impl Iterator<Item = (&String, &SeatView)> {
    order.ticket_ids.iter().zip(order.seat_of_each_ticket())
}

/// By the ticket's history, which every role that refunds may read.
async fn has_entered(shop: &Shop, visitor: &Visitor, ticket: &str) -> Result<bool, Failure> {
    let past = shop
        .api
        .send(visitor.person()?, calls::ticket_history(ticket))
        .await?;
    Ok(past.history.iter().any(|entry| entry.kind == "entered"))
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
    let order = shop.api.send(caller, calls::order_show(id)).await?;
    let event = shop
        .api
        .send(caller, calls::event_show(&order.event_id))
        .await?;
    let chosen: Vec<&str> = form.all("ticket").collect();
    let is_all = form.get("action") == "refund_all";
    let chosen = tickets(&order).filter(|(ticket, _)| is_all || chosen.contains(&ticket.as_str()));
    let history = shop.api.send(caller, calls::order_history(id)).await?;
    let (mut ids, mut plates, mut amount, mut credit) = (Vec::new(), Vec::new(), 0, 0);
    let (mut passed_on, mut is_used) = (Vec::new(), false);
    for (ticket, seat) in chosen {
        if let Some(holder) = transferred_to(f, &history, ticket) {
            let place = seat.place().map(|place| t.chair_name(place));
            let place = place.as_deref().unwrap_or(seat.section());
            passed_on.push(format!("{place}: {holder}."));
        }
        is_used |= has_entered(shop, visitor, ticket).await?;
        ids.push(ticket.clone());
        amount += seat.price();
        credit += seat.credit();
        plates.push(Plate {
            t,
            letter: letter_of(&event, seat.section()),
            place: seat.place().cloned(),
            section: seat.section().to_owned(),
        });
    }
    if ids.is_empty() {
        return Ok(redirect(&format!("/organizer/orders/{id}")));
    }
    let pay_out = match payment_methods(&history)[..] {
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
pub fn done(order: &OrderView, refunded: &[String]) -> String {
    let freed = tickets(order).filter(|(ticket, _)| refunded.contains(ticket));
    let freed = freed.filter_map(|(_, seat)| seat.seat_id());
    let freed: Vec<&str> = freed.collect();
    let own = format!("/organizer/orders/{}?done=refund", order.order_id);
    match freed.is_empty() {
        true => own,
        false => format!("{own}&freed={}", encode(&freed.join(","))),
    }
}

/// The seats of that address, in words for a button; empty if there are none.
pub fn freed(shop: &Shop, visitor: &Visitor, event: &EventView, freed: &str) -> String {
    let f = OfficeTexts::of(visitor.language);
    let places = freed.split(',');
    let places: Vec<PlaceView> = places
        .filter_map(|id| places::of_seat(shop, event, id))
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
    let order = shop.api.send(caller, calls::order_show(id)).await?;
    let seats = form.get("freed").split(',');
    let seats = seats.filter(|seat| !seat.is_empty()).map(str::to_owned);
    let request = OfficeRequest {
        event_id: order.event_id,
        seat_ids: seats.collect(),
        email: Some(line.email).filter(|email| !email.is_empty()),
        language: visitor.language,
        until: Some(text::time(shop.now().plus_ms(KEPT_MS))),
        ..OfficeRequest::default()
    };
    let call = calls::office_reserve(&request).key(form.get("key"));
    let reserved = shop.api.send(caller, call).await?.order_id;
    Ok(redirect(&format!(
        "/organizer/orders/{reserved}?done=reserved"
    )))
}
