//! Seat ids of the HTTP API: `<section>-<row>-<number>`, with rows and numbers counted from 1.

use ledger::SeatNo;

pub fn seat_id(section: &str, seats_per_row: u16, seat: SeatNo) -> String {
    let (row, number) = row_and_number(seats_per_row, seat);
    let mut id = String::with_capacity(section.len() + "-65535-65535".len());
    id.push_str(section);
    for part in [row, number] {
        id.push('-');
        id.push_str(itoa::Buffer::new().format(part));
    }
    id
}

/// The row of a seat and its number in that row, both counted from 1.
pub fn row_and_number(seats_per_row: u16, seat: SeatNo) -> (u16, u16) {
    let width = seats_per_row.max(1);
    (seat.0 / width + 1, seat.0 % width + 1)
}

/// Splits an id into section name, row and number. The section name may contain hyphens.
pub fn parse_seat_id(id: &str) -> Option<(&str, u16, u16)> {
    let (rest, number) = id.rsplit_once('-')?;
    let (section, row) = rest.rsplit_once('-')?;
    let strict = |text: &str| {
        // Signs and leading zeros are refused, so that each seat has exactly one id.
        (text.bytes().all(|byte| byte.is_ascii_digit()) && !text.starts_with('0')).then(|| text.parse::<u16>().ok())?
    };
    (!section.is_empty()).then_some((section, strict(row)?, strict(number)?))
}

/// The seat at a row and number; `None` if the section has no such seat.
pub fn seat_no(rows: u16, seats_per_row: u16, row: u16, number: u16) -> Option<SeatNo> {
    let inside = (1..=rows).contains(&row) && (1..=seats_per_row).contains(&number);
    inside
        .then(|| u32::from(row - 1) * u32::from(seats_per_row) + u32::from(number - 1))
        .and_then(|no| u16::try_from(no).ok())
        .map(SeatNo)
}
