//! The names and answers of an unpaid order at the tickets of its successor.

use api_types::problem::Problem;
use base::Context;
use catalogue::{EventRecord, Question};
use ledger::orders::Order;
use ledger::{OrderId, SeatNo, SectionNo};

use super::names::Seat;
use super::stored::{Answered, StoredAnswers, answers_of, save_changes};
use super::{answer_question, catch_up_with_people, order_questions, seats};
use crate::orders::find::{FoundOrder, wait_until_held};

/// The properties by which answers follow a ticket.
pub(crate) struct AnsweredTicket {
    /// The key of its answers.
    pub at: Seat,
    pub section: SectionNo,
    pub seat: Option<SeatNo>,
    /// `None` if the event no longer has the type.
    pub ticket_type: Option<u8>,
}

fn tickets_of(order: &Order) -> Vec<AnsweredTicket> {
    let tickets = seats(order).zip(order.lines());
    let tickets = tickets.map(|(at, line)| AnsweredTicket {
        at,
        section: line.section,
        seat: line.seat,
        ticket_type: Some(line.price.ticket_type),
    });
    tickets.collect()
}

/// Copies the answers of `earlier` to the order `new` of the same buyer, unless that order has answers already.
pub(crate) async fn keep_answers(
    context: &Context,
    record: &EventRecord,
    earlier: &Order,
    new: OrderId,
) -> Result<(), Problem> {
    catch_up_with_people(context).await?;
    let known = answers_of(context, earlier.buyer, earlier.id)?;
    if known.is_empty() || !answers_of(context, earlier.buyer, new)?.is_empty() {
        return Ok(());
    }
    let FoundOrder::Open(order) = wait_until_held(context, new, earlier.buyer).await? else {
        return Ok(());
    };
    let old = tickets_of(earlier);
    let replaced = replace_answers(context, record, &old, &known, &order);
    replaced.await.map(drop)
}

/// Gives `order` the `known` answers of the tickets `old`. Returns whether some were left out.
pub(crate) async fn replace_answers(
    context: &Context,
    record: &EventRecord,
    old: &[AnsweredTicket],
    known: &StoredAnswers,
    order: &Order,
) -> Result<bool, Problem> {
    let mut answers = matched(record, old, known, order);
    let is_left_out = answers.count() < known.count();
    let before = answers_of(context, order.buyer, order.id)?;
    if !answers.is_empty() && answers != before {
        // At a protected event no name is removed, as in `names::check_unlocked`.
        for (leg, at) in seats(order).filter(|_| record.details.has_resale_protection) {
            if let (Some(name), None) = (before.name(record, leg, at), answers.name(record, leg, at)) {
                answers.set_name(record, (leg, at), &name);
            }
        }
        save_changes(context, record, order.buyer, order.id, [&before, &answers]).await?;
    }
    Ok(is_left_out)
}

/// A seat that stays keeps its answers. Among the other tickets, the second one of a product and a type gets the
/// answers of the second one, whatever their price tiers and their positions in the orders are. The remaining answers
/// go to other admissions, preferably of the same type.
fn matched(record: &EventRecord, old: &[AnsweredTicket], known: &StoredAnswers, order: &Order) -> StoredAnswers {
    let new = tickets_of(order);
    let admits = |it: &AnsweredTicket| {
        let area = record.details.area_of(it.section);
        area.is_none_or(|it| !it.is_extra())
    };
    let pairs = pair_tickets(old, &new, |old, new| {
        let is_product = record.product_name(old.section) == record.product_name(new.section);
        let (is_type, admit) = (old.ticket_type == new.ticket_type, admits(old) && admits(new));
        let is_seat = old.seat.is_some() && (old.section, old.seat) == (new.section, new.seat);
        let rules = [is_seat, is_product && is_type, admit && is_type, admit];
        rules.iter().position(|fits| *fits)
    });
    let mut answers = StoredAnswers::default();
    let questions = Vec::from_iter(record.details.ticket_questions());
    for (from, to) in pairs {
        if let Some(answered) = known.of_seat(old[from].at.0, old[from].at.1) {
            answers.set(new[to].at, still_valid(&questions, answered));
        }
    }
    let questions = Vec::from_iter(order_questions(record, order));
    answers.set_of_order(still_valid(&questions, &known.of_order()));
    answers
}

/// The answers that one of the `questions` accepts now.
fn still_valid(questions: &[&Question], answered: &Answered) -> Answered {
    let mut valid = answered.clone();
    valid.retain(|id, answer| {
        let asked = questions.iter().copied();
        id == super::GIVEN_NAME || answer_question(asked, &mut Answered::new(), id, answer).is_ok()
    });
    valid
}

/// The index in `old` and the index in `new` of each ticket that stays. `rank` is lowest for the tickets that fit best,
/// and `None` for those that do not fit. Tickets with the same rank are paired in their order.
pub fn pair_tickets<T>(old: &[T], new: &[T], rank: impl Fn(&T, &T) -> Option<usize>) -> Vec<(usize, usize)> {
    let mut candidates = Vec::new();
    for (to, new) in new.iter().enumerate() {
        let ranks = old.iter().enumerate();
        candidates.extend(ranks.filter_map(|(from, old)| Some((rank(old, new)?, to, from))));
    }
    candidates.sort_unstable();
    let mut pairs: Vec<(usize, usize)> = Vec::new();
    for (_, to, from) in candidates {
        if pairs.iter().all(|it| it.0 != from && it.1 != to) {
            pairs.push((from, to));
        }
    }
    pairs
}
