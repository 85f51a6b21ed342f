//! Pauses between the attempts of a message.
//!
//! The first pauses are short and grow by half, so that a receiver that fails at random delays its queue by
//! milliseconds per message. With doubling pauses, the expected delay at a failure rate of 50 % would be bounded only
//! by the longest pause.

use ledger::Timestamp;

use super::transport::WebhookAnswer;

/// A subscription is disabled at the first failure this long after the first one of the same message.
pub(super) const RETRY_PERIOD_MS: u64 = 72 * 3_600_000;
const PAUSE_MS_MIN: u64 = 10;
/// Also bounds `Retry-After`.
const PAUSE_MS_MAX: u64 = 3_600_000;
/// The shortest pause after a status that reports overload.
const OVERLOAD_PAUSE_MS_MIN: u64 = 1_000;

/// The pause after this number of consecutive failures. `random` shortens it by up to a fifth, but not below
/// `Retry-After`.
pub fn pause_ms(failures: u32, answer: Option<&WebhookAnswer>, now: Timestamp, random: u64) -> u64 {
    let grown = (1..failures.min(64)).fold(PAUSE_MS_MIN, |pause, _| pause + pause / 2);
    let grown = grown.min(PAUSE_MS_MAX);
    let requested = answer.map_or(0, |answer| {
        let header = answer.retry_after.as_deref();
        match header.and_then(|header| retry_after_ms(header, now)) {
            Some(pause) => pause,
            None if matches!(answer.status, 429 | 502 | 504) => OVERLOAD_PAUSE_MS_MIN,
            None => 0,
        }
    });
    (grown - random % (grown / 5)).max(requested.min(PAUSE_MS_MAX))
}

/// Seconds, or an HTTP date (RFC 9110 §10.2.3).
fn retry_after_ms(header: &str, now: Timestamp) -> Option<u64> {
    if let Ok(seconds) = header.trim().parse::<u64>() {
        return Some(seconds.saturating_mul(1_000));
    }
    let date = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(header);
    let at = u64::try_from(date.ok()?.as_millisecond()).ok()?;
    Some(at.saturating_sub(now.0))
}
