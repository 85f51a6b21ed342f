//! Validation and views of the questions for ticket holders.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use api_types::questions::Question;
use catalogue::QuestionKind;
use sha2::{Digest, Sha256};

pub(crate) const QUESTIONS_MAX: usize = 10;

const OPTIONS_MAX: usize = 50;

const TEXT_CHARS_MAX: usize = 500;

const OPTION_CHARS_MAX: usize = 100;

const KINDS: [(QuestionKind, &str); 4] = [
    (QuestionKind::Name, "name"),
    (QuestionKind::Text, "text"),
    (QuestionKind::Choice, "choice"),
    (QuestionKind::Consent, "consent"),
];

pub(crate) fn question_view(question: &catalogue::Question) -> Question {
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

/// # Errors
/// The name of the first field that is not valid, and what it has to be.
fn read_question(question: &Question) -> Result<catalogue::Question, (&'static str, String)> {
    let kind = KINDS.iter().find(|(_, name)| *name == question.kind);
    let (kind, _) = kind.ok_or(("kind", "name, text, choice or consent".to_owned()))?;
    if question.per_order && *kind == QuestionKind::Name {
        return Err(("per_order", "a name is asked for each ticket".to_owned()));
    }
    let text = question.text.trim();
    let may_be_empty = *kind == QuestionKind::Name;
    if !(is_line(text, TEXT_CHARS_MAX) || text.is_empty() && may_be_empty) {
        return Err((
            "text",
            format!("1 to {TEXT_CHARS_MAX} characters in one line"),
        ));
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
                format!(
                    "1 to {OPTIONS_MAX} different answers of at most {OPTION_CHARS_MAX} characters"
                )
            }
            _ => "only a choice has answers to choose from".to_owned(),
        };
        return Err(("options", detail));
    }
    let id = match &question.id {
        Some(id) => {
            parse_id(id).ok_or(("id", "8 hexadecimal digits, as in the event".to_owned()))?
        }
        None => new_id(&question.kind, text),
    };
    Ok(catalogue::Question {
        id,
        kind: *kind,
        text: text.to_owned(),
        options: options().map(str::to_owned).collect(),
        is_optional: question.optional,
        is_per_order: question.per_order,
    })
}

/// The same question gets the same id again, and finds its answers.
fn new_id(kind: &str, text: &str) -> u32 {
    let hash = Sha256::new().chain_update(kind).chain_update([0]);
    let hash: [u8; 32] = hash.chain_update(text).finalize().into();
    u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]])
}

pub(crate) fn id_text(id: u32) -> String {
    format!("{id:08x}")
}

fn parse_id(text: &str) -> Option<u32> {
    let is_hex = text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    u32::from_str_radix(text, 16).ok().filter(|_| is_hex)
}

/// Whether people can read the text, and it has no second line.
pub(crate) fn is_line(text: &str, chars_max: usize) -> bool {
    text.chars().count() <= chars_max
        && !text.chars().any(char::is_control)
        && charts::is_visible(text)
}

/// A text of several lines, which end with `\n`. `None` if it is too long, or has characters that cannot be shown.
pub(crate) fn lines(text: &str, chars_max: usize) -> Option<String> {
    let text = text.replace("\r\n", "\n").trim().to_owned();
    let is_strange = |letter: char| letter.is_control() && !matches!(letter, '\n' | '\t');
    let is_valid = text.chars().count() <= chars_max && !text.contains(is_strange);
    is_valid.then_some(text)
}

pub(super) fn read(questions: &[Question]) -> Result<Vec<catalogue::Question>, Problem> {
    if questions.len() > QUESTIONS_MAX {
        let detail = format!("at most {QUESTIONS_MAX} questions");
        return Err(Problem::field("about.questions", detail));
    }
    let mut valid: Vec<catalogue::Question> = Vec::with_capacity(questions.len());
    for (at, question) in questions.iter().enumerate() {
        let problem =
            |(field, detail)| Problem::field(format!("about.questions[{at}].{field}"), detail);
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
