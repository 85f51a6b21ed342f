//! `/organizer/orders/{id}/answers`: the form in which staff enter and correct the answers of an order.

use api_types::client::calls;
use api_types::orders::TicketAnswers;
use askama::Template;
use catalogue::text;
use locale::format::{fill, place_name};
use sale::tickets::words::order_name;
use serde::Deserialize;
use web::shop::event_facts::dated_name;
use web::shop::{
    Failure, Form, Frame, Id, Language, PageResult, Params, Visitor, invalid_form, private_html, redirect,
};

use super::answer_fields::AnswerFields;
use super::form_state::FormState;
use crate::texts::{AnswerTexts, HolderTexts, OrganizerTexts, PageTexts};

#[derive(Template)]
#[template(path = "organizer/answers.html")]
struct AnswersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    a: &'static AnswerTexts,
    id: String,
    event: String,
    order: String,
    answers: AnswerFields,
    input: FormState,
    /// See [`TicketAnswers::key`].
    tickets: Vec<String>,
    is_complete: bool,
    is_saved: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct AnswersQuery {
    saved: bool,
}

impl AnswersPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let number = order_name(text::parse_order(id).ok_or(Failure::NotFound)?);
        let view = caller.send(calls::order_answers(id)).await?;
        let order = caller.send(calls::order_show(id)).await?;
        let event = caller.send(calls::event_show(&order.event_id)).await?;
        let questions = [&view.questions[..], &view.order_questions[..]].concat();
        let legends = (1..).zip(&view.tickets);
        let legends = legends.map(|(number, ticket)| legend(language, number, ticket));
        let mut answers = AnswerFields::new(language, &questions, legends.collect(), |question, ticket| {
            ticket.is_none_or(|at| view.tickets[at].is_asked(question))
        });
        let a = AnswerTexts::of(language);
        Ok(Self {
            frame: visitor.frame(a.title).about(&visitor.shop, &order.event_id),
            o: OrganizerTexts::of(language),
            a,
            id: order.order_id,
            event: dated_name(language, &event),
            order: fill(a.order, &[&number]),
            input: answers.fill(&view),
            answers,
            tickets: view.tickets.iter().map(TicketAnswers::key).collect(),
            is_complete: view.complete,
            is_saved: false,
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<AnswersQuery>) -> PageResult {
    let mut page = AnswersPage::read(visitor, &id).await?;
    page.is_saved = query.saved;
    Ok(private_html(&page))
}

pub async fn save(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let mut page = AnswersPage::read(visitor, &id).await?;
    page.input = FormState::of(&form);
    let request = page.answers.read(&mut page.input);
    if page.input.faults() > 0 {
        return Ok(invalid_form(&page));
    }
    let call = calls::order_answers_change(&id, &request);
    visitor.person()?.send(call).await?;
    let path = format!("/organizer/orders/{id}/answers?saved=true");
    Ok(redirect(&path))
}

fn legend(language: Language, number: u32, ticket: &TicketAnswers) -> String {
    let (h, t) = (HolderTexts::of(language), PageTexts::of(language));
    let place = match ticket.seat.as_ref().and_then(|seat| seat.rsplit_once(' ')) {
        Some((row, seat)) => place_name(&ticket.section, row, seat, [t.row, t.seat]),
        None => [&*ticket.section, &fill(h.ticket, &[&number.to_string()])].join(", "),
    };
    match t.type_label(ticket.ticket_type.as_deref(), ticket.complimentary) {
        Some(ticket_type) => format!("{place} ({ticket_type})"),
        None => place,
    }
}
