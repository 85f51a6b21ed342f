//! The parts of a command that other shards carry out, and their answers (see [`crate::transactions`]).

use std::collections::BTreeMap;

use crate::exchanges::ExchangeTickets;
use crate::ids::{BuyerId, EventId, Generation, LegKey, OrderId, SeatNo, ShardId, TicketId};
use crate::order_types::{HeldLeg, HoldLeg};
use crate::outcome::Rejection;
use crate::quotas::{Claimant, Counter};
use crate::seats::SeatMask;

/// A shard that has prepared a step cannot refuse it any more.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    /// Holds a leg of a new order.
    Hold {
        hold: HoldLeg,
        /// Blocked seats that the order may have.
        unblocked: Vec<SeatNo>,
        /// Held legs whose seats it may take over. A split gives them other generations, and so makes this another step.
        replaced: Vec<(LegKey, Generation)>,
    },
    /// Divides the seats of held legs into other legs.
    Regroup { from: Vec<LegKey>, to: Vec<HoldLeg> },
    /// Sells a leg for moved tickets. Its deadline is ignored.
    Sell {
        hold: HoldLeg,
        /// Seats that an earlier step of the same transaction frees.
        given_back: Vec<(LegKey, SeatMask)>,
        /// The moved ticket for each seat.
        moved: Vec<HeldTicket>,
    },
    Tickets {
        tickets: Vec<TicketId>,
        change: TicketChange,
    },
    /// Voids the resale tickets whose seats a pinned leg buys.
    BuyListed { leg: LegKey },
    /// Checks that the order of a ticket allows its resale.
    List { order: OrderId, ticket: TicketId },
    /// Refunds resold tickets.
    Refund { refunds: Vec<ResaleRefund> },
    /// Takes back the old tickets of an exchange, in the home shard of their order.
    TradeIn(Box<ExchangeTickets>),
    /// Takes up to `tickets` from each counter, as far as all limits allow.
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

    /// A name by which tests count what they have reached.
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
    /// Unused tickets become void. They must belong to `holder`, if there is one.
    Return { holder: Option<BuyerId> },
    /// Unused tickets become void, and others replace them.
    Move,
    /// As [`Command::AcceptTickets`](crate::Command::AcceptTickets).
    Accept { to: BuyerId },
    /// As [`Command::GiveTickets`](crate::Command::GiveTickets).
    Give { from: BuyerId, to: BuyerId },
}

/// What a prepared step will do. Fields that do not concern the step are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Grant {
    pub legs: Vec<HeldLeg>,
    /// The tickets that change, before the change.
    pub tickets: Vec<HeldTicket>,
    /// Resale tickets that become void. Further steps refund them.
    pub refunds: Vec<ResaleRefund>,
    /// Tickets that are taken from counters.
    pub quota: u32,
    /// Price of a ticket that is being listed, in minor units.
    pub price: u64,
}

pub type Answer = Result<Grant, Rejection>;

/// A valid ticket and its holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct HeldTicket {
    pub id: TicketId,
    pub event: EventId,
    /// The buyer of its order.
    pub buyer: BuyerId,
    /// `None`: the buyer.
    pub holder: Option<BuyerId>,
    /// The home shard of `holder`, if the ticket's shard knows it.
    pub home: Option<ShardId>,
}

/// Resale tickets of one order that are refunded together.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ResaleRefund {
    pub order: OrderId,
    pub tickets: Vec<TicketId>,
    /// The part of the price that the organizer keeps, in hundredths of a percent.
    pub kept_share: u16,
}

/// Groups items by their shards, without those of `except`.
pub(crate) fn by_shard<T>(
    items: impl IntoIterator<Item = (ShardId, T)>,
    except: ShardId,
) -> BTreeMap<ShardId, Vec<T>> {
    let mut groups = BTreeMap::<_, Vec<T>>::new();
    for (shard, item) in items.into_iter().filter(|(shard, _)| *shard != except) {
        groups.entry(shard).or_default().push(item);
    }
    groups
}
