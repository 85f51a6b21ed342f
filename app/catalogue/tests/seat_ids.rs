//! Formatting and parsing of seat ids.

use catalogue::seat_ids::{parse_seat_id, seat_id, seat_no};
use ledger::SeatNo;

#[test]
fn an_id_names_one_seat_and_a_seat_has_one_id() {
    let id = seat_id("North-A", 20, SeatNo(41));
    assert_eq!(id, "North-A-3-2");
    assert_eq!(parse_seat_id(&id), Some(("North-A", 3, 2)));
    assert_eq!(seat_no(10, 20, 3, 2), Some(SeatNo(41)));
}

#[test]
fn other_spellings_and_seats_outside_are_refused() {
    for id in [
        "",
        "A",
        "A-1",
        "-1-1",
        "A-01-1",
        "A-1-+1",
        "A-0-1",
        "A-1-",
        "A-1-99999999",
    ] {
        let seat = parse_seat_id(id).and_then(|(_, row, number)| seat_no(9, 9, row, number));
        assert_eq!(seat, None, "{id}");
    }
    assert_eq!(seat_no(10, 20, 11, 1), None);
    assert_eq!(seat_no(10, 20, 1, 21), None);
    assert_eq!(seat_no(10, 20, 0, 1), None);
}
