//! `/organizer/events/{id}/reseat`: other seats for all holders in rows that are no longer used.
//!
//! Nothing is kept between the steps. Each order that still has one of the seats is on the page, with a new proposal;
//! so it can be opened again after a crash, and pressing the button twice moves no order twice (ADR 0060).

use std::collections::BTreeMap;

use api_types::after_sale::{KeptOrder, ReseatedOrder, ReseatingRequest};
use api_types::batches::{ItemStatus, OrderMove, OrderMoveResult, ReseatingApplyRequest, TicketMove};
use api_types::client::calls;
use api_types::events::EventView;
use api_types::problem::Code;
use askama::Template;
use http::StatusCode;
use ledger::limits::SEATS_PER_ORDER_MAX;
use locale::format::{fill, number};
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::places::{names, of_seat};
use web::shop::texts::problem_text;
use web::shop::{Failure, Form, Frame, Id, Language, PageResult, Params, Shop, Visitor, private_html_with, redirect};

use super::choose::{count, load, refusal};
use super::words::Chosen;
use crate::texts::{MoveTexts, OrganizerTexts, PageTexts, SeatingTexts};

/// Stands between the ids in the value of a field. No name of a section contains it.
const SEPARATOR: char = '\t';

#[derive(Template)]
#[template(path = "organizer/reseat.html")]
struct ReseatPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SeatingTexts,
    id: String,
    seats: String,
    rows: String,
    query: String,
    /// Result of the last submission.
    done: Vec<String>,
    /// Whether all proposed moves have succeeded.
    is_done: bool,
    title: String,
    lines: Vec<Line>,
    reservations: Vec<Reservation>,
    unpaid: String,
}

/// Seats that the box office has reserved for a customer who has not paid yet.
struct Reservation {
    order: String,
    who: String,
    seats: String,
}

/// An order that needs other seats.
struct Line {
    order: String,
    who: String,
    number: String,
    from: String,
    /// Empty without a proposal.
    to: String,
    /// Remarks for the clerk.
    note: &'static str,
    /// Why the last attempt has failed.
    failed: String,
    /// The move, as the form sends it back.
    value: String,
    /// Address of the map for this order.
    map: String,
    map_label: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ReseatQuery {
    rows: String,
    /// Whether a single order was moved on the map.
    done: String,
}

/// Result of a submission.
#[derive(Default)]
struct Outcome {
    moved: u64,
    /// Reasons by order.
    failed: BTreeMap<String, String>,
    is_unfinished: bool,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<ReseatQuery>) -> PageResult {
    let outcome = Outcome {
        moved: u64::from(query.done == "moved"),
        ..Outcome::default()
    };
    page(visitor, &id, &query.rows, outcome).await
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let rows = form.get("rows");
    let (_, seats) = load(&visitor.shop, caller, &id).await?;
    let chosen = seats.choose(rows, std::iter::empty());
    let (None, Ok(Chosen { ids, .. })) = (refusal(visitor.language, &chosen), chosen) else {
        return Err(Failure::BadForm);
    };
    let orders: Option<Vec<OrderMove>> = form.all("move").map(read_move).collect();
    let request = ReseatingApplyRequest {
        seats: ids,
        orders: orders.ok_or(Failure::BadForm)?,
    };
    let answer = caller.send(calls::reseating_apply(&id, &request));
    let outcome = Outcome::of(visitor.language, answer.await?.orders);
    page(visitor, &id, rows, outcome).await
}

/// A proposal as the value of a field. `None` if a ticket has no new seat.
pub fn move_value(order: &ReseatedOrder) -> Option<String> {
    let mut value = order.order_id.clone();
    for ticket in &order.tickets {
        for part in [&ticket.ticket_id, ticket.to.as_ref()?] {
            value.push(SEPARATOR);
            value.push_str(part);
        }
    }
    Some(value)
}

pub fn read_move(value: &str) -> Option<OrderMove> {
    let mut parts = value.split(SEPARATOR).map(str::to_owned);
    let order_id = parts.next()?;
    let mut tickets = Vec::new();
    while let Some(ticket_id) = parts.next() {
        let seat_id = parts.next()?;
        tickets.push(TicketMove { ticket_id, seat_id });
    }
    Some(OrderMove { order_id, tickets })
}

async fn page(visitor: &Visitor, id: &str, rows: &str, outcome: Outcome) -> PageResult {
    let shop = &visitor.shop;
    let (caller, language) = (visitor.person()?, visitor.language);
    let s = SeatingTexts::of(language);
    let (event, seats) = load(shop, caller, id).await?;
    let chosen = seats.choose(rows, std::iter::empty());
    let (None, Ok(chosen)) = (refusal(language, &chosen), chosen) else {
        // That page says what is wrong with the rows.
        let rows = encode(rows);
        return Ok(redirect(&format!("/organizer/events/{id}/seats?rows={rows}")));
    };
    let request = ReseatingRequest {
        seats: chosen.ids.clone(),
    };
    let proposal = caller.send(calls::reseating(id, &request));
    let proposal = proposal.await?;
    let status = if outcome.failed.is_empty() {
        StatusCode::OK
    } else {
        StatusCode::CONFLICT
    };
    let line = |order: &ReseatedOrder| Line::new(shop, language, &event, &chosen.rows, order, &outcome);
    let t = PageTexts::of(language);
    let reservation = |kept: KeptOrder| Reservation {
        seats: seat_names(shop, t, &event, kept.seats.iter()),
        who: kept.name.unwrap_or(kept.number),
        order: kept.order_id,
    };
    let page = ReseatPage {
        frame: visitor.frame(s.reseat),
        o: OrganizerTexts::of(language),
        s,
        id: id.to_owned(),
        seats: count(language, chosen.ids.len()),
        query: encode(&chosen.rows),
        is_done: outcome.failed.is_empty() && !outcome.is_unfinished,
        done: outcome.words(language, proposal.orders.is_empty()),
        title: match proposal.orders.len() {
            0 => s.nobody.to_owned(),
            orders => fill(s.people, &[&number(language, orders as u64)]),
        },
        lines: proposal.orders.iter().map(line).collect(),
        reservations: proposal.reservations.into_iter().map(reservation).collect(),
        unpaid: match proposal.unpaid {
            0 => String::new(),
            seats => fill(s.unpaid, &[&number(language, seats as u64)]),
        },
        rows: chosen.rows.clone(),
    };
    Ok(private_html_with(status, &page))
}

/// Seats in a sentence: `Stalls F 12 and F 13`.
fn seat_names<'a>(shop: &Shop, t: &PageTexts, event: &EventView, ids: impl Iterator<Item = &'a String>) -> String {
    let places = ids.filter_map(|id| of_seat(shop, event, id));
    names(t, &places.collect::<Vec<_>>())
}

impl Outcome {
    fn of(language: Language, results: Vec<OrderMoveResult>) -> Self {
        let mut outcome = Self::default();
        for result in results {
            match (result.refusal, result.status) {
                (Some(refusal), _) => {
                    let why = match refusal.code() {
                        Some(Code::TOO_MANY_SEATS) if refusal.field.is_none() => {
                            let max = SEATS_PER_ORDER_MAX.to_string();
                            fill(MoveTexts::of(language).order_full, &[&max])
                        }
                        code => problem_text(language, code).title.to_owned(),
                    };
                    outcome.failed.insert(result.order_id, why);
                }
                (None, ItemStatus::Done) => outcome.moved += 1,
                (None, _) => outcome.is_unfinished = true,
            }
        }
        outcome
    }

    fn words(&self, language: Language, is_complete: bool) -> Vec<String> {
        let s = SeatingTexts::of(language);
        let count = |text, count: u64| match count {
            0 => String::new(),
            count => fill(text, &[&number(language, count)]),
        };
        let words = [
            count(s.moved, self.moved),
            count(s.not_moved, self.failed.len() as u64),
            if self.is_unfinished && !is_complete {
                s.not_yet.to_owned()
            } else {
                String::new()
            },
        ];
        words.into_iter().filter(|text| !text.is_empty()).collect()
    }
}

impl Line {
    fn new(
        shop: &Shop,
        language: Language,
        event: &EventView,
        rows: &str,
        order: &ReseatedOrder,
        outcome: &Outcome,
    ) -> Self {
        let (t, s) = (PageTexts::of(language), SeatingTexts::of(language));
        let tickets = &order.tickets;
        let who = order.name.clone();
        let who = who.unwrap_or_else(|| order.number.clone());
        let ids: Vec<&str> = tickets.iter().map(|ticket| &*ticket.ticket_id).collect();
        Self {
            from: seat_names(shop, t, event, tickets.iter().map(|ticket| &ticket.from)),
            to: seat_names(shop, t, event, tickets.iter().filter_map(|ticket| ticket.to.as_ref())),
            note: match order.error.as_deref() {
                Some(error) if error == Code::TICKET_USED.error => s.used,
                Some(_) => s.no_room,
                None if !order.together => s.apart,
                None => "",
            },
            failed: outcome.failed.get(&order.order_id).cloned().unwrap_or_default(),
            value: move_value(order).unwrap_or_default(),
            map: format!(
                "/organizer/orders/{}/move?tickets={}&rows={}",
                order.order_id,
                encode(&ids.join(",")),
                encode(rows)
            ),
            map_label: fill(s.on_map_for, &[&who]),
            order: order.order_id.clone(),
            number: order.number.clone(),
            who,
        }
    }
}
