//! Access to answers after a transfer: the recipient reads and changes those of their own tickets, and the buyer can no
//! longer change the names on them. Orders without transfers are left to [`sale::orders::answers`].

use std::sync::Arc;

use api_types::orders::{AnswersRequest, AnswersView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::halls::Places;
use base::identity::{Caller, Role};
use catalogue::{EventRecord, Question};
use ledger::BuyerId;
use ledger::orders::Order;
use sale::events::questions::{id_text, ticket_questions};
use sale::orders::answers::names::{Seat, check_unlocked, holder_of};
use sale::orders::answers::stored::{answers_of, save_changes};
use sale::orders::answers::{
    StoredAnswers, answer_question, catch_up_with_people, kind_of, questions_to_answer, seats, view,
};
use sale::orders::corrections::report_correction;
use sale::orders::held_tickets::find_with_tickets;
use sale::orders::{Answered, FoundOrder};

/// Questions and answers for the tickets of an order, as far as the caller may see them.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<AnswersView, Problem> {
    match SharedOrder::find(context, &caller, id).await? {
        Some(shared) => shared.view(context),
        None => sale::orders::answers::show(context, caller, id).await,
    }
}

/// Changes answers until the event begins.
///
/// # Errors
/// `TICKET_PASSED_ON` for another name on a ticket that the buyer has transferred.
pub async fn change(
    context: &Context,
    caller: Caller,
    id: &str,
    request: AnswersRequest,
) -> Result<AnswersView, Problem> {
    let Some(mut shared) = SharedOrder::find(context, &caller, id).await? else {
        return sale::orders::answers::change(context, caller, id, request).await;
    };
    if shared.is_for_buyer() {
        shared.check_names(&request)?;
        let changed = sale::orders::answers::change(context, caller, id, request).await?;
        return Ok(shared.for_caller(changed));
    }
    let starts_at = shared.record.details.starts_at;
    if starts_at.is_some_and(|at| at <= context.backend.now()) {
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, "the event has begun"));
    }
    let before = shared.answers.clone();
    shared.apply(request)?;
    let change = [&before, &shared.answers];
    save_changes(context, &shared.record, shared.caller, shared.order.id, change).await?;
    report_correction(context, shared.order.id).await?;
    shared.view(context)
}

/// An order with transferred tickets, from the point of view of its buyer or of a recipient.
struct SharedOrder {
    order: Order,
    record: Arc<EventRecord>,
    caller: BuyerId,
    /// Each seat, and whether the caller holds its ticket.
    seats: Vec<(Seat, bool)>,
    /// The caller's own.
    answers: StoredAnswers,
}

impl SharedOrder {
    /// `None` for staff, and for a buyer who holds all tickets.
    async fn find(context: &Context, caller: &Caller, id: &str) -> Result<Option<Self>, Problem> {
        if caller.role != Role::Buyer {
            return Ok(None);
        }
        let (found, record, caller) = find_with_tickets(context, id, caller).await?;
        let FoundOrder::Open(order) = &found else {
            return Ok(None);
        };
        let held = seats(order).map(|seat| Ok((seat, holder_of(context, order, seat)? == caller)));
        let seats = held.collect::<Result<Vec<_>, Problem>>()?;
        if caller == order.buyer && seats.iter().all(|(_, is_own)| *is_own) {
            return Ok(None);
        }
        catch_up_with_people(context).await?;
        Ok(Some(Self {
            answers: answers_of(context, caller, order.id)?,
            order: Order::clone(order),
            record,
            caller,
            seats,
        }))
    }

    fn is_for_buyer(&self) -> bool {
        self.caller == self.order.buyer
    }

    fn view(&self, context: &Context) -> Result<AnswersView, Problem> {
        let places = Places::of(context, &self.record)?;
        Ok(self.for_caller(view(&places, &self.order, &self.answers)))
    }

    /// Marks the tickets of other holders for the buyer, and removes them for a recipient.
    fn for_caller(&self, mut view: AnswersView) -> AnswersView {
        for (ticket, (_, is_own)) in view.tickets.iter_mut().zip(&self.seats) {
            ticket.transferred = !is_own;
        }
        if !self.is_for_buyer() {
            view.order_questions.clear();
            view.tickets.retain(|ticket| !ticket.transferred);
            let seats = self.seats.iter().filter(|(_, is_own)| *is_own);
            let mut own = seats.zip(&view.tickets);
            view.complete = own.all(|((seat, _), it)| self.check_complete(*seat, &it.answers, "").is_ok());
        }
        view
    }

    /// Ignores stored answers to questions that the organizer has removed.
    fn check_complete(&self, seat: Seat, answered: &Answered, field: &str) -> Result<(), Problem> {
        let mut questions = questions_to_answer(&self.record, &self.order, seat);
        let is_open = |question: &&Question| {
            let id = id_text(question.id);
            let answer = answered.get(&id).map_or("", String::as_str);
            let mut valid = Answered::new();
            let checked = answer_question([*question].into_iter(), &mut valid, &id, answer);
            !question.is_optional && (checked.is_err() || valid.is_empty())
        };
        let Some(question) = questions.find(is_open) else {
            return Ok(());
        };
        let problem = Problem::new(Code::ANSWERS_MISSING, "this answer is needed");
        Err(problem.at(format!("{field}.{}", id_text(question.id))))
    }

    fn check_names(&self, request: &AnswersRequest) -> Result<(), Problem> {
        let Some(id) = self.record.name_questions().next().map(id_text) else {
            return Ok(());
        };
        for (at, ((seat, is_own), given)) in self.seats.iter().zip(&request.tickets).enumerate() {
            let known = self.answers.name(&self.record, seat.0, seat.1).unwrap_or_default();
            if !is_own && given.get(&id).is_some_and(|name| name.trim() != known) {
                let problem = Problem::new(Code::TICKET_PASSED_ON, "only its holder can change the name");
                return Err(problem.at(format!("tickets[{at}].{id}")));
            }
        }
        Ok(())
    }

    /// Applies a recipient's request, which has one entry for each of their tickets.
    fn apply(&mut self, request: AnswersRequest) -> Result<(), Problem> {
        if !request.order.is_empty() {
            return Err(Problem::field("order", "only the buyer answers for the order"));
        }
        let own = self.seats.iter().filter(|(_, is_own)| *is_own);
        let own: Vec<Seat> = own.map(|(seat, _)| *seat).collect();
        if request.tickets.len() != own.len() {
            let detail = format!("{} entries, one for each ticket", own.len());
            return Err(Problem::field("tickets", detail));
        }
        let before = self.answers.clone();
        for (at, (&seat, given)) in own.iter().zip(request.tickets).enumerate() {
            let field = format!("tickets[{at}]");
            let mut answered = self.answers.of_seat(seat.0, seat.1).cloned().unwrap_or_default();
            for (id, answer) in given {
                answer_question(
                    ticket_questions(&self.record, kind_of(&self.order, seat)),
                    &mut answered,
                    &id,
                    &answer,
                )
                .map_err(|detail| Problem::field(format!("{field}.{id}"), detail))?;
            }
            self.check_complete(seat, &answered, &field)?;
            self.answers.set(seat, answered);
        }
        check_unlocked(&self.record, &self.order, own, [&before, &self.answers])
    }
}
