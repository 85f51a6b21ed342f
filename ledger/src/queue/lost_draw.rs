//! Recovery of a waiting room's draw that a restore or repair (a rollback) may have lost (P6, ADR 0030).
//!
//! If the roster was scheduled to close during the lost period, people may already know their queue positions. A ballot
//! (ticket lottery) then waits until its organizer repeats the published draw or orders a new draw. Any other waiting
//! room is drawn again at once, because its sale is running.
//!
//! If the scheduled closing is still in the future, the waiting room continues. It only records that a draw may have
//! been lost, because the lost log entries may have changed the schedule.
//!
//! Invariant: the organizer cannot choose the result of a repeated draw. A draw takes its random value from one round
//! of a public randomness beacon. A value that is already public is accepted only under two conditions. The draw must
//! use the roster that has survived the rollback. Also, the value must come from the round that the end of the
//! registration determines.

use super::merkle::Hash;
use super::waiting_room::WaitingRoom;
use crate::events::EventRules;
use crate::ids::Timestamp;
use crate::outcome::Rejection;

/// The state of the organizer's decision about a ballot whose draw result may have been lost in a rollback.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LostDraw {
    /// A rollback may have lost the result of the ballot's draw. The organizer has not yet decided whether to repeat
    /// the published draw or to make a new one.
    Undecided {
        /// The end of the registration at the time of the rollback.
        closes_at: Timestamp,
        /// Number of people who are still registered for the ballot after the restore or repair, which may have lost
        /// the latest registrations.
        people: u64,
    },
    /// The organizer has entered the data of the draw that was published before the rollback. Buyers keep the queue
    /// positions from that draw.
    Repeated,
    /// The draw is made again, with a random value that the public randomness beacon publishes after the rollback. The
    /// queue positions from the lost draw are no longer valid.
    Redrawn,
    /// A lost draw is possible but unlikely: at the time of the restore or repair, the roster's scheduled closing was
    /// still in the future. A draw has taken place only if the lost log entries had moved the closing to an earlier
    /// time.
    Possible,
}

/// The inputs of a draw, as they were published before a rollback.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PublishedDraw {
    /// Root of the closed roster's Merkle tree.
    pub root: Hash,
    /// The number of the round in which the public randomness beacon published the random value for the draw.
    pub round: u64,
}

impl WaitingRoom {
    /// If a restore or repair may have lost this waiting room's draw of queue positions, returns how that loss is being
    /// handled. Otherwise returns `None`.
    pub fn lost_draw(&self) -> Option<LostDraw> {
        self.lost_draw
    }

    /// Whether a ballot's draw may have been lost in a restore or repair, and the organizer still has to choose between
    /// repeating that draw and making a new one. It is `false` once the ballot's sale phase has ended.
    pub fn awaits_decision(&self, rules: &EventRules, now: Timestamp) -> bool {
        self.is_undecided() && !rules.has_phase_ended(now)
    }

    pub(super) fn is_undecided(&self) -> bool {
        matches!(self.lost_draw, Some(LostDraw::Undecided { .. }))
    }

    /// Marks the waiting room after a restore or repair, because its draw may have taken place in the lost log entries.
    /// At its next update, a marked waiting room checks whether the draw was already due. This function cannot check
    /// that, because it does not know the present time.
    ///
    /// The waiting room is not marked if its roster is already closed, because repeating the draw then gives the same
    /// positions.
    pub(crate) fn doubt_closing(&mut self) {
        self.is_closing_in_doubt = self.people_in_draw().is_none();
    }

    /// Decides after a restore or repair whether the draw was lost, if [`Self::doubt_closing`] has requested this
    /// check. The draw counts as lost if the roster was scheduled to close by `now`. That also applies to a paused
    /// sale, because the lost log entries may have ended the pause.
    pub(super) fn check_closing(&mut self, rules: &EventRules, now: Timestamp) {
        let was_in_doubt = std::mem::take(&mut self.is_closing_in_doubt);
        if !was_in_doubt || self.is_undecided() || self.people_in_draw().is_some() {
            return;
        }
        match rules.ballot() {
            Some(ballot) if ballot.closes_at <= now => {
                self.lost_draw = Some(LostDraw::Undecided {
                    closes_at: ballot.closes_at,
                    people: self.joined(),
                });
            }
            None if rules.opens_at.max(rules.phases_until()) <= now => {
                self.lost_draw = Some(LostDraw::Redrawn);
            }
            _ if self.rollbacks.last().is_some_and(|it| it.entries > 0) => {
                self.lost_draw.get_or_insert(LostDraw::Possible);
            }
            _ => {}
        }
    }

    /// Applies the organizer's decision about a ballot whose draw was lost in a restore or repair. If `published` is
    /// given, that earlier draw is repeated. Otherwise a new draw is made. Repeating a decision has no effect.
    pub(crate) fn decide_lost_draw(
        &mut self,
        rules: &EventRules,
        published: Option<PublishedDraw>,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let found = rules.ballot().zip(self.lost_draw);
        let (ballot, lost) = found.ok_or(Rejection::DrawNotLost)?;
        match (lost, published) {
            // The next step closes the roster, as for any other draw.
            (LostDraw::Undecided { .. } | LostDraw::Redrawn, None) => {
                self.lost_draw = Some(LostDraw::Redrawn);
            }
            (LostDraw::Undecided { closes_at, people }, Some(published)) => {
                // A draw with an operator's secret has no round.
                let (beacon, _) = rules.public_draw().ok_or(Rejection::DrawRoundDiffers)?;
                let (closed, unverified) = self.roster_at(beacon, closes_at);
                let is_unchanged = (ballot.closes_at, closed.people) == (closes_at, people);
                if !is_unchanged || closed.root != published.root {
                    return Err(Rejection::DrawRosterDiffers);
                }
                if closed.round != published.round {
                    return Err(Rejection::DrawRoundDiffers);
                }
                self.lost_draw = Some(LostDraw::Repeated);
                self.set_closed(closed, unverified, now);
            }
            (LostDraw::Repeated, Some(PublishedDraw { root, round }))
                if self.closed.map(|it| (it.root, it.round)) == Some((root, round)) => {}
            _ => return Err(Rejection::DrawNotLost),
        }
        Ok(())
    }
}
