//! Copying of attendee names and answers to checkout questions when tickets are exchanged for another date. An answer
//! is copied to the new order only if the new event asks the same question.

use api_types::problem::Problem;
use base::Context;
use catalogue::{EventRecord, Question};
use ledger::exchanges::ExchangeTickets;
use ledger::orders::Order;

use super::stored::{Answered, StoredAnswers, answers_of, save_answers};
use crate::events::questions::id_text;

pub async fn copy(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    target: &EventRecord,
    exchange: &ExchangeTickets,
) -> Result<(), Problem> {
    let known = answers_of(context, order.buyer, order.id)?;
    let mut answers = StoredAnswers::default();
    answers.set_of_order(matching(&known.of_order(), record, target));
    let legs = exchange.legs.iter().enumerate();
    let seats = legs.flat_map(|(leg, it)| (0..it.want.count() as u8).map(move |at| (leg, at)));
    for ((leg, ordinal), seat) in exchange.tickets.iter().filter_map(|id| order.place_of(*id)).zip(seats) {
        if let Some(answered) = known.of_seat(leg, ordinal) {
            answers.set(seat, matching(answered, record, target));
        }
        if let Some(name) = known.name(record, leg, ordinal) {
            answers.set_name(target, seat, &name);
        }
    }
    if answers.is_empty() {
        return Ok(());
    }
    save_answers(context, target, order.buyer, exchange.order, &answers).await
}

/// Maps answers to the ids of the identical questions of the event `target`. Answers without such a question are
/// dropped.
fn matching(answered: &Answered, record: &EventRecord, target: &EventRecord) -> Answered {
    let answer = |new: &Question| {
        let mut questions = record.details.questions.iter();
        let old =
            questions.find(|old| (old.kind, &old.text, old.is_per_order) == (new.kind, &new.text, new.is_per_order))?;
        let answer = answered.get(&id_text(old.id))?;
        let is_possible = new.options.is_empty() || new.options.contains(answer);
        is_possible.then(|| (id_text(new.id), answer.clone()))
    };
    target.details.questions.iter().filter_map(answer).collect()
}
