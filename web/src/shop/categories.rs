//! Price zones: seats of one zone have one letter and one colour, from the event's page to the ticket.

use std::collections::BTreeMap;

use api_types::events::{EventView, SectionView};
use api_types::halls::PlaceView;
use api_types::tickets::TicketView;
use askama::Template;

use crate::texts::PageTexts;

/// The stylesheet has this many colours. Further zones share the last one.
const LETTERS: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];

/// Letter of a price zone.
pub fn letter(zone: impl Into<usize>) -> &'static str {
    LETTERS[zone.into().min(LETTERS.len() - 1)]
}

/// Letter of the section with this name.
pub fn letter_of(event: &EventView, section: &str) -> &'static str {
    let found = event.sections.iter().find(|known| known.name == section);
    letter(found.map_or(0, |section| section.zone))
}

/// The sections of each zone, the best one first.
pub fn zones(event: &EventView) -> BTreeMap<usize, Vec<&SectionView>> {
    let mut zones: BTreeMap<usize, Vec<&SectionView>> = BTreeMap::new();
    for section in &event.sections {
        zones.entry(section.zone.into()).or_default().push(section);
    }
    zones
}

/// A seat's label in the colour of its zone. `{{ plate|safe }}` writes it into a page.
#[derive(Template)]
#[template(path = "shop/plate.html")]
pub struct Plate {
    pub t: &'static PageTexts,
    pub letter: &'static str,
    /// `None` in a standing section.
    pub place: Option<PlaceView>,
    pub section: String,
}

/// A plate with the name of its block, for pages that do not name the block elsewhere.
#[derive(Template)]
#[template(path = "shop/block_plate.html")]
pub struct BlockPlate<'a> {
    plate: &'a Plate,
}

impl Plate {
    pub fn with_block(&self) -> BlockPlate<'_> {
        BlockPlate { plate: self }
    }

    pub fn of_ticket(t: &'static PageTexts, event: &EventView, ticket: &TicketView) -> Self {
        Self {
            t,
            letter: letter_of(event, &ticket.section),
            place: ticket.place.clone(),
            section: ticket.section.clone(),
        }
    }
}
