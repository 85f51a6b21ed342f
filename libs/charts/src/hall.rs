//! A checked chart with all of its chairs.

use std::collections::BTreeSet;

use crate::block::{divide, hall_block, rows};
use crate::chart::{Category, Chart, Feature, Mark, SeatNote};
use crate::check::{check_entrance, check_frame, check_name};
use crate::limits::{PLACES_MAX, SECTION_CELLS_MAX};
use crate::{Cause, Fault, Faults, Point, neighbours};

/// A hall in which every chair is known.
#[derive(Clone, Debug)]
pub struct Hall {
    pub name: String,
    pub size: Point,
    pub focus: Point,
    pub categories: Vec<Category>,
    pub blocks: Vec<HallBlock>,
    pub marks: Vec<Mark>,
    /// The sections of an event in this hall, in their order: by category, and near the focus first.
    pub sections: Vec<Section>,
}

#[derive(Clone, Debug)]
pub struct HallBlock {
    pub name: String,
    pub floor: Option<String>,
    /// Label of a door.
    pub entrance: Option<String>,
    /// Label and middle of the row with the best seats, if the plan names it.
    pub best_row: Option<(String, Point)>,
    pub outline: Vec<Point>,
}

/// All chairs of a block that have the same category, or a standing area.
#[derive(Clone, Debug)]
pub struct Section {
    /// Unique. The block's name, followed by the category's key if the block has several.
    pub name: String,
    /// Index in [`Hall::blocks`].
    pub block: u16,
    /// Index in [`Hall::categories`].
    pub category: u8,
    pub places: Places,
}

#[derive(Clone, Debug)]
pub enum Places {
    Seated {
        /// The front row first.
        rows: Vec<GridRow>,
        seats_per_row: u16,
    },
    Standing {
        capacity: u32,
    },
}

/// A row of a section's grid.
#[derive(Clone, Debug)]
pub struct GridRow {
    /// As painted in the hall.
    pub label: String,
    /// In the order of their columns. Columns without a chair are aisles, or beyond the end of the row.
    pub chairs: Vec<Chair>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chair {
    /// As painted on the chair.
    pub number: Box<str>,
    pub at: Point,
    /// Index in [`Hall::categories`].
    pub category: u8,
    /// Column in the section's grid, from 0.
    pub column: u16,
    /// `None` for most chairs.
    pub special: Option<Box<SeatNote>>,
}

impl Chair {
    pub fn features(&self) -> &[Feature] {
        self.special.as_ref().map_or(&[], |special| &special.flags)
    }

    pub fn is_wheelchair_place(&self) -> bool {
        self.features().contains(&Feature::Wheelchair)
    }
}

impl Section {
    /// The chair in a cell of the grid, with its row. Both are counted from 0.
    pub fn chair(&self, row: u16, column: u16) -> Option<(&GridRow, &Chair)> {
        let Places::Seated { rows, .. } = &self.places else {
            return None;
        };
        let row = rows.get(usize::from(row))?;
        let at = row.chairs.binary_search_by_key(&column, |chair| chair.column).ok()?;
        Some((row, &row.chairs[at]))
    }

    /// All chairs with the numbers of their rows; none in a standing area.
    pub fn chairs(&self) -> impl Iterator<Item = (u16, &Chair)> {
        let rows: &[GridRow] = match &self.places {
            Places::Seated { rows, .. } => rows,
            Places::Standing { .. } => &[],
        };
        let numbered = (0..).zip(rows);
        numbered.flat_map(|(number, row)| row.chairs.iter().map(move |chair| (number, chair)))
    }

    /// Number of chairs or standing places.
    pub fn capacity(&self) -> u32 {
        match &self.places {
            Places::Seated { .. } => self.chairs().count() as u32,
            Places::Standing { capacity } => *capacity,
        }
    }
}

impl Hall {
    /// Reads a chart in JSON.
    ///
    /// # Errors
    /// The text is no chart, or the chart has faults.
    pub fn read(json: &[u8]) -> Result<(Chart, Self), Faults> {
        let chart = Chart::parse(json)?;
        let hall = Self::new(&chart)?;
        Ok((chart, hall))
    }

    /// Checks a chart and calculates its chairs.
    ///
    /// # Errors
    /// Everything that is wrong, with block, row and seat.
    pub fn new(chart: &Chart) -> Result<Self, Faults> {
        check_frame(chart)?;
        let mut faults = Faults::default();
        let mut names = BTreeSet::new();
        let mut blocks = Vec::with_capacity(chart.blocks.len());
        let mut sections = Vec::new();
        for (number, block) in chart.blocks.iter().enumerate() {
            let before = faults.listed.len() + faults.more;
            if let Err(cause) = check_name(&block.name) {
                faults.add(Fault::new(cause).in_block(&block.name));
            } else if !names.insert(&block.name) {
                faults.add(Fault::new(Cause::BlockNameRepeated).in_block(&block.name));
            }
            check_entrance(chart, block, &mut faults);
            let rows = rows(chart, block, &mut faults);
            if before == faults.listed.len() + faults.more {
                let parts = divide(chart, number as u16, block, &rows, &mut faults);
                blocks.push(hall_block(block, &rows));
                sections.extend(parts);
            }
        }
        faults.into_result()?;
        let near = |section: &Section| {
            let first = section.chairs().next().map(|(_, chair)| chair.at);
            let corner = || blocks[usize::from(section.block)].outline.first().copied();
            first.or_else(corner).unwrap_or_default().distance(chart.focus) as i64
        };
        sections.sort_by_cached_key(|section| (section.category, near(section), section.block));
        let hall = Self {
            name: chart.name.clone(),
            size: chart.size,
            focus: chart.focus,
            categories: chart.categories.clone(),
            blocks,
            marks: chart.marks.clone(),
            sections,
        };
        hall.check_places()?;
        Ok(hall)
    }

    pub fn block_of(&self, section: &Section) -> &HallBlock {
        &self.blocks[usize::from(section.block)]
    }

    pub fn section(&self, name: &str) -> Option<&Section> {
        self.sections.iter().find(|section| section.name == name)
    }

    /// Checks what concerns several blocks.
    fn check_places(&self) -> Result<(), Faults> {
        let mut faults = Faults::default();
        let total: u64 = self.sections.iter().map(|section| u64::from(section.capacity())).sum();
        if total == 0 {
            faults.add(Fault::new(Cause::NoPlaces));
        }
        if total > PLACES_MAX {
            faults.add(Fault::new(Cause::TooManyPlaces {
                count: total,
                max: PLACES_MAX,
            }));
        }
        let mut names = BTreeSet::new();
        for section in &self.sections {
            if let Places::Seated { rows, seats_per_row } = &section.places
                && rows.len() * usize::from(*seats_per_row) > SECTION_CELLS_MAX
            {
                let cause = Cause::BlockTooLarge;
                faults.add(Fault::new(cause).in_block(&self.block_of(section).name));
            }
            if !names.insert(&section.name) {
                let block = &self.block_of(section).name;
                let cause = Cause::SectionNameRepeated {
                    name: section.name.clone(),
                };
                faults.add(Fault::new(cause).in_block(block));
            }
        }
        neighbours::check(self, &mut faults);
        faults.into_result()
    }
}
