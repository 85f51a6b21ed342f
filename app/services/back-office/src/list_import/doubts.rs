//! Doubts about rows, and the caller's answers to them.
//!
//! No doubt decides. Each becomes a status of its column in the preview, which the caller lists as valid or void. Until
//! then, a blocking one is a fault, and any other is a question beside which the row is *doubtful*: later checks treat
//! it as valid, but its ticket or guest is left out (ADR 0114).

use std::collections::BTreeSet;

use api_types::imports::{FindingCode, ListPreview, PreviewStatus};
use spreadsheets::Row;

use super::choices::Choices;
use super::columns::{EXAMPLE_CHARS_MAX, title};
use super::content::shortened;
use super::findings::{Fault, NAMED_MAX, fault, on_line};
use super::status_words::exact_key;
use super::validity::{Question, Record, STATUSES_MAX, Verdict};

#[derive(Clone)]
pub struct Doubt {
    code: FindingCode,
    column: usize,
    pub value: String,
    text: String,
    is_blocking: bool,
    /// The value that answers all doubts of this kind, and their number.
    family: Option<(&'static str, usize)>,
}

impl Doubt {
    /// A blocking doubt about all rows with this text.
    pub fn new(code: FindingCode, column: usize, text: &str) -> Self {
        Self {
            code,
            column,
            value: exact_key(text),
            text: shortened(text, EXAMPLE_CHARS_MAX),
            is_blocking: true,
            family: None,
        }
    }

    /// A doubt about one row, whose text others can share.
    pub fn of_line(code: FindingCode, column: usize, row: Row<'_>, text: &str) -> Self {
        Self {
            value: format!("line {}", row.line),
            ..Self::new(code, column, text)
        }
    }

    pub fn blocking_if(self, is_blocking: bool) -> Self {
        Self { is_blocking, ..self }
    }

    /// Makes it blocking, and apart from its family.
    pub fn on_its_own(self) -> Self {
        Self {
            is_blocking: true,
            family: None,
            ..self
        }
    }

    /// Tells it from another doubt with the same text.
    pub fn prefix(&mut self, word: &str) {
        self.value = exact_key(&format!("{word} {}", self.value));
    }

    /// If `count` is more than the preview names, it asks once for all of them.
    pub fn among(self, count: usize, family: &'static str) -> Self {
        Self {
            family: Some((family, count)),
            ..self
        }
    }
}

pub struct Inquiry<'a> {
    pub preview: &'a mut ListPreview,
    pub choices: &'a Choices,
    /// The lines under an open question.
    pub doubtful: &'a mut BTreeSet<u64>,
}

impl Inquiry<'_> {
    /// Lists the doubts about the rows that are not void anyway, and applies the caller's answers to `records`.
    pub fn ask<D: IntoIterator<Item = Doubt>>(
        &mut self,
        records: &mut [Record<'_>],
        doubts: impl Fn(Record<'_>) -> D,
    ) -> Result<(), Fault> {
        for record in records.iter_mut().filter(|it| it.1 != Verdict::Void) {
            for doubt in doubts(*record) {
                let (is_valid, question) = self.list(record.0, doubt)?;
                record.1.include(is_valid, question);
            }
        }
        Ok(())
    }

    /// The caller's answer, also if it was given for the whole family.
    pub fn answer(&self, doubt: &Doubt) -> Option<bool> {
        let answer = |value: &str| self.choices.validity(doubt.column, value);
        answer(&doubt.value).or_else(|| answer(doubt.family?.0))
    }

    fn list(&mut self, row: Row<'_>, mut doubt: Doubt) -> Result<(Option<bool>, Question), Fault> {
        let (answer, code, column) = (self.answer(&doubt), doubt.code, doubt.column);
        if let Some((family, _)) = doubt.family.filter(|(_, count)| *count > NAMED_MAX)
            && self.choices.validity(column, &doubt.value).is_none()
        {
            (doubt.value, doubt.text) = (family.to_owned(), doubt.text + ", …");
        }
        let columns = &mut self.preview.columns;
        let known = &columns[column].statuses;
        let status = known.iter().position(|it| it.value == doubt.value);
        let status = status.unwrap_or(known.len());
        let question = Question { code, column, status };
        if status == known.len() {
            if columns.iter().map(|it| it.statuses.len()).sum::<usize>() >= STATUSES_MAX {
                return Err(fault(FindingCode::TooManyStatuses, title(column, &columns[column])));
            }
            let is_assumed = answer.is_none() && !doubt.is_blocking;
            columns[column].statuses.push(PreviewStatus {
                value: doubt.value,
                text: doubt.text,
                rows: 0,
                is_valid: answer.or(is_assumed.then_some(true)),
                is_chosen: answer.is_some(),
                is_assumed,
            });
            let asked = is_assumed.then(|| on_line(row.line, *question.fault(columns)));
            self.preview.questions.extend(asked);
        }
        let status = &mut columns[column].statuses[status];
        status.rows += 1;
        self.doubtful.extend(status.is_assumed.then_some(row.line));
        Ok((status.is_valid, question))
    }
}
