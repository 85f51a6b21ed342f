//! Charts that the server draws as SVG.
//!
//! All coordinates are percentages of the plot, from its top left corner. The style sheet gives the plot its size. Only
//! the shapes are stretched, so labels keep their size on every screen.

use std::fmt::Write;

use askama::Template;

/// The part of its slot that a bar fills.
const BAR_WIDTH: f64 = 0.8;

#[derive(Default, Template)]
#[template(path = "organizer/chart.html")]
pub struct Chart {
    /// The text alternative.
    pub summary: String,
    /// Drawn below the shapes.
    pub grid: Vec<Line>,
    pub shapes: Vec<Shape>,
    /// Each leads from a dot at its start to a label.
    pub stems: Vec<Line>,
    pub labels: Vec<Label>,
}

pub struct Line {
    pub class: &'static str,
    pub from: Point,
    pub to: Point,
}

#[derive(Clone, Copy)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

pub struct Shape {
    pub class: &'static str,
    pub path: String,
}

pub struct Label {
    pub class: &'static str,
    pub at: Point,
    /// The bold beginning; can be empty.
    pub strong: String,
    pub text: String,
}

/// The vertical axis, from 0 to the highest value.
#[derive(Clone, Copy)]
pub struct Scale(u64);

impl Scale {
    pub fn new(highest: u64) -> Self {
        Self(highest.max(1))
    }

    pub fn y(self, value: u64) -> f64 {
        100.0 - value.min(self.0) as f64 * 100.0 / self.0 as f64
    }

    /// Up to `count` round values above 0, at equal distances.
    pub fn round_values(self, count: u64) -> impl Iterator<Item = u64> {
        let powers = (0..19).map(|exponent| 10u64.pow(exponent));
        let mut steps = powers.flat_map(|it| [it, 2 * it, it * 5 / 2, 5 * it]);
        let step = steps.find(|step| self.0 / step <= count).unwrap_or(self.0);
        (1..=self.0 / step).map(move |number| number * step)
    }

    /// A bar in each of equal slots. Each pair has the values of a bar's lower and upper end.
    pub fn bars(self, bars: &[(u64, u64)]) -> String {
        let slot = 100.0 / bars.len().max(1) as f64;
        let mut path = String::new();
        for (index, &(low, high)) in bars.iter().enumerate().filter(|(_, it)| it.1 > it.0) {
            let (x, width) = (index as f64 * slot, slot * BAR_WIDTH);
            // A small value stays visible.
            let (bottom, top) = (self.y(low), self.y(high).min(self.y(low) - 1.0));
            let _ = write!(path, "M{x:.1} {bottom:.1}V{top:.1}h{width:.1}V{bottom:.1}z");
        }
        path
    }

    /// The area below a line through values at equal distances, from the left edge to the right one.
    pub fn area(self, values: &[u64]) -> String {
        let step = 100.0 / values.len().saturating_sub(1).max(1) as f64;
        let mut path = "M0 100".to_owned();
        for (index, value) in values.iter().enumerate() {
            let _ = write!(path, "L{:.2} {:.1}", index as f64 * step, self.y(*value));
        }
        path + "V100z"
    }
}

/// The left edge, the middle and the right edge of a bar of [`Scale::bars`].
pub fn bar_edges(index: usize, count: usize) -> [f64; 3] {
    let slot = 100.0 / count.max(1) as f64;
    [0.0, BAR_WIDTH / 2.0, BAR_WIDTH].map(|part| (index as f64 + part) * slot)
}

impl Chart {
    /// Adds a horizontal line that ends at `end`. The line of the value 0 is darker.
    pub fn rule(&mut self, y: f64, end: f64) {
        self.grid.push(Line {
            class: if y < 100.0 { "level" } else { "base" },
            from: Point { x: 0.0, y },
            to: Point { x: end, y },
        });
    }

    pub fn label(&mut self, class: &'static str, at: Point, strong: &str, text: &str) {
        self.labels.push(Label {
            class,
            at,
            strong: strong.to_owned(),
            text: text.to_owned(),
        });
    }
}

impl Point {
    /// This position as two attributes with the given names.
    fn attributes(self, x: &str, y: &str) -> String {
        format!(r#"{x}="{:.1}%" {y}="{:.1}%""#, self.x, self.y)
    }
}

/// A name that fits into a label.
pub fn shortened(name: &str, chars_max: usize) -> String {
    if name.chars().count() > chars_max {
        format!("{}…", String::from_iter(name.chars().take(chars_max - 1)).trim_end())
    } else {
        name.to_owned()
    }
}
