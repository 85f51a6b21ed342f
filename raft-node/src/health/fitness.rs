//! The ranking of problems that make a node a bad leader (ADR 0107).

use std::fmt;
use std::sync::atomic::Ordering;

use super::Health;
use crate::storage::SpaceLevel;
use crate::transport::peer::HealthReport;

/// An external service that leaders call. The numbers are bits of a health report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Payments = 1,
    Mail = 2,
}

/// The bit of an [idle](crate::Node::set_idle) node. It also reports that it lacks payments, which earlier releases
/// understand.
const IDLE: u32 = 4;

impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Payments => "the payment provider",
            Self::Mail => "the mail server",
        })
    }
}

/// Why a node should not lead. Later reasons are worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unfit {
    NoMail,
    /// Its clock is far from those of most voters.
    ClockWrong,
    /// See [`super::Connectivity::broken`].
    BrokenLinks(u32),
    NoPayments,
    /// See [`crate::Node::set_idle`].
    Idle,
    /// Less disk space is free than [`crate::NodeConfig::keep_free_bytes`].
    DiskFull(SpaceLevel),
    CutOff,
    Empty,
    Stopping,
}

impl fmt::Display for Unfit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NoMail => "it cannot reach the mail server",
            Self::ClockWrong => "its clock is wrong",
            Self::BrokenLinks(_) => "it has no connection with some running nodes",
            Self::NoPayments => "it cannot reach the payment provider",
            Self::Idle => "it waits for the upgrade of the other nodes",
            Self::DiskFull(_) => "its disk is full",
            Self::CutOff => "it is cut off from other nodes",
            Self::Empty => "its data directory is empty",
            Self::Stopping => "it is being stopped",
        })
    }
}

pub(super) fn space_level(report: &HealthReport) -> SpaceLevel {
    match report.room {
        0 => SpaceLevel::Ample,
        1 => SpaceLevel::Short,
        _ => SpaceLevel::Scarce,
    }
}

/// All reasons of a node, the worst first. The node with the lesser value is better off.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Problems(Vec<Unfit>);

impl Problems {
    fn of(report: &HealthReport) -> Self {
        let lacks = |service: Service| report.unreachable_services & service as u32 != 0;
        let reasons = [
            (report.leaving, Unfit::Stopping),
            (report.is_empty, Unfit::Empty),
            (report.is_cut_off, Unfit::CutOff),
            (report.room > 0, Unfit::DiskFull(space_level(report))),
            (report.unreachable_services & IDLE != 0, Unfit::Idle),
            (lacks(Service::Payments), Unfit::NoPayments),
            (report.broken_links > 0, Unfit::BrokenLinks(report.broken_links)),
            (report.clock_is_far, Unfit::ClockWrong),
            (lacks(Service::Mail), Unfit::NoMail),
        ];
        Self(
            reasons
                .into_iter()
                .filter_map(|(applies, reason)| applies.then_some(reason))
                .collect(),
        )
    }

    /// The reason for which this node is worse off than `other`, if it is.
    pub(crate) fn beyond(&self, other: &Self) -> Option<Unfit> {
        let mut reasons = self.0.iter().copied();
        reasons
            .find(|reason| !other.0.contains(reason))
            .filter(|_| self > other)
    }
}

impl Health {
    /// The worst reason why this node should not lead; `None` when it may.
    pub fn unfit(&self) -> Option<Unfit> {
        self.problems().0.first().copied()
    }

    pub(crate) fn problems(&self) -> Problems {
        Problems::of(&self.condition())
    }

    /// The part of this node's report from which its problems follow.
    pub(super) fn condition(&self) -> HealthReport {
        let connectivity = self.connectivity();
        let is_idle = self.is_idle.load(Ordering::Relaxed);
        let idle = u32::from(is_idle) * (IDLE | Service::Payments as u32);
        HealthReport {
            room: self.disk_space.level() as u32,
            clock_is_far: self.clock_is_far(),
            leaving: self.stopping.load(Ordering::Relaxed),
            broken_links: connectivity.broken.len() as u32,
            is_cut_off: connectivity.is_cut_off,
            unreachable_services: self.unreachable_services.load(Ordering::Relaxed) | idle,
            ..HealthReport::default()
        }
    }

    /// `None` unless the peer answers and has reported recently.
    pub(crate) fn problems_of(&self, node: u64) -> Option<Problems> {
        let answers = self.answers(node);
        let peers = self.peers();
        let peer = peers.get(&node).filter(|peer| answers && peer.is_recent(self.now()))?;
        Some(Problems::of(&peer.report))
    }

    /// Whether a voter of the first group is better off than this node, and has no problem that is at least as bad as
    /// `problem`.
    pub fn has_better_peer(&self, problem: Unfit) -> bool {
        let connectivity = self.connectivity();
        let mut peers = connectivity.voters.iter().filter_map(|node| self.problems_of(*node));
        // A node with a wrong clock does not serve buyers.
        peers.any(|peer| {
            peer.0
                .iter()
                .all(|other| *other < problem && *other != Unfit::ClockWrong)
        })
    }

    pub fn reaches(&self, service: Service) -> bool {
        self.unreachable_services.load(Ordering::Relaxed) & service as u32 == 0
    }

    pub fn set_reaches(&self, service: Service, reaches: bool) {
        if reaches {
            self.unreachable_services
                .fetch_and(!(service as u32), Ordering::Relaxed);
        } else {
            self.unreachable_services.fetch_or(service as u32, Ordering::Relaxed);
        };
    }

    /// Whether a peer reports that it cannot reach a service.
    pub fn is_missed_by_peer(&self, service: Service) -> bool {
        let (now, peers) = (self.now(), self.peers());
        let mut recent = peers.values().filter(|peer| peer.is_recent(now));
        recent.any(|peer| peer.report.unreachable_services & service as u32 != 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_problem_that_both_nodes_have_does_not_hide_a_lesser_one() {
        let node = |room, broken_links| {
            Problems::of(&HealthReport {
                room,
                broken_links,
                ..HealthReport::default()
            })
        };
        assert_eq!(node(1, 0).beyond(&node(1, 0)), None);
        assert_eq!(node(1, 2).beyond(&node(1, 1)), Some(Unfit::BrokenLinks(2)));
        assert_eq!(node(0, 2).beyond(&node(1, 0)), None);
        assert_eq!(
            node(2, 0).beyond(&node(1, 2)),
            Some(Unfit::DiskFull(SpaceLevel::Scarce))
        );
    }
}
