//! The two rules by which houses share a cluster (ADR 0126): a house can take seven eighths of what the others have
//! left of a store or a pool, and the houses in a queue take turns.

use std::collections::VecDeque;

/// A house can use this many times as much of a store as remains available.
const OWN_PER_AVAILABLE: usize = 7;
/// A house can always use one of this many parts of a store, unless the store is full.
const PARTS: usize = 100;

/// Use of a store as it would be after a command.
#[derive(Clone, Copy, Debug)]
pub struct Usage {
    /// By the house that sends the command.
    pub own: usize,
    /// By all houses, that one included.
    pub total: usize,
}

impl Usage {
    /// The most that a house can use of a store of this size while the others use `others`.
    pub fn share(size: usize, others: usize) -> usize {
        let available = size.saturating_sub(others);
        let share = available.saturating_mul(OWN_PER_AVAILABLE) / (OWN_PER_AVAILABLE + 1);
        share.max(size / PARTS).min(available)
    }

    /// The size of a store in which a house has a share of `own` while the others use nothing.
    pub fn size_for(own: usize) -> usize {
        own.saturating_add(own.div_ceil(OWN_PER_AVAILABLE))
    }

    /// Whether the house leaves room for others in a store of this size: it can take 7/8 of what the others have left
    /// (a dynamic threshold, as in Choudhury and Hahne, 1998).
    pub fn is_within_share(self, size: usize) -> bool {
        let available = size.saturating_sub(self.total);
        self.own <= (size / PARTS).max(available.saturating_mul(OWN_PER_AVAILABLE))
    }
}

/// One item of each queue, round after round. `start` chooses the first queue. A caller that takes only a few items at
/// a time passes a random number, so it needs no memory of whose turn it is.
pub fn in_turns<Queue: Iterator>(
    queues: impl IntoIterator<Item = Queue>,
    start: u64,
) -> impl Iterator<Item = Queue::Item> {
    let mut queues: VecDeque<Queue> = queues.into_iter().collect();
    queues.rotate_left(start.checked_rem(queues.len() as u64).unwrap_or(0) as usize);
    std::iter::from_fn(move || {
        loop {
            let mut queue = queues.pop_front()?;
            if let Some(item) = queue.next() {
                queues.push_back(queue);
                return Some(item);
            }
        }
    })
}
