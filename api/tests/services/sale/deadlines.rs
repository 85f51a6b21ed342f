//! The deadline of a bank transfer, and the time of a reservation's reminder.

use catalogue::text::{self, parse_time};
use ledger::events::BankTransferTerms;
use sale::orders::reminder::due_at;
use sale::parts::last_minute;

#[test]
fn the_deadline_is_the_end_of_a_day_at_the_venue_before_that_of_the_event() {
    let terms = BankTransferTerms {
        days_to_pay: 7,
        ends_days_before: 3,
        unpaid_seats_max: 1,
    };
    let start = parse_time("2027-04-10T18:00:00Z");
    let at = |now| last_minute(terms, start, "Europe/Berlin", parse_time(now).unwrap());
    // Half past midnight in Berlin, and summer time begins within the week.
    assert_eq!(at("2027-03-24T23:30:00Z"), parse_time("2027-04-01T21:59:00Z"));
    assert_eq!(at("2027-04-07T18:00:00Z"), parse_time("2027-04-09T21:59:00Z"));
    assert_eq!(at("2027-04-07T18:00:01Z"), None);
}

#[test]
fn a_reminder_comes_on_the_morning_of_the_day_before() {
    let time = |text| text::parse_time(text).expect("a time");
    let at = |now, until| {
        let at = due_at(time(until), "Europe/Berlin", time(now));
        at.map(text::time)
    };
    let now = "2027-03-01T12:00:00Z";
    let before = Some("2027-03-04T09:00:00.000Z".to_owned());
    assert_eq!(at(now, "2027-03-05T22:59:00Z"), before, "in the evening");
    assert_eq!(at(now, "2027-03-05T23:00:00Z"), before, "at midnight");
    assert_eq!(at(now, "2027-03-05T09:00:00Z"), before, "in the morning");
    let summer = Some("2027-03-28T08:00:00.000Z".to_owned());
    assert_eq!(at(now, "2027-03-29T12:00:00Z"), summer);
    // Reserved on the 3rd at one, or an hour before that.
    assert_eq!(at("2027-03-03T10:00:00Z", "2027-03-05T22:59:00Z"), None);
    assert_eq!(at("2027-03-03T09:00:00Z", "2027-03-05T22:59:00Z"), before);
    assert_eq!(at(now, "2027-03-01T12:10:00Z"), None);
}
