//! Keeps mails back while the mail server accepts none.
//!
//! One wrong password would otherwise lead to a refused login for every mail that is due, for which providers block accounts.
//! While the gate is closed, one mail at a time is tried, with growing pauses; the others wait. Several refusals in a row count
//! as a closed server too: a used-up quota is reported for each recipient.
//!
//! Codes for signing in are urgent. While some are being sent, other mails go one by one.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::MutexGuard;
use tokio::time::{Instant, sleep_until};

use crate::{MailAnswer, Obstacle};

/// Refusals without an accepted mail in between, after which the gate closes.
const REFUSED_IN_A_ROW_MAX: u32 = 10;
const PAUSE_MAX: Duration = Duration::from_secs(60);

/// The pause after `tries`: short after the first ones, because a code for signing in is waited for.
pub(crate) fn pause(tries: u32, max: Duration) -> Duration {
    let seconds = u64::from(tries).pow(2);
    Duration::from_secs(seconds).min(max)
}

/// Shared by everything that sends mails through one transport.
#[derive(Default)]
pub struct Gate {
    state: Mutex<State>,
    /// Held by the mail that is tried while the gate is closed.
    trying: tokio::sync::Mutex<()>,
    /// Urgent mails that are being sent.
    urgent: AtomicUsize,
    /// Held by the one other mail that is sent meanwhile.
    beside: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct State {
    /// Whether the server has shown that it accepts mails. At the start it has not, so the first mail goes alone.
    is_open: bool,
    /// Why it is closed, and when the next mail is tried.
    closed: Option<(Obstacle, Instant)>,
    /// Failed tries since it was closed.
    tries: u32,
    refused_in_a_row: u32,
}

/// The permission to try one mail.
pub(crate) struct Pass<'a> {
    gate: &'a Gate,
    /// The gate was closed.
    trying: Option<MutexGuard<'a, ()>>,
    is_urgent: bool,
    /// Urgent mails were being sent.
    beside: Option<MutexGuard<'a, ()>>,
}

impl Drop for Pass<'_> {
    fn drop(&mut self) {
        if self.is_urgent {
            self.gate.urgent.fetch_sub(1, Ordering::Relaxed);
        }
    }
}

impl Gate {
    fn state(&self) -> std::sync::MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Why no mails are accepted at present.
    pub(crate) fn obstacle(&self) -> Option<Obstacle> {
        self.state().closed.map(|(obstacle, _)| obstacle)
    }

    /// Waits until the gate is open, or until it is this mail's turn to try.
    pub(crate) async fn pass(&self, is_urgent: bool) -> Pass<'_> {
        let mut pass = Pass {
            gate: self,
            trying: None,
            is_urgent,
            beside: None,
        };
        if is_urgent {
            self.urgent.fetch_add(1, Ordering::Relaxed);
        } else if self.urgent.load(Ordering::Relaxed) > 0 {
            pass.beside = Some(self.beside.lock().await);
        }
        if self.state().is_open {
            return pass;
        }
        let trying = self.trying.lock().await;
        let (is_open, closed) = {
            let state = self.state();
            (state.is_open, state.closed)
        };
        if is_open {
            return pass;
        }
        if let Some((_, until)) = closed {
            sleep_until(until).await;
        }
        pass.trying = Some(trying);
        pass
    }
}

impl Pass<'_> {
    /// Opens or closes the gate, depending on what the server has answered.
    pub(crate) fn report(self, answer: &MailAnswer) {
        let mut state = self.gate.state();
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
            Some(_) if !state.is_open && self.trying.is_none() => {}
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
        let gate = Gate::default();
        let first = gate.pass(true).await;
        assert!(gate.pass(true).now_or_never().is_none());
        first.report(&later(Obstacle::Login));
        assert_eq!(gate.obstacle(), Some(Obstacle::Login));
        // The first pause takes a second.
        let second = gate.pass(true).await;
        assert!(gate.pass(true).now_or_never().is_none());
        // A mail that cannot be written says nothing about the server, and the next one is tried.
        drop(second);
        gate.pass(true).await.report(&MailAnswer::Sent);
        assert_eq!(gate.obstacle(), None);
        let both = (gate.pass(true).await, gate.pass(true).await);
        drop(both);
    }

    /// Notices of a changed event to tens of thousands of people held up the codes of those who wanted to buy.
    #[tokio::test]
    async fn other_mails_go_one_by_one_while_codes_are_sent() {
        let gate = Gate::default();
        gate.pass(true).await.report(&MailAnswer::Sent);
        let tickets = [gate.pass(false).await, gate.pass(false).await];
        drop(tickets);
        let code = gate.pass(true).await;
        let ticket = gate.pass(false).await;
        assert!(gate.pass(false).now_or_never().is_none());
        let other_code = gate.pass(true).now_or_never();
        assert!(other_code.is_some());
        drop((other_code, ticket));
        gate.pass(false).await.report(&MailAnswer::Sent);
        drop(code);
        drop([gate.pass(false).await, gate.pass(false).await]);
    }

    #[tokio::test]
    async fn refused_mails_close_the_gate_only_if_no_other_is_accepted() {
        let gate = Gate::default();
        for _ in 0..3 {
            for _ in 1..REFUSED_IN_A_ROW_MAX {
                gate.pass(true).await.report(&later(Obstacle::Refused));
                gate.pass(true).await.report(&later(Obstacle::Recipient));
            }
            assert_eq!(gate.obstacle(), None);
            gate.pass(true).await.report(&MailAnswer::Sent);
        }
        for _ in 0..REFUSED_IN_A_ROW_MAX {
            gate.pass(true).await.report(&later(Obstacle::Refused));
        }
        assert_eq!(gate.obstacle(), Some(Obstacle::Refused));
    }
}
