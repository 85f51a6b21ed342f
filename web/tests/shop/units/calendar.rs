//! Unit tests of the calendar of events.

use std::collections::BTreeMap;

use jiff::civil::date;
use locale::Language;
use web::for_tests::{Month, Sign, months};

/// A month as text: a line for each week, with a mark behind days with events, and a star before weeks that are near.
fn drawn(month: &Month) -> String {
    let mut text = format!("{}\n", month.name);
    for week in &month.weeks {
        text.push(if week.is_near { '*' } else { ' ' });
        for day in &week.days {
            let day = day.as_ref().map_or(String::new(), |day| {
                let sign = day.event.as_ref().map_or("", |event| match event.sign {
                    Sign::Tickets => "t",
                    Sign::Later => "l",
                    Sign::Gone => "g",
                });
                format!("{}{sign}", day.number)
            });
            text.push_str(&format!("{day:>4}"));
        }
        text = text.trim_end().to_owned() + "\n";
    }
    text
}

#[test]
fn the_first_months_with_events_are_shown() {
    let days = BTreeMap::from([
        (date(2027, 2, 12), Sign::Tickets),
        (date(2027, 2, 14), Sign::Gone),
        (date(2027, 2, 25), Sign::Later),
        (date(2028, 5, 31), Sign::Tickets),
        (date(2028, 6, 1), Sign::Tickets),
    ]);
    let today = date(2027, 2, 10);
    let months = months(Language::EN, today, &days, None);
    let february = "February
    1   2   3   4   5   6   7
*   8   9  10  11 12t  13 14g
*  15  16  17  18  19  20  21
   22  23  24 25l  26  27  28
";
    assert_eq!(drawn(&months[0]), february);
    let may = drawn(&months[1]);
    assert!(may.starts_with("May 2028\n    1   2"), "{may}");
    assert!(may.ends_with("*  29  30 31t\n"), "{may}");
    assert_eq!(months.len(), 2);
    let past = months[0].weeks[1].days[1].as_ref().expect("9 February");
    assert!(past.is_past && past.event.is_none());
}

#[test]
fn days_whose_events_are_not_known_are_left_out() {
    let last = date(2027, 2, 12);
    let days = BTreeMap::from([(last, Sign::Tickets)]);
    let months = months(Language::DE, date(2027, 2, 10), &days, Some(last));
    assert_eq!(months.len(), 1);
    let drawn = drawn(&months[0]);
    assert!(drawn.starts_with("Februar\n") && drawn.ends_with("11 12t\n"), "{drawn}");
}

#[test]
fn no_events_have_no_calendar() {
    let months = months(Language::EN, date(2027, 2, 10), &BTreeMap::new(), None);
    assert!(months.is_empty());
}
