//! Goal: whatever is written on tickets, nothing covers anything else, nothing leaves the page, and the file is
//! accessible.
//!
//! Method: random texts of all scripts in all fields, from fixed seeds. The same boxes are checked that the file is
//! drawn from.

use std::sync::Arc;

use krilla::geom::Rect;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngSeed, TestRunner};

use super::{Element, HEIGHT, MARGIN, Placed, Sheet, WIDTH, receipt_sheets, sheets};
use crate::text::tests::NAMES;
use crate::text::{Block, Line};
use crate::{Document, Drawing, Logo, Page, Receipt, Table, pdf, receipt_pdf};

/// Parts of texts. The last ones are hard: no spaces, stacked accents, wide letters, controls, letters that no font
/// has.
const PARTS: [&str; 32] = [
    "Konzert ",
    "WIENER ",
    "Müller-Łukasiewicz ",
    "x",
    "12 ",
    "a.b@example.com",
    "Nguyễn ",
    "Ωδείο ",
    "театр ",
    "ליל ",
    "موسيقى ",
    "لله",
    "งานดนตรีพื้นบ้าน",
    "संगीत ",
    "क्ष्मि",
    "東京の夜",
    "음악회 ",
    "、",
    "🎉",
    "👩‍👩‍👧 ",
    "🇵🇹",
    "1️⃣",
    "\n",
    "\t ",
    "(",
    "Donaudampfschifffahrt",
    "Z͑͗ͫ͛͆a͎̭̜̙l̺̮̗g͔̓o",
    "﷽",
    "𒐫",
    "\u{202e}",
    "\u{feff}\u{200d}\u{fe0f}\u{fffe}",
    "ሰላም\u{e000}",
];

fn text(parts_max: usize) -> impl Strategy<Value = String> {
    prop_oneof![
        3 => prop::collection::vec(prop::sample::select(&PARTS[..]), 0..4),
        1 => prop::collection::vec(prop::sample::select(&PARTS[..]), 0..parts_max),
        // A single part many times: words without end.
        1 => (prop::sample::select(&PARTS[..]), 0..parts_max).prop_map(|(part, count)| vec![part; count]),
    ]
    .prop_map(|parts| parts.concat())
}

fn page() -> impl Strategy<Value = Page> {
    let pairs = |count, parts| prop::collection::vec((text(20), text(parts)), 0..count);
    let texts = prop::collection::vec(text(30), 6);
    (texts, pairs(6, 20), pairs(4, 100), any::<bool>()).prop_map(|(texts, facts, notes, has_drawing)| {
        let [event, seller, when, place, label, hint] = texts.try_into().expect("six texts");
        Page {
            event,
            seller,
            when,
            place,
            label,
            hint,
            facts,
            notes,
            code: "HTTPS://TICKETS.EXAMPLE/T/".to_owned() + &"0".repeat(60),
            drawing: has_drawing.then(|| Drawing {
                frame: [0.0, 0.0, 900.0, 400.0],
                ..Drawing::default()
            }),
            ..Page::default()
        }
    })
}

/// Left, top, right, bottom.
type Area = [f32; 4];

fn area(place: &Rect) -> Area {
    [place.left(), place.top(), place.right(), place.bottom()]
}

fn check(sheet: &Sheet<'_>) -> Result<(), String> {
    check_on(sheet, (WIDTH, HEIGHT))
}

fn check_on(sheet: &Sheet<'_>, (width, height): (f32, f32)) -> Result<(), String> {
    let mut areas: Vec<(String, Area)> = Vec::new();
    let mut plates = Vec::new();
    let placed = |part: &Placed| {
        let [top, bottom] = part.block.ink().map(|at| part.top + at);
        let area = [part.left, top, part.left + part.block.width(), bottom];
        (part.block.text.clone(), area)
    };
    for element in &sheet.elements {
        match element {
            Element::Text(_, parts) => areas.extend(parts.iter().map(placed)),
            Element::Table(rows) => areas.extend(rows.iter().flatten().map(placed)),
            Element::Rule(place) => areas.push(("a line".to_owned(), area(place))),
            Element::Plate(place, _) => plates.push(area(place)),
            Element::Logo(place, ..) => areas.push(("the logo".to_owned(), area(place))),
            Element::Code(place, _) => areas.push(("the code".to_owned(), area(place))),
            Element::Drawing(place, _) => areas.push(("the drawing".to_owned(), area(place))),
        }
    }
    // Less than a tenth of a millimetre is not seen.
    const TOLERANCE: f32 = 0.2;
    let cross = |a: &Area, b: &Area| {
        a[0] < b[2] - TOLERANCE && b[0] < a[2] - TOLERANCE && a[1] < b[3] - TOLERANCE && b[1] < a[3] - TOLERANCE
    };
    let is_in = |a: &Area, b: &Area| {
        a[0] > b[0] - TOLERANCE && a[1] > b[1] - TOLERANCE && a[2] < b[2] + TOLERANCE && a[3] < b[3] + TOLERANCE
    };
    let paper = [MARGIN, 20.0, width - MARGIN, height - 20.0];
    for (number, (name, place)) in areas.iter().enumerate() {
        if !is_in(place, &paper) {
            return Err(format!("{name:?} is beyond the margins: {place:?}"));
        }
        if let Some(plate) = plates.iter().find(|plate| cross(place, plate) && !is_in(place, plate)) {
            return Err(format!("{name:?} at {place:?} is partly on the plate at {plate:?}"));
        }
        if let Some((other, other_place)) = areas[..number].iter().find(|(_, other)| cross(place, other)) {
            return Err(format!("{name:?} at {place:?} covers {other:?} at {other_place:?}"));
        }
    }
    Ok(())
}

/// Checks random documents, the same ones in each run.
fn try_documents(cases: u32, check: impl Fn(&Document<'_>) -> Result<(), String>) {
    let config = Config {
        cases,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 200,
        ..Config::default()
    };
    let pages = prop::collection::vec(page(), 1..3);
    let logo = prop::option::of((1..2_000u32, 1..2_000u32)).prop_map(|size| {
        let (width, height) = size?;
        Some(Arc::new(Logo::new(Vec::new(), width, height)))
    });
    let documents = (pages, logo).prop_map(|(pages, logo)| Document {
        title: pages[0].event.clone(),
        language: "en",
        continued: format!("More on page {}.", pages.len() + 1),
        pages,
        logo,
    });
    let result = TestRunner::new(config).run(&documents, |document| check(&document).map_err(TestCaseError::fail));
    if let Err(error) = result {
        panic!("{error}");
    }
}

#[test]
fn nothing_covers_anything_else_or_leaves_the_page() {
    try_documents(30, |document| sheets(document).iter().try_for_each(check));
}

/// Codes that change are on phones only.
#[test]
fn tickets_without_codes_say_in_their_place_where_they_are() {
    try_documents(30, |document| {
        let mut document = document.clone();
        document.pages.iter_mut().for_each(|page| page.code.clear());
        let is_code = |element: &Element<'_>| matches!(element, Element::Code(..));
        let sheets = sheets(&document);
        let mut elements = sheets.iter().flat_map(|sheet| &sheet.elements);
        if elements.any(is_code) {
            return Err("a code without content".to_owned());
        }
        sheets.iter().try_for_each(check)
    });
}

/// A receipt with up to three pages of lines.
fn receipt() -> impl Strategy<Value = Receipt<'static>> {
    let lines = || prop::collection::vec(text(20), 0..6);
    let table = |columns: usize, rows: usize| {
        let row = || prop::collection::vec(text(20), columns);
        let rows = prop::collection::vec(row(), 0..rows);
        (row(), rows).prop_map(|(head, rows)| Table { head, rows })
    };
    let facts = prop::collection::vec((text(20), text(20)), 0..6);
    let tables = (table(5, 130), table(4, 4));
    let texts = prop::collection::vec(text(30), 5);
    (texts, lines(), lines(), facts, tables, lines()).prop_map(
        |(texts, seller, recipient, facts, (lines, sums), notes)| {
            let [title, subject, place, name, amount] = texts.try_into().expect("five texts");
            Receipt {
                logo: None,
                language: "en",
                title,
                seller,
                recipient,
                facts,
                subject,
                place,
                lines,
                total: (name, amount),
                sums,
                notes,
                page: "Page {0} of {1}".to_owned(),
            }
        },
    )
}

#[test]
fn nothing_on_a_receipt_covers_anything_else_or_leaves_the_page() {
    let cases = std::env::var("RECEIPT_CASES").map_or(10, |text| text.parse().expect("a number"));
    let config = Config {
        cases,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 200,
        ..Config::default()
    };
    let result = TestRunner::new(config).run(&receipt(), |receipt| {
        let checked = receipt_sheets(&receipt).iter().try_for_each(check);
        checked.map_err(TestCaseError::fail)
    });
    if let Err(error) = result {
        panic!("{error}");
    }
}

#[test]
fn any_text_can_be_written() {
    // Each file contains parts of up to 20 fonts, which takes a while in a debug build.
    try_documents(4, |document| pdf(document).map(drop));
    let mut runner = TestRunner::new(Config {
        rng_seed: RngSeed::Fixed(2),
        ..Config::default()
    });
    for _ in 0..3 {
        let receipt = receipt().new_tree(&mut runner).expect("no filter").current();
        receipt_pdf(&receipt).expect("an accessible PDF");
    }
}

/// The text of the glyphs, with a space after each line.
fn shown(block: &Block) -> String {
    let line = |line: &Line| {
        let glyphs = line.runs.iter().flat_map(|run| &run.glyphs);
        let text: String = glyphs.map(|glyph| &block.text[glyph.text_range.clone()]).collect();
        text + " "
    };
    let text: String = block.lines().map(|(at, _)| line(at)).collect();
    text.trim_end().to_owned()
}

#[test]
fn a_long_word_beside_the_label_becomes_smaller_and_stays_whole() {
    let fact = ["Ermäßigungsnachweis", "Venkatanarasimharajuvaripeta"].map(str::to_owned);
    let document = Document {
        title: "Tickets".to_owned(),
        language: "de",
        continued: String::new(),
        pages: vec![Page {
            facts: vec![fact.clone().into()],
            ..Page::default()
        }],
        logo: None,
    };
    let sheets = sheets(&document);
    let written: Option<Vec<String>> = sheets[0].elements.iter().find_map(|element| match element {
        Element::Text(_, parts) => Some(parts.iter().map(|part| shown(&part.block)).collect()),
        _ => None,
    });
    assert_eq!(written, Some(fact.to_vec()));
}

#[test]
fn a_text_that_is_too_long_is_complete_on_a_further_page() {
    let rules = "Tickets can be returned until the day before. ".repeat(200);
    let page = Page {
        event: "The Cherry Orchard".to_owned(),
        label: "F 12".to_owned(),
        notes: vec![("Cannot come?".to_owned(), rules.clone())],
        ..Page::default()
    };
    let document = Document {
        title: page.event.clone(),
        language: "en",
        continued: "More on page 3.".to_owned(),
        pages: vec![page.clone(), page],
        logo: None,
    };
    let sheets = sheets(&document);
    let texts = |sheet: &Sheet<'_>| -> Vec<String> {
        let texts = sheet.elements.iter().filter_map(|element| match element {
            Element::Text(_, parts) => Some(shown(&parts[0].block)),
            _ => None,
        });
        texts.collect()
    };
    assert!(texts(&sheets[0]).contains(&document.continued));
    // Once, although both tickets have it.
    let further: Vec<String> = sheets[2..].iter().flat_map(texts).collect();
    let [title, headline, ..] = &further[..] else {
        panic!("{further:?}");
    };
    assert_eq!([title.as_str(), headline], ["The Cherry Orchard", "Cannot come?"]);
    let shown = further.iter().filter(|text| *text != title && *text != headline);
    let words = |text: &str| text.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
    assert_eq!(shown.flat_map(|text| words(text)).collect::<Vec<_>>(), words(&rules));
}

#[test]
fn names_of_all_scripts_can_be_written() {
    let page = Page {
        event: "Concert".to_owned(),
        notes: vec![("Guests".to_owned(), NAMES.join(", "))],
        ..Page::default()
    };
    let document = Document {
        title: "Tickets".to_owned(),
        language: "en",
        continued: "More on page 2.".to_owned(),
        pages: vec![page],
        logo: None,
    };
    pdf(&document).expect("an accessible PDF");
}

#[test]
fn a_wide_and_long_report_keeps_all_its_cells_apart_and_on_its_pages() {
    let table = |columns: usize, rows: usize| crate::ReportTable {
        title: "By price".to_owned(),
        head: vec!["Hold: Sound and lighting desk".to_owned(); columns],
        word_columns: 1,
        rows: Vec::from_iter((0..rows).map(|row| crate::ReportRow {
            cells: Vec::from_iter((0..columns).map(|at| match at {
                0 => "Stalls and circle ".repeat(1 + row % 4),
                _ => "€12,345,678.90".to_owned(),
            })),
            is_sum: row % 7 == 6,
        })),
        notes: vec!["Sold and gross are after refunds.".to_owned()],
    };
    let sheets = super::report_sheets(&crate::Report {
        title: "Settlement".to_owned(),
        bands: vec![vec![table(15, 40)], vec![table(5, 9), table(3, 8)]],
        page: "Page {0} of {1}".to_owned(),
        ..crate::Report::default()
    });
    assert!(sheets.len() > 1);
    let mut written = 0;
    for sheet in &sheets {
        assert_eq!(check_on(sheet, (HEIGHT, WIDTH)), Ok(()));
        for element in &sheet.elements {
            if let Element::Table(rows) = element {
                assert!(rows.iter().flatten().all(|it| !it.block.is_cut));
                written += rows.len() - 1;
            }
        }
    }
    assert_eq!(written, 40 + 9 + 8);
}
