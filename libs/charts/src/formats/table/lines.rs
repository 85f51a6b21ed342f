//! Chairs from the lines of a table.

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use spreadsheets::{Row, Sheet};

use super::chair::{Above, Positions as Lengths, chair};
use super::columns::{Columns, Field};
use super::series::{count_seats, series};
use crate::formats::drawing::{Drawing, Placed, Positions};
use crate::formats::labels::clean;
use crate::formats::stage::Side;
use crate::formats::vocabulary::is_total;
use crate::limits::CATEGORIES_MAX;
use crate::{Cause, Fault, Faults};

/// Lines and columns that a note names.
const NAMED_MAX: usize = 10;

#[derive(Default)]
struct Lines {
    columns: Columns,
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

pub(super) fn read(sheet: &Sheet) -> Result<Drawing, Faults> {
    let mut lines = Lines::default();
    if let Some((header, columns)) = header(sheet)? {
        let count = sheet.head().filter(|row| row.line < header.line).count();
        lines
            .drawing
            .notes
            .extend((count > 0).then_some(Cause::TitleSkipped { count }));
        lines.columns = columns;
        header.body().try_for_each(|row| lines.add(row))?;
    } else if let Some(widest) = sheet.head().map(|row| row.filled().count()).max() {
        // A title has fewer cells than the lines below.
        let is_title = |row: &Row<'_>| row.filled().count() < widest;
        let cleaned = |row: Row<'_>| row.cells().map(|cell| clean(cell).into_owned()).collect();
        let first: Vec<Vec<String>> = sheet.head().skip_while(is_title).map(cleaned).collect();
        lines.columns = Columns::guessed(&first).ok_or_else(|| Fault::new(Cause::HeaderMissing))?;
        let columns = lines.columns.names();
        lines.drawing.notes.push(Cause::ColumnsGuessed { columns });
        sheet.rows().skip_while(is_title).try_for_each(|row| lines.add(row))?;
    }
    lines.finish()
}

/// The first line that names a row and a seat, or else the first that names a seat.
fn header(sheet: &Sheet) -> Result<Option<(Row<'_>, Columns)>, Fault> {
    for needs_row in [true, false] {
        for row in sheet.head() {
            let cells: Vec<_> = row.cells().map(clean).collect();
            let cells: Vec<&str> = cells.iter().map(|cell| &**cell).collect();
            let columns = Columns::named(&cells, needs_row)?;
            if let Some(columns) = columns.filter(|found| needs_row || found.has(Field::Number)) {
                return Ok(Some((row, columns)));
            }
        }
    }
    Ok(None)
}

impl Lines {
    fn add(&mut self, row: Row<'_>) -> Result<(), Fault> {
        let (columns, line) = (&self.columns, row.line);
        let cells = &row.cells().collect::<Vec<_>>();
        if row.own().next().is_some_and(is_total) {
            self.totals.push(line);
            return Ok(());
        }
        if is_remark(cells, columns) {
            self.remarks.push(line);
            return Ok(());
        }
        if let Some(error) = columns.used().find_map(|at| row.exact(at).err()) {
            return Err(Fault::new(Cause::File(error)).on_line(line));
        }
        let mut chair = match chair(
            columns,
            cells,
            &mut self.above,
            &mut self.lengths,
            self.drawing.chairs.len(),
        ) {
            Ok(chair) => chair,
            // A further table on the sheet spells its header differently.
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

    fn finish(self) -> Result<Drawing, Faults> {
        self.faults.into_result()?;
        let columns = self.columns;
        let mut drawing = self.drawing;
        drawing.stage = Some(Side::Top);
        drawing.positions = if columns.has(Field::X) && columns.has(Field::Y) {
            Positions::Centimetres
        } else {
            Positions::Missing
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
        let names: HashSet<&str> = drawing.chairs.iter().map(|chair| &*chair.category).collect();
        if columns.has_prices && names.len() > CATEGORIES_MAX {
            drawing.notes.push(Cause::PricesSkipped { count: names.len() });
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
    is_alone && !is_seat && first.chars().filter(|letter| letter.is_alphabetic()).count() > 2
}

/// The text, sharing the memory of the one above if it is the same.
pub(super) fn shared(text: &str, above: Option<&Rc<str>>) -> Rc<str> {
    match above {
        Some(above) if **above == *text => above.clone(),
        _ => text.into(),
    }
}
