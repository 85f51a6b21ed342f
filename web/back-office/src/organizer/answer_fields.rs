//! Form fields in which staff answer an event's questions. The macro in `answer_fields.html` renders them.

use std::collections::BTreeMap;

use api_types::orders::{AnswersRequest, AnswersView};
use api_types::questions::Question;
use sale::orders::answers::{is_date, is_text_answer};
use web::shop::Language;

use super::form_state::FormState;
use crate::texts::{AnswerTexts, HolderTexts};

pub struct AnswerFields {
    pub h: &'static HolderTexts,
    a: &'static AnswerTexts,
    /// One for each ticket and one for the order, if they have questions.
    pub groups: Vec<Group>,
    tickets: usize,
}

pub struct Group {
    pub legend: String,
    /// Index of the ticket; `None` for the order.
    ticket: Option<usize>,
    pub fields: Vec<Field>,
}

pub struct Field {
    pub name: String,
    pub label: String,
    pub question: Question,
    /// The present answer; empty without one.
    stored: String,
}

impl AnswerFields {
    /// `legends` has one heading for each ticket. `is_asked` gets the index of a ticket, or `None` for the order.
    pub fn new(
        language: Language,
        questions: &[Question],
        legends: Vec<String>,
        is_asked: impl Fn(&Question, Option<usize>) -> bool,
    ) -> Self {
        let (h, a) = (HolderTexts::of(language), AnswerTexts::of(language));
        let tickets = legends.len();
        let group = |(ticket, legend): (Option<usize>, String)| {
            let asked = questions
                .iter()
                .filter(|question| question.per_order == ticket.is_none() && is_asked(question, ticket));
            let fields = asked.map(|question| Field::new(h, question, ticket));
            Group {
                legend,
                ticket,
                fields: fields.collect(),
            }
        };
        let groups = (0..).map(Some).zip(legends);
        let groups = groups.chain([(None, a.whole_order.to_owned())]).map(group);
        let groups = groups.filter(|group| !group.fields.is_empty()).collect();
        Self { h, a, groups, tickets }
    }

    pub fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Takes over the answers of an order, and returns them as the form's values.
    pub fn fill(&mut self, view: &AnswersView) -> FormState {
        let mut input = FormState::default();
        for group in &mut self.groups {
            let ticket = group.ticket.and_then(|at| view.tickets.get(at));
            let answers = ticket.map_or(&view.order, |ticket| &ticket.answers);
            for field in &mut group.fields {
                let Some(answer) = answers.get(field.id()) else {
                    continue;
                };
                // An answer stays valid after the organizer has removed its option.
                if field.question.kind == "choice" && !field.question.options.contains(answer) {
                    field.question.options.push(answer.clone());
                }
                field.stored.clone_from(answer);
                input.set(&field.name, answer);
            }
        }
        input
    }

    /// The changed answers. Invalid ones are refused at their fields.
    pub fn read(&self, input: &mut FormState) -> AnswersRequest {
        let mut request = AnswersRequest {
            tickets: vec![BTreeMap::new(); self.tickets],
            order: BTreeMap::new(),
        };
        for group in &self.groups {
            let ticket = group.ticket.and_then(|at| request.tickets.get_mut(at));
            let answers = ticket.unwrap_or(&mut request.order);
            for field in &group.fields {
                let answer = input.text(&field.name).to_owned();
                if answer == field.stored {
                    continue;
                }
                if let Some(why) = field.fault(self.a, &answer) {
                    input.refuse(&field.name, why);
                }
                answers.insert(field.id().to_owned(), answer);
            }
        }
        request
    }

    /// Refuses the required fields that are empty.
    pub fn require(&self, input: &mut FormState) {
        for field in self.groups.iter().flat_map(|group| &group.fields) {
            if !field.question.optional && input.text(&field.name).is_empty() {
                input.refuse(&field.name, self.a.required);
            }
        }
    }
}

/// Moves typed answers from the first ticket of each pair to the second one, and drops those of other tickets.
pub fn move_answers(input: &mut FormState, pairs: &[(usize, usize)]) {
    for (name, answer) in input.take_all("a.") {
        for (from, to) in pairs {
            if let Some(id) = name.strip_prefix(&ticket_field(*from, "")) {
                input.set(&ticket_field(*to, id), &answer);
            }
        }
    }
}

fn ticket_field(ticket: usize, question: &str) -> String {
    format!("a.{ticket}.{question}")
}

impl Field {
    fn new(h: &HolderTexts, question: &Question, ticket: Option<usize>) -> Self {
        let id = question.id.as_deref().unwrap_or_default();
        Self {
            name: ticket.map_or_else(|| format!("o.{id}"), |at| ticket_field(at, id)),
            label: match question.text.as_str() {
                "" => h.name.to_owned(),
                text => text.to_owned(),
            },
            question: question.clone(),
            stored: String::new(),
        }
    }

    fn id(&self) -> &str {
        self.question.id.as_deref().unwrap_or_default()
    }

    fn fault(&self, a: &AnswerTexts, answer: &str) -> Option<&'static str> {
        let is_option = self.question.options.iter().any(|option| option == answer);
        match self.question.kind.as_str() {
            _ if answer.is_empty() => None,
            "choice" => (!is_option).then_some(a.no_option),
            "consent" => (answer != "yes").then_some(a.no_option),
            "date" => (!is_date(answer)).then_some(a.no_date),
            _ => (!is_text_answer(answer)).then_some(a.too_long),
        }
    }
}
