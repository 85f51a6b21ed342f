//! A ticket: event and place, the seat's label as the largest thing, the code with the way through the hall, and notes.

use std::sync::Arc;

use krilla::geom::Rect;

use super::{BOTTOM, Element, INNER, MARGIN, More, Placed, Role, Sheet, TOP, WIDTH, bold, push, rect, regular};
use crate::document::{Document, Page};
use crate::drawing::Drawing;
use crate::logo::Logo;
use crate::text::Block;

/// Side of the code: 66 mm.
const CODE: f32 = 187.0;
/// Top of the plate below a short title.
const PLATE_TOP: f32 = 150.0;
/// Largest and smallest height of the plate.
const PLATE: [f32; 2] = [190.0, 150.0];
/// Largest and smallest size of the values beside the label.
const FACT: [f32; 2] = [17.0, 8.0];
/// Between the plate, the code, and the notes.
const GAP: f32 = 26.0;
/// What the hall takes at least beside the code if the notes are long.
const DRAWING_HEIGHT_MIN: f32 = 260.0;
/// Top of short notes.
const NOTES_TOP: f32 = 755.0;

pub(super) fn sheet<'a>(page: &'a Page, document: &Document<'_>, more: &mut Vec<More>) -> Sheet<'a> {
    let mut writer = Writer {
        page,
        logo: document.logo.clone(),
        elements: Vec::new(),
        more,
    };
    let plate = writer.header();
    writer.plate(plate);
    let code = rect(MARGIN, plate.bottom() + GAP, CODE, CODE);
    let hint_bottom = writer.code(code);
    let notes_top = writer.notes(hint_bottom, code.top() + DRAWING_HEIGHT_MIN, &document.continued);
    if let Some(drawing) = &page.drawing {
        let left = code.right() + 36.0;
        let height = notes_top - 18.0 - code.top();
        writer.drawing(drawing, rect(left, code.top(), WIDTH - MARGIN - left, height));
    }
    Sheet {
        name: page.line.clone(),
        elements: writer.elements,
    }
}

struct Writer<'a, 'b> {
    page: &'a Page,
    logo: Option<Arc<Logo>>,
    elements: Vec<Element<'a>>,
    more: &'b mut Vec<More>,
}

impl Writer<'_, '_> {
    /// Remembers a text of which only the beginning is shown.
    fn check(&mut self, block: &Block, headline: &str, text: &str) {
        if block.is_cut {
            let more = (headline.to_owned(), text.to_owned());
            if !self.more.contains(&more) {
                self.more.push(more);
            }
        }
    }

    /// Event, seller, time and place. Returns the place of the plate below.
    fn header(&mut self) -> Rect {
        let page = self.page;
        let logo = self.logo.take();
        let logo = logo.map(|logo| (logo.place(WIDTH - MARGIN, TOP), logo));
        // The name stands below the logo, in small letters.
        let (size, seller_top) = match &logo {
            Some((place, _)) => (9.0, place.bottom() + 4.0),
            None => (15.0, TOP),
        };
        let seller = bold(size, 8.0).fit(&page.seller, 150.0, 50.0);
        let logo_width = logo.as_ref().map_or(0.0, |(place, _)| place.width());
        let seller_width = match seller.width().max(logo_width) {
            0.0 => 0.0,
            width => width + 20.0,
        };
        let event = bold(42.0, 14.0).fit(&page.event, INNER - seller_width, 112.0);
        let when = bold(16.0, 9.0).fit(&page.when, INNER, 40.0);
        let place = regular(11.0, 7.5).fit(&page.place, INNER, 58.0);
        self.check(&seller, "", &page.seller);
        self.check(&event, "", &page.event);
        self.check(&when, "", &page.when);
        self.check(&place, "", &page.place);
        let seller = Placed {
            left: WIDTH - MARGIN - seller.width(),
            is_right: true,
            ..Placed::new(seller, 0.0, seller_top)
        };
        // Capital letters begin a little below the top of their line.
        let event = Placed::new(event, MARGIN, TOP + 2.0);
        let when_top = event.bottom().max(seller.bottom()) + 8.0;
        let when = Placed::new(when, MARGIN, when_top);
        let place = Placed::new(place, MARGIN, when.bottom() + 6.0);
        let top = (place.bottom() + 20.0).max(PLATE_TOP);
        push(&mut self.elements, Role::Heading, event);
        if let Some((place, logo)) = logo {
            let name = page.seller.clone();
            self.elements.push(Element::Logo(place, logo, name));
        }
        for text in [seller, when, place] {
            push(&mut self.elements, Role::Paragraph, text);
        }
        let height = (PLATE[0] - (top - PLATE_TOP)).max(PLATE[1]);
        rect(MARGIN, top, INNER, height)
    }

    /// The seat's label on the colour of its category, with the facts beside it.
    fn plate(&mut self, plate: Rect) {
        let [ground, on_ground] = self.page.colours;
        self.elements.push(Element::Plate(plate, ground));
        let facts = self.facts(plate.height() - 32.0);
        let facts_width = facts
            .iter()
            .fold(60.0f32, |width, [_, value]| width.max(value.block.width()));
        let facts_left = plate.right() - 16.0 - facts_width;
        let facts_left = facts_left - facts.first().map_or(0.0, |[_, value]| value.left);
        let label_width = facts_left - 24.0 - (plate.left() + 24.0);
        let label = bold(196.0, 12.0).fit(&self.page.label, label_width, plate.height() - 30.0);
        self.check(&label, "", &self.page.label);
        // The letters stand in the middle, not the space for those that hang below the line.
        let [above, below] = label.ink();
        let top = plate.top() + (plate.height() - (below - above)) / 2.0 - above;
        let label = Placed {
            colour: on_ground,
            ..Placed::new(label, plate.left() + 24.0, top)
        };
        push(&mut self.elements, Role::Paragraph, label);
        for [mut name, mut value] in facts {
            for part in [&mut name, &mut value] {
                part.left += facts_left;
                part.top += plate.top() + 16.0;
                part.colour = on_ground;
            }
            self.elements.push(Element::Text(Role::Paragraph, vec![name, value]));
        }
    }

    /// Names and values, one below the other and at the lower edge of a place that is `height` high and begins at 0.
    fn facts(&mut self, height: f32) -> Vec<[Placed; 2]> {
        // Long values wrap, and become smaller together.
        let mut size = FACT[0];
        let (mut rows, needed) = loop {
            let (rows, needed) = self.rows(size, height);
            if needed <= height || size <= FACT[1] {
                break (rows, needed);
            }
            size = (size * 0.9).max(FACT[1]);
        };
        for placed in rows.iter_mut().flatten() {
            placed.top += height - needed;
        }
        let page = self.page;
        for ((name, value), [_, written]) in page.facts.iter().zip(&rows) {
            self.check(&written.block, name, value);
        }
        rows
    }

    /// The facts with values in one size, and the height that they need. In the smallest size all of them share
    /// `height`.
    fn rows(&self, size: f32, height: f32) -> (Vec<[Placed; 2]>, f32) {
        const GAP: f32 = 7.0;
        /// While the height is not limited, a text is made smaller only to keep a word whole.
        const SMALLEST: f32 = 7.0;
        let facts = &self.page.facts;
        let each = if size > FACT[1] {
            f32::INFINITY
        } else {
            height / facts.len().max(1) as f32 - GAP
        };
        let names = facts
            .iter()
            .map(|(name, _)| regular(11.0, SMALLEST).fit(name, 76.0, each));
        let names: Vec<Block> = names.collect();
        let widths = names.iter().map(Block::width);
        let left = widths.fold(50.0, f32::max) + 12.0;
        let mut top = 0.0;
        let rows = names.into_iter().zip(facts).map(|(name, (_, value))| {
            let value = bold(size, SMALLEST).fit(value, 150.0, each);
            // Both stand on the same line if there is room for that.
            let shift = if each.is_finite() {
                0.0
            } else {
                value.first_baseline() - name.first_baseline()
            };
            let row = [
                Placed::new(name, 0.0, top + shift.max(0.0)),
                Placed::new(value, left, top - shift.min(0.0)),
            ];
            top = row[0].bottom().max(row[1].bottom()) + GAP;
            row
        });
        let rows = rows.collect();
        (rows, top - GAP)
    }

    /// The code and what to do with it, or where it is instead. Returns where the text ends.
    fn code(&mut self, place: Rect) -> f32 {
        let (style, top, height) = if self.page.code.is_empty() {
            (bold(15.0, 8.0), place.top(), place.height() + 92.0)
        } else {
            self.elements.push(Element::Code(place, self.page));
            (regular(11.0, 8.0), place.bottom() + 16.0, 92.0)
        };
        let hint = style.fit(&self.page.hint, CODE, height);
        self.check(&hint, "", &self.page.hint);
        let hint = Placed::new(hint, MARGIN, top);
        let bottom = hint.bottom();
        push(&mut self.elements, Role::Paragraph, hint);
        bottom
    }

    /// The way to the seat, and below it what it shows.
    fn drawing(&mut self, drawing: &Drawing, place: Rect) {
        let words = regular(11.0, 8.0).fit(&drawing.description, place.width(), 32.0);
        self.check(&words, "", &drawing.description);
        let below = if words.is_empty() { 0.0 } else { words.height() + 8.0 };
        let height = drawing.height(place.width(), place.height() - below);
        let drawn = rect(place.left(), place.top(), place.width(), height);
        self.elements.push(Element::Drawing(drawn, self.page));
        let words = Placed::new(words, place.left(), drawn.bottom() + 8.0);
        push(&mut self.elements, Role::Caption, words);
    }

    /// Columns at the lower edge. Returns where they begin.
    fn notes(&mut self, hint_bottom: f32, drawing_bottom: f32, continued: &str) -> f32 {
        const GAP: f32 = 16.0;
        let highest = (hint_bottom + 14.0).max(drawing_bottom).min(BOTTOM - 40.0);
        let notes = &self.page.notes;
        let others = notes.len().saturating_sub(1);
        // The last one has the longest text.
        let last = if others == 0 { INNER } else { INNER * 0.4 };
        let mut left = MARGIN;
        let mut columns = Vec::new();
        for (number, (headline, text)) in notes.iter().enumerate() {
            let width = if number == others {
                last
            } else {
                (INNER - last) / others as f32
            };
            let inner = width - if number == others { 0.0 } else { GAP };
            let height = BOTTOM - highest;
            let headline_block = bold(12.0, 7.5).fit(headline, inner, height - 14.0);
            self.check(&headline_block, "", headline);
            let below = headline_block.height() + 4.0;
            let mut column = vec![Placed::new(headline_block, left, 0.0)];
            let style = regular(10.5, 9.0);
            let mut body = style.fit(text, inner, height - below);
            if body.is_cut {
                let note = style.fit(continued, inner, height);
                body = style.fit(text, inner, height - below - note.height());
                self.check(&body, headline, text);
                let top = below + body.height();
                column.push(Placed::new(body, left, below));
                column.push(Placed::new(note, left, top));
            } else {
                column.push(Placed::new(body, left, below));
            }
            columns.push(column);
            left += width;
        }
        let bottoms = columns.iter().flatten().map(Placed::bottom);
        let top = (BOTTOM - bottoms.fold(0.0, f32::max)).min(NOTES_TOP);
        for mut placed in columns.into_iter().flatten() {
            placed.top += top;
            push(&mut self.elements, Role::Paragraph, placed);
        }
        top
    }
}
