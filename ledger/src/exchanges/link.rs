//! Record of an exchange in each of its two orders, and the amounts by which a later loss is passed along it (ADR 0121).

use std::hash::{Hash, Hasher};

use crate::ids::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExchangeLink {
    /// The other order of the exchange.
    pub order: OrderId,
    /// The event of the other order.
    pub event: EventId,
    /// Mask of the places that this order has given up; 0 in the new order.
    pub places: u64,
    pub clerk: BuyerId,
    pub at: Timestamp,
    /// The part of the exchanged money that was disputed, or refunded in the provider's dashboard. The old order's link has the loss
    /// that the new order must bear, and the new order's link has the loss that the new order has recorded so far.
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

/// The part of an exchange's money that has left the payment provider since, in minor units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct CarriedLoss {
    pub charged_back: u64,
    pub failed: u64,
    /// The amount that was refunded in the provider's dashboard. Never decreases.
    pub refunded: u64,
    /// The part of `refunded` that has failed or was cancelled since. Never decreases.
    pub cancelled: u64,
    /// Whether the payment has failed or was refunded as a whole, which voids all of its tickets. Stays `true`.
    pub voids_tickets: bool,
}

impl CarriedLoss {
    pub(crate) fn disputed(self) -> u64 {
        self.charged_back.saturating_add(self.failed)
    }

    /// The amount that the buyer has received by dashboard refunds, without those that have failed, in minor units.
    pub(crate) fn returned(self) -> u64 {
        self.refunded.saturating_sub(self.cancelled)
    }

    /// Updates the loss that an exchange's new order has recorded (`self`) with the loss that the old order now reports (`stated`).
    /// Disputed amounts are taken from `stated`. Refunded amounts never decrease, because a repair of the old order's shard can lose a
    /// refund.
    pub fn followed_by(self, stated: Self) -> Self {
        Self {
            refunded: self.refunded.max(stated.refunded),
            cancelled: self.cancelled.max(stated.cancelled),
            voids_tickets: self.voids_tickets || stated.voids_tickets,
            ..stated
        }
    }
}

/// The present use of the money that an exchange has carried, in its new order and in those of later exchanges. Amounts are in
/// minor units, and disputes are not deducted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CarriedMoney {
    /// The new order of the exchange.
    pub order: OrderId,
    /// The amount that is owed to the buyer.
    pub owed: u64,
    /// The amount that pays for valid tickets.
    pub held: u64,
    /// The amount that has become store credit.
    pub credited: u64,
    /// Whether money was returned for tickets that are still valid, for example if they cost 100 and only 80 are left of their
    /// payments.
    pub has_advance: bool,
}

/// The content of [`Command::CarryLoss`](crate::Command::CarryLoss).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CarryLoss {
    /// The order that records the loss, normally the new order of an exchange. If `loss` adds nothing to `earlier`, the command only
    /// divides this order's disputes among its exchanges again, and any paid order can be named.
    pub order: OrderId,
    /// The loss that `order` had recorded before the caller read `loss`. If it has changed since, `loss` may be outdated and is
    /// refused.
    pub earlier: CarriedLoss,
    /// The loss in the link of the old order.
    pub loss: CarriedLoss,
    /// The provider's code for the old order's latest dispute.
    pub reason: String,
    /// The present use of the money that this order's own exchanges have carried away; see
    /// [`RecordDispute::carried`](crate::payments::RecordDispute::carried).
    pub carried: Vec<CarriedMoney>,
}
