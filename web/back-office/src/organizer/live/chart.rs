//! The drawing of the sales since the opening of an event or a phase, with the span in which it will sell out.
//!
//! Positions are percentages of the drawing, from its top left corner. The paths are stretched to its size, and the
//! labels are not.

use std::fmt::Write;

use api_types::live::{SoldInSteps, SpanView};
use ledger::Timestamp;
use locale::format::fill;
use web::shop::format::number;

use super::words::{Times, parse};
use crate::texts::{LiveTexts, OrganizerTexts};

const MINUTE_MS: u64 = 60_000;
const DAY_MINUTES: u64 = 24 * 60;

/// The time axis has this many parts, each with one of these lengths in minutes, or else with whole days.
const PARTS: u64 = 4;
const PART_MINUTES: [u64; 8] = [5, 10, 15, 30, 60, 120, 180, 360];

pub struct Sales<'a> {
    pub steps: &'a SoldInSteps,
    pub sold: u64,
    /// The tickets at the top line.
    pub limit: u64,
    pub limit_label: String,
    /// Whether the line ends with the last sale, and not now.
    pub has_ended: bool,
    pub sold_out: Option<&'a SpanView>,
}

pub struct Chart {
    /// The label of the top line.
    pub limit: String,
    /// The span in which it sells out; empty without an estimate.
    pub span: String,
    /// The text alternative.
    pub description: String,
    pub line: String,
    pub area: String,
    /// From the end of the line to the span, and to its middle.
    pub cone: String,
    pub ahead: String,
    /// The end of the line; `None` before the opening.
    pub end: Option<End>,
    /// The position and the label of each horizontal line.
    pub levels: Vec<(String, String)>,
    /// The position and the label of each time.
    pub times: Vec<(u64, String)>,
}

pub struct End {
    pub x: String,
    pub y: String,
    pub label: String,
    /// The classes of the label, which say on which sides of the point it has room.
    pub side: String,
}

impl Chart {
    pub fn of(times: &Times<'_>, sales: Sales<'_>) -> Self {
        let (language, l) = (times.language, LiveTexts::of(times.language));
        let (steps, sold, limit) = (sales.steps, sales.sold, sales.limit);
        let from = parse(&steps.from);
        let minutes = |at: Timestamp| at.since_ms(from).div_ceil(MINUTE_MS);
        let mut past = steps.step_minutes * steps.tickets.len() as u64;
        if !sales.has_ended {
            past = past.min(minutes(times.now));
        }
        let span = sales.sold_out.map(|it| [parse(&it.from), parse(&it.to)]);
        // What is far ahead would press the past together.
        let part = part_minutes(span.map_or(past, |[_, to]| minutes(to).min(3 * past)));
        let x = |minute: u64| 100.0 * minute as f64 / (part * PARTS) as f64;
        let y = |tickets: u64| 100.0 - 100.0 * tickets as f64 / limit.max(1) as f64;
        // Imported tickets have no time of sale.
        let mut sum = sold.saturating_sub(steps.tickets.iter().copied().map(u64::from).sum());
        let mut line = format!("M0 {:.1}", y(sum));
        let mut end_x = x(past);
        if !sales.has_ended {
            // The present minute is not over, and would look like a slower sale.
            end_x = end_x.min(x(times.now.since_ms(from)) / MINUTE_MS as f64);
        }
        for (step, tickets) in (1..).zip(&steps.tickets) {
            sum += u64::from(*tickets);
            let step_x = x(step * steps.step_minutes).min(end_x);
            let _ = write!(line, "L{step_x:.1} {:.1}", y(sum));
        }
        let end_y = y(sum);
        let (cone, ahead) = span.map_or_else(Default::default, |span| {
            let [early, late] = span.map(|at| x(minutes(at)));
            let start = format!("M{end_x:.1} {end_y:.1}");
            (
                format!("{start}L{early:.1} 0H{late:.1}z"),
                format!("{start}L{:.1} 0", f64::midpoint(early, late)),
            )
        });
        let [sold_text, limit_text] = [sold, limit].map(|it| number(language, it));
        let level = level_step(limit);
        // The label of a line is above it, and needs room below the top line.
        let levels = (1..).map(|it| it * level).take_while(|it| y(*it) > 12.0);
        let time = |at: u64| {
            let time = from.plus_ms(at * part * MINUTE_MS);
            let label = if part < DAY_MINUTES {
                times.clock(time)
            } else {
                times.date(time)
            };
            (100 * at / PARTS, label)
        };
        Self {
            limit: sales.limit_label,
            span: sales.sold_out.map_or_default(|it| times.span(l.span, it)),
            description: fill(l.chart, &[&sold_text, &limit_text]),
            area: format!("{line}V100H0z"),
            line,
            cone,
            ahead,
            end: (!steps.tickets.is_empty()).then(|| End {
                x: format!("{end_x:.1}"),
                y: format!("{end_y:.1}"),
                label: fill(OrganizerTexts::of(language).sold, &[&sold_text]),
                side: format!(
                    "{} {}",
                    if end_x > 55.0 { "before" } else { "after" },
                    if end_y > 80.0 { "above" } else { "below" }
                ),
            }),
            levels: levels
                .map(|it| (format!("{:.1}", y(it)), number(language, it)))
                .collect(),
            times: (0..=PARTS).map(time).collect(),
        }
    }
}

/// The shortest length of a part with which the axis covers `minutes`.
fn part_minutes(minutes: u64) -> u64 {
    let least = minutes.div_ceil(PARTS);
    let fitting = PART_MINUTES.into_iter().find(|it| *it >= least);
    fitting.unwrap_or(least.next_multiple_of(DAY_MINUTES))
}

/// The distance of at most two horizontal lines below `limit`: 1, 2 or 5 times a power of ten.
fn level_step(limit: u64) -> u64 {
    let least = limit.div_ceil(3).max(1);
    let power = 10u64.pow(least.ilog10());
    let mut steps = [1, 2, 5].into_iter().map(|it| it * power);
    steps.find(|it| *it >= least).unwrap_or(10 * power)
}
