//! Two small drawings: the tickets sold so far, with the span in which the last one will probably be sold, and tickets a minute.
//!
//! A unit is a minute to the right and a ticket upwards. The pictures are stretched to the width of the page, so their labels
//! are texts around them.

use std::fmt::Write;

/// A curve over few minutes would jump.
const PAST_MIN: usize = 10;

/// The sold tickets over time.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Curve {
    pub width: u64,
    pub height: u64,
    pub line: String,
    /// The line with what is below it.
    pub area: String,
    /// From now to the span in which the last ticket will be sold; empty if that is not known.
    pub ahead: String,
    /// The present end of the line.
    pub now: String,
    /// Minutes before now at which the drawing begins, and after now at which it ends.
    pub past: u64,
    pub future: u64,
}

impl Curve {
    /// `by_minute` ends with the present minute. `sold_out` are the minutes from now between which the last ticket will be sold.
    pub fn new(places: u64, sold: u64, by_minute: &[u32], sold_out: Option<(u64, u64)>) -> Self {
        let recent: u64 = by_minute.iter().copied().map(u64::from).sum();
        let first = match sold > recent {
            true => 0,
            false => by_minute.iter().position(|sold| *sold > 0).unwrap_or(0),
        };
        let first = first.min(by_minute.len().saturating_sub(PAST_MIN));
        let shown = &by_minute[first..];
        let past = shown.len() as u64;
        let height = places.max(1);
        let y = |sold: u64| height - sold.min(height);
        let mut sum = sold.saturating_sub(recent);
        let mut line = format!("M0 {}", y(sum));
        for (minute, sold) in (1..).zip(shown) {
            sum += u64::from(*sold);
            let _ = write!(line, "L{minute} {}", y(sum));
        }
        // What is far ahead would press the past together.
        let future = sold_out.map_or(0, |(_, to)| to.min(2 * past));
        let ahead = sold_out.map_or(String::new(), |(from, to)| {
            format!("M{past} {}L{} 0L{} 0z", y(sum), past + from, past + to)
        });
        Self {
            width: past + future,
            height,
            area: format!("{line}V{height}H0z"),
            line,
            ahead,
            now: format!("M{past} {}h0", y(sum)),
            past,
            future,
        }
    }
}

/// A bar for each minute.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Bars {
    pub width: usize,
    pub height: u32,
    pub path: String,
    /// Tickets in the last full minute.
    pub last: u32,
    pub most: u32,
}

impl Bars {
    pub fn new(by_minute: &[u32]) -> Self {
        let most = by_minute.iter().copied().max().unwrap_or(0);
        let height = most.max(1);
        let mut path = String::new();
        for (minute, sold) in by_minute.iter().enumerate().filter(|(_, sold)| **sold > 0) {
            let _ = write!(path, "M{minute} {height}v-{sold}h.8v{sold}z");
        }
        Self {
            width: by_minute.len(),
            height,
            path,
            last: by_minute.iter().rev().nth(1).copied().unwrap_or(0),
            most,
        }
    }
}
