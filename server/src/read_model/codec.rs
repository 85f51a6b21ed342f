//! Encodes the values of the read model's database. Numbers are big-endian; a change of the encoding raises
//! [`FORMAT`](super::keys::FORMAT). Functions that read return `None` for damaged data, which causes a
//! rebuild.

use ledger::change::{Change, OrderRef, SeatChange};
use ledger::command::CloseReason;
use ledger::outcome::LegSeats;
use ledger::scan::{DoorNo, Movement, RecordedScan, ScanId};
use ledger::seat_list::SeatList;
use ledger::seats::{Ticket, TicketState};
use ledger::*;
use services::history::FeedLine;
use services::history::OrderLine;

pub struct Reader<'a>(pub &'a [u8]);

impl Reader<'_> {
    fn take<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (taken, rest) = self.0.split_first_chunk()?;
        self.0 = rest;
        Some(*taken)
    }

    pub fn u8(&mut self) -> Option<u8> {
        self.take().map(u8::from_be_bytes)
    }

    pub fn u16(&mut self) -> Option<u16> {
        self.take().map(u16::from_be_bytes)
    }

    pub fn u32(&mut self) -> Option<u32> {
        self.take().map(u32::from_be_bytes)
    }

    pub fn u64(&mut self) -> Option<u64> {
        self.take().map(u64::from_be_bytes)
    }

    pub fn u128(&mut self) -> Option<u128> {
        self.take().map(u128::from_be_bytes)
    }
}

/// The part of a shard's feed that the database has: changes `first` to `last`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FeedRange {
    /// Log index of the last entry in it.
    pub index: u64,
    pub first: u64,
    /// `first - 1` if it is empty.
    pub last: u64,
}

impl Default for FeedRange {
    /// Empty, before a shard's first change.
    fn default() -> Self {
        Self {
            index: 0,
            first: 1,
            last: 0,
        }
    }
}

impl FeedRange {
    pub fn encode(&self) -> Vec<u8> {
        [self.index, self.first, self.last]
            .map(u64::to_be_bytes)
            .concat()
    }

    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let mut reader = Reader(bytes);
        let range = Self {
            index: reader.u64()?,
            first: reader.u64()?,
            last: reader.u64()?,
        };
        (range.first >= 1 && range.last + 1 >= range.first).then_some(range)
    }
}

/// Precedes the changes of an entry.
pub fn put_entry(out: &mut Vec<u8>, index: u64, at: Timestamp, changes: u32) {
    out.extend_from_slice(&index.to_be_bytes());
    out.extend_from_slice(&at.0.to_be_bytes());
    out.extend_from_slice(&changes.to_be_bytes());
}

/// The changes of a chunk, of which the first has the number `first`.
pub fn read_chunk(first: u64, bytes: &[u8]) -> Option<Vec<FeedLine>> {
    let mut reader = Reader(bytes);
    let mut lines = Vec::new();
    let mut number = first;
    while !reader.0.is_empty() {
        let (index, at) = (reader.u64()?, Timestamp(reader.u64()?));
        for _ in 0..reader.u32()? {
            lines.push(FeedLine {
                number,
                index,
                at,
                change: read_change(&mut reader)?,
            });
            number += 1;
        }
    }
    Some(lines)
}

pub fn put_change(out: &mut Vec<u8>, change: &Change) {
    out.push(change.number());
    if let Some(order) = change.order() {
        out.extend_from_slice(&order.order.0.to_be_bytes());
        out.extend_from_slice(&order.event.0.to_be_bytes());
        out.extend_from_slice(&order.buyer.0.to_be_bytes());
    }
    match change {
        Change::EventInstalled {
            event,
            version: value,
        }
        | Change::RulesChanged {
            event,
            version: value,
        }
        | Change::QueueJoined {
            event,
            joined: value,
        }
        | Change::QueueDrawn {
            event,
            people: value,
        }
        | Change::QueueAdmitted {
            event,
            cursor: value,
        } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&value.to_be_bytes());
        }
        Change::OrderHeld { until, .. }
        | Change::OrderExtended { until, .. }
        | Change::BuyerMustAct { until, .. } => {
            out.extend_from_slice(&until.0.to_be_bytes());
        }
        Change::PaymentStarted {
            attempt, amount, ..
        } => {
            out.push(*attempt);
            out.extend_from_slice(&amount.to_be_bytes());
        }
        Change::PaymentDeclined { attempt, .. } | Change::PaymentInDoubt { attempt, .. } => {
            out.push(*attempt);
        }
        Change::OrderPaid { amount, .. }
        | Change::TicketsRefunded { amount, .. }
        | Change::TicketsMoved { amount, .. } => {
            out.extend_from_slice(&amount.to_be_bytes());
        }
        Change::OrderClosed { why, .. } => out.push(close_number(*why)),
        Change::OrderOpened { .. }
        | Change::OrderCommitted { .. }
        | Change::RefundStarted { .. }
        | Change::OrderRefunded { .. } => {}
        Change::SeatReturned {
            seat: moved,
            ordinal,
        }
        | Change::TicketOnSale {
            seat: moved,
            ordinal,
        }
        | Change::TicketOffSale {
            seat: moved,
            ordinal,
        }
        | Change::TicketResold {
            seat: moved,
            ordinal,
        } => {
            out.push(*ordinal);
            put_seats(out, moved);
        }
        Change::TicketScanned {
            event,
            ticket,
            scan,
        } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&ticket.0.to_be_bytes());
            put_scan(out, scan);
        }
        Change::TicketRenewed {
            event,
            ticket,
            revision,
        }
        | Change::TicketPassedOn {
            event,
            ticket,
            revision,
        } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&ticket.0.to_be_bytes());
            out.extend_from_slice(&revision.to_be_bytes());
        }
        Change::TicketImported {
            event,
            ticket,
            is_void,
        } => {
            out.extend_from_slice(&event.0.to_be_bytes());
            out.extend_from_slice(&ticket.0.to_be_bytes());
            out.push(u8::from(*is_void));
        }
        Change::SeatsHeld(moved)
        | Change::SeatsPinned(moved)
        | Change::SeatsUnpinned(moved)
        | Change::SeatsSold(moved)
        | Change::SeatsFreed(moved)
        | Change::SaleRevoked(moved) => {
            put_seats(out, moved);
        }
    }
}

fn put_scan(out: &mut Vec<u8>, scan: &RecordedScan) {
    out.extend_from_slice(&scan.id.0.to_be_bytes());
    out.extend_from_slice(&scan.at_s.to_be_bytes());
    let movement = scan.movement.number();
    out.extend_from_slice(&[scan.door.0, movement, u8::from(scan.is_undone)]);
}

fn read_scan(reader: &mut Reader<'_>) -> Option<RecordedScan> {
    Some(RecordedScan {
        id: ScanId(reader.u64()?),
        at_s: reader.u32()?,
        door: DoorNo(reader.u8()?),
        movement: Movement::from_number(reader.u8()?)?,
        is_undone: reader.u8()? == 1,
    })
}

fn put_seats(out: &mut Vec<u8>, moved: &SeatChange) {
    out.extend_from_slice(&moved.section.event.0.to_be_bytes());
    out.extend_from_slice(&moved.section.section.0.to_be_bytes());
    put_leg(out, moved.leg, moved.buyer, &moved.seats);
}

fn read_seats(reader: &mut Reader<'_>) -> Option<SeatChange> {
    let section = SectionKey {
        event: EventId(reader.u128()?),
        section: SectionNo(reader.u16()?),
    };
    let (leg, buyer, seats) = read_leg(reader)?;
    Some(SeatChange {
        leg,
        buyer,
        section,
        seats,
    })
}

fn read_change(reader: &mut Reader<'_>) -> Option<Change> {
    let number = reader.u8()?;
    Some(match number {
        1..=5 => {
            let (event, value) = (EventId(reader.u128()?), reader.u64()?);
            match number {
                1 => Change::EventInstalled {
                    event,
                    version: value,
                },
                2 => Change::RulesChanged {
                    event,
                    version: value,
                },
                3 => Change::QueueJoined {
                    event,
                    joined: value,
                },
                4 => Change::QueueDrawn {
                    event,
                    people: value,
                },
                _ => Change::QueueAdmitted {
                    event,
                    cursor: value,
                },
            }
        }
        6..=16 | 23 | 24 | 29 => read_order_change(number, reader)?,
        25 | 31..=33 => {
            let ordinal = reader.u8()?;
            let seat = read_seats(reader)?;
            match number {
                25 => Change::SeatReturned { seat, ordinal },
                31 => Change::TicketOnSale { seat, ordinal },
                32 => Change::TicketOffSale { seat, ordinal },
                _ => Change::TicketResold { seat, ordinal },
            }
        }
        26..=28 | 30 => {
            let (event, ticket) = (EventId(reader.u128()?), TicketId(reader.u128()?));
            match number {
                26 => Change::TicketScanned {
                    event,
                    ticket,
                    scan: read_scan(reader)?,
                },
                28 => Change::TicketImported {
                    event,
                    ticket,
                    is_void: reader.u8()? == 1,
                },
                27 => Change::TicketRenewed {
                    event,
                    ticket,
                    revision: reader.u16()?,
                },
                _ => Change::TicketPassedOn {
                    event,
                    ticket,
                    revision: reader.u16()?,
                },
            }
        }
        17..=22 => {
            let moved = read_seats(reader)?;
            match number {
                17 => Change::SeatsHeld(moved),
                18 => Change::SeatsPinned(moved),
                19 => Change::SeatsUnpinned(moved),
                20 => Change::SeatsSold(moved),
                21 => Change::SeatsFreed(moved),
                _ => Change::SaleRevoked(moved),
            }
        }
        _ => return None,
    })
}

fn read_order_change(number: u8, reader: &mut Reader<'_>) -> Option<Change> {
    let order = OrderRef {
        order: OrderId(reader.u128()?),
        event: EventId(reader.u128()?),
        buyer: BuyerId(reader.u128()?),
    };
    Some(match number {
        6 => Change::OrderOpened { order },
        7 => Change::OrderHeld {
            order,
            until: Timestamp(reader.u64()?),
        },
        8 => Change::OrderExtended {
            order,
            until: Timestamp(reader.u64()?),
        },
        9 => Change::PaymentStarted {
            order,
            attempt: reader.u8()?,
            amount: reader.u64()?,
        },
        10 => Change::PaymentDeclined {
            order,
            attempt: reader.u8()?,
        },
        11 => Change::PaymentInDoubt {
            order,
            attempt: reader.u8()?,
        },
        12 => Change::OrderCommitted { order },
        13 => Change::OrderPaid {
            order,
            amount: reader.u64()?,
        },
        14 => Change::OrderClosed {
            order,
            why: proto::close_reason(reader.u8()?.into()).ok()?,
        },
        15 => Change::RefundStarted { order },
        16 => Change::OrderRefunded { order },
        24 => Change::TicketsRefunded {
            order,
            amount: reader.u64()?,
        },
        29 => Change::TicketsMoved {
            order,
            amount: reader.u64()?,
        },
        23 => Change::BuyerMustAct {
            order,
            until: Timestamp(reader.u64()?),
        },
        _ => return None,
    })
}

fn put_leg(out: &mut Vec<u8>, leg: LegKey, buyer: BuyerId, places: &LegSeats) {
    out.extend_from_slice(&leg.order.0.to_be_bytes());
    out.push(leg.leg);
    out.extend_from_slice(&buyer.0.to_be_bytes());
    match places {
        LegSeats::Standing(count) => out.extend_from_slice(&[0, *count]),
        LegSeats::Numbered(seats) => {
            let seats = seats.as_slice();
            out.extend_from_slice(&[1, seats.len() as u8]);
            seats
                .iter()
                .for_each(|seat| out.extend_from_slice(&seat.0.to_be_bytes()));
        }
    }
}

fn read_leg(reader: &mut Reader<'_>) -> Option<(LegKey, BuyerId, LegSeats)> {
    let leg = LegKey {
        order: OrderId(reader.u128()?),
        leg: reader.u8()?,
    };
    let buyer = BuyerId(reader.u128()?);
    let (kind, count) = (reader.u8()?, reader.u8()?);
    let places = match kind {
        0 => LegSeats::Standing(count),
        1 => {
            let mut seats = SeatList::default();
            for _ in 0..count {
                seats.push(SeatNo(reader.u16()?)).then_some(())?;
            }
            LegSeats::Numbered(seats)
        }
        _ => return None,
    };
    Some((leg, buyer, places))
}

/// An order in a buyer's list.
pub fn order_line(event: EventId, at: Timestamp, closed: Option<CloseReason>) -> Vec<u8> {
    let mut out = event.0.to_be_bytes().to_vec();
    out.extend_from_slice(&at.0.to_be_bytes());
    out.push(closed.map_or(0, close_number));
    out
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_happens_at_the_doors_is_read_as_it_was_written() {
        let (event, ticket) = (EventId(7 << 90), TicketId(8 << 100));
        let scan = RecordedScan {
            id: ScanId(9 << 50),
            door: DoorNo(3),
            at_s: 1_700_000_000,
            movement: Movement::Clash,
            is_undone: true,
        };
        let changes = [
            Change::TicketScanned {
                event,
                ticket,
                scan,
            },
            Change::TicketRenewed {
                event,
                ticket,
                revision: 300,
            },
            Change::TicketImported {
                event,
                ticket,
                is_void: true,
            },
            Change::TicketPassedOn {
                event,
                ticket,
                revision: 301,
            },
        ];
        let mut written = Vec::new();
        put_entry(&mut written, 5, Timestamp(6), changes.len() as u32);
        changes
            .iter()
            .for_each(|change| put_change(&mut written, change));
        let read = read_chunk(1, &written).expect("it is whole");
        let read: Vec<Change> = read.into_iter().map(|line| line.change).collect();
        assert_eq!(read, changes);
    }
}
