//! The seats of an order on the box office's pages, each with the person who will use it.

use std::collections::BTreeMap;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{AnswersView, OrderView, TicketAnswers};
use api_types::problem::Code;
use web::shop::categories::{Plate, letter_of};
use web::shop::{Refusal, Visitor};

use crate::texts::PageTexts;

/// Characters of row and seat that fit a plate in the largest type, as in `F 12`.
const SHORT_LABEL_CHARS_MAX: usize = 3;

pub struct TicketLine {
    /// Of the ticket. For a reserved seat, its position in the order.
    pub id: String,
    pub plate: Plate,
    pub place: String,
    /// Empty if it is not known.
    pub name: String,
    /// Its ticket type and answers.
    pub facts: Vec<String>,
    pub is_extra: bool,
}

impl TicketLine {
    /// Identifies the ticket's row in a form. A seat does so also across a payment or a split, which change
    /// [`Self::id`].
    pub fn row_id(&self) -> &str {
        match self.plate.place {
            Some(_) => &self.place,
            None => &self.id,
        }
    }

    pub fn has_short_label(&self) -> bool {
        self.plate.place.as_ref().is_some_and(|place| {
            let label = place.row_label.chars().chain(place.seat_label.chars());
            !place.has_numbered_row() && label.count() <= SHORT_LABEL_CHARS_MAX
        })
    }

    pub fn facts_except_name(&self) -> impl Iterator<Item = &String> {
        self.facts.iter().filter(|fact| **fact != self.name)
    }
}

fn without_answers(visitor: &Visitor, order: &OrderView) -> Vec<TicketAnswers> {
    let t = PageTexts::of(visitor.language);
    let tickets = order.seat_of_each_ticket().map(|seat| TicketAnswers {
        ticket_id: None,
        transferred: false,
        not_asked: Vec::new(),
        seat: seat.place().map(|place| t.chair_name(place)),
        section: seat.place().map_or(seat.section(), |place| &place.block).to_owned(),
        ticket_type: seat.ticket_type().map(str::to_owned),
        complimentary: seat.is_complimentary(),
        name: None,
        answers: BTreeMap::new(),
    });
    tickets.collect()
}

/// The valid tickets of a paid order, or the seats of a reserved one.
pub async fn read(visitor: &Visitor, order: &OrderView, event: &EventView) -> Result<Vec<TicketLine>, Refusal> {
    let call = calls::order_answers(&order.order_id);
    let answers = match visitor.caller().send(call).await {
        // The caller has read the order, so their role does not include names and answers.
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => AnswersView {
            tickets: without_answers(visitor, order),
            ..AnswersView::default()
        },
        answers => answers?,
    };
    // The first ticket shows the answers for the whole order.
    let mut of_order = answers.order_questions.iter().filter_map(|question| {
        let answer = answers.order.get(question.id.as_ref()?)?;
        Some(format!("{} – {answer}", question.text))
    });
    let seats = order.seat_of_each_ticket();
    let lines = answers.tickets.into_iter().zip(seats).enumerate();
    let lines = lines.map(|(at, (ticket, seat))| TicketLine {
        id: order.ticket_ids.get(at).cloned().unwrap_or_else(|| at.to_string()),
        plate: Plate {
            t: PageTexts::of(visitor.language),
            letter: letter_of(event, seat.section()),
            place: seat.place().cloned(),
            section: seat.section().to_owned(),
        },
        place: match ticket.seat {
            Some(seat) => format!("{} {seat}", ticket.section),
            None => ticket.section,
        },
        name: ticket.name.unwrap_or_default(),
        is_extra: seat.is_extra(),
        facts: PageTexts::of(visitor.language)
            .type_label(ticket.ticket_type.as_deref(), ticket.complimentary)
            .filter(|_| !seat.is_extra())
            .into_iter()
            .chain(ticket.answers.into_values())
            .chain(&mut of_order)
            .collect(),
    });
    Ok(lines.collect())
}
