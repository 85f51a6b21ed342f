//! Generations of a shard, and the range of counter values that belongs to each generation (ADR 0117).
//!
//! A shard begins in generation 0, and each repair starts the next generation. The replicas that were lost before a
//! repair may have used any counter value of the old generation. To avoid duplicates, every counter of the shard
//! continues at the [`base`] of the new generation.

/// The highest generation that a shard can reach by repairs. Its counters stay below 2^53, so that JSON readers keep
/// them exactly.
pub const MAX: u8 = 63;

/// The size of each shard generation's range of counter values, as a power of two. A range of 2^46 values lasts eleven
/// years if a counter grows by 200,000 per second.
const SPAN_BITS: u32 = 46;

/// Number of low bits in a ticket's revision that count how often the ticket's code was reissued. The high bits are the
/// [series](crate::Ledger::code_series) in which the code was issued.
const RENEWAL_BITS: u32 = 10;

/// The value at which a shard's counters, such as its message numbers, start in a generation.
pub const fn base(generation: u8) -> u64 {
    (generation as u64) << SPAN_BITS
}

/// Returns the shard generation in which a counter value, such as a message number, was issued. Each generation has its
/// own range of counter values.
pub const fn of(number: u64) -> u8 {
    (number >> SPAN_BITS) as u8
}

/// Converts a counter value from one shard generation to `generation`. Each generation has its own range of counter
/// values, and the value keeps its offset from the start of the range.
pub(crate) const fn rebase(number: u64, generation: u8) -> u64 {
    base(generation) + number % base(1)
}

/// How many new codes a ticket with this revision has received.
pub const fn renewals(revision: u16) -> u16 {
    revision % (1 << RENEWAL_BITS)
}

/// The series in which the code with this revision was issued.
pub const fn series(revision: u16) -> u8 {
    (revision >> RENEWAL_BITS) as u8
}

/// Lists every revision (version number) that a ticket's code can have if the code was replaced at most `renewals_max`
/// times. Each rollback starts a new range of revisions, called a series. The result covers the series from 0 to
/// `series`.
pub fn revisions(renewals_max: u16, series: u8) -> impl Iterator<Item = u16> {
    let firsts = (0..=u16::from(series.min(MAX))).map(|it| it << RENEWAL_BITS);
    let renewed = firsts.flat_map(move |first| (1..=renewals_max).map(move |it| first | it));
    std::iter::once(0).chain(renewed)
}

/// Lists all revisions that a ticket may have had before `revision`. A revision is a version of the ticket's code. The
/// list includes the revisions that may have been issued before a restore or repair of the shard.
pub fn revisions_before(revision: u16) -> impl Iterator<Item = u16> {
    revisions(renewals(revision), series(revision)).filter(move |it| *it < revision)
}

/// Lists the revisions that a ticket's code may have had just before the code was renewed to `revision`. That is not
/// always `revision - 1`, because each restore or repair moves new revisions to a new range of numbers (a series).
pub fn predecessors(revision: u16) -> impl Iterator<Item = u16> {
    revisions_before(revision).filter(move |it| renewals(*it) + 1 == renewals(revision))
}

/// The revision for a ticket's next code, in the range of revisions that `series` selects; `None` if no further code
/// can be issued.
pub(crate) fn next_revision(revision: u16, series: u8) -> Option<u16> {
    let first = u16::from(series.min(MAX)) << RENEWAL_BITS;
    revision.max(first | renewals(revision)).checked_add(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_generation_repeats_no_revision_and_keeps_counting() {
        let lost = next_revision(2, 0).unwrap();
        let repaired = next_revision(2, 1).unwrap();
        assert_eq!((lost, renewals(repaired)), (3, 3));
        assert!(revisions(200, 0).all(|it| it < repaired));
        assert!(revisions_before(3).eq(0..3));
        assert!(revisions_before(repaired).eq([0, 1, 2, 3, 1025, 1026]));
        assert!(predecessors(3).eq([2]) && predecessors(1025).eq([0]));
        assert!(predecessors(repaired).eq([2, 1026]));
        assert_eq!(next_revision(u16::MAX, 0), None);
        assert!(base(MAX + 1) <= 1 << 53);
    }
}
