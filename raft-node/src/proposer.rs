//! Turns a leader's queued commands into log entries.
//!
//! Whatever queued while earlier entries were in flight becomes the next entry, together with the commands
//! that just answered callers send at once (see [`crate::batch_window`]). A command that was passed to
//! consensus is answered with its outcome, or as unknown.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use openraft::error::ClientWriteError;
use openraft::raft::ClientWriteResult;
use probes::planted;

use crate::applier::Raft;
use crate::batch_window::{self, BatchWindow};
use crate::entry_observer::ProposedEntry;
use crate::entry_pipeline::EntryPipeline;
use crate::error::ProposeError;
use crate::proposal_queue::{Committed, NotCommitted, ProposalQueue, ReplyTo};
use crate::stamper::{NextStamp, Stamper};
use crate::types::{Batch, Callback, TypeConfig};

/// The state machine's commands that accompany a step of its clock.
pub(crate) struct ClockCommands {
    /// See [`crate::Machine::first_command`].
    pub(crate) first: Option<Bytes>,
    /// See [`crate::Machine::reset_clock_command`].
    pub(crate) reset: Option<Bytes>,
}

/// Proposes a group's commands in one term. Dropped, it closes the queue.
pub(crate) struct Proposer {
    queue: Arc<ProposalQueue>,
    term: u64,
}

impl Drop for Proposer {
    fn drop(&mut self) {
        self.queue.close(self.term);
    }
}

impl Proposer {
    /// Opens the queue for the leader of `term`.
    pub(crate) fn new(queue: Arc<ProposalQueue>, term: u64) -> Self {
        queue.open(term);
        Self { queue, term }
    }

    /// Proposes entries until the task is dropped or consensus stops. The first entry holds `clock.first`
    /// alone.
    pub(crate) async fn run(self, raft: Raft, stamper: Arc<Stamper>, clock: ClockCommands) {
        let mut first = clock.first.clone();
        let ProposalQueue { group, config, .. } = &*self.queue;
        let (group, observer) = (*group, &config.entry_observer);
        if let Some(observer) = observer {
            observer.elected(group, self.term);
        }
        let spacing = Duration::from_millis(config.proposal_spacing_ms);
        let mut pipeline = EntryPipeline::new(config.proposals_in_flight, spacing);
        let mut window = BatchWindow::default();
        // Steps of the time, and how many of them a committed entry has announced.
        let (mut steps, announced) = (0, Arc::new(AtomicU64::new(0)));
        loop {
            pipeline.ready().await;
            let (mut commands, mut replies) = match first.take() {
                Some(command) => (vec![command], vec![ReplyTo::Discard]),
                None => tokio::select! {
                    biased;
                    () = self.queue.checkpoint_wanted.notified() => (Vec::new(), Vec::new()),
                    batch = self.next_batch(&mut window) => batch,
                },
            };
            let reset = clock.reset.as_ref();
            let resets = reset.is_some_and(|reset| commands.contains(reset));
            let NextStamp { stamp, has_stepped } = stamper.stamp(resets);
            // To the state machine, a step forward is an outage. Consensus refuses entries while the leader's lease has
            // expired, so each entry announces the step until one is committed.
            steps += u64::from(has_stepped);
            let is_owed = steps > announced.load(Ordering::Relaxed);
            let announces = has_stepped || (is_owed && !commands.is_empty());
            let announced = announces.then(|| announced.clone());
            if announces && let Some(command) = &clock.first {
                // With a command, this entry is no checkpoint.
                if commands.is_empty() {
                    self.queue.checkpoint_wanted.notify_one();
                }
                commands.insert(0, command.clone());
                replies.insert(0, ReplyTo::Discard);
            }
            if let Some(observer) = observer {
                observer.proposed(ProposedEntry {
                    group,
                    stamp,
                    commands: &commands,
                });
            }
            let mut in_flight = InFlight {
                queue: self.queue.clone(),
                at_ms: stamp.at_ms,
                replies,
            };
            let slot = pipeline.start();
            let respond = Callback(Box::new(move |result: ClientWriteResult<TypeConfig>| {
                let is_committed = result.is_ok();
                if let Some(announced) = announced.filter(|_| is_committed) {
                    announced.fetch_max(steps, Ordering::Relaxed);
                }
                in_flight.finish(result);
                slot.finish(is_committed);
            }));
            let write = raft
                .write(Batch::new(stamp, commands))
                .with_leader(self.term)
                .responder(respond);
            if write.await.is_err() {
                return; // Consensus has stopped; the entries in flight are answered as unknown.
            }
        }
    }

    /// The number of commands for which the next entry waits, and for how long at most.
    fn next_wait(&self, window: &BatchWindow) -> (usize, Duration) {
        let config = &self.queue.config;
        let (awaited, wait_max) = window.next_wait(self.queue.callers(), config.batch_window_commands_max);
        (awaited.min(config.batch_commands_max), wait_max)
    }

    async fn next_batch(&self, window: &mut BatchWindow) -> (Vec<Bytes>, Vec<ReplyTo>) {
        let before = self.queue.wake_at(1);
        let (awaited, wait_max) = self.next_wait(window);
        loop {
            let after = self.queue.wait_for_batch(awaited, wait_max).await;
            let batch = self.queue.take_batch();
            if !batch.0.is_empty() {
                window.closed(batch.0.len(), batch_window::has_paid(awaited, before, after));
                return batch;
            }
        }
    }
}

/// The callers of one entry. If it is dropped before they are answered, the outcome is unknown.
struct InFlight {
    queue: Arc<ProposalQueue>,
    at_ms: u64,
    replies: Vec<ReplyTo>,
}

impl InFlight {
    fn finish(&mut self, result: ClientWriteResult<TypeConfig>) {
        self.queue.count_callers(self.replies.len());
        let response = match result {
            Ok(response) => response,
            // Refused before it was appended.
            Err(ClientWriteError::ForwardToLeader(to)) => {
                return self.refuse(&NotCommitted::NotLeader(to.leader_id));
            }
            // Appended here; a later leader may have kept or overwritten it.
            Err(_) => {
                probes::reached(probes::Mark::OverruledInFlight);
                return self.refuse(&NotCommitted::Error(ProposeError::OutcomeUnknown));
            }
        };
        let index = response.log_id.index();
        let term = response.log_id.committed_leader_id().term;
        let mut outcomes = response.data.0;
        if outcomes.len() > 1 && planted!(AnswersSwapped) {
            outcomes.reverse();
        }
        for (reply, outcome) in self.replies.drain(..).zip(outcomes) {
            reply.send(Ok(Committed {
                group: self.queue.group,
                index,
                term,
                at_ms: self.at_ms,
                outcome,
            }));
        }
    }

    fn refuse(&mut self, refusal: &NotCommitted) {
        for reply in self.replies.drain(..) {
            reply.send(Err(refusal.clone()));
        }
    }
}

impl Drop for InFlight {
    fn drop(&mut self) {
        self.refuse(&NotCommitted::Error(ProposeError::OutcomeUnknown));
    }
}

#[cfg(test)]
mod tests {
    use std::task::{Context, Wake, Waker};

    use futures::FutureExt;
    use openraft::error::ForwardToLeader;
    use tokio::sync::oneshot;

    use super::*;
    use crate::proposal_queue::tests::open_queue;

    fn submit(queue: &ProposalQueue, reply: ReplyTo) {
        let ticket = queue.submit(Bytes::new(), Duration::MAX, reply);
        assert!(ticket.is_some(), "the queue has room");
    }

    /// Sends its next command as soon as it is answered, before the entry's other callers are.
    struct FastCaller(Arc<ProposalQueue>);

    impl Wake for FastCaller {
        fn wake(self: Arc<Self>) {
            submit(&self.0, ReplyTo::Discard);
        }
    }

    /// Regression: with 40 of 64 callers back in the queue, an entry awaited 72 commands until its time ran out.
    #[test]
    fn an_entry_never_awaits_more_commands_than_there_are_callers() {
        // Fast and slow callers in the entry, others in the queue, and the commands that the next entry awaits.
        for (fast, slow, queued, awaited) in [
            (1, 0, 0, 1),
            (8, 0, 8, 16),
            (10, 6, 0, 16),
            (40, 24, 0, 51),
            (200, 24, 32, 204),
        ] {
            let (queue, window) = (open_queue(1_024), BatchWindow::default());
            let proposer = Proposer::new(queue.clone(), 1);
            let waker = Waker::from(Arc::new(FastCaller(queue.clone())));
            let mut answers = Vec::new();
            for _ in 0..fast {
                let (reply, mut answer) = oneshot::channel();
                submit(&queue, ReplyTo::Local(reply, None));
                let polled = answer.poll_unpin(&mut Context::from_waker(&waker));
                assert!(polled.is_pending());
                answers.push(answer);
            }
            (0..slow).for_each(|_| submit(&queue, ReplyTo::Discard));
            let mut in_flight = InFlight {
                queue: queue.clone(),
                at_ms: 1,
                replies: queue.take_batch().1,
            };
            (0..queued).for_each(|_| submit(&queue, ReplyTo::Discard));
            in_flight.finish(Err(ClientWriteError::ForwardToLeader(ForwardToLeader::empty())));
            assert_eq!(queue.progress().0, queued + fast, "the fast ones are back");
            assert_eq!(proposer.next_wait(&window).0, awaited);

            queue.take_batch();
            assert_eq!(proposer.next_wait(&window).0, 1, "callers in flight cannot send");
        }
    }
}
