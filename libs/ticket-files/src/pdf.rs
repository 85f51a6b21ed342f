//! One page for each ticket: the label of the seat as the largest thing, the code, and the way through the hall.
//!
//! The file is checked against PDF/UA-1 (ISO 14289-1) while it is written: headings, texts and pictures have the
//! structure that screen readers need.

use std::num::NonZeroU16;

use krilla::SerializeSettings;
use krilla::color::rgb;
use krilla::configure::{Accessibility, ConfigurationBuilder};
use krilla::destination::XyzDestination;
use krilla::error::KrillaError;
use krilla::geom::{PathBuilder, Point, Rect, Size, Transform};
use krilla::metadata::Metadata;
use krilla::outline::{Outline, OutlineNode};
use krilla::page::PageSettings;
use krilla::paint::{LineCap, Stroke};
use krilla::surface::Surface;
use krilla::tagging::{
    Artifact, ArtifactType, ContentTag, Identifier, SpanTag, TableHeaderScope, Tag, TagGroup, TagTree,
};

use crate::code::Code;
use crate::document::{Document, Page};
use crate::drawing::{Floor, INK, fill, stroke};
use crate::layout::{Element, HEIGHT, Placed, Role, Sheet, WIDTH, receipt_sheets, report_sheets, sheets};
use crate::receipt::Receipt;
use crate::report::Report;

/// Width of the outlines that make a font bold, in parts of the font size.
const OUTLINE: f32 = 0.03;

/// Compression is the largest part of the work for a ticket, and saves little on a page without a hall plan. Up to
/// this many such pages are therefore not compressed. Fonts and pictures always are.
const UNCOMPRESSED_PAGES_MAX: usize = 4;

/// Writes the tickets.
///
/// # Errors
/// They cannot be written as an accessible PDF, which is a defect of this module.
pub fn pdf(document: &Document<'_>) -> Result<Vec<u8>, String> {
    let sheets = sheets(document);
    let has_hall_plan = document.pages.iter().any(|page| page.drawing.is_some());
    file(
        &document.title,
        document.language,
        (WIDTH, HEIGHT),
        &sheets,
        has_hall_plan || sheets.len() > UNCOMPRESSED_PAGES_MAX,
    )
}

/// Writes a receipt.
///
/// # Errors
/// As for [`pdf`].
pub fn receipt_pdf(receipt: &Receipt<'_>) -> Result<Vec<u8>, String> {
    file(
        &receipt.title,
        receipt.language,
        (WIDTH, HEIGHT),
        &receipt_sheets(receipt),
        true,
    )
}

/// Writes a report.
///
/// # Errors
/// As for [`pdf`].
pub fn report_pdf(report: &Report<'_>) -> Result<Vec<u8>, String> {
    file(
        &report.title,
        report.language,
        (HEIGHT, WIDTH),
        &report_sheets(report),
        true,
    )
}

fn file(
    title: &str,
    language: &str,
    (width, height): (f32, f32),
    sheets: &[Sheet<'_>],
    compress_content_streams: bool,
) -> Result<Vec<u8>, String> {
    let accessible = ConfigurationBuilder::new().with_accessibility_validator(Accessibility::UA1);
    let settings = SerializeSettings {
        configuration: accessible.finish().expect("some version of PDF fits PDF/UA-1"),
        compress_content_streams,
        ..SerializeSettings::default()
    };
    let mut file = krilla::Document::new_with(settings);
    let mut tree = TagTree::new().with_lang(Some(language.to_owned()));
    let mut outline = Outline::new();
    let mut floor = None;
    for (number, sheet) in sheets.iter().enumerate() {
        let settings = PageSettings::from_wh(width, height).expect("A4 has a size");
        let mut page = file.start_page_with(settings);
        let mut writer = Writer {
            surface: page.surface(),
            tags: TagGroup::new(Tag::Section),
        };
        for element in &sheet.elements {
            writer.element(element, &mut floor)?;
        }
        tree.push(writer.tags);
        let top = XyzDestination::new(number, Point::from_xy(0.0, 0.0));
        outline.push_child(OutlineNode::new(sheet.name.clone(), top));
    }
    file.set_outline(outline);
    file.set_tag_tree(tree);
    // Programs show the title and the outline in fonts of their own.
    let metadata = Metadata::new().title(or_ticket(title)).language(language.to_owned());
    file.set_metadata(metadata);
    file.finish().map_err(|error: KrillaError| format!("{error:?}"))
}

/// A text for screen readers, which PDF/UA does not allow to be empty.
fn or_ticket(text: &str) -> String {
    match text.trim() {
        "" => "Ticket".to_owned(),
        text => text.to_owned(),
    }
}

struct Writer<'a> {
    surface: Surface<'a>,
    tags: TagGroup,
}

impl Writer<'_> {
    fn element<'a>(&mut self, element: &Element<'a>, floor: &mut Option<Floor<'a>>) -> Result<(), String> {
        match element {
            Element::Text(role, parts) => self.text(*role, parts),
            Element::Plate(place, colour) => self.plate(*place, *colour),
            Element::Rule(place) => self.plate(*place, INK),
            Element::Table(rows) => self.table(rows),
            Element::Code(place, page) => self.code(*place, page)?,
            Element::Logo(place, logo, name) => {
                let size = Size::from_wh(place.width(), place.height());
                if let Some((image, size)) = logo.image().zip(size) {
                    let content = self.surface.start_tagged(ContentTag::Other);
                    let corner = Transform::from_translate(place.left(), place.top());
                    self.surface.push_transform(&corner);
                    self.surface.draw_image(image, size);
                    self.surface.pop();
                    self.surface.end_tagged();
                    self.push(Tag::Figure(Some(or_ticket(name))), [content]);
                }
            }
            Element::Drawing(place, page) => {
                if let Some(drawing) = &page.drawing {
                    let content = self.surface.start_tagged(ContentTag::Other);
                    drawing.draw(&mut self.surface, *place, page.colours[0], floor);
                    self.surface.end_tagged();
                    let tag = Tag::Figure(Some(or_ticket(&drawing.description)));
                    self.push(tag, [content]);
                }
            }
        }
        Ok(())
    }

    fn text(&mut self, role: Role, parts: &[Placed]) {
        let write = |part| {
            let tag = match role {
                Role::Caption => ContentTag::Artifact(Artifact::with_kind(ArtifactType::Other)),
                _ => ContentTag::Span(SpanTag::empty()),
            };
            self.write(part, tag)
        };
        let written: Vec<Identifier> = parts.iter().map(write).collect();
        let level = |level| NonZeroU16::new(level).expect("levels begin at 1");
        let text = || parts.iter().map(|part| part.block.text.as_str()).collect();
        match role {
            Role::Heading => self.push(Tag::Hn(level(1), Some(text())), written),
            Role::Subheading => self.push(Tag::Hn(level(2), Some(text())), written),
            Role::Paragraph => self.push(Tag::P, written),
            Role::Caption => {}
        }
    }

    fn table(&mut self, rows: &[Vec<Placed>]) {
        let mut table = TagGroup::new(Tag::Table);
        for (number, cells) in rows.iter().enumerate() {
            let mut row = TagGroup::new(Tag::TR);
            for cell in cells {
                let mut written = match number {
                    0 => TagGroup::new(Tag::TH(TableHeaderScope::Column)),
                    _ => TagGroup::new(Tag::TD),
                };
                written.push(self.write(cell, ContentTag::Span(SpanTag::empty())));
                row.push(written);
            }
            table.push(row);
        }
        self.tags.push(table);
    }

    fn write(&mut self, text: &Placed, tag: ContentTag<'_>) -> Identifier {
        let block = &text.block;
        let content = self.surface.start_tagged(tag);
        self.surface.set_fill(fill(text.colour));
        for (line, baseline) in block.lines() {
            let shift = if line.is_rtl || text.is_right {
                block.width() - line.width * block.size
            } else {
                0.0
            };
            for run in &line.runs {
                let at = text.left + shift + run.left * block.size;
                let outline = run.face.is_too_light(block.weight);
                self.surface.set_stroke(if outline {
                    stroke(text.colour, block.size * OUTLINE)
                } else {
                    None
                });
                self.surface.draw_glyphs(
                    Point::from_xy(at, text.top + baseline),
                    &run.glyphs,
                    run.face.face().font(),
                    &block.text,
                    block.size,
                    false,
                );
            }
        }
        self.surface.set_stroke(None);
        self.surface.end_tagged();
        content
    }

    /// The ground of the seat's label.
    fn plate(&mut self, place: Rect, colour: [u8; 3]) {
        let artifact = Artifact::with_kind(ArtifactType::Other);
        self.surface.start_tagged(ContentTag::Artifact(artifact));
        let mut path = PathBuilder::new();
        path.push_rect(place);
        if let Some(path) = path.finish() {
            self.surface.set_fill(fill(colour));
            self.surface.draw_path(&path);
        }
        self.surface.end_tagged();
    }

    fn code(&mut self, place: Rect, ticket: &Page) -> Result<(), String> {
        let code = Code::of(&ticket.code)?;
        // In modules, because integers are written and compressed several times faster than fractions. A run is a line
        // that is one module wide, which has half the points of a rectangle.
        let mut path = PathBuilder::new();
        for [row, column, length] in code.runs() {
            path.move_to(column as f32, row as f32);
            path.line_to((column + length) as f32, row as f32);
        }
        let module = place.width() / code.size as f32;
        let first_row = place.top() + module / 2.0;
        let to_page = Transform::from_row(module, 0.0, 0.0, module, place.left(), first_row);
        let content = self.surface.start_tagged(ContentTag::Other);
        self.surface.push_transform(&to_page);
        self.surface.set_fill(None);
        self.surface.set_stroke(Some(Stroke {
            paint: rgb::Color::new(0, 0, 0).into(),
            width: 1.0,
            line_cap: LineCap::Butt,
            ..Stroke::default()
        }));
        if let Some(path) = path.finish() {
            self.surface.draw_path(&path);
        }
        self.surface.set_stroke(None);
        self.surface.pop();
        self.surface.end_tagged();
        self.push(Tag::Figure(Some(or_ticket(&ticket.hint))), [content]);
        Ok(())
    }

    fn push(&mut self, tag: impl Into<krilla::tagging::TagKind>, content: impl IntoIterator<Item = Identifier>) {
        let mut group = TagGroup::new(tag);
        content.into_iter().for_each(|content| group.push(content));
        self.tags.push(group);
    }
}
