//! Hooks of tests in production code: coverage marks on rare branches ([`reached`]), bugs that a run can plant
//! ([`planted!`]), and small limits ([`limit`]).
//!
//! They work only with debug assertions. In `release` and `dist`, `planted!` is the constant `false` and [`reached`]
//! does nothing, so that no code of a planted bug is in a shipped binary.
//!
//! All state belongs to the calling thread. A simulated run has one thread, and each property test has its own.

mod bug;
mod limit;
mod mark;
mod run;

pub use bug::Bug;
pub use limit::{limit, use_small_limits};
pub use mark::Mark;
pub use run::{
    bug_hits, imitate_earlier_release_where, is_any_planted, marks, plant, planted, random_below, reached,
    without_counting,
};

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
