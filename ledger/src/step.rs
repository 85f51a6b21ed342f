//! The parts of a command that other shards carry out, and their answers (see [`crate::transactions`]).

use std::collections::BTreeMap;

use crate::Money;
use crate::exchanges::ExchangeTickets;
use crate::ids::{BuyerId, EventId, HoldGeneration, LegKey, OrderId, SeatNo, ShardId, TicketId};
use crate::order_types::{HeldLeg, HoldLeg};
use crate::outcome::Rejection;
use crate::quotas::{Claimant, Counter};
use crate::seats::SeatMask;

/// The part of a cross-shard command that another shard carries out on behalf of the coordinator. That shard first
/// prepares the step. Once the step is prepared, the shard must carry it out if the coordinator commits.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    /// Holds a leg of a new order.
    Hold {
        hold: HoldLeg,
        /// Seats that are blocked for the general sale, but that this order is allowed to hold.
        unblocked: Vec<SeatNo>,
        /// The existing held legs whose seats the new leg may take over, each with its hold generation. Splitting an
        /// order gives its legs new hold generations. Including the generations therefore keeps a step that was
        /// prepared before a split from being reused after it.
        replaced: Vec<(LegKey, HoldGeneration)>,
    },
    /// Reassigns held seats from the legs `from` to the new legs `to`, for example when an order is split.
    Regroup { from: Vec<LegKey>, to: Vec<HoldLeg> },
    /// Sells the seats to which existing tickets are being moved. The seats form a new leg. The deadline in `hold` is
    /// ignored.
    Sell {
        hold: HoldLeg,
        /// Seats that an earlier step of the same transaction frees.
        given_back: Vec<(LegKey, SeatMask)>,
        /// For each new seat, the old ticket that moves to it.
        moved: Vec<HeldTicket>,
    },
    Tickets {
        tickets: Vec<TicketId>,
        change: TicketChange,
    },
    /// Completes a resale: voids the sellers' listed tickets for the seats that the pinned leg `leg` is buying.
    BuyListed { leg: LegKey },
    /// Checks, in the home shard of a ticket's order, that the ticket may be listed for resale.
    List { order: OrderId, ticket: TicketId },
    /// Refunds the sellers whose tickets have been resold. The step runs in the home shard of the sellers' orders.
    Refund { refunds: Vec<ResaleRefund> },
    /// Returns the buyer's old tickets as part of an exchange for new tickets. The step runs in the home shard of the
    /// old tickets' order.
    TradeIn(Box<ExchangeTickets>),
    /// Reserves up to `tickets` tickets against purchase limits per person, card or promo code. `limits` lists the
    /// counters, each with its maximum. The counter that is closest to its maximum determines how many tickets are
    /// granted.
    Quota {
        event: EventId,
        limits: Vec<(Counter, u32)>,
        tickets: u32,
    },
}

impl Step {
    /// All values of [`Self::kind`].
    pub const KINDS: [&str; 14] = [
        "Hold",
        "Regroup",
        "Sell",
        "Return",
        "Move",
        "Accept",
        "Give",
        "BuyListed",
        "List",
        "Refund",
        "TradeIn",
        "VoucherQuota",
        "CardQuota",
        "PersonQuota",
    ];

    /// The name of the step's kind, by which tests count their coverage.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Hold { .. } => "Hold",
            Self::Regroup { .. } => "Regroup",
            Self::Sell { .. } => "Sell",
            Self::Tickets { change, .. } => match change {
                TicketChange::Return { .. } => "Return",
                TicketChange::Move => "Move",
                TicketChange::Accept { .. } => "Accept",
                TicketChange::Give { .. } => "Give",
            },
            Self::BuyListed { .. } => "BuyListed",
            Self::List { .. } => "List",
            Self::Refund { .. } => "Refund",
            Self::TradeIn(_) => "TradeIn",
            Self::Quota { limits, .. } => match limits.first() {
                Some((Counter::Of(Claimant::Card(_)), _)) => "CardQuota",
                Some((Counter::Of(Claimant::Person(_)), _)) => "PersonQuota",
                _ => "VoucherQuota",
            },
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TicketChange {
    /// Voids unused tickets because they are returned. If `holder` is given, the tickets must belong to that person.
    Return { holder: Option<BuyerId> },
    /// Voids unused tickets because they are moved to other seats, for which new tickets are issued.
    Move,
    /// The recipient accepts offered tickets; see [`Command::AcceptTickets`](crate::Command::AcceptTickets).
    Accept { to: BuyerId },
    /// The box office gives tickets to another holder; see [`Command::GiveTickets`](crate::Command::GiveTickets).
    Give { from: BuyerId, to: BuyerId },
}

/// A shard's answer after it has prepared a step of a transaction. It describes what the step will do when it is
/// committed. Fields that do not apply to the kind of step are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Grant {
    pub legs: Vec<HeldLeg>,
    /// The tickets that the step will change, in their state before the change.
    pub tickets: Vec<HeldTicket>,
    /// The refunds that are owed to the sellers of the resale tickets which this step voids. The transaction's
    /// coordinator requests these refunds in separate steps.
    pub refunds: Vec<ResaleRefund>,
    /// The number of tickets that a `Step::Quota` has reserved against a limit that spans shards, such as a purchase
    /// limit.
    pub quota: u32,
    /// Price of a ticket that is being listed.
    pub price: Money,
}

pub type Answer = Result<Grant, Rejection>;

/// A valid ticket and its holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct HeldTicket {
    pub id: TicketId,
    pub event: EventId,
    /// The buyer of the ticket's order.
    pub buyer: BuyerId,
    /// The holder after a transfer; `None` if the buyer holds the ticket.
    pub holder: Option<BuyerId>,
    /// The home shard of the person to whom the ticket was transferred (`holder`). `None` if the shard that stores the
    /// ticket does not know that home shard.
    pub home: Option<ShardId>,
}

/// Resale tickets of one order that are refunded together.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ResaleRefund {
    pub order: OrderId,
    pub tickets: Vec<TicketId>,
    /// The part of the resold tickets' price that the organizer keeps as a fee instead of refunding it to the seller,
    /// in hundredths of a percent. Example: 1,000 keeps €5 of €50.
    pub kept_share: u16,
}

/// Groups items by the shard to which they belong. Items of the shard `except` are left out.
pub(crate) fn by_shard<T>(items: impl IntoIterator<Item = (ShardId, T)>, except: ShardId) -> BTreeMap<ShardId, Vec<T>> {
    let mut groups = BTreeMap::<_, Vec<T>>::new();
    for (shard, item) in items.into_iter().filter(|(shard, _)| *shard != except) {
        groups.entry(shard).or_default().push(item);
    }
    groups
}
