//! Queries of the read model. Each reads a limited amount of data. An error means that the database is
//! damaged: it is then closed and rebuilt.

use std::ops::Bound::{Excluded, Included};

use ledger::seats::Ticket;
use ledger::{BuyerId, OrderId, ShardId, TicketId};
use services::history::FeedPage;
use services::history::Listing;
use services::history::OrderLine;
use services::history::PageRequest;

use super::codec::{self, FeedRange};
use super::keys;
use super::store::{Store, StoreError};

pub fn orders_of(
    store: &Store,
    buyer: BuyerId,
    page: PageRequest<OrderId>,
    complete: bool,
) -> Result<Listing<OrderLine>, StoreError> {
    let read =
        |key: &[u8], bytes: &[u8]| codec::read_order_line(OrderId(keys::last_u128(key)?), bytes);
    let after = page.after.map(|order| order.0);
    let lines = list(store, &keys::orders_of(buyer), after, page.limit, read)?;
    Ok(Listing { lines, complete })
}

pub fn tickets_of(
    store: &Store,
    buyer: BuyerId,
    page: PageRequest<TicketId>,
    complete: bool,
) -> Result<Listing<Ticket>, StoreError> {
    let read = |key: &[u8], bytes: &[u8]| {
        codec::read_ticket(TicketId(keys::last_u128(key)?), buyer, bytes)
    };
    let after = page.after.map(|ticket| ticket.0);
    let lines = list(store, &keys::tickets_of(buyer), after, page.limit, read)?;
    Ok(Listing { lines, complete })
}

/// At most `limit` values whose keys consist of the prefix and an id, from the id after `after` on.
fn list<T>(
    store: &Store,
    prefix: &[u8],
    after: Option<u128>,
    limit: usize,
    read: impl Fn(&[u8], &[u8]) -> Option<T>,
) -> Result<Vec<T>, StoreError> {
    let key_of = |id: u128| [prefix, &id.to_be_bytes()].concat();
    let first = after.map_or(Included(prefix.to_vec()), |id| Excluded(key_of(id)));
    let mut lines = Vec::new();
    for pair in store
        .db
        .range((first, Included(key_of(u128::MAX))))
        .take(limit)
    {
        let (key, bytes) = pair?;
        lines.push(read(&key, &bytes).ok_or(StoreError::Damaged("a line of a list"))?);
    }
    Ok(lines)
}

/// Changes of a shard from number `from` on. `None` until the shard's part of the model is built.
pub fn feed(
    store: &Store,
    shard: ShardId,
    from: u64,
    limit: usize,
) -> Result<Option<FeedPage>, StoreError> {
    while let Some(range) = store.feed_range(shard)? {
        let page = read_feed(store, shard, range, from, limit);
        // The writer may have removed changes while they were read. Then they are not missing because of damage.
        let is_unchanged = |now: FeedRange| now.first == range.first;
        if page.is_ok() || store.feed_range(shard)?.is_some_and(is_unchanged) {
            return page.map(Some);
        }
    }
    Ok(None)
}

fn read_feed(
    store: &Store,
    shard: ShardId,
    range: FeedRange,
    from: u64,
    limit: usize,
) -> Result<FeedPage, StoreError> {
    let mut next = from.max(range.first);
    let mut lines = Vec::new();
    let prefix = keys::chunks(shard);
    let start = store
        .db
        .range(&prefix[..]..=&keys::chunk(shard, next)[..])
        .next_back()
        .transpose()?
        .map_or_else(|| keys::chunk(shard, next), |(key, _)| key.to_vec());
    let end = keys::chunk(shard, u64::MAX);
    for pair in store.db.range(&start[..]..=&end[..]) {
        if lines.len() >= limit || next > range.last {
            break;
        }
        let (key, bytes) = pair?;
        let first = keys::last_u64(&key).ok_or(StoreError::Damaged("a key of a feed"))?;
        let chunk =
            codec::read_chunk(first, &bytes).ok_or(StoreError::Damaged("changes of a feed"))?;
        for line in chunk {
            if line.number < next || line.number > range.last || lines.len() >= limit {
                continue;
            }
            if line.number > next {
                return Err(StoreError::Damaged("changes are missing from a feed"));
            }
            lines.push(line);
            next += 1;
        }
    }
    if lines.len() < limit && next <= range.last {
        return Err(StoreError::Damaged("a feed ends too early"));
    }
    let rebuilt = range.first > 1;
    Ok(FeedPage {
        first: range.first,
        end: range.last + 1,
        rebuilt,
        lines,
    })
}
