//! The groups of a waiting room as others read and change them, and their part in the closing and the draw.

use std::ops::Range;

use super::groups::{Exemption, GroupStatus};
use super::merkle::Hash;
use super::order::{LimitedEntry, QueueOrder};
use super::pseudonyms::GroupTag;
use super::waiting_room::WaitingRoom;
use crate::events::EventRules;
use crate::ids::{BuyerId, Timestamp};
use crate::outcome::Rejection;

/// A roster entry's part in the rules about mailboxes and groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct EntryDetails {
    pub index: u32,
    pub group: GroupTag,
    /// The account that has verified the entry, if its address has a +tag.
    pub account: Option<BuyerId>,
    /// Whether the entry belongs to a limited group, and was unverified when the roster was closed.
    pub was_unverified: bool,
}

impl WaitingRoom {
    pub fn group(&self, tag: GroupTag) -> GroupStatus {
        self.roster.groups.status(tag)
    }

    /// At most `count` groups, the largest first. The call scans all groups.
    pub fn largest_groups(&self, count: usize) -> Vec<GroupStatus> {
        self.roster.groups.largest(count)
    }

    /// The accounts of at most `max` verified entries of a group. The call scans all entries that have a group.
    pub fn group_accounts(&self, tag: GroupTag, max: usize) -> Vec<BuyerId> {
        let members = self.roster.groups.members_from(0);
        let indexes = members.filter_map(|(index, own)| (own == tag).then_some(u64::from(index)));
        let verified = indexes.filter(|index| self.claims.chosen(*index).is_some());
        let accounts = verified.filter_map(|index| self.account(index));
        accounts.take(max).collect()
    }

    /// Sorted by tag.
    pub fn exemptions(&self) -> &[Exemption] {
        &self.roster.groups.exemptions
    }

    /// The account behind the first entry of a mailbox; `None` if the roster is shorter.
    pub fn account(&self, index: u64) -> Option<BuyerId> {
        let mailbox = self.roster.people().get(index as usize)?;
        Some(self.roster.tagged_account(index).unwrap_or(*mailbox))
    }

    /// The entries among `indexes` that have a group or an account with a +tag, in ascending order.
    pub fn details_in(&self, indexes: Range<u64>) -> Vec<EntryDetails> {
        let groups = &self.roster.groups;
        let mut members = groups.members_from(indexes.start).peekable();
        let details = indexes.filter_map(|index| {
            let (account, index) = (self.roster.tagged_account(index), index as u32);
            let group = members.next_if(|(next, _)| *next == index);
            (group.is_some() || account.is_some()).then(|| EntryDetails {
                index,
                group: group.map_or(GroupTag::NONE, |(_, tag)| tag),
                account,
                was_unverified: groups.unverified.binary_search(&index).is_ok(),
            })
        });
        details.collect()
    }

    pub fn group_of(&self, index: u64) -> GroupTag {
        self.roster.groups.tag_of(index)
    }

    /// The hash of the closed roster's exemptions and unverified entries; `None` if the waiting room has no groups.
    pub fn terms_hash(&self) -> Option<Hash> {
        let groups = &self.roster.groups;
        (self.roster.has_groups).then(|| groups.terms_hash(&groups.unverified))
    }

    /// Adds or removes an exemption.
    ///
    /// The exemptions are an input of the seed. They are therefore fixed as soon as the draw's round is: at the
    /// closing, at the end of a ballot's registration, and while a lost draw can be repeated.
    pub(crate) fn exempt(
        &mut self,
        rules: &EventRules,
        exemption: &Exemption,
        is_exempt: bool,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        if !self.roster.has_groups {
            return Err(Rejection::QueueNone);
        }
        let has_ended = rules.ballot().is_some_and(|it| now >= it.closes_at);
        if has_ended || self.people_in_draw().is_some() || self.is_undecided() {
            return Err(Rejection::RosterClosed);
        }
        self.roster.groups.exempt(exemption, is_exempt)
    }

    /// The indexes of the entries of limited groups that are unverified now.
    pub(super) fn unverified_of_groups(&self) -> Vec<u32> {
        let claimed = self.claims.all().len() as u64;
        let limited = self.roster.groups.limited(claimed).map(|(index, _)| index);
        let is_unverified = |index: &u32| self.claims.chosen((*index).into()).is_none();
        limited.filter(is_unverified).collect()
    }

    /// The order that `seed` gives to the first `people` entries.
    pub(super) fn order(&self, seed: &Hash, people: u64) -> QueueOrder {
        let groups = &self.roster.groups;
        let limited = groups.limited(people).map(|(index, group)| LimitedEntry {
            index: index.into(),
            pseudonym: self.roster.pseudonym(index.into()),
            group,
            is_unverified: groups.unverified.binary_search(&index).is_ok(),
        });
        QueueOrder::draw(seed, people, limited)
    }
}
