//! State of one run: its planted bug, and how often it has reached that bug and each mark.

use std::cell::{Cell, OnceCell};

use crate::{Bug, Mark};

/// Tells whether the running code imitates an earlier release.
type IsEarlierRelease = Box<dyn Fn() -> bool>;

thread_local! {
    static PLANTED: Cell<Option<Bug>> = const { Cell::new(None) };
    static IS_COUNTING: Cell<bool> = const { Cell::new(true) };
    static BUG_HITS: Cell<u64> = const { Cell::new(0) };
    static NUMBERS_DRAWN: Cell<u64> = const { Cell::new(0) };
    static REACHED: [Cell<u64>; Mark::ALL.len()] = const { [const { Cell::new(0) }; Mark::ALL.len()] };
    static IS_EARLIER_RELEASE: OnceCell<IsEarlierRelease> = const { OnceCell::new() };
}

/// Plants a bug for the rest of this thread, in place of an earlier one.
pub fn plant(bug: Bug) {
    PLANTED.set(Some(bug));
}

/// Sets how to find out whether the running code imitates an earlier release, which does not contain the bugs of the
/// area `upgrades`. The first call in a thread counts.
pub fn imitate_earlier_release_where(is_earlier: IsEarlierRelease) {
    IS_EARLIER_RELEASE.with(|known| {
        known.get_or_init(|| is_earlier);
    });
}

/// Whether `bug` is planted in this run. A positive answer counts as a hit.
#[inline(always)]
pub fn planted(bug: Bug) -> bool {
    cfg!(debug_assertions) && hits(bug)
}

fn hits(bug: Bug) -> bool {
    let is_earlier = || IS_EARLIER_RELEASE.with(|it| it.get().is_some_and(|is| is()));
    let is_hit = PLANTED.get() == Some(bug) && !(bug.area() == "upgrades" && is_earlier());
    if is_hit && IS_COUNTING.get() {
        BUG_HITS.set(BUG_HITS.get() + 1);
    }
    is_hit
}

/// Whether this run has a planted bug. The ledger then does not stop at a violated invariant, because the checkers
/// have to find the bug without it.
#[inline(always)]
pub fn is_any_planted() -> bool {
    cfg!(debug_assertions) && PLANTED.get().is_some()
}

/// How often the run reached the code of the planted bug.
pub fn bug_hits() -> u64 {
    BUG_HITS.get()
}

/// Counts that a rare branch was taken.
#[inline(always)]
pub fn reached(mark: Mark) {
    if cfg!(debug_assertions) {
        count(mark);
    }
}

fn count(mark: Mark) {
    if IS_COUNTING.get() {
        REACHED.with(|counts| counts[mark as usize].update(|count| count + 1));
    }
}

/// Every mark and how often the run has reached it.
pub fn marks() -> impl Iterator<Item = (Mark, u64)> {
    let count = |mark: &Mark| (*mark, REACHED.with(|counts| counts[*mark as usize].get()));
    Mark::ALL.iter().map(count)
}

/// Runs `work` without counting marks and bug hits. Checkers use it when they replay what the run has already done.
pub fn without_counting<T>(work: impl FnOnce() -> T) -> T {
    let was_counting = IS_COUNTING.replace(false);
    let result = work();
    IS_COUNTING.set(was_counting);
    result
}

/// For planted bugs: a number below `bound` that differs from call to call, with the same sequence in each run of a
/// seed.
pub fn random_below(bound: usize) -> usize {
    NUMBERS_DRAWN.set(NUMBERS_DRAWN.get() + 1);
    let mixed = NUMBERS_DRAWN.get().wrapping_mul(0x9e37_79b9_7f4a_7c15);
    (mixed >> 33) as usize % bound.max(1)
}
