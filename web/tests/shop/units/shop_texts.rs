//! Unit tests of sentences of the shop.

use api_types::after_sale::{AfterSaleRules, ReturnRules};
use api_types::halls::PlaceView;
use catalogue::text;
use locale::Language;
use web::for_tests::{PageTexts, Show, TicketPast, Time, amounts, names, sale_instead, sentences};

#[test]
fn buyers_read_what_they_can_do_and_until_when() {
    let rules = AfterSaleRules {
        pass_on: true,
        returns: Some(ReturnRules {
            kept: 1_050,
            as_credit: false,
        }),
        resale: None,
        ends_at: Some("2027-01-05T18:00:00Z".to_owned()),
        returns_end_at: None,
        law: None,
    };
    let said = sentences(Language::EN, &rules, "Europe/Berlin").join(" ");
    assert_eq!(
        said,
        "You can transfer tickets to other people. You can return tickets online and get 89.5% of the price back. These options end on Tuesday 5 January 2027, 19:00 CET."
    );
    let resold = AfterSaleRules {
        pass_on: false,
        returns: None,
        resale: Some(ReturnRules {
            kept: 0,
            as_credit: false,
        }),
        ends_at: None,
        returns_end_at: None,
        law: None,
    };
    let said = sentences(Language::EN, &resold, "Europe/Berlin").join(" ");
    assert!(said.ends_with("You get a full refund once they are sold."));
    let both = |kept| AfterSaleRules {
        returns: Some(ReturnRules {
            kept: 1_000,
            as_credit: false,
        }),
        resale: Some(ReturnRules { kept, as_credit: false }),
        ..resold.clone()
    };
    let instead = |kept| sale_instead(Language::EN, &both(kept));
    assert!(instead(0).contains("a full refund"));
    assert!(instead(550).contains("94.5%"));
    assert!(sale_instead(Language::DE, &both(550)).contains("94,5\u{a0}% des"));
    assert_eq!(instead(1_000), "", "it brings no more");
    assert_eq!(sale_instead(Language::EN, &resold), "");
    let personal = AfterSaleRules {
        pass_on: false,
        returns: None,
        ..rules
    };
    let said = sentences(Language::DE, &personal, "Europe/Berlin");
    assert_eq!(said.len(), 1, "{said:?}");
}

#[test]
fn times_are_utc_until_a_script_replaces_them() {
    let at = text::parse_time("2026-12-18T20:10:00Z").expect("a time");
    let time = |language, show| Time::new(language, at, show).text;
    assert_eq!(time(Language::EN, Show::Short), "Fri 18 Dec, 20:10 UTC");
    assert_eq!(time(Language::DE, Show::Day), "Freitag, 18. Dezember");
    let html = Time::new(Language::EN, at, Show::Clock).to_string();
    let expected = r#"<time datetime="2026-12-18T20:10:00.000Z" data-show="clock">20:10 UTC</time>"#;
    assert_eq!(html, expected);
}

fn place(block: &str, row: &str, seat: &str) -> PlaceView {
    PlaceView {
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
        let names = names(PageTexts::of(language), &seats[..count]);
        names.replace('\u{a0}', " ")
    };
    assert_eq!(names(Language::EN, 1), "Stalls F 12");
    assert_eq!(names(Language::DE, 2), "Stalls F 12 und F 13");
    assert_eq!(names(Language::EN, 3), "Stalls F 12, F 13 and Circle, Row 3, Seat 4");
}

#[test]
fn money_and_credit_are_named_as_far_as_there_are_any() {
    let said = |both| amounts(Language::EN, both, "EUR");
    assert_eq!(said([0, 0]), "€0");
    assert_eq!(said([2_000, 0]), "€20");
    assert_eq!(said([0, 2_550]), "€25.50 of credit");
    assert_eq!(said([2_000, 2_500]), "€20 and €25 of credit");
}

#[test]
fn names_stand_where_the_reader_may_know_them() {
    let history = serde_json::json!({"complete": false, "history": [
        {"at": "2027-03-04T22:30:00.000Z", "type": "bought"},
        {"at": "2027-03-04T23:30:00.000Z", "type": "passed_on", "from": "Ann", "to": "Ben"},
        {"at": "2027-03-04T23:40:00.000Z", "type": "of_a_later_release"},
        {"at": "2027-03-05T18:30:00.000Z", "type": "moved", "earlier_place": "F 12", "place": "H 15"},
    ]});
    let history = serde_json::from_value(history).expect("a history");
    let past = TicketPast::of(&history, Language::EN, "Europe/Berlin");
    let words = past.lines.iter().map(|line| line.words.as_str());
    let expected = ["Purchased.", "Transferred by Ann to Ben.", "Seat changed: F 12 → H 15."];
    assert_eq!(words.collect::<Vec<_>>(), expected);
    assert!(past.lines[1].when.contains("00:30"), "the clock there");
    assert!(!past.missing.is_empty());
}
