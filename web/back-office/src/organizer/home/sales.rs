//! The sales of the last 30 days: the headline, three figures and the chart.

use api_types::home::{DAYS, DailySales, HomeView};
use jiff::Span;
use locale::format::{LocalTime, decimals, fill, percent};
use web::shop::Language;
use web::shop::format::{number, price};

use super::Link;
use super::dates::Dates;
use super::filter::{Filter, TICKETS};
use crate::organizer::chart::{Chart, Point, Scale, Shape, bar_edges, shortened};
use crate::organizer::closing_page::signed;
use crate::organizer::times::utc_day;
use crate::texts::HomeTexts;

const WIDE_LABEL_CHARS: usize = 28;
const NARROW_LABEL_CHARS: usize = 17;

/// The least vertical distance of two labels, in percent of the plot.
const LABEL_GAP: f64 = 16.0;

pub struct Sales {
    pub scope: &'static str,
    pub period: String,
    /// The sum of all days; empty without sales.
    pub sum: String,
    pub figures: Vec<Figure>,
    /// The other series; empty if there is only one.
    pub(super) views: Vec<Link>,
    pub chart: Option<Chart>,
    /// The values of the chart in words.
    pub days: Vec<String>,
    /// Empty if all events are counted.
    pub not_counted: String,
}

pub struct Figure {
    pub class: &'static str,
    pub value: String,
    pub label: String,
}

/// A series of tickets or of revenue, with its formats.
struct Series<'a> {
    language: Language,
    sales: &'a DailySales,
    /// Its days, today last.
    days: Vec<LocalTime>,
}

impl Sales {
    pub fn new(dates: Dates, home: &HomeView, filter: &Filter, is_limited: bool) -> Self {
        let (language, s) = (dates.language, HomeTexts::of(dates.language));
        let now = LocalTime::new(dates.now, home.time_zone.as_deref().unwrap_or_default());
        let today = now.civil_date();
        let day = |ago: i64| utc_day(today.saturating_sub(Span::new().days(ago)));
        let chosen = home.revenue.iter().find(|it| it.currency == filter.chart);
        let revenue = chosen.or(home.revenue.first());
        let shown = revenue.filter(|_| filter.chart.as_deref() != Some(TICKETS));
        let series = Series {
            language,
            sales: shown.unwrap_or(&home.tickets),
            days: (0..DAYS as i64).rev().map(day).collect(),
        };
        let first_day = series.days[0].day_of_month(language, today.year());
        let mut sales = Self {
            scope: if is_limited { s.your_events } else { s.all_events },
            period: fill(s.until_today, &[&first_day, &now.clock(language)]),
            sum: String::new(),
            figures: Vec::new(),
            views: Vec::new(),
            chart: None,
            days: Vec::new(),
            not_counted: match home.archived_with_sales {
                0 => String::new(),
                count => fill(s.archived_with_sales, &[&number(language, count)]),
            },
        };
        if revenue.is_none() && sum(&home.tickets) == 0 {
            return sales;
        }
        let tickets = number(language, sum(&home.tickets).unsigned_abs());
        let of_tickets = Figure::new("", tickets.clone(), &fill(s.tickets_after, &[&tickets]));
        let of_revenue = |it: &DailySales| {
            let amount = signed(language, sum(it), it.currency.as_deref().unwrap_or_default());
            Figure::new("", amount, s.revenue_after)
        };
        // The headline has the series that the chart shows, and the figures begin with the others.
        let others = home.revenue.iter().filter(|it| it.currency != series.sales.currency);
        sales.figures.extend(shown.map(|_| of_tickets));
        sales.figures.extend(others.map(of_revenue));
        sales.figures.extend(series.change());
        let last = series.sales.days.last().copied().unwrap_or(0);
        sales.figures.push(Figure::new("", series.value(last), s.today));
        sales.sum = series.value_with_unit(sum(series.sales));
        sales.views = views(language, home, filter, series.sales);
        sales.days = series.in_words();
        sales.chart = Some(series.chart(&sales.sum));
        sales
    }
}

impl Figure {
    fn new(class: &'static str, value: String, label: &str) -> Self {
        let label = label.to_owned();
        Self { class, value, label }
    }
}

fn sum(sales: &DailySales) -> i64 {
    sales.days.iter().copied().fold(0, i64::saturating_add)
}

fn views(language: Language, home: &HomeView, filter: &Filter, shown: &DailySales) -> Vec<Link> {
    let s = HomeTexts::of(language);
    let link = |sales: &DailySales| Link {
        path: filter.path_with(&[("chart", sales.currency.as_deref().unwrap_or(TICKETS))]),
        label: match &sales.currency {
            None => s.tickets.to_owned(),
            Some(_) if home.revenue.len() == 1 => s.revenue.to_owned(),
            Some(currency) => currency.clone(),
        },
        is_current: sales.currency == shown.currency,
    };
    if home.revenue.is_empty() {
        Vec::new()
    } else {
        home.revenue.iter().chain([&home.tickets]).map(link).collect()
    }
}

impl Series<'_> {
    fn value(&self, value: i64) -> String {
        match &self.sales.currency {
            Some(currency) => signed(self.language, value, currency),
            None => number(self.language, value.unsigned_abs()),
        }
    }

    fn value_with_unit(&self, value: i64) -> String {
        match &self.sales.currency {
            Some(_) => self.value(value),
            None => fill(HomeTexts::of(self.language).count_of_tickets, &[&self.value(value)]),
        }
    }

    /// A round value of the axis: `€200k`. All multiples of `step` have the same form.
    fn short_value(&self, value: u64, step: u64) -> String {
        let (s, currency) = (HomeTexts::of(self.language), self.sales.currency.as_deref());
        let unit = currency.map_or(1, |it| 10u64.pow(decimals(it)));
        let format = |value| match currency {
            Some(currency) => price(self.language, value, currency),
            None => number(self.language, value),
        };
        let factors = [(1_000_000, s.millions), (1_000, s.thousands)];
        match factors
            .into_iter()
            .find(|(factor, _)| step.is_multiple_of(factor * unit))
        {
            Some((factor, words)) => {
                let digits = number(self.language, value / factor / unit);
                format(value / factor).replacen(&digits, &fill(words, &[&digits]), 1)
            }
            None => format(value),
        }
    }

    /// The comparison with the 30 days before, if they had sales.
    fn change(&self) -> Option<Figure> {
        let s = HomeTexts::of(self.language);
        let before = self.sales.before.filter(|before| *before > 0)? as f64;
        let change = ((sum(self.sales) as f64 - before) * 100.0 / before).round();
        let sign = if change < 0.0 { "−" } else { "+" };
        let value = percent(self.language, (change.abs() * 100.0) as u32);
        let label = match self.sales.currency {
            Some(_) => s.revenue_against_before,
            None => s.tickets_against_before,
        };
        Some(Figure::new("home-change", format!("{sign}{value}"), label))
    }

    fn in_words(&self) -> Vec<String> {
        let days = self.days.iter().zip(&self.sales.days).filter(|(_, value)| **value != 0);
        let days = days.map(|(day, value)| format!("{}: {}", day.day(self.language), self.value_with_unit(*value)));
        days.collect()
    }

    fn chart(&self, sum: &str) -> Chart {
        let (language, s) = (self.language, HomeTexts::of(self.language));
        let height = |value: &i64| u64::try_from(*value).unwrap_or(0);
        let days: Vec<u64> = self.sales.days.iter().map(height).collect();
        let scale = Scale::new(days.iter().copied().max().unwrap_or(0));
        let parts = days.iter().zip(&self.sales.in_phases);
        let in_phases: Vec<_> = parts
            .map(|(all, part)| (all.saturating_sub(height(part)), *all))
            .collect();
        let own: Vec<_> = in_phases.iter().map(|(own, _)| (0, *own)).collect();
        let shapes = [("own", own), ("in-phases", in_phases)].map(|(class, bars)| Shape {
            class,
            path: scale.bars(&bars),
        });
        let mut chart = Chart {
            summary: fill(s.chart_summary, &[sum]),
            shapes: shapes.into(),
            ..Chart::default()
        };
        // The lines continue below the values, which are right of the plot.
        chart.rule(100.0, 200.0);
        let values: Vec<u64> = scale.round_values(2).collect();
        for &value in &values {
            let at = Point {
                x: 100.0,
                y: scale.y(value),
            };
            chart.rule(at.y, 200.0);
            chart.label("value", at, "", &self.short_value(value, values[0]));
        }
        let below = |index| Point {
            x: bar_edges(index, DAYS)[1],
            y: 100.0,
        };
        let mondays = self.days.iter().enumerate().take(DAYS - 3).skip(1);
        let mondays = mondays.filter(|(_, day)| day.civil_date().weekday().to_monday_zero_offset() == 0);
        for (number, (index, day)) in mondays.enumerate() {
            let is_kept = number % 2 == 0 && index < DAYS - 6;
            let class = if !is_kept {
                "tick if-wide"
            } else if index < 4 {
                "tick first"
            } else {
                "tick"
            };
            chart.label(class, below(index), "", &day.short_day_of_month(language));
        }
        chart.label("tick", below(DAYS - 1), s.today_title, "");
        let mut previous_y = -LABEL_GAP;
        for peak in &self.sales.peaks {
            let index = usize::from(peak.day);
            let [left, _, right] = bar_edges(index, DAYS);
            let y = scale.y(days.get(index).copied().unwrap_or(0));
            let y = y.min(100.0 - 2.0 * LABEL_GAP).max(previous_y + LABEL_GAP);
            let (x, [wide, narrow]) = if index < DAYS / 2 {
                (right, ["note after if-wide", "note after if-narrow"])
            } else {
                (left, ["note before if-wide", "note before if-narrow"])
            };
            let name = shortened(&peak.name, WIDE_LABEL_CHARS);
            let phase = peak.phase.as_deref().map(|it| shortened(it, WIDE_LABEL_CHARS));
            let more = phase.as_ref().map_or(String::new(), |it| format!(", {it}"));
            chart.label(wide, Point { x, y }, &name, &more);
            chart.label(
                narrow,
                Point { x, y },
                &shortened(&phase.unwrap_or(name), NARROW_LABEL_CHARS),
                "",
            );
            previous_y = y;
        }
        chart
    }
}
