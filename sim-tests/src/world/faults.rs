//! Lost, repeated and delayed frames, and lost answers.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use raft_node::health::Service;
use raft_node::link_faults::{FrameInfo, LinkFaults, Verdict};

use crate::fault::FaultCounts;
use crate::seed::Stream;

/// Probabilities of the faults.
#[derive(Clone, Debug, Default)]
pub struct Rates {
    /// Percentage of frames that are lost, repeated or delayed.
    pub any_percent: u64,
    /// Links as (sender id, receiver id), and the percentage of frames that they lose.
    pub lossy: Vec<((u64, u64), u64)>,
    /// Percentage of repeated frames, and their maximum delay in ms.
    pub repeated: (u64, u64),
    /// Percentage of delayed frames, and their maximum delay in ms.
    pub delayed: (u64, u64),
    /// Percentage of lost answers to clients.
    pub lost_reply_percent: u64,
    /// Groups to which forwarded commands are lost.
    pub lose_forwarded_to: Vec<u32>,
    /// Groups whose frames are all lost.
    pub lose_all_of: Vec<u32>,
    /// Percentage of forwarded commands that are repeated, and their maximum delay in ms.
    pub repeated_forwarded: (u64, u64),
    /// A group, and the ids of the only nodes that its log entries and snapshots reach.
    pub appends_only_to: Option<(u32, Vec<u64>)>,
    /// Ids of nodes that receive no requests, and can still send their own.
    pub closed_ports: Vec<u64>,
    /// Nodes, and the services that they cannot reach.
    pub no_way_out: Vec<(usize, Service)>,
}

/// The kind of frame that forwards a command to a leader, as numbered by the transport.
const FORWARDED: u32 = 5;
/// The kinds of frames that carry a log.
const APPENDS: [u32; 2] = [1, 64];
/// The bit of a kind that marks an answer.
const ANSWER: u32 = 1 << 31;

/// The faults of all links. They end when the world heals.
pub struct Faults {
    fault_counts: Arc<FaultCounts>,
    random: Stream,
    rates: Mutex<Rates>,
}

impl Faults {
    pub fn new(rates: Rates, random: Stream, fault_counts: Arc<FaultCounts>) -> Arc<Self> {
        Arc::new(Self {
            fault_counts,
            random,
            rates: Mutex::new(rates),
        })
    }

    pub fn change<R>(&self, change: impl FnOnce(&mut Rates) -> R) -> R {
        change(&mut self.rates.lock().expect("no holder of the lock panics"))
    }

    /// Whether this answer to a client is lost.
    pub fn loses_reply(&self) -> bool {
        let percent = self.change(|rates| rates.lost_reply_percent);
        let lost = percent > 0 && self.random.percent(percent);
        if lost {
            self.fault_counts
                .count("15 an answer is lost after the request took effect");
        }
        lost
    }

    /// When the client of this request disconnects, if it does.
    pub fn disconnects_after(&self) -> Option<Duration> {
        let percent = self.change(|rates| rates.lost_reply_percent);
        let disconnects = percent > 0 && self.random.percent(percent);
        disconnects.then(|| {
            self.fault_counts.count("15 a client disconnects");
            Duration::from_millis(self.random.below(50))
        })
    }

    fn draw(&self, frame: FrameInfo) -> Verdict {
        let rates = self.change(|rates| rates.clone());
        let some = |percent: u64| percent > 0 && self.random.percent(percent);
        let late = |max: u64| Duration::from_millis(self.random.between(1, max.max(1)));
        let link = (frame.from, frame.to);
        let loss = rates.lossy.iter().find(|(lossy, _)| *lossy == link);
        if loss.is_some_and(|(_, percent)| some(*percent)) {
            return Verdict::Drop;
        }
        let lose_forwarded_to = frame.kind == FORWARDED && rates.lose_forwarded_to.contains(&frame.group);
        let is_closed = frame.kind & ANSWER == 0 && rates.closed_ports.contains(&frame.to);
        let is_withheld = rates.appends_only_to.is_some_and(|(group, nodes)| {
            group == frame.group && APPENDS.contains(&frame.kind) && !nodes.contains(&frame.to)
        });
        if is_closed || is_withheld || lose_forwarded_to || rates.lose_all_of.contains(&frame.group) {
            return Verdict::Drop;
        }
        if frame.kind == FORWARDED && some(rates.repeated_forwarded.0) {
            return Verdict::Repeat(late(rates.repeated_forwarded.1));
        }
        if some(rates.repeated.0) {
            return Verdict::Repeat(late(rates.repeated.1));
        }
        if some(rates.delayed.0) {
            return Verdict::Delay(late(rates.delayed.1));
        }
        if !some(rates.any_percent) {
            return Verdict::Deliver;
        }
        match self.random.below(3) {
            0 => Verdict::Drop,
            1 => Verdict::Duplicate,
            _ => Verdict::Delay(late(1_500)),
        }
    }
}

impl LinkFaults for Faults {
    fn judge(&self, frame: FrameInfo) -> Verdict {
        let verdict = self.draw(frame);
        match verdict {
            Verdict::Deliver => {}
            Verdict::Drop => self.fault_counts.count("12 a frame is lost"),
            Verdict::Duplicate => self.fault_counts.count("13 a frame arrives twice"),
            Verdict::Repeat(late) if late > Duration::from_secs(5) => {
                self.fault_counts.count("13 a frame arrives again much later");
            }
            Verdict::Repeat(_) => self.fault_counts.count("13 a frame arrives again later"),
            Verdict::Delay(_) => self.fault_counts.count("14 a frame is late"),
        }
        verdict
    }
}
