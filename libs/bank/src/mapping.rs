//! A clerk's description of a table: the meaning of its columns, and the form of its values.

use std::collections::BTreeMap;

use crate::columns::{COLUMNS_MAX, Column};
use crate::statement::shortened;
use crate::values::{is_booked, is_out};

/// The name of an empty cell in a list of values.
const EMPTY: &str = "(empty)";
const VALUE_CHARS_MAX: usize = 40;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DateOrder {
    #[default]
    DayFirst,
    MonthFirst,
    YearFirst,
}

impl DateOrder {
    /// With their names in the API, which are also stored.
    pub const ALL: [(Self, &str); 3] = [
        (Self::DayFirst, "day_first"),
        (Self::MonthFirst, "month_first"),
        (Self::YearFirst, "year_first"),
    ];
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mapping {
    /// By position, from 0. Other columns are only searched for payment references.
    pub columns: BTreeMap<usize, Column>,
    pub dates: DateOrder,
    /// The decimal separator of amounts such as `1.234`. `None`: that of the table's other amounts.
    pub point: Option<char>,
    /// Whether negative amounts are money in, unless a column has the direction.
    pub is_inverted: bool,
    /// Whether a value of the direction column means money out, by its [`Mapping::key`]. Usual marks need no entry.
    /// It also has the words and labels of [`Tables::confirm`](crate::Tables::confirm).
    pub directions: BTreeMap<String, bool>,
    /// Whether a status means that the bank has booked the line, in the same form.
    pub statuses: BTreeMap<String, bool>,
}

/// A cell as it is shown and listed. It has no comma, because commas separate the values of a list.
pub(crate) fn value_of(cell: &str) -> String {
    let value = shortened(&cell.replace(',', " "), VALUE_CHARS_MAX);
    match value.trim_end() {
        "" => EMPTY.to_owned(),
        value => value.to_owned(),
    }
}

impl Mapping {
    /// The form in which directions and statuses are compared.
    pub fn key(value: &str) -> String {
        value_of(&value.to_lowercase())
    }

    /// Reads a list such as `1:date,3:amount`, whose columns count from 1.
    pub fn parse_columns(list: &str) -> Option<BTreeMap<usize, Column>> {
        let mut columns = BTreeMap::new();
        for item in list.split(',').filter(|it| !it.is_empty()) {
            let (number, name) = item.trim().split_once(':')?;
            let position = number.parse::<usize>().ok()?.checked_sub(1)?;
            let (column, _) = Column::CHOICES.iter().find(|it| it.1 == name)?;
            if position >= COLUMNS_MAX || columns.insert(position, *column).is_some() {
                return None;
            }
        }
        Some(columns)
    }

    /// The inverse of [`Self::parse_columns`].
    pub fn column_list(&self) -> String {
        let item = |(at, column): (&usize, &Column)| format!("{}:{}", at + 1, column.name());
        Vec::from_iter(self.columns.iter().map(item)).join(",")
    }

    pub fn positions(&self, column: Column) -> Vec<usize> {
        let found = self.columns.iter().filter(|(_, it)| **it == column);
        found.map(|(at, _)| *at).collect()
    }

    /// Whether it names one date, one source of amounts and a reference, and no other single meaning twice.
    pub(crate) fn is_complete(&self) -> bool {
        use Column::*;
        let count = |column| self.positions(column).len();
        let singles = [Direction, Currency, Payer, Payee, OwnAccount];
        let amounts = [Amount, Credit, Debit].map(count);
        count(Date) == 1
            && count(Text) > 0
            && matches!(amounts, [1, 0, 0] | [0, 1, 0 | 1])
            && singles.into_iter().all(|it| count(it) < 2)
    }

    pub(crate) fn is_out(&self, cell: &str) -> Option<bool> {
        let stated = self.directions.get(&Self::key(cell)).copied();
        stated.or_else(|| is_out(cell))
    }

    pub(crate) fn is_booked(&self, cell: &str) -> Option<bool> {
        let stated = self.statuses.get(&Self::key(cell)).copied();
        stated.or_else(|| is_booked(cell))
    }
}
