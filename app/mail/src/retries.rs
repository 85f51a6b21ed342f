//! Schedule of the emails of one source that have failed for a reason of their own.
//!
//! Each has its own growing pause. Among those whose pause has ended, the one with the fewest failures is first, so
//! that addresses that are always refused do not delay an email that was refused once.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::hash::Hash;
use std::time::Duration;

use tokio::time::Instant;

use crate::Obstacle;
use crate::gate::pause;

/// The obstacle of a single email may last for days.
const PAUSE_MAX: Duration = Duration::from_secs(3_600);

pub(crate) struct Retries<Id> {
    /// The latest obstacle of each email. An email stays here while it is being tried, so that alerts do not flap.
    obstacles: HashMap<Id, Obstacle>,
    /// The number of `obstacles` of each kind.
    counts: [usize; Obstacle::ALL.len()],
    /// The emails that are not being tried, by their number of failures, in the order in which their pauses end.
    paused: BTreeMap<u32, VecDeque<(Instant, Id)>>,
}

impl<Id: Copy + Eq + Hash> Retries<Id> {
    pub fn new() -> Self {
        Self {
            obstacles: HashMap::new(),
            counts: Default::default(),
            paused: BTreeMap::new(),
        }
    }

    pub fn contains(&self, id: &Id) -> bool {
        self.obstacles.contains_key(id)
    }

    pub fn count(&self) -> usize {
        self.obstacles.len()
    }

    pub fn count_with(&self, obstacle: Obstacle) -> usize {
        self.counts[obstacle as usize]
    }

    /// Begins the pause of an email that is new, or that [`Self::take`] has returned.
    pub fn add(&mut self, id: Id, failures: u32, obstacle: Obstacle, now: Instant) {
        self.remove(&id);
        self.obstacles.insert(id, obstacle);
        self.counts[obstacle as usize] += 1;
        let until = now + pause(failures, PAUSE_MAX);
        let queue = self.paused.entry(failures).or_default();
        queue.push_back((until, id));
    }

    /// The next email to try, and its number of failures.
    pub fn take(&mut self, now: Instant) -> Option<(Id, u32)> {
        let (failures, queue) = self
            .paused
            .iter_mut()
            .find(|(_, queue)| queue.front().is_some_and(|(until, _)| *until <= now))?;
        queue.pop_front().map(|(_, id)| (id, *failures))
    }

    /// Forgets and returns the paused email with the most failures. An email that has failed only once is kept unless
    /// the server has blamed its recipient, because a short fault of the server fails good emails too.
    pub fn evict(&mut self) -> Option<Id> {
        let obstacles = &self.obstacles;
        let mut queues = self.paused.iter_mut().rev();
        let (_, id) = queues.find_map(|(failures, queue)| {
            let is_bad = |id| *failures > 1 || obstacles.get(id) == Some(&Obstacle::Recipient);
            let index = queue.iter().position(|(_, id)| is_bad(id))?;
            queue.remove(index)
        })?;
        self.remove(&id);
        Some(id)
    }

    /// Forgets an email that is not paused.
    pub fn remove(&mut self, id: &Id) {
        if let Some(obstacle) = self.obstacles.remove(id) {
            self.counts[obstacle as usize] -= 1;
        }
    }

    /// Forgets the paused emails that are no longer due.
    pub fn retain(&mut self, is_due: impl Fn(&Id) -> bool) {
        for (failures, queue) in std::mem::take(&mut self.paused) {
            for (until, id) in queue {
                if is_due(&id) {
                    let kept = self.paused.entry(failures).or_default();
                    kept.push_back((until, id));
                } else {
                    self.remove(&id);
                }
            }
        }
    }

    /// When the first pause ends.
    pub fn next_at(&self) -> Option<Instant> {
        let firsts = self.paused.values().filter_map(VecDeque::front);
        firsts.map(|(until, _)| *until).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_email_with_the_fewest_failures_is_first_once_its_pause_has_ended() {
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        let mut retries = Retries::new();
        retries.add("bad", 3, Obstacle::Refused, at(0));
        retries.add("expired", 2, Obstacle::Refused, at(0));
        retries.add("good", 1, Obstacle::Recipient, at(20));
        assert_eq!(retries.next_at(), Some(at(4)));
        assert_eq!(retries.take(at(3)), None);

        assert_eq!(retries.take(at(21)), Some(("good", 1)));
        retries.retain(|id| *id != "expired");
        assert!(retries.contains(&"good"), "it is being tried");
        retries.add("good", 2, Obstacle::Refused, at(21));
        assert_eq!(retries.count_with(Obstacle::Recipient), 0);
        assert_eq!(retries.count_with(Obstacle::Refused), 2);
        assert_eq!(retries.take(at(21)), Some(("bad", 3)));
        assert_eq!(retries.take(at(21)), None);
    }

    #[test]
    fn one_failure_of_the_server_is_no_reason_for_an_eviction() {
        let mut retries = Retries::new();
        retries.add("good", 1, Obstacle::Refused, Instant::now());
        retries.add("no mailbox", 1, Obstacle::Recipient, Instant::now());
        retries.add("refused twice", 2, Obstacle::Refused, Instant::now());
        let evicted = Vec::from_iter(std::iter::from_fn(|| retries.evict()));
        assert_eq!(evicted, ["refused twice", "no mailbox"]);
        assert!(retries.contains(&"good"));
    }
}
