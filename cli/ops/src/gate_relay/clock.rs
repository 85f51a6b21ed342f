//! The shop's time, by which doors open. Without internet, nothing corrects the clock of a laptop.

use ledger::Timestamp;

/// A slow network must not shift a clock that is right.
const TOLERATED_MS: i64 = 120_000;

/// The difference from this machine's clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    /// What the shop's clock shows beyond this machine's.
    pub offset_ms: i64,
}

impl Clock {
    /// `shop` is the time in an answer that was asked for at `asked_at` and came at `answered_at`.
    pub fn compare(shop: Timestamp, asked_at: Timestamp, answered_at: Timestamp) -> Self {
        let middle = asked_at.0.midpoint(answered_at.0);
        let offset_ms = shop.0 as i64 - middle as i64;
        if offset_ms.abs() > TOLERATED_MS {
            Self { offset_ms }
        } else {
            Self::default()
        }
    }

    /// Whether both show the same time, apart from what the network adds.
    pub fn is_near(self, other: Self) -> bool {
        (self.offset_ms - other.offset_ms).abs() <= TOLERATED_MS
    }

    pub fn now(self) -> Timestamp {
        Timestamp(machine_time().0.saturating_add_signed(self.offset_ms))
    }
}

/// The time of this machine's clock.
pub fn machine_time() -> Timestamp {
    let at = jiff::Timestamp::now().as_millisecond();
    Timestamp(u64::try_from(at).unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_wrong_clock_is_corrected() {
        let compare = |shop| Clock::compare(Timestamp(shop), Timestamp(900_000), Timestamp(1_100_000));
        assert_eq!(compare(1_120_000).offset_ms, 0);
        assert_eq!(compare(880_000).offset_ms, 0);
        assert_eq!(compare(1_120_001).offset_ms, 120_001);
        assert_eq!(compare(87_400_000).offset_ms, 86_400_000);
    }
}
