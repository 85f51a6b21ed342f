//! Refund of a whole paid order. The log entry that starts the refund also frees the seats.

use super::attempt::{AttemptKey, AttemptState};
use crate::buyers::BuyerKey;
use crate::change::Change;
use crate::ids::*;
use crate::orders::{Order, OrderState};
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

impl Ledger {
    pub(crate) fn start_refund(&mut self, id: OrderId, now: Timestamp) -> Outcome {
        self.refund_order_less_fee(id, 0, Money::ZERO, now)
    }

    /// Begins the refund of a whole order; for a paid order, this always succeeds. `kept_share` is the fee that the
    /// caller has already retained, in hundredths of a percent of the price. Example: with 1,000 (10 %), an order of 50
    /// refunds 45. `fee` is the retained amount.
    pub(super) fn refund_order_less_fee(
        &mut self,
        id: OrderId,
        kept_share: u16,
        fee: Money,
        now: Timestamp,
    ) -> Outcome {
        self.begin_posting(id);
        let Some(order) = self.orders.get_mut(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            return Err(Rejection::OrderClosed { why: closed.why });
        };
        match order.state() {
            OrderState::Paid => {}
            OrderState::Refunding | OrderState::Refunded => {
                probes::reached(probes::Mark::RefundedAgain);
                self.try_refunds_again(id, PlaceMask::ALL, now);
                return self.payment_acceptance(id);
            }
            _ => return Err(Rejection::RefundImpossible),
        }
        let key = AttemptKey {
            order: id,
            attempt: order.attempts,
        };
        let is_counted = self.version >= version::FOREIGN_REFUNDS_COUNTED;
        let free = if is_counted {
            // All of the money may have been returned before, and free tickets be left.
            self.payments.kept(key).is_zero()
        } else {
            order.amount().is_zero()
        };
        let state = if free {
            OrderState::Refunded
        } else {
            OrderState::Refunding
        };
        order.enter(state, &mut self.due);
        let buyer = BuyerKey {
            event: order.event,
            buyer: order.buyer,
        };
        let plan = self.events.get(&order.event).map(|state| &state.plan);
        let seats = plan.map_or(order.seat_count(), |plan| order.admission_count(plan));
        let order = order.reference();
        probes::reached(probes::Mark::Refunded);
        self.record_change(Change::RefundStarted { order });
        if free {
            self.record_change(Change::OrderRefunded { order });
        }
        let (version, offset) = (self.version, self.refund_key_offset(id));
        let online = self.new_refund_call(id);
        let claim = self.orders.get(&id).map(|it| self.claim_for(it, it.places_left(), fee));
        self.payments.change(key, |attempt| {
            // An order that became free after its card was declined has a payment without money.
            if attempt.state == AttemptState::Captured || !is_counted {
                let next = if free && is_counted {
                    AttemptState::Refunded
                } else {
                    attempt.refund_state(version, online)
                };
                attempt.enter(next, now);
                if next == online {
                    attempt
                        .rare
                        .change_refund(|it| (it.request, it.claim) = (offset, claim.unwrap_or_default()));
                }
            }
        });
        self.buyers.give_back(buyer, seats);
        self.instruments.forget(id);
        let order = self.orders.remove(&id).expect("the order was found above");
        self.release_legs(&order, now);
        self.vouchers.give_back(&order, order.voucher_tickets());
        self.orders.insert(order);
        self.refund_surcharges(id, now);
        self.on_order_refunded(id, kept_share);
        self.payment_acceptance(id)
    }

    /// Handles the provider's report that a payment was refunded in full, usually in the provider's dashboard: the
    /// order's tickets become void.
    ///
    /// If the ledger already shows the whole payment as refunded, the report is rejected as stale. Example: an order
    /// has one paid and one complimentary ticket, and Usher refunds the paid ticket. The provider then reports a full
    /// refund, which must not void the complimentary ticket.
    pub(super) fn refunded_by_provider(&mut self, key: AttemptKey, now: Timestamp) -> Outcome {
        let order = self.orders.get(&key.order);
        let is_paid = |order: &Order| order.attempts == key.attempt && order.state() == OrderState::Paid;
        let is_known = self.version >= version::FOREIGN_REFUNDS_COUNTED && self.payments.kept(key).is_zero();
        if !order.is_some_and(is_paid) || is_known || self.version >= version::REFUND_FACTS {
            return Err(Rejection::PaymentStale);
        }
        self.void_refunded_order(key, now)
    }

    /// Voids the tickets of a paid order whose payment was refunded in the provider's dashboard.
    pub(super) fn void_refunded_order(&mut self, key: AttemptKey, now: Timestamp) -> Outcome {
        probes::reached(probes::Mark::RefundedByProvider);
        self.start_refund(key.order, now)?;
        let in_dashboard = self.version >= version::JOURNAL;
        self.payments.change(key, |attempt| {
            attempt.enter(AttemptState::Refunded, now);
            attempt.rare.change_refund(|it| it.in_dashboard = in_dashboard);
        });
        self.refunded(key.order);
        self.payment_acceptance(key.order)
    }

    /// Marks an order as `Refunded` after its refund was settled outside the usual call to the payment provider, for
    /// example by a clerk's payout. `key` identifies the refunded payment. Nothing happens unless that is the order's
    /// main payment.
    pub(crate) fn refund_ended(&mut self, key: AttemptKey) {
        if self.orders.get(&key.order).map(Order::payment_key) == Some(key) {
            self.refunded(key.order);
        }
    }

    pub(super) fn refunded(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get_mut(&id)
            && order.state() == OrderState::Refunding
        {
            order.enter(OrderState::Refunded, &mut self.due);
            let refunded = Change::OrderRefunded {
                order: order.reference(),
            };
            self.feed.record(&mut self.seats.changes, refunded);
        }
    }
}
