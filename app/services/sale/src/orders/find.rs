//! Lookup of an order by its id. The id names the order's home shard, so one read of this node's replica of that shard
//! is normally enough. If the order was just created through another node, the replica may not have it yet. The replica
//! then catches up with the leader (Raft's ReadIndex).

use std::sync::Arc;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::auth::Task;
use base::identity::{Caller, Role};
use base::{Context, SaleContext, rejections};
use catalogue::{EventRecord, text};
use ledger::command::CloseReason;
use ledger::orders::{ClosedOrder, Order};
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, EventId, OrderId, Rejection, ShardId};
use tokio::time::Instant;

use super::recipient::{corrected_recipient, is_recipient_erased};
use super::reservation;

/// How long a request waits for a new order's home shard to record that all of the order's seats are held. The wait is
/// needed because the buyer gets the response to a hold request before that record is written.
pub(crate) const HELD_WITHIN: Duration = Duration::from_secs(2);

pub enum FoundOrder {
    Open(Box<Order>),
    /// An order that has ended unpaid. The ledger keeps only a summary of it.
    Closed(ClosedOrder),
}

impl FoundOrder {
    pub fn id(&self) -> OrderId {
        match self {
            Self::Open(order) => order.id,
            Self::Closed(order) => order.id,
        }
    }

    pub fn event(&self) -> EventId {
        match self {
            Self::Open(order) => order.event,
            Self::Closed(order) => order.event,
        }
    }

    pub fn buyer(&self) -> BuyerId {
        match self {
            Self::Open(order) => order.buyer,
            Self::Closed(order) => order.buyer,
        }
    }

    pub fn phase(&self) -> OrderPhase {
        match self {
            Self::Open(order) => order.phase(),
            Self::Closed(order) => OrderPhase::Closed(order.why),
        }
    }

    /// The ids of the order's tickets; empty unless the order is paid.
    pub fn ticket_ids(&self) -> Vec<String> {
        match self {
            Self::Open(order) if order.phase() == OrderPhase::Paid => {
                order.tickets().map(|ticket| text::id(ticket.0)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Whether nothing has to be paid for the order.
    pub fn is_free(&self) -> bool {
        match self {
            Self::Open(order) => order.phase() != OrderPhase::Opening && order.amount().is_zero(),
            Self::Closed(_) => true,
        }
    }

    /// The number of payment attempts that the buyer has left.
    pub fn attempts_left(&self) -> u8 {
        match self {
            Self::Open(order) => order.attempts_left(),
            Self::Closed(_) => 0,
        }
    }
}

/// The refusal for orders that do not exist and for those that the caller may not see.
pub fn unknown() -> Problem {
    Problem::new(Code::ORDER_UNKNOWN, "no such order")
}

/// Reads an order from the local replica, with the log index that the replica has applied.
pub fn read_local(context: &SaleContext, order: OrderId) -> Result<(Option<FoundOrder>, u64), Problem> {
    context.read(order.home(), |ledger, freshness| {
        let open = ledger
            .order(order)
            .map(|order| FoundOrder::Open(Box::new(order.clone())));
        let found = open.or_else(|| {
            let closed = ledger.closed_order(order).copied();
            closed.map(FoundOrder::Closed)
        });
        (found, freshness.index)
    })
}

/// Parses an order id from a URL path. A malformed id is reported as an unknown order.
pub(super) fn parse(id: &str) -> Result<OrderId, Problem> {
    text::parse_order(id).ok_or_else(unknown)
}

/// The home shard of an order; `ORDER_UNKNOWN` if the cluster has no such shard.
pub(super) async fn home(context: &SaleContext, order: OrderId) -> Result<ShardId, Problem> {
    let exists = context.has_shard(order.home()).await?;
    exists.then(|| order.home()).ok_or_else(unknown)
}

/// Finds an order without checking the caller's rights. With `linearizable` the result includes everything that any
/// node acknowledged before this call.
pub async fn find(context: &Context, order: OrderId, linearizable: bool) -> Result<FoundOrder, Problem> {
    let home = home(context, order).await?;
    if !linearizable {
        // Otherwise a paid order could be shown as unpaid after a restart.
        context.ensure_current(home).await?;
        if let (Some(found), _) = read_local(context, order)? {
            return Ok(found);
        }
    }
    probes::reached(probes::Mark::OrderCaughtUp);
    context.backend.catch_up(home, context.config.limits.deadline).await?;
    match read_local(context, order)? {
        (Some(found), _) => Ok(found),
        // An expired reservation outlasts the record of its closed order.
        (None, _) => {
            let expired = reservation::expired(context, order)?.ok_or_else(unknown)?;
            Ok(FoundOrder::Closed(ClosedOrder::new(
                &expired,
                CloseReason::Expired,
                expired.until,
            )))
        }
    }
}

/// Finds an order of `buyer` by the id in a request, and waits until all its seats are held, see [`wait_until_held`].
pub(crate) async fn find_own_held(context: &Context, id: &str, buyer: BuyerId) -> Result<FoundOrder, Problem> {
    let found = wait_until_held(context, parse(id)?, buyer).await?;
    require_customer(context, found, buyer)
}

/// As [`find_own_held`], but also for the owner of a corrected address, see [`is_customer`].
pub(crate) async fn find_as_customer(context: &Context, id: &str, person: BuyerId) -> Result<FoundOrder, Problem> {
    let found = require_customer(context, find(context, parse(id)?, false).await?, person)?;
    wait_until_held(context, found.id(), found.buyer()).await
}

/// Whether `person` is the order's customer, who is normally its buyer. If a clerk has opened the order and corrected
/// its address, the buyer may be a stranger. The owner of the new address then takes their place when the order is
/// sold. Until then only clerks handle it, because an online payment would give the tickets to the buyer.
pub fn is_customer(context: &Context, found: &FoundOrder, person: BuyerId) -> Result<bool, Problem> {
    if let FoundOrder::Open(order) = found
        && reservation::is_by_clerk(context, order)
    {
        if let Some(address) = corrected_recipient(context, order)? {
            let owner = context.config.people.person_id(&address);
            return Ok(owner == person && (owner == order.buyer || order.is_sold()));
        }
        if is_recipient_erased(context, order)? {
            return Ok(false);
        }
    }
    Ok(found.buyer() == person)
}

fn require_customer(context: &Context, found: FoundOrder, person: BuyerId) -> Result<FoundOrder, Problem> {
    is_customer(context, &found, person)?
        .then_some(found)
        .ok_or_else(unknown)
}

/// Finds an order of `buyer`. If its seats are not all recorded as held yet, this waits for that.
///
/// # Errors
/// `ORDER_NOT_HELD_YET` after [`HELD_WITHIN`].
pub async fn wait_until_held(context: &Context, order: OrderId, buyer: BuyerId) -> Result<FoundOrder, Problem> {
    let held_by = Instant::now() + HELD_WITHIN;
    let mut pause = Duration::from_millis(10);
    loop {
        let order = find_of(context, order, buyer).await?;
        if order.phase() != OrderPhase::Opening {
            return Ok(order);
        }
        if Instant::now() >= held_by {
            return Err(rejections::problem(Rejection::OrderNotHeldYet));
        }
        tokio::time::sleep(pause).await;
        pause = (pause * 2).min(Duration::from_millis(250));
    }
}

/// Finds an order of `buyer`.
pub(crate) async fn find_own(context: &Context, id: &str, buyer: BuyerId) -> Result<FoundOrder, Problem> {
    let found = find_of(context, parse(id)?, buyer).await?;
    require_customer(context, found, buyer)
}

async fn find_of(context: &Context, order: OrderId, buyer: BuyerId) -> Result<FoundOrder, Problem> {
    let order = find(context, order, false).await?;
    if order.buyer() == buyer {
        Ok(order)
    } else {
        Err(unknown())
    }
}

/// Finds an order and its event, without checking the caller's rights. With `linearizable`, the local replica catches
/// up first.
pub(crate) async fn with_event(
    context: &Context,
    id: &str,
    linearizable: bool,
) -> Result<(FoundOrder, Arc<EventRecord>), Problem> {
    let order = find(context, parse(id)?, linearizable).await?;
    // An order that was closed lately stays in its shard when its event is archived.
    let record = match (&order, context.backend.archived_event(order.event())) {
        (FoundOrder::Closed(_), Some(archived)) => context.in_archive(&archived).await?.event(order.event()),
        _ => context.event(order.event()),
    };
    Ok((order, record.map_err(|_| unknown())?))
}

/// Finds an order with its event, without checking the caller's rights.
pub(crate) async fn find_with_event(context: &Context, id: &str) -> Result<(FoundOrder, Arc<EventRecord>), Problem> {
    with_event(context, id, false).await
}

/// Finds an order and its event if the caller may see the order. The caller must be the order's customer, or have the
/// right `task` at the event's house. With `linearizable`, the local replica catches up before the read.
pub async fn find_visible(
    context: &Context,
    id: &str,
    caller: &Caller,
    task: Task,
    linearizable: bool,
) -> Result<(FoundOrder, Arc<EventRecord>), Problem> {
    let (order, record) = with_event(context, id, linearizable).await?;
    let own = caller.role == Role::Buyer && is_customer(context, &order, caller.person)?;
    if own || context.rights(caller).may(task, &record) {
        Ok((order, record))
    } else {
        Err(unknown())
    }
}

/// Finds an order for a request that changes its price. A buyer may change only their own orders. Staff may change only
/// orders that the box office has opened.
pub(crate) async fn find_to_price(context: &Context, id: &str, caller: &Caller) -> Result<Box<Order>, Problem> {
    let is_buyer = caller.role == Role::Buyer;
    let found = if is_buyer {
        find_own_held(context, id, caller.require_buyer()?).await?
    } else {
        find_visible(context, id, caller, Task::Counter, true).await?.0
    };
    match found {
        FoundOrder::Open(order) if is_buyer || order.is_by_office() => Ok(order),
        FoundOrder::Open(_) => {
            let detail = "only the buyer changes an order that they have made";
            Err(Problem::new(Code::FORBIDDEN, detail))
        }
        FoundOrder::Closed(_) => Err(Problem::new(Code::ORDER_OVER, "the order is over")),
    }
}
