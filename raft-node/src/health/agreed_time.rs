//! The time on which the clocks of a set of voters agree (ADR 0002).
//!
//! A majority *contradicts* a time if its clocks are all ahead of it, or all behind it, by more than a limit.
//! The clock in the middle is never contradicted, so there always is a time to go by.
//!
//! With one voter unknown, two clocks can disagree without a majority against either. Then a clock that an
//! earlier majority has confirmed is preferred, then one that is not behind the log, and then the earlier one:
//! a time that is too early can be left forwards, while one that is too late ends holds for good.

/// A node's own judgement of its clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    /// A majority agrees with it.
    Confirmed,
    Undecided,
    Wrong,
}

/// The present time by one node's clock.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Reading {
    /// Milliseconds since the Unix epoch.
    pub(crate) at_ms: u64,
    /// Largest error of `at_ms` in either direction.
    pub(crate) error_ms: u64,
    pub(crate) standing: Standing,
}

impl Reading {
    fn exact(at_ms: u64, standing: Standing) -> Self {
        Self {
            at_ms,
            error_ms: 0,
            standing,
        }
    }

    /// Whether this clock is certainly ahead of the other one by more than the limit.
    fn is_ahead_of(self, other: Self, limit_ms: u64) -> bool {
        let ahead_ms = self.at_ms.saturating_sub(other.at_ms);
        ahead_ms.saturating_sub(self.error_ms.saturating_add(other.error_ms)) > limit_ms
    }

    fn agrees_with(self, other: Self, limit_ms: u64) -> bool {
        !self.is_ahead_of(other, limit_ms) && !other.is_ahead_of(self, limit_ms)
    }
}

/// The clocks of this node and of the other voters at one moment.
#[derive(Clone, Debug)]
pub(crate) struct Readings {
    pub(crate) own_ms: u64,
    /// The other voters whose clocks are known.
    pub(crate) peers: Vec<Reading>,
    /// Number of voters, this node and the unknown ones included.
    pub(crate) voters: usize,
    /// Clocks that differ by more than this disagree.
    pub(crate) limit_ms: u64,
    /// A smaller difference, up to which the own clock is used in place of the agreed one.
    pub(crate) tolerance_ms: u64,
}

impl Readings {
    /// The time to go by, in ms since the Unix epoch. `stamped_ms` is a time that is known to have passed.
    pub(crate) fn agreed_ms(&self, stamped_ms: u64) -> u64 {
        let own = Reading::exact(self.own_ms, self.standing());
        let stamped = Reading::exact(stamped_ms, Standing::Undecided);
        let is_possible = |clock: &Reading| !self.contradict(*clock, self.tolerance_ms);
        let clocks = self.peers.iter().copied().chain([own]);
        let best = clocks.filter(is_possible).min_by_key(|clock| {
            // Two clocks that each agree with a third one can be twice the limit apart.
            let is_behind_log = stamped.is_ahead_of(*clock, self.limit_ms.saturating_mul(2));
            // That one clock is wrong does not make the other one right.
            let is_unconfirmed = clock.standing != Standing::Confirmed;
            (is_unconfirmed, is_behind_log, clock.at_ms)
        });
        let is_own_as_good = |best: &Reading| is_possible(&own) && best.agrees_with(own, self.tolerance_ms);
        best.filter(|best| !is_own_as_good(best))
            .map_or(self.own_ms, |best| best.at_ms)
    }

    /// The judgement of this node's clock.
    pub(crate) fn standing(&self) -> Standing {
        if self.confirm(self.own_ms) {
            return Standing::Confirmed;
        }
        let own = Reading::exact(self.own_ms, Standing::Undecided);
        let knows_better = |peer: &Reading| {
            peer.standing == Standing::Confirmed
                && !peer.agrees_with(own, self.limit_ms)
                && !self.contradict(*peer, self.limit_ms)
        };
        if self.contradict(own, self.limit_ms) || self.peers.iter().any(knows_better) {
            Standing::Wrong
        } else {
            Standing::Undecided
        }
    }

    /// Whether no majority agrees on a time, and the clock of a further voter could change that.
    pub(crate) fn is_tie(&self) -> bool {
        self.peers.len() + 1 < self.voters && !self.confirm(self.agreed_ms(0))
    }

    /// Whether the clocks of a majority agree with a time.
    pub(crate) fn confirm(&self, at_ms: u64) -> bool {
        let time = Reading::exact(at_ms, Standing::Undecided);
        self.are_majority(|clock| clock.agrees_with(time, self.limit_ms))
    }

    /// Whether the clocks of a majority are far ahead of a time.
    pub(crate) fn are_ahead_of(&self, at_ms: u64) -> bool {
        let time = Reading::exact(at_ms, Standing::Undecided);
        self.are_majority(|clock| clock.is_ahead_of(time, self.limit_ms))
    }

    fn contradict(&self, time: Reading, limit_ms: u64) -> bool {
        self.are_majority(|clock| clock.is_ahead_of(time, limit_ms))
            || self.are_majority(|clock| time.is_ahead_of(clock, limit_ms))
    }

    fn are_majority(&self, counts: impl Fn(Reading) -> bool) -> bool {
        let own = Reading::exact(self.own_ms, Standing::Undecided);
        let clocks = self.peers.iter().copied().chain([own]);
        2 * clocks.filter(|clock| counts(*clock)).count() > self.voters
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: u64 = 1_800_000_000_000;
    const DAY: u64 = 86_400_000;

    fn readings(voters: usize, own_ms: u64, peers: &[u64]) -> Readings {
        let peer = |at_ms: &u64| Reading {
            at_ms: *at_ms,
            error_ms: 5,
            standing: Standing::Undecided,
        };
        Readings {
            own_ms,
            peers: peers.iter().map(peer).collect(),
            voters,
            limit_ms: 5_000,
            tolerance_ms: 500,
        }
    }

    #[test]
    fn a_minority_of_wrong_clocks_changes_nothing() {
        for wrong in [NOW + DAY, NOW - DAY, NOW + 6_000, 0, u64::MAX] {
            let own_is_wrong = readings(3, wrong, &[NOW, NOW]);
            assert_eq!(own_is_wrong.agreed_ms(0), NOW);
            assert_eq!(own_is_wrong.standing(), Standing::Wrong);
            let peer_is_wrong = readings(3, NOW, &[wrong, NOW - 100]);
            assert_eq!(peer_is_wrong.agreed_ms(0), NOW);
            assert_eq!(peer_is_wrong.standing(), Standing::Confirmed);
            let two_of_five = readings(5, wrong, &[wrong, NOW, NOW, NOW]);
            assert_eq!(two_of_five.agreed_ms(0), NOW);
        }
        let a_little = readings(3, NOW + 3_000, &[NOW, NOW]);
        assert_eq!(a_little.agreed_ms(0), NOW);
        assert_eq!(a_little.standing(), Standing::Confirmed);
    }

    #[test]
    fn of_three_different_clocks_the_one_in_the_middle_counts_and_is_not_wrong() {
        let middle = readings(3, NOW, &[NOW - DAY, NOW + DAY]);
        assert_eq!(middle.standing(), Standing::Undecided);
        assert_eq!(middle.agreed_ms(0), NOW);
        assert_eq!(readings(3, NOW - DAY, &[NOW, NOW + DAY]).agreed_ms(0), NOW);
    }

    #[test]
    fn without_a_majority_the_earliest_clock_counts_that_is_not_behind_the_log() {
        for voters in [2, 3] {
            for wrong in [NOW + DAY, NOW - DAY] {
                for (own, peer) in [(NOW, wrong), (wrong, NOW)] {
                    let clocks = readings(voters, own, &[peer]);
                    assert_eq!(clocks.agreed_ms(NOW - 60_000), NOW);
                    assert_eq!(clocks.standing(), Standing::Undecided, "both stay ready");
                    assert_eq!(clocks.is_tie(), voters == 3);
                    assert!(!clocks.confirm(NOW) && !clocks.are_ahead_of(NOW));
                }
            }
        }
    }

    #[test]
    fn a_peer_that_remembers_a_majority_decides_between_two_clocks() {
        let mut clocks = readings(3, NOW - DAY, &[NOW]);
        clocks.peers[0].standing = Standing::Confirmed;
        assert_eq!(clocks.agreed_ms(0), NOW);
        assert_eq!(clocks.standing(), Standing::Wrong);
    }

    /// Seed 781410: a clock jumped an hour ahead, and the third node was down. The peer's clock was seconds behind
    /// the third one's last reading, so the peer judged it wrong, and the leader stamped its own time.
    #[test]
    fn a_peer_that_judges_its_clock_wrong_does_not_confirm_the_own_clock() {
        let mut clocks = readings(3, NOW + DAY, &[NOW - 4_700]);
        clocks.peers[0].standing = Standing::Wrong;
        assert_eq!(clocks.agreed_ms(NOW + 3_000), NOW - 4_700);
    }

    #[test]
    fn a_single_voter_goes_by_its_own_clock() {
        let alone = readings(1, NOW, &[]);
        assert_eq!(alone.agreed_ms(NOW + DAY), NOW);
        assert_eq!(alone.standing(), Standing::Confirmed);
    }
}
