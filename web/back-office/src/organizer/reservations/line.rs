//! A reservation in words.

use api_types::events::EventView;
use api_types::reservations::ReservationView;
use locale::format::{fill, price};
use web::shop::Language;
use web::shop::format::event_time;

use crate::texts::GroupTexts;

pub struct ReservationLine {
    pub id: String,
    pub number: String,
    /// The order number if the visitor may not see the customer.
    pub who: String,
    /// One entry for each row.
    pub seats: Vec<String>,
    /// One entry for each ticket type.
    pub tickets: Vec<String>,
    pub price: String,
    pub until: String,
    /// Empty without an invoice.
    pub invoice: &'static str,
}

impl ReservationLine {
    pub fn new(language: Language, event: &EventView, view: &ReservationView) -> Self {
        let g = GroupTexts::of(language);
        let tickets = view.tickets.iter().map(|line| {
            let name = if line.complimentary {
                g.complimentary
            } else {
                line.ticket_type.as_deref().unwrap_or(g.ticket)
            };
            format!("{} × {name}", line.count)
        });
        let who = view.name.as_ref().or(view.email.as_ref());
        let until = event_time(language, Some(&view.until), event.about.time_zone.as_deref());
        Self {
            id: view.order_id.clone(),
            number: view.number.clone(),
            who: who.unwrap_or(&view.number).clone(),
            seats: view.seats.clone(),
            tickets: tickets.collect(),
            price: price(language, view.price.amount, &view.price.currency),
            until: fill(g.held_until, &[&until]),
            invoice: match view.invoices.last() {
                Some(latest) if latest.current => g.invoiced,
                Some(_) => g.invoice_outdated,
                None => "",
            },
        }
    }
}
