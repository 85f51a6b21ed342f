//! The reference to an order in a change.

use crate::ids::{BuyerId, EventId, OrderId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OrderRef {
    pub order: OrderId,
    pub event: EventId,
    pub buyer: BuyerId,
}
