//! The mailboxes in a waiting room in order of arrival, each of them once (P6).
//!
//! Almost all memory of a waiting room is here. Per entry: 16 bytes for the id, 10 to 15 for the index, about
//! one for proofs. An entry with a group takes 8 more, and each group about 35.

use std::collections::BTreeMap;

use super::groups::Groups;
use super::merkle::{self, Hash, Merkle};
use super::pseudonyms::{GroupTag, pseudonym};
use crate::events::EventPlan;
use crate::ids::BuyerId;
use crate::slot_index::SlotIndex;
use crate::table::{fingerprint_of, hash_of};

/// What a join states about the buyer's email address. Only waiting rooms with groups use it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Mailbox {
    /// The id of the address without its +tag; `None` if that is the buyer's id.
    pub id: Option<BuyerId>,
    pub group: GroupTag,
}

#[derive(Clone, Debug)]
pub(super) struct Roster {
    /// The key that turns buyers' ids into pseudonyms for the roster's Merkle tree. `None` if the draw uses an
    /// operator's secret; the tree then contains the ids.
    pseudonym_key: Option<[u8; 32]>,
    /// Whether the leaves of the tree have group tags.
    pub(super) has_groups: bool,
    /// The ids of the mailboxes in order of arrival. An index in this list is permanent.
    people: Vec<BuyerId>,
    index: SlotIndex,
    merkle: Merkle,
    pub(super) groups: Groups,
    /// The account that has verified an entry, by index, if its address has a +tag. Any other account has the id of its
    /// mailbox.
    accounts: BTreeMap<u32, BuyerId>,
    /// The inverse of `accounts`.
    account_indexes: BTreeMap<BuyerId, u32>,
    /// Checksum of `accounts`, for the state digest; 0 if there are none.
    pub(super) accounts_checksum: u64,
}

impl Roster {
    pub(super) fn new(plan: &EventPlan) -> Self {
        Self {
            pseudonym_key: plan.rules.public_draw().map(|(_, key)| *key),
            has_groups: plan.rules.has_groups(),
            people: Vec::new(),
            index: SlotIndex::default(),
            merkle: Merkle::default(),
            groups: Groups::default(),
            accounts: BTreeMap::new(),
            account_indexes: BTreeMap::new(),
            accounts_checksum: 0,
        }
    }

    pub(super) fn len(&self) -> u64 {
        self.people.len() as u64
    }

    pub(super) fn people(&self) -> &[BuyerId] {
        &self.people
    }

    pub(super) fn index_of(&self, mailbox: BuyerId) -> Option<u64> {
        let is_match = |at: u32| self.people[at as usize] == mailbox;
        self.index.find(hash_of(&mailbox), is_match).map(u64::from)
    }

    /// The index of the first entry of an account's mailbox; `None` if it has not joined, or if another account has
    /// verified it.
    pub(super) fn index_of_account(&self, account: BuyerId) -> Option<u64> {
        let tagged = self.account_indexes.get(&account).copied().map(u64::from);
        let is_own = |index: &u64| self.tagged_account(*index).is_none();
        tagged.or_else(|| self.index_of(account).filter(is_own))
    }

    pub(super) fn tagged_account(&self, index: u64) -> Option<BuyerId> {
        self.accounts.get(&(index as u32)).copied()
    }

    /// Records the account that has verified the entry `index`, which had none.
    pub(super) fn set_account(&mut self, index: u64, account: BuyerId) {
        if self.people.get(index as usize) != Some(&account) {
            self.accounts.insert(index as u32, account);
            self.account_indexes.insert(account, index as u32);
            self.accounts_checksum ^= fingerprint_of(&(index, account));
        }
    }

    /// Adds a mailbox to the roster unless it is already in it, and returns its index. `is_in_draw` is `false` after
    /// the closing.
    pub(super) fn join(&mut self, mailbox: BuyerId, group: GroupTag, is_in_draw: bool) -> u64 {
        if let Some(index) = self.index_of(mailbox) {
            return index;
        }
        let index = self.people.len() as u32;
        self.people.push(mailbox);
        self.index.insert(hash_of(&mailbox), index);
        self.groups.add(index, group, is_in_draw);
        self.merkle.push(self.leaf(index.into(), group));
        index.into()
    }

    pub(super) fn tree_root(&self) -> Hash {
        self.merkle.root()
    }

    pub(super) fn proof(&self, index: u64, count: u64) -> Option<Vec<Hash>> {
        let leaf_at = |at| self.leaf(at, self.groups.tag_of(at));
        self.merkle.proof(index, count, leaf_at)
    }

    /// The name of the entry `index`, which must exist, in the published roster.
    pub(super) fn pseudonym(&self, index: u64) -> u128 {
        let mailbox = self.people[index as usize];
        let key = self.pseudonym_key.as_ref();
        key.map_or(mailbox.0, |key| pseudonym(key, mailbox))
    }

    fn leaf(&self, index: u64, group: GroupTag) -> Hash {
        merkle::leaf(self.pseudonym(index), self.has_groups.then_some(group))
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.people.capacity() * size_of::<BuyerId>()
            + self.index.heap_bytes()
            + self.merkle.heap_bytes()
            + self.groups.heap_bytes()
            + self.accounts.len() * 2 * size_of::<(u32, BuyerId)>()
    }
}
