//! Draws a fault of a given kind with its parameters.

use crate::fault::{Corruption, Fault, FileKind, Target};
use crate::scenario::{Kind, Scenario};
use crate::seed::Stream;
use crate::world::first_shard_node;

/// In runs with clock jumps the clock may be so far ahead that legs in other shards expire (ADR 0008).
pub(crate) const LEAD_FAR_AHEAD_MS: u64 = 2 * ledger::limits::LEG_EXPIRY_MARGIN_MS;
/// Usual maximum offset of a leader's clock.
pub(crate) const LEAD_AHEAD_MS_MAX: u64 = 6_000;
const DAY_MS: u64 = 86_400_000;

#[rustfmt::skip] // one fault a line
pub fn fault(kind: Kind, scenario: &Scenario, random: &Stream) -> Fault {
    let any_node = || random.below(scenario.nodes as u64) as usize;
    let group = || random.below(u64::from(scenario.shards) + 1) as u32;
    // Leaders are hit more often, because they have more state to lose.
    let node = || if random.percent(60) {
        Target::Leader(group())
    } else if scenario.shard_nodes > 0 && random.percent(50) {
        Target::Node(first_shard_node(scenario) + random.below(scenario.shard_nodes as u64) as usize)
    } else {
        Target::Node(any_node())
    };
    let between = |low, high| random.between(low, high);
    let either = |percent, first: (u64, u64), second: (u64, u64)| if random.percent(percent) {
        between(first.0, first.1)
    } else {
        between(second.0, second.1)
    };
    let file = |percent, first, second| if random.percent(percent) { first } else { second };
    match kind {
        Kind::Kill => Fault::Kill { node: node(), power: random.percent(50), down_ms: between(50, 5_000) },
        Kind::PowerCut if random.percent(50) => Fault::PowerCut { down_ms: between(100, 4_000) },
        Kind::PowerCut => Fault::KillMajority { power: random.percent(50), down_ms: between(100, 4_000) },
        Kind::CrashLoop => Fault::CrashLoop { node: node(), times: 3, every_ms: between(200, 1_600), power: false },
        Kind::TornWrites => Fault::CrashLoop { node: node(), times: between(4, 8), every_ms: between(300, 1_600), power: true },
        Kind::Pause => Fault::Pause { node: node(), for_ms: either(15, (10_000, 60_000), (100, 8_000)) },
        Kind::Panic => Fault::Panic { group: group() },
        Kind::Wipe => Fault::Wipe { node: node() },
        Kind::Replace => Fault::Replace { node: node() },
        Kind::ClockJump => {
            let far = if random.percent(25) { 3_600_000 } else { between(300, 120_000) } as i64;
            let (node, forward) = (node(), random.percent(50));
            Fault::ClockJump { node, by_ms: if forward { far } else { -far }, for_ms: between(1_000, 20_000) }
        }
        Kind::Leaders if random.percent(60) => Fault::MoveLeader { group: group(), to: any_node() },
        Kind::Leaders => Fault::StartElection { group: group(), node: any_node() },
        Kind::Burst => Fault::Burst { node: node(), requests: between(100, 600) },

        Kind::CutOff => Fault::CutOff { node: node(), for_ms: between(500, 8_000) },
        Kind::OneWay => {
            let (node, for_ms) = (node(), between(500, 8_000));
            match random.below(6) {
                0 | 1 => Fault::CutInbound { node, for_ms },
                2 | 3 => Fault::CutOutbound { node, for_ms },
                4 => Fault::PortClosed { node, for_ms },
                _ => Fault::NoWayOut { node, for_ms },
            }
        }
        Kind::Bridge if scenario.nodes > 3 && random.percent(50) => Fault::Ring { for_ms: between(1_000, 10_000) },
        Kind::Bridge => Fault::Bridge { node: node(), for_ms: between(1_000, 10_000) },
        Kind::Swizzle => {
            let (out, back) = (shuffled(scenario.nodes, random), shuffled(scenario.nodes, random));
            Fault::Swizzle { out, back, every_ms: between(100, 1_500) }
        }
        Kind::Flap => {
            let (from, to) = two(scenario.nodes, random);
            Fault::Flap { from, to, times: between(2, 10), every_ms: between(100, 2_000) }
        }
        Kind::Lossy => {
            let (from, to) = two(scenario.nodes, random);
            Fault::Lossy { from, to, percent: between(5, 30), for_ms: between(1_000, 20_000) }
        }
        Kind::RepeatFrames => Fault::RepeatFrames { percent: between(2, 30), late_ms: either(30, (5_000, 60_000), (1, 2_000)), for_ms: between(1_000, 20_000) },
        Kind::DelayFrames => Fault::DelayFrames { percent: between(2, 20), late_ms: between(50, 5_000), for_ms: between(1_000, 20_000) },
        Kind::LostReplies => Fault::LostReplies { percent: between(10, 80), for_ms: between(1_000, 10_000) },
        Kind::LoseForwarded => {
            let first = group().max(1);
            let second = first % u32::from(scenario.shards) + 1;
            Fault::LoseForwarded { first, second, for_ms: between(19_000, 24_000), later_ms: between(4_000, 12_000) }
        }
        Kind::RepeatForwarded => Fault::RepeatForwarded { percent: between(10, 60), late_ms: either(60, (200, 3_000), (3_000, 25_000)), for_ms: between(10_000, 40_000) },
        Kind::ShardOutage => Fault::ShardOutage { group: group().max(1), for_ms: between(5_000, 25_000) },

        Kind::Corruption => Fault::CorruptFile {
            node: node(),
            corruption: [Corruption::BitFlip, Corruption::Misdirected, Corruption::Stale][random.below(3) as usize],
            file: file(75, FileKind::Log, FileKind::Snapshot),
            position: random.next(),
            down_ms: between(100, 3_000),
        },
        Kind::SnapshotGone => Fault::CorruptFile {
            node: node(),
            corruption: [Corruption::Missing, Corruption::Short][random.below(2) as usize],
            file: FileKind::Snapshot,
            position: random.next(),
            down_ms: between(100, 3_000),
        },
        Kind::CorruptTail => Fault::CorruptFile {
            node: node(),
            corruption: Corruption::BitFlip,
            file: FileKind::Tail,
            position: random.next(),
            down_ms: between(100, 1_000),
        },
        Kind::SyncError => Fault::SyncError { node: node(), power_after_ms: None },
        Kind::FailedSync => Fault::SyncError { node: node(), power_after_ms: Some(between(5, 500)) },
        Kind::Unsynced => Fault::Unsynced { node: node(), file: file(70, FileKind::Snapshot, FileKind::Log), for_ms: between(200, 1_500), down_ms: between(100, 1_000) },
        Kind::DiskFull => Fault::DiskFull { node: node(), for_ms: between(500, 8_000) },
        Kind::Stall => Fault::Stall { node: node(), for_ms: either(20, (5_000, 30_000), (100, 5_000)) },
        Kind::Compact => Fault::Compact { group: group(), node: node() },

        Kind::PowerCutAfterVotes => Fault::PowerCutAfterVotes { group: group(), down_ms: between(50, 500) },
        Kind::PowerCutAfterInstall => Fault::PowerCutAfterInstall { group: group().max(1), down_ms: between(50, 500) },
        Kind::WrongClockElected => {
            // Always the same node, so that wrong clocks stay a minority.
            let node = (scenario.seed % scenario.nodes as u64) as usize;
            let far = either(50, (DAY_MS, DAY_MS), (20_000, 3_600_000)) as i64;
            let by_ms = if random.percent(70) { far } else { -far };
            Fault::WrongClockElected { group: group(), node, by_ms, after_ms: either(40, (0, 50), (50, 4_000)), for_ms: between(1_500, 5_000) }
        }
        Kind::LeadAhead => {
            let (group, node) = (group(), any_node());
            let by_ms = if scenario.kinds.contains(&Kind::ClockJump) && random.percent(60) {
                between(LEAD_FAR_AHEAD_MS / 2, LEAD_FAR_AHEAD_MS)
            } else {
                between(1_000, LEAD_AHEAD_MS_MAX)
            };
            Fault::LeadAhead { group, node, by_ms, for_ms: between(500, 3_000) }
        }
    }
}

/// Two different nodes.
fn two(nodes: usize, random: &Stream) -> (usize, usize) {
    let from = random.below(nodes as u64) as usize;
    let to = (from + 1 + random.below(nodes as u64 - 1) as usize) % nodes;
    (from, to)
}

fn shuffled(nodes: usize, random: &Stream) -> Vec<usize> {
    let mut nodes: Vec<usize> = (0..nodes).collect();
    for at in (1..nodes.len()).rev() {
        nodes.swap(at, random.below(at as u64 + 1) as usize);
    }
    nodes
}
