//! Rate limit of sign-in codes per client address. Each request sends an email to an address that the client chooses,
//! so without a limit one client could send many.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use api_types::problem::{Code, Problem};
use base::address_block::AddressBlock;
use ledger::Timestamp;

const WINDOW_MS: u64 = 10 * 60_000;

#[derive(Default)]
pub(crate) struct CodeRequests {
    /// The number of the present window, and the requests in it.
    state: Mutex<(u64, BTreeMap<AddressBlock, u32>)>,
}

impl CodeRequests {
    /// The number that [`Self::count`] would return.
    pub(crate) fn next(&self, client: AddressBlock, now: Timestamp) -> u32 {
        let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let known = state.1.get(&client).filter(|_| state.0 == now.0 / WINDOW_MS);
        known.map_or(1, |count| count.saturating_add(1))
    }

    /// Counts a request, and returns the number within the present ten minutes.
    pub(crate) fn count(&self, client: AddressBlock, now: Timestamp) -> u32 {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let window = now.0 / WINDOW_MS;
        if state.0 != window {
            *state = (window, BTreeMap::new());
        }
        let count = state.1.entry(client).or_default();
        *count = count.saturating_add(1);
        *count
    }

    /// # Errors
    /// The client has exceeded `max` with its request number `count`.
    pub(crate) fn check(count: u32, max: u32, now: Timestamp) -> Result<(), Problem> {
        if count <= max {
            return Ok(());
        }
        let left_s = (WINDOW_MS - now.0 % WINDOW_MS).div_ceil(1_000) as u32;
        let detail = "too many codes were requested from this address";
        Err(Problem::new(Code::CLIENT_LIMIT_EXCEEDED, detail).retry_after_s(left_s))
    }
}
