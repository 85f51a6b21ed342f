//! Textual form of ids and times in the HTTP API: ids are hyphenated lower-case UUIDs, times are RFC 3339 in UTC with
//! milliseconds.

use jiff::fmt::temporal::DateTimePrinter;
use ledger::{EventId, OrderId, TicketId, Timestamp};
use uuid::Uuid;

const MILLISECONDS: DateTimePrinter = DateTimePrinter::new().precision(Some(3));

pub fn id(id: u128) -> String {
    let mut buffer = Uuid::encode_buffer();
    Uuid::from_u128(id).hyphenated().encode_lower(&mut buffer).to_owned()
}

/// An id derived from a hash: its first 16 bytes.
pub fn id_of(hash: [u8; 32]) -> u128 {
    u128::from_be_bytes(hash[..16].try_into().expect("16 of 32 bytes"))
}

/// Parses an id with or without hyphens.
pub fn parse_id(text: &str) -> Option<u128> {
    if !matches!(text.len(), 32 | 36) {
        return None;
    }
    Uuid::try_parse(text).ok().map(|uuid| uuid.as_u128())
}

pub fn parse_event(text: &str) -> Option<EventId> {
    parse_id(text).map(EventId)
}

pub fn parse_order(text: &str) -> Option<OrderId> {
    parse_id(text).map(OrderId)
}

pub fn parse_ticket(text: &str) -> Option<TicketId> {
    parse_id(text).map(TicketId)
}

pub fn time(at: Timestamp) -> String {
    let millis = i64::try_from(at.0).unwrap_or(i64::MAX);
    match jiff::Timestamp::from_millisecond(millis) {
        Ok(time) => MILLISECONDS.timestamp_to_string(&time),
        // After the year 9999, which no request can name.
        Err(_) => "9999-12-31T23:59:59.999Z".to_owned(),
    }
}

/// Parses a time with any UTC offset. Times before 1970 are refused.
pub fn parse_time(text: &str) -> Option<Timestamp> {
    let time: jiff::Timestamp = text.parse().ok()?;
    u64::try_from(time.as_millisecond()).ok().map(Timestamp)
}

/// Lower-case hexadecimal.
pub fn hex(bytes: &[u8]) -> String {
    const DIGITS: &[u8; 16] = b"0123456789abcdef";
    let digit = |nibble: u8| char::from(DIGITS[usize::from(nibble)]);
    bytes
        .iter()
        .flat_map(|byte| [digit(byte >> 4), digit(byte & 15)])
        .collect()
}

pub fn parse_hex(text: &str) -> Option<Vec<u8>> {
    if !text.is_ascii() || !text.len().is_multiple_of(2) {
        return None;
    }
    let digit = |byte: u8| char::from(byte).to_digit(16).map(|digit| digit as u8);
    text.as_bytes()
        .chunks(2)
        .map(|pair| Some(digit(pair[0])? << 4 | digit(pair[1])?))
        .collect()
}
