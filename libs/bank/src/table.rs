//! The tables that banks export, and their reading into statements.
//!
//! A table is read by a mapping that a clerk has confirmed, or by known headings that leave no doubt. Payment
//! references are searched in every cell.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use spreadsheets::{Row, Source};

use crate::Iban;
use crate::doubts::{
    confirm_labels, has_unread_debits, is_doubtful, possible_marks, unbooked_line, unconfirmed_lines, unknown_status,
    unsigned_debit,
};
use crate::layout::{Layout, rating};
use crate::mapping::{DateOrder, Mapping};
use crate::overview::{Overview, overview};
use crate::proposal::{dates_of, propose};
use crate::rows::{Kind, Reader, ids_in, whole};
use crate::statement::{Budget, Entry, Statement, StatementError, add, damaged, invalid};
use crate::values::iban_in;

/// References that are taken from the other cells of one transaction.
const ADDED_IDS_MAX: usize = 40;

/// The sheets of a file that have transactions.
pub struct Tables {
    /// The longest comes first. A mapping applies to it, and to those with its layout.
    layouts: Vec<Layout>,
}

/// What a house knows about its tables.
#[derive(Clone, Copy, Default)]
pub struct Reading<'a> {
    /// The house's account.
    pub own: Option<&'a Iban>,
    /// The last date that a booked transaction can have.
    pub latest: Option<Date>,
    /// `None`: the known headings.
    pub mapping: Option<&'a Mapping>,
    /// Whether the mapping was stated for this very file, so that no doubt stops the reading.
    pub is_stated: bool,
    /// Mappings by which the layout was imported before.
    pub earlier: &'a [Mapping],
}

impl Tables {
    pub(crate) fn open(source: &Source<'_>) -> Result<Self, StatementError> {
        let sheets = source.sheets(rating)?.into_iter();
        let mut layouts: Vec<Layout> = sheets.filter_map(Layout::of).collect();
        layouts.sort_by_key(|it| std::cmp::Reverse((it.known.is_some(), it.sheet.rows().len())));
        let name = layouts.first().ok_or(StatementError::NoHeader)?.name.clone();
        // Other sheets are summaries.
        layouts.retain(|it| it.known.is_some() || it.name == name);
        Ok(Self { layouts })
    }

    /// A text that is equal for all exports of one bank.
    pub fn layout(&self) -> &str {
        &self.layouts[0].name
    }

    /// The most plausible order of the dates in a mapping's column.
    pub fn date_order(&self, mapping: &Mapping, latest: Option<Date>) -> DateOrder {
        dates_of(&self.layouts[0], mapping, latest)
    }

    /// Notes in a stated mapping which words and labels the lines that it reads as money in have had in unused columns.
    /// A later file with another one is then not read until a clerk has seen it.
    pub fn confirm(&self, mapping: &mut Mapping) {
        let layout = &self.layouts[0];
        for mark in possible_marks(layout, &Reader::new(layout, mapping, None)) {
            mapping.directions.insert(mark, false);
        }
        for sheet in self.layouts.iter().filter(|it| it.name == layout.name) {
            confirm_labels(sheet, mapping);
        }
    }

    /// The table as the mapping reads it, or else as a proposal does.
    pub fn overview(&self, reading: Reading<'_>) -> Overview {
        let proposal = || propose(&self.layouts[0], reading.own, reading.latest);
        let mapping = reading.mapping.cloned().unwrap_or_else(proposal);
        let none = Mapping::default();
        overview(&self.layouts[0], mapping, reading.earlier.last().unwrap_or(&none))
    }

    /// A statement for each account in each sheet.
    ///
    /// # Errors
    /// `NoHeader` and `Unconfirmed` ask for a mapping. After `Value`, another mapping may help.
    pub fn read(&self, reading: Reading<'_>) -> Result<Vec<Statement>, StatementError> {
        if reading.mapping.is_some_and(|it| !it.is_complete()) {
            return Err(StatementError::MappingIncomplete);
        }
        let (mut budget, mut all) = (Budget::default(), Vec::new());
        for layout in &self.layouts {
            if layout.name == self.layout() {
                read_sheet(layout, reading, &mut budget, &mut all)?;
                continue;
            }
            let by_headings = Reading {
                mapping: None,
                earlier: &[],
                ..reading
            };
            read_sheet(layout, by_headings, &mut budget, &mut all).map_err(|why| match why {
                StatementError::Unconfirmed => damaged(format!(
                    "the sheet {} has other columns; import it as a file of its own",
                    layout.sheet.name
                )),
                other => other,
            })?;
        }
        Ok(all)
    }
}

fn read_sheet(
    layout: &Layout,
    reading: Reading<'_>,
    budget: &mut Budget,
    all: &mut Vec<Statement>,
) -> Result<(), StatementError> {
    let by_headings = Mapping::default();
    let reader_of = |mapping| Reader::new(layout, mapping, reading.own);
    let reader = reader_of(reading.mapping.unwrap_or(&by_headings));
    match reading.mapping {
        None if layout.known.is_none() => return Err(StatementError::NoHeader),
        None if is_doubtful(layout, &reader, reading.latest) => {
            return Err(StatementError::Unconfirmed);
        }
        _ => {}
    }
    if let Some((line, status)) = unbooked_line(layout, &reader) {
        return Err(invalid("line", line, "status of a booked line", status));
    }
    if let Some((_, line, status)) = unknown_status(layout, &reader) {
        return Err(invalid("line", line, "status", status));
    }
    if let Some(mapping) = reading.mapping.filter(|_| !reading.is_stated) {
        let marks = possible_marks(layout, &reader);
        if marks.iter().any(|it| mapping.directions.get(it) != Some(&false))
            || !reader.has_signs && has_unread_debits(layout, &reader)
            || !unconfirmed_lines(layout, &reader, mapping).is_empty()
        {
            return Err(StatementError::Unconfirmed);
        }
    }
    if let Some((line, mark)) = unsigned_debit(layout, &reader) {
        return Err(invalid("line", line, "mark for money in", mark));
    }
    let known = layout.known.as_ref().map(|_| reader_of(&by_headings));
    let earlier = Vec::from_iter(reading.earlier.iter().map(reader_of));
    let account = layout.preamble().flat_map(Row::filled).find_map(iban_in);
    let account = account.map_or(String::new(), |iban| iban.to_string());
    let mut statements = BTreeMap::from([(account.clone(), Statement::default())]);
    let mut rows = layout.body().map(|row| (row, reader.kind(row))).peekable();
    while let Some((row, kind)) = rows.next() {
        budget.take()?;
        let own = || reader.account(row).unwrap_or_else(|| account.clone());
        let amount = match kind? {
            Kind::Booked(amount) => amount,
            Kind::Pending => {
                statements.entry(own()).or_default().pending += 1;
                continue;
            }
            Kind::Text | Kind::Other => continue,
        };
        let (mut ids, mut text) = (ids_in(&whole(row)), reader.text(row));
        while let Some((more, _)) = rows.next_if(|(_, kind)| matches!(kind, Ok(Kind::Text))) {
            budget.take()?;
            let next = whole(more);
            ids.extend(ids_in(&format!("{text} {next}")));
            ids = ids.into_iter().take(ADDED_IDS_MAX).collect();
            text = next;
        }
        let entry = with_ids(reader.entry(row, amount)?, &ids);
        // Release 0.5 has read the known headings, and has not searched the other cells.
        let released = known.iter().filter_map(|it| it.entry(row, amount).ok());
        let mapped = known.iter().chain(&earlier);
        let mapped = mapped.filter_map(|it| Some(with_ids(it.entry(row, amount).ok()?, &ids)));
        let mut forms = Vec::new();
        for form in released.chain(mapped) {
            if form != entry && !forms.contains(&form) {
                forms.push(budget.keep(form)?);
            }
        }
        let statement = statements.entry(own()).or_default();
        if !forms.is_empty() {
            statement.earlier.insert(statement.entries.len(), forms);
        }
        statement.entries.push(budget.keep(entry)?);
    }
    for (account, mut statement) in statements {
        statement.account = account;
        add(all, statement)?;
    }
    Ok(())
}

/// Appends the references that an entry's text lacks.
fn with_ids(mut entry: Entry, ids: &BTreeSet<String>) -> Entry {
    if !ids.is_empty() {
        for id in ids.difference(&ids_in(&entry.text)).take(ADDED_IDS_MAX) {
            entry.text = format!("{} {id}", entry.text).trim_start().to_owned();
        }
    }
    entry
}
