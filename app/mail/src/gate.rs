//! Admission of mails to the mail server: within its limits ([`Turns`]), and one at a time while it accepts none.
//!
//! One wrong password would otherwise lead to a refused login for every mail that is due, for which providers block accounts.
//! While the gate is closed, one mail at a time is tried, with growing pauses; the others wait. Several refusals in a row count
//! as a closed server too: a used-up quota is reported for each recipient.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{Notify, Semaphore, SemaphorePermit};
use tokio::time::{Instant, sleep_until};

use crate::turns::{LANES, Turns};
use crate::{Lane, MailAnswer, MailLimits, Obstacle};

/// Tickets are drawn on a few of the machine's cores, beside a sale that may be running.
const WRITING_MAX: usize = 4;
/// A mail that starts later than this after the last one may have to open a session, so its time is not measured.
const BUSY: Duration = Duration::from_secs(10);
/// A measured time has the weight of one in this many.
const SMOOTHING: u32 = 16;
/// Refusals without an accepted mail in between, after which the gate closes.
const REFUSED_IN_A_ROW_MAX: u32 = 10;
const PAUSE_MAX: Duration = Duration::from_secs(60);

/// The pause after `tries`: short after the first ones, because a code for signing in is waited for.
pub(crate) fn pause(tries: u32, max: Duration) -> Duration {
    let seconds = u64::from(tries).pow(2);
    Duration::from_secs(seconds).min(max)
}

/// Shared by everything that sends mails through one transport.
pub struct Gate {
    pub(crate) limits: MailLimits,
    state: Mutex<State>,
    /// For each lane, held by the mail that has waited longest. Only these mails watch the state.
    first: [tokio::sync::Mutex<()>; LANES],
    changed: Notify,
    writing: Semaphore,
}

struct State {
    turns: Turns,
    /// Whether the server has shown that it accepts mails. At the start it has not, so the first mail goes alone.
    is_open: bool,
    /// Why it is closed, and when the next mail is tried.
    closed: Option<(Obstacle, Instant)>,
    /// A mail that started while the gate was closed has no answer yet.
    is_trying: bool,
    /// Failed tries since it was closed.
    tries: u32,
    refused_in_a_row: u32,
    last_sent: Option<Instant>,
    code_time: Option<Duration>,
}

/// A mail that counts as waiting in its lane.
struct Waiting<'a>(&'a Gate, Lane);

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        self.0.state().turns.waiting[self.1 as usize] -= 1;
        self.0.changed.notify_waiters();
    }
}

/// The permission to write and try one mail.
pub(crate) struct Pass<'a> {
    gate: &'a Gate,
    lane: Lane,
    /// The gate was closed.
    is_trying: bool,
    /// Held by a ticket until it is written.
    writing: Option<SemaphorePermit<'a>>,
    written_at: Option<Instant>,
    /// Another mail was sent shortly before.
    is_busy: bool,
}

impl Drop for Pass<'_> {
    fn drop(&mut self) {
        let mut state = self.gate.state();
        state.turns.finish(self.lane, self.written_at.is_some());
        state.is_trying &= !self.is_trying;
        drop(state);
        self.gate.changed.notify_waiters();
    }
}

impl Gate {
    pub fn new(limits: MailLimits) -> Self {
        Self {
            limits,
            state: Mutex::new(State {
                turns: Turns::new(limits, Instant::now()),
                is_open: false,
                closed: None,
                is_trying: false,
                tries: 0,
                refused_in_a_row: 0,
                last_sent: None,
                code_time: None,
            }),
            first: Default::default(),
            changed: Notify::new(),
            writing: Semaphore::new(WRITING_MAX),
        }
    }

    fn state(&self) -> std::sync::MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Why no mails are accepted at present.
    pub(crate) fn obstacle(&self) -> Option<Obstacle> {
        self.state().closed.map(|(obstacle, _)| obstacle)
    }

    /// How long the mail server has lately taken for a sign-in code.
    pub fn code_time(&self) -> Option<Duration> {
        self.state().code_time
    }

    /// Waits for this mail's turn. The mails of a lane start in the order of their calls.
    pub(crate) async fn pass(&self, lane: Lane) -> Pass<'_> {
        let writing = match lane {
            Lane::Tickets => Some(self.writing.acquire().await.expect("it is never closed")),
            _ => None,
        };
        self.state().turns.waiting[lane as usize] += 1;
        let _waiting = Waiting(self, lane);
        let _first = self.first[lane as usize].lock().await;
        loop {
            let changed = self.changed.notified();
            match self.try_pass(lane) {
                Ok(mut pass) => {
                    pass.writing = writing;
                    return pass;
                }
                Err(None) => changed.await,
                Err(Some(until)) => tokio::select! {
                    biased;
                    () = changed => {}
                    () = sleep_until(until) => {}
                },
            }
        }
    }

    /// # Errors
    /// When the mail can start if nothing changes; `None` if it has to wait for another one.
    fn try_pass(&self, lane: Lane) -> Result<Pass<'_>, Option<Instant>> {
        let (mut state, now) = (self.state(), Instant::now());
        let next = state.turns.next().filter(|(next, _)| *next == lane);
        let turn = next.filter(|_| state.is_open || !state.is_trying);
        let turn = turn.ok_or(None)?;
        let paused = state.closed.map_or(now, |(_, until)| until);
        let start = paused.max(state.turns.next_start);
        if start > now {
            return Err(Some(start));
        }
        state.turns.start(turn, now);
        let is_trying = !state.is_open;
        state.is_trying |= is_trying;
        Ok(Pass {
            gate: self,
            lane,
            is_trying,
            writing: None,
            written_at: None,
            is_busy: state.last_sent.is_some_and(|at| now < at + BUSY),
        })
    }
}

impl Pass<'_> {
    /// The mail is written, and goes to the mail server.
    pub(crate) fn begin_sending(&mut self) {
        (self.writing, self.written_at) = (None, Some(Instant::now()));
    }

    /// Opens or closes the gate, depending on what the server has answered.
    pub(crate) fn report(self, answer: &MailAnswer) {
        let mut state = self.gate.state();
        if *answer == MailAnswer::Sent {
            state.last_sent = Some(Instant::now());
            let is_code = matches!(self.lane, Lane::Codes | Lane::LastCodes);
            if let Some(began) = self.written_at.filter(|_| is_code && self.is_busy) {
                let took = began.elapsed();
                let before = state.code_time.unwrap_or(took);
                state.code_time = Some((before * (SMOOTHING - 1) + took) / SMOOTHING);
            }
        }
        let closes = match answer {
            MailAnswer::Sent | MailAnswer::Undeliverable { .. } => {
                state.refused_in_a_row = 0;
                None
            }
            MailAnswer::Later { obstacle, .. } => {
                state.refused_in_a_row += u32::from(*obstacle == Obstacle::Refused);
                let is_closed =
                    obstacle.concerns_all() || state.refused_in_a_row >= REFUSED_IN_A_ROW_MAX;
                is_closed.then_some(*obstacle)
            }
        };
        match closes {
            None => {
                state.is_open = true;
                state.closed = None;
                state.tries = 0;
            }
            // Others that were on their way when the gate was closed say nothing new.
            Some(_) if !state.is_open && !self.is_trying => {}
            Some(obstacle) => {
                state.is_open = false;
                state.tries += 1;
                let until = Instant::now() + pause(state.tries, PAUSE_MAX);
                state.closed = Some((obstacle, until));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    fn later(obstacle: Obstacle) -> MailAnswer {
        let reason = String::new();
        MailAnswer::Later { obstacle, reason }
    }

    #[tokio::test]
    async fn a_wrong_password_is_tried_by_one_mail_at_a_time_until_a_mail_is_accepted() {
        let gate = Gate::new(MailLimits::default());
        let first = gate.pass(Lane::Codes).await;
        assert!(gate.pass(Lane::Codes).now_or_never().is_none());
        first.report(&later(Obstacle::Login));
        assert_eq!(gate.obstacle(), Some(Obstacle::Login));
        // The first pause takes a second.
        let second = gate.pass(Lane::Codes).await;
        assert!(gate.pass(Lane::Codes).now_or_never().is_none());
        // A mail that cannot be written says nothing about the server, and the next one is tried.
        drop(second);
        gate.pass(Lane::Codes).await.report(&MailAnswer::Sent);
        assert_eq!(gate.obstacle(), None);
        let both = (gate.pass(Lane::Codes).await, gate.pass(Lane::Codes).await);
        drop(both);
    }

    #[tokio::test]
    async fn a_free_connection_goes_to_the_next_turn_and_a_dropped_mail_gives_up_its_place() {
        let gate = Gate::new(MailLimits {
            connections: 1,
            per_minute: None,
        });
        gate.pass(Lane::Codes).await.report(&MailAnswer::Sent);
        let mut sending = gate.pass(Lane::Codes).await;
        let lanes = [Lane::LastCodes, Lane::Codes, Lane::Tickets];
        let [mut last, mut code, mut ticket] = lanes.map(|lane| gate.pass(lane).boxed());
        for waiting in [&mut last, &mut code, &mut ticket] {
            assert!(waiting.now_or_never().is_none());
        }
        assert_eq!(gate.code_time(), None);
        sending.begin_sending();
        sending.report(&MailAnswer::Sent);
        assert!(gate.code_time().is_some());
        assert!((&mut code).now_or_never().is_none());
        assert!(ticket.now_or_never().is_some());
        assert!((&mut last).now_or_never().is_none());
        drop(code);
        assert!(last.now_or_never().is_some());
    }

    #[tokio::test]
    async fn refused_mails_close_the_gate_only_if_no_other_is_accepted() {
        let gate = Gate::new(MailLimits::default());
        for _ in 0..3 {
            for _ in 1..REFUSED_IN_A_ROW_MAX {
                gate.pass(Lane::Codes)
                    .await
                    .report(&later(Obstacle::Refused));
                gate.pass(Lane::Codes)
                    .await
                    .report(&later(Obstacle::Recipient));
            }
            assert_eq!(gate.obstacle(), None);
            gate.pass(Lane::Codes).await.report(&MailAnswer::Sent);
        }
        for _ in 0..REFUSED_IN_A_ROW_MAX {
            gate.pass(Lane::Codes)
                .await
                .report(&later(Obstacle::Refused));
        }
        assert_eq!(gate.obstacle(), Some(Obstacle::Refused));
    }
}
