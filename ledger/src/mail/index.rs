//! Indexes of the orders by the delivery state of their latest email. The indexes can be rebuilt from the orders.

use std::collections::{BTreeMap, BTreeSet};

use crate::ids::{EventId, OrderId};

#[derive(Clone, Debug, Default)]
pub(crate) struct MailIndex {
    /// The orders about which an email is due.
    pub(crate) due: DueIndex,
    /// The orders whose latest email could not be delivered.
    pub(crate) refused: BTreeSet<(EventId, OrderId)>,
}

/// Index of the orders about which an email is due: their slots in the order table, grouped by event. An event without
/// such orders has no entry.
#[derive(Clone, Debug, Default)]
pub(crate) struct DueIndex(BTreeMap<EventId, BTreeSet<u32>>);

impl DueIndex {
    pub(crate) fn insert(&mut self, event: EventId, slot: u32) {
        self.0.entry(event).or_default().insert(slot);
    }

    pub(crate) fn remove(&mut self, event: EventId, slot: u32) {
        if let Some(slots) = self.0.get_mut(&event) {
            slots.remove(&slot);
            if slots.is_empty() {
                self.0.remove(&event);
            }
        }
    }

    pub(crate) fn events(&self) -> impl Iterator<Item = EventId> {
        self.0.keys().copied()
    }

    pub(crate) fn of_event(&self, event: EventId) -> impl Iterator<Item = u32> {
        self.0.get(&event).into_iter().flatten().copied()
    }

    pub(crate) fn count(&self) -> usize {
        self.0.values().map(BTreeSet::len).sum()
    }
}
