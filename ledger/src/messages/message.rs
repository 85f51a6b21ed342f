//! Messages between shards. Outboxes deliver them at least once and in order; inboxes skip repeats.

use crate::Money;
use crate::credit::Account;
use crate::ids::*;
use crate::order_types::HoldLeg;
use crate::outcome::{HeldLeg, Rejection};
use crate::quotas::Counter;
use crate::seats::{FirstOrders, SeatMask};
use crate::step::{Answer, Step};

/// A message from one shard to another. In the variants, "home" is the home shard of an order, and "leg" is the shard
/// that owns the seats of one of its legs.
///
/// The digest of a ledger contains the numbers of the variants, so new ones are added at the end.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// The order's home shard asks a leg's shard to hold the leg's seats. Normally the API server has the seats held,
    /// so this message is sent only if the API server has not reported the held legs in time.
    Hold(Box<HoldLeg>),
    /// From a leg's shard to the order's home shard: the leg's seats are now held.
    LegHeld { order: OrderId, held: HeldLeg },
    /// From a leg's shard to the order's home shard: the leg's seats cannot be held.
    LegRefused { leg: LegKey, why: Rejection },
    /// Home to leg: a payment starts, so no deadline may end this hold.
    Pin {
        leg: LegKey,
        /// The generation of the hold to pin. If the leg's present hold has another generation, it is not pinned.
        generation: HoldGeneration,
    },
    /// Leg to home: the hold is pinned.
    LegPinned { leg: LegKey },
    /// From a leg's shard to the order's home shard: the leg's hold has already ended, so its seats cannot be pinned
    /// for a payment.
    PinRefused { leg: LegKey },
    /// Home to leg: the payment did not succeed. The hold continues until its deadline.
    Unpin { leg: LegKey, until: Timestamp },
    /// Home to leg: the order is committed, so the seats are sold. Cannot be refused.
    Sell { leg: LegKey },
    /// Confirms to the order's home shard that the seats of a leg are sold. It is sent by the shard that has those
    /// seats.
    LegSold {
        leg: LegKey,
        /// One ticket per seat.
        tickets: Vec<TicketId>,
    },
    /// From an order's home shard to the shard of a leg: the order has ended. The receiver frees the leg's seats, even
    /// if they are sold, and never holds seats for this leg again.
    Release { leg: LegKey },
    /// From an order's home shard to the shard of a leg: the order's hold has a later deadline, for example after an
    /// outage.
    Extend { leg: LegKey, until: Timestamp },
    /// Reports how many seats of an event the sending shard has left. It is sent to the shard that has the event's
    /// waiting room.
    Stock {
        event: EventId,
        available: u32,
        /// Held or pinned seats, which may become available again.
        held: u32,
        first_orders: FirstOrders,
    },
    /// From an order's home shard to the shard of a sold leg: some tickets of the leg are refunded. The receiver frees
    /// the seats of these tickets, and the leg's other seats stay sold.
    ReturnSeats { leg: LegKey, seats: SeatMask },
    /// Moves store credit from the sending shard to the home shard of an order that will be paid with this credit. The
    /// sending shard has already deducted the amount.
    Credit { account: Account, amount: Money },
    /// Coordinator to another shard: prepare this step of a transaction.
    Prepare {
        transaction: u64,
        index: u32,
        step: Box<Step>,
    },
    /// The answer to `Prepare`, sent to the coordinator of the transaction. It either grants or refuses the requested
    /// step.
    Prepared {
        transaction: u64,
        index: u32,
        answer: Box<Answer>,
    },
    /// From the coordinator of a transaction to another shard: carry out the prepared steps whose indexes are listed,
    /// and undo all other prepared steps of the transaction.
    Finish { transaction: u64, committed: Vec<u32> },
    /// Reports how many tickets the sender now counts towards a purchase limit. It goes to the shard that adds up all
    /// shards' counts.
    Count {
        event: EventId,
        counter: Counter,
        tickets: u32,
    },
    /// Tells an order's home shard that a leg may contain seats that are listed for resale. The home shard must then
    /// ask the leg's shard before it commits the order. This message is sent before `LegPinned`.
    LegListed { leg: LegKey },
    /// From an order's home shard to the shard of a leg: ends the resale listing of a ticket, because the order's
    /// payment is disputed.
    EndListing { ticket: TicketId },
    /// Asks the receiving shard to report its remaining seats again with [`Message::Stock`]. A shard sends this request
    /// after it has installed a waiting room for a sale phase, or for an event with areas.
    ReportStock { event: EventId },
}
