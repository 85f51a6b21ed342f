//! `/organizer/drafts/{id}/questions` and `/organizer/events/{id}/questions`: questions for ticket holders.

use std::collections::BTreeSet;

use api_types::questions::Question;
use askama::Template;
use locale::format::fill;
use web::shop::{Failure, Form, Frame, PageResult, Refusal, Visitor, invalid_form, private_html};

use super::all_dates::DateChoice;
use super::areas::wizard;
use super::form_state::FormState;
use super::owner::{Detail, Owner};
use super::resale_protection;
use super::translations::OutdatedNotice;
use crate::texts::{OrganizerTexts, QuestionTexts};

/// Beside the question for the name. The API's limit is ten together.
const LINES_MAX: usize = 9;
/// Two people can add questions at the same time.
const MERGED_LINES_MAX: usize = 2 * LINES_MAX;
/// The API's limits.
const TEXT_CHARS_MAX: usize = 500;
const OPTION_CHARS_MAX: usize = 100;
const OPTIONS_MAX: usize = 50;

#[derive(Template)]
#[template(path = "organizer/questions.html")]
struct QuestionsPage {
    frame: Frame,
    dates: DateChoice,
    outdated: OutdatedNotice,
    o: &'static OrganizerTexts,
    q: &'static QuestionTexts,
    input: FormState,
    version: u64,
    /// Questions get their ids when a draft is published.
    has_ids: bool,
    /// Of the event.
    name: String,
    lines: Vec<Line>,
    has_room: bool,
    /// Names of the event's areas.
    areas: Vec<String>,
    /// Names of the ticket types to which a question can be limited.
    types: Vec<String>,
    /// The draft or the event.
    back: String,
}

/// Names of the fields of one question.
struct Line {
    id: String,
    kind: String,
    text: String,
    options: String,
    optional: String,
    per_order: String,
    /// Begins the name of the field for each area.
    areas: String,
    /// The same for each ticket type.
    types: String,
}

impl Line {
    fn new(number: usize) -> Self {
        let field = |name: &str| format!("{name}_{number}");
        Self {
            id: field("id"),
            kind: field("kind"),
            text: field("text"),
            options: field("options"),
            optional: field("optional"),
            per_order: field("per_order"),
            areas: field("areas"),
            types: field("types"),
        }
    }
}

impl QuestionsPage {
    /// `more`: empty lines behind the used ones.
    async fn new(visitor: &Visitor, owner: &Owner, input: FormState, more: usize) -> Result<Self, Failure> {
        let q = QuestionTexts::of(visitor.language);
        let used = (0..MERGED_LINES_MAX).rev().find(|number| {
            let line = Line::new(*number);
            input.has_any(&[&line.text, &line.options])
        });
        let used = used.map_or(0, |last| last + 1);
        let count = (used + more).min(LINES_MAX).max(used);
        Ok(Self {
            dates: owner.date_choice(visitor).await?,
            outdated: OutdatedNotice::of(visitor.language, owner),
            frame: visitor.frame(q.title),
            o: OrganizerTexts::of(visitor.language),
            q,
            input,
            version: owner.version(),
            has_ids: matches!(owner, Owner::Event(_)),
            name: owner.heading(visitor.language),
            lines: (0..count).map(Line::new).collect(),
            has_room: count < LINES_MAX,
            areas: area_names(owner),
            types: type_names(owner),
            back: owner.path(),
        })
    }

    fn checkboxes<'a>(&self, start: &str, names: &'a [String]) -> Vec<(String, &'a String)> {
        checkboxes(start, names)
    }

    fn has_ticks(&self, start: &str, names: &[String]) -> bool {
        !ticked(&self.input, start, names).is_empty()
    }

    fn heading(&self, number: &usize) -> String {
        fill(self.q.question, &[&number.to_string()])
    }
}

fn is_protected(owner: &Owner) -> bool {
    match owner {
        Owner::Draft(draft) => draft.about().is_some_and(resale_protection::is_on),
        Owner::Event(event) => event.about.resale_protection == Some(true),
        Owner::House(_) => false,
    }
}

fn area_names(owner: &Owner) -> Vec<String> {
    match owner {
        Owner::Draft(draft) => wizard::names(&draft.event),
        Owner::Event(event) => event.areas.iter().map(|it| it.name.clone()).collect(),
        Owner::House(_) => Vec::new(),
    }
}

fn type_names(owner: &Owner) -> Vec<String> {
    match owner {
        Owner::Draft(draft) => {
            let types = draft.event.get("ticket_types").and_then(|it| it.as_array());
            let names = types.into_iter().flatten().filter_map(|it| it["name"].as_str());
            names.map(str::to_owned).collect()
        }
        Owner::Event(event) => event.ticket_types.iter().map(|it| it.name.clone()).collect(),
        Owner::House(_) => Vec::new(),
    }
}

/// The field and the value of a checkbox for each of these areas or ticket types. `start` begins the fields of one
/// question.
fn checkboxes<'a>(start: &str, names: &'a [String]) -> Vec<(String, &'a String)> {
    (0..).map(|at: usize| format!("{start}_{at}")).zip(names).collect()
}

fn ticked(input: &FormState, start: &str, names: &[String]) -> Vec<String> {
    let fields = checkboxes(start, names).into_iter();
    fields
        .filter(|(field, name)| input.is(field, name))
        .map(|(_, name)| name.clone())
        .collect()
}

fn tick(input: &mut FormState, start: &str, names: &[String], chosen: &[String]) {
    for (field, name) in checkboxes(start, names) {
        input.set(&field, if chosen.contains(name) { name.as_str() } else { "" });
    }
}

/// The present questions as they stand in the form.
fn fields(owner: &Owner) -> FormState {
    let questions = match owner {
        Owner::Draft(draft) => {
            let questions = draft.about().and_then(|about| about.get("questions"));
            let questions = questions.cloned().map(serde_json::from_value::<Vec<Question>>);
            questions.and_then(Result::ok)
        }
        Owner::Event(event) => event.about.questions.clone(),
        Owner::House(_) => None,
    };
    let (names, others): (Vec<Question>, Vec<Question>) = questions
        .unwrap_or_default()
        .into_iter()
        .partition(|question| question.kind == "name");
    let mut input = FormState::default();
    let (areas, types) = (area_names(owner), type_names(owner));
    if let Some(name) = names.first() {
        tick(&mut input, "names_areas", &areas, &name.areas);
        tick(&mut input, "names_types", &types, &name.ticket_types);
        input.set("names", if name.optional { "optional" } else { "needed" });
        input.set("names_id", name.id.clone().unwrap_or_default());
        input.set("names_text", name.text.clone());
    } else if is_protected(owner) {
        input.set("names", "needed");
    }
    for (number, question) in others.into_iter().enumerate() {
        let line = Line::new(number);
        tick(&mut input, &line.areas, &areas, &question.areas);
        tick(&mut input, &line.types, &types, &question.ticket_types);
        input.set(&line.id, question.id.unwrap_or_default());
        input.set(&line.kind, question.kind);
        input.set(&line.text, question.text);
        input.set(&line.options, question.options.join("\n"));
        input.set(&line.per_order, if question.per_order { "1" } else { "" });
        input.set(&line.optional, if question.optional { "1" } else { "" });
    }
    input
}

/// The questions in the form, and the lines in which they stand. Errors are noted at their fields.
fn read(q: &QuestionTexts, input: &mut FormState, owner: &Owner) -> (Vec<Question>, Vec<Option<usize>>) {
    let (areas, types) = (area_names(owner), type_names(owner));
    let id = |text: &str| Some(text.to_owned()).filter(|id| !id.is_empty());
    let (mut questions, mut lines) = (Vec::new(), Vec::new());
    if matches!(input.get("names"), "needed" | "optional") {
        questions.push(Question {
            id: id(input.text("names_id")),
            kind: "name".to_owned(),
            text: input.text("names_text").to_owned(),
            options: Vec::new(),
            optional: input.get("names") == "optional",
            per_order: false,
            areas: ticked(input, "names_areas", &areas),
            ticket_types: ticked(input, "names_types", &types),
        });
        lines.push(None);
    }
    let names_everybody = |it: &Question| !it.optional && it.areas.is_empty() && it.ticket_types.is_empty();
    if is_protected(owner) && !questions.first().is_some_and(names_everybody) {
        input.refuse("names", q.names_protected);
    }
    let mut known = BTreeSet::new();
    for number in 0..MERGED_LINES_MAX {
        let line = Line::new(number);
        let text = input.text(&line.text).to_owned();
        let options: Vec<String> = input
            .get(&line.options)
            .lines()
            .map(|option| option.trim().to_owned())
            .filter(|option| !option.is_empty())
            .collect();
        if text.is_empty() && options.is_empty() {
            continue;
        }
        // A text with answers to choose from is a choice, whatever the list above them says.
        let kind = match input.get(&line.kind) {
            "consent" => "consent",
            "choice" => "choice",
            "date" => "date",
            _ if !options.is_empty() => "choice",
            _ => "text",
        };
        let are_different = options.iter().collect::<BTreeSet<_>>().len() == options.len();
        let are_short = options.iter().all(|option| option.chars().count() <= OPTION_CHARS_MAX);
        if text.is_empty() || text.chars().count() > TEXT_CHARS_MAX {
            input.refuse(&line.text, q.no_text);
        } else if !known.insert(text.clone()) {
            input.refuse(&line.text, q.twice);
        }
        if kind == "choice" && !(are_different && are_short && (1..=OPTIONS_MAX).contains(&options.len())) {
            input.refuse(&line.options, q.no_options);
        }
        questions.push(Question {
            id: id(input.text(&line.id)),
            kind: kind.to_owned(),
            text,
            options: if kind == "choice" { options } else { Vec::new() },
            optional: input.get(&line.optional) == "1",
            per_order: input.get(&line.per_order) == "1",
            areas: ticked(input, &line.areas, &areas),
            ticket_types: ticked(input, &line.types, &types),
        });
        lines.push(Some(number));
    }
    (questions, lines)
}

pub async fn show(visitor: &Visitor, owner: Owner) -> PageResult {
    let page = QuestionsPage::new(visitor, &owner, fields(&owner), 1).await?;
    Ok(private_html(&page))
}

pub async fn change(visitor: &Visitor, form: Form, owner: Owner) -> PageResult {
    let q = QuestionTexts::of(visitor.language);
    let mut input = FormState::of(&form);
    if form.get("action") == "more" {
        let page = QuestionsPage::new(visitor, &owner, input, 1).await?;
        return Ok(private_html(&page));
    }
    let (questions, lines) = read(q, &mut input, &owner);
    let mut page = QuestionsPage::new(visitor, &owner, input, 0).await?;
    let back = owner.after_saving(&page.back, &page.frame);
    let change = owner.save(
        visitor,
        Detail::Questions(questions),
        form.expected_version(),
        form.get("dates"),
        &back,
    );
    let explain = |refusal: &Refusal| {
        if refusal.text("field")? == "about.questions" {
            return Some((Line::new((*lines.last()?)?).text, q.too_many));
        }
        // The field's name contains the index of the question.
        let rest = refusal.text("field")?.strip_prefix("about.questions[")?;
        let at: usize = rest.split_once(']')?.0.parse().ok()?;
        Some((Line::new((*lines.get(at)?)?).text, q.no_text))
    };
    let saved = page.input.submit(change, explain).await?;
    Ok(saved.unwrap_or_else(|| invalid_form(&page)))
}
