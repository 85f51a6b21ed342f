//! Unit tests of amounts, times and counts in the fields of the back office.

use catalogue::text;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::Language;
use web_back_office::for_tests::{
    FormState, add_up, from_field, midnight, percent, piece_field, pieces, proposed_due, read_amount, suggest_rate,
    tenders, to_field, whole, write_amount,
};

#[test]
fn a_number_with_another_unit_is_refused() {
    for (input, currency, expected) in [
        ("£50", "GBP", Some(5_000)),
        ("50 gbp", "GBP", Some(5_000)),
        ("50 Euro", "EUR", Some(5_000)),
        ("50 Euros", "EUR", Some(5_000)),
        ("kr 50,-", "NOK", Some(5_000)),
        ("50 Kč", "CZK", Some(5_000)),
        ("50p", "GBP", None),
        ("£50p", "GBP", None),
        ("50 ct", "EUR", None),
        ("2k", "EUR", None),
        ("$50", "EUR", None),
        ("50 CHF", "EUR", None),
        ("10%", "EUR", None),
    ] {
        assert_eq!(read_amount(input, currency), expected, "{input}");
    }
    let shares = ["7,5 %", "10", "10 €", "10 EUR"].map(percent);
    assert_eq!(shares, [Some(750), Some(1_000), None, None]);
    assert_eq!(whole("¥600"), None);
}

#[test]
fn the_usual_signs_of_a_currency_are_read_only_for_it() {
    for (currency, inputs) in [
        ("BRL", &["R$ 65,00"][..]),
        ("USD", &["US$65", "$65 USD", "65 dollars"]),
        ("CAD", &["C$65", "CA$65", "65 $"]),
        ("AUD", &["A$65"]),
        ("TWD", &["NT$65", "$65"]),
        ("ZAR", &["R65"]),
        ("INR", &["Rs 65", "Rs. 65", "₹65"]),
        ("RON", &["65 lei"]),
        ("PLN", &["65 zl"]),
        ("CHF", &["65 Franken", "Fr. 65.-", "65 Fr."]),
        ("DKK", &["65 kr.", "kr. 65"]),
        ("EUR", &["€65 EUR"]),
    ] {
        for input in inputs {
            assert_eq!(read_amount(input, currency), Some(6_500), "{input}");
            assert_eq!(read_amount(input, "GBP"), None, "{input}");
        }
    }
    assert_eq!(read_amount("Fr. 65.50", "CHF"), Some(6_550));
    for input in ["US$65", "$65 USD", "$.50"] {
        assert_eq!(read_amount(input, "CAD"), None, "{input}");
    }
}

#[test]
fn amounts_are_read_as_people_write_them() {
    for (input, cents) in [
        ("65", 6_500),
        ("65.00", 6_500),
        ("65,00 €", 6_500),
        ("€ 65.5", 6_550),
        ("EUR 65", 6_500),
        ("65,-", 6_500),
        (" 0 ", 0),
        ("0.65", 65),
        ("1.250", 125_000),
        ("1,250.00", 125_000),
        ("1.250,50", 125_050),
        ("1 250,50", 125_050),
        ("1'250.50", 125_050),
        ("1.250.000", 125_000_000),
        ("1,25,000", 12_500_000),
    ] {
        assert_eq!(read_amount(input, "EUR"), Some(cents), "{input}");
    }
    for input in [
        "",
        "€",
        "abc",
        "65 or 70",
        "-5",
        "65.0050",
        "6.5.0",
        "1.25.000",
        "65,0,0",
        "1e3",
        "9O",
        "l5",
        "٣",
        "99999999999999999999999",
    ] {
        assert_eq!(read_amount(input, "EUR"), None, "{input}");
    }
    assert_eq!(read_amount("1,250", "JPY"), Some(1_250));
    assert_eq!(read_amount("12.5", "JPY"), None);
    assert_eq!(read_amount("1.250", "KWD"), Some(1_250));
    let numbers = ["600", "1.250", "1,250", "12.5", "ten", "600 a"].map(whole);
    assert_eq!(numbers, [Some(600), Some(1_250), Some(1_250), None, None, None]);
}

#[test]
fn what_is_written_can_be_read() {
    for currency in ["EUR", "JPY", "KWD"] {
        for amount in [0, 5, 65, 100, 6_500, 6_550, 123_456, 1_000_000] {
            let text = write_amount(amount, currency);
            assert_eq!(read_amount(&text, currency), Some(amount), "{text} {currency}");
        }
    }
    assert_eq!(write_amount(6_500, "EUR"), "65");
    assert_eq!(write_amount(6_550, "EUR"), "65.50");
}

#[test]
fn notes_and_coins_are_added_up() {
    let mut input = FormState::default();
    for (value, count) in [(10_000, "2"), (5_000, "12"), (200, " 11 "), (50, "")] {
        input.set(&piece_field(value), count);
    }
    assert_eq!(add_up(&mut input, "no number"), 82_200);
    assert_eq!(input.faults(), 0);
    input.set(&piece_field(20), "some");
    assert_eq!(add_up(&mut input, "no number"), 82_200);
    assert_eq!(input.error(&piece_field(20)), Some("no number"));
    let labels = pieces(Language::EN, "EUR").into_iter();
    let labels: Vec<_> = labels.map(|piece| piece.label).collect();
    assert_eq!([&*labels[0], &*labels[8]], ["€200", "€0.50"]);
    assert!(pieces(Language::EN, "JPY").is_empty());
}

#[test]
fn tenders_are_the_total_and_round_amounts_above_it() {
    assert_eq!(tenders(13_600, "EUR"), [13_600, 14_000, 15_000, 20_000]);
    assert_eq!(tenders(1_250, "EUR"), [1_250, 1_500, 2_000, 5_000]);
    assert_eq!(tenders(10_000, "EUR"), [10_000]);
    assert_eq!(tenders(6_800, "JPY"), [6_800, 7_000, 8_000, 10_000]);
    assert_eq!(tenders(0, "EUR"), [0]);
}

#[test]
fn the_places_of_most_halls_last_ten_minutes() {
    let suggested = [0, 160, 3_000, 12_000, 70_000].map(suggest_rate);
    assert_eq!(suggested, [10, 10, 150, 600, 600]);
}

#[test]
fn a_field_shows_the_clock_at_the_venue() {
    let berlin = TimeZone::get("Europe/Berlin").expect("a zone");
    let evening = from_field("2027-03-05T19:30", &berlin).map(text::time);
    assert_eq!(evening.as_deref(), Some("2027-03-05T18:30:00.000Z"));
    let shown = to_field(evening.as_deref(), "Europe/Berlin");
    assert_eq!(shown, "2027-03-05T19:30");
    assert_eq!(to_field(None, "Europe/Berlin"), "");
    for input in ["", "tomorrow", "2027-02-30T19:30", "1960-01-01T00:00"] {
        assert_eq!(from_field(input, &berlin), None, "{input}");
    }
}

#[test]
fn a_day_begins_at_midnight_of_the_place() {
    let now = text::parse_time("2027-03-05T23:30:00Z").expect("a time");
    let begins = |zone| text::time(midnight(now, zone));
    assert_eq!(begins("Europe/Berlin"), "2027-03-05T23:00:00.000Z");
    assert_eq!(begins(""), "2027-03-05T00:00:00.000Z");
}

#[test]
fn the_proposed_due_date_leaves_time_for_the_transfer() {
    let day = |number: u64| Timestamp(number * 86_400_000);
    for (until, due) in [(40, 35), (14, 12), (9, 9)] {
        assert_eq!(proposed_due(day(10), day(until)), day(due));
    }
}
