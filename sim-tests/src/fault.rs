//! Faults as data, and how often each was injected. A fault is counted when it takes effect, not when it is planned.

use std::collections::BTreeMap;
use std::sync::Mutex;

use serde::{Deserialize, Serialize};

/// A fault that is injected at a time given by the plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", tag = "what")]
pub enum Fault {
    /// A node is killed and restarted. With `power`, its disk loses or tears unsynced writes.
    Kill { node: Target, power: bool, down_ms: u64 },
    /// All nodes lose power at once.
    PowerCut { down_ms: u64 },
    /// More than half of the nodes are killed at once.
    KillMajority { power: bool, down_ms: u64 },
    /// A node is killed again as soon as it has started.
    CrashLoop {
        node: Target,
        times: u64,
        /// Time between two kills.
        every_ms: u64,
        /// Each kill is a power failure during many writes.
        #[serde(default)]
        power: bool,
    },
    /// A process is stopped and continues later.
    Pause { node: Target, for_ms: u64 },
    /// A task panics when a node applies the next entry that it has proposed in this group.
    Panic { group: u32 },
    /// A node is disconnected in both directions.
    CutOff { node: Target, for_ms: u64 },
    /// A node sends and does not receive.
    CutInbound { node: Target, for_ms: u64 },
    /// A node receives and does not send.
    CutOutbound { node: Target, for_ms: u64 },
    /// A node receives no requests, and can still send its own.
    PortClosed { node: Target, for_ms: u64 },
    /// A node reaches neither the payment provider nor the mail server.
    NoWayOut { node: Target, for_ms: u64 },
    /// Two halves of the cluster are connected through one node only.
    Bridge { node: Target, for_ms: u64 },
    /// Every node is connected to two neighbours only.
    Ring { for_ms: u64 },
    /// Nodes are disconnected one after the other and reconnected in another order.
    Swizzle {
        /// Order of disconnection.
        out: Vec<usize>,
        /// Order of reconnection.
        back: Vec<usize>,
        /// Time between two changes.
        every_ms: u64,
    },
    /// A link fails and recovers repeatedly.
    Flap {
        from: usize,
        to: usize,
        times: u64,
        /// Length of each failure, and of the time between two failures.
        every_ms: u64,
    },
    /// A link loses frames.
    Lossy {
        from: usize,
        to: usize,
        percent: u64,
        for_ms: u64,
    },
    /// Frames are delivered twice, the second time late.
    RepeatFrames {
        percent: u64,
        /// Maximum delay of the second delivery.
        late_ms: u64,
        for_ms: u64,
    },
    /// Frames are delayed and overtaken by later ones.
    DelayFrames {
        percent: u64,
        /// Maximum delay.
        late_ms: u64,
        for_ms: u64,
    },
    /// Requests take effect, and their answers are lost.
    LostReplies { percent: u64, for_ms: u64 },
    /// A node is killed, and a file on its disk is damaged before it restarts.
    CorruptFile {
        node: Target,
        corruption: Corruption,
        file: FileKind,
        /// Selects the damaged position.
        position: u64,
        down_ms: u64,
    },
    /// A node is killed, and its disk is replaced by an empty one.
    Wipe { node: Target },
    /// The next sync of a node fails, and its data is never written.
    SyncError {
        node: Target,
        /// Time until a power failure follows, if one does.
        #[serde(default)]
        power_after_ms: Option<u64>,
    },
    /// A disk accepts writes without syncing them for a while and then loses them in a power failure. Everything
    /// that was acknowledged in the meantime was acknowledged too early.
    Unsynced {
        node: Target,
        /// Kind of files whose writes are affected.
        file: FileKind,
        for_ms: u64,
        down_ms: u64,
    },
    /// The voters of a new leader have disks that do not sync, and lose power once that leader has been elected.
    /// The old leader returns, and the new one is disconnected.
    PowerCutAfterVotes { group: u32, down_ms: u64 },
    /// A disconnected leader has an entry that is never committed. It returns and installs a snapshot of its
    /// successor that ends at the same index. Then it loses power, before its log was synced.
    PowerCutAfterInstall { group: u32, down_ms: u64 },
    /// A node whose wall clock is ahead becomes leader and later transfers its leadership to a node with a
    /// correct clock.
    LeadAhead {
        group: u32,
        node: usize,
        by_ms: u64,
        for_ms: u64,
    },
    /// A node's wall clock jumps. `after_ms` later the group's leader is killed, even if it is that node, and the node
    /// stands for election. Skipped in runs in which every node trusts its own clock.
    WrongClockElected {
        group: u32,
        node: usize,
        by_ms: i64,
        after_ms: u64,
        for_ms: u64,
    },
    /// Commands that are forwarded to a group's leader are lost for longer than a pin may take. Before that
    /// ends, the same happens to another group.
    LoseForwarded {
        first: u32,
        second: u32,
        /// Duration for each group.
        for_ms: u64,
        /// Delay of the second group's fault.
        later_ms: u64,
    },
    /// Commands that are forwarded to a leader are delivered a second time, much later.
    RepeatForwarded {
        percent: u64,
        /// Maximum delay.
        late_ms: u64,
        for_ms: u64,
    },
    /// All messages of a group are lost, so it commits nothing, while the other groups of its nodes continue.
    ShardOutage { group: u32, for_ms: u64 },
    /// A node's disk is full for a while.
    DiskFull { node: Target, for_ms: u64 },
    /// A node's disk does not complete any sync for a while.
    Stall { node: Target, for_ms: u64 },
    /// A node's wall clock jumps and is corrected later.
    ClockJump { node: Target, by_ms: i64, for_ms: u64 },
    /// A member is replaced: the new node becomes learner and voter, and the old one is removed.
    Replace { node: Target },
    /// A leader is asked to transfer its leadership.
    MoveLeader { group: u32, to: usize },
    /// A node starts an election although there is a leader.
    StartElection { group: u32, node: usize },
    /// A node builds a snapshot and purges the log up to it.
    Compact { group: u32, node: Target },
    /// Many concurrent requests to one node.
    Burst { node: Target, requests: u64 },
}

/// How a disk damages stored data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Corruption {
    /// One bit is flipped.
    BitFlip,
    /// A sector contains data that was written to another one.
    Misdirected,
    /// A sector has lost its last write.
    Stale,
    /// The file has disappeared.
    Missing,
    /// The file is truncated.
    Short,
}

/// Kind of a node's files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FileKind {
    /// A log segment.
    Log,
    /// The log segment that is being written.
    Tail,
    Snapshot,
}

/// The node that a fault affects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Target {
    /// The node that leads this group at that time.
    Leader(u32),
    /// A node's index, from 0.
    Node(usize),
}

/// A fault and its time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedFault {
    /// Milliseconds after the event was created.
    pub at_ms: u64,
    #[serde(flatten)]
    pub fault: Fault,
}

/// How often each row of the fault list was injected in this run.
#[derive(Debug, Default)]
pub struct FaultCounts(Mutex<BTreeMap<&'static str, u64>>);

impl FaultCounts {
    pub fn count(&self, row: &'static str) {
        self.count_many(row, 1);
    }

    /// Counts several injections at once. Zero is not recorded.
    pub fn count_many(&self, row: &'static str, many: u64) {
        if many == 0 {
            return;
        }
        let mut rows = self.0.lock().expect("counting does not panic");
        *rows.entry(row).or_default() += many;
    }

    /// All rows with at least one injection.
    pub fn rows(&self) -> BTreeMap<&'static str, u64> {
        self.0.lock().expect("counting does not panic").clone()
    }
}
