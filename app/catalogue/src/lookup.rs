//! The questions about one buyer that the routes of a sale ask a shard. A front node sends them to a core node (ADR
//! 0100).

use ledger::quotas::Claimant;
use ledger::{BuyerId, EventId, Ledger, OrderId};

/// Each has a number or nothing as its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lookup {
    /// The number of the buyer's verified entry in the roster of the event's waiting room.
    RosterIndex { event: EventId, buyer: BuyerId },
    /// When the turn ends in which the buyer has reserved seats, in ms since the Unix epoch.
    TurnEnd { event: EventId, buyer: BuyerId },
    /// The deadline of an order that belongs to the buyer and is not closed, in ms since the Unix epoch. Orders of the
    /// box office are left out, because only the people's store knows whether their address was corrected.
    OpenOrder { order: OrderId, buyer: BuyerId },
    /// The buyer's claimed home shard, at any night of the event's tour.
    Home { event: EventId, buyer: BuyerId },
}

impl Lookup {
    pub fn answer(self, ledger: &Ledger) -> Option<u64> {
        match self {
            Self::Home { event, buyer } => Some(ledger.home_in_tour(event, Claimant::Person(buyer))?.0.into()),
            Self::RosterIndex { event, buyer } => Some(ledger.waiting_room(event)?.entry_of(buyer)?.to_number()),
            Self::TurnEnd { event, buyer } => Some(ledger.turn_end(event, buyer)?.0),
            Self::OpenOrder { order, buyer } => {
                let order = ledger
                    .order(order)
                    .filter(|order| order.buyer == buyer && !order.is_by_office());
                order.map(|order| order.until.0)
            }
        }
    }
}
