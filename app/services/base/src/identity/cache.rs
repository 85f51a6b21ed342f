//! A bounded cache of verified tokens of identity providers and programs. A buyer sends the same token with every request, and
//! verifying its signature each time would be most of the request's cost.

use bounded_cache::Cache;
use ledger::Timestamp;

use super::Caller;

const TOKENS_MAX: usize = 65_536;

pub struct VerifiedTokens(Cache<Box<str>, Caller>);

impl Default for VerifiedTokens {
    fn default() -> Self {
        Self(Cache::new(TOKENS_MAX))
    }
}

impl VerifiedTokens {
    /// The caller of a token that was verified before and has not expired since.
    pub fn get(&self, token: &str, now: Timestamp) -> Option<Caller> {
        self.0.get(token).filter(|caller| now < caller.until)
    }

    pub fn put(&self, token: &str, caller: Caller) {
        self.0.insert(token.into(), caller);
    }
}
