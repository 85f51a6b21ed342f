//! Small limits for property tests, which reach them within a few commands.

use std::cell::Cell;

thread_local! {
    static ARE_SMALL: Cell<bool> = const { Cell::new(false) };
}

/// The value of a limit: `small` after [`use_small_limits`], and otherwise `real`. Without debug assertions it is
/// always `real`.
#[inline(always)]
pub fn limit<T>(real: T, small: T) -> T {
    if cfg!(debug_assertions) && ARE_SMALL.get() {
        small
    } else {
        real
    }
}

/// Chooses the limits of all state machines on the calling thread.
pub fn use_small_limits(are_small: bool) {
    ARE_SMALL.set(are_small);
}
