//! The seats of an order on the box office's pages, each with the person who will use it.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::shop::Shop;
use crate::shop::answers::{Event, Order};
use crate::shop::api_client::Refusal;
use crate::shop::categories::{Plate, letter_of};
use crate::shop::texts::Texts;
use crate::shop::visitor::Visitor;

pub struct TicketLine {
    /// Of the ticket. For a reserved seat, its position in the order.
    pub id: String,
    pub plate: Plate,
    pub place: String,
    /// Empty if it is not known.
    pub name: String,
    /// Who will use it, and for whom it is.
    pub facts: Vec<String>,
}

#[derive(Deserialize)]
struct Answers {
    tickets: Vec<Answered>,
}

#[derive(Deserialize)]
struct Answered {
    seat: Option<String>,
    section: String,
    ticket_type: Option<String>,
    name: Option<String>,
    answers: BTreeMap<String, String>,
}

fn without_answers(visitor: &Visitor, order: &Order) -> Answers {
    let t = Texts::of(visitor.language);
    let tickets = order.seat_of_each_ticket().map(|seat| Answered {
        seat: seat.place.as_ref().map(|place| place.chair(t)),
        section: seat.section.clone(),
        ticket_type: seat.ticket_type.clone(),
        name: None,
        answers: BTreeMap::new(),
    });
    Answers {
        tickets: tickets.collect(),
    }
}

/// The valid tickets of a paid order, or the seats of a reserved one.
pub async fn read(
    shop: &Shop,
    visitor: &Visitor,
    order: &Order,
    event: &Event,
) -> Result<Vec<TicketLine>, Refusal> {
    let path = format!("/api/v1/orders/{}/answers", order.order_id);
    let loaded: Answers = match shop.api.get(visitor.caller(), &path).await {
        // The caller has read the order, so their role does not include names and answers.
        Err(refusal) if refusal.is("ORDER_UNKNOWN") => without_answers(visitor, order),
        loaded => loaded?,
    };
    let seats = order.seat_of_each_ticket();
    let lines = loaded.tickets.into_iter().zip(seats).enumerate();
    let lines = lines.map(|(at, (ticket, seat))| TicketLine {
        id: order
            .ticket_ids
            .get(at)
            .cloned()
            .unwrap_or_else(|| at.to_string()),
        plate: Plate {
            t: Texts::of(visitor.language),
            letter: letter_of(event, &seat.section),
            place: seat.place.clone(),
            section: seat.section.clone(),
        },
        place: match ticket.seat {
            Some(seat) => format!("{} {seat}", ticket.section),
            None => ticket.section,
        },
        name: ticket.name.unwrap_or_default(),
        facts: ticket
            .ticket_type
            .into_iter()
            .chain(ticket.answers.into_values())
            .collect(),
    });
    Ok(lines.collect())
}
