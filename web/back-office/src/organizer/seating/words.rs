//! The seats of an event as rows of text ([`held_back`]), also without a hall plan.

use std::collections::BTreeSet;
use std::sync::Arc;

use api_types::client::calls;
use api_types::events::{EventView, SeatMap, SectionSeats};
use base::caches::halls::LoadedHall;
use charts::{Chair, GridRow, Hall, HallBlock, Places, Point, Section};
use locale::format::{fill, number};
use web::shop::{Caller, Language, Refusal, Shop};

use crate::organizer::held_back;
use crate::texts::SeatingTexts;

pub struct EventSeats {
    hall: HallSource,
    map: SeatMap,
}

enum HallSource {
    Plan(Arc<LoadedHall>),
    Sections(Box<Hall>),
}

/// Seats that a clerk has selected.
pub struct Chosen {
    pub ids: Vec<String>,
    /// With a row on each line.
    pub rows: String,
}

impl EventSeats {
    pub async fn load(shop: &Shop, caller: &Caller, event: &EventView) -> Result<Self, Refusal> {
        let call = calls::seats(&event.event_id).answered_with::<SeatMap>();
        let map = caller.send(call).await?;
        let hall = match shop.hall(event) {
            Some(loaded) => HallSource::Plan(loaded),
            None => HallSource::Sections(Box::new(hall_of(&map))),
        };
        Ok(Self { hall, map })
    }

    fn hall(&self) -> &Hall {
        match &self.hall {
            HallSource::Plan(loaded) => &loaded.hall,
            HallSource::Sections(hall) => hall,
        }
    }

    /// The seats of written rows, and others by their ids.
    ///
    /// # Errors
    /// The first line that names no seats.
    pub fn choose<'a>(&self, rows: &str, ids: impl Iterator<Item = &'a str>) -> Result<Chosen, String> {
        let held = held_back::read(self.hall(), rows)?;
        let named = held_back::ids(self.hall(), &held).into_iter();
        // Seats of another event are left out.
        let others = ids.filter(|id| self.map.is_free(id).is_some());
        let ids: BTreeSet<String> = named.chain(others.map(str::to_owned)).collect();
        let rows = held_back::of_ids(self.hall(), &ids);
        // In the sequence of the rows and chairs, as people count them.
        let held = held_back::read(self.hall(), &rows).unwrap_or_default();
        let ids = held_back::ids(self.hall(), &held);
        Ok(Chosen { ids, rows })
    }

    /// Seats with a row on each line.
    pub fn rows(&self, ids: Vec<String>) -> String {
        held_back::of_ids(self.hall(), &ids.into_iter().collect())
    }

    /// Whether the seat is neither for sale nor taken.
    pub fn is_blocked(&self, id: &str) -> bool {
        self.map.state(id) == Some('B')
    }

    /// How many of the seats are free, taken and not for sale, in words.
    pub fn states(&self, language: Language, ids: &[String]) -> Vec<String> {
        let s = SeatingTexts::of(language);
        let texts = [('A', s.free), ('H', s.reserved), ('S', s.sold), ('B', s.blocked)];
        let count = |letter| {
            let states = ids.iter().filter_map(|id| self.map.state(id));
            states.filter(|state| *state == letter).count() as u64
        };
        let counts = texts.map(|(letter, text)| (count(letter), text));
        let counts = counts.into_iter().filter(|(count, _)| *count > 0);
        let words = counts.map(|(count, text)| fill(text, &[&number(language, count)]));
        words.collect()
    }
}

/// Sections without a plan, each with its rows and numbers from 1.
fn hall_of(map: &SeatMap) -> Hall {
    let blocks = map.sections.iter().map(|section| HallBlock {
        name: section.name.clone(),
        floor: None,
        entrance: None,
        best_row: None,
        outline: Vec::new(),
    });
    let section = |(block, section): (u16, &SectionSeats)| Section {
        name: section.name.clone(),
        block,
        category: 0,
        places: Places::Seated {
            rows: rows_of(section),
            seats_per_row: u16::try_from(section.seats_per_row).unwrap_or(u16::MAX),
        },
    };
    Hall {
        name: String::new(),
        size: Point::default(),
        focus: Point::default(),
        categories: Vec::new(),
        blocks: blocks.collect(),
        marks: Vec::new(),
        sections: (0..).zip(&map.sections).map(section).collect(),
    }
}

fn rows_of(section: &SectionSeats) -> Vec<GridRow> {
    let rows = section.states.as_bytes();
    let rows = (1..).zip(rows.chunks(section.seats_per_row.max(1)));
    let row = |(label, cells): (u32, &[u8])| {
        let chairs = (0..).zip(cells).filter(|(_, state)| **state != b'-');
        let chairs = chairs.map(|(column, _): (u16, &u8)| Chair {
            number: (column + 1).to_string().into(),
            at: Point::default(),
            category: 0,
            column,
            special: None,
        });
        GridRow {
            label: label.to_string(),
            chairs: chairs.collect(),
        }
    };
    rows.map(row).collect()
}
