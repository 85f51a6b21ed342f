//! The read model: orders and tickets by buyer, the feed of changes.
//!
//! [`History`] is the port to a node's read model. Nothing is decided by it: a read model lags a little
//! behind the ledgers, may be rebuilt, and may be missing, and sales continue without it.

pub mod feed;
pub mod lists;
pub(crate) mod query;
pub(crate) mod search;

use std::sync::{Arc, OnceLock};

use api_types::problem::{Code, Problem};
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

/// A change of a shard's state, as the feed numbers it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FeedLine {
    /// Counts the shard's changes without gaps. Equal on every node.
    pub number: u64,
    /// Index of the log entry that made the change.
    pub index: u64,
    /// The time of that entry.
    pub at: Timestamp,
    pub change: Change,
}

/// A part of a shard's feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedPage {
    /// Number of the oldest line that this node has.
    pub first: u64,
    /// Number that the next change will have.
    pub end: u64,
    /// Whether this node does not have the lines before `first`, because they were too old, or because its feed was
    /// restarted from a ledger's state.
    pub rebuilt: bool,
    /// Without gaps, from the larger of `first` and the requested number on.
    pub lines: Vec<FeedLine>,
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
    fn orders_of(
        &self,
        buyer: BuyerId,
        page: PageRequest<OrderId>,
    ) -> Result<Listing<OrderLine>, HistoryError>;

    /// Tickets of a buyer.
    fn tickets_of(
        &self,
        buyer: BuyerId,
        page: PageRequest<TicketId>,
    ) -> Result<Listing<Ticket>, HistoryError>;

    /// At most `limit` changes of a shard from number `from` on.
    fn feed(&self, shard: ShardId, from: u64, limit: usize) -> Result<FeedPage, HistoryError>;
}

/// Filled by the process when its read model is open.
pub type HistorySlot = OnceLock<Arc<dyn History>>;

/// Parses the query parameter `limit`.
fn parse_limit(limit: Option<usize>) -> Result<usize, Problem> {
    match limit {
        None => Ok(LINES_DEFAULT),
        Some(limit) if (1..=LINES_MAX).contains(&limit) => Ok(limit),
        Some(_) => Err(Problem::new(Code::QUERY_INVALID, "1 to 1000").at("limit")),
    }
}
