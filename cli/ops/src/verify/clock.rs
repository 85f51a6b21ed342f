//! P5: a group's clock against the clock of the verifying machine. A log cannot show by itself that its time is wrong.

use ledger::Timestamp;

/// Machines without a time service differ by seconds.
const AHEAD_MS_MAX: u64 = 60_000;

/// The violation, if a group's clock is in the future.
pub(super) fn jump(group: u32, clock: Timestamp, now: Timestamp) -> Option<String> {
    let at = catalogue::text::time(clock);
    let minutes = clock.since_ms(now).div_ceil(60_000);
    (clock.since_ms(now) > AHEAD_MS_MAX).then(|| {
        format!(
            "the clock of group {group} has jumped: it shows {at}, {minutes} minutes ahead of this machine's (usher cluster reset-clock)"
        )
    })
}
