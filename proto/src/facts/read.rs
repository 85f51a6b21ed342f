//! Decoding of changes. Functions return `None` for damaged data.

use ledger::change::{Change, OrderRef, SeatChange};
use ledger::outcome::LegSeats;
use ledger::scan::{DoorNo, Movement, RecordedScan, ScanId};
use ledger::seat_list::SeatList;
use ledger::seats::TicketOffer;
use ledger::*;
use prost::Message;

use crate::v1;
use crate::wire::Wire;

/// Reads big-endian numbers from the front of a slice.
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

/// Reads the next change.
pub fn read_change(reader: &mut Reader<'_>) -> Option<Change> {
    let number = reader.u8()?;
    Some(match number {
        1..=5 => {
            let (event, value) = (EventId(reader.u128()?), reader.u64()?);
            match number {
                1 => Change::EventInstalled { event, version: value },
                2 => Change::RulesChanged { event, version: value },
                3 => Change::QueueJoined { event, joined: value },
                4 => Change::QueueDrawn { event, people: value },
                _ => Change::QueueAdmitted { event, cursor: value },
            }
        }
        34 => {
            let booking = v1::Booking::decode_length_delimited(&mut reader.0).ok()?;
            Change::OrderBooked(Wire::decode(booking, "booking").ok()?)
        }
        6..=16 | 23 | 24 | 29 | 35 | 36 | 46 => read_order_change(number, reader)?,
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
        26..=28 | 30 | 37..=39 => {
            let (event, ticket) = (EventId(reader.u128()?), TicketId(reader.u128()?));
            match number {
                26 => Change::TicketScanned {
                    event,
                    ticket,
                    scan: read_scan(reader)?,
                },
                39 => Change::ScanPrecluded {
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
                37 => Change::TicketOffered {
                    event,
                    ticket,
                    offer: match reader.u8()? {
                        0 => None,
                        _ => Some(TicketOffer {
                            to: BuyerId(reader.u128()?),
                            until: Timestamp(reader.u64()?),
                        }),
                    },
                },
                _ => Change::TicketPassedOn {
                    event,
                    ticket,
                    revision: reader.u16()?,
                    holder: match number {
                        30 => None,
                        _ => Some(BuyerId(reader.u128()?)),
                    },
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
            amount: Money(reader.u64()?),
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
            amount: Money(reader.u64()?),
        },
        14 => Change::OrderClosed {
            order,
            why: crate::close_reason(reader.u8()?.into()).ok()?,
        },
        15 => Change::RefundStarted { order },
        16 => Change::OrderRefunded { order },
        46 => Change::OrderCorrected { order },
        24 => Change::TicketsRefunded {
            order,
            amount: Money(reader.u64()?),
        },
        29 => Change::TicketsMoved {
            order,
            amount: Money(reader.u64()?),
        },
        35 => Change::RefundFailed {
            order,
            amount: Money(reader.u64()?),
        },
        36 => Change::CreditChanged {
            order,
            amount: reader.u64()?.cast_signed(),
        },
        23 => Change::BuyerMustAct {
            order,
            until: Timestamp(reader.u64()?),
        },
        _ => return None,
    })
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
