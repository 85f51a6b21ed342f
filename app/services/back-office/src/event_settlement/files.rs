//! A settlement's sheet as PDF and as a workbook.

use api_types::event_settlement::EventSettlement;
use api_types::problem::{Code, Problem};
use catalogue::text;
use locale::Language;
use locale::format::{LocalTime, fill};
use mail::Attachment;
use spreadsheets::{Cell, Column, Kind, WorkbookError, Writer};
use ticket_files::{Report, ReportRow, ReportTable, report_pdf};

use super::sheet::{Row, Sheet, Table};
use crate::events::slug;
use crate::texts::SettlementTexts;

/// The letters of a workbook's column with words.
const WORDS_WIDTH: usize = 28;

#[derive(Clone, Copy)]
pub enum Format {
    Pdf,
    Xlsx,
}

/// The file is named after the event and its start. Without a start, it has the day of the figures.
pub fn write(format: Format, view: &EventSettlement, language: Language) -> Result<Attachment, Problem> {
    let (sheet, t) = (Sheet::new(view, language), SettlementTexts::of(language));
    let (content, content_type, extension) = match format {
        Format::Pdf => (pdf(&sheet, language), "application/pdf", "pdf"),
        Format::Xlsx => {
            let content = workbook(&sheet, t, &view.currency).map_err(|error| error.to_string());
            (content, Kind::Xlsx.content_type(), Kind::Xlsx.extension())
        }
    };
    let local = |at: &str| LocalTime::new(text::parse_time(at).unwrap_or_default(), &view.time_zone);
    let when = match &view.starts_at {
        Some(start) => local(start).rfc3339()[.."2026-12-18T20:10".len()]
            .replace('T', "-")
            .replace(':', ""),
        None => local(&view.at).civil_date().to_string(),
    };
    let name = slug::words(&format!("settlement {}", view.name));
    Ok(Attachment {
        name: format!("{name}-{when}.{extension}"),
        content_type: content_type.to_owned(),
        content_id: None,
        content: content.map_err(|why| Problem::new(Code::INTERNAL, why))?,
    })
}

/// A file has one line of headings, so each hold is named as such.
fn head(table: &Table, t: &SettlementTexts) -> Vec<String> {
    let name = |(at, name): (usize, &String)| {
        if table.holds.contains(&at) {
            fill(t.hold, &[name])
        } else {
            name.clone()
        }
    };
    table.head.iter().enumerate().map(name).collect()
}

fn pdf(sheet: &Sheet, language: Language) -> Result<Vec<u8>, String> {
    let t = SettlementTexts::of(language);
    let row = |row: &Row| ReportRow {
        cells: sheet.texts(row),
        is_sum: row.is_sum,
    };
    let table = |table: &Table| ReportTable {
        title: table.title.to_owned(),
        head: head(table, t),
        word_columns: table.word_columns,
        rows: table.rows.iter().map(row).collect(),
        notes: table.notes.clone(),
    };
    let title = String::new();
    let mut bands = vec![vec![ReportTable {
        title,
        ..table(&sheet.prices)
    }]];
    bands.extend(sheet.days.iter().map(|days| vec![table(days)]));
    bands.push(vec![table(&sheet.methods), table(&sheet.totals)]);
    report_pdf(&Report {
        language: language.code(),
        title: sheet.title.to_owned(),
        lead: vec![sheet.whole_subject(), sheet.source.clone()],
        bands,
        page: fill(t.page, &["{0}", "{1}"]),
    })
}

/// The rows of the prices can be sorted, and each names the event. All else stands below them.
fn workbook(sheet: &Sheet, t: &SettlementTexts, currency: &str) -> Result<Vec<u8>, WorkbookError> {
    let (prices, subject) = (&sheet.prices, sheet.whole_subject());
    let column = |(at, name): (usize, String)| {
        let is_money = prices.rows.iter().any(|row| matches!(row.cells[at], Cell::Amount(..)));
        Column {
            name: if is_money { format!("{name} ({currency})") } else { name },
            letters: if at < prices.word_columns { WORDS_WIDTH } else { 11 },
        }
    };
    let mut columns = vec![Column {
        name: t.event.to_owned(),
        letters: WORDS_WIDTH,
    }];
    columns.extend(head(prices, t).into_iter().enumerate().map(column));
    let title = format!("{}: {subject}", sheet.title);
    let mut writer = Writer::new(Kind::Xlsx, &title, &columns)?;
    let sortable = prices.rows.iter().take_while(|row| !row.is_sum).count();
    for row in &prices.rows[..sortable] {
        writer.line(&of_event(&subject, &row.cells))?;
    }
    write_rows(&mut writer, prices, sortable)?;
    for table in sheet.days.iter().chain([&sheet.methods, &sheet.totals]) {
        let head = Vec::from_iter(head(table, t).into_iter().map(Cell::from));
        writer.sum(&of_event("", &head))?;
        write_rows(&mut writer, table, 0)?;
    }
    for text in [title, sheet.source.clone(), fill(t.in_currency, &[currency])] {
        writer.below(&[text.into()])?;
    }
    writer.finish()
}

/// Writes a table from the row with the index `first` on, its notes, and an empty line.
fn write_rows(writer: &mut Writer, table: &Table, first: usize) -> Result<(), WorkbookError> {
    for row in &table.rows[first..] {
        let write = if row.is_sum { Writer::sum } else { Writer::below };
        write(writer, &of_event("", &row.cells))?;
    }
    for note in &table.notes {
        writer.below(&of_event("", &[note.as_str().into()]))?;
    }
    writer.below(&[])
}

/// A line with a cell in the event's column.
fn of_event(event: &str, cells: &[Cell]) -> Vec<Cell> {
    [&[Cell::from(event)][..], cells].concat()
}
