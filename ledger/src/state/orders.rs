//! The tables of orders and buyers.

use probes::planted;

use super::Ledger;
use super::table::{Restored, Scope, Table, add_all, chunks};
use crate::buyers::{Buyer, BuyerKey, Unpaid};
use crate::clock::Rewind;
use crate::due::Due;
use crate::orders::{ClosedOrder, Order, RefusedOrder, SavedOrder};
use crate::part::{Part, RestoreError};

pub(super) const ORDERS: Table = Table {
    save: |ledger| chunks(ledger.orders().into_iter().map(Order::save), Part::Orders),
    digest: |ledger, digest| digest.put_all("orders", ledger.orders()),
    scope: Scope::Archived {
        slice: |ledger, slice| {
            let orders = slice.orders.iter().filter_map(|id| ledger.order(*id));
            chunks(orders.map(Order::save), Part::Orders)
        },
        drop: |ledger, slice| {
            for id in &slice.orders {
                ledger.orders.remove(id);
            }
            ledger.orders.set_cancelled(slice.event, false);
            ledger.orders.index_buyers(slice.event, false);
        },
    },
    close: None,
    dry_run: Some(|_, order, copy| copy.orders.insert(order.clone())),
    rewind: Some(Ledger::rewind_orders),
    repair: None,
};

pub(super) fn restore_orders(ledger: &mut Ledger, orders: Vec<SavedOrder>) -> Restored {
    for saved in orders {
        add_order(ledger, restored(&saved)?);
    }
    Ok(())
}

pub(super) fn add_order(ledger: &mut Ledger, order: Order) {
    let id = order.id;
    if let Some(at) = order.deadline() {
        ledger.due.set(at, Due::Order(id));
    }
    ledger.orders.put(order);
    ledger.index_order(id);
}

fn restored(saved: &SavedOrder) -> Result<Order, RestoreError> {
    Order::restored(saved).ok_or(RestoreError::Order { order: saved.id })
}

pub(super) const CLOSED: Table = Table {
    save: |ledger| chunks(ledger.closed.iter().copied(), Part::Closed),
    digest: |ledger, digest| digest.put_all("closed orders", ledger.closed.iter()),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: Some(|ledger, Rewind { to, .. }| {
        let rewind = |order: &mut ClosedOrder| order.closed_at = order.closed_at.min(to);
        ledger.closed.change_all(rewind);
    }),
    repair: None,
};

pub(super) fn restore_closed(ledger: &mut Ledger, orders: Vec<ClosedOrder>) -> Restored {
    add_all(orders, |order| ledger.closed.remember(order))
}

pub(super) const EXPIRED: Table = Table {
    save: |ledger| {
        let orders = ledger.expired_reservations.iter();
        chunks(orders.map(Order::save), Part::Expired)
    },
    digest: |ledger, digest| {
        digest.put_unless_empty("expired reservations", ledger.expired_reservations.iter());
    },
    scope: Scope::Discarded {
        drop: |ledger, slice| ledger.expired_reservations.forget_event(slice.event),
    },
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

pub(super) fn restore_expired(ledger: &mut Ledger, orders: Vec<SavedOrder>) -> Restored {
    for saved in orders {
        ledger.expired_reservations.insert(restored(&saved)?);
    }
    Ok(())
}

pub(super) const REFUSED: Table = Table {
    save: |ledger| chunks(ledger.refused.iter().copied(), Part::Refused),
    digest: |ledger, digest| digest.put_all("refused orders", ledger.refused.iter()),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: Some(|ledger, Rewind { to, .. }| {
        let rewind = |order: &mut RefusedOrder| order.refused_at = order.refused_at.min(to);
        ledger.refused.change_all(rewind);
    }),
    repair: None,
};

pub(super) fn restore_refused(ledger: &mut Ledger, orders: Vec<RefusedOrder>) -> Restored {
    add_all(orders, |order| ledger.refused.remember(order))
}

pub(super) const BUYERS: Table = Table {
    save: |ledger| chunks(ledger.buyers.sorted(), Part::Buyers),
    digest: |ledger, digest| digest.put_all("buyers", ledger.buyers.sorted()),
    scope: Scope::Archived {
        slice: |ledger, slice| chunks(ledger.buyers.sorted_of(slice.event), Part::Buyers),
        drop: |ledger, slice| ledger.buyers.forget_event(slice.event),
    },
    close: None,
    dry_run: None,
    rewind: Some(rewind_sessions),
    repair: None,
};

fn rewind_sessions(ledger: &mut Ledger, rewind: Rewind) {
    let events = ledger.events.keys().copied();
    for event in events.filter(|event| !ledger.archive.is_sealed(*event)) {
        // The clock of a paused sale's sessions stands at the beginning of the pause.
        let from = ledger.pause(event).map_or(rewind.from, |it| it.since);
        let to = rewind.to.min(from);
        let rewind = Rewind { from, to };
        for (key, mut buyer) in ledger.buyers.sorted_of(event).collect::<Vec<_>>() {
            if let Some(session) = &mut buyer.session {
                session.until = rewind.keep_remaining(session.until);
                ledger.buyers.set(key, buyer);
            }
        }
    }
}

pub(super) fn restore_buyers(ledger: &mut Ledger, buyers: Vec<(BuyerKey, Buyer)>) -> Restored {
    add_all(buyers, |(key, buyer)| ledger.buyers.set(key, buyer))
}

pub(super) const UNPAID: Table = Table {
    save: |ledger| {
        planted!(SnapshotForgetsUnpaidOrders => return chunks([], Part::Unpaid));
        chunks(ledger.unpaid.iter(), Part::Unpaid)
    },
    digest: |ledger, digest| digest.put_all("unpaid orders", ledger.unpaid.iter()),
    scope: Scope::Archived {
        slice: |ledger, slice| chunks(ledger.unpaid.of_event(slice.event), Part::Unpaid),
        drop: |ledger, slice| ledger.unpaid.forget_event(slice.event),
    },
    close: None,
    dry_run: None,
    rewind: Some(|ledger, rewind| ledger.unpaid.rewind(rewind, ledger.archive.sealed())),
    repair: None,
};

pub(super) fn restore_unpaid(ledger: &mut Ledger, buyers: Vec<(BuyerKey, Unpaid)>) -> Restored {
    add_all(buyers, |(key, unpaid)| ledger.unpaid.restore(key, unpaid))
}
