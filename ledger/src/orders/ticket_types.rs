//! Choice of a ticket type, such as "child", for each seat of a held order. The price follows from it.

use super::{Order, OrderState};
use crate::ids::*;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;

impl Ledger {
    /// Handles [`Command::SetTicketTypes`](crate::Command::SetTicketTypes): sets the ticket type of each seat of a held
    /// order, and prices it again.
    pub(crate) fn set_ticket_types(&mut self, id: OrderId, buyer: BuyerId, types: &[u8]) -> Outcome {
        let event = self.changeable_order(id, buyer)?.event;
        let state = self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        let voucher = order.voucher();
        let priced = order.set_prices(&state.plan, types, voucher, self.version);
        priced.ok_or(Rejection::OrderInvalid)?;
        self.on_prices_changed(id);
        self.payment_acceptance(id)
    }

    /// The buyer's held order, provided that its price and its buyer can still be changed. The order is rejected if it
    /// is being paid or waits for a bank transfer.
    pub(crate) fn changeable_order(&self, id: OrderId, buyer: BuyerId) -> Result<&Order, Rejection> {
        match self.own_held_order(id, buyer)? {
            order if order.is_by_bank_transfer() => Err(Rejection::OrderAwaitsTransfer),
            order => Ok(order),
        }
    }

    /// The buyer's order, if it holds its seats and is not being paid; otherwise the rejection that says why not.
    pub(crate) fn own_held_order(&self, id: OrderId, buyer: BuyerId) -> Result<&Order, Rejection> {
        let Some(order) = self.orders.get(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            return Err(Rejection::OrderClosed { why: closed.why });
        };
        if order.buyer != buyer {
            return Err(Rejection::OrderNotOfBuyer);
        }
        match order.state() {
            OrderState::Held => Ok(order),
            OrderState::Opening { .. } => Err(Rejection::OrderNotHeldYet),
            _ => Err(Rejection::OrderInPayment),
        }
    }
}
