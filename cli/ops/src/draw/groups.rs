//! The groups of a draw file.

use std::collections::HashMap;

use ledger::queue::groups::{roster_root, terms_hash};
use ledger::queue::merkle::{Hash, Merkle};
use ledger::queue::order::LimitedEntry;
use ledger::queue::{GroupStatus, GroupTag};
use sale::queue::published::{DrawFileHead, UNVERIFIED};

use super::Flaw;
use super::file::{DIGITS, parse};

/// The tag of most lines, which is compared instead of parsed.
const NO_GROUP: [u8; DIGITS] = [b'0'; DIGITS];

pub(super) struct Groups {
    /// In ascending order.
    exempt: Vec<GroupTag>,
    /// The number of each group, by which `all` and `members` name it.
    numbers: HashMap<[u8; 16], u32>,
    /// The tag and the number of entries.
    all: Vec<([u8; 16], u32)>,
    /// The roster index and the group of each entry that has one.
    members: Vec<(u32, u32)>,
    /// Roster indexes, in ascending order.
    unverified: Vec<u32>,
}

impl Groups {
    pub(super) fn new(head: &DrawFileHead) -> Result<Self, Flaw> {
        let tag = |text: &String| parse(text.as_bytes()).map(GroupTag);
        let exempt: Option<Vec<_>> = head.exempt.as_ref().and_then(|all| all.iter().map(tag).collect());
        let exempt = exempt.filter(|all| all.is_sorted());
        Ok(Self {
            exempt: exempt.ok_or(Flaw::Field("exempt"))?,
            numbers: HashMap::new(),
            all: Vec::new(),
            members: Vec::new(),
            unverified: Vec::new(),
        })
    }

    /// Reads what follows the pseudonym on the line of the entry `index`. Returns its tag; `None` if the line is
    /// invalid.
    pub(super) fn add(&mut self, index: u32, rest: &[u8]) -> Option<GroupTag> {
        let (digits, rest) = rest.strip_prefix(b" ")?.split_at_checked(DIGITS)?;
        if !rest.is_empty() {
            (rest.strip_prefix(b" ")? == UNVERIFIED.as_bytes()).then(|| self.unverified.push(index))?;
        }
        if digits == NO_GROUP {
            return Some(GroupTag::NONE);
        }
        let tag = parse(digits)?.to_be_bytes();
        let group = *self.numbers.entry(tag).or_insert_with(|| {
            self.all.push((tag, 0));
            self.all.len() as u32 - 1
        });
        self.all[group as usize].1 += 1;
        self.members.push((index, group));
        Some(GroupTag(u128::from_be_bytes(tag)))
    }

    pub(super) fn root(&self, tree: &Merkle) -> Hash {
        roster_root(&tree.root(), &terms_hash(&self.exempt, &self.unverified))
    }

    /// The entries of the groups that have more than they keep. `roster` has all pseudonyms.
    pub(super) fn limited(&self, roster: &[u128]) -> impl Iterator<Item = LimitedEntry> {
        self.members.iter().filter_map(|&(index, group)| {
            let (tag, entries) = self.all[group as usize];
            let tag = GroupTag(u128::from_be_bytes(tag));
            let is_exempt = self.exempt.binary_search(&tag).is_ok();
            let group = GroupStatus::new(tag, entries.into(), is_exempt);
            group.is_limited().then(|| LimitedEntry {
                index: index.into(),
                pseudonym: roster[index as usize],
                group,
                is_unverified: self.unverified.binary_search(&index).is_ok(),
            })
        })
    }
}
