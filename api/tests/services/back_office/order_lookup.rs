//! Recognition of seats and ticket codes in the order search.

use back_office::parts::{SeatName, typed_code};
use charts::formats::words;

#[test]
fn a_seat_is_read_as_people_say_it_and_a_name_is_none() {
    let read = |text: &str| {
        let name = SeatName::read(&words(text))?;
        Some(format!("{}/{}/{}", name.block.join(" "), name.row, name.seat))
    };
    for text in ["F 12", "f12", "F-12", "Row F, seat 12", "Reihe F Platz 12"] {
        assert_eq!(read(text).as_deref(), Some("/f/12"), "{text}");
    }
    assert_eq!(read("Upper Circle 3 12a").as_deref(), Some("upper circle/3/12a"));
    assert_eq!(read("stalls aa7").as_deref(), Some("stalls/aa/7"));
    assert_eq!([read("Meike Olsen"), read("12"), read("row")], [None, None, None]);
}

#[test]
fn a_long_name_is_no_code() {
    assert_eq!(typed_code("Margarethe Meiers"), None);
    assert!(typed_code("k7qm 2pxr 9tab cdef").is_some());
    assert!(typed_code("KAQM-BPXR-GTAB-CDEF").is_some());
}
