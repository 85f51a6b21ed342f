//! Views and ids of the questions for ticket holders, and the tickets for which they are asked.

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
    }
}

/// Whether a question is asked for the tickets of a section. A question that lists no areas is asked for all tickets except extras.
pub fn is_asked(record: &EventRecord, question: &catalogue::Question, section: SectionNo) -> bool {
    let area = record.details.area_of(section);
    match question.areas.is_empty() {
        true => !area.is_some_and(|it| it.is_extra()),
        false => area.is_some_and(|it| question.areas.contains(&it.name)),
    }
}

/// The questions for a ticket of a section.
pub fn ticket_questions(
    record: &EventRecord,
    section: SectionNo,
) -> impl Iterator<Item = &catalogue::Question> {
    let all = record.details.ticket_questions();
    all.filter(move |it| is_asked(record, it, section))
}

pub fn id_text(id: u32) -> String {
    format!("{id:08x}")
}

pub fn parse_id(text: &str) -> Option<u32> {
    let is_hex = text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    u32::from_str_radix(text, 16).ok().filter(|_| is_hex)
}
