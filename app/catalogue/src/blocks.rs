//! Named blocks: blocked seats with a purpose, such as "Press", and optionally a time at which they are released.
//!
//! The plan alone decides which seats are blocked, and shards know no names. A seat of a named block is blocked in the
//! plan, and is in no other block. One command changes both, so a release frees exactly the seats that the block has at
//! that version of the event.

use std::collections::BTreeSet;

use ledger::events::{Layout, SectionPlan};
use ledger::vouchers::KeptSeats;
use ledger::{SeatNo, SectionNo, Timestamp};

use crate::EventDetails;

pub const BLOCKS_PER_EVENT_MAX: usize = 50;
pub const BLOCK_NAME_CHARS_MAX: usize = 60;

/// A numbered seat of an event.
pub type EventSeat = (SectionNo, SeatNo);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NamedBlock {
    /// Only the event's staff read it.
    pub name: String,
    /// Sorted by section. A block without seats is removed.
    pub sections: Vec<KeptSeats>,
    pub release_at: Option<Timestamp>,
}

impl NamedBlock {
    pub fn seats(&self) -> impl Iterator<Item = EventSeat> {
        let sections = self.sections.iter();
        sections.flat_map(|it| it.seats.iter().map(move |seat| (it.section, *seat)))
    }

    pub fn add_seats(&mut self, added: &BTreeSet<EventSeat>) {
        let all: BTreeSet<EventSeat> = self.seats().chain(added.iter().copied()).collect();
        let all = Vec::from_iter(all);
        let sections = all.chunk_by(|one, next| one.0 == next.0);
        let sections = sections.map(|seats| KeptSeats {
            section: seats[0].0,
            seats: seats.iter().map(|(_, seat)| *seat).collect(),
        });
        self.sections = sections.collect();
    }
}

/// Whether these sections have taken the seat out of the sale. It can be sold or held nevertheless.
pub fn is_blocked(sections: &[SectionPlan], (section, seat): EventSeat) -> bool {
    let layout = sections.get(usize::from(section.0)).map(|it| &it.layout);
    matches!(layout, Some(Layout::Seated(grid)) if grid.blocked.binary_search(&seat).is_ok())
}

impl EventDetails {
    /// Takes all other seats out of the named blocks.
    pub fn retain_named_seats(&mut self, stays: impl Fn(EventSeat) -> bool) {
        for block in &mut self.blocks {
            for KeptSeats { section, seats } in &mut block.sections {
                seats.retain(|seat| stays((*section, *seat)));
            }
            block.sections.retain(|it| !it.seats.is_empty());
        }
        self.blocks.retain(|block| !block.sections.is_empty());
    }

    pub(crate) fn has_valid_blocks(&self, sections: &[SectionPlan]) -> bool {
        let (mut names, mut seats) = (BTreeSet::new(), BTreeSet::new());
        self.blocks.len() <= BLOCKS_PER_EVENT_MAX
            && self.blocks.iter().all(|block| {
                (1..=BLOCK_NAME_CHARS_MAX).contains(&block.name.chars().count())
                    && names.insert(block.name.as_str())
                    && block.seats().next().is_some()
                    && block
                        .seats()
                        .all(|seat| is_blocked(sections, seat) && seats.insert(seat))
            })
    }
}
