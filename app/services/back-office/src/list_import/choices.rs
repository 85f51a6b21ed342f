//! The caller's corrections, parsed from the query.

use std::collections::BTreeMap;

use api_types::batches::TICKETS_PER_GUEST_MAX;
use api_types::imports::{ColumnMeaning, ImportQuery};
use api_types::problem::Problem;

use super::status_words::exact_key;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ListKind {
    Tickets,
    Guests,
}

impl ListKind {
    pub(super) fn meanings(self) -> &'static [ColumnMeaning] {
        match self {
            Self::Tickets => ColumnMeaning::OF_TICKETS,
            Self::Guests => ColumnMeaning::OF_GUESTS,
        }
    }
}

/// Columns are indexes from 0.
#[derive(Clone)]
pub struct Choices {
    pub(super) kind: ListKind,
    pub(super) is_typed: bool,
    /// From 1.
    pub(super) sheet: Option<usize>,
    pub(super) header_line: Option<u64>,
    pub(super) columns: BTreeMap<usize, ColumnMeaning>,
    /// Validity by column and status. Without a column, it applies to all.
    statuses: BTreeMap<(Option<usize>, String), bool>,
    /// Numbers of tickets by the key of a guest's name.
    pub(super) tickets: BTreeMap<String, u8>,
}

impl Choices {
    pub fn parse(kind: ListKind, query: &ImportQuery) -> Result<Self, Problem> {
        Self::among(kind, kind.meanings(), query)
    }

    /// As [`Self::parse`], for a list whose columns can have only these meanings.
    pub(super) fn among(kind: ListKind, meanings: &[ColumnMeaning], query: &ImportQuery) -> Result<Self, Problem> {
        let mut columns = BTreeMap::new();
        for (column, name) in items(query.columns.as_deref()) {
            let meaning = meanings.iter().find(|known| known.name() == name);
            let (Some(column), Some(meaning)) = (column, meaning) else {
                let names: Vec<String> = meanings.iter().map(|it| it.name()).collect();
                let detail = format!("a column from 1, a colon, and one of: {}", names.join(", "));
                return Err(Problem::field("columns", detail));
            };
            columns.insert(column, *meaning);
        }
        let mut statuses = BTreeMap::new();
        for (list, is_valid) in [(&query.valid, true), (&query.void, false)] {
            for (column, status) in items(list.as_deref()) {
                if statuses.insert((column, exact_key(status)), is_valid) == Some(!is_valid) {
                    return Err(Problem::field("void", "a status is also listed as valid"));
                }
            }
        }
        let mut tickets = BTreeMap::new();
        for item in query
            .tickets
            .iter()
            .flat_map(|list| list.split(','))
            .filter(|it| !it.is_empty())
        {
            let (count, name) = item.split_once(':').unwrap_or_default();
            let count = count.trim().parse::<u8>().ok();
            let Some(count) = count.filter(|it| usize::from(*it) <= TICKETS_PER_GUEST_MAX) else {
                let detail = format!("a number from 0 to {TICKETS_PER_GUEST_MAX}, a colon, and a name");
                return Err(Problem::field("tickets", detail));
            };
            tickets.insert(exact_key(name), count);
        }
        Ok(Self {
            kind,
            is_typed: query.typed,
            sheet: query.sheet.map(usize::from),
            header_line: query.header_line.map(u64::from),
            columns,
            statuses,
            tickets,
        })
    }

    /// Whether one of the `values` is listed with the number of this column.
    pub(super) fn lists_any(&self, column: usize, values: &[String]) -> bool {
        let is_listed = |value: &String| self.statuses.contains_key(&(Some(column), exact_key(value)));
        self.statuses.keys().any(|(at, _)| *at == Some(column)) && values.iter().any(is_listed)
    }

    pub(super) fn validity(&self, column: usize, key: &str) -> Option<bool> {
        let chosen = |column| self.statuses.get(&(column, key.to_owned())).copied();
        chosen(Some(column)).or_else(|| chosen(None))
    }
}

/// The items of `3:code,closed`, each with its column if it has one.
pub(super) fn items(list: Option<&str>) -> impl Iterator<Item = (Option<usize>, &str)> {
    let items = list.unwrap_or_default().split(',').map(str::trim);
    items.filter(|item| !item.is_empty()).map(|item| {
        let numbered = item
            .split_once(':')
            .and_then(|(number, rest)| Some((Some(number.parse::<usize>().ok()?.checked_sub(1)?), rest)));
        numbered.unwrap_or((None, item))
    })
}
