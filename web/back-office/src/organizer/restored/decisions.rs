//! The questions about orders as groups of fields, and the answers in a submitted form.

use std::collections::BTreeMap;

use api_types::restore::{
    RestoreAnswer, RestoreAnswerKind, RestoreDecision, RestoreQuestion, RestoreTicket, RestoredEvent,
};
use catalogue::text;
use locale::format::{LocalTime, fill, price};
use web::shop::{Failure, Form, Language};

use crate::organizer::money::short_id;
use crate::texts::RestoredTexts;

/// Beginnings of the names of fields. The order's id follows.
const TICKETS: &str = "tickets-";
const PAID: &str = "paid-";
/// The value that keeps all tickets valid.
const NONE: &str = "none";

pub struct Decision {
    pub order: String,
    pub number: String,
    pub question: String,
    pub facts: String,
    pub field: String,
    /// The `type` of its fields.
    pub input: &'static str,
    pub choices: Vec<Choice>,
}

pub struct Choice {
    pub value: String,
    pub label: String,
    pub is_checked: bool,
}

impl Decision {
    pub fn of(language: Language, decision: RestoreDecision, form: &Form) -> Self {
        let (r, order) = (RestoredTexts::of(language), decision.order_id);
        let amount = price(language, decision.amount.amount, &decision.amount.currency);
        let event = event_name(language, &decision.event);
        let (prefix, input, question, facts, choices) = match decision.question {
            RestoreQuestion::WhichTickets { paid, tickets } => {
                // A refund above the cheapest price can have been for several tickets.
                let mut prices = tickets.iter().map(|it| it.price.amount);
                let (input, question) = if prices.any(|it| it < decision.amount.amount) {
                    ("checkbox", r.which_tickets)
                } else {
                    ("radio", r.which_ticket)
                };
                let paid = price(language, paid.amount, &paid.currency);
                let facts = fill(r.refunded_part, &[&amount, &paid, &event]);
                let choices = ticket_choices(language, &tickets);
                (TICKETS, input, question.to_owned(), facts, choices)
            }
            RestoreQuestion::PaidOtherwise => {
                let choices = [("yes", r.paid_out), ("no", r.still_owed)];
                let choices = choices.map(|(value, label)| (value.to_owned(), label.to_owned()));
                let question = fill(r.paid_otherwise, &[&amount]);
                let facts = fill(r.ask_box_office, &[&event]);
                (PAID, "radio", question, facts, choices.into())
            }
        };
        let field = format!("{prefix}{order}");
        let choice = |(value, label): (String, String)| Choice {
            is_checked: form.all(&field).any(|it| it == value),
            value,
            label,
        };
        Self {
            number: short_id(&order),
            order,
            question,
            facts,
            input,
            choices: choices.into_iter().map(choice).collect(),
            field,
        }
    }
}

/// The event's name with its date.
pub fn event_name(language: Language, event: &RestoredEvent) -> String {
    let Some(at) = event.starts_at.as_deref().and_then(text::parse_time) else {
        return event.name.clone();
    };
    let at = LocalTime::new(at, event.time_zone.as_deref().unwrap_or_default());
    format!("{} ({})", event.name, at.short_with_year(language))
}

/// Values and labels. Prices are shown if they differ.
fn ticket_choices(language: Language, tickets: &[RestoreTicket]) -> Vec<(String, String)> {
    let mut pairs = tickets.iter().zip(tickets.iter().skip(1));
    let has_prices = pairs.any(|(one, next)| one.price.amount != next.price.amount);
    let choice = |ticket: &RestoreTicket| {
        let (name, cost) = (&ticket.name, &ticket.price);
        let label = if has_prices {
            format!("{name}, {}", price(language, cost.amount, &cost.currency))
        } else {
            name.clone()
        };
        (ticket.index.to_string(), label)
    };
    let count = tickets.len().to_string();
    let none = fill(RestoredTexts::of(language).stay_valid, &[&count]);
    let choices = tickets.iter().map(choice);
    choices.chain([(NONE.to_owned(), none)]).collect()
}

/// Each answer with the id of its order. `None` if both tickets and "none" are selected for an order.
pub fn answers(form: &Form) -> Result<Option<Vec<(&str, RestoreAnswer)>>, Failure> {
    let mut fields = BTreeMap::<&str, Vec<&str>>::new();
    for (name, value) in &form.0 {
        fields.entry(name).or_default().push(value);
    }
    let mut answers = Vec::new();
    for (name, values) in fields {
        let (order, answer, indexes) = if let Some(order) = name.strip_prefix(TICKETS) {
            let indexes = match values[..] {
                [NONE] => Ok(Vec::new()),
                _ if values.contains(&NONE) => return Ok(None),
                _ => values.iter().map(|it| it.parse()).collect(),
            };
            let indexes = indexes.map_err(|_| Failure::BadForm)?;
            (order, RestoreAnswerKind::RefundedTickets, indexes)
        } else if let Some(order) = name.strip_prefix(PAID) {
            let answer = match values[..] {
                ["yes"] => RestoreAnswerKind::PaidOut,
                ["no"] => RestoreAnswerKind::StillOwed,
                _ => return Err(Failure::BadForm),
            };
            (order, answer, Vec::new())
        } else {
            continue;
        };
        text::parse_order(order).ok_or(Failure::BadForm)?;
        answers.push((order, RestoreAnswer { answer, indexes }));
    }
    Ok(Some(answers))
}
