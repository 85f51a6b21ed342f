//! Faults of a hall plan, and a drawing that marks each with its number.

use charts::{Cause, Chart, Fault, MarkKind, Point, SketchedRow};
use locale::format::fill;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use web::shop::hall_drawing::{dots, outline};
use web::shop::{Language, Refusal};

use crate::organizer::causes::{Localized, plan_fault, upload_refusal};
use crate::texts::{OrganizerTexts, PageTexts};

/// Larger plans are drawn as lines along their rows.
const DOTS_MAX: usize = 8_000;
/// Chairs from one corner of such a line to the next.
const CORNER_CHAIRS: usize = 8;

/// A fault in the visitor's language. The editor receives it as JSON.
#[derive(Serialize)]
pub struct FaultView {
    #[serde(flatten)]
    fault: Fault,
    /// Its block, row and seat, in words.
    pub place: String,
    pub text: String,
    /// Code of the language of `text`.
    pub language: &'static str,
    /// Whether two seats have the same number. The editor can renumber such a row.
    is_twice: bool,
}

impl FaultView {
    fn new(language: Language, fault: Fault, message: Localized) -> Self {
        Self {
            place: place(language, &fault),
            text: message.text,
            language: message.language,
            is_twice: *fault.cause == Cause::NumberRepeated,
            fault,
        }
    }
}

/// The location of a fault, as painted in the hall.
fn place(language: Language, fault: &Fault) -> String {
    let t = PageTexts::of(language);
    let words = [("", &fault.block), (t.row, &fault.row), (t.seat, &fault.seat)];
    let words = words.into_iter().filter_map(|(word, name)| {
        let name = name.as_ref().filter(|name| !name.is_empty())?;
        Some(format!("{word} {name}").trim().to_owned())
    });
    let words: Vec<String> = words.collect();
    if words.is_empty() {
        OrganizerTexts::of(language).whole_plan.to_owned()
    } else {
        words.join(", ")
    }
}

fn concerns(fault: &Fault, row: &SketchedRow) -> bool {
    let is_it = |named: &Option<String>, name: &str| named.as_ref().is_none_or(|named| named == name);
    fault.block.is_some() && is_it(&fault.block, row.block) && is_it(&fault.row, row.label)
}

/// The API's refusal of a plan.
pub struct Faults {
    pub listed: Vec<FaultView>,
    /// How many more there are, in words.
    pub more: String,
    /// The plan as it was understood, for the editor; empty if it could not be read.
    pub plan: String,
    pub sketch: Option<Sketch>,
}

impl Faults {
    /// `None` if the refusal has another reason than the plan.
    pub fn of(language: Language, refusal: &Refusal) -> Option<Self> {
        if !matches!(refusal.status, 400 | 413 | 422) {
            return None;
        }
        let view = |fault: Fault| {
            let message = plan_fault(language, &fault);
            FaultView::new(language, fault, message)
        };
        let listed = match refusal.faults() {
            Some(faults) => faults.into_iter().map(view).collect(),
            None => vec![FaultView::new(
                language,
                Fault::default(),
                upload_refusal(language, refusal),
            )],
        };
        let more = refusal.count("more_faults").filter(|more| *more > 0);
        let o = OrganizerTexts::of(language);
        let plan = refusal.members.get("plan");
        let chart = plan.and_then(|plan| Chart::deserialize(plan).ok());
        Some(Self {
            more: more.map_or(String::new(), |more| fill(o.more_faults, &[&more.to_string()])),
            plan: plan.map(in_script).unwrap_or_default(),
            sketch: chart.and_then(|chart| Sketch::of(&chart, &listed)),
            listed,
        })
    }

    /// Whether the drawing shows the fault with this number.
    pub fn is_drawn(&self, number: &usize) -> bool {
        let signs = self.sketch.as_ref().map(|sketch| &sketch.signs);
        signs.is_some_and(|signs| signs.iter().any(|sign| sign.number == *number))
    }
}

/// JSON as the content of a script element, which ends at the next `</script`.
fn in_script(value: &Value) -> String {
    value.to_string().replace('<', "\\u003c")
}

/// A drawing of a plan with faults.
pub struct Sketch {
    pub view_box: String,
    pub stage: String,
    /// A dot for each chair, or a line along each row.
    pub chairs: String,
    /// The same for what has a fault.
    pub faulty: String,
    pub signs: Vec<Sign>,
    pub sign_radius: i32,
}

/// The number of a fault at its place.
pub struct Sign {
    pub number: usize,
    pub x: i32,
    pub y: i32,
}

impl Sketch {
    pub fn of(chart: &Chart, faults: &[FaultView]) -> Option<Self> {
        let rows = chart.sketch();
        let stages = chart.marks.iter();
        let stages = stages.filter(|mark| mark.kind == MarkKind::Stage);
        let outlines = stages.clone().flat_map(|stage| &stage.outline).copied();
        let chairs = rows.iter().flat_map(|row| &row.chairs).map(|(at, _)| *at);
        let all: Vec<Point> = outlines.chain(chairs).collect();
        let (left, right) = ends(all.iter().map(|point| point.x))?;
        let (top, bottom) = ends(all.iter().map(|point| point.y))?;
        let sign_radius = ((right - left).max(bottom - top) / 45).max(30);
        let margin = 2 * sign_radius + 40;
        let mut sketch = Self {
            view_box: format!(
                "{} {} {} {}",
                left - margin,
                top - margin,
                right - left + 2 * margin,
                bottom - top + 2 * margin
            ),
            stage: stages.map(|stage| outline(&stage.outline)).collect(),
            chairs: String::new(),
            faulty: String::new(),
            signs: Vec::new(),
            sign_radius,
        };
        let are_dots = all.len() <= DOTS_MAX;
        for row in &rows {
            let points = row.chairs.iter().map(|(at, _)| *at);
            sketch.chairs += &if are_dots { dots(points) } else { line(points.collect()) };
        }
        for (number, view) in (1..).zip(faults) {
            sketch.mark(number, &view.fault, &rows);
        }
        Some(sketch)
    }

    fn mark(&mut self, number: usize, fault: &Fault, rows: &[SketchedRow]) {
        let concerned = rows.iter().filter(|row| concerns(fault, row));
        let chairs = concerned.flat_map(|row| &row.chairs);
        let chairs = chairs.filter(|(_, chair)| match &fault.seat {
            Some(seat) => seat == chair,
            None => true,
        });
        let points: Vec<Point> = chairs.map(|(at, _)| *at).collect();
        if let Some(first) = points.first() {
            // Beside the chair, so that its place stays visible.
            let (x, y) = (first.x - self.sign_radius, first.y - self.sign_radius);
            self.signs.push(Sign { number, x, y });
        }
        self.faulty += &dots(points.into_iter());
    }
}

fn ends(values: impl Iterator<Item = i32> + Clone) -> Option<(i32, i32)> {
    // Points can be far away from each other in a plan with faults.
    let near = values.map(|value| value.clamp(-1_000_000, 1_000_000));
    near.clone().min().zip(near.max())
}

/// A line along a row, with some of its chairs as corners.
fn line(chairs: Vec<Point>) -> String {
    let last = chairs.last().copied();
    let corners = chairs.into_iter().step_by(CORNER_CHAIRS).chain(last);
    outline(&corners.collect::<Vec<_>>()).trim_end_matches('z').to_owned()
}
