//! The chart of a festival's tickets over time, stacked by product, and the figures beside it.

use std::cmp::Reverse;

use api_types::festival::TierState;
use catalogue::text;
use jiff::Span;
use jiff::civil::Date;
use ledger::Timestamp;
use locale::format::fill;

use super::{Source, Ticket};
use crate::organizer::chart::{Chart, Line, Point, Scale, Shape, shortened};
use crate::organizer::live::words::Times;
use crate::organizer::times::utc_day;
use crate::texts::{FestivalFigureTexts, LiveTexts};

/// Further products share one layer.
const PRODUCTS_MAX: usize = 5;
const NOTES_MAX: usize = 3;
const END_LABEL_CHARS: usize = 14;
const NOTE_LABEL_CHARS: usize = 28;
/// The days of a long sale are combined, so that the page stays small.
const STEPS_MAX: usize = 200;
/// The least vertical distance of two labels, in percent of the plot.
const LABEL_GAP: f64 = 11.0;

const MINUTE_MS: u64 = 60_000;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Range {
    #[default]
    Opening,
    Month,
    Today,
    Hour,
}

impl Range {
    const ALL: [Self; 4] = [Self::Opening, Self::Month, Self::Today, Self::Hour];

    /// The value of the parameter `range`.
    fn name(self) -> &'static str {
        match self {
            Self::Opening => "all",
            Self::Month => "month",
            Self::Today => "today",
            Self::Hour => "hour",
        }
    }

    pub fn named(name: &str) -> Self {
        Self::ALL.into_iter().find(|it| it.name() == name).unwrap_or_default()
    }
}

pub struct History {
    pub title: &'static str,
    /// The value of `range`, its label, and whether it is chosen.
    pub ranges: Vec<(&'static str, &'static str, bool)>,
    /// `None` without sales in the range.
    pub chart: Option<Chart>,
    /// The class of each layer's colour, and its tickets with its name.
    pub legend: Vec<(&'static str, String)>,
    /// Values and their labels.
    pub figures: Vec<(String, String)>,
}

/// The tickets of a product, or of all small ones, in each step of the range.
struct Layer {
    class: &'static str,
    name: String,
    steps: Vec<u64>,
}

/// The horizontal axis.
enum Axis {
    Days {
        first: Date,
        count: usize,
    },
    /// Steps of equal length, the present one last.
    Clock {
        begin: Timestamp,
        step_ms: u64,
        count: usize,
    },
}

impl History {
    pub(super) fn new(source: &Source<'_>, range: Range) -> Self {
        let f = FestivalFigureTexts::of(source.language);
        let paid = source.tickets.iter().filter(|it| !it.is_complimentary());
        let paid: Vec<&Ticket<'_>> = paid.collect();
        let today = source.local(&source.live.at).civil_date();
        let axis = Axis::new(source, range, today);
        let layers = layers(source, &paid, &axis, range);
        let labels = [f.since_opening, f.month, f.today_title, f.last_hour];
        let ranges = Range::ALL.into_iter().zip(labels);
        let legend = layers
            .iter()
            .map(|it| (it.class, format!("{} {}", source.number(it.sum()), it.name)));
        let legend: Vec<_> = legend.collect();
        let title = if paid.len() < source.tickets.len() {
            f.paid_tickets
        } else {
            f.sold_tickets
        };
        let chart = (!layers.is_empty()).then(|| {
            let parts: Vec<&str> = legend.iter().map(|(_, words)| words.as_str()).collect();
            Chart {
                summary: format!("{title}: {}", parts.join("; ")),
                ..chart(source, &paid, &axis, &layers)
            }
        });
        Self {
            title,
            ranges: ranges.map(|(it, label)| (it.name(), label, it == range)).collect(),
            chart,
            legend,
            figures: figures(source, &paid, today),
        }
    }
}

impl Layer {
    fn sum(&self) -> u64 {
        self.steps.iter().sum()
    }
}

/// The number of days from `first` to `day`; `None` for an earlier day.
fn days_between(first: Date, day: Date) -> Option<usize> {
    usize::try_from(day.since(first).ok()?.get_days()).ok()
}

/// Each day with sales, and its tickets by category.
fn sales<'a>(source: &Source<'a>) -> impl Iterator<Item = (Date, &'a [u32])> + use<'a> {
    let days = source.live.days.iter();
    days.filter_map(|day| Some((day.date.parse().ok()?, &day.by_category[..])))
}

impl Axis {
    fn new(source: &Source<'_>, range: Range, today: Date) -> Self {
        let now = text::parse_time(&source.live.at).unwrap_or_default();
        let before = |day: Date, days: i64| day.saturating_sub(Span::new().days(days));
        let days = |first: Date, last: Date| Self::Days {
            first,
            count: days_between(first, last).unwrap_or(0) + 1,
        };
        let clock = |begin_ms: u64, step_ms, count| Self::Clock {
            begin: Timestamp(begin_ms),
            step_ms,
            count,
        };
        let minute = now.0 / MINUTE_MS;
        match range {
            Range::Opening => {
                let first_sale = sales(source).map(|(day, _)| day).min().unwrap_or(today);
                let last_sale = sales(source).map(|(day, _)| day).max().unwrap_or(today);
                let opened = source.local(&source.live.opens_at).civil_date();
                let last_day = source.figures.days.last();
                let last_day = last_day.map_or(today, |it| source.local(&it.starts_at).civil_date());
                // Long times without sales would press the others together.
                days(
                    opened.clamp(before(first_sale, 30), first_sale),
                    today.min(last_day).max(last_sale),
                )
            }
            Range::Month => days(before(today, 29), today),
            Range::Today => {
                let hours = source.tickets.first().map_or(1, |it| it.figures.by_hour.len().max(1));
                let minutes = source.local(&source.live.at).clock_ms() / MINUTE_MS % 60;
                let begin = minute.saturating_sub(minutes + (hours as u64 - 1) * 60);
                clock(begin * MINUTE_MS, 60 * MINUTE_MS, hours)
            }
            Range::Hour => clock(minute.saturating_sub(59) * MINUTE_MS, MINUTE_MS, 60),
        }
    }

    fn count(&self) -> usize {
        match *self {
            Self::Days { count, .. } | Self::Clock { count, .. } => count,
        }
    }

    /// The day or the time at which a step begins.
    fn label(&self, source: &Source<'_>, step: usize) -> String {
        match *self {
            Self::Days { first, .. } => {
                let day = first.saturating_add(Span::new().days(step as i64));
                utc_day(day).short_day_of_month(source.language)
            }
            Self::Clock { begin, step_ms, .. } => times(source).clock(begin.plus_ms(step as u64 * step_ms)),
        }
    }

    /// The step of a day; `None` outside of the range.
    fn step_of(&self, day: Date) -> Option<usize> {
        match *self {
            Self::Days { first, count } => days_between(first, day).filter(|step| *step < count),
            Self::Clock { .. } => None,
        }
    }
}

fn times<'a>(source: &Source<'a>) -> Times<'a> {
    let live = source.live;
    Times::new(source.language, live.time_zone.as_deref(), &live.at)
}

/// The products with sales in the range, from the bottom up.
fn layers(source: &Source<'_>, tickets: &[&Ticket<'_>], axis: &Axis, range: Range) -> Vec<Layer> {
    let layer = |ticket: &&Ticket<'_>| {
        let mut steps = vec![0; axis.count()];
        let recent = match range {
            Range::Today => &ticket.figures.by_hour[..],
            Range::Hour => &ticket.figures.by_minute[..],
            Range::Opening | Range::Month => &[],
        };
        for (step, sold) in steps.iter_mut().zip(recent) {
            *step = u64::from(*sold);
        }
        for (day, by_category) in sales(source) {
            if let Some((step, sold)) = axis.step_of(day).zip(by_category.get(ticket.index)) {
                steps[step] += u64::from(*sold);
            }
        }
        Layer {
            class: ticket.letter,
            name: ticket.name.clone(),
            steps,
        }
    };
    let layers = tickets.iter().map(layer).filter(|it| it.sum() > 0);
    let mut layers: Vec<(usize, Layer)> = layers.enumerate().collect();
    layers.sort_by_key(|(_, layer)| Reverse(layer.sum()));
    let small = layers.split_off(layers.len().min(PRODUCTS_MAX));
    layers.sort_by_key(|(position, _)| *position);
    let rest = (!small.is_empty()).then(|| Layer {
        class: "rest",
        name: FestivalFigureTexts::of(source.language).others.to_owned(),
        steps: (0..axis.count())
            .map(|step| small.iter().map(|(_, it)| it.steps[step]).sum())
            .collect(),
    });
    layers.into_iter().map(|(_, layer)| layer).chain(rest).collect()
}

fn chart(source: &Source<'_>, tickets: &[&Ticket<'_>], axis: &Axis, layers: &[Layer]) -> Chart {
    let (f, count) = (FestivalFigureTexts::of(source.language), axis.count());
    let scale = Scale::new(layers.iter().map(Layer::sum).sum());
    let mut chart = Chart::default();
    chart.rule(100.0, 100.0);
    for value in scale.round_values(3) {
        let at = Point {
            x: 0.0,
            y: scale.y(value),
        };
        chart.rule(at.y, 100.0);
        chart.label("level-value", at, "", &source.number(value));
    }
    // The tickets of the layers so far, before each step and after the last one.
    let mut stack = vec![0; count + 1];
    let mut ends: Vec<f64> = Vec::new();
    for layer in layers {
        let (below, mut sum) = (stack[count], 0);
        for (height, sold) in stack[1..].iter_mut().zip(&layer.steps) {
            sum += sold;
            *height += sum;
        }
        let points = count.min(STEPS_MAX);
        let heights: Vec<u64> = (0..=points).map(|it| stack[it * count / points]).collect();
        // Each area covers the lower part of the next one.
        let (class, path) = (layer.class, scale.area(&heights));
        chart.shapes.insert(0, Shape { class, path });
        let middle = (scale.y(below) + scale.y(stack[count])) / 2.0;
        ends.push(middle.min(ends.last().map_or(96.0, |last| last - LABEL_GAP)));
    }
    let mut above = -LABEL_GAP;
    for (layer, y) in layers.iter().zip(ends).rev() {
        above = y.max(above + LABEL_GAP);
        let name = format!(" {}", shortened(&layer.name, END_LABEL_CHARS));
        chart.label(
            "note after if-wide",
            Point { x: 100.0, y: above },
            &source.number(layer.sum()),
            &name,
        );
    }
    let x = |step: usize| step as f64 * 100.0 / count as f64;
    let below = |step| Point { x: x(step), y: 100.0 };
    chart.label("tick first", below(0), "", &axis.label(source, 0));
    for (quarter, class) in [(1, "tick if-wide"), (2, "tick"), (3, "tick if-wide")] {
        let step = count * quarter / 4;
        if count >= 4 {
            chart.label(class, below(step), "", &axis.label(source, step));
        }
    }
    let today = source.local(&source.live.at).civil_date();
    let end = match axis {
        Axis::Clock { .. } => f.now.to_owned(),
        Axis::Days { .. } if axis.step_of(today).is_some() => f.today_title.to_owned(),
        Axis::Days { .. } => axis.label(source, count - 1),
    };
    chart.label("tick last", below(count), &end, "");
    let mut above = -LABEL_GAP / 2.0;
    for (step, at, words) in notes(source, tickets, axis).into_iter().rev() {
        let from = Point {
            x: x(at),
            y: scale.y(stack[at]),
        };
        above = (from.y - 2.0 * LABEL_GAP).max(above + LABEL_GAP);
        let to = Point { y: above, ..from };
        let class = if from.x < 40.0 {
            "note after if-wide"
        } else {
            "note before if-wide"
        };
        chart.stems.push(Line {
            class: "if-wide",
            from,
            to,
        });
        chart.label(class, to, &words, &format!(", {}", axis.label(source, step)));
    }
    chart
}

/// The latest openings of products and ends of tiers, oldest first. Each has its step, the boundary of steps at which
/// it is drawn, and its words.
fn notes(source: &Source<'_>, tickets: &[&Ticket<'_>], axis: &Axis) -> Vec<(usize, usize, String)> {
    let f = FestivalFigureTexts::of(source.language);
    let step_of = |at: &Option<String>| axis.step_of(source.local(at.as_deref()?).civil_date());
    let mut notes = Vec::new();
    // Of several notes on one day, that of the largest product stays.
    let mut tickets = tickets.to_vec();
    tickets.sort_by_key(|it| Reverse(it.category.counts.sold));
    for ticket in tickets {
        if let Some(step) = step_of(&ticket.figures.opens_at).filter(|step| *step > 0) {
            let name = shortened(&ticket.name, NOTE_LABEL_CHARS);
            notes.push((step, step, fill(f.note_on_sale, &[&name])));
        }
        for tier in ticket.figures.tiers.iter().filter(|it| it.state == TierState::SoldOut) {
            let name = tier
                .name
                .as_ref()
                .map_or_else(|| ticket.name.clone(), |it| format!("{}: {it}", ticket.name));
            let words = fill(f.note_sold_out, &[&shortened(&name, NOTE_LABEL_CHARS)]);
            notes.extend(step_of(&tier.last_sold_at).map(|step| (step, step + 1, words)));
        }
    }
    notes.sort_by_key(|(step, ..)| *step);
    notes.dedup_by_key(|(step, ..)| *step);
    notes.split_off(notes.len().saturating_sub(NOTES_MAX))
}

fn figures(source: &Source<'_>, tickets: &[&Ticket<'_>], today: Date) -> Vec<(String, String)> {
    let (f, live) = (FestivalFigureTexts::of(source.language), source.live);
    let l = LiveTexts::of(source.language);
    let sold = |ago: std::ops::Range<usize>| {
        // The ledger's clock may be ahead of this node's.
        let days = sales(source).filter(|(day, _)| ago.contains(&days_between(*day, today).unwrap_or(0)));
        let own = days.flat_map(|(_, sold)| tickets.iter().filter_map(move |it| sold.get(it.index)));
        own.map(|sold| u64::from(*sold)).sum::<u64>()
    };
    let week = match sold(7..14) {
        0 => f.in_week.to_owned(),
        before => fill(f.in_week_and_before, &[&source.number(before)]),
    };
    let mut figures = vec![
        (source.number(sold(0..1)), f.today.to_owned()),
        (source.number(sold(0..7)), week),
    ];
    if let Some(span) = &live.sold_out {
        figures.push((times(source).span(l.span, span), f.sold_out_at_pace.to_owned()));
    }
    figures
}
