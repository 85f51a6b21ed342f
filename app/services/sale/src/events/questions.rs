//! Views and ids of the questions for ticket holders.

use api_types::questions::Question;
use catalogue::QuestionKind;

pub const KINDS: [(QuestionKind, &str); 4] = [
    (QuestionKind::Name, "name"),
    (QuestionKind::Text, "text"),
    (QuestionKind::Choice, "choice"),
    (QuestionKind::Consent, "consent"),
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
    }
}

pub fn id_text(id: u32) -> String {
    format!("{id:08x}")
}

pub fn parse_id(text: &str) -> Option<u32> {
    let is_hex = text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    u32::from_str_radix(text, 16).ok().filter(|_| is_hex)
}
