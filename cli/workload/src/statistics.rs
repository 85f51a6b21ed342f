//! Statistics over recorded answers: the longest gap between two of them, and percentiles.

use std::time::{Duration, Instant};

/// The longest time without an answer between `from` and `to`, which both count as answers. `answers` must be
/// sorted.
pub fn longest_gap(answers: &[Instant], from: Instant, to: Instant) -> Duration {
    let first = answers.partition_point(|&at| at < from);
    let inside = answers[first..].iter().copied().take_while(|&at| at < to);
    let mut last = from;
    let mut longest = Duration::ZERO;
    for at in inside.chain([to]) {
        longest = longest.max(at.saturating_duration_since(last));
        last = at;
    }
    longest
}

/// Like [`longest_gap`], but the gap that contains `from` is measured from the last answer before it, or from
/// `start` if there is none.
pub fn longest_gap_around(answers: &[Instant], start: Instant, from: Instant, to: Instant) -> Duration {
    let before = answers.partition_point(|&at| at <= from);
    let from = before.checked_sub(1).map_or(start, |last| answers[last]);
    longest_gap(answers, from, to)
}

/// The percentile of sorted values by the nearest-rank method; `None` if there are no values.
pub fn nearest_rank<T: Copy>(sorted: &[T], percent: usize) -> Option<T> {
    let rank = (sorted.len() * percent).div_ceil(100).max(1) - 1;
    sorted.get(rank).copied()
}

/// Several percentiles of unsorted values by the nearest-rank method; zeros if there are no values.
pub fn percentiles<T: Copy + Default + PartialOrd, const N: usize>(mut values: Vec<T>, percents: [usize; N]) -> [T; N] {
    values.sort_by(|a, b| a.partial_cmp(b).expect("measurements are numbers"));
    percents.map(|percent| nearest_rank(&values, percent).unwrap_or_default())
}

pub fn fractional_millis(time: Duration) -> f64 {
    time.as_secs_f64() * 1e3
}

pub fn micros(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
}

pub fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_gap_is_found_at_either_end_but_not_outside_of_the_window() {
        let start = Instant::now();
        let at = |ms: u64| start + Duration::from_millis(ms);
        let answers = [0, 500, 510, 600, 2_000].map(at);
        let gap = |from, to| millis(longest_gap(&answers, at(from), at(to)));
        assert_eq!(gap(500, 610), 90);
        assert_eq!(gap(100, 600), 400);
        assert_eq!(gap(590, 1_900), 1_300);
        assert_eq!(gap(2_100, 2_150), 50);
        assert_eq!(millis(longest_gap(&[], at(0), at(70))), 70);
    }

    #[test]
    fn a_gap_that_began_before_the_window_counts_in_full() {
        let start = Instant::now();
        let at = |ms: u64| start + Duration::from_millis(ms);
        let answers = [100, 500, 700].map(at);
        let gap = |from, to| millis(longest_gap_around(&answers, at(0), at(from), at(to)));
        assert_eq!(gap(300, 710), 400);
        assert_eq!(gap(500, 710), 200);
        assert_eq!(gap(50, 90), 90, "measured from the start");
    }

    #[test]
    fn percentiles_are_measured_values() {
        let values: Vec<u64> = (1..=200).rev().collect();
        assert_eq!(percentiles(values, [0, 50, 99, 100]), [1, 100, 198, 200]);
        assert_eq!(percentiles(Vec::<f64>::new(), [50]), [0.0]);
        assert_eq!(nearest_rank(&[7], 99), Some(7));
        assert_eq!(nearest_rank::<u64>(&[], 99), None);
    }
}
