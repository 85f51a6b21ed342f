//! The seat map of an event: its query, its answer, and the part of that which clients in Rust read.

use catalogue::seat_ids::{parse_seat_id, seat_id};
use ledger::SeatNo;
use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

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

/// The states of an event's seats.
// The server writes this answer without the type. `api/tests/client.rs` compares the two.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SeatMapAnswer {
    pub event_id: String,
    /// The sum of the sections' revisions.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revision: u64,
    /// The highest log index of the replicas that were read.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub index: u64,
    /// By how many milliseconds the map can be out of date.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub age_ms: u64,
    pub sections: Vec<SeatMapSection>,
}

/// A seated section has `rows`, `seats_per_row` and `states`. A standing one has `available`, `held` and `sold`.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SeatMapSection {
    pub name: String,
    /// `seated` or `standing`.
    pub kind: String,
    /// Increases with the changes of the section.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub revision: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 65535)]
    pub rows: Option<u16>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 65535)]
    pub seats_per_row: Option<u16>,
    /// One character for each seat, row by row: `A` available, `H` held, `S` sold, `B` blocked, `-` no seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub states: Option<String>,
    /// Positions in `states`, from 0, of the seats that are listed for resale. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub resold: Vec<u16>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub available: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub held: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub sold: Option<u32>,
    /// The number of standing places that are listed for resale. Absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub resold_places: Option<u32>,
}

/// A reader for the answer of `calls::seats`. The server writes that answer without this type, with further members for
/// scripts.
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
