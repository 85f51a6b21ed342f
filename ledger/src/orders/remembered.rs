//! Ended orders, remembered for a while: a repeated request gets the same answer (P8), and a late message cannot
//! revive the order.

use std::collections::VecDeque;

use crate::ids::*;
use crate::slab::{Keyed, Slab};

/// Maximum number of ended orders that are removed from memory during one command. The number is higher than the
/// average number of orders that a command ends, so memory use stays bounded. It is low enough that no command takes
/// long.
const PRUNED_PER_COMMAND_MAX: usize = 8;

/// The record that a shard keeps for a limited time about an order that was closed or refused.
pub trait Ended: Keyed<Key = OrderId> + Copy {
    /// How long a shard keeps the record of a closed or refused order, in milliseconds.
    const RETENTION_MS: u64;
    /// The maximum number of ended orders of this type that a shard remembers. If there are more, the oldest orders are
    /// forgotten before their retention time is over.
    const REMEMBERED_MAX: usize;

    fn ended_at(&self) -> Timestamp;
}

/// A collection of ended orders of one kind, which are remembered to answer repeated requests. It can have a million
/// entries, so it uses a slab. A hash table would copy all entries at once when it grows, and would stall all replicas
/// at the same log entry.
#[derive(Clone, Debug)]
pub struct Remembered<T> {
    by_id: Slab<T>,
    by_age: VecDeque<OrderId>,
}

impl<T> Default for Remembered<T> {
    fn default() -> Self {
        Self {
            by_id: Slab::default(),
            by_age: VecDeque::new(),
        }
    }
}

impl<T: Ended> Remembered<T> {
    pub(crate) fn get(&self, order: OrderId) -> Option<&T> {
        self.by_id.get(&order)
    }

    pub(crate) fn len(&self) -> usize {
        self.by_id.len()
    }

    /// The ended orders that are still kept in memory, oldest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &T> + '_ {
        let Self { by_id, by_age } = self;
        by_age.iter().filter_map(|id| by_id.get(id))
    }

    pub(crate) fn remember(&mut self, ended: T) {
        match self.by_id.get_mut(&ended.key()) {
            Some(known) => *known = ended,
            None => {
                self.by_id.insert(ended);
                self.by_age.push_back(ended.key());
            }
        }
    }

    /// Applies `change` to every remembered order. It must not change the id.
    pub(crate) fn change_all(&mut self, change: impl Fn(&mut T)) {
        for id in &self.by_age {
            if let Some(ended) = self.by_id.get_mut(id) {
                change(ended);
            }
        }
    }

    /// Forgets a limited number of the oldest ended orders, if their retention time is over or the collection is too
    /// large. Calls `forgotten` with each removed order.
    pub(crate) fn prune(&mut self, now: Timestamp, mut forgotten: impl FnMut(T)) {
        for _ in 0..PRUNED_PER_COMMAND_MAX {
            let Some(oldest) = self.by_age.front().and_then(|id| self.by_id.get(id)) else {
                return;
            };
            let remembered_until = oldest.ended_at().plus_ms(T::RETENTION_MS);
            if now < remembered_until && self.by_age.len() <= probes::limit(T::REMEMBERED_MAX, 6) {
                return;
            }
            let oldest = *oldest;
            self.by_age.pop_front();
            self.by_id.remove(&oldest.key());
            forgotten(oldest);
        }
    }
}
