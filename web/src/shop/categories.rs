//! Price zones: seats of one zone have one letter and one colour, from the event's page to the ticket. Price
//! categories: the choices of buyers and clerks.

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

/// The numbered seats of a zone, or one standing area. Areas with the same price can be different days.
pub struct Category<'a> {
    /// Its value in forms: the zone's number for the first category of a zone.
    pub key: String,
    pub letter: &'static str,
    /// Not empty.
    pub sections: Vec<&'a SectionView>,
    /// The name in the hall plan, unless that would not tell a standing area from the rest of its zone.
    pub name: Option<&'a str>,
}

impl Category<'_> {
    pub fn first(&self) -> &SectionView {
        self.sections[0]
    }

    pub fn section_names(&self) -> Vec<&str> {
        self.sections.iter().map(|it| it.name.as_str()).collect()
    }

    /// Its name, or those of its sections.
    pub fn label(&self) -> String {
        self.name.map_or_else(|| self.section_names().join(", "), str::to_owned)
    }
}

/// In the order of the zones; within one, its seats first.
pub fn categories(event: &EventView) -> Vec<Category<'_>> {
    let mut all = Vec::new();
    for (zone, sections) in zones(event) {
        let is_shared = sections.len() > 1;
        let (seated, standing): (Vec<_>, Vec<_>) = sections.into_iter().partition(|it| it.seats_per_row.is_some());
        let areas = standing.into_iter().map(|area| vec![area]);
        let parts = std::iter::once(seated).chain(areas);
        for (at, sections) in parts.filter(|it| !it.is_empty()).enumerate() {
            let first = sections[0];
            let has_name = !is_shared || first.seats_per_row.is_some();
            all.push(Category {
                key: match at {
                    0 => zone.to_string(),
                    _ => format!("{zone}-{at}"),
                },
                letter: letter(zone),
                name: first.category_name.as_deref().filter(|_| has_name),
                sections,
            });
        }
    }
    all
}

/// The category with this key.
pub fn category<'a>(event: &'a EventView, key: &str) -> Option<Category<'a>> {
    categories(event).into_iter().find(|it| it.key == key)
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

    /// Without a seat, only its type tells a child's ticket from an adult's.
    pub fn of_ticket(t: &'static PageTexts, event: &EventView, ticket: &TicketView) -> Self {
        let name = event.label(ticket.area.as_ref().unwrap_or(&ticket.section));
        let mut further = event.ticket_types.iter().skip(1);
        let kind = further.find(|it| ticket.ticket_type.as_ref() == Some(&it.name));
        Self {
            t,
            letter: letter_of(event, &ticket.section),
            place: ticket.place.clone(),
            section: match kind.filter(|_| ticket.place.is_none()) {
                Some(kind) => format!("{name}, {}", event.label(&kind.name)),
                None => name.to_owned(),
            },
        }
    }
}
