//! Unit tests of seats and ticket types that the shop proposes.

use api_types::events::TicketTypeView;
use api_types::orders::SeatView;
use serde_json::{from_value, json};
use web::for_tests::{choose, types};

#[test]
fn each_wheelchair_place_has_one_companion() {
    let known = [("Full price", false), ("Companion", true)];
    let known = known.map(|(name, companion)| TicketTypeView {
        name: name.to_owned(),
        companion,
        retired: false,
        needs_adult: false,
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
    assert_eq!(chosen(&["wheelchair", "companion"]), expected("Full price, Companion"));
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

#[test]
fn neighbours_are_preferred_and_then_the_nearest_seats() {
    let offered = ["A-3-9", "A-3-5", "A-4-7", "A-4-8", "A-2-1", "A-2-2"];
    assert_eq!(choose(&offered, 2), Some(vec!["A-4-7", "A-4-8"]));
    assert_eq!(choose(&offered, 1), Some(vec!["A-3-9"]));
    assert_eq!(choose(&offered, 3), Some(vec!["A-3-9", "A-3-5", "A-4-7"]));
    assert_eq!(choose(&offered, 7), None);
    assert_eq!(choose(&offered, 0), None);
}
