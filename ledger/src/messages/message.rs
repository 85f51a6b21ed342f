//! Messages between shards. Outboxes deliver them at least once and in order; inboxes skip repeats.

use crate::credit::Account;
use crate::ids::*;
use crate::order_types::HoldLeg;
use crate::outcome::{HeldLeg, Rejection};
use crate::quotas::Counter;
use crate::seats::{FirstOrders, SeatMask};
use crate::step::{Answer, Step};

/// A message from one shard to another. In the variants, "home" is the home shard of an order, and "leg" is the shard that owns the
/// seats of one of its legs.
///
/// The digest of a ledger contains the numbers of the variants, so new ones are added at the end.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Home to leg: hold these seats. Sent if the API server has not reported the legs in time.
    Hold(Box<HoldLeg>),
    /// Leg to home: the seats are held.
    LegHeld { order: OrderId, held: HeldLeg },
    /// Leg to home: the seats cannot be held.
    LegRefused { leg: LegKey, why: Rejection },
    /// Home to leg: a payment starts, so no deadline may end this hold.
    Pin {
        leg: LegKey,
        /// The hold to pin. A newer or older hold of the leg is not pinned.
        generation: Generation,
    },
    /// Leg to home: the hold is pinned.
    LegPinned { leg: LegKey },
    /// Leg to home: the hold has ended and cannot be pinned.
    PinRefused { leg: LegKey },
    /// Home to leg: the payment did not succeed. The hold continues until its deadline.
    Unpin { leg: LegKey, until: Timestamp },
    /// Home to leg: the order is committed, so the seats are sold. Cannot be refused.
    Sell { leg: LegKey },
    /// Leg to home: the seats are sold.
    LegSold {
        leg: LegKey,
        /// One ticket per seat.
        tickets: Vec<TicketId>,
    },
    /// Home to leg: the order has ended. Free its seats, sold ones included, and never hold seats for this
    /// leg again.
    Release { leg: LegKey },
    /// Home to leg: the hold was extended after an outage.
    Extend { leg: LegKey, until: Timestamp },
    /// To the waiting room's shard: the sender's remaining stock of an event.
    Stock {
        event: EventId,
        available: u32,
        /// Held or pinned seats, which may become available again.
        held: u32,
        first_orders: FirstOrders,
    },
    /// Home to leg: these tickets of a sold leg are refunded. Free their seats; the others stay sold.
    ReturnSeats { leg: LegKey, seats: SeatMask },
    /// Moves store credit, in minor units, to the home shard of an order that is to be paid with it. The sender no longer has it.
    Credit { account: Account, amount: u64 },
    /// Coordinator to another shard: prepare this step of a transaction.
    Prepare {
        transaction: u64,
        index: u32,
        step: Box<Step>,
    },
    /// Another shard to the coordinator: the answer to `Prepare`, with a grant or a refusal.
    Prepared {
        transaction: u64,
        index: u32,
        answer: Box<Answer>,
    },
    /// Coordinator to another shard: carry out the steps with these indexes, and undo the others.
    Finish {
        transaction: u64,
        committed: Vec<u32>,
    },
    /// Reports how many tickets the sender now counts towards a purchase limit. It goes to the shard that adds up all shards' counts.
    Count {
        event: EventId,
        counter: Counter,
        tickets: u32,
    },
    /// Leg to home, before `LegPinned`: the leg may have seats of resale tickets, so the commit needs this shard.
    LegListed { leg: LegKey },
    /// Home to leg: the payment is disputed, so the ticket cannot be resold.
    EndListing { ticket: TicketId },
    /// Asks the receiver to send [`Message::Stock`] again. The sender has installed the waiting room of a sale phase, or of an event
    /// with areas.
    ReportStock { event: EventId },
}
