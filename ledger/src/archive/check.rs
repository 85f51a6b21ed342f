//! Stepwise construction and check of a slice that returns from the archive.
//!
//! In one log entry, that work would pause the shard of a large event. Each piece of a restore therefore adds its parts
//! to the slice, each piece without parts runs one step of the check, and the last piece runs the remaining ones. The
//! result depends only on the parts, so the progress is not replicated: a replica that starts from a snapshot begins
//! again, and decides the same.

use crate::ids::EventId;
use crate::part::Part;
use crate::state::{ARCHIVED_TABLES, Ledger, SliceCheck};

/// The steps before this one complete the slice, and count the event's records in each table.
const COMPARISON: usize = 1 + ARCHIVED_TABLES;
/// Number of steps of a check. The comparison of the slice with its parts is followed by one step for each invariant.
pub const CHECK_STEPS: usize = COMPARISON + 1 + Ledger::INVARIANTS.len();

/// Each function returns `None` if the parts are not the slice of the event.
impl SliceCheck {
    /// Begins a slice with its first parts.
    pub(super) fn begin<'a>(event: EventId, mut parts: impl Iterator<Item = &'a Part>) -> Option<Self> {
        let Part::Head(head) = parts.next()? else {
            return None;
        };
        let check = Self {
            event,
            slice: Ledger::from_head(head),
            head: head.clone(),
            saved_events: Vec::new(),
            entries_given: 0,
            entries_found: 0,
            steps_done: 0,
        };
        check.add(parts)
    }

    /// Whether the check can continue with a piece that has these parts. The first step completes the slice.
    pub(super) fn accepts(&self, parts: &[Part]) -> bool {
        self.steps_done == 0 || parts.is_empty()
    }

    /// Adds the parts of the next piece, or runs a step if it has none.
    pub(super) fn advance(self, parts: &[Part]) -> Option<Self> {
        if parts.is_empty() {
            self.step()
        } else {
            self.add(parts.iter())
        }
    }

    /// Runs the remaining steps, and returns the checked slice.
    pub(super) fn finish(mut self) -> Option<Ledger> {
        while self.steps_done < CHECK_STEPS {
            self = self.step()?;
        }
        Some(self.slice)
    }

    fn add<'a>(mut self, parts: impl Iterator<Item = &'a Part>) -> Option<Self> {
        let parts = parts.inspect(|part| self.entries_given += part.entries());
        let saved_events = self.slice.add_parts(parts.cloned()).ok()?;
        self.saved_events.extend(saved_events);
        Some(self)
    }

    /// Runs the next step, if one is left.
    fn step(mut self) -> Option<Self> {
        let (slice, event) = (&mut self.slice, self.event);
        let holds = match self.steps_done {
            0 => {
                slice.complete_parts(&self.head, &self.saved_events);
                slice.event(event).is_some()
            }
            done @ 1..COMPARISON => {
                self.entries_found += slice.archived_entries(event, done - 1);
                true
            }
            // Equal numbers show that no entry belongs to another event, or was given twice.
            COMPARISON => self.entries_found == self.entries_given && slice.seal_obstacle(event, true).is_none(),
            done => Ledger::INVARIANTS
                .get(done - COMPARISON - 1)
                .is_none_or(|check| check(slice).is_ok()),
        };
        self.steps_done += 1;
        holds.then_some(self)
    }
}
