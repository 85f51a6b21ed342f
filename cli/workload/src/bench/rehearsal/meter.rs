//! CPU time and memory of the copy's nodes, and of this process, which has the crowd.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Instant;

use crate::bench::harness::cpu;
use crate::bench::harness::process::memory_mib;

pub struct Meter {
    /// By process id: the latest CPU time of each node, also of one that was killed.
    nodes: RefCell<BTreeMap<u32, f64>>,
    previous: Cell<Option<Reading>>,
    pub peak_cores: Cell<f64>,
    pub peak_memory_mib: Cell<u64>,
}

#[derive(Clone, Copy)]
pub struct Reading {
    at: Instant,
    shop_s: f64,
    crowd_s: f64,
}

/// The difference of two readings.
#[derive(Clone, Copy, Debug, Default)]
pub struct Spent {
    pub seconds: f64,
    pub shop_s: f64,
    pub crowd_s: f64,
}

impl Meter {
    pub fn new(pids: Vec<u32>) -> Self {
        let meter = Self {
            nodes: RefCell::default(),
            previous: Cell::new(None),
            peak_cores: Cell::new(0.0),
            peak_memory_mib: Cell::new(0),
        };
        meter.add(pids);
        meter
    }

    pub fn add(&self, pids: Vec<u32>) {
        for pid in pids {
            self.nodes.borrow_mut().entry(pid).or_default();
        }
    }

    pub fn read(&self) -> Reading {
        let mut nodes = self.nodes.borrow_mut();
        for (pid, seconds) in nodes.iter_mut() {
            *seconds = cpu::seconds(*pid).unwrap_or(*seconds);
        }
        Reading {
            at: Instant::now(),
            shop_s: nodes.values().sum(),
            crowd_s: cpu::seconds(std::process::id()).unwrap_or_default(),
        }
    }

    pub fn since(&self, before: Reading) -> Spent {
        let now = self.read();
        Spent {
            seconds: (now.at - before.at).as_secs_f64(),
            shop_s: now.shop_s - before.shop_s,
            crowd_s: now.crowd_s - before.crowd_s,
        }
    }

    /// Updates the peaks with the time since the previous call.
    pub fn sample(&self) {
        if let Some(spent) = self.previous.get().map(|it| self.since(it)) {
            self.peak_cores.update(|it| it.max(spent.cores()));
        }
        self.previous.set(Some(self.read()));
        let memory = self.nodes.borrow().keys().copied().map(memory_mib).sum();
        self.peak_memory_mib.update(|it| it.max(memory));
    }
}

impl Spent {
    /// The cores that the shop has used on average.
    pub fn cores(self) -> f64 {
        self.shop_s / self.seconds.max(f64::EPSILON)
    }

    /// Without the work that the shop does in the same time if it is `idle`.
    pub fn above(self, idle: Self) -> Self {
        // The idle time is short, so it must not explain most of a measurement.
        let idle_s = (idle.cores() * self.seconds).min(self.shop_s / 2.0);
        Self {
            shop_s: self.shop_s - idle_s,
            ..self
        }
    }
}

impl std::iter::Sum for Spent {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), |a, b| Self {
            seconds: a.seconds + b.seconds,
            shop_s: a.shop_s + b.shop_s,
            crowd_s: a.crowd_s + b.crowd_s,
        })
    }
}
