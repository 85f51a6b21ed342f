//! Tickets sold by day and by minute.

use back_office::parts::SoldOverTime;
use catalogue::text;
use ledger::Money;
use ledger::reports::Sold;

const MINUTES: usize = 60;

#[test]
fn days_and_minutes_are_those_of_the_venue() {
    let at = |time| text::parse_time(time).expect("a time");
    let now = at("2027-03-28T22:10:30Z");
    let mut sold = SoldOverTime::new("Europe/Berlin", now);
    let two = Sold {
        tickets: 2,
        price: Money(100),
    };
    // Clocks go forward in this night, so the day has 23 hours.
    for time in [
        "2027-03-27T22:59:00Z",
        "2027-03-27T23:00:00Z",
        "2027-03-28T21:59:00Z",
        "2027-03-28T22:00:00Z",
        "2027-03-28T22:10:00Z",
        "2027-03-28T22:11:00Z",
    ] {
        sold.add(at(time), 1, two);
    }
    let days = sold.by_day.iter();
    let days: Vec<(String, u32)> = days
        .map(|(date, zones)| (date.to_string(), zones[&1].tickets))
        .collect();
    let expected = [("2027-03-27", 2), ("2027-03-28", 4), ("2027-03-29", 6)];
    assert_eq!(days, expected.map(|(date, sold)| (date.to_owned(), sold)));
    assert_eq!(sold.by_minute[MINUTES - 11..], [2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 4]);
}
