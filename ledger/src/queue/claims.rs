//! Verification of roster entries whose buyer joined with an unverified email address (P6, ADR 0132).
//!
//! The first entry of an address is stored under the buyer's id. After the roster has closed, each further unverified
//! join adds an entry under an alias id. The answer to that join thus does not reveal an earlier queue position, and
//! the new entry stays usable if an earlier entry expires. When the buyer verifies the address, one of its entries is
//! chosen permanently.
//!
//! Invariant: at most one entry of an address is verified. That entry is the address's first entry, or the first entry
//! points to it.

use super::pseudonyms::pseudonym;
use crate::digest::Digest;
use crate::ids::BuyerId;

/// A buyer's entry in a waiting room, in the form in which a join returns it and a queue token contains it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub index: u64,
    /// Set if the waiting room skipped this buyer because their email address was not verified in time, and the buyer
    /// verified it later. The value is the number of skipped buyers who verified their address before this buyer did.
    pub late: Option<u32>,
    /// Identifies the last restore or repair before this waiting room entry was made
    /// ([`Rollback::mark`](super::Rollback::mark)); 0 if there was none. If the buyer verified their email address only
    /// after admission had skipped them, the time of that verification counts instead.
    pub mark: u16,
}

/// Mask of the bits of an encoded entry that hold its roster index. Shifted left by 32, it selects the bits of `late`.
const INDEX_MASK: u64 = (1 << 24) - 1;

const _: () = assert!(crate::limits::WAITING_ROOM_BUYERS_MAX < INDEX_MASK);

impl Entry {
    /// Encodes this waiting room entry as one 64-bit number, with this layout:
    ///
    /// - Bits 0 to 23 hold `index`.
    /// - Bits 24 to 31 hold the low byte of `mark`.
    /// - Bits 32 to 55 hold `late` plus one, or 0 if `late` is `None`.
    /// - Bits 56 to 63 hold the high byte of `mark`.
    ///
    /// If `mark` is 0, the number is the same as in earlier releases.
    pub fn to_number(self) -> u64 {
        let [high, low] = self.mark.to_be_bytes().map(|byte| u64::from(byte) << 24);
        let late = self.late.map_or(0, |late| u64::from(late) + 1);
        (high | late) << 32 | low | self.index
    }

    pub fn from_number(number: u64) -> Self {
        Self {
            index: number & INDEX_MASK,
            late: (((number >> 32) & INDEX_MASK) as u32).checked_sub(1),
            mark: u16::from_be_bytes([(number >> 56) as u8, (number >> 24) as u8]),
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Standing {
    /// The entry is verified, and is admitted when the cursor reaches it.
    #[default]
    Verified,
    /// The entry's email address was verified after the admission cursor had skipped the entry; see [`Entry::late`].
    Late(u32),
    /// The entry's email address is not verified. The value links the roster entries of one address into a list: the
    /// first entry has the index of the newest entry, and each additional entry has the index of the next older one. 0
    /// ends the list.
    Unverified(u32),
    /// This entry, the first of its email address, had expired when the buyer verified the address. The buyer uses a
    /// later entry instead, and the value is that entry's roster index.
    Moved(u32),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Claim {
    /// The id of the request that joined with an unverified email address and created this entry. It lets the waiting
    /// room recognize a repeated request. 0 if the buyer joined with a verified address.
    pub attempt: u32,
    pub standing: Standing,
}

/// Derives the id under which the roster stores an additional entry of `buyer`, who has joined again with an unverified
/// email address. `attempt` is the id of that join request. The buyer's first entry is stored under the buyer's own id.
pub(super) fn alias(buyer: BuyerId, attempt: u32) -> BuyerId {
    let mut key = [0; 32];
    key[..4].copy_from_slice(&attempt.to_be_bytes());
    BuyerId(pseudonym(&key, buyer))
}

/// The email verification state of each roster entry, by index, up to the last entry that was ever unverified. Later
/// entries are verified.
#[derive(Clone, Debug, Default)]
pub(super) struct Claims {
    all: Vec<Claim>,
    /// Checksum of all verification states in `all`. The state digest hashes this checksum instead of the whole list.
    checksum: u64,
}

impl Claims {
    pub(super) fn all(&self) -> &[Claim] {
        &self.all
    }

    pub(super) fn get(&self, index: u64) -> Claim {
        self.all.get(index as usize).copied().unwrap_or_default()
    }

    pub(super) fn set(&mut self, index: u64, claim: Claim) {
        let at = index as usize;
        if self.all.len() <= at {
            self.all.resize(at + 1, Claim::default());
        }
        self.checksum ^= checksum(index, self.all[at]) ^ checksum(index, claim);
        self.all[at] = claim;
    }

    pub(super) fn set_standing(&mut self, index: u64, standing: Standing) {
        let attempt = self.get(index).attempt;
        self.set(index, Claim { attempt, standing });
    }

    /// Returns the roster entry with this index, or `None` if the entry's email address is not verified. The result's
    /// `mark`, which identifies the last restore or repair before the entry, is 0. The caller has to set it.
    pub(super) fn verified(&self, index: u64) -> Option<Entry> {
        let late = match self.get(index).standing {
            Standing::Verified => None,
            Standing::Late(late) => Some(late),
            Standing::Unverified(_) | Standing::Moved(_) => return None,
        };
        Some(Entry { index, late, mark: 0 })
    }

    /// The verified roster entry of an email address, which can have several entries; `None` if the address is not
    /// verified. `first` is the roster index of the address's first entry.
    pub(super) fn chosen(&self, first: u64) -> Option<Entry> {
        match self.get(first).standing {
            Standing::Moved(to) => self.verified(to.into()),
            _ => self.verified(first),
        }
    }

    /// Lists the roster indexes of a buyer's additional entries in the waiting room, newest first. A buyer gets an
    /// additional entry by joining again with an unverified email address. `first` is the index of the buyer's first
    /// entry.
    pub(super) fn further(&self, first: u64) -> impl Iterator<Item = u64> + '_ {
        let linked = |index| match self.get(index).standing {
            Standing::Unverified(linked) if linked > 0 => Some(u64::from(linked)),
            _ => None,
        };
        std::iter::successors(linked(first), move |&index| {
            linked(index).filter(|older| *older < index)
        })
    }

    /// Adds the email verification states of the roster to the hash of the replica's state. Nothing is added if no
    /// roster entry was ever unverified, so that the hash equals that of earlier releases, which do not have these
    /// states.
    pub(super) fn digest(&self, digest: &mut Digest) {
        if !self.all.is_empty() {
            digest.put_table("claims", self.all.len());
            digest.put_u64(self.checksum);
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.all.capacity() * size_of::<Claim>()
    }
}

/// The contribution of one roster entry's email verification state to the checksum of all such states; 0 for an entry
/// that was verified from the start.
fn checksum(index: u64, claim: Claim) -> u64 {
    if claim == Claim::default() {
        return 0;
    }
    let (kind, number) = match claim.standing {
        Standing::Verified => (0, 0),
        Standing::Late(late) => (1, late),
        Standing::Unverified(linked) => (2, linked),
        Standing::Moved(to) => (3, to),
    };
    let words = [index, claim.attempt.into(), kind, number.into()];
    words.into_iter().fold(1, |sum: u64, word| {
        let mixed = (sum ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed ^ mixed >> 29
    })
}
