//! Unit tests of sentences of the back office.

use api_types::client::Refusal;
use api_types::office::OrderHistory;
use api_types::review::ReviewReason;
use locale::Language;
use serde_json::{Value, json};
use web_back_office::for_tests::{ReasonLine, ReviewTexts, closing_verdict, days, event_refusal, signed};

#[test]
fn a_refusal_is_translated_by_its_cause_and_stays_english_without_a_known_one() {
    let shown = |language, cause: Value| {
        let problem = json!({"field": "prices.A", "detail": "reworded", "cause": cause});
        let shown = event_refusal(language, &Refusal::read(problem.to_string().as_bytes()));
        format!("{}: {}", shown.language, shown.text)
    };
    let missing = json!({"code": "price_missing", "category": "Stalls"});
    assert_eq!(shown(Language::DE, missing.clone()), "de: Stalls hat keinen Preis.");
    assert_eq!(shown(Language::EN, missing), "en: Stalls has no price.");
    assert_eq!(shown(Language::DE, json!({"code": "newer"})), "en: prices.A: reworded");
}

#[test]
fn a_closing_says_what_is_missing() {
    let closing = |difference: i64| {
        let closing = serde_json::json!({
            "number": 1, "at": "2027-03-05T20:10:00Z", "clerk": null, "clerk_id": "1", "till": "1", "currency": "EUR",
            "opening": 20000, "remark": "", "sums": [{
                "method": "cash", "taken": 0, "returned": 0, "payments": 0, "expected": 20000,
                "counted": 20000 + difference, "difference": difference,
            }],
        });
        let closing = serde_json::from_value(closing).expect("a closing");
        closing_verdict(Language::EN, &closing)
    };
    assert_eq!(closing(0), "The till is balanced");
    assert_eq!(closing(-500), "€5 short");
    assert_eq!(closing(250), "€2.50 over");
    assert_eq!(signed(Language::EN, -500, "EUR"), "−€5");
}

#[test]
fn the_latest_day_comes_first_by_the_clock_at_the_place() {
    let history = serde_json::json!({
        "by_office": true,
        "passed_on": [],
        "mail_to": {"email": null, "instead_of": null},
        "history": [
            {"at": "2027-03-04T22:30:00.000Z", "type": "reserved", "method": "office", "by": "Olga"},
            {"at": "2027-03-04T23:10:00.000Z", "type": "paid", "method": "cash",
                "price": {"amount": 5000, "currency": "EUR"}},
            {"at": "2027-03-04T23:20:00.000Z", "type": "of_a_later_release"},
            {"at": "2027-03-04T23:30:00.000Z", "type": "note", "text": "wheelchair"},
        ],
    });
    let history: OrderHistory = serde_json::from_value(history).expect("a history");
    let days = days(history.history, Language::EN, "Europe/Berlin");
    let lines = days.iter().flat_map(|day| {
        let lines = day.lines.iter();
        lines.map(|line| (day.name.as_str(), line.clock.as_str(), line.words.as_str()))
    });
    let expected = [
        ("Friday 5 March 2027", "00:30", "Note"),
        ("Friday 5 March 2027", "00:10", "€50 paid in cash."),
        ("Thursday 4 March 2027", "23:30", "Reserved at the box office."),
    ];
    assert_eq!(lines.collect::<Vec<_>>(), expected);
    assert_eq!(days[0].lines[0].note, "wheelchair");
    assert_eq!(days[1].lines[0].by, "Olga");
}

#[test]
fn what_speaks_for_the_buyer_has_a_minus_sign_and_says_so() {
    let t = ReviewTexts::of(Language::EN);
    let line = |sign: &str, points, names: &[&str]| {
        let reason = ReviewReason {
            sign: sign.to_owned().into(),
            variant: None,
            accounts: 5,
            points,
            count: 5,
            events: 1,
            names: names.iter().map(|name| (*name).to_owned()).collect(),
        };
        let line = ReasonLine::new(t, &reason);
        [line.points, line.words, line.more]
    };
    let came = line("came_before", -20, &["Twelfth Night"]);
    let expected = ["−20", "Attended Twelfth Night", "This lowers the risk score."];
    assert_eq!(came, expected);
    assert_eq!(line("came_before", -20, &[])[1], "Attended an earlier event");
    let pattern = line("address_pattern", 15, &["k.brandl01", "k.brandl05"]);
    let expected = [
        "15",
        "5 email addresses with the same pattern",
        "k.brandl01 to k.brandl05",
    ];
    assert_eq!(pattern, expected);
}
