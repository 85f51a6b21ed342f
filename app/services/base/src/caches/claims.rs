//! The claims that wait for their batch, and the homes that this node has learned lately.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use api_types::problem::{Code, Problem};
use bounded_cache::Cache;
use ledger::limits::CLAIMS_PER_COMMAND_MAX;
use ledger::quotas::Claimant;
use ledger::{EventId, ShardId};
use tokio::sync::oneshot;

/// An entry takes about 110 bytes.
const CACHED_MAX: usize = 200_000;
const WAITING_MAX: usize = 20 * CLAIMS_PER_COMMAND_MAX;

/// Each home with the number of restores and repairs before it was learned. A later one can have lost the claim.
type Homes = Cache<(EventId, Claimant), (ShardId, u16)>;

pub(crate) struct Claims {
    /// A lane has an entry, possibly empty, exactly while a task proposes its batches.
    waiting: Mutex<HashMap<Lane, Vec<WaitingClaim>>>,
    /// A front has no replica in which it could find a home.
    cache: Homes,
}

impl Default for Claims {
    fn default() -> Self {
        Self {
            waiting: Mutex::default(),
            cache: Cache::new(CACHED_MAX),
        }
    }
}

/// Claims that can share a command.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Lane {
    pub event: EventId,
    pub registrar: ShardId,
    pub is_for_cards: bool,
}

pub(crate) struct WaitingClaim {
    pub claimant: Claimant,
    pub wanted: ShardId,
    pub home: oneshot::Sender<Result<ShardId, Problem>>,
}

impl Claims {
    /// `true` if the caller has to start the lane's task.
    pub(crate) fn enqueue(&self, lane: Lane, claim: WaitingClaim) -> Result<bool, Problem> {
        let mut waiting = lock(&self.waiting);
        let is_first = !waiting.contains_key(&lane);
        let claims = waiting.entry(lane).or_default();
        if claims.len() >= WAITING_MAX {
            return Err(Problem::new(
                Code::OVERLOADED,
                "too many people are ordering at the moment",
            ));
        }
        claims.push(claim);
        Ok(is_first)
    }

    /// `None` ends the lane's task.
    pub(crate) fn next_batch(&self, lane: Lane) -> Option<Vec<WaitingClaim>> {
        let mut waiting = lock(&self.waiting);
        let mut claims = waiting.remove(&lane).filter(|claims| !claims.is_empty())?;
        let rest = claims.split_off(claims.len().min(CLAIMS_PER_COMMAND_MAX));
        waiting.insert(lane, rest);
        Some(claims)
    }

    pub(crate) fn cached(&self, event: EventId, claimant: Claimant, restores: u16) -> Option<ShardId> {
        let known = self.cache.get(&(event, claimant))?;
        (known.1 == restores).then_some(known.0)
    }

    pub(crate) fn remember(&self, event: EventId, claimant: Claimant, home: ShardId, restores: u16) {
        self.cache.insert((event, claimant), (home, restores));
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
