//! Admission of mails to the mail server: within its limits ([`Turns`]), and one at a time while it accepts no session.
//!
//! One wrong password would otherwise lead to a refused login for every mail that is due, for which providers block
//! accounts. While the gate is closed, one mail at a time is tried, with growing pauses; the others wait.
//!
//! Only a failure before the server has seen anything of a mail closes the gate. Later failures can be caused by any
//! visitor, who chooses the recipient, and a series of them looks like a used-up quota. They therefore slow down only
//! [`Lane::Retries`].

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{Notify, RwLock, RwLockReadGuard, Semaphore, SemaphorePermit};
use tokio::time::{Instant, sleep_until};

use crate::turns::{LANES, Turns};
use crate::{Lane, MailAnswer, MailLimits, Obstacle};

/// Tickets are drawn on a few of the machine's cores, beside a sale that may be running.
const WRITING_MAX: usize = 4;
/// A mail that starts later than this after the last one may have to open a session, so its time is not measured.
const BUSY: Duration = Duration::from_secs(10);
/// A measured time has the weight of one in this many.
const SMOOTHING: u32 = 16;
/// Refusals without an accepted mail in between, from which on the server may be refusing everything.
const REFUSED_IN_A_ROW_MAX: u32 = 10;
/// The time between the starts of two retries while that is so.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// Longest time for which a trial keeps other mails waiting. The server may stall on its recipient.
const TRIAL_MAX: Duration = Duration::from_secs(10);
const PAUSE_MAX: Duration = Duration::from_secs(60);
/// Failed connections in a row, or different mails that were refused in a row, which are a [`Refusal`].
const FAILURES_OF_REFUSAL: u32 = 3;
/// Fewer mails are a [`Refusal`] too if they are still refused after this time, and none was accepted meanwhile.
const REFUSAL_PATIENCE: Duration = Duration::from_mins(2);
/// A mail that is due is retried within an hour. After this time without a try, the mails have expired or another node
/// sends them.
const REFUSAL_AGE_MAX: Duration = Duration::from_mins(65);

/// The mail server accepts no mails, whatever their recipients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub obstacle: Obstacle,
    /// The server's last reply, without the recipient's address.
    pub reply: String,
}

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
    /// The same for retries, which take it after their turn. With `writing`, they would hold up new tickets while they
    /// are slowed down.
    writing_again: Semaphore,
    /// Locked for reading while a mail is being sent or its result is not in the log, and for writing by
    /// [`Self::stop`].
    unrecorded: RwLock<()>,
}

struct State {
    turns: Turns,
    /// Whether the server has shown that it accepts mails. At the start it has not, so the first mail goes alone.
    is_open: bool,
    /// Why it is closed, and when the next mail is tried.
    closed: Option<(Obstacle, Instant)>,
    /// A trial, which is a mail that started while the gate was not open, has no answer yet. Others wait for it until
    /// this time.
    trial_until: Option<Instant>,
    /// Failed tries since it was closed.
    tries: u32,
    refused_in_a_row: u32,
    /// The first tries among them, so that one bad address counts once.
    refused_mails: u32,
    /// The first tries among them whose replies did not blame the recipient.
    refused_by_server: u32,
    /// The end of [`REFUSAL_PATIENCE`] after the first of those.
    patient_until: Option<Instant>,
    /// The result of the last [`MailTransport::try_login`](crate::MailTransport::try_login), until a mail is accepted.
    refused_login: Option<Refusal>,
    /// The last failure that did not blame a recipient, and its time.
    last_failure: Option<(Refusal, Instant)>,
    /// The earliest start of a retry.
    next_retry: Instant,
    last_sent: Option<Instant>,
    code_time: Option<Duration>,
}

impl State {
    fn is_refusing(&self) -> bool {
        self.refused_in_a_row >= REFUSED_IN_A_ROW_MAX
    }

    /// A mail that was refused is a trial only if no other mail waits.
    fn may_retry(&self, now: Instant) -> bool {
        let waiting = self.turns.waiting;
        let are_alone = waiting.iter().sum::<usize>() == waiting[Lane::Retries as usize];
        now >= self.next_retry && (self.is_open || are_alone)
    }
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
pub(crate) struct SendPermit<'a> {
    gate: &'a Gate,
    lane: Lane,
    /// [`State::trial_until`], if this mail is a trial.
    trial_until: Option<Instant>,
    /// Held by a ticket until it is written.
    writing: Option<SemaphorePermit<'a>>,
    written_at: Option<Instant>,
    /// Another mail was sent shortly before.
    is_busy: bool,
}

impl Drop for SendPermit<'_> {
    fn drop(&mut self) {
        let mut state = self.gate.state();
        state.turns.finish(self.lane, self.written_at.is_some());
        if state.trial_until == self.trial_until {
            state.trial_until = None;
        }
        if self.lane == Lane::Retries && self.written_at.is_none() {
            state.next_retry = Instant::now();
        }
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
                trial_until: None,
                tries: 0,
                refused_in_a_row: 0,
                refused_mails: 0,
                refused_by_server: 0,
                patient_until: None,
                refused_login: None,
                last_failure: None,
                next_retry: Instant::now(),
                last_sent: None,
                code_time: None,
            }),
            first: Default::default(),
            changed: Notify::new(),
            writing: Semaphore::new(WRITING_MAX),
            writing_again: Semaphore::new(WRITING_MAX / 2),
            unrecorded: RwLock::new(()),
        }
    }

    fn state(&self) -> std::sync::MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts no more mails, and returns when the results of all others are in the log, so that the next leader repeats
    /// none. If it is cancelled, mails start again.
    pub async fn stop(&self) {
        std::mem::forget(self.unrecorded.write().await);
    }

    /// Makes [`Self::stop`] wait until the guard is dropped. Never returns after a stop.
    pub(crate) async fn delay_stop(&self) -> RwLockReadGuard<'_, ()> {
        self.unrecorded.read().await
    }

    /// Why no mails are accepted at present.
    pub(crate) fn obstacle(&self) -> Option<Obstacle> {
        self.state().closed.map(|(obstacle, _)| obstacle)
    }

    /// Why the server accepts no mails, if it does not. The next accepted mail ends that.
    pub fn refusal(&self) -> Option<Refusal> {
        let state = self.state();
        let is_closed = state
            .closed
            .is_some_and(|(obstacle, _)| obstacle != Obstacle::Connection || state.tries >= FAILURES_OF_REFUSAL);
        let is_refusing = is_closed || state.refused_by_server >= FAILURES_OF_REFUSAL;
        let of_mails = state.last_failure.as_ref().filter(|(_, at)| {
            let has_lasted = state.patient_until.is_some_and(|until| *at >= until);
            (is_refusing || has_lasted) && at.elapsed() < REFUSAL_AGE_MAX
        });
        let of_mails = of_mails.map(|(refusal, _)| refusal);
        of_mails.or(state.refused_login.as_ref()).cloned()
    }

    /// Records the result of a login without a mail. It holds up no mail.
    pub fn report_login(&self, result: Result<(), Refusal>) {
        self.state().refused_login = result.err();
    }

    /// Whether the server has refused many mails since it last accepted one.
    pub(crate) fn is_refusing(&self) -> bool {
        self.state().is_refusing()
    }

    /// How many different mails the server has refused since it last accepted one.
    pub(crate) fn refused_mails(&self) -> u32 {
        self.state().refused_mails
    }

    /// Waits for the turn of a mail of `lane` that has failed for a reason of its own.
    pub(crate) async fn pass_again(&self, lane: Lane) -> SendPermit<'_> {
        let mut pass = self.pass(Lane::Retries).await;
        if lane == Lane::Tickets {
            let writing = self.writing_again.acquire().await;
            pass.writing = Some(writing.expect("it is never closed"));
        }
        pass
    }

    /// How long the mail server has lately taken for a sign-in code.
    pub fn code_time(&self) -> Option<Duration> {
        self.state().code_time
    }

    /// Waits for this mail's turn. The mails of a lane start in the order of their calls.
    pub(crate) async fn pass(&self, lane: Lane) -> SendPermit<'_> {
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
    fn try_pass(&self, lane: Lane) -> Result<SendPermit<'_>, Option<Instant>> {
        let (mut state, now) = (self.state(), Instant::now());
        if lane == Lane::Retries && state.next_retry > now {
            return Err(Some(state.next_retry));
        }
        let next = state.turns.next(state.may_retry(now));
        let (_, turn) = next.filter(|(next, _)| *next == lane).ok_or(None)?;
        let paused = state.closed.map_or(now, |(_, until)| until);
        let trial_ends = state.trial_until.filter(|_| !state.is_open).unwrap_or(now);
        let start = paused.max(trial_ends).max(state.turns.next_start);
        if start > now {
            return Err(Some(start));
        }
        state.turns.start(lane, turn, now);
        if lane == Lane::Retries && state.is_refusing() {
            state.next_retry = now + RETRY_INTERVAL;
        }
        let trial_until = (!state.is_open).then_some(now + TRIAL_MAX);
        state.trial_until = trial_until;
        Ok(SendPermit {
            gate: self,
            lane,
            trial_until,
            writing: None,
            written_at: None,
            is_busy: state.last_sent.is_some_and(|at| now < at + BUSY),
        })
    }
}

impl SendPermit<'_> {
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
        if let MailAnswer::Later { obstacle, reason } | MailAnswer::Refused { obstacle, reason } = answer
            && !matches!(obstacle, Obstacle::Recipient | Obstacle::Unwritten)
        {
            let is_first = matches!(answer, MailAnswer::Refused { .. }) && self.lane != Lane::Retries;
            state.refused_by_server = state.refused_by_server.saturating_add(u32::from(is_first));
            if is_first && state.patient_until.is_none() {
                state.patient_until = Some(Instant::now() + REFUSAL_PATIENCE);
            }
            let (obstacle, reply) = (*obstacle, reason.clone());
            state.last_failure = Some((Refusal { obstacle, reply }, Instant::now()));
        }
        let closes = match answer {
            MailAnswer::Sent => {
                state.refused_in_a_row = 0;
                state.refused_mails = 0;
                state.refused_by_server = 0;
                state.patient_until = None;
                state.refused_login = None;
                None
            }
            MailAnswer::Undeliverable { .. } => None,
            MailAnswer::Refused { obstacle, .. } if probes::planted!(RefusalClosesGate) => Some(*obstacle),
            // The connection, the login and the sender were accepted.
            MailAnswer::Refused { .. } => {
                state.refused_in_a_row = state.refused_in_a_row.saturating_add(1);
                let is_first = u32::from(self.lane != Lane::Retries);
                state.refused_mails = state.refused_mails.saturating_add(is_first);
                None
            }
            MailAnswer::Later { obstacle, .. } if obstacle.concerns_all() => Some(*obstacle),
            // The mail has not reached the server.
            MailAnswer::Later { .. } => return,
        };
        match closes {
            None => {
                state.is_open = true;
                state.closed = None;
                state.tries = 0;
            }
            // Others that were on their way when the gate was closed say nothing new.
            Some(_) if !state.is_open && self.trial_until.is_none() => {}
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
    async fn refusals_slow_down_only_retries_and_only_until_a_mail_is_accepted() {
        let gate = Gate::new(MailLimits::default());
        for obstacle in Obstacle::ALL {
            for _ in 0..REFUSED_IN_A_ROW_MAX {
                let pass = gate.pass(Lane::Codes).now_or_never();
                let reason = String::new();
                pass.expect("first tries do not wait")
                    .report(&MailAnswer::Refused { obstacle, reason });
                assert_eq!(gate.obstacle(), None);
            }
        }
        assert!(gate.is_refusing());
        let before = Instant::now();
        let retry = gate.pass_again(Lane::Tickets).await;
        assert!(gate.state().next_retry >= before + RETRY_INTERVAL);
        // A mail that was not written does not count.
        drop(retry);
        assert!(gate.pass_again(Lane::Tickets).now_or_never().is_some());
        gate.pass(Lane::Codes).await.report(&MailAnswer::Sent);
        assert!(!gate.is_refusing());
    }

    #[tokio::test]
    async fn bad_recipients_are_no_refusal_of_the_server_but_a_series_after_data_is() {
        let gate = Gate::new(MailLimits::default());
        let refuse = async |lane, obstacle| {
            let reason = "554 Message rejected".to_owned();
            gate.pass(lane).await.report(&MailAnswer::Refused { obstacle, reason });
            gate.refusal().map(|it| it.reply)
        };
        for _ in 0..FAILURES_OF_REFUSAL {
            assert_eq!(refuse(Lane::Codes, Obstacle::Recipient).await, None);
            assert_eq!(refuse(Lane::Retries, Obstacle::Refused).await, None);
        }
        for _ in 1..FAILURES_OF_REFUSAL {
            assert_eq!(refuse(Lane::Codes, Obstacle::Refused).await, None);
        }
        let reply = refuse(Lane::Codes, Obstacle::Refused).await;
        assert_eq!(reply.as_deref(), Some("554 Message rejected"));
        gate.pass(Lane::Codes).await.report(&MailAnswer::Sent);
        assert_eq!(gate.refusal(), None);
        gate.pass(Lane::Codes).await.report(&later(Obstacle::Sender));
        assert_eq!(gate.refusal().map(|it| it.obstacle), Some(Obstacle::Sender));
    }

    #[tokio::test]
    async fn one_mail_is_a_refusal_if_it_stays_refused_and_none_is_accepted() {
        let gate = Gate::new(MailLimits::default());
        let refuse = async |lane| {
            let (obstacle, reason) = (Obstacle::Refused, "550 5.4.5 Daily limit".to_owned());
            gate.pass(lane).await.report(&MailAnswer::Refused { obstacle, reason });
            gate.refusal().is_some()
        };
        assert!(!refuse(Lane::Codes).await);
        assert!(!refuse(Lane::Retries).await);
        assert!(gate.state().patient_until.replace(Instant::now()).is_some());
        assert!(refuse(Lane::Retries).await);
        gate.pass(Lane::Codes).await.report(&MailAnswer::Sent);
        // Another mail was accepted, so the fault is this one's.
        assert!(!refuse(Lane::Retries).await);
        assert_eq!(gate.state().patient_until, None);
    }

    #[tokio::test]
    async fn a_refused_login_is_a_refusal_until_a_login_or_a_mail_is_accepted() {
        let gate = Gate::new(MailLimits::default());
        let refusal = Refusal {
            obstacle: Obstacle::Login,
            reply: "535 Revoked".to_owned(),
        };
        gate.report_login(Err(refusal.clone()));
        assert_eq!(gate.refusal(), Some(refusal.clone()));
        gate.report_login(Ok(()));
        assert_eq!(gate.refusal(), None);
        gate.report_login(Err(refusal));
        gate.pass(Lane::Codes).await.report(&MailAnswer::Sent);
        assert_eq!(gate.refusal(), None);
    }

    #[tokio::test]
    async fn a_refused_mail_is_no_trial_while_another_mail_waits() {
        let gate = Gate::new(MailLimits::default());
        // The turn after this one is that of the retries.
        let trial = gate.pass(Lane::Bulk).await;
        let mut retry = gate.pass_again(Lane::Codes).boxed();
        let mut code = gate.pass(Lane::Codes).boxed();
        assert!((&mut retry).now_or_never().is_none());
        assert!((&mut code).now_or_never().is_none());
        drop(trial);
        assert!((&mut retry).now_or_never().is_none());
        assert!(code.now_or_never().is_some());
        assert!(retry.now_or_never().is_some());
    }
}
