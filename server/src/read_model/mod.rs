//! The node's read model: orders and tickets by buyer, and the index of histories.
//!
//! ```text
//! feeds of all groups ──► writer (own thread) ──► database (sled) ◄── queries
//!                            ▲
//!  ledgers, audit log ───────┘ when the feed lacks facts
//! ```
//!
//! It is a reader of the feeds like any other (ADR 0091). A missing, damaged or outdated database is built again; it
//! never keeps a node from starting or from applying entries. If the disk is full, the database is closed, and
//! continues later where it stopped. After a repair of a shard, it drops what the lost entries had added (ADR 0117).
//!
//! | module | contents |
//! |---|---|
//! | `lists`, `histories` | the two kinds of content, and their queries |
//! | `holds` | unpaid orders, which stay in memory |
//! | `progress` | how far the database has followed a feed |
//! | `writer`, `follower`, `pacer` | the writer's rounds, its work for one group, and its share of the CPU |
//! | `batch` | facts that are written together |
//! | `rebuild` | content from the state instead of the feed |
//! | `differed` | removal of lines from a replica that has differed |
//! | `restored` | lines of events that have returned from the archive |
//! | `import` | the feeds that earlier releases kept in this database |
//! | `store`, `keys`, `codec` | the database and its format |

mod batch;
mod codec;
mod differed;
mod follower;
mod histories;
mod holds;
mod import;
mod keys;
mod lists;
mod pacer;
mod progress;
mod rebuild;
mod restored;
mod store;
#[cfg(all(test, not(madsim)))]
mod tests;
mod writer;

use std::sync::Arc;
use std::time::Duration;

use base::read_model::{History, HistoryError, IndexedChanges, Listing, OrderLine, PageRequest};
use catalogue::AuditRecord;
use ledger::seats::Ticket;
use ledger::{BuyerId, OrderId, ShardId, TicketId};
use raft_node::Node;
use raft_node::feed::Feed;
use raft_node::platform::Platform;
use tokio::sync::Semaphore;
use tokio::task::JoinHandle;

use self::pacer::{Control, Pacer, Schedule};
use self::store::{Owner, Slot};
use self::writer::{Options, Writer};
use crate::config::Config;
use crate::machines::Replicas;

/// Queries that run at once, so that a database that hangs does not block all threads.
const QUERIES_MAX: usize = 32;
/// How long a stopping node waits for the database to be closed.
const STOP_TIMEOUT: Duration = Duration::from_secs(3);

/// Dropping it stops its writer.
pub struct ReadModel {
    control: Arc<Control>,
    slot: Arc<Slot>,
    replicas: Arc<Replicas>,
    queries: Semaphore,
    /// Gets a permit when the writer's thread has ended.
    writer_ended: Arc<Semaphore>,
    watchdog: JoinHandle<()>,
}

impl ReadModel {
    /// Starts the writer, which opens the database in the node's data directory, and ends the wait of the node's feeds
    /// for an import.
    pub fn start(config: &Config, node: &Node, replicas: Arc<Replicas>, platform: &Platform) -> Self {
        let options = Options {
            root: config.data_dir.join("read-model"),
            owner: Owner {
                cluster: config.cluster_id.as_u128(),
                node: config.node_id,
            },
            schedule: Schedule::default(),
        };
        Self::start_with(node, replicas, platform, options)
    }

    fn start_with(node: &Node, replicas: Arc<Replicas>, platform: &Platform, options: Options) -> Self {
        let client = node.client();
        let feeds = writer::feeds(&client, &replicas);
        let (control, slot) = (Arc::new(Control::default()), Arc::new(Slot::default()));
        let watchdog = tokio::spawn(finish_import_if_stuck(
            control.clone(),
            feeds.values().cloned().collect(),
            options.schedule.stuck_after,
        ));
        let pacer = Pacer::new(control.clone(), platform.clock.clone(), options.schedule);
        let writer = Writer::new(client, feeds, replicas.clone(), slot.clone(), pacer, options);
        let writer_ended = Arc::new(Semaphore::new(0));
        let ended = PermitOnDrop(writer_ended.clone());
        platform.spawner.spawn_io(
            "read-model",
            Box::pin(async move {
                let _ended = ended;
                writer.run().await;
            }),
        );
        Self {
            control,
            slot,
            replicas,
            queries: Semaphore::new(QUERIES_MAX),
            writer_ended,
            watchdog,
        }
    }

    /// Flushes and closes the database. Gives up after [`STOP_TIMEOUT`].
    pub async fn stop(&self) {
        self.watchdog.abort();
        self.control.stop();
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

    fn query<T>(&self, query: impl FnOnce(&store::Store) -> Result<T, store::StoreError>) -> Result<T, HistoryError> {
        let _permit = self.queries.try_acquire().map_err(|_| HistoryError::NotReady)?;
        self.slot.with(query).ok_or(HistoryError::NotReady)
    }
}

/// Ends the feeds' wait for an import when the writer hangs. Their readers would otherwise be told to try again for
/// ever.
async fn finish_import_if_stuck(control: Arc<Control>, feeds: Vec<Feed>, stuck_after: Duration) {
    let mut seen = None;
    while seen != Some(control.pauses()) {
        seen = Some(control.pauses());
        tokio::time::sleep(stuck_after).await;
    }
    tracing::warn!("the read model makes no progress");
    feeds.iter().for_each(Feed::finish_import);
}

impl Drop for ReadModel {
    fn drop(&mut self) {
        self.watchdog.abort();
        self.control.stop();
    }
}

struct PermitOnDrop(Arc<Semaphore>);

impl Drop for PermitOnDrop {
    fn drop(&mut self) {
        self.0.add_permits(1);
    }
}

impl History for ReadModel {
    fn orders_of(&self, buyer: BuyerId, page: PageRequest<OrderId>) -> Result<Listing<OrderLine>, HistoryError> {
        let complete = self.is_complete();
        let lines = self.query(|store| lists::orders_of(store, buyer, page))?;
        Ok(Listing { lines, complete })
    }

    fn tickets_of(&self, buyer: BuyerId, page: PageRequest<TicketId>) -> Result<Listing<Ticket>, HistoryError> {
        let complete = self.is_complete();
        let lines = self.query(|store| lists::tickets_of(store, buyer, page))?;
        Ok(Listing { lines, complete })
    }

    fn changes(&self, shard: ShardId, subjects: &[u128]) -> Result<IndexedChanges, HistoryError> {
        let mut changes = self.query(|store| histories::changes(store, shard, subjects))?;
        // This node's feed keeps the facts that a repair has lost, so they can be indexed at any time.
        if let Some(replica) = self.replicas.ledgers.get(shard) {
            replica.read(|ledger, _, _| changes.lines.retain(|it| !ledger.has_lost_fact(it.number)));
        }
        Ok(changes)
    }

    fn audit_records(&self, id: u128, action: Option<&str>) -> Result<Vec<AuditRecord>, HistoryError> {
        self.query(|store| histories::audit_records(store, id, action))
    }
}
