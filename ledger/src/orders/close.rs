//! Closing of unpaid orders. Their seats are freed and stop counting towards the buyer's purchase limit, and the orders
//! are remembered as closed.

use probes::planted;

use super::{ClosedOrder, Order, OrderState};
use crate::buyers::BuyerKey;
use crate::change::Change;
use crate::command::CloseReason;
use crate::due::Due;
use crate::ids::*;
use crate::messages::Message;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    pub(crate) fn close_order(&mut self, id: OrderId, buyer: BuyerId, why: CloseReason, now: Timestamp) -> Outcome {
        let Some(order) = self.orders.get(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            let same = closed.why == why || self.version < version::CLOSED_FOR_ONE_REASON;
            return if closed.buyer != buyer {
                Err(Rejection::OrderNotOfBuyer)
            } else if same {
                Ok(Acceptance::OrderClosed)
            } else {
                Err(Rejection::OrderClosed { why: closed.why })
            };
        };
        if order.buyer != buyer {
            return Err(Rejection::OrderNotOfBuyer);
        }
        if !order.is_hold() && !planted!(PaidOrderGivenBack) {
            return Err(Rejection::OrderInPayment);
        }
        self.end_order(id, why, now);
        Ok(Acceptance::OrderClosed)
    }

    /// Ends an unpaid order. If the order has a payment attempt, the caller must deal with that attempt.
    pub(crate) fn end_order(&mut self, id: OrderId, why: CloseReason, now: Timestamp) {
        self.forget_closed_order(id);
        let Some(order) = self.orders.remove(&id) else {
            return;
        };
        if let Some(at) = order.deadline() {
            self.due.clear(at, Due::Order(id));
        }
        self.count_unpaid(&order, why, now);
        self.vouchers.give_back(&order, order.voucher_tickets());
        self.on_order_closed(&order, why, now);
        self.release_legs(&order, now);
        self.record_change(Change::OrderClosed {
            order: order.reference(),
            why,
        });
        self.buyers.give_back(
            BuyerKey {
                event: order.event,
                buyer: order.buyer,
            },
            self.admission_count(&order),
        );
        self.closed.remember(ClosedOrder::new(&order, why, now));
    }

    /// Counts an order that has ended unpaid against its buyer, who gets a cooldown after too many unpaid orders. The
    /// order is not counted if the buyer had no chance to pay it.
    fn count_unpaid(&mut self, order: &Order, why: CloseReason, now: Timestamp) {
        let with_payments = self.version >= version::UNCONFIRMED_PAYMENTS_COUNTED;
        // The payment waited for the buyer, and ended without success.
        let is_unconfirmed = order.buyer_action().is_some()
            && with_payments
            && matches!(why, CloseReason::PaymentCancelled | CloseReason::Declined);
        let could_pay = match why {
            CloseReason::Cancelled | CloseReason::Declined => true,
            CloseReason::Expired => match order.state() {
                OrderState::Opening { .. } => false,
                // The buyer has paid in time, and another shard did not answer.
                OrderState::Pinning { .. } => !with_payments,
                _ => true,
            },
            CloseReason::PaymentCancelled => is_unconfirmed,
            CloseReason::Refused | CloseReason::LegLost | CloseReason::CaptureRefused => false,
        };
        if !could_pay || order.is_by_office() || self.version < version::UNPAID_ORDERS_LIMITED {
            return;
        }
        let key = BuyerKey {
            event: order.event,
            buyer: order.buyer,
        };
        if let Some(unpaid) = self.unpaid_in_tour(key) {
            self.unpaid.restore(key, unpaid);
        }
        if let Some(event) = self.events.get(&order.event) {
            if is_unconfirmed && self.unpaid.is_first_unconfirmed(key) {
                probes::reached(probes::Mark::FirstUnconfirmedPayment);
                return;
            }
            let waited_ms = order.provider_time().until(now);
            let held_ms = now.since_ms(order.opened_at()).saturating_sub(waited_ms);
            let rules = &event.plan.rules;
            // Cancelling is the only way for a buyer to change such an order, so it counts like an ordinary hold.
            let held_ms = if order.is_by_bank_transfer() && why == CloseReason::Cancelled {
                held_ms.min(rules.hold_ms)
            } else {
                held_ms
            };
            let seats = order.admission_count(&event.plan).max(1);
            let version = self.version;
            if self.unpaid.add(key, seats, held_ms, rules, version, now) {
                self.end_turns(key, now);
            }
        }
    }

    /// Frees the seats of all legs of an order, sold ones included: in this shard at once, and in other shards by
    /// message.
    ///
    /// A leg in this shard is freed directly even if earlier messages about it are still in the outbox. Their handlers
    /// ignore a leg that no longer exists.
    pub(crate) fn release_legs(&mut self, order: &Order, now: Timestamp) {
        // The closed order itself shows that its local legs have ended, so they need not be remembered as
        // ended.
        let unsold = !order.is_sold();
        for (number, leg) in order.legs.iter().enumerate() {
            let key = order.leg_key(number);
            if leg.shard == self.shard {
                let entropy = &self.entropy;
                if unsold {
                    self.seats.release_unsold(key, entropy, now, &mut self.due);
                } else {
                    self.seats.release(key, entropy, now, &mut self.tickets, &mut self.due);
                }
            } else {
                self.outboxes.send(leg.shard, Message::Release { leg: key });
            }
        }
    }
}
