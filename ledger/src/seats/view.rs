//! The seats of one event in one shard as buyers see them: in a ledger, or in a copy without orders (ADR 0100).

use super::on_sale::OnSale;
use super::{Counts, SeatStatus, SeatTable, Section};
use crate::Money;
use crate::events::EventPlan;
use crate::ids::*;
use crate::state::Ledger;

/// A read-only view of an event's seats in one shard. It can be backed by a ledger or by a [`SeatsCopy`]. It has no
/// methods for legs or tickets, because a copy does not contain them.
#[derive(Clone, Copy)]
pub struct SeatsView<'a> {
    table: &'a SeatTable,
    event: EventId,
    standby_sections: &'a [SectionNo],
}

/// The data that updates one section in a copy of an event's seats: everything that can change while the plan stays the
/// same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SectionImage {
    pub section: SectionNo,
    pub revision: u64,
    pub counts: Counts,
    /// The status of the seat in each cell; see [`Section::states`].
    pub states: Vec<Option<SeatStatus>>,
    /// The seats that are listed for resale; see [`SeatsView::seats_on_sale`].
    pub on_sale: Vec<Option<SeatNo>>,
}

/// A copy of an event's seats in one shard, without orders, which is kept up to date with images of its sections.
#[derive(Clone, Debug)]
pub struct SeatsCopy {
    table: SeatTable,
    event: EventId,
    /// The sections that are reserved for the waiting list; see [`SeatsView::standby_sections`].
    pub standby_sections: Vec<SectionNo>,
}

/// The error for an update that does not fit a copy of an event's seats, because the update and the copy are based on
/// different plans of the event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ImageMismatch;

impl Ledger {
    /// A view of an event's seats in this shard; empty if the event is not installed.
    pub fn seats_view(&self, event: EventId) -> SeatsView<'_> {
        let rules = self.event(event).map(|event| &event.plan.rules);
        SeatsView {
            table: self.seats(),
            event,
            standby_sections: rules.map_or(&[], |rules| rules.kept_sections()),
        }
    }
}

impl<'a> SeatsView<'a> {
    /// This shard's sections, by number.
    pub fn sections(self) -> impl Iterator<Item = &'a Section> {
        self.table.sections(self.event)
    }

    /// The section with this number; `None` if it does not exist or another shard owns it.
    pub fn section(self, section: SectionNo) -> Option<&'a Section> {
        self.table.section(self.key(section))
    }

    /// Finds the best `count` available seats in `sections`, without holding them. Returns their tier, their price, and
    /// their distance from the hall's best seats in half seat widths; `None` if no suitable seats are available. See
    /// [`SeatTable::best_free`].
    pub fn best_free(self, sections: &[SectionNo], count: u8, accessible: bool) -> Option<(u16, Money, usize)> {
        self.table.best_free(self.event, sections, count, accessible)
    }

    /// The seats of a section that are listed for resale; `None` for each standing place. See
    /// [`SeatTable::seats_on_sale`].
    pub fn seats_on_sale(self, section: SectionNo) -> impl Iterator<Item = Option<SeatNo>> + 'a {
        self.table.seats_on_sale(self.key(section))
    }

    /// Number of a section's places that have a valid ticket or a hold. See [`SeatTable::places_in_use`].
    pub fn places_in_use(self, section: &Section) -> u32 {
        self.table.places_in_use(section)
    }

    /// The sections whose available seats are reserved for people on the waiting list, according to the event's rules
    /// in this shard.
    pub fn standby_sections(self) -> &'a [SectionNo] {
        self.standby_sections
    }

    pub fn image(self, section: &Section) -> SectionImage {
        let number = section.key().section;
        SectionImage {
            section: number,
            revision: section.revision(),
            counts: section.counts(),
            states: section.states().collect(),
            on_sale: self.seats_on_sale(number).collect(),
        }
    }

    fn key(self, section: SectionNo) -> SectionKey {
        let event = self.event;
        SectionKey { event, section }
    }
}

impl SeatsCopy {
    /// Creates a copy of the seats that `shard` owns at an event. The seats have their initial state from the event's
    /// `plan`, with none held or sold.
    pub fn new(plan: &EventPlan, shard: ShardId) -> Self {
        let mut table = SeatTable::default();
        table.install(plan, shard);
        Self {
            table,
            event: plan.event,
            standby_sections: Vec::new(),
        }
    }

    pub fn view(&self) -> SeatsView<'_> {
        SeatsView {
            table: &self.table,
            event: self.event,
            standby_sections: &self.standby_sections,
        }
    }

    /// Updates one section in this copy of an event's seats to the state in `image`.
    ///
    /// # Errors
    /// `image` was made for a different plan of the event. The copy is then unchanged.
    pub fn update(&mut self, image: &SectionImage) -> Result<(), ImageMismatch> {
        let key = self.view().key(image.section);
        let event = self.table.event(key.event).ok_or(ImageMismatch)?;
        let at = event.section(key.section).ok_or(ImageMismatch)?;
        self.table.sections[at as usize].copy_from(image)?;
        let on_sale: &mut OnSale = &mut self.table.on_sale;
        on_sale.forget_section(key);
        for (order, seat) in (0..).map(OrderId).zip(&image.on_sale) {
            on_sale.insert(key, (LegKey { order, leg: 0 }, 0), *seat);
        }
        Ok(())
    }
}
