//! Division of the connections and the rate among the kinds of mails.
//!
//! Kinds with waiting mails start them in turns, so each has a share of both limits, and can use what the others leave
//! idle. Some connections are kept for tickets, because a code that has taken one cannot give it back.

use std::time::Duration;

use tokio::time::Instant;

use self::Lane::{Bulk, Codes, LastCodes, Reminders, Retries, Tickets};
use crate::MailLimits;

/// The kind of a source's mails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lane {
    /// Mails about orders, and the outbox of the people's store without its codes.
    Tickets,
    Codes,
    /// They get the turns of `Codes` while none of those waits.
    LastCodes,
    /// Announcements, results of ballots, and reminders of reservations.
    Bulk,
    /// Mails of any source that have failed for a reason of their own.
    Retries,
    /// Reminders of events. They start only while no code waits, and leave half of the connections free.
    Reminders,
}

pub(crate) const LANES: usize = 6;
const ROUND: [Lane; 11] = [
    Codes, Tickets, Codes, Tickets, Codes, Tickets, Codes, Tickets, Bulk, Retries, Reminders,
];
/// How late a start may be without lowering the rate. Timers are too coarse for one start at a time.
const LATE_MAX: Duration = Duration::from_millis(20);

pub(crate) struct Turns {
    limits: MailLimits,
    /// Mails of each lane that have asked to start.
    pub waiting: [usize; LANES],
    sending: [usize; LANES],
    /// The place in [`ROUND`] of the next turn.
    turn: usize,
    /// The earliest start that the rate allows.
    pub next_start: Instant,
}

impl Turns {
    pub fn new(limits: MailLimits, now: Instant) -> Self {
        Self {
            limits,
            waiting: [0; LANES],
            sending: [0; LANES],
            turn: 0,
            next_start: now,
        }
    }

    /// The lane whose mail starts next, with its turn. `None` if no waiting mail can get a connection.
    pub fn next(&self, may_retry: bool) -> Option<(Lane, usize)> {
        let all: usize = self.sending.iter().sum();
        let others = all - self.sending[Tickets as usize];
        let waits = |lane: Lane| self.waiting[lane as usize] > 0;
        let lanes = (self.turn..self.turn + ROUND.len()).map(|turn| turn % ROUND.len());
        let mut lanes = lanes.map(|turn| match ROUND[turn] {
            Codes if !waits(Codes) => (LastCodes, turn),
            lane => (lane, turn),
        });
        let has_room = |lane| match lane {
            Tickets => true,
            Retries if !may_retry => false,
            Retries if self.sending[Retries as usize] >= self.limits.for_retries() => false,
            Reminders => !waits(Codes) && !waits(LastCodes) && others < self.limits.for_retries(),
            _ => others < self.limits.unreserved(),
        };
        let next = lanes.find(|(lane, _)| waits(*lane) && has_room(*lane));
        next.filter(|_| all < self.limits.connections)
    }

    /// Starts a mail in the turn that [`Self::next`] has returned, at `next_start` or later.
    pub fn start(&mut self, lane: Lane, turn: usize, now: Instant) {
        self.sending[lane as usize] += 1;
        self.turn = turn + 1;
        self.next_start += now.duration_since(self.next_start).saturating_sub(LATE_MAX);
        self.next_start += self.limits.interval();
    }

    /// A mail that was not given to the mail server does not count for the rate.
    pub fn finish(&mut self, lane: Lane, was_tried: bool) {
        self.sending[lane as usize] -= 1;
        if !was_tried {
            self.next_start -= self.limits.interval();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn turns(connections: usize, per_minute: Option<u32>, waiting: [usize; LANES]) -> Turns {
        let limits = MailLimits {
            connections,
            per_minute,
        };
        Turns {
            waiting,
            ..Turns::new(limits, Instant::now())
        }
    }

    /// Starts mails until none can get a connection, and returns how many each lane is sending.
    fn fill(turns: &mut Turns) -> [usize; LANES] {
        while let Some((lane, turn)) = turns.next(true) {
            turns.start(lane, turn, turns.next_start);
            turns.waiting[lane as usize] -= 1;
        }
        turns.sending
    }

    #[test]
    fn each_lane_has_a_share_and_can_use_what_the_others_leave_idle() {
        for (connections, waiting, sending) in [
            (18, [99, 99, 99, 99, 0, 0], [8, 8, 0, 2, 0, 0]),
            (16, [99, 99, 0, 0, 0, 0], [8, 8, 0, 0, 0, 0]),
            (16, [99, 0, 0, 0, 0, 0], [16, 0, 0, 0, 0, 0]),
            (16, [3, 99, 99, 0, 0, 0], [3, 13, 0, 0, 0, 0]),
            (16, [0, 3, 99, 0, 0, 0], [0, 3, 11, 0, 0, 0]),
            (16, [0, 0, 0, 0, 99, 0], [0, 0, 0, 0, 7, 0]),
            (16, [0, 99, 0, 0, 99, 0], [0, 12, 0, 0, 2, 0]),
            (256, [0, 999, 0, 0, 0, 0], [0, 224, 0, 0, 0, 0]),
            (1, [0, 99, 0, 0, 0, 0], [0, 1, 0, 0, 0, 0]),
        ] {
            let started = fill(&mut turns(connections, None, waiting));
            assert_eq!(started, sending, "{waiting:?}");
        }
    }

    #[test]
    fn reminders_take_no_turn_and_no_connection_that_a_code_needs() {
        let mut turns = turns(16, None, [0, 0, 0, 0, 0, 99]);
        assert_eq!(fill(&mut turns), [0, 0, 0, 0, 0, 7]);
        turns.waiting[Codes as usize] = 99;
        assert_eq!(fill(&mut turns), [0, 7, 0, 0, 0, 7]);
        (0..7).for_each(|_| turns.finish(Reminders, true));
        assert_eq!(fill(&mut turns), [0, 14, 0, 0, 0, 0]);
    }

    /// Codes and announcements cannot make a ticket wait.
    #[test]
    fn tickets_start_at_once_during_a_rush_and_leave_codes_their_turns() {
        let mut turns = turns(16, None, [0, 99, 0, 99, 0, 0]);
        fill(&mut turns);
        turns.waiting = [99, 99, 0, 0, 0, 0];
        assert_eq!(fill(&mut turns), [2, 12, 0, 2, 0, 0]);
        (0..10).for_each(|_| turns.finish(Codes, true));
        assert_eq!(fill(&mut turns), [7, 7, 0, 2, 0, 0]);
    }

    #[test]
    fn starts_are_spread_evenly_and_idle_time_is_not_saved_up() {
        let mut turns = turns(16, Some(30), [3, 0, 0, 0, 0, 0]);
        let first = turns.next_start;
        fill(&mut turns);
        turns.finish(Tickets, true);
        turns.finish(Tickets, false);
        assert_eq!(turns.next_start - first, Duration::from_secs(4));
        let later = first + Duration::from_secs(600);
        turns.start(Codes, 0, later);
        assert_eq!(turns.next_start - later, Duration::from_secs(2) - LATE_MAX);
        assert_eq!(turns.limits.codes_per_second(None), 0.5);
        assert_eq!(MailLimits::default().codes_per_second(Some(2_000)), 7.0);
    }
}
