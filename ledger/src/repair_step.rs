//! The content of [`Command::Repair`](crate::Command::Repair). [`crate::repair`] plans and applies the steps.

use crate::ids::{EventId, HoldGeneration, LegKey, OrderId, ShardId, TicketId};
use crate::messages::Message;
use crate::order_types::HoldLeg;
use crate::payments::PaymentRef;
use crate::quotas::Claimant;

/// One correction during the repair of a lost shard. It is applied by that shard, or by one that has exchanged messages
/// with it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RepairStep {
    /// Restarts the numbering of messages between this shard and `peer`, so that messages with the old numbers are not
    /// applied. Aborts this shard's transactions with a step in `peer`.
    Fence {
        peer: ShardId,
        /// The sum of the shard generations of this shard and of `peer`. It selects the new range of numbers for the
        /// messages between the two shards.
        epoch: u8,
        /// Number of the last message from this shard that `peer` has applied.
        received: u64,
    },
    /// Applies one message of another shard, like [`Command::Deliver`](crate::Command::Deliver). Only a shard under
    /// repair accepts it.
    Deliver {
        from: ShardId,
        number: u64,
        message: Message,
    },
    /// Handles `message` as if the shard `from` had sent it. It stands in for a message that was lost.
    Handle {
        from: ShardId,
        /// Number of the last message that this shard has applied from `from`. The step is rejected if another one has
        /// arrived since.
        received: u64,
        message: Message,
    },
    /// Makes the seats of an unsold leg available again immediately, as part of a shard's repair.
    Free { leg: LegKey, generation: HoldGeneration },
    /// Holds the seats of a leg again after the shard has lost the log entries that created the hold. The seats need
    /// not be for sale now. Only a shard under repair accepts this step.
    Reinstate { hold: HoldLeg, generation: HoldGeneration },
    /// Continues a payment whose start was recorded only in log entries that the shard has lost. Only a shard under
    /// repair accepts this step.
    Resume {
        order: OrderId,
        attempt: u8,
        reference: PaymentRef,
    },
    /// Cancels or refunds a payment whose order no longer exists, because the shard has lost its newest log entries. A
    /// shard accepts this step only while it is being repaired.
    ReturnPayment {
        order: OrderId,
        opened_s: u32,
        reference: PaymentRef,
    },
    /// Ends an order that is not paid yet. Any money that the buyer's payment has reserved or taken is given back to
    /// the buyer.
    EndOrder {
        order: OrderId,
        /// Whether the order was already sold (past its commit point) when this repair step was planned. The step is
        /// rejected if that has changed since.
        is_sold: bool,
    },
    /// Refunds tickets of a paid order that have lost their seats.
    Refund {
        order: OrderId,
        tickets: Vec<TicketId>,
        /// Whether the tickets only become void, without a refund, because an exchange has used their money to pay for
        /// another order.
        keeps_money: bool,
    },
    /// Assigns home shards to buyers and cards, like [`Command::ClaimHomes`](crate::Command::ClaimHomes). Only a shard
    /// under repair accepts it.
    ClaimHomes {
        event: EventId,
        claims: Vec<(Claimant, ShardId)>,
    },
    /// Ends the repair, so that the shard accepts all commands again. The shard must be under repair, and its shard
    /// generation must equal `generation`.
    Open { generation: u8 },
}
