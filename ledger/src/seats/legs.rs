//! Storage of the legs whose seats in this shard are held, pinned or sold. The legs are kept in numbered slots and can
//! be looked up by their key. Each taken seat stores the slot number of its leg. A leg of up to six seats needs no
//! separate allocation.

use super::seat::{LEGS_MAX, LegNo};
use super::section::Section;
use crate::ids::*;
use crate::slab::{Keyed, Slab};
use crate::slot_sets::SlotSets;
use crate::stored_seats::StoredSeats;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LegState {
    /// The leg's seats are reserved until its deadline.
    Held,
    /// Reserved until the home shard sells, unpins or releases the leg.
    Pinned,
    Sold,
    /// The order has ended unpaid. The seats become available at `until`.
    Releasing,
}

/// The stored form of a leg (the part of an order in one section). It takes 80 bytes, so that 70,000 legs of one seat
/// each fit in 8 MiB.
#[derive(Clone, Debug)]
pub(super) struct LegRecord {
    pub(super) order: OrderId,
    pub(super) buyer: BuyerId,
    pub(super) generation: HoldGeneration,
    pub(super) until: Timestamp,
    /// A hash of the hold request that created the leg. It is used to recognize a repetition of that request.
    pub(super) content: u32,
    /// Index of the leg's section in `SeatTable::sections`.
    pub(super) section: u32,
    pub(super) seats: StoredSeats,
    pub(super) leg: u8,
    pub(super) state: LegState,
    pub(super) home_is_elsewhere: bool,
}

const _: () = assert!(size_of::<Option<LegRecord>>() <= 80);

impl LegRecord {
    /// Whether this shard frees the leg's seats at the deadline `until` without waiting for a command to do so.
    pub(super) fn ends_by_itself(&self) -> bool {
        match self.state {
            LegState::Held => self.home_is_elsewhere,
            LegState::Releasing => true,
            LegState::Pinned | LegState::Sold => false,
        }
    }
}

impl Keyed for LegRecord {
    type Key = LegKey;

    fn key(&self) -> LegKey {
        LegKey {
            order: self.order,
            leg: self.leg,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Legs {
    records: Slab<LegRecord>,
    /// The numbers of each event's legs, by the event's index in `SeatTable::events`.
    by_event: SlotSets<usize>,
}

impl Legs {
    pub(super) fn find(&self, key: LegKey) -> Option<LegNo> {
        self.records.find(&key).map(LegNo)
    }

    pub(super) fn get(&self, no: LegNo) -> &LegRecord {
        self.records.at(no.0)
    }

    pub(super) fn get_mut(&mut self, no: LegNo) -> &mut LegRecord {
        self.records.at_mut(no.0)
    }

    /// Adds a leg to the table and returns its number. The table must not already contain a leg with the same key.
    pub(super) fn insert(&mut self, record: LegRecord, sections: &[Section]) -> LegNo {
        let event_at = sections[record.section as usize].event_at();
        let no = self.records.insert(record);
        assert!(no < LEGS_MAX, "a shard has fewer seats than leg numbers");
        self.by_event.insert(event_at, no);
        LegNo(no)
    }

    pub(super) fn remove(&mut self, no: LegNo, sections: &[Section]) -> LegRecord {
        let record = self.records.take(no.0);
        let event_at = sections[record.section as usize].event_at();
        self.by_event.remove(&event_at, no.0);
        record
    }

    /// The legs of the event with this index, in no particular order.
    pub(super) fn of_event(&self, event_at: usize) -> impl Iterator<Item = LegNo> + '_ {
        self.by_event.starting_at(event_at, 0).map(LegNo)
    }

    pub(super) fn len(&self) -> usize {
        self.records.len()
    }

    /// All legs by key, sorted on each call.
    pub(super) fn sorted(&self) -> Vec<&LegRecord> {
        self.records.sorted()
    }

    /// Calls `wanted` for every leg, and collects the results that are `Some`, in no particular order.
    pub(super) fn find_some<T>(&self, wanted: impl FnMut(&LegRecord) -> Option<T>) -> Vec<T> {
        self.records.find_some(usize::MAX, wanted)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.records.heap_bytes()
    }
}
