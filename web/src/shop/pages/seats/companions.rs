//! Ticket types for companions of wheelchair users.

use api_types::events::TicketTypeView;
use api_types::orders::SeatView;
use charts::Feature;

fn has(seat: &SeatView, feature: Feature) -> bool {
    let place = seat.place();
    place.is_some_and(|place| place.features.iter().any(|known| known == feature.name()))
}

pub(super) fn has_wheelchair(seats: &[SeatView]) -> bool {
    seats.iter().any(|seat| has(seat, Feature::Wheelchair))
}

/// The name of each ticket's type: one companion for each wheelchair place, on the seats for companions first. `None` if the event has
/// no such type, or if there is no companion.
pub(super) fn types<'a>(known: &'a [TicketTypeView], seats: &[SeatView]) -> Option<Vec<&'a str>> {
    let ordinary = known.first()?;
    let companion = known
        .iter()
        .find(|known| known.companion && !known.retired)?;
    let tickets = seats
        .iter()
        .flat_map(|seat| std::iter::repeat_n(seat, usize::from(seat.ticket_count())));
    let tickets: Vec<&SeatView> = tickets.collect();
    let is_wheelchair = |seat: &&SeatView| has(seat, Feature::Wheelchair);
    let wheelchairs = tickets.iter().copied().filter(is_wheelchair).count();
    let mut others: Vec<usize> = (0..tickets.len())
        .filter(|at| !is_wheelchair(&tickets[*at]))
        .collect();
    others.sort_by_key(|at| !has(tickets[*at], Feature::Companion));
    others.truncate(wheelchairs);
    let name = |at: usize| match others.contains(&at) {
        true => &*companion.name,
        false => &*ordinary.name,
    };
    (!others.is_empty()).then(|| (0..tickets.len()).map(name).collect())
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    #[test]
    fn each_wheelchair_place_has_one_companion() {
        let known = [("Full price", false), ("Companion", true)];
        let known = known.map(|(name, companion)| TicketTypeView {
            name: name.to_owned(),
            companion,
            retired: false,
        });
        let chosen = |features: &[&str]| {
            let seat = |feature: &&str| {
                let place = json!({"seat_id": "A-1-1", "section": "A", "row": 1, "number": 1, "price": 1, "block": "A", "row_label": "1", "seat_label": "1", "features": [feature]});
                from_value::<SeatView>(place).expect("a seat")
            };
            let seats: Vec<SeatView> = features.iter().map(seat).collect();
            types(&known, &seats).map(|types| types.join(", "))
        };
        let expected = |text: &str| Some(text.to_owned());
        assert_eq!(
            chosen(&["wheelchair", "companion"]),
            expected("Full price, Companion")
        );
        assert_eq!(
            chosen(&["", "companion", "wheelchair"]),
            expected("Full price, Companion, Full price")
        );
        assert_eq!(
            chosen(&["wheelchair", "", ""]),
            expected("Full price, Companion, Full price")
        );
        assert_eq!(chosen(&["wheelchair"]), None);
        assert_eq!(chosen(&["", ""]), None);
    }
}
