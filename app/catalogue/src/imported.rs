//! The seats and places that the valid tickets of another system occupy.
//!
//! The plan blocks and marks these seats, and has each capacity without these places. Requests, copies and the details
//! of areas and days have the full capacities.

use ledger::events::{Layout, SectionPlan};
use ledger::{SeatNo, SectionNo};

use crate::blocks::EventSeat;
use crate::{AreaDetails, EventDetails};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImportedPlaces {
    pub section: SectionNo,
    /// Of a seated section, sorted.
    pub seats: Vec<SeatNo>,
    /// Number of tickets in a standing section. It exceeds the capacity if the organizer has accepted that.
    pub count: u32,
    /// Number of places that the plan's capacity lacks. It is 0 in an area, whose full capacity is in its details.
    pub deducted: u32,
}

impl ImportedPlaces {
    /// Takes them off sale in `sections`, which have their full capacities. Areas stay as they are.
    pub fn deduct_from(&mut self, sections: &mut [SectionPlan]) {
        self.deducted = 0;
        let section = sections.get_mut(usize::from(self.section.0));
        let section = section.filter(|it| it.area.is_none());
        match section.map(|it| &mut it.layout) {
            Some(Layout::Seated(grid)) => {
                grid.imported.clone_from(&self.seats);
                grid.blocked.extend(&self.seats);
                grid.blocked.sort_unstable();
                grid.blocked.dedup();
            }
            Some(Layout::Standing { capacity }) => {
                self.deducted = self.count.min(*capacity);
                *capacity -= self.deducted;
            }
            None => {}
        }
    }
}

impl EventDetails {
    fn imported_in(&self, section: SectionNo) -> Option<&ImportedPlaces> {
        self.imported.iter().find(|it| it.section == section)
    }

    /// Whether an imported ticket has the seat. No order may take it, not even with a promo code or at the box office.
    pub fn is_imported_seat(&self, (section, seat): EventSeat) -> bool {
        let imported = self.imported_in(section);
        imported.is_some_and(|it| it.seats.binary_search(&seat).is_ok())
    }

    /// Number of imported tickets in all tiers of an area.
    pub fn imported_of_area(&self, area: &AreaDetails) -> u32 {
        let imported = area.sections().filter_map(|it| self.imported_in(it));
        imported.map(|it| it.count).sum()
    }

    /// See [`ImportedPlaces::deducted`].
    pub fn deducted_places(&self, section: SectionNo) -> u32 {
        self.imported_in(section).map_or(0, |it| it.deducted)
    }

    /// The plan's `sections` with the places that were deducted. The seats stay blocked, but lose their mark.
    pub fn with_full_capacities(&self, sections: &[SectionPlan]) -> Vec<SectionPlan> {
        let mut sections = sections.to_vec();
        for imported in &self.imported {
            let section = sections.get_mut(usize::from(imported.section.0));
            match section.map(|it| &mut it.layout) {
                Some(Layout::Standing { capacity }) => *capacity += imported.deducted,
                Some(Layout::Seated(grid)) => grid.imported.clear(),
                None => {}
            }
        }
        sections
    }
}
