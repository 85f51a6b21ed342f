//! A minimal state machine, and a cluster of nodes in one process that replicate it, with real sockets, files
//! and time.

#![allow(dead_code)] // Each test uses a part of it.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{SocketAddr, TcpListener, UdpSocket};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use raft_node::feed::Facts;
use raft_node::machine::{EncodedParts, FrozenState, PartReader};
use raft_node::platform::Platform;
use raft_node::storage::StorageOptions;
use raft_node::{
    Client, Entry, GroupStatus, LeaderTask, Machine, Node, NodeConfig, ProposeError, RestoreError, Role, StartError,
    UnsupportedEntry,
};

/// A command that this state machine cannot decode.
pub const NEWER: &str = "a command of a newer release";

/// A command after which a defective state machine panics.
pub const POISON: &str = "poison";

/// Stores the index at which each command was first applied, and answers with it. `due:<ms>` makes a tick due after
/// that many ms. Each new command is a fact. `stray:<nodes>` leaves something of their own in these nodes' states.
#[derive(Default)]
pub struct Toy {
    first_index: BTreeMap<Bytes, u64>,
    due_ms: BTreeSet<u64>,
    facts: Option<Facts>,
    is_defective: bool,
    node: u64,
    snapshot_delay: Arc<tokio::sync::Mutex<()>>,
}

/// A part that only makes a snapshot larger. It does not fit the blocks in which files are read and sent.
static FILLER: [u8; 300_000] = [0; 300_000];

impl Toy {
    /// After the command `filler:<n>`, the node's snapshots have n MiB more, which take no memory.
    fn filler_parts(&self) -> usize {
        let commands = self.first_index.keys();
        let sizes = commands.filter_map(|command| command.strip_prefix(b"filler:"));
        let mib = sizes.map(|size| String::from_utf8_lossy(size).parse::<usize>().unwrap());
        (mib.sum::<usize>() << 20).div_ceil(FILLER.len())
    }
}

struct FrozenToy {
    parts: Vec<Bytes>,
    filler_parts: usize,
    delay: Arc<tokio::sync::Mutex<()>>,
}

impl FrozenState for FrozenToy {
    fn parts(&self) -> EncodedParts<'_> {
        drop(self.delay.blocking_lock());
        let filler = std::iter::repeat_n(Bytes::from_static(&FILLER), self.filler_parts);
        Box::new(self.parts.iter().cloned().chain(filler))
    }
}

impl Machine for Toy {
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry> {
        let (mut outcomes, first) = (Vec::new(), self.feed_end());
        if entry.commands.iter().any(|command| command == NEWER) {
            let (index, reason) = (entry.index, NEWER.to_owned());
            return Err(UnsupportedEntry { index, reason });
        }
        for command in entry.commands {
            let text = String::from_utf8_lossy(command).into_owned();
            if text == "tick" {
                self.due_ms.retain(|due| *due > entry.stamp.at_ms);
            } else if let Some(ms) = text.strip_prefix("due:") {
                self.due_ms.insert(entry.stamp.at_ms + ms.parse::<u64>().unwrap());
            }
            let strays = text.strip_prefix("stray:");
            if strays.is_some_and(|nodes| nodes.contains(&self.node.to_string())) {
                self.first_index
                    .insert(format!("of node {}", self.node).into(), entry.index);
            }
            // The leaders' own commands repeat, and each repetition counts.
            let name = match &*text {
                "tick" | "elected" => Bytes::from(format!("{text}@{}", entry.index)),
                _ => command.clone(),
            };
            let first = *self.first_index.entry(name).or_insert(entry.index);
            assert!(!self.is_defective || text != POISON, "{POISON}");
            outcomes.push(Bytes::from(first.to_string()));
        }
        let count = (self.feed_end() - first) as u32;
        self.facts = (count > 0).then(|| Facts {
            first,
            count,
            index: entry.index,
            at_ms: entry.stamp.at_ms,
            bytes: entry.commands.concat().into(),
        });
        Ok(outcomes)
    }

    fn take_facts(&mut self) -> Option<Facts> {
        self.facts.take()
    }

    fn feed_end(&self) -> u64 {
        self.first_index.len() as u64 + 1
    }

    fn next_due_ms(&self) -> Option<u64> {
        self.due_ms.first().copied()
    }

    fn tick_command(&self) -> Bytes {
        Bytes::from("tick")
    }

    fn first_command(&self) -> Option<Bytes> {
        Some(Bytes::from("elected"))
    }

    fn reset_clock_command(&self) -> Option<Bytes> {
        Some(Bytes::from("reset clock"))
    }

    fn digest(&self) -> [u8; 32] {
        let mut digest = [0_u8; 32];
        for part in self.save() {
            for (at, byte) in part.iter().enumerate() {
                let into = &mut digest[at % 32];
                *into = into.rotate_left(3) ^ byte.wrapping_mul(31).wrapping_add(at as u8);
            }
        }
        digest
    }

    fn save(&self) -> Vec<Bytes> {
        let seen = self
            .first_index
            .iter()
            .map(|(command, index)| Bytes::from(format!("{index} {}", String::from_utf8_lossy(command))));
        let due = self.due_ms.iter().map(|due| Bytes::from(format!("{due} ")));
        seen.chain(due).collect()
    }

    fn freeze(&self) -> Box<dyn FrozenState> {
        Box::new(FrozenToy {
            parts: self.save(),
            filler_parts: self.filler_parts(),
            delay: self.snapshot_delay.clone(),
        })
    }

    fn restore_from(&mut self, parts: &mut PartReader<'_>) -> Result<(), RestoreError> {
        let (mut others, mut filler_parts) = (Vec::new(), 0);
        for part in parts {
            match part? {
                part if part == FILLER[..] => filler_parts += 1,
                part => others.push(part),
            }
        }
        self.restore(others)?;
        assert_eq!(filler_parts, self.filler_parts());
        Ok(())
    }

    fn is_checkable(&self) -> bool {
        true
    }

    fn discard(&mut self) -> Option<Box<dyn Machine>> {
        Some(Box::new(Self::default()))
    }

    fn restore(&mut self, parts: Vec<Bytes>) -> Result<(), RestoreError> {
        self.first_index.clear();
        self.due_ms.clear();
        for (part, bytes) in parts.into_iter().enumerate() {
            let text = String::from_utf8_lossy(&bytes).into_owned();
            let broken = || RestoreError {
                part,
                reason: "not a snapshot of this state machine".into(),
            };
            let (number, command) = text.split_once(' ').ok_or_else(broken)?;
            let number = number.parse().map_err(|_| broken())?;
            if command.is_empty() {
                self.due_ms.insert(number);
            } else {
                self.first_index.insert(Bytes::from(command.to_owned()), number);
            }
        }
        Ok(())
    }
}

pub type AdjustPlatform = Arc<dyn Fn(u64, &mut Platform) + Send + Sync>;
pub type Adjust = Arc<dyn Fn(&mut NodeConfig) + Send + Sync>;

/// Nodes with their data directories, which stay when a node is stopped.
pub struct Cluster {
    pub nodes: BTreeMap<u64, Node>,
    pub peers: BTreeMap<u64, String>,
    pub groups: Vec<u32>,
    leader_tasks: Vec<Arc<dyn LeaderTask>>,
    pub directory: tempfile::TempDir,
    adjust: Adjust,
    /// Replaces parts of a node's platform before it starts.
    pub adjust_platform: AdjustPlatform,
    pub storage: StorageOptions,
    /// The nodes whose state machines panic at [`POISON`], from their next start on.
    pub defective: BTreeSet<u64>,
    /// While it is locked, no snapshot is completed.
    pub snapshot_delay: Arc<tokio::sync::Mutex<()>>,
}

impl Cluster {
    /// Starts nodes 1 to `count` and initializes the cluster.
    pub async fn start(count: u64, groups: Vec<u32>, adjust: Adjust) -> Self {
        let mut cluster = Self::prepare(count, groups, adjust, Vec::new());
        for node in 1..=count {
            cluster.open(node).await;
        }
        cluster.nodes[&1].initialize().await.unwrap();
        cluster
    }

    pub fn prepare(count: u64, groups: Vec<u32>, adjust: Adjust, leader_tasks: Vec<Arc<dyn LeaderTask>>) -> Self {
        Self {
            nodes: BTreeMap::new(),
            peers: free_addresses(count),
            groups,
            leader_tasks,
            directory: tempfile::tempdir().unwrap(),
            adjust,
            adjust_platform: Arc::new(|_, _| {}),
            storage: StorageOptions::default(),
            defective: BTreeSet::new(),
            snapshot_delay: Arc::default(),
        }
    }

    pub fn directory(&self, node: u64) -> PathBuf {
        self.directory.path().join(node.to_string())
    }

    pub fn config(&self, node: u64) -> NodeConfig {
        let listen: SocketAddr = self.peers[&node].parse().unwrap();
        let mut config = NodeConfig::new(77, node, listen, self.peers.clone(), self.groups.clone());
        // Short, but long enough for a computer that runs other tests at the same time.
        config.heartbeat_ms = 100;
        config.election_min_ms = 500;
        config.election_max_ms = 1_000;
        (self.adjust)(&mut config);
        config
    }

    /// Starts a node in its directory, as soon as the previous one has released it.
    pub async fn open(&mut self, node: u64) {
        let root = self.directory(node);
        let mut last_error = None;
        for _ in 0..200 {
            let machines = self.groups.iter().map(|group| {
                let machine: Box<dyn Machine> = Box::new(Toy {
                    is_defective: self.defective.contains(&node),
                    node,
                    snapshot_delay: self.snapshot_delay.clone(),
                    ..Toy::default()
                });
                (*group, machine)
            });
            let mut platform = Platform::os(&root).unwrap();
            (self.adjust_platform)(node, &mut platform);
            let config = self.config(node);
            let options = self.storage.clone();
            let machines = machines.collect();
            match Node::start_with(config, platform, options, machines).await {
                Ok(started) => {
                    started.run_leader_tasks(self.leader_tasks.clone());
                    self.nodes.insert(node, started);
                    return;
                }
                Err(error @ (StartError::Listen { .. } | StartError::Storage(_))) => {
                    last_error = Some(error);
                    tokio::time::sleep(Duration::from_millis(50)).await;
                }
                Err(error) => panic!("{error}"),
            }
        }
        panic!("node {node} does not start: {last_error:?}");
    }

    /// Stops a node at once, without a transfer of its leaderships.
    pub fn kill(&mut self, node: u64) {
        drop(self.nodes.remove(&node).unwrap());
    }

    pub fn client(&self, node: u64) -> Client {
        self.nodes[&node].client()
    }

    pub fn status(&self, node: u64, group: u32) -> GroupStatus {
        let all = self.nodes[&node].status_with_digests();
        all.into_iter().find(|s| s.group == group).unwrap()
    }

    /// Waits until exactly one running node leads the group.
    pub async fn leader(&self, group: u32) -> u64 {
        eventually("a leader", || {
            let mut leaders = self.nodes.keys().copied().filter(|node| {
                let status = self.status(*node, group);
                status.role == Role::Leader
            });
            leaders.next().filter(|_| leaders.next().is_none())
        })
        .await
    }

    /// A node's whole feed of a group, once it has no gap.
    pub async fn feed(&self, node: u64, group: u32) -> Vec<Facts> {
        let feed = self.nodes[&node].feed(group).unwrap();
        eventually("a feed without gaps", || feed.gaps().is_empty().then_some(())).await;
        let mut all: Vec<Facts> = Vec::new();
        loop {
            let from = all.last().map_or(1, Facts::end);
            match feed.read(from, 50).await.unwrap() {
                read if read.is_empty() => return all,
                read => all.extend(read),
            }
        }
    }

    /// Waits until all running replicas of a group have applied their whole logs with equal digests.
    pub async fn converge(&self, group: u32) -> GroupStatus {
        eventually("equal replicas", || {
            let mut all = self.nodes.keys().map(|node| self.status(*node, group));
            let first = all.next().unwrap();
            let equal = all.all(|s| s.applied == first.applied && s.digest == first.digest);
            (equal && first.applied == first.last_log_index).then_some(first)
        })
        .await
    }
}

/// Commits a command and returns the index at which it was first applied. Repeats the command while its
/// outcome is unknown.
pub async fn commit(client: &Client, group: u32, command: &str) -> u64 {
    for _ in 0..60 {
        let bytes = Bytes::from(command.to_owned());
        match client.propose(group, bytes, Duration::from_secs(1)).await {
            Ok(committed) => {
                let first = std::str::from_utf8(&committed.outcome).unwrap();
                return first.parse().unwrap();
            }
            Err(ProposeError::OutcomeUnknown | ProposeError::NoLeader | ProposeError::Expired) => {}
            Err(error) => panic!("{command}: {error}"),
        }
    }
    panic!("{command}: no outcome");
}

/// Waits until `check` returns a value, for at most 20 s.
pub async fn eventually<T>(what: &str, mut check: impl FnMut() -> Option<T>) -> T {
    for _ in 0..400 {
        if let Some(found) = check() {
            return found;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("{what}: not within 20 s");
}

/// Addresses that are free, and that no other test gets while this process runs. They are chosen here because a
/// restarted node needs its old one.
pub fn free_addresses(count: u64) -> BTreeMap<u64, String> {
    // A test reserves a TCP port by binding the UDP port with the same number.
    static RESERVED: Mutex<Vec<UdpSocket>> = Mutex::new(Vec::new());
    let reserve = |port| {
        let address = SocketAddr::from(([127, 0, 0, 1], port));
        let reservation = UdpSocket::bind(address).ok()?;
        TcpListener::bind(address).ok()?;
        RESERVED.lock().unwrap().push(reservation);
        Some(address.to_string())
    };
    // Below the range of ports for outgoing connections.
    let free = (11_000..20_000).filter_map(reserve);
    (1..=count).zip(free).collect()
}
