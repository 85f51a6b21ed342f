//! P5: which late expiries an outage explains.
//!
//! While holds exist, a shard's leader appends an entry at least every [`CLOCK_INTERVAL_MS_MAX`]. A longer
//! pause in the log is an outage, or a defect of the leader's timer:
//!
//! | the logs show | the pause |
//! |---|---|
//! | the first entry after it has a new term | an outage: there was no leader |
//! | meanwhile another group with the same leader has appended entries | no outage: entries were possible |
//! | neither | undecided: the leader may have been cut off from the majority |

use ledger::limits::CLOCK_INTERVAL_MS_MAX;
use ledger::{OrderId, Timestamp};

/// A hold expires at most this long after its deadline.
const DELAY_MS_MAX: u64 = 1_000;
/// The time stamps of two groups with the same leader differ by less, because a new leader continues from the
/// clock of the previous one.
const CLOCK_DIFFERENCE_MS_MAX: u64 = 1_000;

/// When a hold should have expired, and when it did, by the clock of its shard.
#[derive(Clone, Copy, Debug)]
pub(super) struct Expiry {
    pub(super) order: OrderId,
    pub(super) deadline: Timestamp,
    pub(super) at: Timestamp,
}

/// Time stamp and term of a log entry.
#[derive(Clone, Copy, Debug)]
pub(super) struct EntryTime {
    pub(super) at: Timestamp,
    pub(super) term: u64,
}

/// The entries of one group, as far as they concern time.
#[derive(Clone, Copy)]
pub(super) struct Timeline<'a> {
    pub(super) entries: &'a [EntryTime],
    /// The latest term and its leader, if known.
    pub(super) leader: Option<(u64, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Punctuality {
    /// At most a second late, apart from outages.
    Punctual,
    /// Later than that, although its leader could append entries.
    Late,
    /// Late after a pause whose cause the logs do not show.
    Undecided,
}

/// Judges an expiry in the log `own`. `others` are the logs of the other groups of the same node.
pub(super) fn judge(expiry: &Expiry, own: Timeline<'_>, others: &[Timeline<'_>]) -> Punctuality {
    let late_ms = expiry.at.since_ms(expiry.deadline);
    if late_ms <= DELAY_MS_MAX {
        return Punctuality::Punctual;
    }
    let (mut outage_ms, mut undecided_ms) = (0, 0);
    let first = own.entries.partition_point(|entry| entry.at <= expiry.deadline);
    for pair in own.entries[first.saturating_sub(1)..].windows(2) {
        let [before, after] = [pair[0], pair[1]];
        if before.at >= expiry.at {
            break;
        }
        if after.at.since_ms(before.at) <= CLOCK_INTERVAL_MS_MAX {
            continue;
        }
        let from = before.at.max(expiry.deadline);
        let pause_ms = after.at.min(expiry.at).since_ms(from);
        if before.term != after.term {
            outage_ms += pause_ms;
        } else {
            let leader = own.leader.filter(|(term, _)| *term == before.term);
            let same_leader = others.iter().filter(|other| {
                let node = |timeline: &Timeline<'_>| timeline.leader.map(|(_, node)| node);
                leader.is_some() && node(other) == node(&own)
            });
            let until = Timestamp(after.at.0.saturating_sub(CLOCK_DIFFERENCE_MS_MAX));
            let possible_ms = same_leader.map(|other| active_ms(other, from, until)).max();
            undecided_ms += pause_ms.saturating_sub(possible_ms.unwrap_or(0));
        }
    }
    if late_ms > DELAY_MS_MAX + outage_ms + undecided_ms {
        Punctuality::Late
    } else if late_ms > DELAY_MS_MAX + outage_ms {
        Punctuality::Undecided
    } else {
        Punctuality::Punctual
    }
}

/// For how long the group's present leader has provably committed entries between two times. A leader has one
/// entry in flight, so each entry proves that the one before it was committed.
fn active_ms(group: &Timeline<'_>, from: Timestamp, until: Timestamp) -> u64 {
    let term = group.leader.map(|(term, _)| term);
    let entries = group.entries.iter();
    let within = entries.filter(|entry| Some(entry.term) == term && entry.at > from && entry.at < until);
    let mut times = within.map(|entry| entry.at);
    let first = times.next();
    let last = times.next_back();
    first.zip(last).map_or(0, |(first, last)| last.since_ms(first))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEADER: Option<(u64, u64)> = Some((3, 1));

    fn entries(times: impl IntoIterator<Item = u64>, term: u64) -> Vec<EntryTime> {
        let entry = |at| EntryTime {
            at: Timestamp(at),
            term,
        };
        times.into_iter().map(entry).collect()
    }

    /// Judges a hold that should have expired at 10 s, and expired in the last entry of `own`.
    fn judge_last(own: &[EntryTime], others: &[Timeline<'_>]) -> Punctuality {
        let expiry = Expiry {
            order: OrderId(7),
            deadline: Timestamp(10_000),
            at: own.last().expect("the log has entries").at,
        };
        let own = Timeline {
            entries: own,
            leader: LEADER,
        };
        judge(&expiry, own, others)
    }

    #[test]
    fn a_hold_that_expires_late_between_regular_entries_is_late() {
        let regular = |until| entries((9_800..=until).step_by(200), 3);
        assert_eq!(judge_last(&regular(11_000), &[]), Punctuality::Punctual);
        assert_eq!(judge_last(&regular(11_200), &[]), Punctuality::Late);
    }

    #[test]
    fn the_time_without_a_leader_explains_a_late_expiry() {
        let mut own = entries([9_900], 2);
        own.extend(entries([600_000], 3));
        assert_eq!(judge_last(&own, &[]), Punctuality::Punctual);
        own.extend(entries((600_200..=601_200).step_by(200), 3));
        assert_eq!(judge_last(&own, &[]), Punctuality::Late, "and no more");
    }

    /// A shard without other traffic could expire its holds ten minutes late: the pause before the entry
    /// counted as an outage, whatever its cause.
    #[test]
    fn a_quiet_shard_is_late_if_its_leader_appended_entries_to_another_group() {
        let own = entries([9_900, 550_000], 3);
        assert_eq!(judge_last(&own, &[]), Punctuality::Undecided);
        let busy = entries((0..600_000).step_by(400), 3);
        let with = |leader| Timeline { entries: &busy, leader };
        assert_eq!(judge_last(&own, &[with(LEADER)]), Punctuality::Late);
        let other_leader = with(Some((3, 2)));
        assert_eq!(judge_last(&own, &[other_leader]), Punctuality::Undecided);
    }

    /// Found by `cargo xtask real --seed 8`: the quorum was lost for 1.5 s while the leader stayed in office.
    /// Each of its groups had one entry in flight meanwhile.
    #[test]
    fn a_late_expiry_after_the_loss_of_the_quorum_is_undecided() {
        let own = entries([9_900, 11_400], 3);
        let stalled = entries([9_700, 10_100, 11_401, 11_700], 3);
        let stalled = Timeline {
            entries: &stalled,
            leader: LEADER,
        };
        assert_eq!(judge_last(&own, &[stalled]), Punctuality::Undecided);
    }
}
