//! How the pages name seats: block, row and seat, as they are painted in the hall.

use catalogue::seat_ids::parse_seat_id;
use charts::Feature;
use locale::format::{chair_name, has_number, place_name};

use super::Shop;
use super::answers::{Event, Order, Place, Seat};
use super::texts::{Texts, fill};

impl Place {
    /// The place in the hall of a seat with this id; `None` if there is none.
    pub fn of_seat(shop: &Shop, event: &Event, id: &str) -> Option<Self> {
        let (section, row, number) = parse_seat_id(id)?;
        let known = event.sections.iter().find(|known| known.name == section)?;
        let Some(loaded) = shop.hall(event) else {
            known.seats_per_row.filter(|width| number <= *width)?;
            return Some(Self {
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
        Some(Self {
            block: block.name.clone(),
            row_label: row.label.clone(),
            seat_label: chair.number.to_string(),
            features: features.map(|feature| feature.name().to_owned()).collect(),
            entrance: block.entrance.clone(),
        })
    }

    /// As on the chair: `F 12`.
    pub fn chair(&self, t: &Texts) -> String {
        chair_name(&self.row_label, &self.seat_label, [t.row, t.seat])
    }

    /// With the block: `Stalls F 12`.
    pub fn name(&self, t: &Texts) -> String {
        let (row, seat) = (&self.row_label, &self.seat_label);
        place_name(&self.block, row, seat, [t.row, t.seat])
    }

    pub fn has_numbered_row(&self) -> bool {
        has_number(&self.row_label)
    }

    /// What people should know about the seat before they pay, such as a restricted view.
    pub fn notes<'a>(&self, t: &'a Texts) -> impl Iterator<Item = &'a str> {
        let known = self.features.iter().filter_map(|name| Feature::parse(name));
        known.filter_map(|feature| t.feature(feature))
    }
}

/// All places in a sentence: `Stalls F 12 and F 13`.
pub fn names(t: &Texts, places: &[Place]) -> String {
    let mut block = None;
    let names =
        places.iter().map(
            |place| match block.replace(&place.block) == Some(&place.block) {
                true => place.chair(t),
                false => place.name(t),
            },
        );
    joined(t, &names.collect::<Vec<_>>())
}

/// The seats and standing places of an order in a sentence.
pub fn names_of_order(t: &Texts, order: &Order) -> String {
    let seats = order.seats.iter().filter_map(|seat| seat.place.clone());
    let seats: Vec<Place> = seats.collect();
    let standing = |seat: &Seat| Some(format!("{} × {}", seat.count?, seat.section));
    let standing = order.seats.iter().filter_map(standing);
    let all = Some(names(t, &seats)).filter(|_| !seats.is_empty());
    joined(t, &all.into_iter().chain(standing).collect::<Vec<_>>())
}

/// `a, b and c`.
pub fn joined(t: &Texts, items: &[String]) -> String {
    match items {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => fill("{0} {1} {2}", &[&first.join(", "), t.and, last]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shop::texts::Language;

    fn place(block: &str, row: &str, seat: &str) -> Place {
        Place {
            block: block.to_owned(),
            row_label: row.to_owned(),
            seat_label: seat.to_owned(),
            features: Vec::new(),
            entrance: None,
        }
    }

    #[test]
    fn a_block_is_named_once_for_neighbours() {
        let seats = [
            place("Stalls", "F", "12"),
            place("Stalls", "F", "13"),
            place("Circle", "3", "4"),
        ];
        let names = |language, count: usize| {
            let names = names(Texts::of(language), &seats[..count]);
            names.replace('\u{a0}', " ")
        };
        assert_eq!(names(Language::En, 1), "Stalls F 12");
        assert_eq!(names(Language::De, 2), "Stalls F 12 und F 13");
        assert_eq!(
            names(Language::En, 3),
            "Stalls F 12, F 13 and Circle Row 3 Seat 4"
        );
    }
}
