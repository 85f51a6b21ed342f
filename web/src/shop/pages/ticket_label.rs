//! Labels of tickets on the pages where a holder chooses some of them. Only the attendee's name tells two equal passes
//! apart.

use std::collections::BTreeMap;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::problem::Code;
use api_types::tickets::TicketView;
use askama::Template;

use crate::shop::categories::Plate;
use crate::shop::{Failure, Visitor};
use crate::texts::PageTexts;

#[derive(Template)]
#[template(path = "shop/ticket_label.html")]
pub struct TicketLabel {
    plate: Plate,
    name: Option<String>,
}

/// The labels of one order's tickets.
pub struct TicketLabels {
    t: &'static PageTexts,
    names: BTreeMap<String, String>,
}

impl TicketLabels {
    pub async fn load(visitor: &Visitor, order: &str) -> Result<Self, Failure> {
        Ok(Self {
            t: PageTexts::of(visitor.language),
            names: names(visitor, order).await?,
        })
    }

    pub fn of(&self, event: &EventView, ticket: &TicketView) -> TicketLabel {
        TicketLabel {
            plate: Plate::of_ticket(self.t, event, ticket),
            name: self.names.get(&ticket.ticket_id).cloned(),
        }
    }
}

/// The attendees' names by ticket id. The box office can give them even if the event asks for none.
pub async fn names(visitor: &Visitor, order: &str) -> Result<BTreeMap<String, String>, Failure> {
    let call = calls::order_answers(order);
    let tickets = match visitor.person()?.send(call).await {
        // The owner of an address that a clerk has corrected can hold a ticket, but may not read the order's answers.
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => Vec::new(),
        answers => answers?.tickets,
    };
    let names = tickets.into_iter().filter_map(|it| it.ticket_id.zip(it.name));
    Ok(names.collect())
}
