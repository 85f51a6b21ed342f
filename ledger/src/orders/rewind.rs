//! Deadlines of orders after a reset of the clock (`state/reset_clock.rs`).

use super::{Order, OrderState, ProviderTime};
use crate::change::Change;
use crate::clock::Rewind;
use crate::limits::{
    BUYER_ACTION_TIMEOUT_MS, PAYMENT_ACCEPTED_TIMEOUT_MS, PAYMENT_UNKNOWN_TIMEOUT_MS, PINNING_TIMEOUT_MS,
};
use crate::payments::BuyerAction;
use crate::state::Ledger;

impl Ledger {
    /// Adjusts the deadlines of all unsold orders after the ledger's clock was set back. The deadlines of their legs
    /// are not adjusted, because an order releases its legs anyway when it expires.
    pub(crate) fn rewind_orders(&mut self, rewind: Rewind) {
        let unsold = |order: &Order| (!order.is_sold()).then_some(order.id);
        let mut ids = self.orders.find_some(usize::MAX, unsold);
        ids.sort_unstable();
        for id in ids {
            let Some(order) = self.orders.get_mut(&id) else {
                continue;
            };
            let before = order.until;
            order.change(&mut self.due, |order| order.rewind(rewind));
            order.enter(rewound(order.state(), rewind), &mut self.due);
            if order.until != before {
                let (until, order) = (order.until, order.reference());
                let moved = Change::OrderExtended { order, until };
                self.feed.record(&mut self.seats.changes, moved);
            }
        }
    }
}

impl Order {
    fn rewind(&mut self, rewind: Rewind) {
        if self.is_reservation() {
            let hold_ms = self.until.since_ms(self.opened_at().min(rewind.to));
            self.hold_ms = u32::try_from(hold_ms).unwrap_or(u32::MAX);
        } else {
            self.until = rewind.limit(self.until, self.hold_ms.into());
        }
        let time = self.provider_time();
        let since = time.since.map(|since| since.min(rewind.to));
        self.set_provider_time(ProviderTime { since, ..time });
        let action = self.buyer_action().cloned().map(|action| BuyerAction {
            until: rewind.limit(action.until, BUYER_ACTION_TIMEOUT_MS),
            ..action
        });
        self.set_buyer_action(action);
    }
}

fn rewound(mut state: OrderState, rewind: Rewind) -> OrderState {
    let (deadline, timeout_ms) = match &mut state {
        OrderState::Pinning { deadline } => (deadline, PINNING_TIMEOUT_MS),
        OrderState::AuthPending { deadline } | OrderState::AuthUnknown { deadline } => {
            (deadline, PAYMENT_UNKNOWN_TIMEOUT_MS)
        }
        OrderState::AwaitingBuyer { deadline } => (deadline, BUYER_ACTION_TIMEOUT_MS),
        OrderState::AuthAccepted { deadline } => (deadline, PAYMENT_ACCEPTED_TIMEOUT_MS),
        OrderState::Opening { .. }
        | OrderState::Held
        | OrderState::Cancelling
        | OrderState::Committed { .. }
        | OrderState::Paid
        | OrderState::Refunding
        | OrderState::Refunded => return state,
    };
    *deadline = rewind.limit(*deadline, timeout_ms);
    state
}
