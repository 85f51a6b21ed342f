//! The tables of payments, credit and postings.

use super::table::{Restored, Scope, Table, add_all, chunks};
use super::{Ledger, lists};
use crate::Money;
use crate::credit::Account;
use crate::ids::OrderId;
use crate::journal::{Journal, Posting};
use crate::orders::Order;
use crate::part::Part;
use crate::payments::{Attempt, AttemptKey, Paid, PaymentKind};

pub(super) const INSTRUMENTS: Table = Table {
    save: |ledger| chunks(ledger.instruments.iter(), Part::Instruments),
    digest: |ledger, digest| digest.put_all("instruments", ledger.instruments.iter()),
    scope: Scope::Archived {
        slice: |ledger, slice| {
            let paid = |id: &OrderId| Some((*id, ledger.instruments.get(*id)?));
            chunks(slice.orders.iter().filter_map(paid), Part::Instruments)
        },
        drop: |ledger, slice| {
            for id in &slice.orders {
                ledger.instruments.forget(*id);
            }
        },
    },
    close: Some(|ledger, id| _ = ledger.instruments.forget(id)),
    dry_run: None,
    rewind: None,
    repair: None,
};

pub(super) fn restore_instruments(ledger: &mut Ledger, orders: Vec<(OrderId, Paid)>) -> Restored {
    add_all(orders, |(id, paid)| ledger.instruments.restore(id, paid))
}

pub(super) const PAYMENTS: Table = Table {
    save: |ledger| {
        let all = ledger.payments.sorted().into_iter();
        chunks(all.map(|(key, it)| (key.order, it.clone())), Part::Attempts)
    },
    digest: |ledger, digest| digest.put_all("attempts", ledger.payments.sorted()),
    scope: Scope::Archived {
        slice: |ledger, slice| {
            let orders = slice.orders.iter().filter_map(|id| ledger.order(*id));
            let keys = orders.flat_map(|order| ledger.payments.keys_of(order));
            let attempt = |key: AttemptKey| Some((key.order, ledger.payments.get(key)?.clone()));
            chunks(keys.filter_map(attempt), Part::Attempts)
        },
        drop: |ledger, slice| {
            for order in slice.orders.iter().filter_map(|id| ledger.orders.get(id)) {
                ledger.payments.forget_order(order);
            }
        },
    },
    // Attempts stay until their money is settled and the closed order is forgotten.
    close: None,
    dry_run: Some(copy_payments),
    rewind: Some(|ledger, rewind| ledger.payments.rewind(rewind)),
    repair: Some(|ledger, _| {
        for key in ledger.payments.unfinished().collect::<Vec<_>>() {
            ledger.payments.change(key, |it| it.unknown = true);
        }
    }),
};

fn copy_payments(ledger: &Ledger, order: &Order, copy: &mut Ledger) {
    let kinds = [PaymentKind::Checkout, PaymentKind::Surcharge, PaymentKind::Part];
    for attempt in kinds.into_iter().flat_map(PaymentKind::numbers) {
        let order = order.id;
        if let Some(known) = ledger.payments.get(AttemptKey { order, attempt }) {
            copy.payments.insert(order, known.clone());
        }
    }
}

pub(super) fn restore_attempts(ledger: &mut Ledger, attempts: Vec<(OrderId, Attempt)>) -> Restored {
    add_all(attempts, |(id, it)| ledger.payments.insert(id, it))
}

pub(super) const BALANCES: Table = Table {
    save: |ledger| chunks(ledger.balances.iter(), Part::Balances),
    digest: |ledger, digest| digest.put_unless_empty("credit", ledger.balances.iter()),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

pub(super) fn restore_balances(ledger: &mut Ledger, balances: Vec<(Account, Money)>) -> Restored {
    add_all(balances, |(of, amount)| ledger.balances.add(of, amount))
}

pub(super) const JOURNAL: Table = Table {
    save: |ledger| lists::save(&ledger.journal.stored, Part::Postings),
    digest: |ledger, digest| {
        let Journal {
            stored,
            // Empty between commands.
            open: _,
            // It follows from the postings.
            index: _,
        } = &ledger.journal;
        digest.put_unless_empty("postings", stored);
    },
    scope: Scope::Archived {
        slice: |ledger, slice| lists::slice(&ledger.journal.stored, slice, Part::Postings),
        drop: |ledger, slice| {
            ledger.unindex_postings(slice.event);
            lists::drop(&mut ledger.journal.stored, slice);
        },
    },
    // Only paid orders have postings.
    close: None,
    dry_run: Some(|ledger, order, copy| lists::copy(&ledger.journal.stored, order, &mut copy.journal.stored)),
    rewind: None,
    repair: None,
};

pub(super) fn restore_postings(ledger: &mut Ledger, postings: Vec<(OrderId, Posting)>) -> Restored {
    lists::restore(&mut ledger.journal.stored, postings)
}
