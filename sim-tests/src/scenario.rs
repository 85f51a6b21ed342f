//! All settings of a run, drawn from its seed and printed at the start. The documentation of a setting says
//! which bugs it can reveal.
//!
//! Swarm testing (Groce et al., ISSTA 2012): each seed gets only a part of the faults, because some bugs appear
//! only when other faults are absent.
//!
//! Most runs have 30 to 70 percent of the kinds of faults, and eight percent of the runs have none. The buyers add to
//! the faults: they ask every node, pay in the last milliseconds of a hold, and cancel through disconnected nodes.

use ledger::version;
use serde::{Deserialize, Serialize};

use crate::seed::Stream;

/// Core nodes and shard nodes of the largest clusters.
const NODES_MAX: usize = 12;
/// See [`Scenario::command_bytes_max`].
const SMALL_COMMAND_BYTES_MAX: usize = 768;

/// Kinds of faults. Each run has some of them. The numbers are rows of the fault list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// 1, 16, 17: a node is killed, possibly with the loss of unsynced writes. Reveals lost answers, entries
    /// that are applied twice, holds without an order, acknowledgements before the fsync.
    Kill,
    /// 2: all or most nodes are killed. Reveals state that was only in memory.
    PowerCut,
    /// 4: a node is killed again during its recovery. Reveals recovery that is not idempotent.
    CrashLoop,
    /// 5: a process is stopped for a while. Reveals leases and deadlines that were checked before the stop.
    Pause,
    /// 6: a task panics. Reveals nodes that continue without one of their tasks.
    Panic,
    /// 7: a node is disconnected. Reveals stale reads and two active leaders.
    CutOff,
    /// 8: a node is disconnected in one direction. Reveals leaders that cannot be replaced.
    OneWay,
    /// 9: two halves with one connection, or a ring. Reveals quorums without a leader.
    Bridge,
    /// 10: links fail and recover in another order. Reveals agreement on an older state.
    Swizzle,
    /// 11: a link fails repeatedly. Reveals defects of reconnection.
    Flap,
    /// 12: lost frames. Reveals defects of retries.
    Lossy,
    /// 13: frames are delivered twice, up to a minute late. Reveals handlers that are not idempotent.
    RepeatFrames,
    /// 14: delayed frames. Reveals dependence on the order of frames.
    DelayFrames,
    /// 15: answers are lost after the request took effect. Reveals retries with a new id.
    LostReplies,
    /// 18: stored data is damaged. Reveals damaged data that is used or wrongly repaired.
    Corruption,
    /// 19: a sync fails. Reveals trust in the next successful sync.
    SyncError,
    /// 20: one disk or all disks are full. Reveals partially written files and nodes that exit.
    DiskFull,
    /// 21: a disk does not complete syncs. Reveals early acknowledgements and needless elections.
    Stall,
    /// 22: an empty disk with a new node id. Reveals defects of joining by snapshot.
    Wipe,
    /// 23: a snapshot is missing or truncated. Reveals logs that start after a missing snapshot.
    SnapshotGone,
    /// 26: a wall clock jumps. Reveals decisions that use the local clock.
    ClockJump,
    /// 27: a member is replaced. Reveals quorums of the wrong membership.
    Replace,
    /// 28: leadership moves or is contested. Reveals leader tasks that run twice.
    Leaders,
    /// 29: snapshots and purges at arbitrary times. Reveals purged entries that are still needed.
    Compact,
    /// 33: a burst of requests. Reveals queues without a bound.
    Burst,
    /// 3: power fails when votes are sent. Reveals double votes.
    PowerCutAfterVotes,
    /// 16: power fails after a time without syncs. Reveals early acknowledgements.
    Unsynced,
    /// 19: a sync fails, and power fails soon after. Reveals a failed sync that is treated as successful.
    FailedSync,
    /// 4, 17: repeated power failures during writes. Reveals remains of torn writes.
    TornWrites,
    /// 18: a bit flips in the segment that is being written. Reveals damage that is taken for a torn write.
    CorruptTail,
    /// 24, 28: a node whose clock is ahead leads for a while. Reveals ledger time that goes back.
    LeadAhead,
    /// 12: forwarded commands are lost for a long time, group by group. Reveals answers to requests that were
    /// given up.
    LoseForwarded,
    /// 13: forwarded commands are delivered again much later. Reveals commands that arrive after their order has
    /// ended.
    RepeatForwarded,
    /// 16, 29: power fails when a node has installed a snapshot in place of conflicting log entries. Reveals
    /// snapshots that are durable before the truncation of the log.
    PowerCutAfterInstall,
    /// 12: one shard commits nothing for a while, because all messages of its group are lost. Reveals messages from
    /// other shards that have become too many for one delivery.
    ShardOutage,
    /// 26, 28: a node whose clock is wrong by up to a day stands for election. Reveals stamps that most voters
    /// contradict.
    WrongClockElected,
}

impl Kind {
    pub const ALL: [Self; 25] = [
        Self::Kill,
        Self::PowerCut,
        Self::CrashLoop,
        Self::Pause,
        Self::Panic,
        Self::CutOff,
        Self::OneWay,
        Self::Bridge,
        Self::Swizzle,
        Self::Flap,
        Self::Lossy,
        Self::RepeatFrames,
        Self::DelayFrames,
        Self::LostReplies,
        Self::Corruption,
        Self::SyncError,
        Self::DiskFull,
        Self::Stall,
        Self::Wipe,
        Self::SnapshotGone,
        Self::ClockJump,
        Self::Replace,
        Self::Leaders,
        Self::Compact,
        Self::Burst,
    ];

    /// Faults that need several conditions at once. They are planned separately, because they would be rare
    /// among all others.
    pub const COMBINED: [Self; 11] = [
        Self::PowerCutAfterVotes,
        Self::Unsynced,
        Self::FailedSync,
        Self::TornWrites,
        Self::CorruptTail,
        Self::LeadAhead,
        Self::LoseForwarded,
        Self::RepeatForwarded,
        Self::PowerCutAfterInstall,
        Self::ShardOutage,
        Self::WrongClockElected,
    ];
}

/// A payment account beside the default one (`gateway/accounts.rs`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecondAccount {
    /// Whether it is at Adyen. Reveals results that depend on the order of webhooks, and second payments that are kept.
    pub is_adyen: bool,
    /// The houses whose first account it is. It takes over for the others.
    pub first_for: Houses,
    /// How often a provider is down (34): 0 to 2. Reveals attempts and refunds that go to the other account.
    pub outages: u64,
    /// Whether some buyers leave Adyen's page open, so that the run lasts ten minutes longer.
    pub pages_expire: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Houses {
    None,
    /// That of the main event, and not the one with bank transfers.
    Main,
    All,
}

/// The settings of a run. Settings that a plan's file does not name have their value without faults, so older
/// files stay readable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Scenario {
    /// Determines the plan.
    pub seed: u64,
    /// Determines everything else: sync latencies, lost frames, the scheduler.
    pub entropy: u64,
    /// Five nodes survive two failures and reach more states.
    pub nodes: usize,
    /// Ledger shards. With one shard, every order is decided in one entry; with more, the protocol across shards
    /// is used.
    pub shards: u16,
    /// Rows of each section. Few seats lead to more conflicts between buyers.
    pub rows: u64,
    /// Numbered sections. There is one standing area in addition.
    pub sections: u64,
    /// Capacity of the standing area. With few seats in total, people wait for stock while the admission cursor
    /// stands still.
    pub standing: u64,
    /// Far fewer seats than buyers, who keep asking. Reveals defects with seats that are sold again after expiry
    /// or refund, and with a waiting room that admits no one.
    pub scarce: bool,
    pub buyers: u64,
    /// Duration of the sale and of the faults. Long runs reach states with a history: holds that outlive
    /// leaders, logs that were purged twice.
    pub duration_ms: u64,
    /// Whether the event has a waiting room.
    pub queue: bool,
    /// Duration of holds. Short holds expire during their payment.
    pub hold_seconds: u64,
    /// Concurrent provider calls per shard. With one, a payment that is retried for ever must not block the
    /// others.
    pub payment_calls_max: u16,
    /// Log entries between snapshots. With few, snapshots and purges happen at unfavourable times.
    pub snapshot_every: u64,
    /// Log entries kept after a snapshot. With few, a node that was away needs the snapshot.
    pub keep_entries: u64,
    /// Bytes of a log above which it is purged. With few, logs are purged between two regular snapshots.
    pub log_kib_max: u64,
    /// Size of a log segment. Small segments are started, sealed and removed often.
    pub segment_kib: usize,
    /// Number of segments from which on live entries are rewritten. Reveals rewrites that lose an entry.
    pub segments_before_rewrite: usize,
    /// Size of a segment of the feed. Small segments are written between snapshots, and a gap takes many requests to
    /// fill.
    pub feed_segment_kib: usize,
    /// Heartbeat interval; the election timeout is four to eight times as long. Short: needless elections. Long:
    /// outages that extend holds.
    pub heartbeat_ms: u64,
    /// Maximum number of commands per entry. With one, every step has its own entry.
    pub batch_max: usize,
    /// Commands that may wait for a leader. With few, requests and leader tasks are refused with `Overloaded`.
    pub queue_max: usize,
    /// Maximum size of a command. With a small one, the messages that have waited for another shard do not fit into one
    /// delivery.
    pub command_bytes_max: usize,
    /// Entries in flight. With more than one, entries are proposed before earlier ones are known to be
    /// committed.
    pub in_flight: usize,
    /// Shortest time between entries in flight. With 0 they overlap however fast the network is.
    pub entry_spacing_ms: u64,
    /// Maximum duration of an fsync. Slow syncs make batches, time-outs and elections overlap.
    pub sync_ms_max: u64,
    /// Offset of each node's wall clock (24). Reveals decisions that use the local clock.
    pub skew_ms: Vec<i64>,
    /// Drift of each node's clocks in millionths (25). Reveals defects of leases, and stamps that drift apart.
    pub drift_ppm: Vec<i64>,
    /// Clock offset from which on a node's clock counts as wrong, in ms; 0: every node trusts its own. Leads to leaders
    /// that leave at arbitrary times.
    pub clock_lead_max_ms: u64,
    /// Percentage of frames between nodes that are lost, repeated or late (12, 13, 14). Reveals retries that are
    /// not idempotent.
    pub frame_fault_percent: u64,
    /// Percentage of answers to clients that are lost (15).
    pub lost_reply_percent: u64,
    /// Percentage of provider calls whose answer is lost after they took effect (34).
    pub lost_answer_percent: u64,
    /// Percentage of provider calls that fail, and fail again with the same key for a while (34). Reveals
    /// retries with a new key.
    pub stored_error_percent: u64,
    /// Percentage of provider calls that take effect long after the caller has given up (34). Reveals look-ups
    /// that are trusted too early.
    pub late_effect_percent: u64,
    /// Percentage of declined cards.
    pub decline_percent: u64,
    /// Percentage of payments that their buyer has to confirm. Reveals payments that are forgotten or charged while
    /// they wait, and seats that are freed meanwhile.
    pub challenge_percent: u64,
    /// Percentage of payments about which the provider decides later. Reveals a missing answer that is taken for a
    /// refusal.
    pub accepted_percent: u64,
    /// Percentage of refunds that the provider makes later, refuses, or that the buyer's bank sends back. Reveals
    /// refunds that are forgotten or made twice, and refunds that stop others.
    pub refund_fault_percent: u64,
    /// Percentage of payments of which people return something in the provider's dashboard. Reveals tickets that stay
    /// valid without money, and valid tickets that become void.
    pub returned_by_people_percent: u64,
    /// Percentage of payments that the buyer's bank takes back. Reveals money that goes back twice, and refunds
    /// that are tried for ever.
    pub dispute_percent: u64,
    /// Percentage of buyers with an order that the office refunds in steps; above 0, a cashier does the same at the
    /// counter. Reveals postings that are missing, repeated or changed.
    pub office_refund_percent: u64,
    /// Percentage of webhooks that are repeated, late or reordered, and the rate of forged ones (35). 0: no
    /// webhooks. Reveals results that are recorded twice.
    pub webhook_fault_percent: u64,
    /// `None`: the cluster has only its default account.
    pub second_account: Option<SecondAccount>,
    /// Whether a second house is paid by bank transfer (`workload/bank_transfers.rs`). Reveals limits that hold only
    /// per shard, and lines of statements that are booked twice.
    pub bank_transfers: bool,
    /// Kinds of faults in this run.
    pub kinds: Vec<Kind>,
    /// Further kinds, each injected once or twice: see [`Kind::COMBINED`].
    pub combined: Vec<Kind>,
    /// Number of faults.
    pub fault_count: u64,
    /// Percentage of orders across shards during which a leader is killed (3), either between the proposal of an
    /// entry and its application, or between its application and the answer. Reveals steps that a repeated
    /// request or a new leader does not continue.
    pub step_crash_percent: u64,
    /// Orders per buyer in a run of `sim steps`, in which every order spans two or three shards and is hit by a
    /// crash; 0: an ordinary sale.
    pub cross_shard_orders: u64,
    /// Backups taken during the sale. Reveals cuts that separate a message from its effect, and snapshots that
    /// are replaced while they are read.
    pub backups: u64,
    /// For how long a founder is down or cut off while the cluster is formed; 0: all answer (`world/formation.rs`).
    /// Reveals requests and jobs that do not wait for the raise of the cluster version.
    pub founder_silent_ms: u64,
    /// When each of the first nodes, which start with the previous release, is upgraded; empty: all nodes start
    /// with this release. Reveals commands that some replica does not understand.
    pub upgrades_ms: Vec<u64>,
    /// For how long each of these nodes tries this release before it returns to the previous one; as long again before
    /// its upgrade. 0: it never returns. Reveals logs and snapshots that the previous release cannot read any more.
    pub trials_ms: Vec<u64>,
    /// Number of operator actions during the sale: API keys are created, used and revoked, leaders are moved and
    /// spread. Reveals changes that are proposed twice, and audit logs that are lost in snapshots.
    pub operator_actions: u64,
    /// People who sign in with a code during the sale. Reveals codes that can be guessed or used twice, sessions that
    /// do not end, and mails that are lost when the leader changes.
    pub sign_ins: u64,
    /// Requests for sign-in codes in a burst whose addresses the mail server refuses (`world/refused_addresses.rs`).
    /// Reveals refusals that delay other emails.
    pub refused_addresses: u64,
    /// Largest page for which a consumer of the feed asks; 0: there is no consumer. Reveals cursors that mean something
    /// else at another node, and facts that are skipped between pages.
    pub feed_page_max: u64,
    /// Number of actions of an organizer with a webhook; 0: there is no webhook. Reveals facts that are lost when the
    /// sender changes, or when a report about a delivery is late.
    pub webhook_actions: u64,
    /// How often a small event is archived; see [`Self::has_archive`]. Reveals changes that are lost between the seal
    /// and the restore, and late reports that refund archived orders.
    pub archive_rounds: u64,
    /// Whether leaders are spread over the nodes at the beginning, as `usher init` does, and therefore return to
    /// a node that was away. Reveals conflicts between the placement reconciler and faults that move the same
    /// leader.
    pub spread: bool,
    /// Shard nodes that join, are drained, return and leave (`world/scale_out.rs`). Reveals replicas that are closed
    /// while their group counts on them, and leader tasks that read a shard which their node lacks.
    pub shard_nodes: usize,
    /// Shards that are added to the running cluster. Reveals groups that are initialized twice, or used too early.
    pub added_shards: u16,
    /// Whether the first shard nodes and the shards are added before the events are created, so that the sale uses them
    /// from its start.
    pub scales_out_early: bool,
    /// Percentage of the steps of moves at which a node is killed. Reveals steps that a successor does not continue.
    pub move_crash_percent: u64,
    /// Whether a further event is sold at which every feature crosses shards (`workload/tour.rs`).
    pub tour: bool,
    /// Whether a tour is sold in phases (`world/phases.rs`). Reveals limits that hold only per night, and passes,
    /// shares and codes that depend on rules which a shard has not installed yet.
    pub phases: bool,
    /// Whether a festival is sold (`workload/festival.rs`). Reveals pools that differ after a snapshot, and areas that
    /// a shard has not installed yet.
    pub festival: bool,
    /// Percentage of the entries of claims and transactions at which a leader is killed. Reveals steps that are lost or
    /// made twice.
    pub transaction_crash_percent: u64,
    /// Front nodes, which get most requests, and are killed and disconnected. Reveals views that understate their age,
    /// and forwarded requests that take effect twice.
    pub fronts: usize,
}

impl Default for Scenario {
    fn default() -> Self {
        Self {
            seed: 0,
            entropy: 0,
            nodes: 3,
            shards: 1,
            rows: 4,
            sections: 2,
            standing: 10,
            scarce: false,
            buyers: 20,
            duration_ms: 10_000,
            queue: false,
            hold_seconds: 20,
            payment_calls_max: 256,
            snapshot_every: 20_000,
            keep_entries: 5_000,
            log_kib_max: 64 << 10,
            segment_kib: 64,
            segments_before_rewrite: 16,
            feed_segment_kib: 2_048,
            heartbeat_ms: 150,
            batch_max: 1_024,
            queue_max: 8_192,
            command_bytes_max: 1 << 20,
            in_flight: 1,
            entry_spacing_ms: 0,
            sync_ms_max: 5,
            skew_ms: Vec::new(),
            drift_ppm: Vec::new(),
            clock_lead_max_ms: 0,
            frame_fault_percent: 0,
            lost_reply_percent: 0,
            lost_answer_percent: 0,
            stored_error_percent: 0,
            late_effect_percent: 0,
            decline_percent: 0,
            challenge_percent: 0,
            accepted_percent: 0,
            refund_fault_percent: 0,
            returned_by_people_percent: 0,
            dispute_percent: 0,
            office_refund_percent: 0,
            webhook_fault_percent: 0,
            second_account: None,
            bank_transfers: false,
            kinds: Vec::new(),
            combined: Vec::new(),
            fault_count: 0,
            step_crash_percent: 0,
            cross_shard_orders: 0,
            backups: 0,
            founder_silent_ms: 0,
            upgrades_ms: Vec::new(),
            trials_ms: Vec::new(),
            operator_actions: 0,
            sign_ins: 0,
            refused_addresses: 0,
            feed_page_max: 0,
            webhook_actions: 0,
            archive_rounds: 0,
            spread: false,
            shard_nodes: 0,
            added_shards: 0,
            scales_out_early: false,
            move_crash_percent: 0,
            tour: false,
            phases: false,
            festival: false,
            transaction_crash_percent: 0,
            fronts: 0,
        }
    }
}

/// Bounds of the number of seats.
struct SeatLimits {
    rows_max: u64,
    sections_max: u64,
    standing: u64,
    more_buyers: u64,
}

impl SeatLimits {
    const USUAL: Self = Self {
        rows_max: u64::MAX,
        sections_max: u64::MAX,
        standing: 10,
        more_buyers: 0,
    };
    /// Fewer seats than half of the buyers.
    const TINY: Self = Self {
        rows_max: 1,
        sections_max: 2,
        standing: 3,
        more_buyers: 20,
    };
}

impl Scenario {
    /// The settings that follow from a seed.
    pub fn new(seed: u64) -> Self {
        let random = Stream::new(seed, "scenario");
        let without_faults = random.percent(8);
        let nodes = if random.percent(25) { 5 } else { 3 };
        let now_and_then = |percent, low, high| {
            if random.percent(percent) && !without_faults {
                random.between(low, high)
            } else {
                0
            }
        };
        let share = random.between(30, 70);
        let kinds: Vec<Kind> = Kind::ALL
            .into_iter()
            .filter(|_| random.percent(share) && !without_faults)
            .collect();
        let duration_ms = random.between(20_000, 90_000);
        // Usually the offset that a time server leaves, sometimes that of a broken one.
        let skew_max = if random.percent(20) { 5_000 } else { 200 };
        let drifts = random.percent(40);
        let per_node = |on: bool, max: u64| -> Vec<i64> {
            let one = |_| random.between(0, 2 * max) as i64 - max as i64;
            if on && !without_faults {
                (0..nodes).map(one).collect()
            } else {
                Vec::new()
            }
        };
        let (skew_ms, drift_ppm) = (per_node(true, skew_max), per_node(drifts, 500));
        let snapshot_every = [50, 200, 1_000, 20_000][random.below(4) as usize];
        let limits = if Stream::new(seed, "hall").percent(20) {
            SeatLimits::TINY
        } else {
            SeatLimits::USUAL
        };
        let mut scenario = Self {
            seed,
            entropy: seed,
            nodes,
            shards: [1, 2, 3, 4, 8][random.below(5) as usize],
            rows: random.between(2, 6).min(limits.rows_max),
            sections: random.between(2, 5).min(limits.sections_max),
            standing: limits.standing,
            scarce: false,
            buyers: random.between(15, 40) + limits.more_buyers,
            duration_ms,
            queue: random.percent(60),
            hold_seconds: random.between(8, 40),
            payment_calls_max: [1, 2, 16, 256][Stream::new(seed, "calls").below(4) as usize],
            snapshot_every,
            keep_entries: [0, snapshot_every / 4, snapshot_every][random.below(3) as usize],
            log_kib_max: if Stream::new(seed, "log size").percent(30) {
                32
            } else {
                64 << 10
            },
            segment_kib: [4, 16, 64, 256][random.below(4) as usize],
            segments_before_rewrite: [2, 4, 16][random.below(3) as usize],
            feed_segment_kib: Self::feed_segment_kib(seed),
            heartbeat_ms: [80, 150, 150, 250][random.below(4) as usize],
            batch_max: [1, 4, 64, 1_024][random.below(4) as usize],
            queue_max: [16, 64, 8_192, 8_192][random.below(4) as usize],
            command_bytes_max: if Stream::new(seed, "commands").percent(30) {
                SMALL_COMMAND_BYTES_MAX
            } else {
                1 << 20
            },
            in_flight: [1, 8, 2, 8][random.below(4) as usize],
            entry_spacing_ms: [0, 1, 4, 4][Stream::new(seed, "spacing").below(4) as usize],
            sync_ms_max: random.between(1, 20),
            skew_ms,
            drift_ppm,
            clock_lead_max_ms: if Stream::new(seed, "clock lead").percent(50) {
                5_000
            } else {
                0
            },
            frame_fault_percent: now_and_then(60, 1, 5),
            lost_reply_percent: now_and_then(40, 1, 10),
            lost_answer_percent: now_and_then(80, 1, 20),
            stored_error_percent: now_and_then(40, 1, 10),
            late_effect_percent: now_and_then(40, 1, 10),
            decline_percent: now_and_then(80, 1, 20),
            challenge_percent: Self::waiting_payments(seed, "challenges"),
            accepted_percent: Self::waiting_payments(seed, "accepted"),
            refund_fault_percent: Self::waiting_payments(seed, "refunds"),
            returned_by_people_percent: Self::waiting_payments(seed, "dashboard"),
            dispute_percent: Self::waiting_payments(seed, "disputes"),
            office_refund_percent: if Stream::new(seed, "office refunds").percent(60) {
                12
            } else {
                0
            },
            webhook_fault_percent: now_and_then(60, 5, 50),
            fault_count: if kinds.is_empty() {
                0
            } else {
                random.between(2, 2 + duration_ms / 6_000)
            },
            kinds,
            combined: if without_faults {
                Vec::new()
            } else {
                Self::combined(seed, share)
            },
            step_crash_percent: now_and_then(40, 5, 50),
            cross_shard_orders: 0,
            backups: Self::backups(seed),
            founder_silent_ms: if without_faults {
                0
            } else {
                Self::founder_silent_ms(seed)
            },
            upgrades_ms: Self::upgrades(seed, nodes, duration_ms),
            trials_ms: Self::trials(seed, nodes),
            operator_actions: Self::operator_actions(seed),
            sign_ins: Self::sign_ins(seed),
            refused_addresses: Self::refused_addresses(seed),
            feed_page_max: [0, 0, 0, 0, 30, 200][Stream::new(seed, "consumer").below(6) as usize],
            webhook_actions: [0, 0, 0, 0, 4, 10][Stream::new(seed, "subscriber").below(6) as usize],
            archive_rounds: [0, 2, 3, 4][Stream::new(seed, "archive").below(4) as usize],
            spread: Stream::new(seed, "spread").percent(50),
            ..Self::default()
        };
        scenario.draw_roles(without_faults);
        scenario.phases = !scenario.tour && Stream::new(seed, "phases").percent(70);
        scenario.festival = !scenario.tour && !scenario.phases;
        if scenario.phases || scenario.festival {
            // Fans take the place of other buyers, so that the run takes no longer.
            scenario.buyers -= (scenario.buyers / 2).min(12);
        }
        scenario.draw_ways_to_pay(without_faults);
        // A stream of its own, so that no other setting changes.
        if Stream::new(seed, "scarce").percent(12) {
            scenario.with_few_seats()
        } else {
            scenario
        }
    }

    /// From a stream of its own.
    fn draw_roles(&mut self, without_faults: bool) {
        let random = Stream::new(self.seed, "roles");
        if random.percent(25) {
            self.fronts = random.between(1, 2) as usize;
        }
        if random.percent(20) {
            self.shard_nodes = [1, 3, 4, NODES_MAX - self.nodes][random.below(4) as usize];
            self.move_crash_percent = if without_faults { 0 } else { random.below(25) };
        }
        if random.percent(if self.shard_nodes > 0 { 70 } else { 5 }) {
            self.added_shards = random.between(1, 3) as u16;
        }
        self.scales_out_early = random.percent(50);
        self.tour = random.percent(50);
        if !without_faults && random.percent(60) {
            self.transaction_crash_percent = random.between(2, 12);
        }
    }

    /// From a stream of its own.
    fn draw_ways_to_pay(&mut self, without_faults: bool) {
        let random = Stream::new(self.seed, "ways to pay");
        self.bank_transfers = random.percent(30);
        if random.percent(35) {
            let is_adyen = random.percent(60);
            let houses = [Houses::None, Houses::Main, Houses::Main, Houses::All];
            self.second_account = Some(SecondAccount {
                is_adyen,
                first_for: houses[random.below(4) as usize],
                outages: [0, 1, 1, 2][random.below(4) as usize] * u64::from(!without_faults),
                pages_expire: is_adyen && random.percent(25) && !self.has_clock_jumps(),
            });
        }
        // They take the place of other buyers, so that the run takes no longer.
        let stories = u64::from(self.bank_transfers) + u64::from(self.second_account.is_some());
        self.buyers -= stories * self.buyers / 4;
    }

    /// Whether a clock can be wrong by more than a few seconds.
    pub fn has_clock_jumps(&self) -> bool {
        self.kinds.contains(&Kind::ClockJump) || self.combined.contains(&Kind::WrongClockElected)
    }

    /// The number of shards at the end of the run.
    pub fn all_shards(&self) -> u16 {
        self.shards + self.added_shards
    }

    /// Whether an event is archived. The commands that restore it need the usual size limit, and in runs with orders
    /// across shards every order has to stay paid.
    pub fn has_archive(&self) -> bool {
        self.archive_rounds > 0
            && self.cross_shard_orders == 0
            && self.command_bytes_max >= Self::default().command_bytes_max
    }

    /// Whether the nodes form their cluster without an operator.
    pub fn bootstraps(&self) -> bool {
        self.entropy.is_multiple_of(3)
    }

    /// The cluster version with which the cluster begins.
    pub fn first_version(&self) -> u16 {
        if self.upgrades_ms.is_empty() {
            version::NEWEST
        } else {
            version::PREVIOUS
        }
    }

    /// The same with far too few seats.
    fn with_few_seats(self) -> Self {
        Self {
            scarce: true,
            standing: 2,
            rows: 1,
            sections: 2,
            hold_seconds: self.hold_seconds.min(12),
            ..self
        }
    }

    /// From a stream of its own, so that a new kind changes no other setting.
    fn combined(seed: u64, share: u64) -> Vec<Kind> {
        let random = Stream::new(seed, "aimed");
        let some = |_: &Kind| random.percent(share);
        Kind::COMBINED.into_iter().filter(some).collect()
    }

    /// From a stream of its own.
    fn feed_segment_kib(seed: u64) -> usize {
        [1, 4, 16, 2_048][Stream::new(seed, "feed segments").below(4) as usize]
    }

    /// From a stream of its own: runs without backups do not change.
    fn backups(seed: u64) -> u64 {
        let random = Stream::new(seed, "backups");
        if random.percent(40) { random.between(1, 12) } else { 0 }
    }

    /// From a stream of its own.
    fn founder_silent_ms(seed: u64) -> u64 {
        let random = Stream::new(seed, "silent founder");
        if random.percent(20) {
            random.between(500, 20_000)
        } else {
            0
        }
    }

    /// From a stream of its own.
    fn upgrades(seed: u64, nodes: usize, duration_ms: u64) -> Vec<u64> {
        let random = Stream::new(seed, "upgrades");
        // Half of the upgrades end early, so that people pay afterwards for orders that they opened before.
        let last_ms = duration_ms / Stream::new(seed, "early upgrades").between(1, 2);
        if random.percent(20) {
            (0..nodes).map(|_| random.between(500, last_ms)).collect()
        } else {
            Vec::new()
        }
    }

    /// From a stream of its own.
    fn trials(seed: u64, nodes: usize) -> Vec<u64> {
        let random = Stream::new(seed, "trials");
        let trial = |_| {
            if random.percent(40) {
                random.between(1_000, 12_000)
            } else {
                0
            }
        };
        (0..nodes).map(trial).collect()
    }

    /// From a stream of its own.
    fn operator_actions(seed: u64) -> u64 {
        let random = Stream::new(seed, "clerk");
        if random.percent(50) { random.between(1, 10) } else { 0 }
    }

    /// From a stream of its own.
    fn waiting_payments(seed: u64, name: &str) -> u64 {
        let random = Stream::new(seed, name);
        if random.percent(60) { random.between(5, 40) } else { 0 }
    }

    /// From a stream of its own.
    fn sign_ins(seed: u64) -> u64 {
        let random = Stream::new(seed, "sign-ins");
        if random.percent(50) { random.between(1, 5) } else { 0 }
    }

    /// From a stream of its own.
    fn refused_addresses(seed: u64) -> u64 {
        let random = Stream::new(seed, "refused addresses");
        if random.percent(12) { random.between(15, 35) } else { 0 }
    }

    /// The settings of a run in which every order spans several shards and is hit by a crash.
    pub fn steps(seed: u64) -> Self {
        let random = Stream::new(seed, "steps");
        let shards = random.between(4, 6);
        // Usually small, sometimes large enough that a leg's clock ends a hold before the home shard's clock
        // does.
        let skew_max = if random.percent(25) { 1_500 } else { 200 };
        let skew = || random.between(0, 2 * skew_max) as i64 - skew_max as i64;
        let snapshot_every = [50, 200, 1_000, 20_000][random.below(4) as usize];
        // A pin is given up after 15 s; only longer holds outlast that.
        let late = Stream::new(seed, "late");
        let lose_forwarded = late.percent(40);
        let combined = [
            (Kind::LoseForwarded, lose_forwarded),
            (Kind::RepeatForwarded, late.percent(50)),
        ];
        let combined = combined.into_iter().filter(|(_, on)| *on).map(|(kind, _)| kind);
        Self {
            seed,
            entropy: seed,
            shards: shards as u16,
            rows: 12,
            sections: shards + random.below(3),
            buyers: 30,
            hold_seconds: match (random.between(8, 16), lose_forwarded) {
                (_, true) => late.between(30, 45),
                (short, false) => short,
            },
            // Messages accumulate while their deliveries are lost.
            command_bytes_max: if lose_forwarded {
                SMALL_COMMAND_BYTES_MAX
            } else {
                Self::default().command_bytes_max
            },
            combined: combined.collect(),
            duration_ms: 25_000,
            snapshot_every,
            keep_entries: snapshot_every / 4,
            feed_segment_kib: Self::feed_segment_kib(seed),
            sync_ms_max: random.between(1, 12),
            skew_ms: vec![skew(), skew(), skew()],
            frame_fault_percent: random.below(3),
            lost_answer_percent: random.below(10),
            step_crash_percent: 100,
            cross_shard_orders: 4,
            backups: Self::backups(seed),
            operator_actions: Self::operator_actions(seed),
            ..Self::default()
        }
    }
}
