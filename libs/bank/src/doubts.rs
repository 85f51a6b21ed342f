//! Reasons why a table is not read until a clerk has confirmed its columns.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use spreadsheets::Row;

use crate::Iban;
use crate::columns::{Column, is_listed};
use crate::layout::Layout;
use crate::mapping::{DateOrder, Mapping};
use crate::rows::{Kind, Reader, ids_in};
use crate::values::{date, decimal_point, is_amount, is_booked, is_date, is_out, letters, signed};

/// The age of the oldest date that counts as plausible, in days.
const PLAUSIBLE_DAYS: i32 = 730;
const MARK_CHARS_MAX: usize = 14;
const MARKS_MAX: usize = 24;
/// The labels up to which a column is watched. Each question adds one, so this also limits the questions.
const LABELS_MAX: usize = 3;
/// The labels of these many columns fit into a stored mapping.
const WATCHED_COLUMNS_MAX: usize = 32;
/// A cell with more digits is a time, a date, an account or an id.
const LABEL_DIGITS_MAX: usize = 3;
/// Headings of statuses, beside those that contain `status`.
const STATUS_HEADINGS: &str = "statut zustand allapot stav tila durum";
/// Headings of statuses that also mean a region or a country. A clerk decides which it is.
const STATE_HEADINGS: &str = "state etat estado stato";

/// The order that reads all dates. If several do, it is the day first, unless another one gives more recent dates that
/// are not after `latest`, or is the only one that stays before it.
pub(crate) fn date_order(cells: &[&str], latest: Option<Date>) -> DateOrder {
    let range = |order| {
        let dates = cells.iter().map(|it| date(it, order));
        let dates: Vec<Date> = dates.collect::<Option<_>>()?;
        Some((*dates.iter().min()?, *dates.iter().max()?))
    };
    let mut others = [DateOrder::MonthFirst, DateOrder::YearFirst].into_iter();
    let Some((oldest, newest)) = range(DateOrder::DayFirst) else {
        return others.find(|it| range(*it).is_some()).unwrap_or_default();
    };
    // No country puts the month first and separates it with a point.
    let has_points = cells.iter().any(|it| it.contains('.'));
    let is_better = |order: &DateOrder| {
        range(*order).zip(latest).is_some_and(|((from, to), latest)| {
            let is_plausible = to <= latest && (latest - from).get_days() < PLAUSIBLE_DAYS;
            is_plausible && (from > oldest || newest > latest) && !(has_points && *order == DateOrder::MonthFirst)
        })
    };
    others.find(is_better).unwrap_or_default()
}

/// The rows with a date, and the amount of each before a direction is applied.
fn dated<'a>(layout: &'a Layout, reader: &Reader<'_>) -> Vec<(Row<'a>, Option<i64>)> {
    let rows = layout.body();
    let rows = rows.filter(|row| is_date(reader.cell(*row, Column::Date)));
    // A longer table is refused anyway.
    let rows = rows.take(crate::ENTRIES_MAX);
    rows.map(|row| (row, reader.signed_amount(row).unwrap_or(Some(0))))
        .collect()
}

/// The rows that are read as transactions, with their amounts.
fn booked<'a>(layout: &'a Layout, reader: &Reader<'_>) -> Vec<(Row<'a>, Option<i64>)> {
    let mut rows = Vec::new();
    for (row, _) in dated(layout, reader) {
        if let Ok(Kind::Booked(amount)) = reader.kind(row) {
            rows.push((row, Some(amount.0)));
        }
    }
    rows
}

/// The rows that are read as money in.
fn credits<'a>(layout: &'a Layout, reader: &Reader<'_>) -> Vec<Row<'a>> {
    let rows = booked(layout, reader).into_iter();
    rows.filter(|(_, amount)| *amount >= Some(0)).map(|it| it.0).collect()
}

/// The values of the unread columns that hold single short words, if nothing else in the table shows a direction. In
/// any language, one of them can mean money out.
pub(crate) fn possible_marks(layout: &Layout, reader: &Reader<'_>) -> BTreeSet<String> {
    let mut marks = BTreeSet::new();
    if reader.has_direction() {
        return marks;
    }
    let rows = dated(layout, reader);
    let is_word = |cell: &str| {
        cell.chars().count() <= MARK_CHARS_MAX && !cell.contains(|it: char| it.is_ascii_digit() || it == ' ')
    };
    // Many BICs look like words, and each payer's bank has another one.
    let has_bics = |at: usize| {
        let mut words = layout.headings[at].split(|it: char| !it.is_alphabetic());
        words.any(|it| is_listed("bic swift", &it.to_lowercase()))
    };
    for at in (0..layout.headings.len()).filter(|at| !reader.header.is_read(*at) && !has_bics(*at)) {
        let cells = rows.iter().map(|(row, _)| row.text(at));
        let cells = cells.filter(|it| !it.is_empty());
        if cells.clone().all(is_word) {
            for cell in cells {
                if marks.len() < MARKS_MAX {
                    marks.insert(Mapping::key(cell));
                }
            }
        }
    }
    marks
}

/// A cell's column and a short hash of its value, as in `2:a3f1`. Mappings store labels, so the hash (FNV-1a) must not
/// change. It keeps names out of them. All dates, ids and amounts of a column have the same label.
fn label(at: usize, cell: &str) -> String {
    let digits = cell.bytes().filter(u8::is_ascii_digit).count();
    let is_number = digits > LABEL_DIGITS_MAX || decimal_point(cell).is_some() && is_amount(cell);
    let value = if is_number { String::new() } else { Mapping::key(cell) };
    let mix = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    let hash = value.bytes().fold(0x811c_9dc5, mix);
    format!("{}:{:04x}", at + 1, (hash >> 16) ^ (hash & 0xffff))
}

/// The label that stands for all values of a column.
fn wildcard(at: usize) -> String {
    format!("{}:*", at + 1)
}

/// The unread columns in which a new value can mean that money has left or has not arrived, each with its confirmed
/// labels. A column with more than [`LABELS_MAX`] has free text, in which only [`names_debit`] counts.
fn watched_columns(layout: &Layout, reader: &Reader<'_>, mapping: &Mapping) -> Vec<(usize, BTreeSet<String>)> {
    let mut watched = Vec::new();
    let unread = (0..layout.headings.len()).filter(|at| !reader.header.is_read(*at));
    for at in unread.take(WATCHED_COLUMNS_MAX) {
        let start = format!("{}:", at + 1);
        let confirmed = mapping.directions.keys().filter(|it| it.starts_with(&start));
        let labels = BTreeSet::from_iter(confirmed.cloned());
        if labels.len() <= LABELS_MAX && !labels.contains(&wildcard(at)) {
            watched.push((at, labels));
        }
    }
    watched
}

/// Adds the labels of a sheet's credits to a mapping.
pub(crate) fn confirm_labels(layout: &Layout, mapping: &mut Mapping) {
    let reader = Reader::new(layout, mapping, None);
    let (rows, columns) = (credits(layout, &reader), watched_columns(layout, &reader, mapping));
    for (at, mut labels) in columns {
        labels.extend(rows.iter().map(|row| label(at, row.text(at))));
        if labels.len() > LABELS_MAX {
            mapping.directions.retain(|it, _| !labels.contains(it));
            labels = BTreeSet::from([wildcard(at)]);
        }
        mapping.directions.extend(labels.into_iter().map(|it| (it, false)));
    }
}

/// Whether a cell is a usual mark for money out, or a phrase with such a word, as `Card debit` is.
fn names_debit(cell: &str) -> bool {
    let mut words = cell.split(|it: char| !it.is_alphabetic()).filter(|it| it.len() > 3);
    cell != "-" && is_out(cell) == Some(true) || words.any(|it| is_out(it) == Some(true))
}

/// The credits that may be none: for each watched column the first one with each new label, for each other unread
/// column the first one that names a debit, and [`unmarked_line`]. A column of marks has fewer values than one of
/// names, so its lines come first. Free text gives only one line.
pub(crate) fn unconfirmed_lines(layout: &Layout, reader: &Reader<'_>, mapping: &Mapping) -> Vec<u64> {
    let (rows, mut found) = (credits(layout, reader), Vec::new());
    let watched = watched_columns(layout, reader, mapping);
    for at in (0..layout.headings.len()).filter(|at| !reader.has_direction() && !reader.header.is_read(*at)) {
        if watched.iter().all(|it| it.0 != at)
            && let Some(row) = rows.iter().find(|row| names_debit(row.text(at)))
        {
            found.push((0, row.line));
        }
    }
    for (at, confirmed) in watched {
        let mut firsts = BTreeMap::new();
        for row in &rows {
            firsts.entry(label(at, row.text(at))).or_insert(row.line);
        }
        let count = firsts.len();
        firsts.retain(|it, _| !confirmed.contains(it));
        let shown = if count > LABELS_MAX { 1 } else { count };
        found.extend(firsts.into_values().take(shown).map(|line| (count, line)));
    }
    found.sort_unstable();
    let lines = found.into_iter().map(|(_, line)| line);
    Vec::from_iter(unmarked_line(layout, reader, mapping).into_iter().chain(lines))
}

/// The line of the first transaction that may be an unsigned debit, because earlier files had a usual word for money in
/// where it has an unconfirmed value. That value can be empty, or too long for [`possible_marks`].
fn unmarked_line(layout: &Layout, reader: &Reader<'_>, mapping: &Mapping) -> Option<u64> {
    let is_credit = |cell: &str| is_out(cell) == Some(false);
    if reader.has_direction() || !mapping.directions.keys().any(|it| is_credit(it)) {
        return None;
    }
    let rows = booked(layout, reader);
    let mut unread = (0..layout.headings.len()).filter(|at| !reader.header.is_read(*at));
    let column = unread.find(|at| rows.iter().any(|(row, _)| is_credit(row.text(*at))));
    let is_marked = |row: Row<'_>| column.is_some_and(|at| mapping.is_out(row.text(at)) == Some(false));
    let (row, _) = rows.into_iter().find(|(row, _)| !is_marked(*row))?;
    Some(row.line)
}

/// The rows that a column calls debits. Empty unless it has only usual marks, or has those of both directions.
fn marked_debits<'a>(rows: &[(Row<'a>, Option<i64>)], at: usize) -> Vec<(Row<'a>, i64)> {
    let cells = rows.iter().map(|(row, _)| row.text(at)).filter(|it| !is_blank(it));
    // Some banks write a dash into every empty cell.
    let has_only_marks = cells.clone().all(|it| is_out(it).is_some()) && cells.clone().any(|it| it != "-");
    let has_credits = cells.clone().any(|it| is_out(it) == Some(false));
    let is_debit = |cell: &str| is_out(cell) == Some(true) && (has_only_marks || has_credits && cell != "-");
    let debits = rows.iter().filter(|(row, _)| is_debit(row.text(at)));
    debits.map(|(row, amount)| (*row, amount.unwrap_or(0))).collect()
}

fn is_blank(cell: &str) -> bool {
    cell.is_empty() || signed(cell, Some('.')) == Some(0)
}

/// The line and the mark of the first transaction that is read as money in, although an unread column of usual marks
/// calls it a debit. If another such debit is read as money out, the signs decide, and this one is a correction.
pub(crate) fn unsigned_debit<'a>(layout: &'a Layout, reader: &Reader<'_>) -> Option<(u64, &'a str)> {
    let has = |column| reader.header.best(column).is_some();
    if has(Column::Direction) || has(Column::Credit) && has(Column::Debit) {
        return None;
    }
    let rows = booked(layout, reader);
    for at in (0..layout.headings.len()).filter(|at| !reader.header.is_read(*at)) {
        let debits = marked_debits(&rows, at);
        if debits.iter().all(|(_, amount)| *amount >= 0)
            && let Some((row, _)) = debits.iter().find(|(_, amount)| *amount > 0)
        {
            return Some((row.line, row.text(at)));
        }
    }
    None
}

/// Whether an unread column shows that money has left, or has the amounts of rows that would be skipped. A confirmed
/// mapping is checked too, because its first file may have had no debit.
pub(crate) fn has_unread_debits(layout: &Layout, reader: &Reader<'_>) -> bool {
    let rows = dated(layout, reader);
    let has_direction = reader.header.best(Column::Direction).is_some();
    (0..layout.headings.len()).any(|at| {
        let filled = || rows.iter().filter(move |(row, _)| !is_blank(row.text(at)));
        let has_marks = !has_direction && marked_debits(&rows, at).iter().any(|(_, amount)| *amount > 0);
        let has_amounts = !reader.header.is_read(at)
            && filled().next().is_some()
            && filled().all(|(row, amount)| amount.unwrap_or(0) == 0 && is_amount(row.text(at)));
        has_marks || has_amounts
    })
}

/// The line and the status of the first transaction that is read as booked, although a column of usual statuses without
/// a meaning calls it pending or declined.
pub(crate) fn unbooked_line<'a>(layout: &'a Layout, reader: &Reader<'_>) -> Option<(u64, &'a str)> {
    let rows = booked(layout, reader);
    for at in (0..layout.headings.len()).filter(|at| !reader.header.is_known(*at)) {
        let mut cells = rows.iter().map(|(row, _)| (row.line, row.text(at)));
        let has_statuses = cells.clone().all(|it| is_booked(it.1).is_some())
            || cells
                .clone()
                .any(|it| !it.1.is_empty() && is_booked(it.1) == Some(true));
        if has_statuses && let Some(found) = cells.find(|it| is_booked(it.1) == Some(false)) {
            return Some(found);
        }
    }
    None
}

/// The column, line and value of the first unknown status in an unused column. A column has statuses if its heading or
/// half of its values show that, unless it can be part of an address.
pub(crate) fn unknown_status<'a>(layout: &'a Layout, reader: &Reader<'_>) -> Option<(usize, u64, &'a str)> {
    let (rows, has_status) = (booked(layout, reader), reader.header.best(Column::Status).is_some());
    let columns = layout.headings.iter().enumerate();
    let mut unused = columns.filter(|(at, _)| !reader.header.is_known(*at));
    unused.find_map(|(at, heading)| {
        let word = letters(heading);
        if is_listed(STATE_HEADINGS, &word) {
            return None;
        }
        let is_named =
            word.contains("status") || is_listed(STATUS_HEADINGS, &word) || heading.to_lowercase().contains("статус");
        let cells = rows.iter().map(|(row, _)| (row.line, row.text(at)));
        let (usual, unknown): (Vec<_>, Vec<_>) = cells
            .filter(|it| !matches!(it.1, "" | "-") && !is_date(it.1))
            .partition(|it| is_booked(it.1).is_some());
        // Beside the status of a line, a table can have that of an address.
        let has_statuses = is_named && !has_status || usual.len() >= unknown.len();
        let (line, status) = unknown.first().filter(|_| has_statuses)?;
        Some((at, *line, *status))
    })
}

/// Whether the known headings of a table leave its directions, statuses, currency or order of dates open. Any column
/// with an unknown heading can change the meaning of a line, unless it has dates, money, accounts or references.
pub(crate) fn is_doubtful(layout: &Layout, reader: &Reader<'_>, latest: Option<Date>) -> bool {
    let rows = dated(layout, reader);
    let cells = |at: usize| {
        let cells = rows.iter().map(move |(row, _)| row.text(at));
        cells.filter(|cell| !cell.is_empty())
    };
    let is_money = |it: &str| is_amount(it) && decimal_point(it).is_some();
    let is_harmless = |at: usize| {
        cells(at).all(|it| is_date(it) || is_money(it) || Iban::parse(it).is_some())
            || cells(at).any(|it| !ids_in(it).is_empty())
    };
    let mut unread = (0..layout.headings.len()).filter(|at| !reader.header.is_known(*at));
    // Under `Info`, banks write any remark.
    let is_remark = |at: usize| layout.headings.get(at).is_some_and(|it| letters(it) == "info");
    let mut statuses = reader.header.all(Column::Status).filter(|at| !is_remark(*at));
    let dates = Vec::from_iter(rows.iter().map(|(row, _)| reader.cell(*row, Column::Date)));
    let is_day_first = dates.iter().all(|it| date(it, DateOrder::DayFirst).is_some());
    !unread.all(is_harmless)
        || statuses.any(|at| cells(at).any(|it| is_booked(it).is_none()))
        || is_day_first && date_order(&dates, latest) != DateOrder::DayFirst
        || has_unread_debits(layout, reader)
}
