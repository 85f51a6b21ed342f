//! Seat labels as they are signposted in the hall.

use std::collections::BTreeSet;
use std::sync::Arc;

use api_types::halls::PlaceView;
use api_types::problem::Problem;
use catalogue::{EventRecord, seat_ids};
use charts::{Chair, Feature, GridRow, Hall, Point, Section};
use ledger::events::Layout;
use ledger::{Money, SeatNo, SectionNo};

use crate::SaleContext;
use crate::caches::halls::LoadedHall;

/// A section's block and category in the hall plan.
#[derive(Default)]
pub struct InHall {
    pub block: Option<String>,
    pub category: Option<String>,
    pub category_name: Option<String>,
}

/// The places of an event: those of its hall, or the rows and numbers of rectangular sections.
pub struct Places<'a> {
    record: &'a EventRecord,
    hall: Option<Arc<LoadedHall>>,
    restores: Vec<catalogue::Restore>,
}

impl<'a> Places<'a> {
    /// # Errors
    /// `NOT_READY` until this node has loaded the event's hall plan.
    pub fn of(context: &SaleContext, record: &'a EventRecord) -> Result<Self, Problem> {
        Ok(Self {
            record,
            hall: context.hall_of(record)?,
            restores: context.backend.restores(),
        })
    }

    /// They determine the series of the event's document numbers.
    pub fn restores(&self) -> &[catalogue::Restore] {
        &self.restores
    }

    pub fn record(&self) -> &'a EventRecord {
        self.record
    }

    pub fn seat(&self, section: SectionNo, seat: SeatNo) -> PlaceView {
        let layout = self.record.plan.section(section).map(|plan| &plan.layout);
        let seats_per_row = match layout {
            Some(Layout::Seated(grid)) => grid.seats_per_row,
            _ => 1,
        };
        let (row, number) = seat_ids::row_and_number(seats_per_row, seat);
        let chair = self.section(section).and_then(|known| known.chair(row - 1, number - 1));
        match chair {
            Some((row, chair)) => self.painted(section, row, chair),
            None => {
                let is_accessible = matches!(layout, Some(Layout::Seated(grid)) if grid.accessible.contains(&seat));
                PlaceView {
                    block: self.record.section_name(section).to_owned(),
                    row_label: row.to_string(),
                    seat_label: number.to_string(),
                    entrance: None,
                    features: is_accessible
                        .then_some(Feature::Wheelchair.name().into())
                        .into_iter()
                        .collect(),
                }
            }
        }
    }

    /// The seats with these labels, in all parts of the hall. Both are given in small letters.
    pub fn labelled(&self, row: &str, seat: &str) -> Vec<(SectionNo, SeatNo)> {
        let is = |label: &str, wanted: &str| label.to_lowercase() == wanted;
        let mut found = Vec::new();
        for (number, plan) in (0..).zip(&self.record.plan.sections) {
            let (section, Layout::Seated(grid)) = (SectionNo(number), &plan.layout) else {
                continue;
            };
            let mut add = |row: u16, column: u16| {
                if row < grid.rows && column < grid.seats_per_row {
                    found.push((section, SeatNo(row * grid.seats_per_row + column)));
                }
            };
            match self.section(section).map(|known| &known.places) {
                Some(charts::Places::Seated { rows, .. }) => {
                    for (at, known) in (0..).zip(rows).filter(|(_, known)| is(&known.label, row)) {
                        let chairs = known.chairs.iter().filter(|chair| is(&chair.number, seat));
                        chairs.for_each(|chair| add(at, chair.column));
                    }
                }
                _ => {
                    if let (Ok(row @ 1..), Ok(seat @ 1..)) = (row.parse::<u16>(), seat.parse::<u16>()) {
                        add(row - 1, seat - 1);
                    }
                }
            }
        }
        found
    }

    /// `None` for an event without a hall plan.
    pub fn hall(&self) -> Option<&Hall> {
        self.hall.as_ref().map(|loaded| &loaded.hall)
    }

    pub fn in_hall(&self, section: SectionNo) -> Option<InHall> {
        let (hall, section) = (self.hall()?, self.section(section)?);
        let category = &hall.categories[usize::from(section.category)];
        Some(InHall {
            block: Some(hall.block_of(section).name.clone()),
            category: Some(category.key.clone()),
            category_name: Some(category.name.clone()),
        })
    }

    /// The chair of a seat; `None` without a hall plan.
    pub fn chair(&self, section: SectionNo, seat: SeatNo) -> Option<&Chair> {
        let Layout::Seated(grid) = &self.record.plan.section(section)?.layout else {
            return None;
        };
        let (row, number) = seat_ids::row_and_number(grid.seats_per_row, seat);
        let (_, chair) = self.section(section)?.chair(row - 1, number - 1)?;
        Some(chair)
    }

    /// The way from the door to the chair with a seat id; `None` without a hall plan.
    pub fn way(&self, seat: &str) -> Option<Arc<[Point]>> {
        self.hall.as_ref()?.find_way(seat)
    }

    /// Number of a section's price zone, from 0 for the best: its category, or the rank of its price. Each area has one
    /// of its own after these.
    pub fn zone(&self, section: SectionNo) -> u8 {
        if let Some(section) = self.section(section) {
            return section.category;
        }
        let sections = self.record.plan.sections.iter();
        let prices = sections.filter(|it| it.area.is_none()).map(|it| it.price);
        let mut areas = self.record.details.areas.iter();
        if let Some(at) = areas.position(|area| area.sections().any(|it| it == section)) {
            let zones = match self.hall() {
                Some(hall) => hall.categories.len(),
                None => prices.collect::<BTreeSet<_>>().len(),
            };
            return u8::try_from(zones + at).unwrap_or(u8::MAX);
        }
        let own = self
            .record
            .plan
            .section(section)
            .map_or(Money::ZERO, |section| section.price);
        let higher: BTreeSet<Money> = prices.filter(|price| *price > own).collect();
        u8::try_from(higher.len()).unwrap_or(u8::MAX)
    }

    /// The door through which people reach a section.
    pub fn entrance(&self, section: SectionNo) -> Option<String> {
        let hall = &self.hall.as_ref()?.hall;
        hall.block_of(self.section(section)?).entrance.clone()
    }

    pub fn section(&self, section: SectionNo) -> Option<&Section> {
        self.hall.as_ref()?.hall.sections.get(usize::from(section.0))
    }

    fn painted(&self, section: SectionNo, row: &GridRow, chair: &Chair) -> PlaceView {
        let hall = self.hall.as_ref().map(|loaded| &loaded.hall);
        let block = hall
            .zip(self.section(section))
            .map(|(hall, section)| hall.block_of(section));
        PlaceView {
            block: block.map_or(String::new(), |block| block.name.clone()),
            row_label: row.label.clone(),
            seat_label: chair.number.to_string(),
            entrance: block.and_then(|block| block.entrance.clone()),
            features: chair.features().iter().map(|feature| feature.name().into()).collect(),
        }
    }
}
