//! A buyer's position in a waiting room, computed from a replica. Positions are not stored: the draw
//! determines them.

use api_types::problem::{Code, Problem};
use base::keys::queue_token::QueueTicket;
use ledger::Timestamp;
use ledger::events::EventRules;
use ledger::limits::{LATE_VERIFICATION_MS, PASS_DURATION_MS};
use ledger::queue::{BUYERS_PER_SEAT, ClosedRoster, RoomView, WaitingRoomState};

/// Checks that the roster entry in a queue token was not lost in a restore or a repair. The index of a lost entry may
/// now belong to another person.
pub(super) fn check_entry(room: RoomView<'_>, ticket: &QueueTicket) -> Result<(), Problem> {
    if room.has_lost(ticket.entry) {
        Err(Problem::new(
            Code::QUEUE_TOKEN_INVALID,
            "a restore or a repair has lost this position; join again",
        ))
    } else {
        Ok(())
    }
}

/// Whether a person may choose seats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// The person is still waiting in the queue and has not been admitted.
    Ahead,
    Until(Timestamp),
    Ended(Timestamp),
    /// The person's time to choose seats has ended, but they may choose again because no one else is waiting.
    Again,
}

/// The time by which a person in the queue has to verify their email address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verification {
    Later,
    /// The person will soon be admitted from the queue, and has to verify their email address now.
    Now,
    /// The person's turn has come, but their email address is unverified. They lose their position in the queue unless
    /// they verify the address by this time.
    Until(Timestamp),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Position {
    /// The position in the queue, counted from 0; `None` before the draw.
    pub number: Option<u64>,
    /// Whether the buyer has lost in a ticket lottery (ballot), because their position is behind the last winning
    /// position.
    pub has_lost: bool,
    /// The size, Merkle root and closing time of the waiting room's roster (the people who take part in the draw). It
    /// is set only while the roster is closed and the draw has not been made yet.
    pub awaited_draw: Option<ClosedRoster>,
    /// The number of people who are ahead in the queue and not yet admitted; `None` before the draw.
    pub people_ahead: Option<u64>,
    /// The number of people ahead in the queue who had missed their turn because their email address was not verified,
    /// and have verified it since.
    pub late_ahead: u64,
    /// The expected percentage of the people ahead in the queue who will verify their email address and take their
    /// turn. People who verified only after their turn had come are counted separately.
    pub verified_percent: u8,
    /// When the email address has to be verified; `None` if it already is.
    pub verification: Option<Verification>,
    pub admit_per_minute: u32,
    /// The end of the period in which the buyer may hold seats; `None` until the buyer is admitted. It moves on during
    /// a pause.
    pub admitted_until: Option<Timestamp>,
    /// Whether the queue is practically empty: all who still wait will be admitted within a second, and seats are left
    /// for them.
    pub nobody_waits: bool,
    pub state: WaitingRoomState,
    /// Seats for sale, as last reported by the event's shards.
    pub available: u64,
}

impl Position {
    /// Computes the queue position of the holder of a queue token. A person who joined after the roster was closed does
    /// not take part in the draw, and is queued in the order of joining. That position can be computed even if this
    /// replica has not applied the join yet.
    pub fn of(room: RoomView<'_>, rules: &EventRules, ticket: &QueueTicket, now: Timestamp) -> Self {
        let index = ticket.entry.index;
        let number = match room.people_in_draw() {
            Some(people) if index >= people => Some(index),
            _ => room.draw().and_then(|draw| draw.position(index)),
        };
        let status = room.status(rules);
        let (late_ahead, reached_at) = match ticket.entry.late {
            Some(late) => room.late_turn(late, now),
            None => match number.and_then(|number| room.reached(number, now)) {
                Some(at) => (0, Some(at)),
                None => (status.late, None),
            },
        };
        let people_ahead = number.map(|number| number.saturating_sub(status.cursor) + late_ahead);
        let verification = (!ticket.is_verified).then(|| match reached_at {
            Some(at) => Verification::Until(at.plus_ms(LATE_VERIFICATION_MS)),
            None if number.is_some_and(|number| number < status.called) => Verification::Now,
            None => Verification::Later,
        });
        let admitted_at = reached_at.filter(|_| ticket.is_verified);
        let waiting = status.waiting;
        let is_served_soon =
            waiting <= u64::from(status.admit_per_minute) / 60 && waiting.saturating_mul(2) <= status.available;
        Self {
            number,
            has_lost: rules
                .ballot()
                .is_some_and(|ballot| number >= Some(status.cursor.max(ballot.winners.into()))),
            awaited_draw: room.closed_roster().filter(|_| room.draw().is_none()).copied(),
            people_ahead,
            late_ahead,
            verified_percent: status.verified_percent,
            verification,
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

    /// The expected number of people who will be admitted before this position; `None` before the draw.
    pub fn admitted_ahead(&self) -> Option<u64> {
        let others = self.people_ahead? - self.late_ahead;
        Some(self.late_ahead + (others * u64::from(self.verified_percent)).div_ceil(100))
    }

    /// The buyer's expected wait in minutes at the current admission rate, rounded up to a tenth. `None` before the
    /// draw, and while the waiting room admits no one. Also `None` if the buyer has lost a ticket lottery, or if too
    /// few seats are left for the buyer's position to be admitted.
    pub fn wait_minutes(&self) -> Option<f64> {
        let ahead = self.admitted_ahead()?;
        let is_servable = ahead < self.available.saturating_mul(BUYERS_PER_SEAT);
        let admits = self.state == WaitingRoomState::Open && self.admit_per_minute > 0 && is_servable && !self.has_lost;
        admits.then(|| (ahead * 10).div_ceil(u64::from(self.admit_per_minute)) as f64 / 10.0)
    }

    /// The chance that seats are left at the buyer's turn: `good` with two available seats for each person ahead,
    /// `fair` with one, and otherwise `poor`. `None` before the draw.
    pub fn odds(&self) -> Option<&'static str> {
        // The next buyer in the queue needs a seat too.
        let ahead = self.admitted_ahead()?.max(1);
        Some(match self.available {
            left if ahead.saturating_mul(2) <= left => "good",
            left if ahead <= left => "fair",
            _ => "poor",
        })
    }

    /// The chance that seats are left at the buyer's turn, as a number n that means "n in 20". The number is between 1
    /// and 19, so that the estimate never claims certainty. `None` before the draw.
    pub fn chance_in_20(&self) -> Option<u8> {
        /// Points between which a buyer's chance of getting seats is interpolated. Each pair is the number of available
        /// seats per 100 people ahead in the queue, and the resulting chance in twentieths.
        const STEPS: [(u64, u64); 4] = [(0, 1), (100, 3), (200, 17), (300, 19)];
        let left = self.available.saturating_mul(100) / self.admitted_ahead()?.max(1);
        let step = STEPS.windows(2).find(|step| left < step[1].0);
        let chance = step.map_or(19, |step| {
            let [(from, least), (to, most)] = [step[0], step[1]];
            least + (left - from) * (most - least) / (to - from)
        });
        Some(chance as u8)
    }
}
