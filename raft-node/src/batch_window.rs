//! Batching window: the time for which a leader waits for more commands before it closes the next log entry.
//!
//! An entry costs every replica a frame each way, a sync and a dozen wake-ups, whatever it carries. When an
//! entry is applied its callers are answered, and many of them send their next command at once. Waiting for
//! these for a moment makes one entry of what would be two, which is faster for all callers on busy machines.
//! PostgreSQL has the same mechanism as `commit_delay`; here it adapts itself: whenever the expected commands
//! do not arrive, the leader waits less often.

use std::time::Duration;

/// The part of a large crowd that is awaited. The others' requests keep the cores busy while the entry is replicated.
const AWAITED_PERCENT: usize = 80;
/// About as many commands as two slow cores answer and receive again in a millisecond.
const COMMANDS_PER_MS: usize = 6;
const WAIT_MS_MAX: usize = 20;
/// So many further commands would have needed an entry of their own, so the wait has paid even if more were expected.
const WORTH_WAITING: usize = 24;
/// Entries closed without waiting after expected commands failed to arrive several times in a row.
const SKIPPED_ENTRIES_MAX: u32 = 255;

/// How many of the expected commands an entry waits for: all up to `all_up_to`, and of a large crowd
/// [`AWAITED_PERCENT`]. With `all_up_to` of 1, it never waits.
pub(crate) fn awaited(expected: usize, all_up_to: usize) -> usize {
    match all_up_to {
        1 => 1,
        _ => expected.min(all_up_to).max(expected * AWAITED_PERCENT / 100),
    }
}

/// Longest wait for this number of commands. Timers count whole milliseconds, so it can last one more.
pub(crate) fn wait_max(awaited: usize) -> Duration {
    Duration::from_millis((awaited / COMMANDS_PER_MS).clamp(1, WAIT_MS_MAX) as u64)
}

/// Whether a wait for `awaited` commands has paid, during which the queue has grown from `before` to `after`.
pub(crate) fn has_paid(awaited: usize, before: usize, after: usize) -> bool {
    after >= awaited.min(before + WORTH_WAITING)
}

/// Backs off from waiting when the expected commands do not arrive.
#[derive(Debug, Default)]
pub(crate) struct BatchWindow {
    /// Entries still to be closed without waiting.
    skips_left: u32,
    /// Value that `skips_left` was last set to: doubled by each miss, halved by each hit.
    penalty: u32,
}

impl BatchWindow {
    /// Number of commands for which the next entry should wait: one of each caller, and at least 1.
    pub(crate) fn expected(&self, callers: usize) -> usize {
        if self.skips_left > 0 { 1 } else { callers.max(1) }
    }

    /// Records that an entry was closed, and whether waiting for its commands [has paid](has_paid).
    pub(crate) fn closed(&mut self, has_paid: bool) {
        if self.skips_left > 0 {
            self.skips_left -= 1;
        } else if has_paid {
            self.penalty /= 2;
        } else {
            self.penalty = (self.penalty * 2 + 1).min(SKIPPED_ENTRIES_MAX);
            self.skips_left = self.penalty;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_crowd_is_awaited_in_part_and_for_a_bounded_time() {
        let awaited_of = |expected| awaited(expected, 24);
        assert_eq!([1, 16, 64, 256].map(awaited_of), [1, 16, 51, 204]);
        assert_eq!(awaited(256, 1), 1);
        let wait_ms = |awaited| wait_max(awaited).as_millis();
        assert_eq!([1, 24, 64, 100_000].map(wait_ms), [1, 4, 10, 20]);
    }

    #[test]
    fn waiting_for_a_crowd_has_paid_if_many_arrive_although_some_are_late() {
        assert!(has_paid(16, 8, 16) && !has_paid(16, 8, 15));
        assert!(has_paid(216, 40, 120) && !has_paid(216, 40, 50));
    }

    #[test]
    fn a_single_caller_never_waits() {
        let mut window = BatchWindow::default();
        assert_eq!(window.expected(0), 1);
        window.closed(true);
        assert_eq!(window.expected(1), 1);
    }

    #[test]
    fn callers_that_do_not_send_again_are_waited_for_less_and_less_often() {
        let mut window = BatchWindow::default();
        let mut waited = 0;
        for _ in 0..1_000 {
            let expected = window.expected(6);
            waited += u32::from(expected > 3);
            window.closed(expected <= 3);
        }
        assert!((8..20).contains(&waited), "{waited} times of a thousand");
        for _ in 0..SKIPPED_ENTRIES_MAX {
            window.closed(true);
        }
        assert_eq!(window.expected(6), 6, "and later it waits again");
    }
}
