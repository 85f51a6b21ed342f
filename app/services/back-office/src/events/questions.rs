//! Validation of the questions for ticket holders.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use api_types::questions::Question;
use base::text_fields::is_line;
use catalogue::QuestionKind;
use ledger::limits::{AREAS_PER_EVENT_MAX, TICKET_TYPES_MAX};
use sale::events::questions::{KINDS, parse_id};
use sha2::{Digest, Sha256};

pub(crate) const QUESTIONS_MAX: usize = 10;

const OPTIONS_MAX: usize = 50;

const TEXT_CHARS_MAX: usize = 500;

const OPTION_CHARS_MAX: usize = 100;

/// # Errors
/// The name of the first field that is not valid, and what it has to be.
fn read_question(question: &Question) -> Result<catalogue::Question, (&'static str, String)> {
    let kind = KINDS.iter().find(|(_, name)| *name == question.kind);
    let (kind, _) = kind.ok_or(("kind", "name, text, choice, consent or date".to_owned()))?;
    if question.per_order && *kind == QuestionKind::Name {
        return Err(("per_order", "a name is asked for each ticket".to_owned()));
    }
    let text = question.text.trim();
    let may_be_empty = *kind == QuestionKind::Name;
    if !(is_line(text, TEXT_CHARS_MAX) || text.is_empty() && may_be_empty) {
        return Err(("text", format!("1 to {TEXT_CHARS_MAX} characters in one line")));
    }
    let options = || question.options.iter().map(|text| text.trim());
    let count = match kind {
        QuestionKind::Choice => 1..=OPTIONS_MAX,
        _ => 0..=0,
    };
    let are_valid = count.contains(&question.options.len())
        && options().all(|text| is_line(text, OPTION_CHARS_MAX))
        && options().collect::<BTreeSet<_>>().len() == question.options.len();
    if !are_valid {
        let detail = match kind {
            QuestionKind::Choice => {
                format!("1 to {OPTIONS_MAX} different answers of at most {OPTION_CHARS_MAX} characters")
            }
            _ => "only a choice has answers to choose from".to_owned(),
        };
        return Err(("options", detail));
    }
    if question.areas.len() > AREAS_PER_EVENT_MAX {
        return Err(("areas", format!("at most {AREAS_PER_EVENT_MAX} entries")));
    }
    if question.ticket_types.len() > TICKET_TYPES_MAX {
        let detail = format!("at most {TICKET_TYPES_MAX} entries");
        return Err(("ticket_types", detail));
    }
    let id = match &question.id {
        Some(id) => parse_id(id).ok_or(("id", "8 hexadecimal digits, as in the event".to_owned()))?,
        None => new_id(&question.kind, text),
    };
    Ok(catalogue::Question {
        id,
        kind: *kind,
        text: text.to_owned(),
        options: options().map(str::to_owned).collect(),
        is_optional: question.optional,
        is_per_order: question.per_order,
        areas: question.areas.clone(),
        ticket_types: question.ticket_types.clone(),
    })
}

/// A required name for all tickets.
pub(super) fn name_question() -> catalogue::Question {
    catalogue::Question {
        id: new_id("name", ""),
        kind: QuestionKind::Name,
        text: String::new(),
        options: Vec::new(),
        is_optional: false,
        is_per_order: false,
        areas: Vec::new(),
        ticket_types: Vec::new(),
    }
}

/// The same question gets the same id again, and finds its answers.
fn new_id(kind: &str, text: &str) -> u32 {
    let hash = Sha256::new().chain_update(kind).chain_update([0]);
    let hash: [u8; 32] = hash.chain_update(text).finalize().into();
    u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]])
}

pub(super) fn read(questions: &[Question]) -> Result<Vec<catalogue::Question>, Problem> {
    if questions.len() > QUESTIONS_MAX {
        let detail = format!("at most {QUESTIONS_MAX} questions");
        return Err(Problem::field("about.questions", detail));
    }
    let mut valid: Vec<catalogue::Question> = Vec::with_capacity(questions.len());
    for (at, question) in questions.iter().enumerate() {
        let problem = |(field, detail)| Problem::field(format!("about.questions[{at}].{field}"), detail);
        let question = read_question(question).map_err(problem)?;
        if valid.iter().any(|known| known.id == question.id) {
            return Err(problem(("text", "this question is there twice".to_owned())));
        }
        let is_name = |question: &catalogue::Question| question.kind == QuestionKind::Name;
        if is_name(&question) && valid.iter().any(is_name) {
            let detail = "another question asks for the name already".to_owned();
            return Err(problem(("kind", detail)));
        }
        valid.push(question);
    }
    Ok(valid)
}
