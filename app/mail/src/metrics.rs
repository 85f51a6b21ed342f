//! Metrics of outgoing mail.

use std::sync::atomic::AtomicI64;

use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

use crate::Obstacle;

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct Outcome {
    /// `sent`, `refused` or `later`.
    outcome: &'static str,
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct Group {
    /// The Raft group in whose state the mails are.
    group: u16,
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct Blocked {
    group: u16,
    /// See [`Obstacle::name`].
    cause: &'static str,
}

/// Clones share their counters.
#[derive(Clone, Default)]
pub struct MailMetrics {
    tries: Family<Outcome, Counter>,
    waiting: Family<Group, Gauge<i64, AtomicI64>>,
    blocked: Family<Blocked, Gauge<i64, AtomicI64>>,
}

/// Metrics of the mails that are due in a group. They end when it is dropped, because then another node has them.
pub struct DueMetrics<'a> {
    metrics: &'a MailMetrics,
    group: u16,
}

impl DueMetrics<'_> {
    /// `waiting`: the number of mails that are due. `blocked`: how many of them have met an obstacle.
    pub fn set(&self, waiting: usize, blocked: impl Fn(Obstacle) -> usize) {
        let (metrics, group) = (self.metrics, self.group);
        let gauge = metrics.waiting.get_or_create(&Group { group });
        gauge.set(waiting as i64);
        for obstacle in Obstacle::ALL {
            let cause = obstacle.name();
            let gauge = metrics.blocked.get_or_create(&Blocked { group, cause });
            gauge.set(blocked(obstacle) as i64);
        }
    }
}

impl Drop for DueMetrics<'_> {
    fn drop(&mut self) {
        let (metrics, group) = (self.metrics, self.group);
        metrics.waiting.remove(&Group { group });
        for obstacle in Obstacle::ALL {
            let cause = obstacle.name();
            metrics.blocked.remove(&Blocked { group, cause });
        }
    }
}

impl MailMetrics {
    pub fn count(&self, outcome: &'static str) {
        self.tries.get_or_create(&Outcome { outcome }).inc();
    }

    /// To be kept while this node leads the group.
    pub fn lead(&self, group: u16) -> DueMetrics<'_> {
        DueMetrics {
            metrics: self,
            group,
        }
    }

    pub fn register(&self, registry: &mut Registry) {
        registry.register(
            "mails",
            "Tries to send a mail, by outcome: sent, refused for ever, or later",
            self.tries.clone(),
        );
        registry.register(
            "mails_waiting",
            "Mails that are due; only the leader of their group has them",
            self.waiting.clone(),
        );
        registry.register(
            "mails_blocked",
            "Mails that are due although they were tried, by cause: connection, login, sender, refused, recipient, unwritten",
            self.blocked.clone(),
        );
    }
}
