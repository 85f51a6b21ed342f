//! Repetition of a request over one connection, as `docs/integrators/retries.md` prescribes.

use std::time::{Duration, Instant};

use http_client::{Connection, Error, Reply, Request};

const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(30);
/// No attempt begins after this time.
const TOTAL_TIMEOUT: Duration = Duration::from_secs(60);
const BACKOFF_MIN: Duration = Duration::from_millis(5);
const BACKOFF_MAX: Duration = Duration::from_millis(400);

/// The results after which a request is sent again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repeat {
    /// An unknown outcome. A 429 or 503 does not resolve it, and is final only at the first attempt.
    Unknown,
    /// Also a 503 at the first attempt.
    Unavailable,
}

impl Repeat {
    /// Sends the same bytes until the answer is final or the time is over, and passes the last result to `read`. A
    /// request that is not idempotent by itself needs an `Idempotency-Key`.
    pub async fn call<T>(
        self,
        connection: &mut Connection,
        request: &Request<'_>,
        read: impl FnOnce(Result<Reply<'_>, Error>) -> T,
    ) -> T {
        let (start, mut backoff, mut is_unknown) = (Instant::now(), BACKOFF_MIN, false);
        loop {
            let result = connection.call(request, ATTEMPT_TIMEOUT).await;
            let status = result.as_ref().map(|reply| reply.status);
            let is_final = match status {
                Ok(503) => !is_unknown && self == Self::Unknown,
                Ok(429) | Err(Error::Connect { .. }) => !is_unknown,
                Ok(..500) | Err(Error::TooLarge { .. }) => true,
                Ok(_) | Err(_) => {
                    if !std::mem::replace(&mut is_unknown, true) {
                        tracing::warn!(request.path, ?status, "repeating a request whose outcome is unknown");
                    }
                    false
                }
            };
            if is_final || start.elapsed() > TOTAL_TIMEOUT {
                return read(result);
            }
            tokio::time::sleep(backoff).await;
            backoff = (backoff * 2).min(BACKOFF_MAX);
        }
    }
}
