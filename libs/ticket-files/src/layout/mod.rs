//! Page layout. No element covers another or leaves the page, however long the texts are: they wrap, shrink, and
//! continue on a further page.

mod further;
mod receipt;
mod report;
mod ticket;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use krilla::geom::Rect;

use crate::document::{Document, Page};
use crate::drawing::INK;
use crate::logo::Logo;
use crate::receipt::Receipt;
use crate::report::Report;
use crate::text::{Block, Style, Weight};

/// A4 in points.
pub(crate) const WIDTH: f32 = 595.0;
pub(crate) const HEIGHT: f32 = 842.0;
const MARGIN: f32 = 43.0;
const INNER: f32 = WIDTH - 2.0 * MARGIN;
const TOP: f32 = 46.0;
const BOTTOM: f32 = 810.0;

/// A page of the file.
pub(crate) struct Sheet<'a> {
    /// Its name in the list of pages that readers show.
    pub name: String,
    /// In the order in which they are read aloud.
    pub elements: Vec<Element<'a>>,
}

pub(crate) enum Element<'a> {
    Text(Role, Vec<Placed>),
    /// The ground of the seat's label.
    Plate(Rect, [u8; 3]),
    Code(Rect, &'a Page),
    Drawing(Rect, &'a Page),
    /// With the name that is read aloud.
    Logo(Rect, Arc<Logo>, String),
    /// Rows with their cells. The first row is the head.
    Table(Vec<Vec<Placed>>),
    /// A thin line.
    Rule(Rect),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Heading,
    Subheading,
    Paragraph,
    /// Words that are read aloud with something else.
    Caption,
}

/// A text in its place.
pub(crate) struct Placed {
    pub block: Block,
    pub left: f32,
    pub top: f32,
    pub colour: [u8; 3],
    /// Whether its lines end at the right side of the widest one.
    pub is_right: bool,
}

/// A text that did not fit: its headline, which can be empty, and all of it.
type More = (String, String);

/// All pages: the tickets, then the texts that need more space.
pub(crate) fn sheets<'a>(document: &'a Document<'a>) -> Vec<Sheet<'a>> {
    let mut more: Vec<More> = Vec::new();
    let tickets = document.pages.iter();
    let mut sheets: Vec<_> = tickets.map(|page| ticket::sheet(page, document, &mut more)).collect();
    sheets.extend(further::sheets(&document.title, more, BOTTOM));
    sheets
}

/// The pages of a receipt.
pub(crate) fn receipt_sheets(receipt: &Receipt<'_>) -> Vec<Sheet<'static>> {
    receipt::sheets(receipt)
}

/// The pages of a report, in landscape.
pub(crate) fn report_sheets(report: &Report<'_>) -> Vec<Sheet<'static>> {
    report::sheets(report)
}

/// Adds the number of each page at the height `top`, if there are several.
fn add_page_numbers(sheets: &mut [Sheet<'_>], text: &str, top: f32) {
    let count = sheets.len();
    if count == 1 {
        return;
    }
    for (number, sheet) in sheets.iter_mut().enumerate() {
        let text = text.replace("{0}", &(number + 1).to_string());
        let text = text.replace("{1}", &count.to_string());
        let foot = regular(8.5, 7.0).fit(&text, INNER, 14.0);
        push(&mut sheet.elements, Role::Paragraph, Placed::new(foot, MARGIN, top));
    }
}

/// The height of a table's row.
fn height(row: &[Placed]) -> f32 {
    let cells = row.iter().map(|cell| cell.block.height());
    cells.fold(0.0, f32::max)
}

const fn style(weight: Weight, sizes: [f32; 2], leading: f32) -> Style {
    Style {
        weight,
        size: sizes[0],
        smallest: sizes[1],
        leading,
    }
}

const fn bold(size: f32, smallest: f32) -> Style {
    style(Weight::Bold, [size, smallest], 1.08)
}

const fn regular(size: f32, smallest: f32) -> Style {
    style(Weight::Regular, [size, smallest], 1.35)
}

impl Placed {
    fn new(block: Block, left: f32, top: f32) -> Self {
        Self {
            block,
            left,
            top,
            colour: INK,
            is_right: false,
        }
    }

    fn bottom(&self) -> f32 {
        self.top + self.block.height()
    }
}

fn rect(left: f32, top: f32, width: f32, height: f32) -> Rect {
    Rect::from_xywh(left, top, width, height).expect("the place has a size")
}

/// Adds a text unless it is empty.
fn push(elements: &mut Vec<Element<'_>>, role: Role, placed: Placed) {
    if placed.block.width() > 0.0 {
        elements.push(Element::Text(role, vec![placed]));
    }
}
