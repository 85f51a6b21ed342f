//! Snapshots and slices: the ledger's state as plain data of bounded size, in a fixed order.
//!
//! A snapshot can therefore be written and read piece by piece. Derived state is left out: the status of
//! seats follows from event plans and legs, and the due index follows from the deadlines of events, orders
//! and legs. The tables in `state/` write and read their own parts.

use crate::feed::Feed;
use crate::ids::EventId;
pub use crate::part::{EventPart, Head, OutboxPart, PART_ENTRIES_MAX, Part, RestoreError};
pub use crate::queue::RosterPart;
use crate::seats::SavedEventSeats;
use crate::state::Ledger;

impl Ledger {
    /// All parts, in the order that [`Ledger::from_parts`] requires.
    pub fn parts(&self) -> impl Iterator<Item = Part> + '_ {
        std::iter::once(Part::Head(self.head())).chain(self.table_parts())
    }

    /// All data that this shard has about one event (the event's slice), as parts in the order of a snapshot.
    /// [`Ledger::from_parts`] can build a ledger from them that gives the same answers about the event. Returns `None`
    /// if the event is not installed.
    pub fn event_parts(&self, event: EventId) -> Option<Vec<Part>> {
        self.events.get(&event)?;
        let mut parts = vec![Part::Head(Head {
            received: Vec::new(),
            ..self.head()
        })];
        self.add_slice(event, &mut parts);
        Some(parts)
    }

    fn head(&self) -> Head {
        let (generation, hold_ms_longest) = self.seats.marks();
        Head {
            shard: self.shard,
            version: self.version,
            now: self.clock.now,
            applied: self.applied,
            generation,
            hold_ms_longest,
            received: self.inboxes.iter().collect(),
            feed_sequence: self.feed_sequence(),
        }
    }

    /// Restores a ledger. Its digest equals that of the ledger the parts were taken from.
    ///
    /// # Errors
    ///
    /// Any error means that the parts do not come from one complete snapshot.
    pub fn from_parts(parts: impl IntoIterator<Item = Part>) -> Result<Self, RestoreError> {
        let mut parts = parts.into_iter();
        let Some(Part::Head(head)) = parts.next() else {
            return Err(RestoreError::Head);
        };
        let mut ledger = Self::from_head(&head);
        let saved_events = ledger.add_parts(parts)?;
        ledger.complete_parts(&head, &saved_events);
        Ok(ledger)
    }

    /// Begins a ledger. [`Self::add_parts`] and [`Self::complete_parts`] follow.
    pub(crate) fn from_head(head: &Head) -> Self {
        let mut ledger = Self::new(head.shard);
        ledger.version = head.version;
        ledger.clock.now = head.now;
        ledger.checkouts.since = head.now;
        ledger.applied = head.applied;
        ledger.feed = Feed::restored(head.feed_sequence);
        for (from, last) in &head.received {
            ledger.inboxes.restore(*from, *last);
        }
        ledger
    }

    /// Restores parts that follow the head of a snapshot or slice. Returns their values for
    /// [`Self::restore_saved_events`].
    pub(crate) fn add_parts(
        &mut self,
        parts: impl Iterator<Item = Part>,
    ) -> Result<Vec<SavedEventSeats>, RestoreError> {
        let mut saved_events = Vec::new();
        for part in parts {
            if let Part::Event(event) = &part {
                saved_events.push(event.seats.clone());
            }
            self.restore_part(part)?;
            self.forget_changed_counters();
        }
        Ok(saved_events)
    }

    /// Restoring a leg changes section revisions and stock reports, so their saved values come after the last part.
    pub(crate) fn restore_saved_events(&mut self, saved_events: &[SavedEventSeats]) {
        for saved in saved_events {
            self.seats.restore_event(saved, &mut self.due);
        }
    }

    /// Derives the state that depends on all parts.
    pub(crate) fn complete_parts(&mut self, head: &Head, saved_events: &[SavedEventSeats]) {
        self.restore_saved_events(saved_events);
        self.seats.restore_marks(head.generation, head.hold_ms_longest);
        self.count_orders();
        for event in self.archive.sealed().clone() {
            self.suspend_deadlines(event);
        }
    }
}
