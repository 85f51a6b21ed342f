//! Numbers, ids, texts and lists as fields of messages.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use ledger::mail::MailNumber;
use ledger::orders::OpenedAt;
use ledger::payments::{ActionUrl, PaymentRef};
use ledger::scan::{DoorNo, ScanId};
use ledger::seat_list::SeatList;
use ledger::seats::SeatMask;
use ledger::text::Text;
use ledger::*;

use super::Wire;
use crate::error::{DecodeError, narrow};
use crate::{messages, newtypes, patterns, required, v1};

newtypes! {
    OrderId(u128), EventId(u128), BuyerId(u128), TicketId(u128), IssuerId(u128),
    Timestamp(u64), HoldGeneration(u64), Instrument(u64), SeatMask(u64), ScanId(u64),
    ShardId(u16), SectionNo(u16), SeatNo(u16), MailNumber(u8), DoorNo(u8), SourceId(u32),
    Money(u64), PlaceMask(u64),
    ActionUrl(String),
}

/// Types that Protobuf has as well, or that convert without errors.
macro_rules! converted {
    ($($Type:ty = $Wire:ty: $encode:expr;)*) => {$(
        impl Wire<$Wire> for $Type {
            fn encode(&self) -> $Wire {
                $encode(self)
            }

            fn decode(wire: $Wire, _: &'static str) -> Result<Self, DecodeError> {
                Ok(wire.into())
            }
        }
    )*};
}

converted! {
    bool = bool: |value: &bool| *value;
    u32 = u32: |value: &u32| *value;
    u64 = u64: |value: &u64| *value;
    String = String: String::clone;
    PaymentRef = String: |it: &PaymentRef| it.as_str().to_owned();
    Text = String: |text: &Text| text.as_str().to_owned();
    Vec<u8> = Vec<u8>: Vec::clone;
    Bytes = Vec<u8>: |bytes: &Bytes| bytes.to_vec();
    OpenedAt = u32: |at: &OpenedAt| at.seconds();
}

/// Protobuf has no numbers below 32 bits.
macro_rules! narrowed {
    ($($Type:ty = $Wire:ty),*) => {$(
        impl Wire<$Wire> for $Type {
            fn encode(&self) -> $Wire {
                (*self).into()
            }

            fn decode(wire: $Wire, field: &'static str) -> Result<Self, DecodeError> {
                narrow(wire, field)
            }
        }
    )*};
}

narrowed!(u8 = u32, u16 = u32, u8 = u64, u16 = u64);

impl Wire<v1::Id> for u128 {
    fn encode(&self) -> v1::Id {
        v1::Id {
            high: (self >> 64) as u64,
            low: *self as u64,
        }
    }

    fn decode(id: v1::Id, _: &'static str) -> Result<Self, DecodeError> {
        Ok((Self::from(id.high) << 64) | Self::from(id.low))
    }
}

required!(u128 = Id);

/// In a field without `optional`, 0 stands for `None`.
impl<T: Wire<u64>> Wire<u64> for Option<T> {
    fn encode(&self) -> u64 {
        self.as_ref().map_or(0, T::encode)
    }

    fn decode(wire: u64, field: &'static str) -> Result<Self, DecodeError> {
        let wire = Some(wire).filter(|wire| *wire != 0);
        wire.map(|wire| T::decode(wire, field)).transpose()
    }
}

impl<T: Wire<W>, W> Wire<Option<W>> for Option<T> {
    fn encode(&self) -> Option<W> {
        self.as_ref().map(T::encode)
    }

    fn decode(wire: Option<W>, field: &'static str) -> Result<Self, DecodeError> {
        wire.map(|wire| T::decode(wire, field)).transpose()
    }
}

impl<T: Wire<W>, W> Wire<W> for Box<T> {
    fn encode(&self) -> W {
        T::encode(self)
    }

    fn decode(wire: W, field: &'static str) -> Result<Self, DecodeError> {
        T::decode(wire, field).map(Self::new)
    }
}

impl<T: Wire<W>, W> Wire<Vec<W>> for Vec<T> {
    fn encode(&self) -> Vec<W> {
        self.iter().map(T::encode).collect()
    }

    fn decode(wire: Vec<W>, field: &'static str) -> Result<Self, DecodeError> {
        let items = wire.into_iter();
        items.map(|wire| T::decode(wire, field)).collect()
    }
}

impl<T: Wire<W> + Ord, W> Wire<Vec<W>> for BTreeSet<T> {
    fn encode(&self) -> Vec<W> {
        self.iter().map(T::encode).collect()
    }

    fn decode(wire: Vec<W>, field: &'static str) -> Result<Self, DecodeError> {
        let items = wire.into_iter();
        items.map(|wire| T::decode(wire, field)).collect()
    }
}

impl<K: Ord + Copy, V: Copy, W> Wire<Vec<W>> for BTreeMap<K, V>
where
    (K, V): Wire<W>,
{
    fn encode(&self) -> Vec<W> {
        self.iter().map(|(key, value)| (*key, *value).encode()).collect()
    }

    fn decode(wire: Vec<W>, field: &'static str) -> Result<Self, DecodeError> {
        let entries = wire.into_iter();
        entries.map(|wire| Wire::decode(wire, field)).collect()
    }
}

impl<const N: usize> Wire<Vec<u8>> for [u8; N] {
    fn encode(&self) -> Vec<u8> {
        self.to_vec()
    }

    fn decode(wire: Vec<u8>, field: &'static str) -> Result<Self, DecodeError> {
        narrow(wire.as_slice(), field)
    }
}

/// Ids in a field of type `bytes` have 16 bytes each, big-endian.
macro_rules! packed {
    ($($Id:ident),*) => {$(
        impl Wire<Vec<u8>> for Vec<$Id> {
            fn encode(&self) -> Vec<u8> {
                let mut bytes = Vec::with_capacity(self.len() * 16);
                self.iter().for_each(|id| bytes.extend_from_slice(&id.0.to_be_bytes()));
                bytes
            }

            fn decode(wire: Vec<u8>, field: &'static str) -> Result<Self, DecodeError> {
                let (ids, rest) = wire.as_chunks();
                match rest {
                    [] => Ok(ids.iter().map(|id| $Id(u128::from_be_bytes(*id))).collect()),
                    _ => Err(DecodeError::Range(field)),
                }
            }
        }
    )*};
}

packed!(EventId, BuyerId, TicketId);

/// As a list of ids, with four more bytes after each.
impl Wire<Vec<u8>> for Vec<(BuyerId, u32)> {
    fn encode(&self) -> Vec<u8> {
        let bytes = |(buyer, number): &(BuyerId, u32)| {
            let buyer = buyer.0.to_be_bytes();
            buyer.into_iter().chain(number.to_be_bytes())
        };
        self.iter().flat_map(bytes).collect()
    }

    fn decode(wire: Vec<u8>, field: &'static str) -> Result<Self, DecodeError> {
        let pair = |bytes: &[u8]| {
            let (buyer, number) = bytes.split_first_chunk()?;
            let number = u32::from_be_bytes(number.try_into().ok()?);
            Some((BuyerId(u128::from_be_bytes(*buyer)), number))
        };
        let pairs = wire.chunks(20).map(pair).collect::<Option<_>>();
        pairs.ok_or(DecodeError::Range(field))
    }
}

impl Wire<Vec<u32>> for SeatList {
    fn encode(&self) -> Vec<u32> {
        self.as_slice().iter().map(SeatNo::encode).collect()
    }

    fn decode(wire: Vec<u32>, field: &'static str) -> Result<Self, DecodeError> {
        let mut list = Self::default();
        for seat in wire {
            if !list.push(SeatNo::decode(seat, field)?) {
                return Err(DecodeError::Range(field));
            }
        }
        Ok(list)
    }
}

messages! {
    LegKey = LegKey { order, leg }
}

patterns! {
    (BuyerId, Timestamp): (person, at_ms) = ErasedPerson { person, at_ms }
}
