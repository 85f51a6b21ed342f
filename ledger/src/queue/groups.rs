//! Groups of a roster: the entries whose email addresses have the same private domain (ADR 0156).
//!
//! Addresses at one's own domain cost nothing, so a group keeps only [`kept_max`] of its entries in the ordinary order
//! of the draw (`order.rs`). The API server decides which domains form groups, and the ledger knows a group only by its
//! tag.
//!
//! Invariant: a group's size counts the entries that take part in the draw. Neither it nor the exemptions change while
//! the roster is closed.

use std::cmp::Reverse;

use sha2::{Digest as _, Sha256};

use super::merkle::Hash;
use super::pseudonyms::GroupTag;
use crate::ids::PackedId;
use crate::limits::{DOMAIN_BYTES_MAX, EXEMPTIONS_MAX, GROUP_KEPT_MIN};
use crate::outcome::Rejection;
use crate::slot_index::SlotIndex;
use crate::table::hash_of;

/// The number of entries that a group of `entries` may keep in the ordinary order: the square root, rounded up, and at
/// least six.
pub fn kept_max(entries: u64) -> u64 {
    let root = entries.isqrt();
    (root + u64::from(root * root < entries)).max(kept_min())
}

pub(super) fn kept_min() -> u64 {
    probes::limit(GROUP_KEPT_MIN, 2)
}

/// A group that keeps all of its entries, by the organizer's decision.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Exemption {
    pub group: GroupTag,
    /// The domain that the organizer has entered. It is shown only to them.
    pub domain: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GroupStatus {
    pub tag: GroupTag,
    /// Entries that take part in the draw.
    pub entries: u64,
    /// Entries that stay in the ordinary order.
    pub kept: u64,
    pub is_exempt: bool,
}

impl GroupStatus {
    pub fn new(tag: GroupTag, entries: u64, is_exempt: bool) -> Self {
        let kept = if is_exempt {
            entries
        } else {
            entries.min(kept_max(entries))
        };
        Self {
            tag,
            entries,
            kept,
            is_exempt,
        }
    }

    /// Whether the draw moves some of the entries to the end.
    pub fn is_limited(self) -> bool {
        self.kept < self.entries
    }
}

/// The hash of a draw's inputs beside the Merkle tree. `exempt` is in ascending order, and so are the roster indexes
/// `unverified`.
pub fn terms_hash(exempt: &[GroupTag], unverified: &[u32]) -> Hash {
    let mut hash = Sha256::new().chain_update((exempt.len() as u64).to_be_bytes());
    for tag in exempt {
        hash.update(tag.0.to_be_bytes());
    }
    for index in unverified {
        hash.update(u64::from(*index).to_be_bytes());
    }
    hash.finalize().into()
}

/// The published fingerprint of a roster with groups, from the root of its Merkle tree and its [`terms_hash`].
pub fn roster_root(tree: &Hash, terms: &Hash) -> Hash {
    let hash = Sha256::new().chain_update(b"usher roster 3");
    let hash = hash.chain_update(tree).chain_update(terms);
    hash.finalize().into()
}

#[derive(Clone, Copy, Debug)]
struct Group {
    tag: PackedId,
    entries: u32,
}

/// A roster entry with a group. Most entries have none, and take no memory here.
#[derive(Clone, Copy, Debug)]
struct Member {
    index: u32,
    /// Index in [`Groups::all`].
    group: u32,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    all: Vec<Group>,
    by_tag: SlotIndex,
    /// Sorted by roster index.
    members: Vec<Member>,
    /// Sorted by tag.
    pub(super) exemptions: Vec<Exemption>,
    /// The roster indexes of the entries of limited groups that were unverified when the roster was closed, in
    /// ascending order.
    pub(super) unverified: Vec<u32>,
}

impl Groups {
    /// Records the group of the roster's newest entry. `is_counted` is `false` for an entry that comes too late for the
    /// draw.
    pub(super) fn add(&mut self, index: u32, tag: GroupTag, is_counted: bool) {
        if tag == GroupTag::NONE {
            return;
        }
        let group = self.find(tag).unwrap_or_else(|| {
            let group = self.all.len() as u32;
            self.all.push(Group {
                tag: PackedId::of(tag.0),
                entries: 0,
            });
            self.by_tag.insert(hash_of(&tag), group);
            group
        });
        self.all[group as usize].entries += u32::from(is_counted);
        self.members.push(Member { index, group });
    }

    /// Counts all entries again, when a closed roster is reopened.
    pub(super) fn reopen(&mut self) {
        self.unverified.clear();
        self.all.iter_mut().for_each(|group| group.entries = 0);
        for member in &self.members {
            self.all[member.group as usize].entries += 1;
        }
    }

    pub(super) fn tag_of(&self, index: u64) -> GroupTag {
        let mut later = self.members_from(index);
        let own = later.next().filter(|(found, _)| u64::from(*found) == index);
        own.map_or(GroupTag::NONE, |(_, tag)| tag)
    }

    /// The roster indexes from `first` on that have a group, in ascending order, with their tags.
    pub(super) fn members_from(&self, first: u64) -> impl Iterator<Item = (u32, GroupTag)> {
        let members = &self.members;
        let earlier = members.partition_point(|it| u64::from(it.index) < first);
        let tagged = |it: &Member| (it.index, GroupTag(self.all[it.group as usize].tag.id()));
        members[earlier..].iter().map(tagged)
    }

    /// The roster indexes below `people` that belong to a limited group, in ascending order.
    pub(super) fn limited(&self, people: u64) -> impl Iterator<Item = (u32, GroupStatus)> {
        let drawn = self.members.iter();
        let drawn = drawn.take_while(move |it| u64::from(it.index) < people);
        let groups = drawn.map(|it| (it.index, self.all[it.group as usize]));
        let large = groups.filter(|(_, group)| u64::from(group.entries) > kept_min());
        let statuses = large.map(|(index, group)| (index, self.status_of(group)));
        statuses.filter(|(_, status)| status.is_limited())
    }

    pub(super) fn status(&self, tag: GroupTag) -> GroupStatus {
        let entries = self.find(tag).map_or(0, |at| self.all[at as usize].entries);
        GroupStatus::new(tag, entries.into(), self.exemption(tag).is_ok())
    }

    pub(super) fn largest(&self, count: usize) -> Vec<GroupStatus> {
        let rank = |group: &Group| (Reverse(group.entries), group.tag);
        let mut largest: Vec<Group> = Vec::new();
        for group in self.all.iter().filter(|group| group.entries > 0) {
            let at = largest.partition_point(|other| rank(other) < rank(group));
            if at < count {
                largest.insert(at, *group);
                largest.truncate(count);
            }
        }
        largest.into_iter().map(|it| self.status_of(it)).collect()
    }

    /// Adds or removes an exemption. Repeating it has no effect.
    pub(super) fn exempt(&mut self, exemption: &Exemption, is_exempt: bool) -> Result<(), Rejection> {
        if exemption.group == GroupTag::NONE || exemption.domain.len() > DOMAIN_BYTES_MAX {
            return Err(Rejection::Malformed);
        }
        match (self.exemption(exemption.group), is_exempt) {
            (Err(_), true) if self.exemptions.len() >= probes::limit(EXEMPTIONS_MAX, 2) => {
                return Err(Rejection::ExemptionsFull);
            }
            (Err(at), true) => self.exemptions.insert(at, exemption.clone()),
            (Ok(at), false) => drop(self.exemptions.remove(at)),
            (Ok(_), true) | (Err(_), false) => {}
        }
        Ok(())
    }

    /// The [`terms_hash`] of the present exemptions and these unverified entries.
    pub(super) fn terms_hash(&self, unverified: &[u32]) -> Hash {
        let exempt = Vec::from_iter(self.exemptions.iter().map(|it| it.group));
        terms_hash(&exempt, unverified)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.all.capacity() * size_of::<Group>()
            + self.by_tag.heap_bytes()
            + self.members.capacity() * size_of::<Member>()
            + self.unverified.capacity() * size_of::<u32>()
    }

    fn status_of(&self, group: Group) -> GroupStatus {
        let tag = GroupTag(group.tag.id());
        GroupStatus::new(tag, group.entries.into(), self.exemption(tag).is_ok())
    }

    fn exemption(&self, tag: GroupTag) -> Result<usize, usize> {
        self.exemptions.binary_search_by_key(&tag, |it| it.group)
    }

    fn find(&self, tag: GroupTag) -> Option<u32> {
        let is_match = |at: u32| self.all[at as usize].tag.id() == tag.0;
        self.by_tag.find(hash_of(&tag), is_match)
    }
}
