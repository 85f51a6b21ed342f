//! The bounded queue of commands that wait for a place in a group's log. It is open while this node leads.
//!
//! Its answers are exact: a command that it refuses, drops or gives back is certain not to be in the log.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::{Notify, oneshot};
use trace::SpanOutcome;

use crate::config::NodeConfig;
use crate::error::ProposeError;
use crate::platform::Clock;
use crate::storage::{DiskSpace, SpaceLevel};
use crate::traced_request::TracedRequest;
use crate::transport::peer;
use crate::transport::responder::Responder;
use crate::transport::wire::{self, Reason, Refused};

/// A committed command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Committed {
    pub group: u32,
    /// Index of its log entry, which it may share with other commands.
    pub index: u64,
    pub term: u64,
    /// Time of the entry's stamp, in ms since the Unix epoch.
    pub at_ms: u64,
    /// The answer of the state machine, which may be a rejection.
    pub outcome: Bytes,
}

/// Why a node has no outcome for a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum NotCommitted {
    /// Not proposed, because this node does not lead. Holds the leader, if it is known.
    NotLeader(Option<u64>),
    Error(ProposeError),
}

pub(crate) type Answer = Result<Committed, NotCommitted>;

/// The receiver of a command's answer.
pub(crate) enum ReplyTo {
    Local(oneshot::Sender<Answer>, Option<Box<TracedRequest>>),
    /// A peer that forwarded the command.
    Remote(Responder, Option<Box<TracedRequest>>),
    /// The answer is discarded.
    Discard,
}

impl ReplyTo {
    pub(crate) fn send(self, answer: Answer) {
        match self {
            Self::Local(caller, traced) => {
                end_span(traced, &answer);
                // The caller may have stopped waiting.
                let _ = caller.send(answer);
            }
            Self::Remote(responder, traced) => {
                end_span(traced, &answer);
                match answer {
                    Ok(committed) => responder.accept(wire::encode(&peer::Committed {
                        index: committed.index,
                        term: committed.term,
                        at_ms: committed.at_ms,
                        outcome: committed.outcome,
                    })),
                    Err(NotCommitted::NotLeader(leader)) => {
                        responder.refuse(&Refused::new(Reason::NotLeader).with_leader(leader));
                    }
                    Err(NotCommitted::Error(error)) => responder.refuse(&Refused::new(error.into())),
                }
            }
            Self::Discard => {}
        }
    }
}

fn end_span(traced: Option<Box<TracedRequest>>, answer: &Answer) {
    let Some(traced) = traced else { return };
    traced.end(match answer {
        Ok(committed) => SpanOutcome {
            group: Some(committed.group),
            term: committed.term,
            index: committed.index,
            ..SpanOutcome::default()
        },
        Err(_) => SpanOutcome {
            failed: true,
            ..SpanOutcome::default()
        },
    });
}

impl From<ProposeError> for Reason {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NoLeader => Self::NotLeader,
            ProposeError::Overloaded => Self::Overloaded,
            ProposeError::Expired => Self::Expired,
            ProposeError::OutcomeUnknown => Self::OutcomeUnknown,
            ProposeError::TooLarge { .. } => Self::TooLarge,
            ProposeError::Stopped | ProposeError::Halted => Self::Stopped,
            ProposeError::DiskFull => Self::DiskFull,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Client,
    Leader,
}

struct QueuedCommand {
    /// Grows with each command of the queue.
    ticket: u64,
    command: Bytes,
    /// Monotonic time after which it is not proposed any more.
    deadline: Duration,
    reply: ReplyTo,
}

#[derive(Default)]
struct State {
    /// The proposer is woken when this many commands are queued; 0 counts as 1.
    wake_at: usize,
    /// The term in which this node leads; `None` while the queue is closed.
    term: Option<u64>,
    leader_hint: Option<u64>,
    /// Whether clients' commands are refused, as by a group without a leader.
    is_idle: bool,
    /// The leader's own commands. They are proposed before all others, so that due commands are applied in
    /// time however long the queue is (P5, seed 89).
    own: VecDeque<QueuedCommand>,
    /// Clients' commands, in the order of their tickets.
    clients: VecDeque<QueuedCommand>,
    /// Bytes of all queued commands.
    bytes: usize,
    next_ticket: u64,
    batches_taken: u64,
    /// See [`ProposalQueue::callers`].
    callers: usize,
}

impl State {
    fn len(&self) -> usize {
        self.own.len() + self.clients.len()
    }

    /// The queue from which the next command is taken.
    fn next_queue(&mut self) -> &mut VecDeque<QueuedCommand> {
        if self.own.is_empty() {
            &mut self.clients
        } else {
            &mut self.own
        }
    }
}

/// The queue of one group.
pub(crate) struct ProposalQueue {
    pub(crate) group: u32,
    pub(crate) config: Arc<NodeConfig>,
    clock: Arc<dyn Clock>,
    disk_space: Arc<DiskSpace>,
    state: Mutex<State>,
    arrived: Notify,
    /// Makes the proposer append a [checkpoint](crate::check).
    pub(crate) checkpoint_wanted: Notify,
}

impl ProposalQueue {
    pub(crate) fn new(
        group: u32,
        config: Arc<NodeConfig>,
        clock: Arc<dyn Clock>,
        disk_space: Arc<DiskSpace>,
    ) -> Arc<Self> {
        Arc::new(Self {
            group,
            config,
            clock,
            disk_space,
            state: Mutex::new(State::default()),
            arrived: Notify::new(),
            checkpoint_wanted: Notify::new(),
        })
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("nothing panics with this lock")
    }

    /// True while this node leads and may propose.
    pub(crate) fn is_open(&self) -> bool {
        self.state().term.is_some()
    }

    /// Accepts commands from now on, for the leader of `term`.
    pub(crate) fn open(&self, term: u64) {
        self.state().term = Some(term);
    }

    /// Refuses what is queued and whatever arrives, unless a later term has opened the queue again.
    pub(crate) fn close(&self, term: u64) {
        let refused = {
            let mut state = self.state();
            if state.term != Some(term) {
                return;
            }
            state.term = None;
            state.bytes = 0;
            let own = std::mem::take(&mut state.own);
            own.into_iter().chain(std::mem::take(&mut state.clients))
        };
        for queued in refused {
            probes::reached(probes::Mark::RejectedOnLeaderLoss);
            queued.reply.send(Err(NotCommitted::NotLeader(None)));
        }
    }

    /// Sets the leader that refusals name while the queue is closed.
    pub(crate) fn set_leader_hint(&self, leader: Option<u64>) {
        self.state().leader_hint = leader;
    }

    /// See [`crate::Node::set_idle`].
    pub(crate) fn set_idle(&self, is_idle: bool) {
        self.state().is_idle = is_idle;
    }

    /// Queues a client's command. Returns its ticket, or `None` when it was refused; `reply` then has the
    /// answer.
    pub(crate) fn submit(&self, command: Bytes, deadline: Duration, reply: ReplyTo) -> Option<u64> {
        self.push(command, deadline, reply, Origin::Client)
    }

    /// Queues one of the leader's own commands before all clients' commands. They are few, and the promised
    /// deadlines depend on them, so the limits of the queue do not apply.
    pub(crate) fn submit_own(&self, command: Bytes) -> oneshot::Receiver<Answer> {
        let (sender, receiver) = oneshot::channel();
        let reply = ReplyTo::Local(sender, None);
        self.push(command, Duration::MAX, reply, Origin::Leader);
        receiver
    }

    fn push(&self, command: Bytes, deadline: Duration, reply: ReplyTo, origin: Origin) -> Option<u64> {
        let bytes = command.len();
        let mut state = self.state();
        if let Err(refused) = self.check(&state, bytes, origin) {
            drop(state);
            reply.send(Err(refused));
            return None;
        }
        let ticket = state.next_ticket;
        state.next_ticket += 1;
        state.bytes += bytes;
        let queue = match origin {
            Origin::Client => &mut state.clients,
            Origin::Leader => &mut state.own,
        };
        queue.push_back(QueuedCommand {
            ticket,
            command,
            deadline,
            reply,
        });
        let wake = state.len() == state.wake_at.max(1);
        drop(state);
        if wake {
            self.arrived.notify_one();
        }
        Some(ticket)
    }

    fn check(&self, state: &State, bytes: usize, origin: Origin) -> Result<(), NotCommitted> {
        let max = self.config.command_bytes_max;
        if bytes > max {
            let error = ProposeError::TooLarge { bytes, max };
            return Err(NotCommitted::Error(error));
        }
        if state.term.is_none() {
            return Err(NotCommitted::NotLeader(state.leader_hint));
        }
        if origin == Origin::Leader {
            return Ok(());
        }
        if state.is_idle {
            return Err(NotCommitted::NotLeader(None));
        }
        if self.disk_space.level() == SpaceLevel::Scarce {
            return Err(NotCommitted::Error(ProposeError::DiskFull));
        }
        let full =
            state.clients.len() >= self.config.queue_commands_max || state.bytes + bytes > self.config.queue_bytes_max;
        if full {
            Err(NotCommitted::Error(ProposeError::Overloaded))
        } else {
            Ok(())
        }
    }

    /// Removes a client's command from the queue. Returns false when it was taken for an entry already.
    pub(crate) fn withdraw(&self, ticket: u64) -> bool {
        let mut state = self.state();
        let Ok(position) = state.clients.binary_search_by_key(&ticket, |queued| queued.ticket) else {
            return false;
        };
        let Some(withdrawn) = state.clients.remove(position) else {
            return false;
        };
        state.bytes -= withdrawn.command.len();
        true
    }

    /// Counts the callers of an entry, and those whose commands are queued. It must precede the entry's answers:
    /// afterwards fast callers are back in the queue, and would count twice.
    pub(crate) fn count_callers(&self, in_entry: usize) {
        let mut state = self.state();
        state.callers = state.len() + in_entry;
    }

    /// The latest [count](Self::count_callers); 0 if a batch was taken since, because its callers cannot send now.
    pub(crate) fn callers(&self) -> usize {
        self.state().callers
    }

    /// Sets how many queued commands wake the proposer; returns how many are queued now.
    pub(crate) fn wake_at(&self, count: usize) -> usize {
        let mut state = self.state();
        state.wake_at = count;
        state.len()
    }

    /// Waits until `count` commands are queued.
    async fn wait_for(&self, count: usize) {
        while self.wake_at(count) < count {
            self.arrived.notified().await;
        }
    }

    /// Waits until a command is queued, and then at most `wait_max` until `count` are. Returns how many are
    /// queued then.
    pub(crate) async fn wait_for_batch(&self, count: usize, wait_max: Duration) -> usize {
        self.wait_for(1).await;
        let _is_in_time = tokio::time::timeout(wait_max, self.wait_for(count)).await;
        self.state().len()
    }

    /// The number of queued commands, and how many batches were taken since the node started.
    pub(crate) fn progress(&self) -> (usize, u64) {
        let state = self.state();
        (state.len(), state.batches_taken)
    }

    /// Takes the commands of the next entry; none when all queued commands had expired.
    pub(crate) fn take_batch(&self) -> (Vec<Bytes>, Vec<ReplyTo>) {
        let now = self.clock.monotonic();
        let mut commands = Vec::new();
        let mut replies = Vec::new();
        let mut expired = Vec::new();
        let mut bytes = 0;
        {
            let mut state = self.state();
            state.batches_taken += 1;
            state.callers = 0;
            let count = state.len().min(self.config.batch_commands_max);
            commands.reserve(count);
            replies.reserve(count);
            while commands.len() < self.config.batch_commands_max {
                let Some(next) = state.next_queue().front() else {
                    break;
                };
                let size = next.command.len();
                if !commands.is_empty() && bytes + size > self.config.batch_bytes_max {
                    break;
                }
                let Some(next) = state.next_queue().pop_front() else {
                    break;
                };
                state.bytes -= size;
                if next.deadline <= now {
                    expired.push(next.reply);
                    continue;
                }
                bytes += size;
                commands.push(next.command);
                replies.push(next.reply);
            }
        }
        for reply in expired {
            probes::reached(probes::Mark::ExpiredInQueue);
            reply.send(Err(NotCommitted::Error(ProposeError::Expired)));
        }
        (commands, replies)
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use std::collections::BTreeMap;

    use super::*;

    struct StoppedClock;

    impl Clock for StoppedClock {
        fn now_ms(&self) -> u64 {
            1
        }

        fn monotonic(&self) -> Duration {
            Duration::from_millis(1)
        }
    }

    pub(crate) fn open_queue(batch_commands_max: usize) -> Arc<ProposalQueue> {
        let listen = "127.0.0.1:1".parse().expect("an address");
        let mut config = NodeConfig::new(1, 1, listen, BTreeMap::new(), vec![0]);
        config.batch_commands_max = batch_commands_max;
        let queue = ProposalQueue::new(0, config.into(), Arc::new(StoppedClock), Arc::default());
        queue.open(1);
        queue
    }

    #[test]
    fn the_leaders_own_commands_are_proposed_before_all_queued_ones() {
        let queue = open_queue(2);
        let submit = |text: &'static str| {
            let command = Bytes::from_static(text.as_bytes());
            queue.submit(command, Duration::MAX, ReplyTo::Discard)
        };
        let first = submit("one").expect("the queue is open");
        submit("two").expect("the queue is open");
        submit("three").expect("the queue is open");
        let _answer = queue.submit_own(Bytes::from_static(b"tick"));
        assert!(queue.withdraw(first), "it is still queued");
        assert_eq!(queue.take_batch().0, ["tick", "two"]);
        assert_eq!(queue.take_batch().0, ["three"]);
        assert_eq!(queue.state().bytes, 0);
    }
}
