//! The read model: orders and tickets by buyer, and the index of histories.
//!
//! [`History`] is the port to a node's read model. No sale depends on it: a read model lags a little
//! behind the ledgers, may be rebuilt, and may be missing.

use std::sync::{Arc, OnceLock};

use api_types::problem::{Code, Problem};
use catalogue::AuditRecord;
use catalogue::feed::FeedLine;
use ledger::change::Change;
use ledger::command::CloseReason;
use ledger::seats::Ticket;
use ledger::{BuyerId, EventId, OrderId, ShardId, TicketId, Timestamp};

/// Lines of an answer, unless the request has a limit.
const LINES_DEFAULT: usize = 200;

const LINES_MAX: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderLine {
    pub order: OrderId,
    pub event: EventId,
    /// When the order was opened, or closed.
    pub at: Timestamp,
    /// `None` while the order's home shard still has it.
    pub closed: Option<CloseReason>,
}

/// The part of a buyer's list that is wanted. Lists are ordered by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PageRequest<Id> {
    /// The page begins with the next larger id; `None` for the first page.
    pub after: Option<Id>,
    /// Maximum number of lines.
    pub limit: usize,
}

impl<Id> PageRequest<Id> {
    /// The first `limit` lines.
    pub fn first(limit: usize) -> Self {
        Self { after: None, limit }
    }
}

/// A page of a buyer's orders or tickets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listing<T> {
    pub lines: Vec<T>,
    /// Whether the read model has caught up with every shard, apart from the last moment's changes.
    pub complete: bool,
}

/// The changes that the index has about some orders or tickets of one shard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexedChanges {
    /// In any order.
    pub lines: Vec<FeedLine>,
    /// Number of the next fact that the index will read.
    pub next: u64,
    /// Whether facts before `next` are still to be indexed.
    pub has_gaps: bool,
}

/// Id of the order or ticket under which a change is indexed. `None` if no history needs it: the ledger keeps payments
/// and scans.
pub fn subject_of(change: &Change) -> Option<u128> {
    match change {
        Change::OrderPaid { order, .. } | Change::TicketsMoved { order, .. } => Some(order.order.0),
        Change::SaleRevoked(seat) | Change::SeatReturned { seat, .. } | Change::TicketResold { seat, .. } => {
            Some(seat.leg.order.0)
        }
        Change::TicketRenewed { ticket, .. } | Change::TicketPassedOn { ticket, .. } => Some(ticket.0),
        _ => None,
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HistoryError {
    /// The read model is being built, or this node has none. Another node may answer.
    #[error("this node's history is not ready")]
    NotReady,
}

/// A node's read model. Calls may read from a disk, so they must not run on an async worker thread.
pub trait History: Send + Sync + 'static {
    /// Orders of a buyer.
    fn orders_of(&self, buyer: BuyerId, page: PageRequest<OrderId>) -> Result<Listing<OrderLine>, HistoryError>;

    /// Tickets of a buyer.
    fn tickets_of(&self, buyer: BuyerId, page: PageRequest<TicketId>) -> Result<Listing<Ticket>, HistoryError>;

    /// The changes of a shard whose [`subject_of`] is one of `subjects`.
    fn changes(&self, shard: ShardId, subjects: &[u128]) -> Result<IndexedChanges, HistoryError>;

    /// The audit records whose details contain an id, in any order. With `action`, only those of that kind.
    fn audit_records(&self, id: u128, action: Option<&str>) -> Result<Vec<AuditRecord>, HistoryError>;
}

/// Filled by the process when its read model is open.
pub type HistorySlot = OnceLock<Arc<dyn History>>;

/// Parses the query parameter `limit`.
pub fn parse_limit(limit: Option<usize>) -> Result<usize, Problem> {
    match limit {
        None => Ok(LINES_DEFAULT),
        Some(limit) if (1..=LINES_MAX).contains(&limit) => Ok(limit),
        Some(_) => Err(Problem::new(Code::QUERY_INVALID, "1 to 1000").at("limit")),
    }
}
