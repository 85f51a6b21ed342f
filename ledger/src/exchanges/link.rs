//! The link between the old and the new order of an exchange. Both orders store the link.
//!
//! An exchange moves money from the old order to the new one. The link also records how much of this money was later
//! lost, for example by a chargeback (ADR 0111).

use std::hash::{Hash, Hasher};

use crate::ids::*;
use crate::{Money, PlaceMask};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExchangeLink {
    /// The other order of the exchange.
    pub order: OrderId,
    /// The event of the exchange's other order. In the old order's link, this is the event of the new tickets. In the
    /// new order's link, it is the event of the old tickets.
    pub event: EventId,
    /// The places whose tickets this order has given up in the exchange. Empty in the new order.
    pub places: PlaceMask,
    pub clerk: BuyerId,
    pub at: Timestamp,
    /// The money that an exchange moved from the old order to the new order, and that was later lost by a dispute or by
    /// a refund in the provider's dashboard. The old order stores here how much of the loss it has assigned to the new
    /// order. The new order stores how much it has recorded so far.
    pub loss: CarriedLoss,
}

impl Hash for ExchangeLink {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            order,
            event,
            places,
            clerk,
            at,
            loss,
        } = self;
        (order, event, places, clerk, at).hash(state);
        // Replicas of earlier releases do not have the field, and must have the same digest.
        if *loss != CarriedLoss::default() {
            loss.hash(state);
        }
    }
}

/// The part of an exchange's money that the organizer has lost since, by a chargeback, a failed payment or a refund in
/// the provider's dashboard. Example: an exchange has moved 50 to the new order, and a chargeback then takes 30 of
/// them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct CarriedLoss {
    pub charged_back: Money,
    pub failed: Money,
    /// The part of the exchanged money that was later refunded in the payment provider's dashboard, or because the new
    /// order's event was cancelled. The amount never decreases.
    pub refunded: Money,
    /// The part of the dashboard refunds in `refunded` that later failed or was cancelled, so that the buyer did not
    /// receive it. Never decreases.
    pub cancelled: Money,
    /// Whether the whole payment has failed or was refunded, which voids all tickets that it paid for. Once `true`, it
    /// never becomes `false`.
    pub voids_tickets: bool,
}

impl CarriedLoss {
    pub(crate) fn disputed(self) -> Money {
        self.charged_back.saturating_add(self.failed)
    }

    /// The amount that the buyer has received by dashboard refunds, without those that have failed. Example: of refunds
    /// of 50, 20 have failed, so the result is 30.
    pub(crate) fn returned(self) -> Money {
        self.refunded.saturating_sub(self.cancelled)
    }

    /// Updates the loss that the new order of an exchange has recorded (`self`) with the latest report from the old
    /// order (`stated`).
    ///
    /// Disputed amounts are taken from `stated`. For refunded amounts, the higher value is kept: refunds never
    /// decrease, so a lower value means that the old order's shard has lost data in a repair.
    ///
    /// Example: `self` has a chargeback of €50 and a refund of €20. `stated` has a chargeback of €30 and no refund. The
    /// result has a chargeback of €30 and a refund of €20.
    pub fn followed_by(self, stated: Self) -> Self {
        Self {
            refunded: self.refunded.max(stated.refunded),
            cancelled: self.cancelled.max(stated.cancelled),
            voids_tickets: self.voids_tickets || stated.voids_tickets,
            ..stated
        }
    }
}

/// A breakdown of the money that a ticket exchange has moved to a new order. The money is either owed to the buyer
/// (`owed`), pays for valid tickets (`held`), or has become store credit (`credited`). If tickets of the new order were
/// exchanged again, the amounts include those later orders. Disputes are not deducted.
///
/// Example: the new order received €100 for two tickets of €50, and one ticket was then returned for store credit. So
/// €50 are `held` and €50 are `credited`.
///
/// A report of refunds can also have an entry for its own order. Its `credited` limits the credit that the refunds
/// withdraw, because the balance can include credit that orders in other shards have frozen. From cluster version 8 on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CarriedMoney {
    /// The new order of the exchange.
    pub order: OrderId,
    /// The part of the money moved by an exchange that is now owed to the buyer.
    pub owed: Money,
    /// The part of the money from the exchanged tickets that pays for tickets which are still valid.
    pub held: Money,
    /// The part of the money moved by an exchange that the buyer has since received as store credit.
    pub credited: Money,
    /// The store credit that was withdrawn because the bank has reversed the transfer. From cluster version 8 on.
    pub withdrawn: Money,
    /// Whether the buyer has received a refund without giving up tickets. For example, this is `true` if the order's
    /// tickets cost €100 and are all still valid, and €20 were refunded.
    pub has_advance: bool,
}

/// The content of [`Command::CarryLoss`](crate::Command::CarryLoss).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CarryLoss {
    /// The new order of an exchange, which takes over money that the old order has lost through a dispute or a refund
    /// in the provider's dashboard. If `loss` adds nothing to `earlier`, this can be any paid order: the command then
    /// only recalculates how much of this order's disputed money falls on each order that exchanges have made of it.
    pub order: OrderId,
    /// The loss that `order` had already recorded when the caller prepared this command. If the recorded loss has
    /// changed since, the command may be outdated and is refused.
    pub earlier: CarriedLoss,
    /// The money lost through disputes or refunds in the provider's dashboard that the old order of a ticket exchange
    /// passes on to the new order.
    pub loss: CarriedLoss,
    /// The provider's code for the old order's latest dispute.
    pub reason: String,
    /// The order `order` can itself have exchanged tickets for newer orders. This list has one entry for each of those
    /// newer orders. An entry states how much of the money that the newer order has received pays for valid tickets, is
    /// owed to the buyer, or has become store credit. See
    /// [`RecordDispute::carried`](crate::payments::RecordDispute::carried).
    pub carried: Vec<CarriedMoney>,
}
