//! Keys of the read model's database. Numbers are big-endian, so that keys sort like numbers. A prefix is
//! never reused. A change of the format of any key or value raises [`FORMAT`]; databases of other formats are
//! rebuilt.
//!
//! | key | value |
//! |---|---|
//! | 0 | format, cluster, node |
//! | 4, buyer, order | event, time, reason of closing |
//! | 6, buyer, ticket | the ticket |
//! | 8, group | number of the last fact that is in the buyers' lists |
//! | 9, group | the same number, and the ranges of facts that the histories lack |
//! | 10, order or ticket, shard, number | log index, time, change |
//! | 11, id, action, 0, number | audit record |
//! | 13, shard, event | the mark with which a restored event was added to the lists |
//! | 14, group | the checkpoint of the replica's last difference whose lines were removed |
//!
//! Releases up to cluster version 4 have the same format. They ignore the prefixes from 9 on, and kept the feeds here:
//!
//! | key | value |
//! |---|---|
//! | 1, shard | log index of the last change, numbers of the first and last change |
//! | 2, shard, number of the first change | chunk: changes of some entries |
//! | 3 or 7, ... | unused |
//! | 12, shard | progress of the [import](super::import) |

use ledger::{BuyerId, EventId, OrderId, ShardId, TicketId};

pub const FORMAT: u32 = 2;

/// Key of the owner ([`super::Owner`]).
pub const OWNER: [u8; 1] = [0];

/// Prefix of all buyers' orders.
pub const ORDERS: u8 = 4;
/// Prefix of all buyers' tickets.
pub const TICKETS: u8 = 6;
/// Prefix of the changes in all histories.
pub const CHANGES: u8 = 10;
/// Prefix of the audit records in all histories.
pub const AUDIT_RECORDS: u8 = 11;
/// Prefix of the marks of all restored events.
pub const RESTORED: u8 = 13;

fn key<const N: usize>(prefix: u8, parts: [&[u8]; N]) -> Vec<u8> {
    let mut key = Vec::with_capacity(1 + parts.iter().map(|part| part.len()).sum::<usize>());
    key.push(prefix);
    parts.iter().for_each(|part| key.extend_from_slice(part));
    key
}

/// Prefixes that are removed after the import, in this order: no range may outlast its chunks.
pub const OLD_PREFIXES: [u8; 5] = [1, 2, 3, 7, 12];

pub fn old_range(shard: ShardId) -> Vec<u8> {
    key(1, [&shard.0.to_be_bytes()])
}

pub fn old_chunk(shard: ShardId, first: u64) -> Vec<u8> {
    key(2, [&shard.0.to_be_bytes(), &first.to_be_bytes()])
}

pub fn imported(shard: ShardId) -> Vec<u8> {
    key(12, [&shard.0.to_be_bytes()])
}

pub fn listed(group: ShardId) -> Vec<u8> {
    key(8, [&group.0.to_be_bytes()])
}

pub fn indexed(group: ShardId) -> Vec<u8> {
    key(9, [&group.0.to_be_bytes()])
}

pub fn restored(shard: ShardId, event: EventId) -> Vec<u8> {
    key(RESTORED, [&shard.0.to_be_bytes(), &event.0.to_be_bytes()])
}

pub fn differed(group: ShardId) -> Vec<u8> {
    key(14, [&group.0.to_be_bytes()])
}

/// Prefix of the changes of an order or ticket in one shard.
pub fn changes_of(subject: u128, shard: ShardId) -> Vec<u8> {
    key(CHANGES, [&subject.to_be_bytes(), &shard.0.to_be_bytes()])
}

pub fn change_of(subject: u128, shard: ShardId, number: u64) -> Vec<u8> {
    [&changes_of(subject, shard)[..], &number.to_be_bytes()].concat()
}

/// The shard in a key of [`change_of`].
pub fn shard_of_change(key: &[u8]) -> Option<ShardId> {
    let (before_number, _) = key.split_last_chunk::<8>()?;
    Some(ShardId(u16::from_be_bytes(*before_number.last_chunk()?)))
}

/// Prefix of the audit records about an id: of all, or of those with one action.
pub fn audit_records(id: u128, action: Option<&str>) -> Vec<u8> {
    match action {
        Some(action) => key(AUDIT_RECORDS, [&id.to_be_bytes(), action.as_bytes(), &[0]]),
        None => key(AUDIT_RECORDS, [&id.to_be_bytes()]),
    }
}

pub fn audit_record(id: u128, action: &str, number: u64) -> Vec<u8> {
    [&audit_records(id, Some(action))[..], &number.to_be_bytes()].concat()
}

/// Prefix of a buyer's orders.
pub fn orders_of(buyer: BuyerId) -> Vec<u8> {
    key(ORDERS, [&buyer.0.to_be_bytes()])
}

pub fn order_of(buyer: BuyerId, order: OrderId) -> Vec<u8> {
    key(ORDERS, [&buyer.0.to_be_bytes(), &order.0.to_be_bytes()])
}

/// Prefix of a buyer's tickets.
pub fn tickets_of(buyer: BuyerId) -> Vec<u8> {
    key(TICKETS, [&buyer.0.to_be_bytes()])
}

pub fn ticket_of(buyer: BuyerId, ticket: TicketId) -> Vec<u8> {
    key(TICKETS, [&buyer.0.to_be_bytes(), &ticket.0.to_be_bytes()])
}

/// The 64-bit number at the end of a key.
pub fn last_u64(key: &[u8]) -> Option<u64> {
    key.last_chunk().copied().map(u64::from_be_bytes)
}

/// The 128-bit id at the end of a key.
pub fn last_u128(key: &[u8]) -> Option<u128> {
    key.last_chunk().copied().map(u128::from_be_bytes)
}
