//! Further pages with the texts that are too long for their place on a ticket or a receipt, each once.

use super::{INNER, MARGIN, More, Placed, Role, Sheet, TOP, bold, push, regular};

/// No text reaches below `bottom`.
pub(super) fn sheets(title: &str, texts: Vec<More>, bottom: f32) -> Vec<Sheet<'static>> {
    let mut sheets: Vec<Sheet<'static>> = Vec::new();
    let mut top = bottom;
    for (headline, text) in texts {
        let mut headline_block = Some(bold(13.0, 9.0).fit(&headline, INNER, 120.0));
        let mut rest = Some(regular(10.5, 10.5).column(&text, INNER));
        while let Some(mut block) = rest.take() {
            let headline_height = headline_block.as_ref().map_or(0.0, |block| block.height() + 5.0);
            let mut count = block.lines_within(bottom - top - headline_height);
            if count == 0 {
                top = start(&mut sheets, title);
                // A line that is higher than a page does not exist, but the loop has to end.
                count = block.lines_within(bottom - top - headline_height).max(1);
            }
            let elements = &mut sheets.last_mut().expect("the first text starts a page").elements;
            if let Some(headline) = headline_block.take() {
                push(elements, Role::Subheading, Placed::new(headline, MARGIN, top));
                top += headline_height;
            }
            let next = block.split_off(count);
            let placed = Placed::new(block, MARGIN, top);
            top = placed.bottom() + 18.0;
            push(elements, Role::Paragraph, placed);
            if !next.is_empty() {
                rest = Some(next);
                top = bottom;
            }
        }
    }
    sheets
}

/// Begins a page with the file's title. Returns where its text begins.
fn start(sheets: &mut Vec<Sheet<'static>>, title: &str) -> f32 {
    let heading = bold(22.0, 10.0).fit(title, INNER, 80.0);
    let heading = Placed::new(heading, MARGIN, TOP);
    let top = heading.bottom() + 24.0;
    let mut sheet = Sheet {
        name: title.to_owned(),
        elements: Vec::new(),
    };
    push(&mut sheet.elements, Role::Heading, heading);
    sheets.push(sheet);
    top
}
