//! `/organizer/events/{id}/lists`: attendees, orders, sales, journal and answers, with a filter.

use api_types::client::calls;
use api_types::lists::{ListQuery, ListView};
use askama::Template;
use http::{HeaderMap, header};
use locale::format::fill;
use serde_json::Value;
use web::shop::format::number;
use web::shop::{Failure, Frame, Id, Language, PageResult, Visitor, private_html_with};

use super::choices::{self, Dates, Select};
use super::{failure, filter};
use crate::organizer::event::require_own;
use crate::organizer::form_state::FormState;
use crate::texts::{ListTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/lists.html")]
struct ListsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    l: &'static ListTexts,
    id: String,
    list: &'static str,
    /// Name, query and whether it is shown.
    tabs: Vec<(&'static str, String, bool)>,
    input: FormState,
    selects: Vec<Select>,
    dates: Dates,
    is_filtered: bool,
    /// Query of the shown list, and the kind of CSV.
    query: String,
    csv: &'static str,
    table: Option<Table>,
    message: &'static str,
}

/// The first lines of a list.
pub(super) struct Table {
    pub columns: Vec<Heading>,
    pub lines: Vec<Vec<String>>,
    pub sums: Vec<Vec<String>>,
    count: String,
    /// If there are more lines than these.
    more: String,
}

pub(super) struct Heading {
    pub name: String,
    pub is_number: bool,
    /// Whether its cells are numbers of orders.
    pub is_order: bool,
}

const LISTS: [&str; 5] = ["attendees", "orders", "sales", "journal", "answers"];

pub async fn show(visitor: &Visitor, Id(id): Id, headers: HeaderMap) -> PageResult {
    let caller = visitor.person()?;
    let requested = filter::query_fields(&visitor.path);
    let has_query = visitor.path.contains('?');
    let fields = if has_query {
        requested
    } else {
        filter::remembered(visitor.shop.cookies(), &headers, caller)
    };
    let dates = fields.list("event");
    let page = ListsPage::read(visitor, &id, FormState::of(&fields), &dates).await?;
    let status = page.input.status();
    let mut response = private_html_with(status, &page);
    let cookie = filter::remember(visitor.shop.cookies(), caller, &fields);
    if let Some(cookie) = cookie.filter(|_| has_query) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Ok(response)
}

impl ListsPage {
    async fn read(visitor: &Visitor, id: &str, mut input: FormState, chosen: &[String]) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let l = ListTexts::of(language);
        require_own(caller, id).await?;
        let event = caller.send(calls::event_show(id)).await?;
        let list = LISTS.into_iter().find(|list| *list == input.get("list"));
        let list = list.unwrap_or(LISTS[0]);
        let mut selects = Vec::from_iter(choices::days(l, &event, &mut input));
        // The API refuses an unknown day in the address. A remembered one can be from another event, and is forgotten.
        if visitor.path.contains('?') {
            input.set("day", filter::query_fields(&visitor.path).get("day"));
        }
        selects.extend(choices::places(l, &event, &mut input));
        selects.extend(states(l, list, &mut input));
        // A receipt is about a whole order.
        selects.retain(|_| list != "journal");
        if list == "journal" {
            input.set("day", "");
        }
        let dates = choices::dates(caller, language, &event, chosen).await?;
        let used = dates.chosen();
        let query = ListQuery {
            language: Some(language.code().to_owned()),
            ..filter::api_query(id, &used, &input)?
        };
        let is_long = input.get("too_long") == "1";
        let mut message = if is_long { l.too_long } else { "" };
        let table = match caller.send(calls::lists(list).query(&query)).await {
            Ok(list) => Some(Table::new(language, list)),
            Err(refusal) => match refusal.text("field") {
                Some(day @ ("from" | "to")) => {
                    input.refuse(day, l.no_day);
                    None
                }
                Some("day") => {
                    message = l.day_unknown;
                    None
                }
                _ => return Err(failure(refusal)),
            },
        };
        let names = [l.attendees, l.orders, l.sales, l.journal, l.answers];
        let tabs = LISTS
            .into_iter()
            .zip(names)
            .map(|(known, name)| (name, filter::page_query(known, &used, &input), known == list));
        let has_questions = event.about.questions.as_ref().is_some_and(|all| !all.is_empty());
        Ok(Self {
            frame: visitor.frame(l.lists),
            o: OrganizerTexts::of(language),
            l,
            id: event.event_id.clone(),
            list,
            tabs: tabs.filter(|(name, ..)| has_questions || *name != l.answers).collect(),
            selects,
            is_filtered: filter::page_query(list, &used, &input).contains('&'),
            query: filter::page_query(list, &used, &input),
            dates,
            input,
            csv: language.compatible().code(),
            table,
            message,
        })
    }
}

/// Filters that only some lists have.
fn states(l: &'static ListTexts, list: &str, input: &mut FormState) -> Option<Select> {
    let choices = |choices: &[(&str, &str)]| {
        let choices = choices.iter();
        let choices = choices.map(|(value, text)| ((*value).to_owned(), (*text).to_owned()));
        choices.collect::<Vec<_>>()
    };
    match list {
        "orders" => {
            let states = [("paid", l.paid), ("refunded", l.refunded), ("open", l.open)];
            Some(Select::new(input, "state", l.state, choices(&states)))
        }
        "attendees" | "answers" => {
            let answers = choices(&[("yes", l.yes), ("no", l.no)]);
            Some(Select::new(input, "checked_in", l.checked_in, answers))
        }
        _ => None,
    }
}

impl Table {
    pub fn new(language: Language, list: ListView) -> Self {
        let l = ListTexts::of(language);
        let format_lines = |lines: &[Vec<Value>]| {
            let line = |line: &Vec<Value>| {
                let cells = line.iter().zip(&list.columns);
                cells
                    .map(|(cell, column)| format_cell(language, cell, &column.kind))
                    .collect()
            };
            lines.iter().map(line).collect::<Vec<Vec<String>>>()
        };
        let count = number(language, list.count);
        let first = list.lines.len() as u64;
        Self {
            lines: format_lines(&list.lines),
            sums: format_lines(&list.sums),
            count: fill(l.lines, &[&count]),
            more: if first < list.count {
                fill(l.first_lines, &[&number(language, first)])
            } else {
                String::new()
            },
            columns: list
                .columns
                .into_iter()
                .map(|column| Heading {
                    is_number: matches!(&*column.kind, "number" | "amount"),
                    is_order: column.id == "order",
                    name: column.name,
                })
                .collect(),
        }
    }
}

/// A cell as people write it in this language.
pub fn format_cell(language: Language, cell: &Value, kind: &str) -> String {
    let text = match cell {
        Value::String(text) => text.clone(),
        Value::Null => String::new(),
        other => other.to_string(),
    };
    match kind {
        "amount" => text.replace('.', locale::format::decimal_separator(language)),
        "time" | "day" if !text.is_empty() => {
            let (day, clock) = text.split_once(' ').unwrap_or((&text, ""));
            let day = locale::format::numeric_date(language, day);
            let clock = clock.get(..5).unwrap_or_default();
            format!("{day} {clock}").trim_end().to_owned()
        }
        _ => text,
    }
}
