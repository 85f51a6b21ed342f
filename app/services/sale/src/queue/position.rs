//! A buyer's position in a waiting room, computed from a replica. Positions are not stored: the draw
//! determines them.

use ledger::Timestamp;
use ledger::events::EventRules;
use ledger::limits::PASS_DURATION_MS;
use ledger::queue::{BUYERS_PER_SEAT, ClosedRoster, RoomView, WaitingRoomState};

/// Whether a person may choose seats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// The position has not been admitted.
    Ahead,
    Until(Timestamp),
    Ended(Timestamp),
    /// The turn has ended, and the queue is empty: the person may choose again.
    Again,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Position {
    /// Counts from 0; `None` before the draw.
    pub number: Option<u64>,
    /// While the draw is awaited: the closed roster.
    pub awaited_draw: Option<ClosedRoster>,
    /// All positions below this one have been admitted.
    pub cursor: u64,
    pub admit_per_minute: u32,
    /// When the turn ends; `None` until the position is admitted.
    pub admitted_until: Option<Timestamp>,
    /// Everyone else will have been admitted within a second, and seats are left for them.
    pub nobody_waits: bool,
    pub state: WaitingRoomState,
    /// Seats for sale, as last reported by the event's shards.
    pub available: u64,
}

impl Position {
    /// The position of the buyer at `index` of the roster. Everyone who joined after the roster was closed has their index
    /// as position, so the result is right even if this replica does not have the index yet.
    pub fn of(room: RoomView<'_>, rules: &EventRules, index: u64) -> Self {
        let number = match room.people_in_draw() {
            Some(people) if index >= people => Some(index),
            _ => room.draw().and_then(|draw| draw.position(index)),
        };
        let status = room.status(rules);
        let admitted_at = number.and_then(|number| room.reached(number));
        let waiting = status.joined.saturating_sub(status.cursor);
        let is_served_soon = waiting <= u64::from(status.admit_per_minute) / 60
            && waiting.saturating_mul(2) <= status.available;
        Self {
            number,
            awaited_draw: room
                .closed_roster()
                .filter(|_| room.draw().is_none())
                .copied(),
            cursor: status.cursor,
            admit_per_minute: status.admit_per_minute,
            admitted_until: admitted_at.map(|at| at.plus_ms(PASS_DURATION_MS)),
            nobody_waits: waiting == 0 || is_served_soon,
            state: status.state,
            available: status.available,
        }
    }

    pub fn turn(&self, now: Timestamp) -> Turn {
        match self.admitted_until {
            None => Turn::Ahead,
            Some(until) if now < until => Turn::Until(until),
            Some(_) if self.nobody_waits => Turn::Again,
            Some(until) => Turn::Ended(until),
        }
    }

    /// `None` before the draw.
    pub fn people_ahead(&self) -> Option<u64> {
        self.number.map(|number| number.saturating_sub(self.cursor))
    }

    /// The wait at the present rate, rounded up to a tenth of a minute. `None` before the draw, while the waiting room
    /// admits no one, and for positions that it will only admit if seats become free: when few seats are left, only as
    /// many people are admitted as those seats can serve.
    pub fn wait_minutes(&self) -> Option<f64> {
        let ahead = self.people_ahead()?;
        let is_servable = ahead < self.available.saturating_mul(BUYERS_PER_SEAT);
        let admits =
            self.state == WaitingRoomState::Open && self.admit_per_minute > 0 && is_servable;
        admits.then(|| (ahead * 10).div_ceil(u64::from(self.admit_per_minute)) as f64 / 10.0)
    }

    /// The chance that seats are left at the buyer's turn, if each person ahead takes two.
    pub fn odds(&self) -> Option<&'static str> {
        // The next buyer in the queue needs a seat too.
        let ahead = self.people_ahead()?.max(1);
        Some(match self.available {
            left if ahead.saturating_mul(2) <= left => "good",
            left if ahead <= left => "fair",
            _ => "poor",
        })
    }

    /// The same chance as a number of 20. It is never 0 or 20, because both would be a promise.
    pub fn chance_in_20(&self) -> Option<u8> {
        /// Seats for each person ahead, in percent, and the chance. It changes evenly between two of them.
        const STEPS: [(u64, u64); 4] = [(0, 1), (100, 3), (200, 17), (300, 19)];
        let left = self.available.saturating_mul(100) / self.people_ahead()?.max(1);
        let step = STEPS.windows(2).find(|step| left < step[1].0);
        let chance = step.map_or(19, |step| {
            let [(from, least), (to, most)] = [step[0], step[1]];
            least + (left - from) * (most - least) / (to - from)
        });
        Some(chance as u8)
    }
}
