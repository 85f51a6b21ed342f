//! Chooses the seats of sample orders, so that the hall fills as it does when people pick them on the map.

use api_types::client::calls;
use api_types::events::SeatMap;
use catalogue::seat_ids::seat_id;
use ledger::SeatNo;
use workload::random::Rng;

use crate::trial::api::{Api, Error};

/// A party looks at this many places in the hall, and takes the one where it sits closest together.
const LOOKS: usize = 12;
/// Between the positions of seats in different rows.
const ROW_DISTANCE: usize = 1_000;

/// The seats of one event that no sample order has yet, with their positions, section by section and from the front.
pub struct FreeSeats(Vec<(usize, String)>);

impl FreeSeats {
    pub async fn of(api: &Api, event: &str) -> Result<Self, Error> {
        let map: SeatMap = api.send(calls::seats(event).answered_with()).await?;
        let (mut seats, mut rows_before) = (Vec::new(), 0);
        for section in map.sections {
            let width = section.seats_per_row.max(1);
            let states = section.states.bytes().enumerate();
            seats.extend(states.filter(|(_, state)| *state == b'A').map(|(cell, _)| {
                let position = (rows_before + cell / width) * ROW_DISTANCE + cell % width;
                (position, seat_id(&section.name, width as u16, SeatNo(cell as u16)))
            }));
            rows_before += section.states.len() / width;
        }
        Ok(Self(seats))
    }

    /// Takes `count` seats, or all that are left.
    pub fn take(&mut self, count: usize, rng: &mut Rng) -> Vec<String> {
        let count = count.min(self.0.len());
        let starts = self.0.len() - count + 1;
        let spread = |start: &usize| {
            let party = self.0[*start..][..count].windows(2);
            party.filter(|pair| pair[1].0 - pair[0].0 > 1).count()
        };
        // The lower of two numbers prefers the stalls.
        let looks = (0..LOOKS).map(|_| rng.index(starts).min(rng.index(starts)));
        let start = looks.min_by_key(spread).unwrap_or_default();
        let taken = self.0.drain(start..start + count);
        taken.map(|(_, id)| id).collect()
    }
}
