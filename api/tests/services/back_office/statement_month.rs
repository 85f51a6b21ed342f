//! The month of a statement in its time zone.

use back_office::parts::{Month, first_day};
use catalogue::text;

#[test]
fn a_month_follows_the_clocks_of_its_time_zone() {
    let first = first_day("2027-03").expect("a month");
    let month = Month::beginning(first, "Europe/Berlin").expect("it is in range");
    assert_eq!(text::time(month.period.start), "2027-02-28T23:00:00.000Z");
    assert_eq!(text::time(month.period.end), "2027-03-31T22:00:00.000Z");
    for wrong in ["", "2027", "2027-3", "2027-13", "2027-03-01", "1999-12"] {
        assert_eq!(first_day(wrong), None, "{wrong}");
    }
}
