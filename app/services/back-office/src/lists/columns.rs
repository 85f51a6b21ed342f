//! The columns of a list, and its cells in JSON.

use api_types::lists::Column;
use catalogue::{EventRecord, QuestionKind};
use ledger::events::AreaKind;
use ledger::{SectionNo, Timestamp};
use locale::format::LocalTime;
use sale::events::questions::id_text;
use serde_json::Value;
use spreadsheets::Cell;

use super::query::Filter;
use crate::texts::ColumnTexts;

pub fn spreadsheet_column(column: &Column) -> spreadsheets::Column {
    spreadsheets::Column {
        name: column.name.clone(),
        letters: column.letters,
    }
}

/// Ids and texts of the questions for ticket holders, other than their names.
pub type Questions = Vec<(String, String)>;

/// The questions of all events, each once.
pub fn questions<'a>(records: impl Iterator<Item = &'a EventRecord>) -> Questions {
    let mut questions = Questions::new();
    let asked = records.flat_map(|record| &record.details.questions);
    for question in asked.filter(|question| question.kind != QuestionKind::Name) {
        let id = id_text(question.id);
        if !questions.iter().any(|(known, _)| *known == id) {
            questions.push((id, question.text.clone()));
        }
    }
    questions
}

/// The columns that tell several events apart.
pub fn event_columns(t: &ColumnTexts) -> [Column; 2] {
    [
        Column::text("event", t.event, 30),
        Column::new("begins", t.begins, "time", 19),
    ]
}

/// Their cells.
pub fn event_cells(record: &EventRecord) -> [Cell; 2] {
    let begins = record.details.starts_at;
    [Cell::from(&*record.name), time(begins, &record.details.time_zone)]
}

/// The columns that describe the area of a section.
pub fn area_columns(t: &ColumnTexts) -> [Column; 4] {
    [
        Column::text("area", t.area, 20),
        Column::text("tier", t.tier, 14),
        Column::text("kind", t.kind, 10),
        Column::text("days", t.days, 24),
    ]
}

/// Their texts. A section that is no tier has only a kind.
pub fn area_texts(t: &ColumnTexts, record: &EventRecord, section: Option<SectionNo>) -> [String; 4] {
    let area = section.and_then(|it| Some((record.details.area_of(it)?, it)));
    let Some((area, section)) = area else {
        return ["", "", t.ticket, ""].map(str::to_owned);
    };
    let kind = match area.kind {
        AreaKind::Admission => t.ticket,
        AreaKind::Extra => t.extra,
        AreaKind::Donation => t.donation,
    };
    [&*area.name, area.tier_name(section), kind, &area.days.join(", ")].map(str::to_owned)
}

/// A time as the clock at the place of the event shows it.
pub fn time(at: Option<Timestamp>, time_zone: &str) -> Cell {
    match at {
        Some(at) => Cell::Time(LocalTime::new(at, time_zone).clock_ms()),
        None => Cell::from(""),
    }
}

/// A row or a seat. As numbers they are sorted rightly: 9 before 10.
pub fn label(text: &str) -> Cell {
    let is_number = text.len() < 10 && text.bytes().all(|byte| byte.is_ascii_digit());
    let number = text.parse().ok().filter(|_| is_number && !text.starts_with('0'));
    number.map_or_else(|| Cell::from(text), Cell::Whole)
}

/// The e-mail column, if it is wanted.
pub fn email(t: &ColumnTexts, filter: &Filter) -> Option<Column> {
    filter.has_emails.then(|| Column::text("email", t.email, 30))
}

pub fn json(cell: &Cell) -> Value {
    let shown = |at: &u64, form: &str| {
        let at = i64::try_from(*at).ok();
        let at = at.and_then(|at| jiff::Timestamp::from_millisecond(at).ok());
        at.map(|at| at.strftime(form).to_string())
    };
    match cell {
        Cell::Text(text) => text.clone().into(),
        Cell::Whole(number) => (*number).into(),
        Cell::Amount(amount, decimals) => spreadsheets::decimal(*amount, *decimals, '.').into(),
        Cell::Time(at) => shown(at, "%Y-%m-%d %H:%M:%S").into(),
        Cell::Day(at) => shown(at, "%Y-%m-%d").into(),
    }
}
