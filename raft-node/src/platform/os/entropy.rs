//! Randomness of the operating system, read in blocks: every request and every log entry needs some.

use std::sync::{Mutex, PoisonError};

use crate::platform::Entropy;

/// Bytes that are read from the operating system at once.
const POOL_BYTES: usize = 4096;

pub(super) struct OsEntropy {
    pool: Mutex<Pool>,
}

/// Bytes read ahead. Those that were handed out are overwritten.
struct Pool {
    bytes: Box<[u8; POOL_BYTES]>,
    used: usize,
}

impl OsEntropy {
    pub(super) fn new() -> Self {
        let pool = Pool {
            bytes: Box::new([0; POOL_BYTES]),
            used: POOL_BYTES,
        };
        Self { pool: Mutex::new(pool) }
    }
}

impl Entropy for OsEntropy {
    fn fill(&self, bytes: &mut [u8]) {
        if bytes.len() > POOL_BYTES {
            return fill_from_os(bytes);
        }
        let mut pool = self.pool.lock().unwrap_or_else(PoisonError::into_inner);
        if pool.used + bytes.len() > POOL_BYTES {
            fill_from_os(&mut *pool.bytes);
            pool.used = 0;
        }
        let (from, to) = (pool.used, pool.used + bytes.len());
        let unused = &mut pool.bytes[from..to];
        bytes.copy_from_slice(unused);
        unused.fill(0);
        pool.used = to;
    }
}

fn fill_from_os(bytes: &mut [u8]) {
    if let Err(error) = getrandom::fill(bytes) {
        tracing::error!(%error, "the operating system provides no randomness; stopping");
        std::process::abort();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_random_bytes_are_returned_twice() {
        let entropy = OsEntropy::new();
        let draws = 3 * POOL_BYTES / 32 + 1;
        let drawn: std::collections::BTreeSet<_> = (0..draws).map(|_| entropy.next_32_bytes()).collect();
        assert_eq!(drawn.len(), draws);
        let mut large = vec![0; POOL_BYTES + 1];
        entropy.fill(&mut large);
        assert!(large.iter().any(|byte| *byte != 0));
    }
}
