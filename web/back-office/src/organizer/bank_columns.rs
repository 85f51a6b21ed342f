//! The step of `/organizer/bank` at which a clerk confirms the columns of a bank's table.

use api_types::bank::{BankFlow, BankImport, BankImportQuery, BankLine, BankReason, BankTable, BankValue};
use askama::Template;
use catalogue::text;
use locale::Message;
use locale::format::{fill, number, numeric_date, price};
use sale::tickets::words::order_name;
use web::shop::{Failure, Frame, Language, PageResult, Visitor, form_status, private_html_with};

use super::bank::reason_texts;
use super::form_state::FormState;
use crate::texts::{BankColumnsTexts, BankStatementTexts, ImportTexts, OrganizerTexts};

/// Lines of each direction that are shown before "Show all".
const LINES_SHOWN: usize = 3;

#[derive(Template)]
#[template(path = "organizer/bank_columns.html")]
struct ColumnsPage {
    frame: Frame,
    language: Language,
    o: &'static OrganizerTexts,
    i: &'static ImportTexts,
    c: &'static BankColumnsTexts,
    input: FormState,
    table: BankTable,
    /// Empty while the file cannot be read.
    sides: Vec<Side>,
    /// Whether the clerk has to confirm that nothing is money out.
    lacks_money_out: bool,
}

/// The meaning of a direction or a status: its name in the query, and its message.
type Meaning = (&'static str, Message<1>);

/// A list of options. Each value is a list of parts of the query, such as `money_in:C,money_out:D`.
struct Choice {
    name: String,
    label: String,
    /// Value, label, and whether it is selected.
    options: Vec<(String, String, bool)>,
}

impl Choice {
    fn is_open(&self) -> bool {
        self.options.iter().all(|it| !it.2)
    }
}

/// The money in or the money out of a file.
pub struct Side {
    pub class: &'static str,
    pub title: &'static str,
    pub count: String,
    pub total: String,
    first: Vec<Row>,
    more: Vec<Row>,
    show_all: String,
}

struct Row {
    date: String,
    name: String,
    result: String,
    is_warning: bool,
    amount: String,
}

struct Cell {
    text: String,
    class: &'static str,
    /// Class and word of the line's direction, in the column that shows it.
    direction: Option<(&'static str, &'static str)>,
}

/// `DE21 … 4417`.
fn short_iban(text: &str) -> String {
    let ends = text.get(..4).zip(text.get(text.len().saturating_sub(4)..));
    match ends.filter(|_| text.len() > 14) {
        Some((start, end)) => format!("{start} … {end}"),
        None => text.to_owned(),
    }
}

fn result_of(language: Language, line: &BankLine) -> String {
    let (c, b) = (BankColumnsTexts::of(language), BankStatementTexts::of(language));
    let order = line.order_id.as_deref().and_then(text::parse_order);
    match (line.result.as_str(), order.map(order_name)) {
        ("ignored", _) => c.ignored.to_owned(),
        ("known", _) => c.known.to_owned(),
        ("too_old", _) => c.too_old.to_owned(),
        ("booked", Some(order)) => fill(c.matches, &[&order]),
        (_, Some(order)) => fill(c.for_order, &[&order, reason_texts(b, line.reason).0]),
        (_, None) => reason_texts(b, line.reason).0.to_owned(),
    }
}

/// Money in, and then money out.
pub fn sides(language: Language, import: &BankImport) -> Vec<Side> {
    let c = BankColumnsTexts::of(language);
    let side = |flow: &BankFlow, class, title, sign: char| {
        let signed = |amount, currency: &str| format!("{sign}{}", price(language, amount, currency));
        let row = |line: &BankLine| Row {
            date: numeric_date(language, &line.date),
            name: line.name.clone().unwrap_or_default(),
            result: result_of(language, line),
            is_warning: line.reason.is_some_and(|it| it != BankReason::Unknown),
            amount: signed(line.amount.amount, &line.amount.currency),
        };
        let totals = flow.totals.iter().map(|it| signed(it.amount, &it.currency));
        let shown = number(language, flow.lines.len() as u64);
        let show_all = if flow.lines.len() < flow.count {
            c.show_first
        } else {
            c.show_all
        };
        Side {
            class,
            title,
            count: fill(c.lines, &[&number(language, flow.count as u64)]),
            total: Vec::from_iter(totals).join(", "),
            first: flow.lines.iter().take(LINES_SHOWN).map(row).collect(),
            more: flow.lines.iter().skip(LINES_SHOWN).map(row).collect(),
            show_all: fill(show_all, &[&shown]),
        }
    };
    vec![
        side(&import.money_in, "money-in", c.money_in, '+'),
        side(&import.money_out, "money-out", c.money_out, '\u{2212}'),
    ]
}

impl ColumnsPage {
    fn source(&self) -> String {
        let lines = number(self.language, self.table.line_count as u64);
        fill(
            self.c.source,
            &[self.input.get("kept_name"), &fill(self.c.lines, &[&lines])],
        )
    }

    fn meaning(&self, at: usize) -> &str {
        let column = self.table.columns.get(at);
        column.and_then(|it| it.meaning.as_deref()).unwrap_or_default()
    }

    fn position(&self, meaning: &str) -> Option<usize> {
        (0..self.table.columns.len()).find(|at| self.meaning(*at) == meaning)
    }

    fn class(&self, at: usize) -> &'static str {
        match self.meaning(at) {
            "amount" | "money_in" | "money_out" => "amount",
            "" => "unused",
            _ => "",
        }
    }

    fn headings(&self) -> Vec<(&str, &'static str)> {
        let columns = self.table.columns.iter().enumerate();
        columns.map(|(at, it)| (it.heading.as_str(), self.class(at))).collect()
    }

    fn has_headings(&self) -> bool {
        self.table.columns.iter().any(|it| !it.heading.is_empty())
    }

    fn columns(&self) -> Vec<Choice> {
        let c = self.c;
        let meanings = [
            ("", c.unused),
            ("date", c.date),
            ("amount", c.amount),
            ("direction", c.direction),
            ("money_in", c.money_in),
            ("money_out", c.money_out),
            ("reference", c.reference),
            ("payer", c.payer),
            ("iban", c.iban),
            ("payee", c.payee),
            ("currency", c.currency),
            ("status", c.status),
            ("own_account", c.own_account),
        ];
        let choice = |(at, (heading, _)): (usize, (&str, _))| {
            let option = |(name, label): (&str, &str)| {
                let value = match name {
                    "" => String::new(),
                    name => format!("columns:{}:{name}", at + 1),
                };
                (value, label.to_owned(), self.meaning(at) == name)
            };
            Choice {
                name: format!("choice-{}", at + 1),
                label: format!("{} {heading}", fill(c.column, &[&(at + 1).to_string()])),
                options: meanings.map(option).into(),
            }
        };
        self.headings().into_iter().enumerate().map(choice).collect()
    }

    fn samples(&self) -> Vec<Vec<Cell>> {
        let marked = ["direction", "amount", "money_in"]
            .iter()
            .find_map(|it| self.position(it));
        let mut rows = Vec::new();
        for sample in &self.table.samples {
            let direction = sample.is_money_out.map(|is_out| {
                if is_out {
                    ("money-out", self.c.out)
                } else {
                    ("money-in", self.c.inward)
                }
            });
            let cell = |(at, text): (usize, &String)| Cell {
                text: match self.meaning(at) {
                    "iban" | "own_account" => short_iban(text),
                    _ => text.clone(),
                },
                class: self.class(at),
                direction: direction.filter(|_| marked == Some(at)),
            };
            rows.push(sample.cells.iter().enumerate().map(cell).collect());
        }
        rows
    }

    /// The choices below the table.
    fn forms(&self) -> Vec<Choice> {
        let (c, query) = (self.c, &self.table.query);
        let simple = |name: &str, label: &str, chosen: &Option<String>, options: &[(&str, &str)]| {
            let chosen = chosen.as_deref().unwrap_or(options[0].0);
            let option =
                |(value, label): &(&str, &str)| (format!("{name}:{value}"), (*label).to_owned(), *value == chosen);
            Choice {
                name: format!("choice-{name}"),
                label: label.to_owned(),
                options: options.iter().map(option).collect(),
            }
        };
        let dates = [
            ("day_first", c.day_first),
            ("month_first", c.month_first),
            ("year_first", c.year_first),
        ];
        let decimals = [("comma", "1.450,00"), ("point", "1,450.00")];
        let mut all = vec![
            simple("dates", c.dates, &query.dates, &dates),
            simple("decimals", c.amounts, &query.decimals, &decimals),
        ];
        if self.position("direction").is_none() && self.position("amount").is_some() {
            let signs = [("plain", c.plain), ("inverted", c.inverted)];
            all.push(simple("signs", c.direction, &query.signs, &signs));
        }
        let values = self.table.values.iter();
        let (directions, statuses): (Vec<_>, Vec<_>) = values.partition(|it| it.column == "direction");
        let (inward, out) = (("money_in", c.is_in), ("money_out", c.is_out));
        let mut add = |label: &str, values: &[&BankValue], options: &[&[Meaning]]| {
            let options = options.iter().map(|it| self.option(values, it)).collect();
            let (name, label) = (format!("choice-value-{}", all.len()), label.to_owned());
            all.push(Choice { name, label, options });
        };
        match directions.len() {
            2 => add(
                c.direction,
                &directions,
                &[&[inward, out], &[out, inward], &[inward, inward], &[out, out]],
            ),
            _ => directions
                .iter()
                .for_each(|it| add(c.direction, &[*it], &[&[inward], &[out]])),
        }
        for status in statuses {
            add(
                c.status,
                &[status],
                &[&[("booked", c.is_booked)], &[("skipped", c.is_skipped)]],
            );
        }
        all
    }

    /// The option that gives each value its meaning.
    fn option(&self, values: &[&BankValue], meanings: &[Meaning]) -> (String, String, bool) {
        let pairs = || values.iter().zip(meanings);
        let parts = pairs().map(|(it, (name, _))| format!("{name}:{}", it.value));
        let labels = pairs().map(|(it, (_, message))| match it.value.as_str() {
            "(empty)" => fill(*message, &[self.c.empty]),
            value => fill(*message, &[value]),
        });
        let is_selected = pairs().all(|(it, (name, _))| it.meaning.as_deref() == Some(*name));
        (
            Vec::from_iter(parts).join(","),
            Vec::from_iter(labels).join(", "),
            is_selected,
        )
    }
}

/// The mapping in a form: that of this page's choices, or the one that a preview carries on.
pub fn stated(input: &FormState) -> Result<BankImportQuery, Failure> {
    if !input.get("mapping").is_empty() {
        return serde_json::from_str(input.get("mapping")).map_err(|_| Failure::BadForm);
    }
    let choices = || input.fields().filter(|name| name.starts_with("choice-"));
    let list = |name: &str| {
        let parts = choices().flat_map(|field| input.get(field).split(','));
        let items = Vec::from_iter(parts.filter_map(|it| it.strip_prefix(name)?.strip_prefix(':')));
        (!items.is_empty()).then(|| items.join(","))
    };
    Ok(BankImportQuery {
        dry_run: None,
        columns: choices().next().map(|_| list("columns").unwrap_or_default()),
        dates: list("dates"),
        decimals: list("decimals"),
        signs: list("signs"),
        money_in: list("money_in"),
        money_out: list("money_out"),
        booked: list("booked"),
        skipped: list("skipped"),
    })
}

/// `import` is the preview of a file that can be read. Otherwise the field `file` has the error.
pub fn show(visitor: &Visitor, input: FormState, table: BankTable, import: Option<&BankImport>) -> PageResult {
    let (language, c) = (visitor.language, BankColumnsTexts::of(visitor.language));
    let status = form_status(input.faults() > 0);
    let page = ColumnsPage {
        frame: visitor.frame(c.title),
        language,
        o: OrganizerTexts::of(language),
        i: ImportTexts::of(language),
        c,
        input,
        table,
        sides: import.map_or(Vec::new(), |it| sides(language, it)),
        lacks_money_out: import.is_some_and(|it| it.money_out.count == 0),
    };
    Ok(private_html_with(status, &page))
}
