//! Billing addresses: their retention, VAT ids and stored form.

use ledger::Timestamp;
use sale::receipts::address::books_until;
use sale::receipts::recipients::Recipients;
use sale::receipts::vat_id::{compact, read};

#[test]
fn books_end_with_a_year() {
    let paid_at = Timestamp(1_796_000_000_000);
    let end = |country| catalogue::text::time(books_until(country, paid_at));
    // It was paid in November 2026.
    assert_eq!(end("DE"), "2035-01-01T00:00:00.000Z");
    assert_eq!(end("AT"), "2034-01-01T00:00:00.000Z");
    assert_eq!(end("FR"), "2037-01-01T00:00:00.000Z");
}

#[test]
fn an_id_keeps_its_spaces_except_in_the_xml() {
    for (typed, printed, structured) in [
        ("CHE-123.456.788 MWST", "CHE-123.456.788 MWST", "CHE-123.456.788MWST"),
        (
            " CHE-123.456.788\u{a0} MwSt\n",
            "CHE-123.456.788 MwSt",
            "CHE-123.456.788MWST",
        ),
        ("no 123 456 785 mva", "NO 123 456 785 MVA", "NO123456785MVA"),
        ("UK 123 4567 89", "GB 123 4567 89", "GB123456789"),
        ("D E123 456", "DE123456", "DE123456"),
        (
            "DE 1 2 3 4 5 6 7 8 9 1 2 3 4 5 6",
            "DE123456789123456",
            "DE123456789123456",
        ),
        (" ", "", ""),
    ] {
        let stored = read("vat_id", Some(typed)).expect(typed);
        assert_eq!((&*stored, &*compact(&stored)), (printed, structured));
    }
    for wrong in ["123 456", "ZZ 123", "DE", "DE <1>", "Dé123"] {
        assert!(read("vat_id", Some(wrong)).is_err(), "{wrong}");
    }
}

#[test]
fn the_address_of_an_earlier_release_is_read_as_the_first_of_a_list() {
    let stored = br#"{"company":"Ost","address":"Market 1","postcode":"1010","town":"Vienna","country":"AT"}"#;
    let mut recipients = Recipients::parse(stored).expect("a single address");
    let mut second = recipients.get(0).expect("the first recipient").clone();
    second.address.company = "West".to_owned();
    recipients.set_last(1, second);
    assert!(!recipients.get(0).expect("the first").has_net_prices);
    let list = serde_json::to_vec(&recipients).expect("JSON");
    let read = Recipients::parse(&list).expect("a list");
    let companies: Vec<String> = read.into_addresses().map(|it| it.company).collect();
    assert_eq!(companies, ["Ost", "West"]);
}
