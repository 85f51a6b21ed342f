//! The list of sections, rows and free seats.
//!
//! A page with 70,000 seats would have 10 MB. Small halls are listed completely; in larger ones a section is opened by
//! a link.

use std::collections::{BTreeMap, BTreeSet};

use api_types::client::calls;
use api_types::events::{EventView, SeatMap, SeatQuery, SectionSeats};
use api_types::halls::PlaceView;
use charts::{Feature, Hall, Places, Section};

use super::choice::Choice;
use crate::shop::categories::{letter, letter_of};
use crate::shop::format::{number, ticket_price};
use crate::shop::own_path::encode;
use crate::shop::texts::fill;
use crate::shop::{Caller, Language, Refusal, Shop, places};
use crate::texts::PageTexts;

/// Events with at most this many free seats are listed completely.
const LISTED_MAX: u64 = 1_500;

pub struct SectionLine {
    pub name: String,
    pub letter: &'static str,
    pub price: String,
    /// In minor units.
    pub amount: u64,
    pub left: String,
    pub is_open: bool,
    /// Whether it has places for wheelchairs.
    pub is_accessible: bool,
    pub has_restricted_views: bool,
    pub content: Content,
}

pub enum Content {
    /// The address of the page that lists the section's seats.
    Closed(String),
    /// Numbers of places to choose from, and the chosen one.
    Standing(Vec<u64>, u64),
    Rows(Vec<Row>),
}

/// A row that has free seats.
pub struct Row {
    /// As painted in the hall.
    pub label: String,
    pub seats: Vec<FreeSeat>,
    /// Number of seats behind the last free one.
    pub gone_after: usize,
    /// Features of some of the seats, in words: `1, 24: wheelchair place`.
    pub notes: Vec<String>,
}

pub struct FreeSeat {
    pub id: String,
    /// As painted on the chair.
    pub label: String,
    /// `Stalls F 12`.
    pub name: String,
    /// Features of the seat, in words; empty for most seats.
    pub features: String,
    /// Classes in the stylesheet, by which seats are filtered.
    pub kind: &'static str,
    pub is_chosen: bool,
    /// Whether the seat is reserved for the visitor.
    pub is_own: bool,
    /// Letter of the price zone, and price in minor units. Only for seats outside the list.
    pub letter: &'static str,
    pub amount: u64,
    /// Number of seats directly before it that cannot be bought. Wide screens show them as empty places, so that the
    /// list looks like the hall.
    pub gone_before: usize,
    /// Whether something is between this seat and the free one before it.
    pub has_gap: bool,
}

fn lists_everything(event: &EventView) -> bool {
    event.counts.available <= LISTED_MAX
}

/// The seat map of the sections whose seats the page lists; empty if it lists none.
pub async fn seat_map(caller: &Caller, event: &EventView, opened: Option<&str>) -> Result<SeatMap, Refusal> {
    let mut query = SeatQuery::default();
    if !lists_everything(event) {
        let mut sections = event.sections.iter().filter(|section| section.seats_per_row.is_some());
        let Some(opened) = sections.find(|section| opened == Some(section.name.as_str())) else {
            return Ok(SeatMap::default());
        };
        query.section = Some(opened.name.clone());
    }
    let call = calls::seats(&event.event_id).query(&query);
    caller.send(call.answered_with()).await
}

/// Content of the list.
#[derive(Clone, Copy)]
pub struct SeatList<'a> {
    pub language: Language,
    pub event: &'a EventView,
    pub hall: Option<&'a Hall>,
    pub map: &'a SeatMap,
    /// This section is listed open.
    pub opened: Option<&'a str>,
    pub choice: &'a Choice,
    /// Ids of seats that are reserved for the visitor.
    pub own: &'a [String],
    /// Address of the page, to which a parameter is added.
    pub page: &'a str,
    /// The highest number of places that a standing section offers.
    pub places_max: u16,
}

impl SeatList<'_> {
    /// Sections with free seats, in the order of their price.
    pub fn sections(self) -> Vec<SectionLine> {
        let Self { event, opened, .. } = self;
        let t = PageTexts::of(self.language);
        let seats = self.map.sections.iter();
        let seats: BTreeMap<&str, &SectionSeats> = seats.map(|section| (section.name.as_str(), section)).collect();
        let has_free = |name: &str| {
            let seats = seats.get(name);
            seats.is_some_and(|section| section.states.contains('A'))
        };
        let sections = event.admissions();
        let free = sections.filter(|section| section.counts.available > 0 || has_free(&section.name));
        let mut lines: Vec<_> = free
            .map(|section| {
                let is_open = opened == Some(section.name.as_str());
                let listed = lists_everything(event) || is_open;
                let content = match seats.get(section.name.as_str()) {
                    _ if section.seats_per_row.is_none() => {
                        let chosen = self.choice.standing.get(&section.name);
                        Content::Standing(
                            (0..=section.counts.available.min(self.places_max.into())).collect(),
                            chosen.copied().unwrap_or(0).into(),
                        )
                    }
                    Some(seats) if listed => {
                        let painted = self.hall.and_then(|hall| hall.section(&section.name));
                        Content::Rows(match painted {
                            Some(painted) => self.painted_rows(t, painted, seats),
                            None => self.rows(t, &section.accessible_seats, seats),
                        })
                    }
                    _ => Content::Closed(format!("{}section={}#list", self.page, encode(&section.name))),
                };
                let rows = match &content {
                    Content::Rows(rows) => &rows[..],
                    _ => &[],
                };
                let mut listed = rows.iter().flat_map(|row| &row.seats);
                SectionLine {
                    name: section.name.clone(),
                    letter: letter(section.zone),
                    price: ticket_price(self.language, section.price, &event.currency),
                    amount: section.price,
                    left: fill(t.left, &[&number(self.language, section.counts.available)]),
                    is_open: is_open || listed.clone().any(|seat| seat.is_chosen),
                    is_accessible: section.accessible > 0,
                    has_restricted_views: listed.any(|seat| seat.kind.contains("restricted")),
                    content,
                }
            })
            .collect();
        lines.sort_by_key(|line| std::cmp::Reverse(line.amount));
        lines
    }

    /// The chosen seats that no section lists, because the hall is too large.
    pub fn chosen_elsewhere(self, shop: &Shop, sections: &[SectionLine]) -> Vec<FreeSeat> {
        if lists_everything(self.event) {
            return Vec::new();
        }
        let t = PageTexts::of(self.language);
        let rows = sections.iter().filter_map(|section| match &section.content {
            Content::Rows(rows) => Some(rows),
            _ => None,
        });
        let listed: BTreeSet<&str> = rows
            .flatten()
            .flat_map(|row| &row.seats)
            .map(|seat| &*seat.id)
            .collect();
        let missing = self.choice.seats.iter();
        let missing = missing.filter(|id| !listed.contains(id.as_str()));
        let seat = |id: &String| {
            let place = places::of_seat(shop, self.event, id)?;
            let (section, ..) = catalogue::seat_ids::parse_seat_id(id)?;
            let mut sections = self.event.sections.iter();
            let amount = sections.find(|known| known.name == section)?.price;
            Some(FreeSeat {
                letter: letter_of(self.event, section),
                amount,
                ..self.free_seat(id.clone(), t.chair_name(&place), t.place_name(&place))
            })
        };
        missing.filter_map(seat).collect()
    }

    fn free_seat(self, id: String, label: String, name: String) -> FreeSeat {
        FreeSeat {
            is_chosen: self.choice.seats.contains(&id),
            is_own: self.own.contains(&id),
            id,
            label,
            name,
            features: String::new(),
            kind: "",
            letter: "",
            amount: 0,
            gone_before: 0,
            has_gap: false,
        }
    }

    /// The rows of a rectangular section, with numbers from 1.
    fn rows(self, t: &PageTexts, accessible: &[String], section: &SectionSeats) -> Vec<Row> {
        let name = &section.name;
        let rows = section.states.as_bytes().chunks(section.seats_per_row.max(1));
        let rows = (1usize..).zip(rows).map(|(row, states)| {
            let seats = (1usize..).zip(states).map(|(number, state)| {
                let id = format!("{name}-{row}-{number}");
                let is_accessible = accessible.contains(&id);
                Chair {
                    id,
                    label: number.to_string(),
                    features: is_accessible.then_some(Feature::Wheelchair).into_iter().collect(),
                    is_free: *state == b'A',
                    is_resold: section
                        .resold
                        .contains(&((row - 1) * section.seats_per_row + number - 1)),
                    is_next: true,
                }
            });
            self.row(t, name, format!("{row}"), seats)
        });
        rows.filter(|row| !row.seats.is_empty()).collect()
    }

    /// The rows of a section in a hall with a plan, with what is painted there.
    fn painted_rows(self, t: &PageTexts, painted: &Section, section: &SectionSeats) -> Vec<Row> {
        let Places::Seated { rows, .. } = &painted.places else {
            return Vec::new();
        };
        let block = self.hall.map_or("", |hall| &hall.block_of(painted).name);
        let states = section.states.as_bytes().chunks(section.seats_per_row.max(1));
        let rows = (1usize..).zip(rows).zip(states).map(|((row, grid), states)| {
            let mut next = None;
            let seats = grid.chairs.iter().map(|chair| {
                let column = usize::from(chair.column);
                let is_next = next.replace(column + 1) == Some(column);
                Chair {
                    id: format!("{}-{row}-{}", section.name, column + 1),
                    label: chair.number.to_string(),
                    features: chair.features().to_vec(),
                    is_free: states.get(column) == Some(&b'A'),
                    is_resold: section.resold.contains(&((row - 1) * section.seats_per_row + column)),
                    is_next,
                }
            });
            self.row(t, block, grid.label.clone(), seats)
        });
        rows.filter(|row| !row.seats.is_empty()).collect()
    }

    fn row(self, t: &PageTexts, block: &str, label: String, chairs: impl Iterator<Item = Chair>) -> Row {
        let (mut seats, mut gone, mut has_gap) = (Vec::new(), 0, false);
        // Numbers of the seats by what is special about them.
        let mut special: Vec<(&str, Vec<String>)> = Vec::new();
        for chair in chairs {
            has_gap |= !chair.is_next;
            if !chair.is_free {
                (gone, has_gap) = (gone + 1, true);
                continue;
            }
            let features = chair.features.iter();
            let resold = chair.is_resold.then_some(t.resold);
            let words = features.filter_map(|feature| t.feature(*feature));
            let words: Vec<&str> = words.chain(resold).collect();
            for word in &words {
                match special.iter_mut().find(|(known, _)| known == word) {
                    Some((_, numbers)) => numbers.push(chair.label.clone()),
                    None => special.push((word, vec![chair.label.clone()])),
                }
            }
            let place = PlaceView {
                block: block.to_owned(),
                row_label: label.clone(),
                seat_label: chair.label.clone(),
                features: Vec::new(),
                entrance: None,
            };
            seats.push(FreeSeat {
                features: words.iter().map(|word| format!(", {word}")).collect(),
                kind: kind(&chair.features),
                gone_before: gone,
                has_gap: has_gap && !seats.is_empty(),
                ..self.free_seat(chair.id, chair.label, t.place_name(&place))
            });
            (gone, has_gap) = (0, false);
        }
        let notes = special.into_iter();
        Row {
            label,
            seats,
            gone_after: gone,
            notes: notes
                .map(|(word, numbers)| format!("{}: {word}", numbers.join(", ")))
                .collect(),
        }
    }
}

struct Chair {
    id: String,
    label: String,
    features: Vec<Feature>,
    is_free: bool,
    /// Whether its holder sells it on.
    is_resold: bool,
    /// Whether the seat is directly beside the one before it.
    is_next: bool,
}

fn kind(features: &[Feature]) -> &'static str {
    let has = |feature| features.contains(&feature);
    let is_accessible = has(Feature::Wheelchair) || has(Feature::Companion);
    match (is_accessible, has(Feature::RestrictedView)) {
        (true, true) => "accessible restricted",
        (true, false) => "accessible",
        (false, true) => "restricted",
        (false, false) => "",
    }
}
