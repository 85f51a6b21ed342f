//! Chairs from the lines of a table.

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use super::chair::{Above, Positions as Lengths, chair};
use super::columns::{Columns, Field};
use super::series::{count_seats, series};
use crate::formats::drawing::{Drawing, Placed, Positions};
use crate::formats::labels::clean;
use crate::formats::stage::Side;
use crate::formats::vocabulary::is_total;
use crate::limits::CATEGORIES_MAX;
use crate::{Cause, Fault, Faults};

/// Lines among which the names of the columns have to be.
const TITLE_LINES: usize = 30;
/// Lines and columns that a note names.
const NAMED_MAX: usize = 10;

#[derive(Default)]
pub(super) struct Lines {
    columns: Option<Columns>,
    /// The first lines, until the names of the columns are found.
    waiting: Vec<(u64, Vec<String>)>,
    drawing: Drawing,
    faults: Faults,
    above: Above,
    lengths: Lengths,
    totals: Vec<u64>,
    /// Lines that stand for several seats.
    series: Vec<u64>,
    remarks: Vec<u64>,
    /// Blocks as they were first spelled, by their names in lower case.
    spelled: HashMap<String, Rc<str>>,
}

impl Lines {
    pub(super) fn read(&mut self, line: u64, cells: &[&str]) -> Result<(), Faults> {
        if !cells
            .iter()
            .any(|cell| cell.contains(char::is_alphanumeric))
        {
            return Ok(());
        }
        if self.columns.is_some() {
            return Ok(self.add(line, cells)?);
        }
        if let Some(columns) = Columns::named(cells, true)? {
            if !self.waiting.is_empty() {
                let count = self.waiting.len();
                self.drawing.notes.push(Cause::TitleSkipped { count });
                self.waiting.clear();
            }
            self.columns = Some(columns);
            return Ok(());
        }
        self.waiting.push((
            line,
            cells.iter().map(|cell| clean(cell).into_owned()).collect(),
        ));
        match self.waiting.len() > TITLE_LINES {
            true => self.do_without_names(),
            false => Ok(()),
        }
    }

    /// Reads the first lines of a table that does not name a row, or none of its columns.
    fn do_without_names(&mut self) -> Result<(), Faults> {
        let mut waiting = std::mem::take(&mut self.waiting);
        for at in 0..waiting.len() {
            let cells: Vec<&str> = waiting[at].1.iter().map(String::as_str).collect();
            if let Some(columns) =
                Columns::named(&cells, false)?.filter(|columns| columns.has(Field::Number))
            {
                self.columns = Some(columns);
                waiting.drain(..=at);
                break;
            }
        }
        if self.columns.is_none() {
            // A title has fewer cells than the lines below.
            let width = |cells: &[String]| cells.iter().filter(|cell| !cell.is_empty()).count();
            let widest = waiting
                .iter()
                .map(|(_, cells)| width(cells))
                .max()
                .unwrap_or(0);
            let titles = waiting
                .iter()
                .take_while(|(_, cells)| width(cells) < widest)
                .count();
            waiting.drain(..titles);

            let columns =
                Columns::guessed(&waiting).ok_or_else(|| Fault::new(Cause::HeaderMissing))?;
            self.drawing.notes.push(Cause::ColumnsGuessed {
                columns: columns.names(),
            });
            self.columns = Some(columns);
        }
        for (line, cells) in waiting {
            let cells: Vec<&str> = cells.iter().map(String::as_str).collect();
            self.add(line, &cells)?;
        }
        Ok(())
    }

    fn add(&mut self, line: u64, cells: &[&str]) -> Result<(), Fault> {
        let Some(columns) = &self.columns else {
            return Ok(());
        };
        let first = cells.iter().find(|cell| !cell.trim().is_empty());
        if first.is_some_and(|first| is_total(first)) {
            self.totals.push(line);
            return Ok(());
        }
        if is_remark(cells, columns) {
            self.remarks.push(line);
            return Ok(());
        }
        let mut chair = match chair(
            columns,
            cells,
            &mut self.above,
            &mut self.lengths,
            self.drawing.chairs.len(),
        ) {
            Ok(chair) => chair,
            // Printed tables repeat the names on each page.
            Err(_) if Columns::named(cells, true)?.is_some() => return Ok(()),
            Err(fault) => {
                let detail = format!("line {line}: {}", fault.detail);
                self.faults.add(Fault {
                    line: Some(line),
                    detail,
                    ..fault
                });
                return Ok(());
            }
        };
        let spelled = self.spelled.entry(chair.block.to_lowercase());
        chair.block = spelled.or_insert_with(|| chair.block.clone()).clone();
        let Some(numbers) = series(&chair.number) else {
            return self.drawing.add(chair);
        };
        self.series.push(line);
        for number in numbers {
            self.drawing.add(Placed {
                number: number.to_string(),
                ..chair.clone()
            })?;
        }
        Ok(())
    }

    pub(super) fn finish(mut self) -> Result<Drawing, Faults> {
        if self.columns.is_none() && !self.waiting.is_empty() {
            self.do_without_names()?;
        }
        self.faults.into_result()?;
        let columns = self.columns.unwrap_or_default();
        let mut drawing = self.drawing;
        drawing.stage = Some(Side::Top);
        drawing.positions = match columns.has(Field::X) && columns.has(Field::Y) {
            true => Positions::Centimetres,
            false => Positions::Missing,
        };
        self.lengths.check()?;
        if let Some((columns, more)) = first_items(&columns.ignored) {
            drawing.notes.push(Cause::ColumnsSkipped { columns, more });
        }
        if let Some((lines, more)) = first_items(&self.totals) {
            drawing.notes.push(Cause::TotalsSkipped { lines, more });
        }
        if let Some((lines, more)) = first_items(&self.remarks) {
            drawing.notes.push(Cause::RemarksSkipped { lines, more });
        }
        if let Some((lines, more)) = first_items(&self.series) {
            drawing.notes.push(Cause::RangesExpanded { lines, more });
        }
        if self.above.filled > 0 {
            drawing.notes.push(Cause::CellsFilled {
                count: self.above.filled,
            });
        }
        let names: HashSet<&str> = drawing
            .chairs
            .iter()
            .map(|chair| &*chair.category)
            .collect();
        if columns.has_prices && names.len() > CATEGORIES_MAX {
            drawing
                .notes
                .push(Cause::PricesSkipped { count: names.len() });
            drawing
                .chairs
                .iter_mut()
                .for_each(|chair| chair.category = Rc::default());
        }
        let counts = !columns.has(Field::Number);
        if counts || columns.may_count && drawing.positions == Positions::Missing {
            count_seats(&mut drawing, counts)?;
        }
        Ok(drawing)
    }
}

/// The items that a note names, and whether there are more. `None` if there are none.
fn first_items<T: Clone>(items: &[T]) -> Option<(Vec<T>, bool)> {
    let first = items.iter().take(NAMED_MAX).cloned().collect();
    (!items.is_empty()).then_some((first, items.len() > NAMED_MAX))
}

/// Whether a line has only a text in its first cell: a heading, or what somebody wrote below the table.
fn is_remark(cells: &[&str], columns: &Columns) -> bool {
    let first = cells.first().map_or("", |cell| cell.trim());
    let is_alone = columns.width > 1 && cells.iter().skip(1).all(|cell| cell.trim().is_empty());
    let is_seat = columns.at(Field::Number) == Some(0);
    is_alone
        && !is_seat
        && first
            .chars()
            .filter(|letter| letter.is_alphabetic())
            .count()
            > 2
}

/// The text, sharing the memory of the one above if it is the same.
pub(super) fn shared(text: &str, above: Option<&Rc<str>>) -> Rc<str> {
    match above {
        Some(above) if **above == *text => above.clone(),
        _ => text.into(),
    }
}
