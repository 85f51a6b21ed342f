//! A report on A4 in landscape. Each column is as wide as its longest text, and the type of a wide table is reduced
//! until it fits.

use super::{Element, HEIGHT, MARGIN, Placed, Role, Sheet, WIDTH, bold, height, push, rect, regular};
use crate::report::{Report, ReportTable};
use crate::text::Style;

const INNER: f32 = HEIGHT - 2.0 * MARGIN;
const TOP: f32 = 36.0;
/// Above the foot of the page.
const BOTTOM: f32 = WIDTH - 40.0;
const SIZE: f32 = 9.0;
/// Longer texts wrap. In parts of the font size, as the next two.
const WORDS_MAX: f32 = 26.0;
const HEAD_MAX: f32 = 8.0;
const CELL_GAP: f32 = 1.0;
const ROW_GAP: f32 = 4.5;
const TABLE_GAP: f32 = 40.0;

pub(super) fn sheets(report: &Report<'_>) -> Vec<Sheet<'static>> {
    let mut writer = Writer {
        name: &report.title,
        sheets: Vec::new(),
        top: 0.0,
        left: MARGIN,
        width: INNER,
    };
    writer.next_page();
    writer.text(Role::Heading, bold(24.0, 12.0), &report.title);
    for line in &report.lead {
        writer.text(Role::Paragraph, regular(10.0, 7.0), line);
    }
    for band in &report.bands {
        writer.band(band);
    }
    let mut sheets = writer.sheets;
    super::add_page_numbers(&mut sheets, &report.page, BOTTOM + 10.0);
    sheets
}

struct Writer<'a> {
    name: &'a str,
    sheets: Vec<Sheet<'static>>,
    /// Where the next text begins, and its width.
    top: f32,
    left: f32,
    width: f32,
}

impl Writer<'_> {
    fn next_page(&mut self) {
        self.sheets.push(Sheet {
            name: self.name.to_owned(),
            elements: Vec::new(),
        });
        self.top = TOP;
    }

    /// Begins a page unless this height is free on the present one.
    fn need(&mut self, height: f32) {
        if self.top + height > BOTTOM {
            self.next_page();
        }
    }

    fn elements(&mut self) -> &mut Vec<Element<'static>> {
        let sheet = self.sheets.last_mut();
        &mut sheet.expect("the first page was begun").elements
    }

    fn text(&mut self, role: Role, style: Style, text: &str) {
        if text.is_empty() {
            return;
        }
        let block = style.fit(text, self.width, 60.0);
        self.need(block.height());
        let placed = Placed::new(block, self.left, self.top);
        self.top = placed.bottom() + ROW_GAP;
        push(self.elements(), role, placed);
    }

    fn band(&mut self, tables: &[ReportTable]) {
        let count = tables.len() as f32;
        self.top += 12.0;
        self.width = (INNER - (count - 1.0) * TABLE_GAP) / count;
        let heights = tables.iter().map(|table| self.height_of(table));
        let height = heights.fold(0.0, f32::max);
        if tables.len() == 1 || height > BOTTOM - TOP {
            (self.left, self.width) = (MARGIN, INNER);
            return tables.iter().for_each(|table| self.table(table));
        }
        self.need(height);
        let top = self.top;
        for (number, table) in tables.iter().enumerate() {
            (self.top, self.left) = (top, MARGIN + number as f32 * (self.width + TABLE_GAP));
            self.table(table);
        }
        self.top = top + height;
    }

    /// Infinite if the table does not fit on a page.
    fn height_of(&self, table: &ReportTable) -> f32 {
        let mut trial = Self {
            sheets: Vec::new(),
            ..*self
        };
        trial.next_page();
        trial.table(table);
        match trial.sheets.len() {
            1 => trial.top - TOP + 1.0,
            _ => f32::INFINITY,
        }
    }

    fn table(&mut self, table: &ReportTable) {
        let columns = Columns::of(table, self.left, self.width);
        let rows = table.rows.iter();
        let rows = rows.map(|row| (columns.row(&row.cells, row.is_sum), row.is_sum));
        let mut rows = rows.peekable();
        let head = || columns.row(&table.head, true);
        // The title stays with the first rows.
        self.need(70.0);
        self.text(Role::Subheading, bold(13.0, 9.0), &table.title);
        while let Some((first, _)) = rows.peek() {
            self.need(height(&head()) + height(first) + 3.0 * ROW_GAP);
            let mut placed = vec![self.row(head())];
            self.rule();
            while let Some((cells, is_sum)) = rows.next_if(|(cells, _)| self.top + height(cells) + ROW_GAP <= BOTTOM) {
                if is_sum && placed.len() > 1 {
                    self.rule();
                }
                placed.push(self.row(cells));
            }
            self.elements().push(Element::Table(placed));
        }
        for note in &table.notes {
            self.text(Role::Paragraph, regular(8.0, 6.0), note);
        }
    }

    /// Moves a row to its place.
    fn row(&mut self, mut cells: Vec<Placed>) -> Vec<Placed> {
        cells.iter_mut().for_each(|cell| cell.top = self.top);
        self.top += height(&cells) + ROW_GAP;
        cells
    }

    fn rule(&mut self) {
        let rule = rect(self.left, self.top - 2.0, self.width, 0.5);
        self.elements().push(Element::Rule(rule));
        self.top += 2.0;
    }
}

struct Columns {
    size: f32,
    word_columns: usize,
    /// The left side and the width of each.
    places: Vec<(f32, f32)>,
}

impl Columns {
    fn of(table: &ReportTable, mut left: f32, width: f32) -> Self {
        let needed = |at: usize| {
            let rows = table.rows.iter();
            let cells = rows.filter_map(|row| Some((row.cells.get(at)?, row.is_sum, WORDS_MAX)));
            let texts = cells.chain([(&table.head[at], true, HEAD_MAX)]);
            let widths = texts.map(|(text, is_bold, max)| cell_style(is_bold, SIZE).column(text, max * SIZE).width());
            widths.fold(0.0, f32::max) + CELL_GAP * SIZE
        };
        let needed: Vec<f32> = (0..table.head.len()).map(needed).collect();
        let scale = width / needed.iter().sum::<f32>();
        let size = SIZE * scale.min(1.0);
        let place = |(at, needed): (usize, &f32)| {
            // A tenth of the gap is left for rounding.
            let (gap, whole) = (0.9 * CELL_GAP * size, needed * scale);
            let start = if at < table.word_columns { left } else { left + gap };
            left += whole;
            (start, whole - gap)
        };
        Self {
            size,
            word_columns: table.word_columns,
            places: needed.iter().enumerate().map(place).collect(),
        }
    }

    fn row(&self, cells: &[String], is_bold: bool) -> Vec<Placed> {
        let style = cell_style(is_bold, self.size);
        let cell = |(at, (text, (left, width))): (usize, (&String, &(f32, f32)))| {
            let (block, is_right) = (style.fit(text, *width, 80.0), at >= self.word_columns);
            let shift = if is_right { width - block.width() } else { 0.0 };
            Placed {
                is_right,
                ..Placed::new(block, left + shift, 0.0)
            }
        };
        cells.iter().zip(&self.places).enumerate().map(cell).collect()
    }
}

fn cell_style(is_bold: bool, size: f32) -> Style {
    let style = if is_bold { bold } else { regular };
    style(size, size * 0.7)
}
