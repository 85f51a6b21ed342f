//! The orders and tickets of each person in an archived event, laid out so that a buyer's lists read a few kilobytes of
//! its file.
//!
//! ```text
//!  ├ number of buckets ┼ offset of each bucket, and of the end ┼ frame: number of buckets, bucket, entries … ┤
//! ```
//!
//! An entry is one person's share of one order. Numbers are little-endian.

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::{Buf, BufMut, Bytes, BytesMut, TryGetError};
use ledger::outcome::OrderPhase;
use ledger::seats::{Ticket, TicketState, ticket_id};
use ledger::{BuyerId, EventId, Ledger, LegKey, OrderId, SeatNo, SectionKey, SectionNo, ShardId, Timestamp};

use super::ArchiveKey;
use super::file::{FileError, malformed, put_frame, take_frame};
use crate::blobs::BlobError;

const ENTRIES_PER_BUCKET: usize = 64;

// Persisted: an entry states the position of its order's phase here, from 1, or 0 if the person is not the buyer.
const PHASES: [OrderPhase; 3] = [OrderPhase::Paid, OrderPhase::Refunding, OrderPhase::Refunded];
// Persisted: the flags of a ticket.
const HAS_SEAT: u8 = 1;
const IS_VOID: u8 = 2;
const IS_PASSED_ON: u8 = 4;

/// One person's orders and tickets of an event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Holdings {
    pub orders: Vec<HeldOrder>,
    /// All tickets of these orders, and the valid ones that others have passed on to the person.
    pub tickets: Vec<HeldTicket>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldOrder {
    pub id: OrderId,
    pub event: EventId,
    /// See [`listed_at`].
    pub at: Timestamp,
    pub phase: OrderPhase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldTicket {
    /// Its `buyer` is the person.
    pub ticket: Ticket,
    pub revision: u16,
    /// Whether it was transferred to another holder.
    pub is_passed_on: bool,
}

/// The time of an order in its buyer's list. If only the second is known, it is the end of that second, because clients
/// may have seen the exact time and must not get an earlier one.
pub fn listed_at(order: &ledger::orders::Order) -> Timestamp {
    order.opened_at().min(order.ordered_at().plus_ms(999))
}

#[derive(Default)]
struct Entry {
    at: u64,
    phase: u8,
    count: u16,
    tickets: Vec<u8>,
}

impl Entry {
    fn add(&mut self, ticket: &Ticket, revision: u16, is_passed_on: bool) {
        let flags = u8::from(ticket.seat.is_some()) * HAS_SEAT
            + u8::from(ticket.state == TicketState::Void) * IS_VOID
            + u8::from(is_passed_on) * IS_PASSED_ON;
        self.count += 1;
        let out = &mut self.tickets;
        out.put_u16_le(ticket.id.shard().0);
        out.put_slice(&[ticket.leg, ticket.ordinal, flags]);
        out.put_u16_le(ticket.section.section.0);
        out.put_u16_le(ticket.seat.unwrap_or_default().0);
        out.put_u16_le(revision);
    }
}

fn entries(slices: &[Ledger]) -> BTreeMap<(BuyerId, OrderId), Entry> {
    let mut entries = BTreeMap::<_, Entry>::new();
    for slice in slices {
        for order in slice.orders() {
            let entry = entries.entry((order.buyer, order.id)).or_default();
            let phase = PHASES.iter().position(|phase| *phase == order.phase());
            entry.phase = phase.map_or(0, |position| position as u8 + 1);
            entry.at = listed_at(order).0;
        }
        let tickets = slice.tickets();
        for ticket in tickets.sorted() {
            let revision = tickets.revision(ticket.id);
            let holder = tickets.ownership(ticket.id).holder;
            let other = holder.filter(|holder| *holder != ticket.buyer);
            let bought = entries.entry((ticket.buyer, ticket.order)).or_default();
            bought.add(&ticket, revision, other.is_some());
            if let Some(holder) = other.filter(|_| ticket.state == TicketState::Valid) {
                let received = entries.entry((holder, ticket.order)).or_default();
                received.add(&ticket, revision, false);
            }
        }
    }
    entries
}

fn bucket_of(person: BuyerId, count: u32) -> Option<u32> {
    let bucket = ArchiveKey::person(person).0.checked_rem(count.into())?;
    Some(bucket as u32)
}

pub(super) fn encode(slices: &[Ledger]) -> BytesMut {
    let entries = entries(slices);
    let count = (entries.len() / ENTRIES_PER_BUCKET + 1) as u32;
    let begin = |bucket: u32| [count.to_le_bytes(), bucket.to_le_bytes()].concat();
    let mut buckets: Vec<Vec<u8>> = (0..count).map(begin).collect();
    for ((person, order), entry) in entries {
        let out = &mut buckets[bucket_of(person, count).unwrap_or(0) as usize];
        out.put_u128_le(person.0);
        out.put_u128_le(order.0);
        out.put_u64_le(entry.at);
        out.put_u8(entry.phase);
        out.put_u16_le(entry.count);
        out.put_slice(&entry.tickets);
    }
    let (mut body, mut frames) = (BytesMut::new(), BytesMut::new());
    let first = 4 * (count + 2);
    body.put_u32_le(count);
    body.put_u32_le(first);
    for bucket in buckets {
        put_frame(&mut frames, &bucket);
        body.put_u32_le(first + frames.len() as u32);
    }
    body.put_slice(&frames);
    body
}

/// Finds a person's entries. `read` returns a range of what [`encode`] has written, and need not verify it.
pub(super) async fn find<F: Future<Output = Result<Bytes, BlobError>>>(
    read: impl Fn(Range<u64>) -> F,
    event: EventId,
    person: BuyerId,
) -> Result<Holdings, FileError> {
    let misplaced = || malformed("the offsets of its holdings are wrong");
    let count = read(0..4).await?.try_get_u32_le().map_err(malformed)?;
    let bucket = bucket_of(person, count).ok_or_else(misplaced)?;
    let at = 4 + 4 * u64::from(bucket);
    let mut offsets = read(at..at + 8).await?;
    let start = offsets.try_get_u32_le().map_err(malformed)?;
    let end = offsets.try_get_u32_le().map_err(malformed)?;
    let mut frame = read(start.into()..end.max(start).into()).await?;
    let mut entries = take_frame(&mut frame)?;
    if (entries.try_get_u32_le(), entries.try_get_u32_le()) != (Ok(count), Ok(bucket)) {
        return Err(misplaced());
    }
    decode(entries, event, person).map_err(malformed)
}

fn decode(mut entries: Bytes, event: EventId, person: BuyerId) -> Result<Holdings, TryGetError> {
    let mut holdings = Holdings::default();
    while !entries.is_empty() {
        let is_wanted = entries.try_get_u128_le()? == person.0;
        let id = OrderId(entries.try_get_u128_le()?);
        let at = Timestamp(entries.try_get_u64_le()?);
        let phase = usize::from(entries.try_get_u8()?).checked_sub(1);
        let phase = phase.and_then(|phase| PHASES.get(phase).copied());
        let order = phase.map(|phase| HeldOrder { id, event, at, phase });
        holdings.orders.extend(order.filter(|_| is_wanted));
        for _ in 0..entries.try_get_u16_le()? {
            let shard = ShardId(entries.try_get_u16_le()?);
            let [leg, ordinal, flags] = [entries.try_get_u8()?, entries.try_get_u8()?, entries.try_get_u8()?];
            let section = SectionNo(entries.try_get_u16_le()?);
            let (seat, revision) = (entries.try_get_u16_le()?, entries.try_get_u16_le()?);
            holdings.tickets.extend(is_wanted.then(|| HeldTicket {
                ticket: Ticket {
                    id: ticket_id(shard, LegKey { order: id, leg }, ordinal),
                    order: id,
                    leg,
                    ordinal,
                    buyer: person,
                    section: SectionKey { event, section },
                    seat: (flags & HAS_SEAT != 0).then_some(SeatNo(seat)),
                    state: if flags & IS_VOID != 0 {
                        TicketState::Void
                    } else {
                        TicketState::Valid
                    },
                },
                revision,
                is_passed_on: flags & IS_PASSED_ON != 0,
            }));
        }
    }
    Ok(holdings)
}
