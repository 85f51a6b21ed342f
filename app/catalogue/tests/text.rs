//! Textual form of ids, times and bytes in the HTTP API.

use catalogue::text::{hex, id, parse_hex, parse_id, parse_order, parse_time, time};
use ledger::{OrderId, Timestamp};

#[test]
fn ids_and_times_survive_being_written_and_read() {
    let order = OrderId::new(ledger::ShardId(3), 0x1234_5678_9abc_def0);
    assert_eq!(parse_order(&id(order.0)), Some(order));
    assert_eq!(parse_order(&order.to_string()), Some(order));
    let at = Timestamp(1_790_000_000_123);
    assert_eq!(time(at), "2026-09-21T14:13:20.123Z");
    assert_eq!(parse_time(&time(at)), Some(at));
    assert_eq!(parse_hex(&hex(&[0, 171, 255])), Some(vec![0, 171, 255]));
}

#[test]
fn texts_that_are_no_ids_are_refused() {
    for text in [
        "",
        "x",
        "{67e55044-10b1-426f-9247-bb680e5fe0c8}",
        "67e55044-10b1-426f-9247-bb680e5fe0cZ",
    ] {
        assert_eq!(parse_id(text), None, "{text}");
    }
    assert_eq!(parse_time("1969-12-31T23:59:59Z"), None);
    assert_eq!(parse_hex("0g"), None);
    assert_eq!(parse_hex("€€"), None);
}
