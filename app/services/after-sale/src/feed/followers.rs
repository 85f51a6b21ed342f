//! Limit of a caller's streams and long polls of the feed. Each of them scans the facts of all houses.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::problem::{Code, Problem};
use base::identity::Caller;
use ledger::BuyerId;

/// For one caller at one node.
const FOLLOWERS_MAX: usize = 16;

/// The number of waiting requests by caller.
#[derive(Clone, Default)]
pub struct Followers(Arc<Mutex<BTreeMap<BuyerId, usize>>>);

/// Counts a request until it is dropped.
pub struct Follower {
    all: Followers,
    person: BuyerId,
}

impl Followers {
    /// # Errors
    /// `RATE_LIMITED` if the caller has too many.
    pub fn add(&self, caller: &Caller) -> Result<Follower, Problem> {
        let mut counts = self.lock();
        let count = counts.entry(caller.person).or_default();
        if *count >= FOLLOWERS_MAX {
            let detail =
                format!("at most {FOLLOWERS_MAX} streams and long polls at a time; one can follow the whole house");
            return Err(Problem::new(Code::RATE_LIMITED, detail).retry_after_s(5));
        }
        *count += 1;
        Ok(Follower {
            all: self.clone(),
            person: caller.person,
        })
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<BuyerId, usize>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Follower {
    fn drop(&mut self) {
        let mut counts = self.all.lock();
        if let Some(count @ 2..) = counts.remove(&self.person) {
            counts.insert(self.person, count - 1);
        }
    }
}
