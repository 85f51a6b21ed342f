//! Dry runs of refunds, on copies of the orders concerned.
//!
//! Each refund and each kept fee takes one of an order's few payment numbers, and how many a command needs depends on all of its
//! earlier steps. So the command first runs those steps on a copy, and changes the ledger only if they succeed there.

use crate::ids::OrderId;
use crate::ledger::Ledger;
use crate::payments::{AttemptKey, PaymentKind};

impl Ledger {
    /// A ledger with these orders and their payments. It has no seats, events or buyers, so steps skip what concerns those.
    pub(crate) fn dry_run_copy(&self, orders: impl IntoIterator<Item = OrderId>) -> Self {
        let mut copy = Self::new(self.shard);
        copy.version = self.version;
        copy.clock = self.clock;
        for order in orders.into_iter().filter_map(|id| self.orders.get(&id)) {
            if copy.orders.get(&order.id).is_some() {
                continue;
            }
            copy.orders.insert(order.clone());
            if let Some(disputes) = self.disputes.get(&order.id) {
                copy.disputes.insert(order.id, disputes.clone());
            }
            let kinds = [
                PaymentKind::Checkout,
                PaymentKind::Surcharge,
                PaymentKind::Part,
            ];
            for attempt in kinds.into_iter().flat_map(PaymentKind::numbers) {
                let order = order.id;
                if let Some(known) = self.payments.get(AttemptKey { order, attempt }) {
                    copy.payments.insert(order, known.clone());
                }
            }
        }
        copy
    }
}
