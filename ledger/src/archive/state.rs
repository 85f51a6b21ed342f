//! The archive's part of the ledger's state.

use std::collections::{BTreeMap, BTreeSet};

use super::mark::{ArchiveMark, MarkState};
use crate::ids::EventId;
use crate::part::RestoreEvent;

#[derive(Clone, Debug, Default)]
pub(crate) struct Archive {
    marks: BTreeMap<EventId, ArchiveMark>,
    /// The events that are frozen for archiving: those whose state is [`MarkState::Sealed`].
    sealed: BTreeSet<EventId>,
    /// For each archived event that is being restored, the pieces of its data that the shard has received so far. The
    /// pieces are in sequence and have no gaps.
    pub(crate) staged: BTreeMap<EventId, Vec<RestoreEvent>>,
    /// How often the shard has removed an event that was archived.
    pub(crate) drops: u64,
}

impl Archive {
    pub(crate) fn mark(&self, event: EventId) -> Option<ArchiveMark> {
        self.marks.get(&event).copied()
    }

    pub(crate) fn marks(&self) -> impl Iterator<Item = (EventId, ArchiveMark)> + '_ {
        self.marks.iter().map(|(event, mark)| (*event, *mark))
    }

    pub(crate) fn set_mark(&mut self, event: EventId, mark: ArchiveMark) {
        self.marks.insert(event, mark);
        match mark.state {
            MarkState::Sealed => self.sealed.insert(event),
            MarkState::Open | MarkState::Dropped => self.sealed.remove(&event),
        };
    }

    pub(crate) fn sealed(&self) -> &BTreeSet<EventId> {
        &self.sealed
    }

    pub(crate) fn is_sealed(&self, event: EventId) -> bool {
        self.sealed.contains(&event)
    }

    pub(crate) fn is_dropped(&self, event: EventId) -> bool {
        let mark = self.mark(event);
        mark.is_some_and(|mark| mark.state == MarkState::Dropped)
    }

    /// Whether the shard has never begun to archive or restore an event. This is always `true` below cluster version 5.
    pub(crate) fn is_unused(&self) -> bool {
        self.marks.is_empty() && self.staged.is_empty() && self.drops == 0
    }
}

impl std::hash::Hash for Archive {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        let Self {
            marks,
            staged,
            drops,
            // It follows from the marks.
            sealed: _,
        } = self;
        (marks, staged, drops).hash(state);
    }
}
