//! The seat map of an event: its query, and the part of its answer that clients in Rust read.

use catalogue::seat_ids::{parse_seat_id, seat_id};
use ledger::SeatNo;
use serde::{Deserialize, Serialize};

use crate::schema::IntoParams;

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct SeatQuery {
    /// Name of the only section wanted; all by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// For a stream, instead of `section`: the names of 1 to 100 sections as a JSON array, such as `["A","B"]`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sections: Option<String>,
    /// For a stream: whether it begins with the states of its sections.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<bool>,
    /// `local` (default) or `linearizable`.
    #[param(pattern = "^(local|linearizable)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consistency: Option<String>,
}

/// A reader for the answer of `calls::seats`. The server writes that answer without this type, with further members for scripts.
#[derive(Debug, Default, Deserialize)]
pub struct SeatMap {
    pub sections: Vec<SectionSeats>,
}

impl SeatMap {
    /// Index of a seat's section, and of its state there. `None` if the map does not contain the section.
    fn cell_of(&self, id: &str) -> Option<(usize, usize)> {
        let (name, row, number) = parse_seat_id(id)?;
        let section = self.sections.iter().position(|known| known.name == name)?;
        let seats_per_row = self.sections[section].seats_per_row;
        let cell = (usize::from(row) - 1) * seats_per_row + usize::from(number) - 1;
        Some((section, cell))
    }

    /// `None` if the map does not contain the seat.
    pub fn is_free(&self, id: &str) -> Option<bool> {
        Some(self.state(id)? == 'A')
    }

    /// The letter of a seat's state; `None` if the map does not contain the seat.
    pub fn state(&self, id: &str) -> Option<char> {
        let (section, cell) = self.cell_of(id)?;
        let state = self.sections[section].states.as_bytes().get(cell)?;
        (*state != b'-').then_some(char::from(*state))
    }

    /// Shows these seats as available, for the buyer who holds them.
    pub fn set_free(&mut self, seats: &[String]) {
        for id in seats {
            let Some((section, cell)) = self.cell_of(id) else {
                continue;
            };
            let states = &mut self.sections[section].states;
            if states.is_char_boundary(cell) && cell < states.len() {
                states.replace_range(cell..=cell, "A");
            }
        }
    }
}

#[derive(Debug, Default, Deserialize)]
pub struct SectionSeats {
    pub name: String,
    #[serde(default)]
    pub seats_per_row: usize,
    /// A letter for each seat, `A` for available; empty in a standing section.
    #[serde(default)]
    pub states: String,
    /// The number of available tickets in a standing section.
    #[serde(default)]
    pub available: u64,
    /// Positions in `states` of the seats that are offered for resale.
    #[serde(default)]
    pub resold: Vec<usize>,
    /// The number of resale tickets in a standing section.
    #[serde(default)]
    pub resold_places: usize,
}

impl SectionSeats {
    /// Ids of the seats that are not for sale.
    pub fn blocked_seats(&self) -> impl Iterator<Item = String> {
        let states = self.states.bytes().enumerate();
        let blocked = states.filter(|(_, state)| *state == b'B');
        let seats_per_row = u16::try_from(self.seats_per_row).unwrap_or(u16::MAX);
        blocked.filter_map(move |(cell, _)| {
            let seat = SeatNo(u16::try_from(cell).ok()?);
            Some(seat_id(&self.name, seats_per_row, seat))
        })
    }
}
