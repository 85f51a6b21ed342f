//! A cluster of one node with one shard, and read models of it in directories of their own.

use std::fs;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use base::read_model::{History, PageRequest};
use bytes::Bytes;
use catalogue::backend::SYSTEM;
use catalogue::{Actor, AuditEntry, CatalogueCommand, version};
use futures::future::join_all;
use ledger::command::{CloseReason, LegWant, OpenOrder, Want};
use ledger::seat_list::SeatList;
use ledger::*;
use raft_node::feed::{Facts, Feed};
use raft_node::platform::Platform;
use raft_node::{Founding, InitializeError, Node, NodeConfig};
use tempfile::TempDir;

use crate::machines::{self, Replicas};
use crate::read_model::pacer::Schedule;
use crate::read_model::progress::Progress;
use crate::read_model::store::Owner;
use crate::read_model::writer::Options;
use crate::read_model::{ReadModel, holds};
use crate::shared_state::SharedState;

pub const SHARD: ShardId = ShardId(1);
pub const EVENT: EventId = EventId(5);
pub const OWNER: Owner = Owner { cluster: 1, node: 2 };
pub const SCHEDULE: Schedule = Schedule {
    pause: Duration::from_millis(3),
    work_max: Duration::from_secs(1),
    runnable_max: 0,
    rush_interval: Duration::from_millis(10),
    flush_interval: Duration::from_millis(20),
    retry_interval: Duration::from_millis(10),
    fetch_wait: Duration::from_millis(20),
    stuck_after: Duration::from_secs(3_600),
};
/// Sizes of the feed: with the first it keeps everything, with the second only its newest segment.
pub const LARGE_FEED: u64 = 1 << 30;
pub const TINY_FEED: u64 = 1;

pub struct Replica {
    node: Node,
    replicas: Arc<Replicas>,
    dir: TempDir,
}

impl Replica {
    /// A node with an event of 1,000 seats that cost nothing.
    pub async fn with_event(feed_bytes_max: u64) -> Self {
        let replica = Self::start(directory(), feed_bytes_max).await;
        let sections = vec![examples::section(SHARD, examples::seated(10, 100), Money::ZERO)];
        let mut plan = examples::event(EVENT, sections);
        plan.rules.hold_ms = 3_600_000;
        replica.apply(Command::InstallEvent(Box::new(plan))).await;
        replica
    }

    async fn start(dir: TempDir, feed_bytes_max: u64) -> Self {
        let (machines, replicas) = machines::MachineFactory::default().first(1);
        let address = "127.0.0.1:0";
        let peers = [(OWNER.node, address.to_owned())].into();
        let listen = address.parse().expect("an address");
        let groups = machines.keys().copied().collect();
        let mut config = NodeConfig::new(OWNER.cluster, OWNER.node, listen, peers, groups);
        (config.heartbeat_ms, config.election_min_ms, config.election_max_ms) = (150, 500, 1_000);
        (config.feed.awaits_import, config.feed.bytes_max) = (true, feed_bytes_max);
        let platform = Platform::os(dir.path()).expect("a directory");
        let node = Node::start(config, platform, machines).await.expect("it starts");
        let initialized = node.initialize().await;
        assert!(matches!(initialized, Ok(()) | Err(InitializeError::AlreadyInitialized)));
        let replicas = Arc::new(replicas);
        let replica = Self { node, replicas, dir };
        // After these two commands, the logs are replayed.
        replica.raise_version(version::PREVIOUS_DETAILS).await;
        replica.apply(Command::Tick).await;
        replica
    }

    /// Restarts the node as after an upgrade: its feeds have only the facts behind its snapshots.
    pub async fn without_segments(self, feed_bytes_max: u64) -> Self {
        let Self { node, dir, .. } = self;
        node.shutdown().await;
        drop(node);
        fs::remove_dir_all(dir.path().join("feed")).expect("the snapshot has written segments");
        Self::start(dir, feed_bytes_max).await
    }

    /// Restarts the node as after a rebuild of the shard's replica, which leaves evidence.
    pub async fn with_evidence(self) -> Self {
        let Self { node, dir, .. } = self;
        node.shutdown().await;
        drop(node);
        let evidence = dir.path().join("evidence");
        fs::create_dir_all(&evidence).expect("writable");
        fs::write(evidence.join("00000001-0000000000000009.log"), b"").expect("writable");
        let replica = Self::start(dir, LARGE_FEED).await;
        let client = replica.node.client();
        eventually("the evidence", || client.rebuilt_after(1).is_some()).await;
        replica
    }

    pub async fn snapshot(&self) {
        for (position, before) in self.node.status().into_iter().enumerate() {
            self.node.build_snapshot(before.group).await.expect("it runs");
            let is_saved = || self.node.status()[position].snapshot_index >= before.applied;
            eventually("a snapshot", is_saved).await;
        }
    }

    /// Continues the shard from an earlier copy, as a repair does. The node's feed keeps the later facts.
    pub async fn repair_from(&self, copy: Ledger) {
        let founding = Founding {
            voters: [(OWNER.node, "127.0.0.1:0".to_owned())].into(),
            state: Box::new(move || machines::first_state(&SharedState::new(copy), 1)),
        };
        let entered = self.node.enter_generation(SHARD.0.into(), 1, Some(founding));
        entered.await.expect("the generation begins");
        eventually("the new state", || self.read(Ledger::generation) == 1).await;
    }

    async fn propose(&self, group: ShardId, command: Bytes) {
        let client = self.node.client();
        let proposed = client.propose(group.0.into(), command, Duration::from_secs(30));
        assert!(proposed.await.is_ok(), "the command is committed");
    }

    pub async fn apply(&self, command: Command) {
        self.propose(SHARD, proto::encode_command(&command)).await;
    }

    pub async fn raise_version(&self, to: u16) {
        self.change_catalogue(CatalogueCommand::RaiseVersion { to }).await;
    }

    pub async fn change_catalogue(&self, command: CatalogueCommand) {
        let command = catalogue::codec::encode_command(&command);
        self.propose(SYSTEM, command).await;
    }

    pub async fn audit(&self, id: u128, action: &str, about: String) {
        let entry = AuditEntry {
            id,
            actor: Actor::CommandLine,
            request: String::new(),
            action: action.to_owned(),
            about,
        };
        let command = catalogue::codec::encode_audited(Some(&entry), &CatalogueCommand::AddAuditEntry);
        self.propose(SYSTEM, command).await;
    }

    /// Opens orders for one seat each, and closes every third.
    pub async fn open_orders(&self, orders: Range<u16>) {
        let each = orders.map(|number| async move {
            self.apply(Command::OpenOrder(Box::new(open(number)))).await;
            if number.is_multiple_of(3) {
                self.cancel(number).await;
            }
        });
        join_all(each).await;
    }

    pub async fn cancel(&self, number: u16) {
        let OpenOrder { order, buyer, .. } = open(number);
        let why = CloseReason::Cancelled;
        self.apply(Command::CloseOrder { order, buyer, why }).await;
    }

    pub async fn pay(&self, number: u16) {
        let OpenOrder { order, buyer, .. } = open(number);
        let pay = Command::StartPayment {
            order,
            buyer,
            method: "free".to_owned(),
            instrument: None,
            price: None,
        };
        self.apply(pay).await;
    }

    /// Buys a seat and renews its ticket. Returns the ids of the order and the ticket.
    pub async fn buy_and_renew(&self, number: u16) -> [u128; 2] {
        let order = open(number).order;
        self.apply(Command::OpenOrder(Box::new(open(number)))).await;
        self.pay(number).await;
        let ticket = self.read(|ledger| ledger.order(order)?.tickets().next());
        let ticket = ticket.expect("the order is paid");
        self.apply(Command::RenewTicket { ticket, from: 0 }).await;
        [order.0, ticket.0]
    }

    pub fn read<T>(&self, read: impl FnOnce(&Ledger) -> T) -> T {
        self.replicas
            .ledgers
            .get(SHARD)
            .expect("a core node has every shard")
            .read(|ledger, _, _| read(ledger))
    }

    pub fn feed(&self, group: ShardId) -> Feed {
        self.node.feed(group.0.into()).expect("a group of the node")
    }

    /// All entries of the shard's feed.
    pub async fn entries(&self) -> Vec<Facts> {
        let mut entries: Vec<Facts> = Vec::new();
        loop {
            let from = entries.last().map_or(1, Facts::end);
            let read = self.feed(SHARD).read(from, 1_000).await.expect("nothing is missing");
            if read.is_empty() {
                return entries;
            }
            entries.extend(read);
        }
    }

    pub fn model(&self, root: &Path) -> ReadModel {
        self.model_with(root, SCHEDULE)
    }

    pub fn model_with(&self, root: &Path, schedule: Schedule) -> ReadModel {
        let platform = Platform::os(root).expect("a directory");
        let options = Options {
            root: root.join("read-model"),
            owner: OWNER,
            schedule,
        };
        ReadModel::start_with(&self.node, self.replicas.clone(), &platform, options)
    }

    /// Waits until the model has every fact that the feeds have or will get.
    pub async fn caught_up(&self, model: &ReadModel) {
        let has_all = |group: &ShardId| {
            let progress = model.slot.with(|store| Progress::read(store, *group));
            let last = self.feed(*group).range().end - 1;
            progress.is_some_and(|progress| progress.last == last && progress.unindexed.is_empty())
        };
        let is_done = || [SYSTEM, SHARD].iter().all(has_all) && model.is_complete();
        eventually("the model has every fact", is_done).await;
    }

    /// Waits for the model, then compares the lists of some buyers with the ledger.
    pub async fn expect_consistent(&self, model: &ReadModel) {
        self.caught_up(model).await;
        for number in 0..40 {
            let OpenOrder { order, buyer, .. } = open(number);
            let (state, tickets) = self.read(|ledger| {
                let closed = ledger.closed_order(order).map(|closed| Some(closed.why));
                let open = ledger.order(order);
                let tickets: Vec<_> = open.iter().flat_map(|open| open.tickets()).collect();
                (closed.or(open.map(|_| None)), tickets)
            });
            let listed = model.orders_of(buyer, PageRequest::first(10)).expect("it is ready");
            let listed: Vec<_> = listed.lines.iter().map(|line| (line.order, line.closed)).collect();
            let expected: Vec<_> = state.map(|closed| (order, closed)).into_iter().collect();
            // Only a rebuild stores an abandoned hold.
            let may_be_missing = state.flatten().is_some() && !self.read(holds::are_stored);
            if !(may_be_missing && listed.is_empty()) {
                assert_eq!(listed, expected, "orders of buyer {number}");
            }
            let listed = model.tickets_of(buyer, PageRequest::first(10)).expect("it is ready");
            let listed: Vec<_> = listed.lines.iter().map(|ticket| ticket.id).collect();
            assert_eq!(listed, tickets, "tickets of buyer {number}");
        }
    }
}

pub fn directory() -> TempDir {
    tempfile::tempdir().expect("a directory")
}

pub async fn eventually(what: &str, is_done: impl Fn() -> bool) {
    for _ in 0..10_000 {
        if is_done() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("waited in vain: {what}");
}

/// Whether the index has the history of [`Replica::buy_and_renew`].
pub fn has_history(model: &ReadModel, subjects: [u128; 2]) -> bool {
    let indexed = model.changes(SHARD, &subjects).expect("it is ready");
    let changes: Vec<_> = indexed.lines.iter().filter_map(|line| line.change()).collect();
    matches!(
        changes[..],
        [Change::OrderPaid { .. }, Change::TicketRenewed { revision: 1, .. }]
    )
}

pub fn open(number: u16) -> OpenOrder {
    let seats = SeatList::new(&[SeatNo(number)]).expect("one seat");
    let want = Want::Seats {
        section: SectionNo(0),
        seats,
    };
    OpenOrder {
        order: OrderId::new(SHARD, u128::from(number) + 1),
        event: EVENT,
        buyer: BuyerId(u128::from(number) << 100 | 9),
        pass: None,
        legs: vec![LegWant { shard: SHARD, want }],
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::NONE,
    }
}
