//! Handles passed deadlines (P5). Handling one late is harmless, because every decision compares the deadline
//! with the clock again.

use super::OrderState;
use crate::command::CloseReason;
use crate::due::Due;
use crate::ids::*;
use crate::limits::DEADLINES_PER_TICK_MAX;
use crate::outcome::{Outcome, Receipt};
use crate::state::Ledger;

impl Ledger {
    /// Handles a bounded number of passed deadlines in the order of the due index.
    pub(crate) fn tick(&mut self, now: Timestamp) -> Outcome {
        let mut swept = 0;
        while swept < probes::limit(DEADLINES_PER_TICK_MAX, 3) {
            let Some((_, due)) = self.due.pop_due(now) else {
                break;
            };
            swept += 1;
            match due {
                Due::Order(order) => self.order_due(order, now),
                // Fallback for an order of another home shard that sends no messages.
                Due::Leg(leg) => {
                    self.seats.expire(leg, now, &mut self.due);
                }
                Due::WaitingRoom(event) => self.waiting_room_due(event, now),
                Due::Stock(event) => self.stock_due(event, now),
                Due::Resale(ticket) => self.resale_due(ticket, now),
            }
        }
        swept += self.continue_refunds(now) + self.abort_overdue(now);
        Ok(Receipt::Ticked {
            swept: swept as u32,
        })
    }

    /// Handles `Due::Order`.
    fn order_due(&mut self, id: OrderId, now: Timestamp) {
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
            OrderState::AuthPending { .. } | OrderState::AuthUnknown { .. } => {
                self.cancel_payment(id, now)
            }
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
