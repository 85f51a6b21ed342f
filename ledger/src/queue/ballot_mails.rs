//! Tracking of the emails that announce the result of a ballot (a ticket lottery).
//!
//! The winners' emails are sent before the losers' emails. If the organizer admits more people afterwards, a person who
//! had lost and now wins gets a second email.

use std::ops::Range;

use super::WaitingRoom;
use crate::events::EventRules;
use crate::ids::Timestamp;
use crate::limits::JOINS_PER_COMMAND_MAX;
use crate::outcome::Rejection;

/// Records which queue positions have been emailed the result of a ticket lottery (ballot). An undeliverable email
/// counts as sent.
///
/// The positions are stored as ranges: each list has the starts and ends of its ranges in ascending order. Emails are
/// sent in the order of the positions, so there are few ranges.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct BallotMails {
    pub won: Vec<u32>,
    pub lost: Vec<u32>,
}

impl WaitingRoom {
    /// The ranges of queue positions that still have to get the email with a ballot's result, in ascending order.
    /// `has_won` selects the winners or the losers. The result is empty once the ballot's sale phase has ended.
    pub fn ballot_mails_due(
        &self,
        rules: &EventRules,
        has_won: bool,
        now: Timestamp,
    ) -> impl Iterator<Item = Range<u32>> + use<'_> {
        let draw = self.draw.as_ref().filter(|_| !rules.has_phase_ended(now));
        let (people, winners) = draw.zip(rules.ballot()).map_or((0, 0), |(draw, ballot)| {
            let people = draw.people as u32;
            (people, ballot.winners.min(people))
        });
        let (bounds, all) = if has_won {
            (&self.ballot_mails.won, 0..winners)
        } else {
            (&self.ballot_mails.lost, winners..people)
        };
        let starts = std::iter::once(&0).chain(bounds.iter().skip(1).step_by(2));
        let ends = bounds.iter().step_by(2).chain(&[u32::MAX]);
        let gaps = starts.zip(ends);
        gaps.map(move |(start, end)| all.start.max(*start)..all.end.min(*end))
            .filter(|gap| !gap.is_empty())
    }

    /// Records the positions whose emails were sent or cannot be delivered. Repeating it has no effect.
    pub(crate) fn finish_ballot_mails(&mut self, won: &[u32], lost: &[u32]) -> Result<(), Rejection> {
        let people = self.draw.as_ref().ok_or(Rejection::RosterOpen)?.people;
        let mut positions = won.iter().chain(lost);
        if won.len() + lost.len() > JOINS_PER_COMMAND_MAX || positions.any(|position| u64::from(*position) >= people) {
            return Err(Rejection::Malformed);
        }
        let mails = &mut self.ballot_mails;
        won.iter().for_each(|it| insert(&mut mails.won, *it));
        lost.iter().for_each(|it| insert(&mut mails.lost, *it));
        Ok(())
    }
}

fn insert(bounds: &mut Vec<u32>, position: u32) {
    if bounds.partition_point(|bound| *bound <= position) % 2 == 1 {
        return;
    }
    for bound in [position, position + 1] {
        match bounds.binary_search(&bound) {
            Ok(at) => drop(bounds.remove(at)),
            Err(at) => bounds.insert(at, bound),
        }
    }
}
