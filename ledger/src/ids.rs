//! Identifiers, each with a type of its own.

use std::fmt;
use std::hash::{Hash, Hasher};

/// Milliseconds since the Unix epoch, on the ledger's clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp(pub u64);

impl Timestamp {
    /// This time plus `ms`, saturating.
    pub fn plus_ms(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms))
    }

    /// Milliseconds since `earlier`; 0 if `earlier` is later.
    pub fn since_ms(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

impl From<Timestamp> for u64 {
    fn from(time: Timestamp) -> Self {
        time.0
    }
}

/// The id of an event: a UUID chosen by the caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(pub u128);

/// A person as the operator's identity provider identifies them: the first 16 bytes of SHA-256(issuer,
/// subject). The ledger never stores names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BuyerId(pub u128);

/// The id of an organizer as the issuer of store credit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct IssuerId(pub u128);

/// The id of a card or another means of payment: a keyed hash of the fingerprint that the payment provider reports for
/// it. Buyers who pay with the same card have the same id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Instrument(pub u64);

/// The link or advertisement that has led to an order: a hash of its name. The default is no source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct SourceId(pub u32);

impl SourceId {
    pub const NONE: Self = Self(0);

    /// The id of the source with this name: its FNV-1a hash, and never 0. Orders store the result, so the function must
    /// not change.
    pub fn of(name: &str) -> Self {
        let add = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        Self(name.bytes().fold(0x811c_9dc5, add).max(1))
    }

    /// Returns `self`, or `other` if `self` is `NONE`, which means that no tracking link or campaign is known.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        if self == Self::NONE { other } else { self }
    }
}

/// Hashes the id of an order's source for the state digest that replicas compare. `NONE` adds nothing to the hash, so
/// that replicas of older releases, which do not store sources, compute the same digest.
impl Hash for SourceId {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self(hash) = self;
        if *hash > 0 {
            hash.hash(state);
        }
    }
}

/// A Raft group that runs a ledger. Number 0 is the `system` group with the event catalogue; ledgers are
/// numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ShardId(pub u16);

/// Index of a section in its event's list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SectionNo(pub u16);

/// Index of a seat in its section, row by row from the front.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SeatNo(pub u16);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SectionKey {
    pub event: EventId,
    pub section: SectionNo,
}

/// Number of a hold. Every hold of a shard gets a new one, so that late commands for an older hold can be
/// recognised and refused (fencing).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HoldGeneration(pub u64);

/// An order. A UUID (version 8) that contains the order's home shard, so that an order is found without a
/// look-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OrderId(pub u128);

/// The id of a ticket. It is a UUID (version 8) that encodes the number of the shard that owns the ticket's seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TicketId(pub u128);

/// A leg: the part of an order in one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LegKey {
    pub order: OrderId,
    /// Index of the leg in its order.
    pub leg: u8,
}

/// A 16-byte id as two words, in the same sort order. A struct with a `u128` is aligned to 16 bytes; this
/// type avoids the padding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PackedId([u64; 2]);

impl PackedId {
    pub(crate) fn of(id: u128) -> Self {
        Self([(id >> 64) as u64, id as u64])
    }

    pub(crate) fn id(self) -> u128 {
        let Self([high, low]) = self;
        u128::from(high) << 64 | u128::from(low)
    }
}

/// Layout of our version 8 UUIDs (RFC 9562 §5.8), from the top: 48 bits free, 4 bits version (8),
/// 12 bits shard, 2 bits variant (binary 10), 62 bits free.
fn uuid_v8(shard: ShardId, high48: u64, low62: u64) -> u128 {
    let high = (high48 << 16) | 0x8000 | u64::from(shard.0 & 0x0fff);
    let low = (low62 & (u64::MAX >> 2)) | (1 << 63);
    (u128::from(high) << 64) | u128::from(low)
}

fn shard_of(uuid: u128) -> ShardId {
    ShardId(((uuid >> 64) & 0x0fff) as u16)
}

impl OrderId {
    /// Builds the id of an order whose home is `shard`. The id also contains 110 bits of the caller's value `chosen`,
    /// which distinguish it from other order ids.
    pub fn new(shard: ShardId, chosen: u128) -> Self {
        Self(uuid_v8(shard, (chosen >> 64) as u64 & (u64::MAX >> 16), chosen as u64))
    }

    /// The shard that decides about this order.
    pub fn home(self) -> ShardId {
        shard_of(self.0)
    }
}

impl TicketId {
    /// Creates the id of a ticket whose seat belongs to `shard`. The id contains the shard's number and 110 bits of
    /// `chosen`, which make it unique.
    pub fn new(shard: ShardId, chosen: u128) -> Self {
        Self(uuid_v8(shard, (chosen >> 64) as u64 & (u64::MAX >> 16), chosen as u64))
    }

    /// The shard that owns the ticket's seat.
    pub fn shard(self) -> ShardId {
        shard_of(self.0)
    }
}

impl fmt::Display for OrderId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

impl fmt::Display for ShardId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}
