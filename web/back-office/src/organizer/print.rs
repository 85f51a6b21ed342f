//! `/organizer/orders/{id}/tickets.pdf` and `/organizer/orders/{id}/roll`: tickets that the box office prints, on paper
//! and on rolls of 80 mm. `with` names further orders of the same sale.

use api_types::client::calls;
use api_types::orders::SeatView;
use api_types::tickets::{ORDERS_PER_FILE_MAX, TicketView, TicketsFileQuery};
use askama::Template;
use catalogue::text;
use sale::tickets::words::order_name;
use web::shop::event_facts::{EventFacts, ticket_kind, ticket_times};
use web::shop::format::ticket_price;
use web::shop::{Failure, Frame, Id, PageResult, Params, Visitor, download, private_html};

use crate::texts::{CounterTexts, OfficeTexts, PageTexts};

#[derive(Template)]
#[template(path = "organizer/roll.html")]
struct RollPage {
    frame: Frame,
    k: &'static CounterTexts,
    orders: Vec<PrintedOrder>,
}

struct PrintedOrder {
    facts: EventFacts,
    /// `Order 4F2A9C`.
    name: String,
    tickets: Vec<Printed>,
}

struct Printed {
    /// The QR code, as an SVG image.
    code: String,
    when: Vec<String>,
    place: String,
    ticket_type: String,
    price: String,
    short_code: String,
}

pub async fn pdf(visitor: &Visitor, Id(id): Id, Params(query): Params<TicketsFileQuery>) -> PageResult {
    let file = visitor
        .person()?
        .send(calls::order_tickets_pdf(&id).query(&query))
        .await?;
    Ok(download("application/pdf", "inline; filename=\"tickets.pdf\"", file))
}

pub async fn roll(visitor: &Visitor, Id(id): Id, Params(query): Params<TicketsFileQuery>) -> PageResult {
    let ids: Vec<&str> = std::iter::once(id.as_str()).chain(query.further_orders()).collect();
    if ids.len() > ORDERS_PER_FILE_MAX {
        return Err(Failure::BadForm);
    }
    let mut orders = Vec::new();
    for id in ids {
        orders.push(read_order(visitor, id).await?);
    }
    let k = CounterTexts::of(visitor.language);
    Ok(private_html(&RollPage {
        frame: visitor.frame(k.print_roll).with_script("print.js"),
        k,
        orders,
    }))
}

async fn read_order(visitor: &Visitor, id: &str) -> Result<PrintedOrder, Failure> {
    let number = order_name(text::parse_order(id).ok_or(Failure::NotFound)?);
    let caller = visitor.person()?;
    let order = caller.send(calls::order_show(id)).await?;
    let event = caller.send(calls::event_show(&order.event_id)).await?;
    let t = PageTexts::of(visitor.language);
    let f = OfficeTexts::of(visitor.language);
    let price = |seat: &SeatView| ticket_price(visitor.language, seat.price(), &event.currency);
    let mut seats: Vec<&SeatView> = order.seat_of_each_ticket().collect();
    let mut tickets = Vec::new();
    for id in &order.ticket_ids {
        let ticket = caller.send(calls::ticket_show(id)).await?;
        if ticket.is_donation() {
            continue;
        }
        // A code that changes is worthless on paper.
        let is_on_phone = ticket.changing_code.is_some();
        let code = if is_on_phone {
            Vec::new().into()
        } else {
            caller.send(calls::ticket_qr(id)).await?
        };
        tickets.push(Printed {
            when: ticket_times(visitor.language, &event, &ticket),
            ticket_type: ticket_kind(visitor.language, &ticket).unwrap_or_default(),
            price: take_seat(&mut seats, &ticket).map(price).unwrap_or_default(),
            code: String::from_utf8_lossy(&code).into_owned(),
            place: match &ticket.place {
                Some(place) => t.place_name(place),
                None => ticket.area.unwrap_or(ticket.section),
            },
            short_code: if is_on_phone {
                f.on_phone.to_owned()
            } else {
                ticket.short_code
            },
        });
    }
    Ok(PrintedOrder {
        facts: EventFacts::of(visitor.language, &event),
        name: format!("{} {number}", f.order),
        tickets,
    })
}

/// Removes the seat of a ticket from `seats`. Standing places are grouped by price there, so they are not in the order
/// of the tickets.
fn take_seat<'a>(seats: &mut Vec<&'a SeatView>, ticket: &TicketView) -> Option<&'a SeatView> {
    let at = seats.iter().position(|seat| {
        seat.section() == ticket.section
            && seat.seat_id() == ticket.seat_id.as_deref()
            && seat.ticket_type() == ticket.ticket_type.as_deref()
            && seat.is_complimentary() == ticket.complimentary
    })?;
    Some(seats.remove(at))
}
