//! Tells lasting findings from those that only exist because a cluster was read while it was selling.
//!
//! The groups and the payment provider are read one after the other. Between two of these readings an order
//! can be paid, so the first one shows seats of an order that the second one shows as held. Such a finding
//! concerns one order and ends with its next step. A real violation stays.

use std::time::{Duration, Instant};

use crate::verify::report::VerificationReport;

/// Time between two readings.
const INTERVAL: Duration = Duration::from_millis(500);

/// Calls `read` until no violation is common to all readings, or until `patience` has passed and there were at
/// least two readings. Returns the last reading, with only those violations that all readings have.
pub(super) async fn confirm<E>(
    mut read: impl AsyncFnMut() -> Result<VerificationReport, E>,
    patience: Duration,
) -> Result<VerificationReport, E> {
    let start = Instant::now();
    let mut confirmed = read().await?;
    while confirmed.is_broken() {
        tokio::time::sleep(INTERVAL).await;
        let mut next = read().await?;
        next.retain_common(&confirmed);
        confirmed = next;
        if start.elapsed() >= patience {
            break;
        }
    }
    Ok(confirmed)
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;

    use super::*;
    use crate::verify::report::{Promise, Verdict};

    /// Reports what each of these readings finds; the last one is repeated.
    async fn confirm_readings(readings: &[&[&str]], patience: Duration) -> (VerificationReport, usize) {
        let mut count = 0;
        let read = async || {
            let found = readings[count.min(readings.len() - 1)];
            count += 1;
            let mut report = VerificationReport::default();
            report.judged(Promise::P2);
            for what in found {
                report.add_violation(Promise::P2, (*what).to_owned());
            }
            Ok::<_, Infallible>(report)
        };
        let Ok(report) = confirm(read, patience).await;
        (report, count)
    }

    /// `usher verify URL` reported "BROKEN P2" on healthy clusters: during a sale, each reading finds another
    /// order between two steps.
    #[tokio::test]
    async fn orders_between_two_steps_are_no_violation_although_each_reading_finds_some() {
        let readings: &[&[&str]] = &[&["order 1", "order 2"], &["order 2", "order 3"], &["order 3"]];
        let (report, count) = confirm_readings(readings, Duration::from_secs(60)).await;
        assert_eq!((report.verdict(Promise::P2), count), (Verdict::Held, 3));
    }

    #[tokio::test]
    async fn a_violation_that_every_reading_finds_is_reported_alone() {
        let readings: &[&[&str]] = &[&["order 1", "order 2"], &["order 2", "order 3"]];
        let (report, count) = confirm_readings(readings, Duration::ZERO).await;
        assert_eq!(report.verdict(Promise::P2), Verdict::Broken);
        assert_eq!(report.violations(Promise::P2).collect::<Vec<_>>(), ["order 2"]);
        assert_eq!(count, 2, "one reading is never enough");
    }
}
