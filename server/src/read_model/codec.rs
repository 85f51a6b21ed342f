//! Encodes the values of the read model's database. Numbers are big-endian; a change of the encoding raises
//! [`FORMAT`](super::keys::FORMAT). Functions that read return `None` for damaged data, which causes a
//! rebuild.

use base::read_model::OrderLine;
use catalogue::AuditRecord;
use catalogue::backend::SYSTEM;
use catalogue::feed::{AuditFact, Fact, FeedLine, decode_facts, encode_audit_facts};
use ledger::command::CloseReason;
use ledger::seats::{Ticket, TicketState};
use ledger::{BuyerId, Change, EventId, OrderId, SeatNo, SectionKey, SectionNo, TicketId, Timestamp};
use proto::facts::{self, Reader};

pub fn numbers(numbers: impl IntoIterator<Item = u64>) -> Vec<u8> {
    numbers.into_iter().flat_map(u64::to_be_bytes).collect()
}

pub fn read_numbers<const N: usize>(bytes: &[u8]) -> Option<[u64; N]> {
    let (mut reader, mut numbers) = (Reader(bytes), [0; N]);
    for number in &mut numbers {
        *number = reader.u64()?;
    }
    Some(numbers)
}

/// A change in a history, with the index and time of its log entry.
pub fn change(index: u64, at: Timestamp, change: &Change) -> Vec<u8> {
    let mut out = numbers([index, at.0]);
    facts::put_change(&mut out, change);
    out
}

pub fn read_change(number: u64, bytes: &[u8]) -> Option<FeedLine> {
    let mut reader = Reader(bytes);
    Some(FeedLine {
        number,
        index: reader.u64()?,
        at: Timestamp(reader.u64()?),
        fact: Fact::Change(facts::read_change(&mut reader)?),
    })
}

pub fn audit_record(record: &AuditRecord) -> Vec<u8> {
    let (record, event) = (record.clone(), None);
    encode_audit_facts(&[AuditFact { record, event }]).into()
}

pub fn read_audit_record(bytes: &[u8]) -> Option<AuditRecord> {
    match decode_facts(SYSTEM, bytes).ok()?.pop()? {
        Fact::Audit(fact) => Some(fact.record),
        Fact::Change(_) => None,
    }
}

/// An order in a buyer's list.
pub fn order_line(event: EventId, at: Timestamp, closed: Option<CloseReason>) -> Vec<u8> {
    let closed = [closed.map_or(0, close_number)];
    [&event.0.to_be_bytes()[..], &at.0.to_be_bytes(), &closed].concat()
}

pub fn read_order_line(order: OrderId, bytes: &[u8]) -> Option<OrderLine> {
    let mut reader = Reader(bytes);
    let (event, at) = (EventId(reader.u128()?), Timestamp(reader.u64()?));
    let closed = match reader.u8()? {
        0 => None,
        number => Some(proto::close_reason(number.into()).ok()?),
    };
    Some(OrderLine {
        order,
        event,
        at,
        closed,
    })
}

/// A ticket in a buyer's list.
pub fn ticket(ticket: &Ticket) -> Vec<u8> {
    let mut out = ticket.order.0.to_be_bytes().to_vec();
    out.extend_from_slice(&[ticket.leg, ticket.ordinal]);
    out.extend_from_slice(&ticket.section.event.0.to_be_bytes());
    out.extend_from_slice(&ticket.section.section.0.to_be_bytes());
    out.push(u8::from(ticket.seat.is_some()));
    out.extend_from_slice(&ticket.seat.unwrap_or_default().0.to_be_bytes());
    out.push(u8::from(ticket.state == TicketState::Valid));
    out
}

pub fn read_ticket(id: TicketId, buyer: BuyerId, bytes: &[u8]) -> Option<Ticket> {
    let mut reader = Reader(bytes);
    let (order, leg, ordinal) = (OrderId(reader.u128()?), reader.u8()?, reader.u8()?);
    let event = EventId(reader.u128()?);
    let section = SectionKey {
        event,
        section: SectionNo(reader.u16()?),
    };
    let (seated, seat) = (reader.u8()? == 1, SeatNo(reader.u16()?));
    let state = if reader.u8()? == 1 {
        TicketState::Valid
    } else {
        TicketState::Void
    };
    let seat = seated.then_some(seat);
    Some(Ticket {
        id,
        order,
        leg,
        ordinal,
        buyer,
        section,
        seat,
        state,
    })
}

fn close_number(why: CloseReason) -> u8 {
    u8::try_from(proto::close_reason_number(why)).expect("reasons are numbered up to 255")
}
