//! Estimated time ranges until an event is sold out and its waiting room is empty.

use ledger::Timestamp;

const MINUTE_MS: f64 = 60_000.0;

/// The last minutes say most about the next ones. For slow sales the whole hour is needed.
const RECENT_MINUTES: usize = 10;

const MINUTES_MIN: usize = 3;

/// From fewer tickets nothing follows.
const TICKETS_MIN: u32 = 30;

/// Speeds vary at least by this part, whatever the last minutes were like.
const DOUBT_MIN: f64 = 0.1;

/// Speeds that are in doubt by more than this part come from a few large orders, which say nothing about the next ones.
const DOUBT_MAX: f64 = 0.6;

/// Farther ahead, the present speed says nothing.
const AHEAD_MS_MAX: f64 = 12.0 * 60.0 * MINUTE_MS;

/// A buyer's chance is `good` with this many available seats for each person ahead.
const SEATS_PER_PERSON: u64 = 2;

/// The earliest and the latest time that are likely.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub from: Timestamp,
    pub to: Timestamp,
}

/// When `left` tickets will be sold. `by_minute` ends with the present minute, which is not over. `None` if it cannot
/// be said yet.
pub fn sold_out(left: u64, by_minute: &[u32], now: Timestamp) -> Option<Span> {
    let (_, over) = by_minute.split_last()?;
    let first = over.iter().position(|tickets| *tickets > 0)?;
    // The sale may have begun within the first minute.
    let since_begin = &over[first + 1..];
    let recent = &since_begin[since_begin.len().saturating_sub(RECENT_MINUTES)..];
    span(left, speeds(recent).or_else(|| speeds(since_begin))?, now)
}

/// The waiting people whose chance is `good`.
pub fn likely_served(waiting: u64, available: u64) -> u64 {
    waiting.min(available / SEATS_PER_PERSON)
}

/// The lowest and the highest likely speed. `None` if these minutes show no steady sale.
fn speeds(minutes: &[u32]) -> Option<[f64; 2]> {
    if minutes.len() < MINUTES_MIN || minutes.iter().sum::<u32>() < TICKETS_MIN {
        return None;
    }
    let count = minutes.len() as f64;
    let mean = minutes.iter().map(|sold| f64::from(*sold)).sum::<f64>() / count;
    let squares = minutes.iter().map(|sold| (f64::from(*sold) - mean).powi(2));
    let deviation = (squares.sum::<f64>() / (count - 1.0)).sqrt();
    // Two standard errors of the mean.
    let doubt = 2.0 * deviation / count.sqrt();
    let shown = doubt.min(mean / 2.0);
    (doubt <= mean * DOUBT_MAX).then_some([mean - shown, mean + shown])
}

/// When `left` people or tickets will be gone at speeds between these, in a minute. `None` if that is too far ahead.
pub fn span(left: u64, [slow, fast]: [f64; 2], now: Timestamp) -> Option<Span> {
    let (slow, fast) = (slow * (1.0 - DOUBT_MIN), fast * (1.0 + DOUBT_MIN));
    if left == 0 || slow <= 0.0 {
        return None;
    }
    let after = |speed: f64| left as f64 / speed * MINUTE_MS;
    if after(slow) > AHEAD_MS_MAX {
        return None;
    }
    // Whole minutes, of which there are always two.
    let minute = |at: Timestamp| at.0 / MINUTE_MS as u64 * MINUTE_MS as u64;
    let from = minute(now.plus_ms(after(fast) as u64));
    let to = minute(now.plus_ms(after(slow) as u64)) + MINUTE_MS as u64;
    Some(Span {
        from: Timestamp(from),
        to: Timestamp(to),
    })
}
