//! Expiry of an order's deadlines (P5).

use super::OrderState;
use crate::command::CloseReason;
use crate::ids::*;
use crate::state::Ledger;

impl Ledger {
    /// Handles `Due::Order`, which fires at an order's next deadline. Depending on the order's state, it ends the
    /// order, requests the legs that are not held yet, gives up the payment, or asks the provider about the payment.
    pub(crate) fn order_due(&mut self, id: OrderId, now: Timestamp) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let expired = now >= order.until;
        match order.state() {
            OrderState::Opening { .. } | OrderState::Held if expired => {
                self.end_order(id, CloseReason::Expired, now);
            }
            OrderState::Opening { driven: false } => self.request_legs(id),
            OrderState::Pinning { .. } if expired => {
                probes::reached(probes::Mark::ExpiredWhilePinning);
                self.end_order(id, CloseReason::Expired, now);
            }
            OrderState::Pinning { .. } => {
                probes::reached(probes::Mark::PinningGivenUp);
                self.unpin_to_held(id, now);
            }
            OrderState::AuthPending { .. } | OrderState::AuthUnknown { .. } => self.cancel_payment(id, now),
            // The buyer may have acted and closed the page.
            OrderState::AwaitingBuyer { .. } => self.ask_about_action(id, "", now),
            OrderState::AuthAccepted { .. } => self.cancel_payment(id, now),
            // No longer a hold, or a state without a deadline.
            OrderState::Opening { driven: true }
            | OrderState::Held
            | OrderState::Cancelling
            | OrderState::Committed { .. }
            | OrderState::Paid
            | OrderState::Refunding
            | OrderState::Refunded => {}
        }
    }
}
