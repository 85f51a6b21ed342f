//! Names of seats: block, row and seat, as they are painted in the hall.

use api_types::events::EventView;
use api_types::halls::PlaceView;
use api_types::orders::OrderView;
use catalogue::seat_ids::parse_seat_id;
use charts::Feature;
use locale::format::{chair_name, list, place_name};

use super::Shop;
use super::areas::counted_name;
use crate::texts::PageTexts;

/// The place in the hall of a seat with this id; `None` if there is none.
pub fn of_seat(shop: &Shop, event: &EventView, id: &str) -> Option<PlaceView> {
    let (section, row, number) = parse_seat_id(id)?;
    let known = event.sections.iter().find(|known| known.name == section)?;
    let Some(loaded) = shop.hall(event) else {
        known.seats_per_row.filter(|width| number <= *width)?;
        return Some(PlaceView {
            block: section.to_owned(),
            row_label: row.to_string(),
            seat_label: number.to_string(),
            features: Vec::new(),
            entrance: None,
        });
    };
    let section = loaded.hall.section(section)?;
    let (row, chair) = section.chair(row.checked_sub(1)?, number.checked_sub(1)?)?;
    let block = loaded.hall.block_of(section);
    let features = chair.features().iter();
    Some(PlaceView {
        block: block.name.clone(),
        row_label: row.label.clone(),
        seat_label: chair.number.to_string(),
        features: features.map(|feature| feature.name().into()).collect(),
        entrance: block.entrance.clone(),
    })
}

impl PageTexts {
    /// As on the chair: `F 12`.
    pub fn chair_name(&self, place: &PlaceView) -> String {
        chair_name(&place.row_label, &place.seat_label, [self.row, self.seat])
    }

    /// With the block: `Stalls F 12`.
    pub fn place_name(&self, place: &PlaceView) -> String {
        let (row, seat) = (&place.row_label, &place.seat_label);
        place_name(&place.block, row, seat, [self.row, self.seat])
    }

    /// Features of a seat that buyers see before they pay, such as a restricted view.
    pub fn place_notes<'a>(&'a self, place: &'a PlaceView) -> impl Iterator<Item = &'a str> {
        let known = place.features.iter().filter_map(|name| Feature::parse(name));
        known.filter_map(|feature| self.feature(feature))
    }
}

/// All places in a sentence: `Stalls F 12 and F 13`.
pub fn names(t: &PageTexts, places: &[PlaceView]) -> String {
    let mut block = None;
    let names = places.iter().map(|place| {
        if block.replace(&place.block) == Some(&place.block) {
            t.chair_name(place)
        } else {
            t.place_name(place)
        }
    });
    joined(t, &names.collect::<Vec<_>>())
}

/// The seats and standing places of an order in a sentence.
pub fn names_of_order(t: &PageTexts, event: &EventView, order: &OrderView) -> String {
    let seats = order.seats.iter().filter_map(|seat| seat.place().cloned());
    let seats: Vec<PlaceView> = seats.collect();
    // A section has an entry for each ticket type.
    let standing = order.seats.chunk_by(|a, b| a.section() == b.section());
    let standing = standing.filter_map(|places| {
        let count = places.iter().map(|it| it.standing_count().map(usize::from));
        Some(counted_name(event, places[0].section(), count.sum::<Option<usize>>()?))
    });
    let all = (!seats.is_empty()).then(|| names(t, &seats));
    joined(t, &all.into_iter().chain(standing).collect::<Vec<_>>())
}

/// `a, b and c`.
pub fn joined(t: &PageTexts, items: &[String]) -> String {
    match items {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} {} {last}", list(first), t.and),
    }
}
