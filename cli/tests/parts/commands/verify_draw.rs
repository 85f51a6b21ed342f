//! Event id in the URL that `usher verify-draw` is given.

use catalogue::text;
use cli::parts::event_in;
use ledger::EventId;

#[test]
fn the_address_of_a_draw_names_its_event() {
    let id = text::id(7);
    for (url, event) in [
        (
            format!("https://shop.example/api/v1/events/{id}/queue/draw"),
            Some(EventId(7)),
        ),
        (
            format!("https://shop.example/api/v1/events/{id}/queue/draw?x=1"),
            Some(EventId(7)),
        ),
        (format!("https://shop.example/api/v1/events/{id}/queue"), None),
        ("https://shop.example/queue/draw".to_owned(), None),
    ] {
        assert_eq!(event_in(&url), event, "{url}");
    }
}
