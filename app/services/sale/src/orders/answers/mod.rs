//! Attendee names and answers to the organizer's questions, for an order and for each of its tickets.
//!
//! The buyer enters the names and answers while the seats are held. Required answers must be complete before the
//! payment. The buyer can change them until the event begins, except for locked names ([`names::are_locked`]).

pub mod exchanged;
pub mod names;
pub mod replaced;
pub mod stored;

use std::collections::{BTreeMap, BTreeSet};

use api_types::orders::{AnswersRequest, AnswersView, TicketAnswers};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::halls::Places;
use base::identity::{Caller, Role};
use base::text_fields::is_line;
use catalogue::backend::SYSTEM;
use catalogue::{EventRecord, Question, QuestionKind};
use ledger::orders::Order;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::seats::Ticket;
use ledger::step::Step;
use ledger::{BuyerId, OrderId, PlaceMask, SectionNo, Timestamp};

use super::corrections::report_correction;
use super::find::{self, FoundOrder};
use super::seat_view::type_name;
use crate::events::questions::{TicketKind, current_answers, id_text, is_asked, question_view, ticket_questions};
use stored::{answers_of, is_missing, save_answers, save_changes};

pub(crate) use stored::Answered;
pub use stored::{GIVEN_NAME, StoredAnswers};

const ANSWER_CHARS_MAX: usize = 200;

/// Size limit of a request with answers: enough for 64 tickets with ten answers each.
pub const REQUEST_BYTES_MAX: usize = 512 << 10;

/// How long buyers' answers to the organizer's questions are kept after the event, in milliseconds.
const KEPT_MS: u64 = 366 * 24 * 3_600_000;

/// The questions for the tickets of an order, and their answers.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<AnswersView, Problem> {
    let (mut found, record) = find::find_visible(context, id, &caller, Task::Customers, false).await?;
    if found.phase() == OrderPhase::Opening {
        // Until all seats are held, it is not known for how many tickets to ask.
        found = find::wait_until_held(context, found.id(), found.buyer()).await?;
    }
    let order = open_order(&found)?;
    let is_buyer = caller.person == order.buyer || caller.role == Role::Buyer;
    if has_answers(&record, order) || !is_buyer {
        // They may have been given through another node a moment ago.
        catch_up_with_people(context).await?;
    }
    let answers = if is_buyer {
        answers_of(context, order.buyer, order.id)?
    } else {
        names::of_holders(context, order)?
    };
    Ok(view(&Places::of(context, &record)?, order, &answers))
}

/// Saves the buyer's answers for an order and its tickets. After the checkout, they can be changed until the event
/// begins.
pub async fn change(
    context: &Context,
    caller: Caller,
    id: &str,
    request: AnswersRequest,
) -> Result<AnswersView, Problem> {
    let buyer = caller.require_buyer()?;
    let found = find::find_own_held(context, id, buyer).await?;
    let order = open_order(&found)?;
    let record = context.event(order.event)?;
    let now = context.backend.now();
    let has_begun = record.details.starts_at.is_some_and(|starts_at| starts_at <= now);
    if has_begun && order.phase() != OrderPhase::Held {
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, "the event has begun"));
    }
    catch_up_with_people(context).await?;
    let before = answers_of(context, buyer, order.id)?;
    let mut answers = before.clone();
    apply_answers(request, &record, order, &mut answers)?;
    names::check_unlocked(&record, order, seats(order), [&before, &answers])?;
    // Before the payment, an unfinished form can be saved.
    if order.phase() != OrderPhase::Held
        && let Some(field) = missing(&record, order, &answers)
    {
        return Err(Problem::new(Code::ANSWERS_MISSING, "this answer is needed").at(field));
    }
    save_changes(context, &record, buyer, order.id, [&before, &answers]).await?;
    // Answers given at the checkout need no fact in the feed, because the facts of the payment follow.
    if order.phase() != OrderPhase::Held || order.is_reservation() {
        report_correction(context, order.id).await?;
    }
    Ok(view(&Places::of(context, &record)?, order, &answers))
}

/// Checks before a payment that all required questions are answered.
///
/// # Errors
/// `ANSWERS_MISSING` if a held order lacks answers that are required for payment.
pub(crate) async fn require_complete(context: &Context, found: &FoundOrder) -> Result<(), Problem> {
    let FoundOrder::Open(order) = found else {
        return Ok(());
    };
    let record = context.event(order.event)?;
    let questions = &record.details.questions;
    if order.phase() != OrderPhase::Held || questions.iter().all(|question| question.is_optional) {
        return Ok(());
    }
    let is_complete = || {
        let answers = answers_of(context, order.buyer, order.id)?;
        Ok::<_, Problem>(missing(&record, order, &answers).is_none())
    };
    if is_complete()? {
        return Ok(());
    }
    catch_up_with_people(context).await?;
    if is_complete()? {
        Ok(())
    } else {
        let detail = "answer the organizer's questions first: /api/v1/orders/{id}/answers";
        Err(Problem::new(Code::ANSWERS_MISSING, detail))
    }
}

/// Whether an order can have stored answers. The box office can enter names even if the event has no questions.
fn has_answers(record: &EventRecord, order: &Order) -> bool {
    !record.details.questions.is_empty() || order.is_by_office()
}

/// Whether any selected seat of a reservation has a name or an answer. `places` are the selected seats.
pub async fn are_answered(context: &Context, order: &Order, places: PlaceMask) -> Result<bool, Problem> {
    catch_up_with_people(context).await?;
    let known = answers_of(context, order.buyer, order.id)?;
    let mut chosen = seats(order).filter(|(leg, at)| places.contains(order.place(*leg, *at)));
    Ok(chosen.any(|(leg, at)| known.of_seat(leg, at).is_some()))
}

/// Copies attendee names and answers to the two orders into which the reservation `before` was split, so that each name
/// and answer stays with its seat. The order `part` has received the seats in `places`, and the order `rest` has
/// received the remaining seats.
pub async fn split_answers(
    context: &Context,
    record: &EventRecord,
    before: &Order,
    places: PlaceMask,
    [rest, part]: [&Order; 2],
) -> Result<(), Problem> {
    catch_up_with_people(context).await?;
    let known = answers_of(context, before.buyer, before.id)?;
    if known.is_empty() {
        return Ok(());
    }
    for (order, places) in [(part, places), (rest, PlaceMask::ALL.without(places))] {
        let earlier = seats(before).filter(|(leg, at)| places.contains(before.place(*leg, *at)));
        let mut answers = StoredAnswers::default();
        if order.buyer == before.buyer {
            answers.set_of_order(known.of_order());
        }
        for ((leg, at), seat) in earlier.zip(seats(order)) {
            answers.set(seat, known.of_seat(leg, at).cloned().unwrap_or_default());
        }
        save_answers(context, record, order.buyer, order.id, &answers).await?;
    }
    Ok(())
}

/// Copies the names and answers of a held order to the order `new`. This is needed when a held order is replaced by an
/// order that belongs to a different buyer.
pub(crate) async fn copy_answers(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    buyer: BuyerId,
    new: OrderId,
) -> Result<(), Problem> {
    catch_up_with_people(context).await?;
    let known = answers_of(context, order.buyer, order.id)?;
    if known.is_empty() {
        Ok(())
    } else {
        save_answers(context, record, buyer, new, &known).await
    }
}

/// Validates the answers that the new holder of a transferred ticket has given.
///
/// # Errors
/// An answer is not valid, or one that the organizer needs is missing. `field` names the answers in the request.
pub fn holder_answers(
    record: &EventRecord,
    kind: TicketKind,
    given: &BTreeMap<String, String>,
    field: &str,
) -> Result<Answered, Problem> {
    let mut answered = Answered::new();
    for (id, answer) in given {
        answer_question(ticket_questions(record, kind), &mut answered, id, answer)
            .map_err(|detail| Problem::field(format!("{field}.{id}"), detail))?;
    }
    let mut questions = ticket_questions(record, kind);
    if let Some(question) = questions.find(|question| is_missing(question, Some(&answered))) {
        let field = format!("{field}.{}", id_text(question.id));
        return Err(Problem::new(Code::ANSWERS_MISSING, "this answer is needed").at(field));
    }
    Ok(answered)
}

/// Stores the answers of a ticket's new holder. They take precedence over the previous holder's answers.
pub async fn save_holder_answers(
    context: &Context,
    holder: BuyerId,
    ticket: &Ticket,
    answered: &Answered,
) -> Result<(), Problem> {
    if answered.is_empty() {
        return Ok(());
    }
    let record = context.event(ticket.section.event)?;
    catch_up_with_people(context).await?;
    let before = answers_of(context, holder, ticket.order)?;
    let mut answers = before.clone();
    answers.set((ticket.leg.into(), ticket.ordinal), answered.clone());
    save_changes(context, &record, holder, ticket.order, [&before, &answers]).await
}

/// Moves names and answers along with their tickets after a change of seats.
pub async fn move_answers(context: &Context, record: &EventRecord, order: OrderId) -> Result<(), Problem> {
    let found = context.read(order.home(), |ledger, _| ledger.order(order).cloned())?;
    let Some(order) = found else {
        return Ok(());
    };
    catch_up_with_people(context).await?;
    let moved = order.moves().last();
    let pairs: Vec<_> = moved.map_or(Vec::new(), |moved| moved.pairs().collect());
    let mut holders = BTreeSet::new();
    for shard in order.tickets().map(|id| id.shard()).collect::<BTreeSet<_>>() {
        context.backend.catch_up(shard, context.config.limits.deadline).await?;
        context.read(shard, |ledger, _| {
            // A shard that has not carried out the move yet has the holders in its prepared step.
            for prepared in ledger.prepared_steps() {
                if let Step::Sell { hold, moved, .. } = &prepared.step
                    && hold.leg.order == order.id
                {
                    holders.extend(moved.iter().filter_map(|ticket| ticket.holder));
                }
            }
            let tickets = order.tickets().filter_map(|id| ledger.tickets().get(id));
            holders.extend(tickets.map(|ticket| ticket.buyer));
        })?;
    }
    for holder in holders.into_iter().chain([order.buyer]) {
        let mut answers = answers_of(context, holder, order.id)?;
        let before = answers.clone();
        for (from, to) in &pairs {
            let seats = order.seat_at(*from).zip(order.seat_at(*to));
            let Some(((leg, ordinal), new)) = seats else {
                continue;
            };
            if let Some(answered) = answers.of_seat(leg, ordinal).cloned() {
                answers.set((leg, ordinal), Answered::new());
                answers.set(new, answered);
            }
        }
        if answers != before {
            save_changes(context, record, holder, order.id, [&before, &answers]).await?;
        }
    }
    Ok(())
}

pub fn open_order(found: &FoundOrder) -> Result<&Order, Problem> {
    match found {
        FoundOrder::Open(order) => Ok(order),
        FoundOrder::Closed(_) => Err(Problem::new(Code::ORDER_OVER, "the order is over")),
    }
}

/// The seats of an order that were not returned, each as the number of its leg and its index within that leg.
pub fn seats(order: &Order) -> impl Iterator<Item = (usize, u8)> + '_ {
    order.held_legs().into_iter().flat_map(move |leg| {
        let number = usize::from(leg.leg);
        let returned = order.returned_seats(number);
        let seats = 0..leg.seats.count() as u8;
        seats
            .filter(move |seat| !returned.contains(*seat))
            .map(move |seat| (number, seat))
    })
}

/// The section of an order's leg. `leg` is a number from [`seats`].
pub fn section_of(order: &Order, leg: usize) -> SectionNo {
    let held = order.legs.get(leg).and_then(|it| it.held(leg as u8));
    held.map(|it| it.section).unwrap_or_default()
}

/// The section and the ticket type of one of the [`seats`] of an order.
pub fn kind_of(order: &Order, (leg, ordinal): (usize, u8)) -> TicketKind {
    let price = order.seat_price(leg, ordinal);
    TicketKind {
        section: section_of(order, leg),
        ticket_type: price.map_or(0, |it| it.ticket_type),
    }
}

/// The organizer's questions that this order has to answer once, rather than for each ticket. A question is included
/// only if it applies to at least one of the order's tickets, including returned ones.
fn order_questions<'a>(record: &'a EventRecord, order: &'a Order) -> impl Iterator<Item = &'a Question> {
    record.details.order_questions().filter(move |question| {
        let mut legs = order.held_legs().into_iter();
        legs.any(|leg| {
            let mut kinds = (0..leg.seats.count() as u8).map(|at| kind_of(order, (leg.leg.into(), at)));
            kinds.any(|kind| is_asked(record, question, kind))
        })
    })
}

/// The questions that the holder of a seat can answer. A locked name is not among them, so a ticket that the box office
/// has sold without one does not keep its holder from changing other answers.
pub fn questions_to_answer<'a>(
    record: &'a EventRecord,
    order: &Order,
    seat: names::Seat,
) -> impl Iterator<Item = &'a Question> + use<'a> {
    let is_locked = names::are_locked(record, order);
    ticket_questions(record, kind_of(order, seat))
        .filter(move |question| !is_locked || question.kind != QuestionKind::Name)
}

/// Finds the first required question that has no answer, and returns the JSON path at which a request has to supply the
/// answer. An example is `tickets[0].ID`, where `ID` is the question's id. `None` if no answer is missing.
fn missing(record: &EventRecord, order: &Order, answers: &StoredAnswers) -> Option<String> {
    let seats = seats(order).enumerate();
    let mut missing = seats.flat_map(|(at, (leg, seat))| {
        let answered = answers.of_seat(leg, seat);
        questions_to_answer(record, order, (leg, seat))
            .filter(move |question| is_missing(question, answered))
            .map(move |question| format!("tickets[{at}].{}", id_text(question.id)))
    });
    missing.next().or_else(|| {
        let answered = answers.of_order();
        let mut questions = order_questions(record, order);
        let question = questions.find(|question| is_missing(question, Some(&answered)))?;
        Some(format!("order.{}", id_text(question.id)))
    })
}

/// The time at which the answers and other personal data of an event's ticket holders are deleted. This is one year
/// after the event. If the event is already over, it is one year after `now`.
pub fn kept_until(record: &EventRecord, now: Timestamp) -> Timestamp {
    let details = &record.details;
    let end = details.ends_at.or(details.starts_at);
    end.unwrap_or(record.plan.rules.opens_at).max(now).plus_ms(KEPT_MS)
}

pub fn apply_answers(
    request: AnswersRequest,
    record: &EventRecord,
    order: &Order,
    answers: &mut StoredAnswers,
) -> Result<(), Problem> {
    let seats: Vec<(usize, u8)> = seats(order).collect();
    if request.tickets.len() != seats.len() {
        let detail = format!("{} entries, one for each ticket", seats.len());
        return Err(Problem::field("tickets", detail));
    }
    for (at, (seat, given)) in seats.into_iter().zip(request.tickets).enumerate() {
        let mut answered = answers.of_seat(seat.0, seat.1).cloned().unwrap_or_default();
        for (id, answer) in given {
            let refused = |detail: String| Problem::field(format!("tickets[{at}].{id}"), detail);
            answer_question(
                ticket_questions(record, kind_of(order, seat)),
                &mut answered,
                &id,
                &answer,
            )
            .map_err(refused)?;
        }
        answers.set(seat, answered);
    }
    let mut answered = answers.of_order();
    for (id, answer) in request.order {
        answer_question(order_questions(record, order), &mut answered, &id, &answer)
            .map_err(|detail| Problem::field(format!("order.{id}"), detail))?;
    }
    answers.set_of_order(answered);
    Ok(())
}

/// Whether `answer` is a valid answer to a question that asks for a name or for free text. It must be a single line of
/// limited length.
pub fn is_text_answer(answer: &str) -> bool {
    is_line(answer, ANSWER_CHARS_MAX)
}

pub fn is_date(answer: &str) -> bool {
    let date = answer.parse::<jiff::civil::Date>();
    date.is_ok_and(|it| it.year() > 0 && it.to_string() == answer)
}

/// Validates the answer to the question `id` and stores it in `answered`. An empty answer deletes the stored one.
///
/// # Errors
/// The answer is invalid. The error's text describes the expected answer.
pub fn answer_question<'a>(
    mut questions: impl Iterator<Item = &'a Question>,
    answered: &mut Answered,
    id: &str,
    answer: &str,
) -> Result<(), String> {
    let question = questions.find(|question| id_text(question.id) == id);
    let question = question.ok_or("no such question is asked here")?;
    let answer = answer.trim();
    if answer.is_empty() {
        answered.remove(id);
        return Ok(());
    }
    match question.kind {
        QuestionKind::Name | QuestionKind::Text if !is_text_answer(answer) => {
            return Err(format!("at most {ANSWER_CHARS_MAX} characters in one line"));
        }
        QuestionKind::Choice if !question.options.iter().any(|option| option == answer) => {
            return Err(format!("one of: {}", question.options.join(", ")));
        }
        QuestionKind::Consent if answer != "yes" => return Err("yes, or nothing".to_owned()),
        QuestionKind::Date if !is_date(answer) => return Err("a date as YYYY-MM-DD".to_owned()),
        _ => {}
    }
    answered.insert(id.to_owned(), answer.to_owned());
    Ok(())
}

pub fn view(places: &Places<'_>, order: &Order, answers: &StoredAnswers) -> AnswersView {
    let record = places.record();
    let legs = order.held_legs();
    let ticket = |(number, ordinal): (usize, u8)| {
        let leg = legs.iter().find(|leg| usize::from(leg.leg) == number);
        let leg = leg.expect("a seat belongs to a leg");
        let place = match &leg.seats {
            LegSeats::Numbered(seats) => {
                let seat = seats.as_slice()[usize::from(ordinal)];
                Some(places.seat(leg.section, seat))
            }
            LegSeats::Standing(_) => None,
        };
        let seat = place
            .as_ref()
            .map(|place| format!("{} {}", place.row_label, place.seat_label));
        let price = order.seat_price(number, ordinal);
        let ticket = order.leg_tickets(number).get(usize::from(ordinal)).copied();
        let all = record.details.ticket_questions();
        let kind = kind_of(order, (number, ordinal));
        let not_asked = all.filter(|it| !is_asked(record, it, kind));
        TicketAnswers {
            not_asked: not_asked.map(|it| id_text(it.id)).collect(),
            ticket_id: ticket.map(|id| catalogue::text::id(id.0)),
            transferred: false,
            seat,
            section: match place {
                Some(place) => place.block,
                None => record.product_name(leg.section).to_owned(),
            },
            ticket_type: type_name(record, kind.ticket_type),
            complimentary: price.is_some_and(|price| super::seat_view::is_complimentary(record, price)),
            name: answers.name(record, number, ordinal),
            answers: current_answers(record, kind, answers.of_seat(number, ordinal)),
        }
    };
    AnswersView {
        questions: record.details.ticket_questions().map(question_view).collect(),
        tickets: seats(order).map(ticket).collect(),
        order_questions: order_questions(record, order).map(question_view).collect(),
        order: answers.of_order(),
        complete: missing(record, order, answers).is_none(),
        names_locked: names::are_locked(record, order),
    }
}

/// Waits until the local replica of the people's store has applied every change that any node acknowledged before this
/// call.
pub async fn catch_up_with_people(context: &Context) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    Ok(context.backend.catch_up(SYSTEM, deadline).await?)
}
