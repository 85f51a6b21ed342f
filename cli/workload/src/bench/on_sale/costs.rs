//! The cost per person of a step or a part of the sale, including the background work that it causes.

use std::time::Instant;

use serde::Serialize;
use server::config::Role;

use super::sale::Sale;
use crate::bench::harness::usage::{self, ByNode};
use crate::bench::harness::{Cell, Error, cpu, number, text};

/// The resources of all people together.
pub struct Used {
    seconds: f64,
    nodes: ByNode,
    requests: f64,
    bytes: f64,
    generator_cpu_s: f64,
}

impl Used {
    /// Runs `work`, and measures until the cluster is idle.
    pub async fn by(sale: &Sale<'_>, work: impl Future<Output = Result<(), Error>>) -> Result<Self, Error> {
        let (proxy, pid) = (&sale.proxy, std::process::id());
        let before = (proxy.requests.get(), proxy.bytes.get(), cpu::seconds(pid)?);
        let settled = usage::by_node(sale.cluster, async {
            let start = Instant::now();
            work.await?;
            sale.settle().await?;
            Ok(start.elapsed().as_secs_f64())
        });
        let (seconds, nodes) = settled.await?;
        Ok(Self {
            seconds,
            nodes,
            requests: (proxy.requests.get() - before.0) as f64,
            bytes: (proxy.bytes.get() - before.1) as f64,
            generator_cpu_s: cpu::seconds(pid)? - before.2,
        })
    }

    /// Subtracts the work of the `idle` cluster for the same time, if it is given.
    pub fn per_person(&self, name: &'static str, people: u32, idle: Option<&Self>) -> Cost {
        let each = |what: fn(&Self) -> f64| {
            let idle = idle.map_or(0.0, |idle| what(idle) * self.seconds / idle.seconds);
            (what(self) - idle).max(0.0) / f64::from(people.max(1))
        };
        Cost {
            name,
            people,
            seconds: self.seconds,
            per_second: f64::from(people) / self.seconds,
            requests: each(|it| it.requests),
            forwarded: each(|it| it.nodes.total(Role::Front, |node| node.forwarded)),
            sent_bytes: each(|it| it.bytes),
            entries: each(|it| it.nodes.highest(Role::Core, |node| node.entries)),
            log_bytes: each(|it| it.nodes.highest(Role::Core, |node| node.log_bytes)),
            front_cpu_ms: each(|it| it.nodes.total(Role::Front, |node| node.cpu_s)) * 1e3,
            core_cpu_ms: each(|it| it.nodes.total(Role::Core, |node| node.cpu_s)) * 1e3,
            generator_cpu_ms: each(|it| it.generator_cpu_s) * 1e3,
        }
    }
}

/// From `requests` on, the figures are per person.
#[derive(Serialize)]
pub struct Cost {
    pub name: &'static str,
    pub people: u32,
    pub seconds: f64,
    /// People.
    pub per_second: f64,
    pub requests: f64,
    /// From fronts to core nodes.
    pub forwarded: f64,
    /// To the person's browser.
    pub sent_bytes: f64,
    /// Of all groups, at one core node.
    pub entries: f64,
    pub log_bytes: f64,
    /// Of all nodes with the role.
    pub front_cpu_ms: f64,
    pub core_cpu_ms: f64,
    /// Of the benchmark's own process, with the mail server.
    pub generator_cpu_ms: f64,
}

impl Cost {
    pub fn cells(&self) -> Vec<Cell> {
        vec![
            text("per person", self.name),
            number("requests", 1, self.requests),
            number("forwarded", 1, self.forwarded),
            number("kB sent", 1, self.sent_bytes / 1e3),
            number("entries", 2, self.entries),
            number("log B", 0, self.log_bytes),
            number("fronts ms", 3, self.front_cpu_ms),
            number("core nodes ms", 3, self.core_cpu_ms),
            number("generator ms", 3, self.generator_cpu_ms),
        ]
    }

    pub fn cells_with_rate(&self) -> Vec<Cell> {
        let mut cells = self.cells();
        let rate = [
            text("people", self.people),
            number("s", 1, self.seconds),
            number("people/s", 1, self.per_second),
        ];
        cells.splice(1..1, rate);
        cells
    }
}
