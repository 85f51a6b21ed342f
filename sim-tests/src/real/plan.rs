//! The faults of a run and their order; follows from the seed.

use crate::fault::Target;
use crate::seed::Stream;

pub const NODES: usize = 3;
pub const SHARDS: u16 = 3;

/// One round: a few simultaneous faults, after which all nodes are restarted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// Network fault during the round.
    pub network_fault: Option<NetworkFault>,
    /// A stopped process during the round.
    pub stall: Option<Stall>,
    /// Delay before the kill, in ms.
    pub after_ms: u64,
    pub killed: Killed,
    /// Time until the restart, in ms.
    pub down_ms: u64,
    /// Whether the next round waits until a buyer has succeeded again.
    pub until_success: bool,
}

/// The processes that are killed with SIGKILL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Killed {
    /// One or two nodes.
    Kill(Vec<Target>),
    /// All nodes at the same time.
    PowerCut,
}

/// SIGSTOP, and SIGCONT later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stall {
    pub node: Target,
    pub for_ms: u64,
}

/// A network fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkFault {
    /// Pairs of dialling and dialled node.
    pub links: Vec<(usize, usize)>,
    pub kind: Kind,
    pub for_ms: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Connections are broken and can be opened again.
    Broken,
    /// Connections are broken and cannot be opened.
    Refused,
    /// Bytes are delayed by this time, in ms.
    Slow(u64),
    /// Bytes are accepted and not delivered: half-open connections.
    HalfOpen,
    /// Only bytes from the dialling node are delivered.
    CutAnswers,
    /// Only bytes to the dialling node are delivered.
    CutRequests,
}

impl Kind {
    /// Name in the report.
    pub fn name(self) -> &'static str {
        match self {
            Self::Broken => "connections broken",
            Self::Refused => "links refused",
            Self::Slow(_) => "links slow",
            Self::HalfOpen => "links half open",
            Self::CutAnswers => "answers cut",
            Self::CutRequests => "requests cut",
        }
    }
}

/// The rounds of a seed, with kills and power failures in random order.
pub fn rounds(seed: u64, kills: u64, power_cuts: u64) -> Vec<Round> {
    let random = Stream::new(seed, "blows");
    let (mut kills, mut cuts) = (kills, power_cuts);
    let mut rounds = Vec::new();
    while kills + cuts > 0 {
        let cut = random.below(kills + cuts) < cuts;
        if cut {
            cuts -= 1;
        } else {
            kills -= 1;
        }
        rounds.push(Round::draw(&random, cut));
    }
    rounds
}

impl Round {
    fn draw(random: &Stream, cut: bool) -> Self {
        let killed = if cut {
            Killed::PowerCut
        } else {
            let victims = if random.percent(12) { 2 } else { 1 };
            Killed::Kill((0..victims).map(|_| target(random)).collect())
        };
        Self {
            network_fault: random.percent(20).then(|| NetworkFault::draw(random)),
            stall: (!cut && random.percent(12)).then(|| Stall {
                node: target(random),
                for_ms: [random.between(100, 800), random.between(500, 5_000)][random.below(2) as usize],
            }),
            after_ms: random.below(500),
            killed,
            down_ms: [0, random.below(300), random.below(1_500)][random.below(3) as usize],
            until_success: random.percent(75),
        }
    }
}

/// Leaders are hit more often than other nodes.
fn target(random: &Stream) -> Target {
    if random.percent(60) {
        Target::Leader(random.below(u64::from(SHARDS) + 1) as u32)
    } else {
        Target::Node(random.below(NODES as u64) as usize)
    }
}

impl NetworkFault {
    fn draw(random: &Stream) -> Self {
        let pick = || random.below(NODES as u64) as usize;
        let one = pick();
        let others = (0..NODES).filter(|other| *other != one);
        let links: Vec<_> = match random.below(3) {
            // One ordered pair.
            0 => vec![(one, (one + 1 + random.below(NODES as u64 - 1) as usize) % NODES)],
            // Both directions between two nodes.
            1 => {
                let other = (one + 1) % NODES;
                vec![(one, other), (other, one)]
            }
            // All links of one node.
            _ => others.flat_map(|other| [(one, other), (other, one)]).collect(),
        };
        let kind = match random.below(6) {
            0 => Kind::Broken,
            1 => Kind::Refused,
            2 => Kind::Slow(random.between(5, 300)),
            3 => Kind::HalfOpen,
            4 => Kind::CutAnswers,
            _ => Kind::CutRequests,
        };
        Self {
            links,
            kind,
            for_ms: random.between(200, 4_000),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_is_a_plan_with_the_requested_number_of_rounds() {
        let plan = rounds(7, 500, 100);
        assert_eq!(plan, rounds(7, 500, 100));
        assert_ne!(plan, rounds(8, 500, 100));
        let cuts = plan.iter().filter(|round| round.killed == Killed::PowerCut);
        assert_eq!((plan.len(), cuts.count()), (600, 100));
        let network_faults = || plan.iter().filter_map(|round| round.network_fault.as_ref());
        assert!(network_faults().count() > 60);
        for (from, to) in network_faults().flat_map(|network_fault| &network_fault.links) {
            assert!(from != to && *from < NODES && *to < NODES);
        }
    }
}
