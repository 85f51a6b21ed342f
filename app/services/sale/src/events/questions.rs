//! Views and ids of the questions for ticket holders, and the tickets for which they are asked.

use std::collections::BTreeMap;

use api_types::questions::Question;
use catalogue::{EventRecord, QuestionKind};
use ledger::SectionNo;

pub const KINDS: [(QuestionKind, &str); 5] = [
    (QuestionKind::Name, "name"),
    (QuestionKind::Text, "text"),
    (QuestionKind::Choice, "choice"),
    (QuestionKind::Consent, "consent"),
    (QuestionKind::Date, "date"),
];

pub fn question_view(question: &catalogue::Question) -> Question {
    let kind = KINDS.iter().find(|(kind, _)| *kind == question.kind);
    Question {
        id: Some(id_text(question.id)),
        kind: kind.map_or("", |(_, name)| name).to_owned(),
        text: question.text.clone(),
        options: question.options.clone(),
        optional: question.is_optional,
        per_order: question.is_per_order,
        areas: question.areas.clone(),
        ticket_types: question.ticket_types.clone(),
    }
}

/// The properties of a ticket that decide which questions are asked for it.
#[derive(Clone, Copy, Debug)]
pub struct TicketKind {
    pub section: SectionNo,
    /// Index in the event's ticket types.
    pub ticket_type: u8,
}

/// Whether a question is asked for a ticket. A question that lists no areas is asked for all tickets except extras.
pub fn is_asked(record: &EventRecord, question: &catalogue::Question, kind: TicketKind) -> bool {
    let area = record.details.area_of(kind.section);
    let is_for_area = if question.areas.is_empty() {
        !area.is_some_and(|it| it.is_extra())
    } else {
        area.is_some_and(|it| question.areas.contains(&it.name))
    };
    is_for_area && is_for_type(record, question, kind)
}

/// Extras have no ticket type, so a question's types do not exclude them.
fn is_for_type(record: &EventRecord, question: &catalogue::Question, kind: TicketKind) -> bool {
    let own = record.details.ticket_types.get(usize::from(kind.ticket_type));
    question.ticket_types.is_empty()
        || record.plan.is_extra(kind.section)
        || own.is_some_and(|it| question.ticket_types.contains(&it.name))
}

/// The questions for a ticket.
pub fn ticket_questions(record: &EventRecord, kind: TicketKind) -> impl Iterator<Item = &catalogue::Question> {
    let all = record.details.ticket_questions();
    all.filter(move |it| is_asked(record, it, kind))
}

/// A ticket's stored answers without those to questions for other ticket types. These remain from an earlier type of
/// the ticket, and count again if it gets that type back. A name always counts, because the box office can enter one on
/// any ticket.
pub fn current_answers(
    record: &EventRecord,
    kind: TicketKind,
    stored: Option<&BTreeMap<String, String>>,
) -> BTreeMap<String, String> {
    let mut answered = stored.cloned().unwrap_or_default();
    for question in record.details.ticket_questions() {
        if question.kind != QuestionKind::Name && !is_for_type(record, question, kind) {
            answered.remove(&id_text(question.id));
        }
    }
    answered
}

pub fn id_text(id: u32) -> String {
    format!("{id:08x}")
}

pub fn parse_id(text: &str) -> Option<u32> {
    let is_hex = text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    u32::from_str_radix(text, 16).ok().filter(|_| is_hex)
}
