//! The commit point of an order, which is the log entry that decides its sale, and the steps that then complete the
//! sale.

use probes::planted;

use crate::Money;
use crate::change::Change;
use crate::command::{CloseReason, Command};
use crate::ids::*;
use crate::limits::PINNING_TIMEOUT_MS;
use crate::messages::Message;
use crate::orders::OrderState;
use crate::outcome::Rejection;
use crate::state::Ledger;

impl Ledger {
    /// THE COMMIT POINT: one log entry of the home shard decides that the whole order is sold (P2).
    ///
    /// Before it, every leg is pinned, nothing is sold, and the payment is at most authorized. After it, no
    /// leg can refuse to be sold, because only the home shard unpins a leg, and it never unpins a committed
    /// order. The same entry makes the capture pending (P4).
    pub(crate) fn commit(&mut self, id: OrderId, now: Timestamp) {
        let Ok(prepared) = self.prepare_commit(id, now) else {
            return self.abort_commit(id, now);
        };
        self.commit_steps();
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        // A bank transfer was counted when the buyer chose it.
        if !order.is_by_office() && !order.is_by_bank_transfer() {
            let counts = self.checkouts.at(order.event, now);
            counts.paid += 1;
            counts.authorized += u64::from(!order.amount().is_zero());
        }
        order.set_listed_seats(false);
        self.vouchers.remove_bank_transfer(order);
        if matches!(order.state(), OrderState::AuthUnknown { .. }) {
            probes::reached(probes::Mark::DoubtThenCommitted);
        }
        order.set_buyer_action(None);
        order.forget_waiting();
        order.set_shown_prices(Vec::new());
        let captured = order.amount().is_zero();
        order.enter(OrderState::Committed { captured }, &mut self.due);
        let committed = Change::OrderCommitted {
            order: order.reference(),
        };
        self.feed.record(&mut self.seats.changes, committed);
        let local = order.is_local();
        for number in 0..order.legs.len() {
            let leg = order.leg_key(number);
            if local {
                self.seats
                    .sell(leg, now, &mut self.tickets, &mut self.due)
                    .expect("a pinned leg can be sold, because no deadline ends a pin");
                order.set_sold(number);
            } else {
                self.outboxes.send(order.legs[number].shard, Message::Sell { leg });
            }
        }
        self.on_seats_sold(prepared, now);
        if local {
            self.paid_when_complete(id);
        }
    }

    /// Defers the present command until other shards have prepared their part of an order's commit, for example the
    /// refund to the seller of a resale ticket. Returns `Busy` until those shards have answered. A shard's refusal is
    /// not an error here, because [`Self::commit`] handles it.
    pub(super) fn wait_for_commit_steps(&mut self, id: OrderId, now: Timestamp) -> Result<(), Rejection> {
        if self.commit_may_ask(id) && matches!(self.prepare_commit(id, now), Err(Rejection::Busy)) {
            Err(Rejection::Busy)
        } else {
            Ok(())
        }
    }

    /// Completes the sale of an order that costs nothing and whose seats are pinned.
    ///
    /// The sale may need answers from other shards, for example about the refund to the seller of a resale ticket. The
    /// calling command cannot wait for these answers. In that case, this function runs a nested `StartPayment` command,
    /// which waits and then completes the sale.
    pub(super) fn commit_free(&mut self, id: OrderId, now: Timestamp) {
        let may_ask = self.commit_may_ask(id);
        let Some(order) = self.orders.get_mut(&id).filter(|_| may_ask) else {
            return self.commit(id, now);
        };
        order.legs.iter_mut().for_each(|leg| leg.pinned = true);
        let deadline = now.plus_ms(PINNING_TIMEOUT_MS);
        order.enter(OrderState::Pinning { deadline }, &mut self.due);
        let again = Command::StartPayment {
            order: id,
            buyer: order.buyer,
            method: String::new(),
            instrument: None,
            price: Some(Money::ZERO),
        };
        // After a rejection the buyer's next request tries again, or the deadline ends the payment.
        let _ = self.run_inside(&again, Default::default());
    }

    /// Ends an order whose sale cannot be completed. If the order's payment was authorized, the authorization is
    /// cancelled first.
    fn abort_commit(&mut self, id: OrderId, now: Timestamp) {
        probes::reached(probes::Mark::BoughtSeatUsed);
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        order.set_buyer_action(None);
        match order.amount() {
            Money::ZERO => self.end_order(id, CloseReason::LegLost, now),
            _ => self.cancel_payment(id, now),
        }
    }

    /// Handles [`Message::LegSold`]: records the tickets of one leg, and marks the order as paid if nothing else is
    /// missing.
    pub(crate) fn leg_sold(&mut self, leg: LegKey, tickets: &[TicketId]) {
        let Some(order) = self.orders.get_mut(&leg.order) else {
            return;
        };
        // An order in a later state has already received this message for every leg.
        if !matches!(order.state(), OrderState::Committed { .. }) {
            return;
        }
        let number = usize::from(leg.leg);
        if number >= order.legs.len() {
            return;
        }
        order.note_tickets(number, tickets);
        self.paid_when_complete(leg.order);
    }

    pub(super) fn captured(&mut self, id: OrderId) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        if matches!(order.state(), OrderState::Committed { .. }) {
            order.enter(OrderState::Committed { captured: true }, &mut self.due);
            self.paid_when_complete(id);
        }
    }

    /// Moves a committed order to `Paid` once all legs are sold and the payment is captured.
    fn paid_when_complete(&mut self, id: OrderId) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let sold = order.all_sold() || planted!(PaidBeforeSold);
        if sold && order.state() == (OrderState::Committed { captured: true }) {
            order.enter(OrderState::Paid, &mut self.due);
            let paid = Change::OrderPaid {
                order: order.reference(),
                amount: order.amount(),
            };
            self.feed.record(&mut self.seats.changes, paid);
            self.on_order_paid(id);
        }
    }
}
