//! The terms of an exchange, and the amounts that follow from them. All amounts are in minor units.

use crate::credit::Credit;
use crate::ids::*;
use crate::order_types::LegWant;
use crate::payments::OfficeWay;

/// The content of [`Command::ExchangeTickets`](crate::Command::ExchangeTickets).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ExchangeTickets {
    /// The paid order. The API server verifies that its home shard exists, and that both events have the same organizer.
    pub from: OrderId,
    /// Valid ones that the buyer holds, and that were not scanned for entry.
    pub tickets: Vec<TicketId>,
    /// Nothing is exchanged if the tickets have another value by now.
    pub value: TicketValue,
    /// The new order, chosen by the caller. Its home must be this shard.
    pub order: OrderId,
    pub event: EventId,
    /// As many named seats as tickets. The numbered seats of a section can be in several legs.
    pub legs: Vec<LegWant>,
    /// The ticket type of each seat.
    pub types: Vec<u8>,
    /// What the clerk charges for each seat, in money and credit together.
    pub prices: Vec<u64>,
    pub clerk: BuyerId,
    /// How the clerk takes a surcharge.
    pub way: Option<OfficeWay>,
    /// Whether the clerk pays out at once what tills have taken of the difference to a lower price. Otherwise it is owed.
    pub pay_out: bool,
}

/// What a refund of some tickets would return, and to whom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TicketValue {
    pub event: EventId,
    pub buyer: BuyerId,
    /// ISO 4217.
    pub currency: [u8; 3],
    pub money: u64,
    /// How the box office has taken the money. `None` if it was paid online or with several methods: only a separate payout refunds it.
    pub way: Option<OfficeWay>,
    pub credit: Option<Credit>,
}

/// The sources from which the new order is paid, and the money that is left over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settlement {
    /// Credit of the old tickets. It is used before their money.
    pub credit: u64,
    /// Money of the old tickets.
    pub carried: u64,
    pub surcharge: u64,
    pub refund: u64,
}

impl ExchangeTickets {
    pub(super) fn price(&self) -> u64 {
        self.prices.iter().copied().fold(0, u64::saturating_add)
    }

    pub fn settlement(&self) -> Settlement {
        let credit = self
            .value
            .credit
            .map_or(0, |credit| credit.amount)
            .min(self.price());
        let money = self.price() - credit;
        let carried = money.min(self.value.money);
        Settlement {
            credit,
            carried,
            surcharge: money - carried,
            refund: self.value.money - carried,
        }
    }
}
