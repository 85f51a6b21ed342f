//! Operations on all tables of a ledger.

use super::table::{Scope, Slice};
use super::{Ledger, tables};
use crate::ids::{EventId, OrderId};
use crate::part::Part;

impl Ledger {
    /// The parts of a snapshot after its head. A table is read when its first part is requested.
    pub(crate) fn table_parts(&self) -> impl Iterator<Item = Part> + '_ {
        tables().flat_map(move |table| (table.save)(self))
    }

    /// Appends to `parts` the data of one event from all tables, for the event's archive file. The header part with
    /// which the archived data begins is not included.
    pub(crate) fn add_slice(&self, event: EventId, parts: &mut Vec<Part>) {
        let mut wanted = self.slice(event);
        wanted.orders.sort_unstable();
        for table in tables() {
            if let Scope::Archived { slice, .. } = table.scope {
                parts.extend(slice(self, &wanted));
            }
        }
    }

    /// Number of records that [`Self::add_slice`] takes from one table. `index` counts only the tables that are
    /// archived.
    pub(crate) fn archived_entries(&self, event: EventId, index: usize) -> usize {
        let mut archived = tables().filter_map(|table| match table.scope {
            Scope::Archived { slice, .. } => Some(slice),
            Scope::Shard | Scope::Discarded { .. } | Scope::Index { .. } => None,
        });
        let wanted = self.slice(event);
        let parts = archived.nth(index).map(|slice| slice(self, &wanted));
        parts.into_iter().flatten().map(|it| it.entries()).sum()
    }

    /// Removes an event and its entries in the other tables. The event must have no held seats.
    pub(crate) fn forget_event(&mut self, event: EventId) {
        let slice = self.slice(event);
        for table in tables().rev() {
            match table.scope {
                Scope::Shard => {}
                Scope::Archived { drop, .. } | Scope::Discarded { drop } | Scope::Index { drop, .. } => {
                    drop(self, &slice)
                }
            }
        }
    }

    fn slice(&self, event: EventId) -> Slice {
        let orders = self.orders_of(event).map(|order| order.id).collect();
        Slice { event, orders }
    }

    /// Adds an order that has just been restored to the indexes.
    pub(super) fn index_order(&mut self, id: OrderId) {
        for table in tables() {
            if let Scope::Index { add, .. } = table.scope {
                add(self, id);
            }
        }
    }

    /// Removes all entries about an order that ends unpaid from the ledger's tables. The order's own record is not
    /// removed here.
    pub(crate) fn forget_closed_order(&mut self, id: OrderId) {
        for close in tables().filter_map(|table| table.close) {
            close(self, id);
        }
    }

    /// A reduced copy of the ledger, on which a command can be tried without changing the real ledger. The copy
    /// contains only the given orders, their payments and their entries in the per-order list tables. It has no seats,
    /// events or buyers, so command handlers skip any work on those tables.
    ///
    /// Such a dry run is needed because an order can have only a limited number of payment records, and each refund or
    /// retained fee adds one record. Only running a command shows whether it would exceed that limit. The real ledger
    /// is changed only if the dry run succeeds.
    pub(crate) fn dry_run_copy(&self, orders: impl IntoIterator<Item = OrderId>) -> Self {
        let mut copy = Self::new(self.shard);
        copy.version = self.version;
        copy.clock = self.clock;
        for order in orders.into_iter().filter_map(|id| self.orders.get(&id)) {
            if copy.orders.get(&order.id).is_none() {
                for add in tables().filter_map(|table| table.dry_run) {
                    add(self, order, &mut copy);
                }
            }
        }
        copy
    }

    pub(crate) fn begin_generation_of_tables(&mut self, generation: u8) {
        for repair in tables().filter_map(|table| table.repair) {
            repair(self, generation);
        }
    }
}
