//! The content of [`Command::Repair`](crate::Command::Repair). [`crate::repair`] plans and applies the steps.

use crate::ids::{EventId, Generation, LegKey, OrderId, ShardId, TicketId};
use crate::messages::Message;
use crate::order_types::HoldLeg;
use crate::quotas::Claimant;

/// A correction of the repaired shard, or of a shard that has worked with it. *Closed* marks those that only a shard under repair accepts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RepairStep {
    /// Ends the exchange of messages with earlier generations of both shards, and the transactions that depend on it.
    Fence {
        peer: ShardId,
        /// The sum of both shards' generations. Their messages are numbered from its base on.
        epoch: u8,
        /// The last message of this shard that `peer` has applied.
        received: u64,
    },
    /// *Closed.* Applies one message of another shard, like [`Command::Deliver`](crate::Command::Deliver).
    Deliver {
        from: ShardId,
        number: u64,
        message: Message,
    },
    /// Handles a message that was lost.
    Handle {
        from: ShardId,
        /// The last message that this shard has applied from `from`. The step is outdated after any further one.
        received: u64,
        message: Message,
    },
    /// Frees the seats of an unsold leg at once.
    Free { leg: LegKey, generation: Generation },
    /// *Closed.* Holds the seats of a lost leg again, also if they are no longer for sale.
    Reinstate {
        hold: HoldLeg,
        generation: Generation,
    },
    /// *Closed.* Continues a payment that has begun in the lost entries.
    Resume {
        order: OrderId,
        attempt: u8,
        reference: String,
    },
    /// *Closed.* Cancels or refunds a payment whose order is lost. Only a shard under repair accepts it.
    ReturnPayment {
        order: OrderId,
        opened_s: u32,
        reference: String,
    },
    /// Ends an order that is not paid yet, and returns its payment.
    EndOrder {
        order: OrderId,
        /// Whether the order is past its commit point. Otherwise the step is outdated.
        is_sold: bool,
    },
    /// Refunds tickets of a paid order that have lost their seats.
    Refund {
        order: OrderId,
        tickets: Vec<TicketId>,
        /// Whether no money is refunded, because an exchange has carried it to another order.
        keeps_money: bool,
    },
    /// *Closed.* Assigns home shards to buyers and cards, like [`Command::ClaimHomes`](crate::Command::ClaimHomes).
    ClaimHomes {
        event: EventId,
        claims: Vec<(Claimant, ShardId)>,
    },
    /// *Closed.* Ends the repair of this generation.
    Open { generation: u8 },
}
