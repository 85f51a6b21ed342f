//! The terms of an exchange, and the amounts that follow from them.

use std::hash::{Hash, Hasher};

use crate::credit::Credit;
use crate::ids::*;
use crate::order_types::LegWant;
use crate::payments::OfficeWay;
use crate::{Money, PlaceMask};

/// The content of [`Command::ExchangeTickets`](crate::Command::ExchangeTickets).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExchangeTickets {
    /// The paid order whose tickets are exchanged. The API server verifies that its home shard exists, and that both
    /// events have the same organizer.
    pub from: OrderId,
    /// The tickets to exchange. They must be valid, held by the buyer, and not scanned for entry.
    pub tickets: Vec<TicketId>,
    /// The value of the old tickets that was shown to the clerk. The exchange is refused if the tickets now have a
    /// different value.
    pub value: TicketValue,
    /// The id of the new order that the exchange creates, chosen by the caller. The new order's home must be this
    /// shard.
    pub order: OrderId,
    pub event: EventId,
    /// The seats of the new order: one explicitly chosen seat for each exchanged ticket. Several legs may request
    /// numbered seats of the same section.
    pub legs: Vec<LegWant>,
    /// The ticket type of each seat.
    pub types: Vec<u8>,
    /// What the clerk charges for each seat, in money and credit together.
    pub prices: Vec<Money>,
    pub clerk: BuyerId,
    /// The payment method with which the clerk collects a surcharge. Required only if there is one.
    pub way: Option<OfficeWay>,
    /// Whether the clerk pays out the price difference at once if the new tickets cost less, such as 20 when a ticket
    /// of 50 is exchanged for one of 30. This applies only to money that was paid at a till. With `false`, that money
    /// becomes a debt to the buyer.
    pub pay_out: bool,
    /// The places of the new order whose tickets are complimentary. `None` below cluster version 7.
    pub complimentary: Option<PlaceMask>,
}

/// Hashes the command for the digest by which replicas compare their state. The field `complimentary` is left out while
/// it is `None`, so that earlier releases, which lack this field, compute the same digest.
impl Hash for ExchangeTickets {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            from,
            tickets,
            value,
            order,
            event,
            legs,
            types,
            prices,
            clerk,
            way,
            pay_out,
            complimentary,
        } = self;
        (
            from, tickets, value, order, event, legs, types, prices, clerk, way, pay_out,
        )
            .hash(state);
        if let Some(mask) = complimentary {
            mask.hash(state);
        }
    }
}

/// The value of tickets that are given up in an exchange: the money and the store credit that a refund of them would
/// give back. It also names the tickets' buyer and event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TicketValue {
    pub event: EventId,
    pub buyer: BuyerId,
    /// ISO 4217 code of the currency.
    pub currency: [u8; 3],
    pub money: Money,
    /// The box office payment method, such as cash, with which the exchanged tickets were paid. `None` if they were
    /// paid online or with several methods.
    ///
    /// If this is `None` and the new order is refunded later, the money from the exchanged tickets has to be paid out
    /// separately.
    pub way: Option<OfficeWay>,
    pub credit: Option<Credit>,
    /// Whether `money` includes test money. From cluster version 8 on.
    pub is_test: bool,
}

impl Hash for TicketValue {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            event,
            buyer,
            currency,
            money,
            way,
            credit,
            is_test,
        } = self;
        (event, buyer, currency, money, way, credit).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if *is_test {
            is_test.hash(state);
        }
    }
}

/// How the new order of an exchange is paid, and how much of the old tickets' value is left over.
///
/// Example: the old tickets were paid with €10 of store credit and €40 of money. If the new tickets cost €70, the buyer
/// pays a surcharge of €20. If they cost €30, they are paid with the €10 of credit and €20 of the money, and the other
/// €20 are refunded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settlement {
    /// The store credit that had paid for the old tickets and now pays for the new tickets of the exchange. If the old
    /// tickets were paid with both credit and money, the credit is used first.
    pub credit: Money,
    /// The part of the money paid for the old tickets that the exchange uses to pay for the new tickets. Store credit
    /// is not included.
    pub carried: Money,
    pub surcharge: Money,
    pub refund: Money,
}

impl ExchangeTickets {
    pub(super) fn price(&self) -> Money {
        self.prices.iter().copied().fold(Money::ZERO, Money::saturating_add)
    }

    pub fn settlement(&self) -> Settlement {
        let credit = self
            .value
            .credit
            .map_or(Money::ZERO, |credit| credit.amount)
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
