//! The form for all days of an event.

use api_types::events::Day;
use api_types::problem::FieldCause;
use askama::Template;
use catalogue::text;
use ledger::limits::{DAYS_PER_EVENT_MAX, STANDING_CAPACITY_MAX};
use locale::format::fill;
use web::shop::{Frame, PageResult, Refusal, Visitor, invalid_form, private_html};

use super::rows;
use super::setup::{Products, Setup, Subject};
use crate::organizer::facts::{require, text_of};
use crate::organizer::form_state::FormState;
use crate::organizer::limits::count;
use crate::organizer::times::to_field;
use crate::texts::{AreaSetupTexts, OrganizerTexts};

/// The API's limit.
const NAME_CHARS_MAX: usize = 32;

#[derive(Template)]
#[template(path = "organizer/areas/days.html")]
pub struct DaysPage<'a> {
    frame: Frame,
    o: &'static OrganizerTexts,
    a: &'static AreaSetupTexts,
    setup: &'a Setup,
    input: FormState,
}

/// Names of the fields of one day.
struct Row {
    number: usize,
    name: String,
    starts: String,
    ends: String,
    capacity: String,
}

impl Row {
    fn new(number: usize) -> Self {
        let field = |name: &str| format!("{name}-{number}");
        Self {
            number,
            name: field("day"),
            starts: field("starts"),
            ends: field("ends"),
            capacity: field("capacity"),
        }
    }

    fn show(&self, input: &mut FormState, day: &Day, zone: &str) {
        input.set(&self.name, &day.name);
        input.set(&self.starts, to_field(Some(&day.starts_at), zone));
        input.set(&self.ends, to_field(Some(&day.ends_at), zone));
        input.set(&self.capacity, day.capacity.map_or(String::new(), |it| it.to_string()));
    }
}

impl<'a> DaysPage<'a> {
    pub fn new(visitor: &Visitor, setup: &'a Setup) -> Self {
        let (days, mut input) = (&setup.products.days, FormState::default());
        for (row, day) in (0..).map(Row::new).zip(days) {
            row.show(&mut input, day, &setup.zone);
        }
        rows::write(&mut input, 0..days.len().max(1));
        let a = AreaSetupTexts::of(visitor.language);
        Self {
            frame: visitor.frame(a.days),
            o: OrganizerTexts::of(visitor.language),
            a,
            setup,
            input,
        }
    }

    fn rows(&self) -> Vec<Row> {
        let rows = rows::read(&self.input, DAYS_PER_EVENT_MAX);
        rows.into_iter().map(Row::new).collect()
    }

    fn has_room(&self) -> bool {
        self.rows().len() < DAYS_PER_EVENT_MAX
    }

    fn heading(&self, position: &usize) -> String {
        fill(self.a.day, &[&position.to_string()])
    }

    fn zone_note(&self) -> String {
        let zone = Some(&*self.setup.zone).filter(|it| !it.is_empty());
        fill(self.a.in_zone, &[zone.unwrap_or("UTC")])
    }

    pub async fn submit(mut self, visitor: &Visitor, input: FormState) -> PageResult {
        let (setup, a, stored) = (self.setup, self.a, &self.setup.products.days);
        self.input = input;
        rows::find(&mut self.input, "day-");
        if rows::edit(&mut self.input, stored.len(), DAYS_PER_EVENT_MAX) {
            return Ok(private_html(&self));
        }
        let mut days: Vec<(Row, Day)> = Vec::new();
        for row in self.rows() {
            days.extend(self.read(&row).map(|day| (row, day)));
        }
        days.sort_by_key(|(_, day)| text::parse_time(&day.starts_at));
        let after = self.changed(&days);
        let is_renamed = |(row, day): &&(Row, Day)| stored.get(row.number).is_some_and(|it| it.name != day.name);
        let locate = |subject: Subject<'_>, refusal: &Refusal| match (subject, refusal.cause()) {
            (Subject::Day(at, field), _) => {
                let row = &days.get(at)?.0;
                let field = match field {
                    "starts_at" => &row.starts,
                    "ends_at" => &row.ends,
                    "capacity" => &row.capacity,
                    _ => &row.name,
                };
                Some((field.clone(), None))
            }
            (Subject::Area(area, _), Some(FieldCause::DaysSold)) => {
                let mut renamed = days.iter().filter(is_renamed);
                let (row, _) = renamed.find(|(_, day)| area.days.contains(&day.name))?;
                Some((row.name.clone(), Some(a.day_sold)))
            }
            (_, Some(FieldCause::CapacityMissing { area })) => {
                let area = after.areas.iter().find(|it| it.name == area)?;
                let (row, _) = days.iter().find(|(_, day)| area.days.contains(&day.name))?;
                Some((row.capacity.clone(), None))
            }
            _ => None,
        };
        let saved = setup.save(visitor, &after, &mut self.input, locate).await?;
        Ok(saved.unwrap_or_else(|| invalid_form(&self)))
    }

    /// `None` for an empty row.
    fn read(&mut self, row: &Row) -> Option<Day> {
        let (o, setup, input) = (self.o, self.setup, &mut self.input);
        if !input.has_any(&[&row.name, &row.starts, &row.ends, &row.capacity]) {
            return None;
        }
        require(o, input, &[&row.name, &row.starts, &row.ends]);
        text_of(o, input, &row.name, NAME_CHARS_MAX);
        let stored = setup.products.days.get(row.number);
        let starts_at = setup.read_time(o, input, &row.starts, stored.map(|it| &*it.starts_at));
        let ends_at = setup.read_time(o, input, &row.ends, stored.map(|it| &*it.ends_at));
        let capacity = count(o, input, &row.capacity, STANDING_CAPACITY_MAX.into());
        Some(Day {
            name: input.text(&row.name).to_owned(),
            starts_at: starts_at.unwrap_or_default(),
            ends_at: ends_at.unwrap_or_default(),
            capacity: capacity.and_then(|it| it.try_into().ok()),
        })
    }

    /// The event with these days. Areas follow a day that is renamed, and extras for all days get the added ones. A
    /// removed day that an area still includes returns to the form.
    fn changed(&mut self, days: &[(Row, Day)]) -> Products {
        let (stored, mut after) = (&self.setup.products.days, self.setup.products.clone());
        after.days = days.iter().map(|(_, day)| day.clone()).collect();
        // The rows of a form that is sent twice are no longer those of the stored days.
        if after.days == *stored {
            return after;
        }
        let mut shown = rows::read(&self.input, DAYS_PER_EVENT_MAX);
        for area in &mut after.areas {
            let has_all_days = !stored.is_empty() && stored.iter().all(|day| area.days.contains(&day.name));
            for name in &mut area.days {
                let Some(number) = stored.iter().position(|it| it.name == *name) else {
                    continue;
                };
                let same_row = days.iter().find(|(row, _)| row.number == number);
                match same_row.or_else(|| days.iter().find(|(_, day)| day.name == *name)) {
                    Some((_, day)) => name.clone_from(&day.name),
                    None => {
                        let (row, day) = (Row::new(number), &stored[number]);
                        row.show(&mut self.input, day, &self.setup.zone);
                        self.input.refuse(&row.name, fill(self.a.day_in_use, &[&area.name]));
                        shown.push(number);
                    }
                }
            }
            if area.is_extra() && has_all_days {
                area.days = days.iter().map(|(_, day)| day.name.clone()).collect();
            }
        }
        shown.sort_unstable();
        shown.dedup();
        rows::write(&mut self.input, shown);
        after
    }
}
