//! The measured pauses, as text and as JSON.

use std::fmt;

use serde::Serialize;

use crate::progress::Progress;
use crate::statistics::percentiles;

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

    /// A summary in one line; `None` if there are no pauses.
    pub fn line(&self, what: &str) -> Option<String> {
        let ([p50, p90, p99, longest], count) = (percentiles(self.0.clone(), [50, 90, 99, 100]), self.0.len());
        (count > 0)
            .then(|| format!("{count} {what}: pause p50 {p50} ms, p90 {p90} ms, p99 {p99} ms, longest {longest} ms"))
    }

    pub(super) fn print(&self, progress: &Progress, what: &str) {
        if let Some(line) = self.line(what) {
            progress.print(&line);
        }
    }
}

impl fmt::Display for Measurements {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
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
        f.write_str(&lines.join("\n"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_are_measured_pauses() {
        let pauses = Pauses((1..=200).rev().collect());
        let expected = "200 kills: pause p50 100 ms, p90 180 ms, p99 198 ms, longest 200 ms";
        assert_eq!(pauses.line("kills").as_deref(), Some(expected));
        assert_eq!(Pauses::default().line("nothing"), None);
    }
}
