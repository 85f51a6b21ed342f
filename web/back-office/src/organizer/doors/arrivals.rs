//! Arrivals by day, by door and by quarter of an hour.

use std::collections::BTreeMap;

use api_types::gate::{Attendance, DayAttendance, DoorCount};
use catalogue::text;
use ledger::Timestamp;
use locale::format::{LocalTime, fill, number};
use web::shop::Language;

use crate::texts::DoorTexts;

const QUARTER_MS: u64 = 15 * 60_000;
const QUARTERS_MAX: usize = 8;

pub struct Arrivals {
    pub summary: String,
    /// Each door's name, with its entries, exits and conflicts.
    pub doors: Vec<(String, [String; 3])>,
    /// Each day's name, with its tickets, those that were scanned, and the people inside.
    pub days: Vec<(String, [String; 3])>,
    pub has_clashes: bool,
    /// The latest ones with arrivals, oldest first.
    pub quarters: Vec<Quarter>,
}

pub struct Quarter {
    pub clock: String,
    pub people: String,
    /// Of the busiest quarter.
    pub percent: u64,
}

impl Arrivals {
    pub fn new(language: Language, zone: Option<&str>, attendance: &Attendance) -> Self {
        let door = |door: &DoorCount| {
            let counts = [door.entered, door.left, door.clashes];
            (door.name.clone(), counts.map(|count| number(language, count.into())))
        };
        let day = |day: &DayAttendance| {
            let counts = [day.tickets, day.tickets - day.missing, day.people_in.into()];
            (day.name.clone(), counts.map(|count| number(language, count)))
        };
        Self {
            days: attendance.days.iter().map(day).collect(),
            summary: summary(language, attendance),
            doors: attendance.doors.iter().map(door).collect(),
            has_clashes: attendance.doors.iter().any(|door| door.clashes > 0),
            quarters: quarters(language, zone.unwrap_or_default(), attendance),
        }
    }
}

pub fn summary(language: Language, attendance: &Attendance) -> String {
    let counts = [attendance.people_in.into(), attendance.missing];
    let [people, missing] = counts.map(|count| number(language, count));
    fill(DoorTexts::of(language).came, &[&people, &missing])
}

fn quarters(language: Language, zone: &str, attendance: &Attendance) -> Vec<Quarter> {
    let mut sums: BTreeMap<u64, u64> = BTreeMap::new();
    for minute in attendance.arrivals.iter().filter(|it| it.people > 0) {
        let at = text::parse_time(&minute.at).unwrap_or_default();
        *sums.entry(at.0 / QUARTER_MS).or_default() += u64::from(minute.people);
    }
    let most = sums.values().copied().max().unwrap_or(1);
    let latest = sums.iter().skip(sums.len().saturating_sub(QUARTERS_MAX));
    let latest = latest.map(|(quarter, people)| Quarter {
        clock: LocalTime::new(Timestamp(quarter * QUARTER_MS), zone).clock(language),
        people: number(language, *people),
        percent: (people * 100).div_ceil(most),
    });
    latest.collect()
}
