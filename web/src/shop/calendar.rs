//! The calendar beside the events: months with a sign on each day that has an event.
//!
//! A day's sign is that of a seat on the map: a disc for tickets, a dashed ring before the sale, a small ring when they
//! are gone.

use std::collections::BTreeMap;

use jiff::ToSpan;
use jiff::civil::Date;
use locale::format::month;

use super::texts::Language;
use crate::texts::PageTexts;

/// More would be longer than the events beside them.
const MONTHS_MAX: usize = 2;
/// Phones show so many weeks until the month is unfolded.
const NEAR_WEEKS: usize = 2;

/// Availability of a day's events. Of several events the first sign counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    Tickets,
    Later,
    Gone,
}

impl Sign {
    /// The name that the stylesheet knows it by.
    pub fn class(self) -> &'static str {
        match self {
            Self::Tickets => "tickets",
            Self::Later => "later",
            Self::Gone => "gone",
        }
    }

    pub fn text(self, t: &PageTexts) -> &'static str {
        match self {
            Self::Tickets => t.sign_tickets,
            Self::Later => t.sign_later,
            Self::Gone => t.sold_out,
        }
    }
}

pub struct Month {
    /// `February`, with the year if it is not the present one.
    pub name: String,
    pub weeks: Vec<Week>,
}

pub struct Week {
    /// Whether phones show it before the month is unfolded.
    pub is_near: bool,
    /// From Monday; `None` before and after the month.
    pub days: [Option<Day>; 7],
}

#[derive(Clone)]
pub struct Day {
    pub number: i8,
    pub is_past: bool,
    pub event: Option<EventDay>,
}

#[derive(Clone)]
pub struct EventDay {
    pub sign: Sign,
    /// Id of the day's first event in the page.
    pub anchor: String,
}

/// The id of the first event of a day.
pub fn anchor(day: Date) -> String {
    format!("day-{day}")
}

/// The first months with events. Days after `last` are left out, because their events are not known.
pub fn months(language: Language, today: Date, days: &BTreeMap<Date, Sign>, last: Option<Date>) -> Vec<Month> {
    let mut firsts: Vec<Date> = days.keys().map(|day| day.first_of_month()).collect();
    firsts.dedup();
    firsts.truncate(MONTHS_MAX);
    let day = |day: Date| Day {
        number: day.day(),
        is_past: day < today,
        event: days.get(&day).map(|sign| EventDay {
            sign: *sign,
            anchor: anchor(day),
        }),
    };
    let month = |first: Date| {
        let name = month(language, first.month());
        let name = if first.year() == today.year() {
            name.to_owned()
        } else {
            format!("{name} {}", first.year())
        };
        let before = first.weekday().to_monday_zero_offset();
        let mut weeks = Vec::with_capacity(6);
        let mut monday = first.saturating_sub(i32::from(before).days());
        let end = first.last_of_month();
        let end = last.map_or(end, |last| last.min(end));
        let mut near = 0;
        while monday <= end {
            let dates: [Date; 7] = std::array::from_fn(|offset| monday.saturating_add((offset as i32).days()));
            let days = dates.map(|date| (first..=end).contains(&date).then(|| day(date)));
            let has_event = |day: &Option<Day>| day.as_ref().is_some_and(|day| day.event.is_some());
            if near > 0 || days.iter().any(has_event) {
                near += 1;
            }
            weeks.push(Week {
                is_near: (1..=NEAR_WEEKS).contains(&near),
                days,
            });
            monday = monday.saturating_add(7.days());
        }
        Month { name, weeks }
    };
    firsts.into_iter().map(month).collect()
}
