//! The node's read model: orders and tickets by buyer, and each shard's feed of
//! numbered changes.
//!
//! ```text
//! LedgerMachine::apply ──changes──► queue ──► writer ──feed──► database (sled) ◄── queries
//!        never waits               bounded   own thread │ ▲
//!                                              lists ◄──┘ └─ later, when there is time
//! ```
//!
//! It only repeats what the ledgers hold and can be rebuilt from them at any time. A missing, damaged or
//! outdated database is rebuilt; it never keeps a node from starting or from applying entries.
//!
//! Changes have the same numbers on every node. After a rebuild the feed begins after the ledger's last
//! change; readers see its first number. The oldest changes are removed above [`FEED_CHANGES_MAX`]. If the disk is
//! full, the database is closed, changes wait, and it continues where it stopped once there is space.

mod change_queue;
mod codec;
mod feed_batch;
mod keys;
mod lists;
mod prune;
mod query;
mod rebuild;
mod store;
#[cfg(all(test, not(madsim)))]
mod tests;
mod writer;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use ledger::seats::Ticket;
use ledger::{BuyerId, Ledger, OrderId, ShardId, TicketId};
use raft_node::platform::Platform;
use services::history::FeedPage;
use services::history::History;
use services::history::HistoryError;
use services::history::Listing;
use services::history::OrderLine;
use services::history::PageRequest;
use tokio::sync::Semaphore;

use crate::config::Config;
use crate::shared_state::SharedState;
pub use change_queue::ChangeQueue;
use store::{Owner, Slot};
use writer::{Options, Schedule, Writer};

/// Queries that run at once, so that a database that hangs does not block all threads.
const QUERIES_MAX: usize = 32;
/// Changes that the feed of each shard keeps, about 400 MB: several sold-out sales of 100,000 seats.
const FEED_CHANGES_MAX: u64 = 5_000_000;
/// How long a stopping node waits for the last changes to be written.
const STOP_TIMEOUT: Duration = Duration::from_secs(3);

/// Dropping it stops its writer.
pub struct ReadModel {
    changes: Arc<ChangeQueue>,
    slot: Arc<Slot>,
    queries: Semaphore,
    /// Gets a permit when the writer's thread has ended.
    writer_ended: Arc<Semaphore>,
}

impl ReadModel {
    /// Starts the writer, which opens the database in the node's data directory. `changes` is the queue into
    /// which the machines of `ledgers` put their changes.
    pub fn start(
        config: &Config,
        changes: Arc<ChangeQueue>,
        ledgers: BTreeMap<ShardId, Arc<SharedState<Ledger>>>,
        platform: &Platform,
    ) -> Self {
        let options = Options {
            root: config.data_dir.join("read-model"),
            owner: Owner {
                cluster: config.cluster_id.as_u128(),
                node: config.node_id,
            },
            schedule: Schedule::default(),
            feed_changes_max: FEED_CHANGES_MAX,
        };
        Self::start_with(changes, ledgers, platform, options)
    }

    fn start_with(
        changes: Arc<ChangeQueue>,
        ledgers: BTreeMap<ShardId, Arc<SharedState<Ledger>>>,
        platform: &Platform,
        options: Options,
    ) -> Self {
        let slot = Arc::new(Slot::default());
        let clock = platform.clock.clone();
        let writer = Writer::new(changes.clone(), slot.clone(), ledgers, clock, options);
        let writer_ended = Arc::new(Semaphore::new(0));
        let ended = PermitOnDrop(writer_ended.clone());
        platform.spawner.spawn_io(
            "read-model",
            Box::pin(async move {
                let _ended = ended;
                writer.run();
            }),
        );
        Self {
            changes,
            slot,
            queries: Semaphore::new(QUERIES_MAX),
            writer_ended,
        }
    }

    /// Writes the queued changes and closes the database. Gives up after [`STOP_TIMEOUT`].
    pub async fn stop(&self) {
        self.changes.stop();
        let ended = self.writer_ended.acquire();
        if tokio::time::timeout(STOP_TIMEOUT, ended).await.is_err() {
            tracing::warn!("the read model did not close in time");
        }
    }

    pub fn is_open(&self) -> bool {
        self.slot.is_open()
    }

    /// Whether the buyers' lists include every change of every shard, except those of the last moments.
    pub fn is_complete(&self) -> bool {
        self.slot.is_complete()
    }

    fn query<T>(
        &self,
        query: impl FnOnce(&store::Store) -> Result<T, store::StoreError>,
    ) -> Result<T, HistoryError> {
        let _permit = self
            .queries
            .try_acquire()
            .map_err(|_| HistoryError::NotReady)?;
        self.slot.with(query).ok_or(HistoryError::NotReady)
    }
}

impl Drop for ReadModel {
    fn drop(&mut self) {
        self.changes.stop();
    }
}

struct PermitOnDrop(Arc<Semaphore>);

impl Drop for PermitOnDrop {
    fn drop(&mut self) {
        self.0.add_permits(1);
    }
}

impl History for ReadModel {
    fn orders_of(
        &self,
        buyer: BuyerId,
        page: PageRequest<OrderId>,
    ) -> Result<Listing<OrderLine>, HistoryError> {
        let complete = self.is_complete();
        self.query(|store| query::orders_of(store, buyer, page, complete))
    }

    fn tickets_of(
        &self,
        buyer: BuyerId,
        page: PageRequest<TicketId>,
    ) -> Result<Listing<Ticket>, HistoryError> {
        let complete = self.is_complete();
        self.query(|store| query::tickets_of(store, buyer, page, complete))
    }

    fn feed(&self, shard: ShardId, from: u64, limit: usize) -> Result<FeedPage, HistoryError> {
        self.query(|store| query::feed(store, shard, from, limit))?
            .ok_or(HistoryError::NotReady)
    }
}
