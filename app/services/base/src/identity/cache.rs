//! Bounded caches of verified tokens. A buyer sends the same token with every request, and a page with each of its
//! calls to the API. Verifying its signature each time would be much of their cost.
//!
//! A cache holds only what a token states. Whether its session has ended is checked for every request.

use bounded_cache::Cache;
use ledger::Timestamp;

use super::Caller;

/// Tokens of identity providers and programs.
pub const TOKENS_MAX: usize = 65_536;
/// Tokens of the cluster's own sessions. A sale has too many to keep, so this is sized for the pages in progress.
pub const SESSION_TOKENS_MAX: usize = 1_024;

pub struct VerifiedTokens(Cache<Box<str>, Caller>);

impl VerifiedTokens {
    pub fn new(tokens_max: usize) -> Self {
        Self(Cache::new(tokens_max))
    }

    /// The caller of a token that was verified before and has not expired since.
    pub fn get(&self, token: &str, now: Timestamp) -> Option<Caller> {
        self.0.get(token).filter(|caller| now < caller.until)
    }

    pub fn put(&self, token: &str, caller: Caller) {
        self.0.insert(token.into(), caller);
    }
}
