//! A receipt: the seller and the recipient, numbers and dates, a table of what was bought, and the tax. Long tables
//! continue on further pages, and texts that are too long for their place follow in full at the end.

use super::{
    BOTTOM, Element, INNER, MARGIN, More, Placed, Role, Sheet, TOP, WIDTH, bold, further, height, push, rect, regular,
};
use crate::receipt::{Receipt, Table};
use crate::text::Style;

/// Where the column of numbers and dates begins.
const FACTS_LEFT: f32 = MARGIN + INNER * 0.56;
/// Width of the names in that column.
const NAMES: f32 = 92.0;
/// Above the foot of the page.
const TABLE_BOTTOM: f32 = BOTTOM - 24.0;
/// Width of a column with numbers.
const NUMBERS: f32 = 78.0;
const CELL_GAP: f32 = 10.0;
const BODY: Style = regular(10.0, 7.0);
const HEAD: Style = bold(9.0, 6.0);

pub(super) fn sheets(receipt: &Receipt<'_>) -> Vec<Sheet<'static>> {
    let mut writer = Writer {
        name: receipt.title.clone(),
        sheets: Vec::new(),
        top: 0.0,
    };
    writer.next_page();
    writer.header(receipt);
    writer.subject(receipt);
    writer.table(&receipt.lines);
    writer.total(&receipt.total);
    if !receipt.sums.rows.is_empty() {
        writer.top += 14.0;
        writer.table(&receipt.sums);
    }
    writer.top += 12.0;
    for note in &receipt.notes {
        writer.paragraph(regular(9.0, 7.0), note, 4.0);
    }
    let cut = cut_texts(&writer.sheets);
    let further = further::sheets(&receipt.title, cut, TABLE_BOTTOM);
    writer.sheets.extend(further);
    super::add_page_numbers(&mut writer.sheets, &receipt.page, BOTTOM - 14.0);
    writer.sheets
}

/// The texts of which the pages show only the beginning, each once.
fn cut_texts(sheets: &[Sheet<'_>]) -> Vec<More> {
    let mut texts: Vec<More> = Vec::new();
    for element in sheets.iter().flat_map(|sheet| &sheet.elements) {
        let rows = match element {
            Element::Text(_, parts) => std::slice::from_ref(parts),
            Element::Table(rows) => rows.as_slice(),
            _ => continue,
        };
        for placed in rows.iter().flatten().filter(|placed| placed.block.is_cut) {
            let more = (String::new(), placed.block.whole.clone());
            if !texts.contains(&more) {
                texts.push(more);
            }
        }
    }
    texts
}

struct Writer {
    name: String,
    sheets: Vec<Sheet<'static>>,
    /// Where the next text begins.
    top: f32,
}

impl Writer {
    fn next_page(&mut self) {
        self.sheets.push(Sheet {
            name: self.name.clone(),
            elements: Vec::new(),
        });
        self.top = TOP;
    }

    /// Begins a page unless this height is free on the present one.
    fn need(&mut self, height: f32) {
        if self.top + height > TABLE_BOTTOM {
            self.next_page();
        }
    }

    fn elements(&mut self) -> &mut Vec<Element<'static>> {
        let sheet = self.sheets.last_mut();
        &mut sheet.expect("the first page was begun").elements
    }

    fn push(&mut self, role: Role, placed: Placed) {
        push(self.elements(), role, placed);
    }

    fn paragraph(&mut self, style: Style, text: &str, gap: f32) {
        let block = style.fit(text, INNER, 120.0);
        self.need(block.height());
        let placed = Placed::new(block, MARGIN, self.top);
        self.top = placed.bottom() + gap;
        self.push(Role::Paragraph, placed);
    }

    /// The seller and the recipient on the left, numbers and dates on the right.
    fn header(&mut self, receipt: &Receipt<'_>) {
        let logo = receipt.logo.as_ref();
        let logo = logo.map(|logo| (logo.place(WIDTH - MARGIN, TOP), logo.clone()));
        let (taken, logo_bottom) = match &logo {
            Some((place, _)) => (place.width() + 20.0, place.bottom()),
            None => (0.0, 0.0),
        };
        let title = bold(26.0, 12.0).fit(&receipt.title, INNER - taken, 70.0);
        let title = Placed::new(title, MARGIN, TOP);
        let top = title.bottom().max(logo_bottom) + 26.0;
        self.push(Role::Heading, title);
        if let Some((place, logo)) = logo {
            let name = receipt.seller.first().cloned().unwrap_or_default();
            self.elements().push(Element::Logo(place, logo, name));
        }
        let width = FACTS_LEFT - MARGIN - 24.0;
        let mut left = top;
        for (lines, gap) in [(&receipt.seller, 22.0), (&receipt.recipient, 0.0)] {
            for (number, line) in lines.iter().enumerate() {
                let style = if number == 0 { bold(11.0, 7.5) } else { BODY };
                let line = Placed::new(style.fit(line, width, 34.0), MARGIN, left);
                left = line.bottom() + 3.0;
                self.push(Role::Paragraph, line);
            }
            left += gap;
        }
        let mut right = top;
        for (name, value) in &receipt.facts {
            let name = BODY.fit(name, NAMES, 34.0);
            let value_width = WIDTH - MARGIN - FACTS_LEFT - NAMES - CELL_GAP;
            let value = bold(10.0, 7.0).fit(value, value_width, 34.0);
            let name = Placed::new(name, FACTS_LEFT, right);
            let shift = name.block.first_baseline() - value.first_baseline();
            let value = Placed::new(value, FACTS_LEFT + NAMES + CELL_GAP, right + shift.max(0.0));
            right = name.bottom().max(value.bottom()) + 5.0;
            self.elements().push(Element::Text(Role::Paragraph, vec![name, value]));
        }
        self.top = left.max(right) + 26.0;
    }

    fn subject(&mut self, receipt: &Receipt<'_>) {
        let subject = bold(14.0, 8.0).fit(&receipt.subject, INNER, 60.0);
        let subject = Placed::new(subject, MARGIN, self.top);
        self.top = subject.bottom() + 4.0;
        self.push(Role::Subheading, subject);
        self.paragraph(BODY, &receipt.place, 14.0);
    }

    fn table(&mut self, table: &Table) {
        let head = height(&row(&table.head, HEAD));
        let mut rows = table.rows.iter().map(|cells| row(cells, BODY)).peekable();
        while rows.peek().is_some() {
            let first = rows.peek().map_or(0.0, |row| height(row));
            self.need(head + first + 10.0);
            let mut placed = vec![self.row(row(&table.head, HEAD))];
            self.rule();
            while let Some(next) = rows.next_if(|next| self.top + height(next) <= TABLE_BOTTOM) {
                placed.push(self.row(next));
            }
            self.elements().push(Element::Table(placed));
        }
    }

    /// Moves a row to its place.
    fn row(&mut self, mut cells: Vec<Placed>) -> Vec<Placed> {
        let row_height = height(&cells);
        for cell in &mut cells {
            cell.top += self.top;
        }
        self.top += row_height + 5.0;
        cells
    }

    fn rule(&mut self) {
        let rule = rect(MARGIN, self.top - 2.0, INNER, 0.6);
        self.elements().push(Element::Rule(rule));
        self.top += 4.0;
    }

    fn total(&mut self, (name, amount): &(String, String)) {
        let style = bold(12.0, 8.0);
        let amount = style.fit(amount, INNER / 2.0, 30.0);
        let name = style.fit(name, INNER / 2.0 - CELL_GAP, 30.0);
        self.need(amount.height().max(name.height()) + 10.0);
        self.rule();
        let left = WIDTH - MARGIN - amount.width();
        let amount = Placed::new(amount, left, self.top);
        let name = Placed::new(name, MARGIN, self.top);
        self.top = amount.bottom().max(name.bottom());
        self.elements().push(Element::Text(Role::Paragraph, vec![name, amount]));
    }
}

/// Cells from the left to the right, at the top of the page: words in the first column, and numbers at the right ends
/// of the others.
fn row(cells: &[String], style: Style) -> Vec<Placed> {
    let others = cells.len().saturating_sub(1) as f32;
    let first = INNER - others * (NUMBERS + CELL_GAP);
    let cell = |(number, text): (usize, &String)| {
        let width = if number == 0 { first } else { NUMBERS };
        let block = style.fit(text, width, 60.0);
        let left = match number {
            0 => MARGIN,
            _ => MARGIN + first + number as f32 * (NUMBERS + CELL_GAP) - block.width(),
        };
        Placed {
            is_right: number > 0,
            ..Placed::new(block, left, 0.0)
        }
    };
    cells.iter().enumerate().map(cell).collect()
}
