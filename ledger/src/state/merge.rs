//! The merge of a checked slice into its shard, which one log entry has to do at once.
//!
//! The slice's orders and postings, and the totals that follow from them, are moved instead of being built a second
//! time. The other tables are restored from the parts: legs and tickets refer to slots, which differ between two
//! ledgers, and the remaining entries are plain copies.

use super::Ledger;
use super::orders::add_order;
use super::table::Restored;
use crate::part::Part;

impl Ledger {
    /// Adds the event of `slice`, which was built from `parts`. The shard must have none of its ids. After an error,
    /// the caller removes the event.
    pub(crate) fn take_over<'a>(&mut self, slice: Self, parts: impl Iterator<Item = &'a Part>) -> Restored {
        for order in slice.orders.into_orders() {
            add_order(self, order);
        }
        let others = parts.filter(|it| !matches!(it, Part::Head(_) | Part::Orders(_) | Part::Postings(_)));
        let saved_events = self.add_parts(others.cloned())?;
        self.restore_saved_events(&saved_events);
        self.journal.stored.extend(slice.journal.stored);
        self.journal.index.merge(slice.journal.index);
        self.takings.extend(slice.takings);
        Ok(())
    }
}
