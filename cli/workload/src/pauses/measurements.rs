//! The measured pauses, as text and as JSON.

use serde::Serialize;

use crate::progress::Progress;
use crate::statistics::nearest_rank;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Measurements {
    /// Longest pause of any shard without faults, in milliseconds.
    pub quiet_ms: u64,
    /// For each leadership transfer, the pause of the shard.
    pub moves: Pauses,
    /// For each killed leader, the longest pause of the shards that it led.
    pub kills: Pauses,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replacement: Option<Replacement>,
}

/// Durations in milliseconds.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(transparent)]
pub struct Pauses(Vec<u64>);

/// The replacement of a node whose disk was lost.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Replacement {
    /// Number of held seats.
    pub seats: u32,
    /// Time from the start of the new node until it had the same state as the others.
    pub state_ms: u64,
    /// Time from then until the new node was a voter of every group.
    pub votes_ms: u64,
}

impl Pauses {
    pub fn push(&mut self, pause_ms: u64) {
        self.0.push(pause_ms);
    }

    /// 0 if there are no pauses.
    pub fn percentile(&self, percent: usize) -> u64 {
        let mut sorted = self.0.clone();
        sorted.sort_unstable();
        nearest_rank(&sorted, percent).unwrap_or(0)
    }

    /// A summary in one line; `None` if there are no pauses.
    pub fn line(&self, what: &str) -> Option<String> {
        (!self.0.is_empty()).then(|| {
            format!(
                "{} {what}: pause p50 {} ms, p90 {} ms, p99 {} ms, longest {} ms",
                self.0.len(),
                self.percentile(50),
                self.percentile(90),
                self.percentile(99),
                self.percentile(100)
            )
        })
    }

    pub(super) fn print(&self, progress: &Progress, what: &str) {
        if let Some(line) = self.line(what) {
            progress.print(&line);
        }
    }
}

impl Measurements {
    pub fn lines(&self) -> Vec<String> {
        let mut lines = vec![format!("longest pause without faults {} ms", self.quiet_ms)];
        lines.extend(self.moves.line("leaders transferred"));
        lines.extend(self.kills.line("leaders killed"));
        lines.extend(self.replacement.map(|replacement| {
            format!(
                "a lost node with {} held seats replaced: all state after {:.1} s, voter of all groups {:.1} s later",
                replacement.seats,
                replacement.state_ms as f64 / 1e3,
                replacement.votes_ms as f64 / 1e3
            )
        }));
        lines
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_are_measured_pauses() {
        let pauses = Pauses((1..=200).rev().collect());
        let percentiles = [0, 50, 99, 100].map(|percent| pauses.percentile(percent));
        assert_eq!(percentiles, [1, 100, 198, 200]);
        assert_eq!(Pauses(vec![7]).percentile(99), 7);
        assert_eq!(Pauses::default().line("nothing"), None);
    }
}
