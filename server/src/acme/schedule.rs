//! The time of a host's next order. All times are in seconds since the Unix epoch.

use super::failure::Failure;

/// Pauses after consecutive failures, of which the last is repeated. The first is short, because a restart during an
/// order counts as a failure. Together they stay within Let's Encrypt's limit of five failed validations per host and
/// hour.
const PAUSES_S: [u64; 7] = [5, 60, 120, 300, 600, 1_200, 3_600];
/// After about two days of failures the domain is probably abandoned, and authorities suspend accounts that keep
/// trying.
const HOURLY_FAILURES_MAX: u32 = 50;
const ABANDONED_PAUSE_S: u64 = 6 * 3_600;
/// Bounds `Retry-After`. Let's Encrypt's longest limits last a week.
const REQUESTED_PAUSE_S_MAX: u64 = 7 * 86_400;
/// A failure that lies further in the future was recorded by a wrong clock.
const CLOCK_STEP_S_MAX: u64 = 600;

/// The period in which a certificate is valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validity {
    pub from_s: u64,
    pub until_s: u64,
}

impl Validity {
    /// The time from which the certificate is renewed: after two thirds of its lifetime.
    pub fn renewal_s(self) -> u64 {
        self.until_s - self.until_s.saturating_sub(self.from_s) / 3
    }
}

/// The pause after this number of consecutive failures, which is at least what the authority has asked for.
pub(super) fn pause_s(count: u32, requested_s: u64) -> u64 {
    let own = match count {
        ..=HOURLY_FAILURES_MAX => PAUSES_S[(count.saturating_sub(1) as usize).min(PAUSES_S.len() - 1)],
        _ => ABANDONED_PAUSE_S,
    };
    own.max(requested_s.min(REQUESTED_PAUSE_S_MAX))
}

/// The time until the next attempt; 0 if it is due.
pub(super) fn wait_s(stored: Option<Validity>, failure: Option<&Failure>, now_s: u64) -> u64 {
    let renewal_s = stored.map_or(0, Validity::renewal_s);
    let failure = failure.filter(|it| it.at_s <= now_s + CLOCK_STEP_S_MAX);
    let retry_s = failure.map_or(0, |it| it.retry_at_s);
    renewal_s.max(retry_s).saturating_sub(now_s)
}

/// The pause in a header `Retry-After`: seconds, or an HTTP date (RFC 9110 §10.2.3).
pub(super) fn retry_after_s(header: &str, now_s: u64) -> Option<u64> {
    header.trim().parse().ok().or_else(|| {
        let date = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(header);
        let at_s = u64::try_from(date.ok()?.as_second()).ok()?;
        Some(at_s.saturating_sub(now_s))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY_S: u64 = 86_400;

    #[test]
    fn an_order_is_due_after_two_thirds_of_the_lifetime_and_after_the_pause() {
        let stored = Some(Validity {
            from_s: 100 * DAY_S,
            until_s: 190 * DAY_S,
        });
        let due_s = 160 * DAY_S;
        assert_eq!(wait_s(None, None, due_s), 0);
        assert_eq!(wait_s(stored, None, due_s - 1), 1);
        assert_eq!(wait_s(stored, None, due_s), 0);
        let failure = Failure {
            message: String::new(),
            at_s: due_s,
            retry_at_s: due_s + 60,
            count: 2,
        };
        assert_eq!(wait_s(stored, Some(&failure), due_s + 10), 50);
        assert_eq!(wait_s(None, Some(&failure), due_s - 10), 70);
        assert_eq!(wait_s(None, Some(&failure), due_s + 60), 0);
        let corrected_s = due_s - 30 * DAY_S;
        assert_eq!(wait_s(None, Some(&failure), corrected_s), 0);
    }

    /// The limit is a bucket of five failures, to which one is added every twelve minutes.
    #[test]
    fn pauses_stay_within_the_limit_of_failed_validations_and_honour_the_authority() {
        let mut at_s = 0;
        for count in 1..100 {
            assert!(u64::from(count) <= 5 + at_s / 720, "failure {count}");
            at_s += pause_s(count, 0);
        }
        assert_eq!(pause_s(1, 900), 900);
        assert_eq!(pause_s(7, 900), 3_600);
        assert_eq!(pause_s(u32::MAX, u64::MAX), 7 * DAY_S);
        assert_eq!(retry_after_s(" 120", 0), Some(120));
        let date = "Fri, 02 Jan 1970 00:00:00 GMT";
        assert_eq!(retry_after_s(date, 400), Some(DAY_S - 400));
        assert_eq!(retry_after_s("soon", 0), None);
    }
}
