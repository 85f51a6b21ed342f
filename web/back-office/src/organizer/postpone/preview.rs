//! The preview of a postponement in words: the distance, the table of times, and the emails.

use api_types::events::{EventTime, EventView, Postponement, SaleState, TimeKind};
use catalogue::text;
use jiff::civil::Date;
use ledger::Timestamp;
use locale::format::{LocalTime, fill, month, number, weekdays_short};
use web::shop::{Language, Visitor};

use crate::texts::PostponeTexts;

/// A longer festival shows only its first and its last day.
const TILES_MAX: usize = 4;

pub struct Preview {
    pub heading: String,
    /// The dates before and afterwards.
    pub calendars: [Calendar; 2],
    pub distance: String,
    pub changes_weekdays: bool,
    pub groups: Vec<(&'static str, Vec<Row>)>,
    /// The values of the hidden fields `time`.
    pub shown_times: Vec<String>,
    pub has_conflict: bool,
    pub notified: String,
    /// The number of people in each group of recipients, and its description.
    pub recipients: Vec<(String, String)>,
    /// A sentence about orders without an email address; empty if there are none.
    pub without_email: String,
    pub subject: String,
    pub tickets: String,
    pub keeps_selling: bool,
    pub confirm: String,
}

pub struct Calendar {
    pub month: String,
    /// The weekday and the number of each date.
    pub tiles: Vec<(String, i8)>,
    /// The start of the event, or its first and last date.
    pub dates: String,
}

pub struct Row {
    pub label: String,
    pub now: String,
    /// The time if it moves, or the reason why it cannot.
    pub afterwards: String,
    /// The name of its checkbox; empty unless it is optional.
    pub field: String,
    pub moves: bool,
    pub conflicts: bool,
}

struct Words<'a> {
    language: Language,
    p: &'static PostponeTexts,
    zone: &'a str,
    now: Timestamp,
    /// Dates of this year are written without it.
    year: i16,
}

impl Preview {
    pub fn new(visitor: &Visitor, event: &EventView, starts: [Timestamp; 2], answer: &Postponement) -> Self {
        let (language, p) = (visitor.language, PostponeTexts::of(visitor.language));
        let zone = event.about.time_zone.as_deref().unwrap_or_default();
        let [from, to] = starts.map(|at| LocalTime::new(at, zone).civil_date());
        let (now, year) = (visitor.shop.now(), from.year());
        let words = Words {
            language,
            p,
            zone,
            now,
            year,
        };
        let days = to.duration_since(from).as_hours() / 24;
        let (heading, distance) = words.distance(days);
        let times = &answer.times;
        let of_kind = |kind| times.iter().filter(move |it| it.kind == kind);
        let dates = if event.days.is_empty() {
            TimeKind::Starts
        } else {
            TimeKind::DayStarts
        };
        let before = of_kind(dates).map(|it| words.local(&it.at)).collect();
        let after = of_kind(dates).map(|it| words.local(result(it))).collect();
        let calendars = [
            words.calendar(fill(p.from_month, &[&month(language, from.month())]), before),
            words.calendar(fill(p.to_month, &[&month(language, to.month())]), after),
        ];
        let people = answer.notified.unwrap_or_default();
        let count = |count: u32| number(language, count.into());
        let total = count(people.holders + people.bank_transfers + people.reservations);
        let recipients = [
            (people.holders, p.holders),
            (people.bank_transfers, p.by_transfer),
            (people.reservations, p.reserving),
        ];
        let recipients = recipients.into_iter().filter(|(people, _)| *people > 0);
        let is_ahead = |it: &EventTime| text::parse_time(result(it)) > Some(now);
        Self {
            heading,
            calendars,
            distance,
            changes_weekdays: days % 7 != 0,
            groups: words.groups(times),
            shown_times: times.iter().map(shown_time).collect(),
            has_conflict: times.iter().any(|it| it.conflicts),
            notified: fill(p.notified, &[&total]),
            recipients: recipients
                .map(|(people, text)| (count(people), fill(text, &[&people.to_string()])))
                .collect(),
            without_email: match people.orders_without_email {
                0 => String::new(),
                orders => fill(p.without_email, &[&count(orders)]),
            },
            subject: fill(p.email_subject, &[&event.name]),
            tickets: fill(p.stay_valid, &[&number(language, event.counts.sold)]),
            keeps_selling: event.sale() == SaleState::Open && of_kind(TimeKind::SaleEnds).all(is_ahead),
            confirm: fill(p.confirm, &[&total]),
        }
    }
}

impl Words<'_> {
    fn local(&self, at: &str) -> LocalTime {
        LocalTime::new(text::parse_time(at).unwrap_or_default(), self.zone)
    }

    /// The heading of the page, and the text on the arrow.
    fn distance(&self, days: i64) -> (String, String) {
        let p = self.p;
        let [count, weeks] = [days, days / 7].map(|it| it.unsigned_abs().to_string());
        let (by_weeks, by_days, distance) = match days {
            0 => return (p.same_day.to_owned(), p.other_time.to_owned()),
            1.. => (p.later_by_weeks, p.later_by_days, p.days_later),
            _ => (p.earlier_by_weeks, p.earlier_by_days, p.days_earlier),
        };
        let distance = fill(distance, &[&count]);
        match days % 7 {
            0 => (fill(by_weeks, &[&weeks]), fill(p.same_weekdays, &[&distance])),
            _ => (fill(by_days, &[&count]), distance),
        }
    }

    fn calendar(&self, month: String, mut days: Vec<LocalTime>) -> Calendar {
        let language = self.language;
        let dates = match &days[..] {
            [first, .., last] => format!("{} – {}", first.day(language), last.date(language)),
            [only] => only.date_and_clock(language),
            [] => String::new(),
        };
        if days.len() > TILES_MAX {
            days.drain(1..days.len() - 1);
        }
        let weekdays = weekdays_short(language);
        let tile = |date: Date| {
            let weekday = usize::from(date.weekday().to_monday_zero_offset().unsigned_abs());
            (weekdays[weekday].clone(), date.day())
        };
        let tiles = days.iter().map(LocalTime::civil_date).map(tile).collect();
        Calendar { month, tiles, dates }
    }

    /// The table's groups that have rows. A day is one row, and replaces the event's own start and end.
    fn groups(&self, times: &[EventTime]) -> Vec<(&'static str, Vec<Row>)> {
        let p = self.p;
        let mut groups = [p.days_and_doors, p.sale_periods, p.deadlines].map(|it| (it, Vec::<Row>::new()));
        let is_of_day = |time: &EventTime| {
            let is_day = |it: &&EventTime| matches!(it.kind, TimeKind::DayStarts | TimeKind::DayEnds);
            times.iter().filter(is_day).any(|it| it.at == time.at)
        };
        for time in times {
            let (group, label) = self.label(time);
            let rows = &mut groups[group].1;
            match (time.kind, rows.last_mut()) {
                (TimeKind::Starts | TimeKind::Ends, _) if is_of_day(time) => {}
                (TimeKind::DayEnds, Some(day)) => {
                    let clock = |at: &str| self.local(at).clock(self.language);
                    day.now = fill(p.period, &[&day.now, &clock(&time.at)]);
                    day.afterwards = fill(p.period, &[&day.afterwards, &clock(result(time))]);
                    day.conflicts |= time.conflicts;
                }
                _ => rows.push(self.row(label, time)),
            }
        }
        groups.into_iter().filter(|it| !it.1.is_empty()).collect()
    }

    fn row(&self, label: String, time: &EventTime) -> Row {
        let shown = |at: &str| self.local(at).short(self.language, self.year);
        let earliest = |at: &str| match time.orders {
            0 | 1 => shown(at),
            _ => fill(self.p.earliest, &[&shown(at)]),
        };
        let afterwards = match &time.moved_at {
            // Shortened deadlines all end with the event.
            Some(at) if !time.optional => shown(at),
            Some(at) => earliest(at),
            None if text::parse_time(&time.at) <= Some(self.now) => self.p.has_passed.to_owned(),
            None => self.p.stays.to_owned(),
        };
        Row {
            label,
            now: earliest(&time.at),
            afterwards,
            field: if time.optional {
                format!("move-{}", time.id)
            } else {
                String::new()
            },
            moves: time.moves,
            conflicts: time.conflicts,
        }
    }

    /// The index of a time's group, and its label.
    fn label(&self, time: &EventTime) -> (usize, String) {
        let (p, orders) = (self.p, number(self.language, time.orders.into()));
        let named = |pattern| fill(pattern, &[&time.name]);
        match time.kind {
            TimeKind::Starts => (0, p.starts.to_owned()),
            TimeKind::Ends => (0, p.ends.to_owned()),
            TimeKind::DayStarts | TimeKind::DayEnds => (0, time.name.clone()),
            TimeKind::DoorsOpen => (0, p.doors_open.to_owned()),
            TimeKind::DoorOpens => (0, named(p.door_opens)),
            TimeKind::DoorCloses => (0, named(p.door_closes)),
            TimeKind::SaleOpens => (1, p.sale_opens.to_owned()),
            TimeKind::SaleEnds => (1, p.sale_ends.to_owned()),
            TimeKind::AreaOpens => (1, named(p.area_opens)),
            TimeKind::TierEnds => (1, named(p.tier_ends)),
            TimeKind::AreaEnds => (1, named(p.area_ends)),
            TimeKind::BlockRelease => (1, named(p.block_release)),
            TimeKind::VoucherOpens => (1, named(p.voucher_opens)),
            TimeKind::VoucherEnds => (1, named(p.voucher_ends)),
            TimeKind::BallotCloses => (1, named(p.ballot_closes)),
            TimeKind::PhaseOpens => (1, named(p.phase_opens)),
            TimeKind::PhaseEnds => (1, named(p.phase_ends)),
            TimeKind::BankTransferEnds => (2, p.bank_transfer_ends.to_owned()),
            TimeKind::BankTransfersDue => (2, fill(p.bank_transfers_due, &[&orders])),
            TimeKind::ReservationsDue => (2, fill(p.reservations_due, &[&orders])),
            TimeKind::TransfersEnd => (2, p.transfers_end.to_owned()),
            TimeKind::ReturnsEnd => (2, p.returns_end.to_owned()),
            TimeKind::EarlierReturnsEnd => (2, p.earlier_returns_end.to_owned()),
        }
    }
}

/// The time after the postponement.
fn result(time: &EventTime) -> &str {
    let moved = time.moved_at.as_deref().filter(|_| time.moves);
    moved.unwrap_or(&time.at)
}

fn shown_time(time: &EventTime) -> String {
    match time.moved_at.as_ref().filter(|_| time.optional) {
        Some(moved) => format!("{} {} {moved}", time.id, time.at),
        None => format!("{} {}", time.id, result(time)),
    }
}
