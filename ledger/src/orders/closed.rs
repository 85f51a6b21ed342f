//! Record of a closed order, with the hash by which a repetition of its request is recognised.

use super::remembered::{Ended, Remembered};
use crate::ids::*;
use crate::limits::{CLOSED_ORDER_RETENTION_MS, CLOSED_ORDERS_MAX};
use crate::order_types::{CloseReason, OpenOrder, QueuePass, Want};
use crate::orders::Order;
use crate::slab::Keyed;

/// What remains of a closed order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClosedOrder {
    pub id: OrderId,
    pub event: EventId,
    pub buyer: BuyerId,
    /// Hash of the request that opened the order. If the order was handed over to an order at another event, it is a
    /// hash of that other order's id instead.
    pub content: u64,
    pub why: CloseReason,
    pub closed_at: Timestamp,
    /// Number of payment attempts.
    pub attempts: u8,
}

pub type ClosedOrders = Remembered<ClosedOrder>;

impl Keyed for ClosedOrder {
    type Key = OrderId;

    fn key(&self) -> OrderId {
        self.id
    }
}

impl Ended for ClosedOrder {
    const RETENTION_MS: u64 = CLOSED_ORDER_RETENTION_MS;
    const REMEMBERED_MAX: usize = CLOSED_ORDERS_MAX;

    fn ended_at(&self) -> Timestamp {
        self.closed_at
    }
}

impl ClosedOrder {
    pub fn new(order: &Order, why: CloseReason, closed_at: Timestamp) -> Self {
        let mut content = ContentHasher::new(order.event, order.buyer, order.pass_index());
        for leg in order.legs.iter() {
            content.put_leg(leg.shard, leg.want_fingerprint());
        }
        Self {
            id: order.id,
            event: order.event,
            buyer: order.buyer,
            content: content.0,
            why,
            closed_at,
            attempts: order.attempts,
        }
    }

    /// A copy of this closed order that stores a hash of `successor`, the order that continues it at another event. The
    /// hash identifies a repeated [`Command::HandOverOrder`](crate::Command::HandOverOrder).
    pub(crate) fn handed_over(self, successor: OrderId) -> Self {
        let mut content = ContentHasher::new(self.event, self.buyer, None);
        content.put_wide(successor.0);
        Self {
            content: content.0,
            ..self
        }
    }

    /// Whether `open` is a repeat of the request that opened this order.
    pub(crate) fn same_content(&self, open: &OpenOrder) -> bool {
        let index = open.pass.map(|QueuePass { index, .. }| index);
        let legs = open.legs.iter().map(|leg| (leg.shard, &leg.want));
        self.content == request_hash(open) || self.content == legacy_fingerprint(open.event, open.buyer, index, legs)
    }
}

/// Hash of the request `open`, by which a repetition is recognized. The expiry time of the queue pass is left out,
/// because the API server computes it anew for each request.
pub(super) fn request_hash(open: &OpenOrder) -> u64 {
    let index = open.pass.map(|QueuePass { index, .. }| index);
    let mut content = ContentHasher::new(open.event, open.buyer, index);
    for leg in &open.legs {
        content.put_leg(leg.shard, super::leg::fingerprint(&leg.want));
    }
    content.0
}

/// Computes a hash of a whole request to open an order, in the way that earlier releases did. Snapshots from those
/// releases may still contain such hashes.
fn legacy_fingerprint<'a>(
    event: EventId,
    buyer: BuyerId,
    pass_index: Option<u64>,
    legs: impl Iterator<Item = (ShardId, &'a Want)>,
) -> u64 {
    let mut content = ContentHasher::new(event, buyer, pass_index);
    for (shard, want) in legs {
        content.put(u64::from(shard.0));
        match want {
            Want::Seats { section, seats } => {
                content.put(1 << 32 | u64::from(section.0));
                content.put(seats.as_slice().len() as u64);
                seats.as_slice().iter().for_each(|seat| content.put(u64::from(seat.0)));
            }
            Want::Standing { section, count } => {
                content.put(2 << 32 | u64::from(section.0));
                content.put(u64::from(*count));
            }
            Want::Best {
                sections,
                count,
                accessible,
            } => {
                content.put(3 << 32 | sections.len() as u64);
                sections.iter().for_each(|section| content.put(u64::from(section.0)));
                content.put(u64::from(*count) << 1 | u64::from(*accessible));
            }
        }
    }
    content.0
}

/// Hasher that computes a 64-bit fingerprint of an order's request by folded multiplication. Snapshots contain these
/// fingerprints, so the algorithm must not change.
///
/// The hash does not need to be cryptographic. A buyer who constructs a collision for one of their own order ids only
/// gets the answer to their earlier request again.
struct ContentHasher(u64);

impl ContentHasher {
    fn new(event: EventId, buyer: BuyerId, pass_index: Option<u64>) -> Self {
        let mut content = Self(0x9e37_79b9_7f4a_7c15);
        content.put_wide(event.0);
        content.put_wide(buyer.0);
        content.put(pass_index.map_or(0, |_| 1));
        content.put(pass_index.unwrap_or(0));
        content
    }

    fn put_leg(&mut self, shard: ShardId, fingerprint: u32) {
        self.put(4 << 32 | u64::from(shard.0));
        self.put(u64::from(fingerprint));
    }

    fn put(&mut self, word: u64) {
        let product = u128::from(self.0 ^ word.wrapping_add(0xa076_1d64_78bd_642f)) * 0xe703_7ed1_a0b4_28db;
        self.0 = (product >> 64) as u64 ^ (product as u64).rotate_left(23) ^ word;
    }

    fn put_wide(&mut self, word: u128) {
        self.put((word >> 64) as u64);
        self.put(word as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::LegWant;

    #[test]
    fn an_order_closed_by_a_release_with_the_legacy_fingerprint_is_recognised() {
        let want = Want::Standing {
            section: SectionNo(3),
            count: 2,
        };
        let shard = ShardId(1);
        let mut open = OpenOrder {
            order: OrderId::new(shard, 5),
            event: EventId(1),
            buyer: BuyerId(2),
            pass: None,
            legs: vec![LegWant { shard, want }],
            instead_of: None,
            voucher: None,
            office: None,
            source: SourceId::NONE,
        };
        let legs = open.legs.iter().map(|leg| (leg.shard, &leg.want));
        let closed = ClosedOrder {
            id: open.order,
            event: open.event,
            buyer: open.buyer,
            content: legacy_fingerprint(open.event, open.buyer, None, legs),
            why: CloseReason::Cancelled,
            closed_at: Timestamp(1),
            attempts: 0,
        };
        assert!(closed.same_content(&open));
        open.legs[0].shard = ShardId(2);
        assert!(!closed.same_content(&open));
    }
}
