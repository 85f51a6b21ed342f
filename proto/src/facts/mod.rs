//! The encoding of a ledger's changes in the feed. It is persisted and sent between releases.
//!
//! A change is its [number](Change::number) and its fields, big-endian. Every reservation writes three of them on every
//! replica, which is why they are not Protobuf. Only a booking, which has lists and may gain fields, is a message.

mod read;
mod write;

use bytes::Bytes;
use ledger::change::{Change, OrderRef};
use ledger::journal::{BookedItem, BookedPayment, Booking};

pub use self::read::{Reader, read_change};
pub use self::write::put_change;
use crate::{DecodeError, messages};

/// Enough for most changes.
const CHANGE_BYTES: usize = 64;

messages! {
    Booking = Booking {
        order, currency, items, payments, invoices, corrections, earlier_postings, postings,
    }
    OrderRef = BookedOrder { order, event, buyer }
    BookedItem = BookedItem { ticket, section, seat, price, is_valid }
    BookedPayment = BookedPayment { number, amount, state, reference }
}

/// Encodes the changes of one log entry.
pub fn encode(changes: &[Change]) -> Bytes {
    let mut out = Vec::with_capacity(changes.len() * CHANGE_BYTES);
    changes.iter().for_each(|change| put_change(&mut out, change));
    out.into()
}

pub fn decode(bytes: &[u8]) -> Result<Vec<Change>, DecodeError> {
    let (mut reader, mut changes) = (Reader(bytes), Vec::new());
    while !reader.0.is_empty() {
        changes.push(read_change(&mut reader).ok_or(DecodeError::Missing("change"))?);
    }
    Ok(changes)
}
