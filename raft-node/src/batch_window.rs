//! Batching window: the time for which a leader waits for more commands before it closes the next log entry.
//!
//! An entry costs every replica a frame each way, a sync and a dozen wake-ups, whatever it carries. When an
//! entry is applied its callers are answered, and many of them send their next command at once. Waiting for
//! these for a moment makes one entry of what would be two, which is faster for all callers on busy machines.
//! PostgreSQL has the same mechanism as `commit_delay`; here it adapts itself.
//!
//! If the expected commands do not arrive, the callers are independent of each other, as a shop's buyers are. The
//! leader then backs off: for some entries, it waits a fixed time for a few commands of any callers. It returns sooner
//! if these waits gather nothing.

use std::time::Duration;

/// The part of a large crowd that is awaited. The others' requests keep the cores busy while the entry is replicated.
const AWAITED_PERCENT: usize = 80;
/// About as many commands as two slow cores answer and receive again in a millisecond.
const COMMANDS_PER_MS: usize = 6;
const WAIT_MS_MAX: usize = 20;
/// So many further commands would have needed an entry of their own, so the wait has paid even if more were expected.
const WORTH_WAITING: usize = 24;
/// The longest back-off in entries, after expected commands failed to arrive several times in a row.
const BACK_OFF_ENTRIES_MAX: u32 = 255;
/// Commands of independent callers for which an entry waits. So many share its cost well enough.
const INDEPENDENT_COMMANDS: usize = 8;
/// Halves the entries of eight simultaneous purchases, which take no longer for it. Longer waits save little more.
const INDEPENDENT_WAIT: Duration = Duration::from_millis(5);

/// How many of the expected commands an entry waits for: all up to `all_up_to`, and of a large crowd
/// [`AWAITED_PERCENT`]. With `all_up_to` of 1, it never waits.
fn awaited(expected: usize, all_up_to: usize) -> usize {
    match all_up_to {
        1 => 1,
        _ => expected.min(all_up_to).max(expected * AWAITED_PERCENT / 100),
    }
}

/// Longest wait for this number of commands. Timers count whole milliseconds, so it can last one more.
fn wait_max(awaited: usize) -> Duration {
    Duration::from_millis((awaited / COMMANDS_PER_MS).clamp(1, WAIT_MS_MAX) as u64)
}

/// Whether a wait for `awaited` commands has paid, during which the queue has grown from `before` to `after`.
pub(crate) fn has_paid(awaited: usize, before: usize, after: usize) -> bool {
    after >= awaited.min(before + WORTH_WAITING)
}

/// Chooses between waiting for the answered callers and waiting for independent ones.
#[derive(Debug, Default)]
pub(crate) struct BatchWindow {
    /// Entries that still wait for independent callers.
    back_off_left: u32,
    /// Value that `back_off_left` was last set to: doubled by each miss, halved by each hit.
    penalty: u32,
}

impl BatchWindow {
    /// The number of commands for which the next entry waits, and how long at most once the proposer has the first.
    pub(crate) fn next_wait(&self, callers: usize, all_up_to: usize) -> (usize, Duration) {
        if self.back_off_left > 0 {
            return (awaited(INDEPENDENT_COMMANDS, all_up_to), INDEPENDENT_WAIT);
        }
        let awaited = awaited(callers.max(1), all_up_to);
        (awaited, wait_max(awaited))
    }

    /// Records that an entry was closed with so many `commands`, and whether waiting for them [has paid](has_paid).
    pub(crate) fn closed(&mut self, commands: usize, has_paid: bool) {
        if self.back_off_left > 0 {
            let in_vain = if commands == 1 { self.back_off_left / 8 } else { 0 };
            self.back_off_left -= in_vain + 1;
        } else if has_paid {
            self.penalty /= 2;
        } else {
            self.penalty = (self.penalty * 2 + 1).min(BACK_OFF_ENTRIES_MAX);
            self.back_off_left = self.penalty;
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

    const INDEPENDENT: (usize, Duration) = (INDEPENDENT_COMMANDS, INDEPENDENT_WAIT);

    #[test]
    fn a_single_caller_waits_only_for_a_few_entries_after_a_crowd() {
        let mut window = BatchWindow::default();
        assert_eq!(window.next_wait(0, 24).0, 1);
        window.closed(1, true);
        assert_eq!(window.next_wait(1, 24).0, 1);

        window.back_off_left = BACK_OFF_ENTRIES_MAX;
        assert_eq!(window.next_wait(1, 1).0, 1, "unless waiting is disabled");
        let mut waited = 0;
        while window.next_wait(1, 24).0 > 1 {
            window.closed(1, false);
            waited += 1;
        }
        assert!(waited <= 32, "{waited} entries");
    }

    #[test]
    fn callers_that_do_not_send_again_are_waited_for_less_and_less_often() {
        let mut window = BatchWindow::default();
        let mut waited = 0;
        for _ in 0..1_000 {
            let wait = window.next_wait(6, 24);
            assert!(wait.0 == 6 || wait == INDEPENDENT, "{wait:?}");
            waited += u32::from(wait.0 == 6);
            window.closed(3, false);
        }
        assert!((8..20).contains(&waited), "{waited} times of a thousand");
        for _ in 0..BACK_OFF_ENTRIES_MAX {
            window.closed(6, true);
        }
        assert_eq!(window.next_wait(6, 24).0, 6, "and later it waits again");
    }
}
