//! Stepwise check of a slice that returns from the archive.
//!
//! In one log entry, the check of a large event would pause its shard. Each piece of a restore that has no parts
//! therefore runs one step, and the last piece runs the remaining ones. The result depends only on the parts, so the
//! progress is not replicated: a replica that starts from a snapshot begins again, and decides the same.

use crate::ids::EventId;
use crate::part::Part;
use crate::state::{Ledger, SliceCheck};

/// Steps of a check: building the slice, comparing it with its parts, and one for each invariant.
pub const CHECK_STEPS: usize = 2 + Ledger::INVARIANTS.len();

/// Each function returns `None` if the parts are not the slice of the event.
impl SliceCheck {
    /// Runs the first step.
    pub(super) fn begin<'a>(event: EventId, parts: impl Iterator<Item = &'a Part>) -> Option<Self> {
        let mut entries = 0;
        let parts = parts.inspect(|part| entries += part.entries());
        let slice = Ledger::from_parts(parts.cloned()).ok()?;
        Some(Self {
            event,
            slice,
            entries,
            steps_done: 1,
        })
    }

    /// Runs the next step, if one is left.
    pub(super) fn step(mut self) -> Option<Self> {
        let holds = match self.steps_done {
            1 => self.is_only_its_finished_event(),
            done => Ledger::INVARIANTS
                .get(done - 2)
                .is_none_or(|check| check(&self.slice).is_ok()),
        };
        self.steps_done += 1;
        holds.then_some(self)
    }

    /// Runs the remaining steps, and returns the checked slice.
    pub(super) fn finish(mut self) -> Option<Ledger> {
        while self.steps_done < CHECK_STEPS {
            self = self.step()?;
        }
        Some(self.slice)
    }

    /// Whether the slice has no unfinished work, and contains nothing of other events.
    fn is_only_its_finished_event(&self) -> bool {
        let own = self.slice.event_parts(self.event);
        // Equal numbers show that no entry was given twice.
        own.is_some_and(|own| own.iter().map(Part::entries).sum::<usize>() == self.entries)
            && self.slice.seal_obstacle(self.event, true).is_none()
    }
}
