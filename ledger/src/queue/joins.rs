//! Joining a waiting room: with a verified email address, with a single-use access code, or with an unverified email
//! address.

use probes::planted;

use super::claims::{Claim, Entry, Standing, alias};
use super::groups::kept_min;
use super::pseudonyms::GroupTag;
use super::roster::Mailbox;
use super::waiting_room::{WaitingRoom, WaitingRoomState};
use crate::events::{Ballot, EventRules};
use crate::ids::*;
use crate::limits::{JOINS_PER_COMMAND_MAX, LATE_VERIFICATION_MS, UNVERIFIED_JOINS_BELOW, WAITING_ROOM_BUYERS_MAX};
use crate::outcome::Rejection;

/// The reason why one buyer of an accepted join gets no entry. Its number takes the place of the entry's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JoinRefusal {
    /// Another buyer has already used the single-use access code.
    CodeUsed = 0,
    /// Another account of the buyer's mailbox has joined.
    MailboxJoined = 1,
    /// The group of an unverified address takes only verified ones.
    GroupFull = 2,
}

impl JoinRefusal {
    /// The number in the outcome of a join. It never changes, and no entry has it.
    pub const fn to_number(self) -> u64 {
        u64::MAX - self as u64
    }

    /// `None` for the number of an entry.
    pub fn from_number(number: u64) -> Option<Self> {
        let all = [Self::CodeUsed, Self::MailboxJoined, Self::GroupFull];
        all.into_iter().find(|it| it.to_number() == number)
    }
}

/// A buyer as the roster sees them.
#[derive(Clone, Copy)]
struct Joiner {
    account: BuyerId,
    mailbox: BuyerId,
    group: GroupTag,
}

impl WaitingRoom {
    /// Adds buyers with verified email addresses to the waiting room, and returns the [numbers](Entry::to_number) of
    /// their entries. A rejection adds no buyer. `mailboxes` has the order of `buyers`, and can be shorter.
    ///
    /// A buyer who already has a verified entry keeps it, even if the waiting room is closed. A buyer who has only
    /// unverified entries gets the earliest one that has not expired.
    pub fn join(
        &mut self,
        rules: &EventRules,
        buyers: &[BuyerId],
        mailboxes: &[Mailbox],
        now: Timestamp,
    ) -> Result<Vec<u64>, Rejection> {
        let joiners = self.joiners(buyers.iter().copied(), mailboxes);
        let is_new = |it: &&Joiner| match self.roster.index_of(it.mailbox) {
            Some(first) => self.claims.chosen(first).is_none() && self.best(first, now).is_none(),
            None => true,
        };
        let new = joiners.iter().filter(is_new).count();
        let max = probes::limit(WAITING_ROOM_BUYERS_MAX, 6);
        self.check_joins(rules, buyers.len(), new, max, now)?;
        let join = |joiner| {
            let earlier = self.earlier_answer(joiner);
            earlier.unwrap_or_else(|| self.join_one(joiner, now).to_number())
        };
        Ok(joiners.into_iter().map(join).collect())
    }

    /// Adds buyers like [`Self::join`], and binds a single-use code to each. A buyer who has joined before spends no
    /// further code.
    pub fn join_with_codes(
        &mut self,
        rules: &EventRules,
        joins: &[(BuyerId, u64)],
        mailboxes: &[Mailbox],
        now: Timestamp,
    ) -> Result<Vec<u64>, Rejection> {
        if joins.iter().any(|(_, code)| *code == 0) {
            return Err(Rejection::Malformed);
        }
        let joiners = self.joiners(joins.iter().map(|(buyer, _)| *buyer), mailboxes);
        let new = joiners.iter().filter(|it| self.earlier_answer(**it).is_none());
        let max = probes::limit(WAITING_ROOM_BUYERS_MAX, 6);
        self.check_joins(rules, joins.len(), new.count(), max, now)?;
        let join = |(joiner, &(_, code))| match self.earlier_answer(joiner) {
            Some(answer) => answer,
            None if self.codes.is_bound(code) && !planted!(CodeJoinsTwice) => JoinRefusal::CodeUsed.to_number(),
            None => {
                let entry = self.join_one(joiner, now);
                self.codes.bind(entry.index, code);
                entry.to_number()
            }
        };
        Ok(joiners.into_iter().zip(joins).map(join).collect())
    }

    /// Adds buyers with unverified email addresses to the waiting room, and returns the numbers of their entries. A
    /// rejection adds no buyer.
    ///
    /// Until the roster closes for the draw, a mailbox that joins again keeps its entry. Afterwards each new join gets
    /// an additional entry. A repeated request, which has the attempt id of an earlier join, gets that join's entry.
    pub fn join_unverified(
        &mut self,
        rules: &EventRules,
        joins: &[(BuyerId, u32)],
        mailboxes: &[Mailbox],
        now: Timestamp,
    ) -> Result<Vec<u64>, Rejection> {
        if joins.iter().any(|(_, attempt)| *attempt == 0) {
            return Err(Rejection::Malformed);
        }
        let joiners = self.joiners(joins.iter().map(|(buyer, _)| *buyer), mailboxes);
        let joins = joiners.into_iter().zip(joins.iter().map(|(_, it)| *it));
        let is_new = |(it, attempt): &(Joiner, u32)| self.known(it.mailbox, *attempt).is_none();
        let max = if rules.verifies_at_turn() {
            probes::limit(UNVERIFIED_JOINS_BELOW, 5)
        } else {
            0
        };
        let new = joins.clone().filter(is_new).count();
        self.check_joins(rules, joins.len(), new, max, now)?;
        let join = |(joiner, attempt): (Joiner, u32)| {
            let index = match self.known(joiner.mailbox, attempt) {
                Some(index) => index,
                None if self.is_full(joiner.group) => return JoinRefusal::GroupFull.to_number(),
                None => self.add_unverified(joiner, attempt),
            };
            self.entry(index, None).to_number()
        };
        Ok(joins.map(join).collect())
    }

    /// The verified roster entry of a buyer; `None` if they have not joined, or not verified their address.
    pub fn entry_of(&self, buyer: BuyerId) -> Option<Entry> {
        let chosen = self.claims.chosen(self.roster.index_of_account(buyer)?)?;
        Some(self.entry(chosen.index, chosen.late))
    }

    fn joiners(&self, buyers: impl Iterator<Item = BuyerId>, mailboxes: &[Mailbox]) -> Vec<Joiner> {
        let mut mailboxes = mailboxes.iter().filter(|_| self.roster.has_groups);
        let joiner = |account| {
            let Mailbox { id, group } = mailboxes.next().copied().unwrap_or_default();
            Joiner {
                account,
                mailbox: id.unwrap_or(account),
                group,
            }
        };
        buyers.map(joiner).collect()
    }

    /// The answer to a verified join of a mailbox that has a verified entry; `None` if it has none.
    fn earlier_answer(&self, joiner: Joiner) -> Option<u64> {
        let own = self.entry_of(joiner.account).map(Entry::to_number);
        own.or_else(|| {
            self.claims.chosen(self.roster.index_of(joiner.mailbox)?)?;
            Some(JoinRefusal::MailboxJoined.to_number())
        })
    }

    /// Whether a group takes no further unverified entry. Anyone can invent such entries, so they must not make a group
    /// exceed its limit.
    fn is_full(&self, group: GroupTag) -> bool {
        let group = self.group(group);
        self.people_in_draw().is_none() && !group.is_exempt && group.entries >= kept_min()
    }

    fn add(&mut self, id: BuyerId, group: GroupTag) -> u64 {
        self.roster.join(id, group, self.people_in_draw().is_none())
    }

    fn check_joins(
        &self,
        rules: &EventRules,
        all: usize,
        new: usize,
        entries_max: u64,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        if all > JOINS_PER_COMMAND_MAX {
            return Err(Rejection::Malformed);
        }
        if new < all {
            probes::reached(probes::Mark::JoinedAgain);
        }
        if new == 0 {
            return Ok(());
        }
        let is_closed = matches!(self.state(rules), WaitingRoomState::Closed | WaitingRoomState::SoldOut);
        let is_too_late = |ballot: Ballot| now >= ballot.closes_at || self.closed.is_some();
        if is_closed || rules.has_phase_ended(now) || rules.ballot().is_some_and(is_too_late) {
            probes::reached(probes::Mark::WaitingRoomClosed);
            return Err(Rejection::QueueClosed);
        }
        if self.draw.is_some() {
            probes::reached(probes::Mark::JoinedAfterDraw);
        }
        if self.roster.len() + new as u64 > entries_max {
            Err(Rejection::QueueFull)
        } else {
            Ok(())
        }
    }

    /// Adds or verifies the entry of a mailbox that has no verified one.
    fn join_one(&mut self, joiner: Joiner, now: Timestamp) -> Entry {
        let first = self.add(joiner.mailbox, joiner.group);
        self.roster.set_account(first, joiner.account);
        if let Some(chosen) = self.claims.chosen(first) {
            return self.entry(chosen.index, chosen.late);
        }
        let second = self.claims.further(first).next();
        if let Some(second) = second
            && planted!(TwoPositionsVerified)
        {
            self.claims.set_standing(second, Standing::Verified);
        }
        let index = self.best(first, now);
        let index = index.unwrap_or_else(|| self.add(alias(joiner.mailbox, 0), GroupTag::NONE));
        let late = self.passed_at(index, now).map(|_| {
            probes::reached(probes::Mark::VerifiedLate);
            self.admission.calls.late += 1;
            (self.admission.calls.late - 1) as u32
        });
        if index != first {
            self.claims.set_standing(first, Standing::Moved(index as u32));
        }
        let standing = late.map_or(Standing::Verified, Standing::Late);
        self.claims.set_standing(index, standing);
        self.entry(index, late)
    }

    /// The roster index of the entry that a buyer would get by verifying their email address now: the earliest of the
    /// address's entries that has not expired. An entry expires some time after admission has skipped it. `first` is
    /// the index of the address's first entry.
    fn best(&self, first: u64, now: Timestamp) -> Option<u64> {
        let lapse_ms = probes::limit(LATE_VERIFICATION_MS, 10_000);
        let is_open = |index: &u64| {
            let passed_at = self.passed_at(*index, now);
            passed_at.is_none_or(|at| now.since_ms(at) < lapse_ms)
        };
        // A reset of the clock can open the roster again. An address must not have several entries in the draw then.
        let people = self.people_in_draw().unwrap_or_default();
        let further = self.claims.further(first);
        let further = further.take_while(|index| *index >= people && is_open(index));
        Some(first).filter(is_open).or_else(|| further.last())
    }

    fn passed_at(&self, index: u64, now: Timestamp) -> Option<Timestamp> {
        self.reached(self.position(index)?, now)
    }

    /// Finds the roster entry to reuse when a buyer with an unverified email address joins the waiting room again.
    /// Returns `None` if the buyer needs a new entry.
    fn known(&self, buyer: BuyerId, attempt: u32) -> Option<u64> {
        let first = self.roster.index_of(buyer)?;
        if self.people_in_draw().is_none() || self.claims.get(first).attempt == attempt {
            Some(first)
        } else {
            self.roster.index_of(alias(buyer, attempt))
        }
    }

    fn add_unverified(&mut self, joiner: Joiner, attempt: u32) -> u64 {
        let first = self.roster.index_of(joiner.mailbox);
        let index = match first {
            None => self.add(joiner.mailbox, joiner.group),
            Some(_) => self.add(alias(joiner.mailbox, attempt), GroupTag::NONE),
        };
        let mut older = 0;
        if let Some(first) = first
            && let Standing::Unverified(newest) = self.claims.get(first).standing
        {
            older = newest;
            self.claims.set_standing(first, Standing::Unverified(index as u32));
        }
        let standing = Standing::Unverified(older);
        self.claims.set(index, Claim { attempt, standing });
        index
    }
}
