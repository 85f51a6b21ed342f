//! Hooks of the simulator in production code: coverage marks on rare branches ([`reached`]) and bugs that a
//! run can plant ([`planted!`]).
//!
//! Both work only with `--cfg madsim`. In production builds `planted!` is the constant `false` and
//! [`reached`] does nothing, so that no code of a planted bug is in a shipped binary.
//!
//! Property tests make limits small with [`limit`], and plant bugs in one thread. Both work only with debug assertions.

mod bug;
mod limit;
mod mark;

pub use bug::Bug;
pub use limit::{limit, use_small_limits};
pub use mark::Mark;

/// A bug that a simulator run may plant here (`cargo xtask sim planted`). Readers of the surrounding code can
/// skip it: in production the condition is the constant `false`, and the compiler removes the branch.
///
/// `planted!(Name)` is a condition; `planted!(Name => wrong);` is a statement that does the wrong thing.
#[macro_export]
macro_rules! planted {
    ($bug:ident) => {
        $crate::planted($crate::Bug::$bug)
    };
    ($bug:ident => $wrong:expr) => {
        if $crate::planted($crate::Bug::$bug) {
            $wrong;
        }
    };
}

#[cfg(not(madsim))]
mod production {
    use std::cell::Cell;

    use super::{Bug, Mark};

    thread_local! {
        static PLANTED: Cell<Option<Bug>> = const { Cell::new(None) };
    }

    /// Plants a bug for the rest of this thread, for property tests. It has no effect without debug assertions.
    pub fn plant_in_thread(bug: Bug) {
        PLANTED.set(Some(bug));
    }

    #[inline(always)]
    pub fn planted(bug: Bug) -> bool {
        cfg!(debug_assertions) && PLANTED.get() == Some(bug)
    }

    #[inline(always)]
    pub fn is_any_planted() -> bool {
        cfg!(debug_assertions) && PLANTED.get().is_some()
    }

    #[inline(always)]
    pub const fn reached(_: Mark) {}

    /// Only planted bugs use random numbers here; in production the function is never called.
    #[inline(always)]
    pub const fn random_below(_: usize) -> usize {
        0
    }

    #[inline(always)]
    pub fn without_counting<T>(work: impl FnOnce() -> T) -> T {
        work()
    }
}

#[cfg(madsim)]
mod simulated {
    use std::sync::OnceLock;
    use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};

    use super::{Bug, Mark};

    const NONE: usize = usize::MAX;
    static PLANTED: AtomicUsize = AtomicUsize::new(NONE);
    static COUNTING_PAUSED: AtomicBool = AtomicBool::new(false);
    static BUG_HITS: AtomicU64 = AtomicU64::new(0);
    static NUMBERS_DRAWN: AtomicU64 = AtomicU64::new(0);
    static REACHED: [AtomicU64; Mark::ALL.len()] = [const { AtomicU64::new(0) }; Mark::ALL.len()];

    /// Plants a bug for the rest of this process. A process simulates one run.
    pub fn plant(bug: Bug) {
        PLANTED.store(bug as usize, Ordering::Relaxed);
    }

    /// Runs `work` without counting marks and bug hits. Checkers use it when they replay what the run has
    /// already done.
    pub fn without_counting<T>(work: impl FnOnce() -> T) -> T {
        COUNTING_PAUSED.store(true, Ordering::Relaxed);
        let result = work();
        COUNTING_PAUSED.store(false, Ordering::Relaxed);
        result
    }

    /// Tells whether the running code imitates an earlier release.
    type IsEarlierRelease = Box<dyn Fn() -> bool + Send + Sync>;

    static IS_EARLIER_RELEASE: OnceLock<IsEarlierRelease> = OnceLock::new();

    /// Sets how to find out whether the running code imitates an earlier release, which does not contain the bugs of the area
    /// `upgrades`. The first call in a process counts.
    pub fn imitate_earlier_release_where(is_earlier: IsEarlierRelease) {
        let _ = IS_EARLIER_RELEASE.set(is_earlier);
    }

    fn is_in_this_code(bug: Bug) -> bool {
        bug.area() != "upgrades"
            || IS_EARLIER_RELEASE
                .get()
                .is_none_or(|is_earlier| !is_earlier())
    }

    /// Whether `bug` is planted in this run. A positive answer counts as a hit.
    pub fn planted(bug: Bug) -> bool {
        let planted = PLANTED.load(Ordering::Relaxed) == bug as usize && is_in_this_code(bug);
        if planted && !COUNTING_PAUSED.load(Ordering::Relaxed) {
            BUG_HITS.fetch_add(1, Ordering::Relaxed);
        }
        planted
    }

    /// Whether this run has a planted bug. The ledger then does not stop at a violated invariant, because the checkers
    /// have to find the bug without it.
    pub fn is_any_planted() -> bool {
        PLANTED.load(Ordering::Relaxed) != NONE
    }

    /// How often the run reached the code of the planted bug.
    pub fn bug_hits() -> u64 {
        BUG_HITS.load(Ordering::Relaxed)
    }

    /// Counts that a rare branch was taken.
    pub fn reached(mark: Mark) {
        if !COUNTING_PAUSED.load(Ordering::Relaxed) {
            REACHED[mark as usize].fetch_add(1, Ordering::Relaxed);
        }
    }

    /// A number below `bound` that differs from call to call, with the same sequence in each run of a seed.
    pub fn random_below(bound: usize) -> usize {
        let drawn = NUMBERS_DRAWN.fetch_add(1, Ordering::Relaxed) + 1;
        let mixed = drawn.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        (mixed >> 33) as usize % bound.max(1)
    }

    /// Every mark and how often it was reached in this process.
    pub fn marks() -> impl Iterator<Item = (Mark, u64)> {
        let count = |mark: &Mark| (*mark, REACHED[*mark as usize].load(Ordering::Relaxed));
        Mark::ALL.iter().map(count)
    }
}

#[cfg(not(madsim))]
pub use production::{
    is_any_planted, plant_in_thread, planted, random_below, reached, without_counting,
};
#[cfg(madsim)]
pub use simulated::{
    bug_hits, imitate_earlier_release_where, is_any_planted, marks, plant, planted, random_below,
    reached, without_counting,
};
