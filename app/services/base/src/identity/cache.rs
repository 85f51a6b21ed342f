//! A bounded cache of verified tokens of identity providers and programs. A buyer sends the same token with every request, and
//! verifying its signature each time would be most of the request's cost.

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::{Mutex, PoisonError};

use ledger::Timestamp;

use super::Caller;

const PARTS: usize = 16;

const TOKENS_PER_PART_MAX: usize = 4_096;

const HASHED_BYTES: usize = 24;

/// Tokens with their callers, by hash of the token.
type Part = HashMap<u64, (Box<str>, Caller)>;

pub struct VerifiedTokens {
    hasher: RandomState,
    parts: [Mutex<Part>; PARTS],
}

impl Default for VerifiedTokens {
    fn default() -> Self {
        Self {
            hasher: RandomState::new(),
            parts: Default::default(),
        }
    }
}

impl VerifiedTokens {
    /// The caller of a token that was verified before and has not expired since.
    pub fn get(&self, token: &str, now: Timestamp) -> Option<Caller> {
        let hash = self.hash(token);
        let part = self
            .part(hash)
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let (known, caller) = part.get(&hash)?;
        // The whole token is compared: with the hash alone, a collision would give one caller the identity of
        // another.
        (**known == *token && now < caller.until).then_some(*caller)
    }

    /// A full part is emptied: that is rare, and costs one verification per token.
    pub fn put(&self, token: &str, caller: Caller) {
        let hash = self.hash(token);
        let mut part = self
            .part(hash)
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if part.len() >= TOKENS_PER_PART_MAX {
            part.clear();
        }
        part.insert(hash, (token.into(), caller));
    }

    /// The end of a token is its signature, which differs between all tokens that get into the cache.
    fn hash(&self, token: &str) -> u64 {
        let end = &token.as_bytes()[token.len().saturating_sub(HASHED_BYTES)..];
        self.hasher.hash_one(end)
    }

    fn part(&self, hash: u64) -> &Mutex<Part> {
        &self.parts[(hash >> 60) as usize % PARTS]
    }
}
