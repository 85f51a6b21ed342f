//! The ledger's indexes: tables that are derived from other tables, and are therefore not stored in snapshots.

use super::Ledger;
use super::table::{Scope, Slice, Table, no_parts};
use crate::ids::OrderId;

/// The index of all deadlines in the ledger. It is not saved in snapshots. Each table that has deadlines maintains its
/// own entries in this index during a restore, the removal of an event and a reset of the clock.
pub(super) const DUE: Table = Table {
    save: no_parts,
    digest: |ledger, digest| digest.put_all("due", ledger.due.iter()),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

pub(super) const MAILS: Table = Table {
    close: Some(Ledger::forget_mail),
    ..of_orders(Ledger::index_mail, |ledger, slice| {
        slice.orders.iter().for_each(|id| ledger.forget_mail(*id));
    })
};

/// The table of sales figures. The figures depend on both orders and payments. When a snapshot is restored,
/// [`Ledger::count_order`] therefore adds the orders to this table only after the snapshot's last part.
pub(super) const TAKINGS: Table = of_orders(|_, _| {}, |ledger, slice| drop(ledger.takings.remove(&slice.event)));

/// The counts of recent checkouts. A restore does not rebuild them.
pub(super) const CHECKOUTS: Table = of_orders(
    |_, _| {},
    |ledger, slice| drop(ledger.checkouts.by_event.remove(&slice.event)),
);

pub(super) const INVOICE_COUNTS: Table = of_orders(Ledger::count_invoice, |ledger, slice| {
    ledger.invoice_counts.remove(&slice.event);
});

pub(super) const VOUCHER_USES: Table = of_orders(
    |ledger, id| {
        if let Some(order) = ledger.orders.get(&id) {
            ledger.vouchers.add(order);
            ledger.vouchers.add_bank_transfer(order);
        }
    },
    |ledger, slice| ledger.vouchers.forget_event(slice.event),
);

/// The index of the events that belong to each tour. An event is added when it is installed or restored.
pub(super) const TOURS: Table = of_orders(|_, _| {}, |ledger, slice| ledger.tours.remove(slice.event));

/// The checks only save time, so a replica that starts from a snapshot has none.
pub(super) const SLICE_CHECKS: Table = of_orders(
    |_, _| {},
    |ledger, slice| drop(ledger.slice_checks.remove(&slice.event)),
);

/// Declares a table that is derived from the orders, and is neither saved nor hashed. See [`Scope::Index`].
const fn of_orders(add: fn(&mut Ledger, OrderId), drop: fn(&mut Ledger, &Slice)) -> Table {
    Table {
        save: no_parts,
        digest: |_, _| {},
        scope: Scope::Index { add, drop },
        close: None,
        dry_run: None,
        rewind: None,
        repair: None,
    }
}
