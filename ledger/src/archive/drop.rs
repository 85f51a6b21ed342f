//! Removal of an archived event's data from a shard, in one log entry. The work depends on the size of the event, not
//! on the size of the shard.

use super::mark::{ArchiveMark, MarkState};
use crate::ids::EventId;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;

impl Ledger {
    /// Handles [`Command::DropEvent`](crate::Command::DropEvent): removes an archived event's data from the shard. The
    /// event must be sealed (frozen for archiving) by the archiving attempt with the number `seal`.
    pub(crate) fn drop_event(&mut self, event: EventId, seal: u64) -> Outcome {
        let mark = self.checked_mark(event)?.filter(|mark| mark.seal == seal);
        match mark.map(|mark| mark.state) {
            Some(MarkState::Sealed) => {}
            Some(MarkState::Dropped) => return Ok(Acceptance::EventDropped),
            Some(MarkState::Open) | None => return Err(Rejection::SealStale),
        }
        self.forget_event(event);
        let state = MarkState::Dropped;
        self.archive.set_mark(event, ArchiveMark { seal, state });
        self.archive.drops = self.archive.drops.saturating_add(1);
        Ok(Acceptance::EventDropped)
    }
}
