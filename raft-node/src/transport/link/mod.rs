//! The requesting end of a link to one peer: dials it, redials with backoff, numbers the requests and matches
//! the answers to them.
//!
//! Requests are never kept for a later connection: without a connection a request fails at once, and when one
//! breaks all its requests fail. Consensus and clients decide what to send again. [`CallError`] tells them
//! whether a request may have been received.

mod connection;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::oneshot;
use tokio::time::Instant;
use trace::TraceContext;

pub(crate) use self::connection::{CONNECT_TIMEOUT, endpoint};
use self::connection::{SILENT_TICKS, keep_connected};
use super::frame_queue::{FrameQueue, NotSent};
use super::origins::Origins;
use super::peer::Frame;
use super::traffic::Traffic;
use super::wire::{ANSWER, Kind, REFUSED, Refused};
use crate::config::NodeConfig;
use crate::tasks::Task;
use crate::watch;

const POISONED: &str = "no holder of a link's lock panics";

/// Why a call has no result.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum CallError {
    /// Not sent, because there is no connection.
    #[error("peer {0} is unreachable")]
    Unreachable(u64),
    /// Not sent, because the queue to this peer is full.
    #[error("the link to peer {0} is full")]
    Full(u64),
    /// The connection broke before an answer arrived. The peer may have received the request.
    #[error("the connection to peer {0} broke")]
    Lost(u64),
    /// No answer arrived before the deadline. The peer may have received the request.
    #[error("no answer from peer {0} in time")]
    TimedOut(u64),
    #[error("refused: {:?} {}", .0.reason, .0.text)]
    Refused(Refused),
}

/// The links of this node to its peers.
pub(crate) struct Links {
    config: Arc<NodeConfig>,
    epoch: u64,
    traffic: Arc<Traffic>,
    links: Mutex<BTreeMap<u64, Arc<Link>>>,
    refusing: watch::Sender<BTreeSet<u64>>,
    started: Instant,
    origins: Arc<Origins>,
}

impl Links {
    pub(crate) fn new(config: Arc<NodeConfig>, epoch: u64, traffic: Arc<Traffic>) -> Arc<Self> {
        Arc::new(Self {
            config,
            epoch,
            traffic,
            links: Mutex::new(BTreeMap::new()),
            refusing: watch::channel(BTreeSet::new()).0,
            started: Instant::now(),
            origins: Arc::default(),
        })
    }

    pub(crate) fn origins(&self) -> &Arc<Origins> {
        &self.origins
    }

    /// Peers whose address refused the last connection, so that no process listens there.
    pub(crate) fn refusing(&self) -> watch::Receiver<BTreeSet<u64>> {
        self.refusing.receiver()
    }

    /// The link to a peer. A new one is dialled at the configured address, or else at `address`.
    pub(crate) fn get_or_dial(&self, peer: u64, address: &str) -> Arc<Link> {
        let address = self.config.peers.get(&peer).map_or(address, String::as_str);
        let mut links = self.links.lock().expect(POISONED);
        links
            .entry(peer)
            .or_insert_with(|| Link::dial(self, peer, address))
            .clone()
    }

    /// The link to a peer that was dialled before or is configured; `None` for others.
    pub(crate) fn get(&self, peer: u64) -> Option<Arc<Link>> {
        let known = self.links.lock().expect(POISONED).get(&peer).cloned();
        known.or_else(|| {
            let address = self.config.peers.get(&peer)?;
            Some(self.get_or_dial(peer, address))
        })
    }

    /// A moment that is the same for all links and periodic tasks, so that they can act together.
    pub(crate) fn started(&self) -> Instant {
        self.started
    }

    /// All peers that were dialled since the node started.
    pub(crate) fn dialled(&self) -> Vec<u64> {
        let links = self.links.lock().expect(POISONED);
        links.keys().copied().collect()
    }

    pub(crate) fn epoch(&self) -> u64 {
        self.epoch
    }

    pub(crate) fn config(&self) -> &NodeConfig {
        &self.config
    }

    /// Closes the links to all other peers.
    pub(crate) fn retain(&self, keep: impl Fn(u64) -> bool) {
        let mut links = self.links.lock().expect(POISONED);
        links.retain(|peer, _| keep(*peer));
    }

    pub(crate) fn close(&self) {
        self.links.lock().expect(POISONED).clear();
    }
}

/// The link to one peer.
pub(crate) struct Link {
    peer: u64,
    shared: Arc<Shared>,
    _dialer: Task,
}

struct Shared {
    config: Arc<NodeConfig>,
    epoch: u64,
    traffic: Arc<Traffic>,
    peer: u64,
    /// See [`Links::started`].
    started: Instant,
    state: Mutex<State>,
    origins: Arc<Origins>,
    refusing: watch::Sender<BTreeSet<u64>>,
}

#[derive(Default)]
struct State {
    /// `None` while there is no connection.
    queue: Option<FrameQueue>,
    /// The address that is in use, or is tried next.
    address: String,
    /// The peer's other addresses. They are tried in turn while it does not answer.
    other_addresses: VecDeque<String>,
    /// Why the last attempt to connect has failed.
    connect_error: Option<String>,
    /// The node that answers in place of the peer.
    other_node: Option<u64>,
    /// Ticks since the last answer. Unlike a duration, it does not grow while this process is paused.
    quiet_ticks: u32,
    next_request: u64,
    waiting: BTreeMap<u64, (Kind, AnswerSender)>,
}

type AnswerSender = oneshot::Sender<Result<Bytes, CallError>>;

/// Whether a peer answers on its link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkState {
    Up,
    /// The link is being connected, or an answer is overdue.
    InDoubt,
    /// With the reason.
    Down(String),
}

impl Link {
    fn dial(links: &Links, peer: u64, address: &str) -> Arc<Self> {
        let shared = Arc::new(Shared {
            config: links.config.clone(),
            epoch: links.epoch,
            traffic: links.traffic.clone(),
            peer,
            started: links.started,
            state: Mutex::new(State {
                address: address.to_owned(),
                ..State::default()
            }),
            origins: links.origins.clone(),
            refusing: links.refusing.clone(),
        });
        let dialer = Task::spawn(keep_connected(shared.clone()));
        Arc::new(Self {
            peer,
            shared,
            _dialer: dialer,
        })
    }

    pub(crate) fn address(&self) -> String {
        self.shared.state().address.clone()
    }

    pub(crate) fn origins(&self) -> &Origins {
        &self.shared.origins
    }

    /// Adds an address to which the peer has moved.
    pub(crate) fn add_address(&self, address: &str) {
        let mut state = self.shared.state();
        if state.address != address && !state.other_addresses.iter().any(|known| known == address) {
            state.other_addresses.push_front(address.to_owned());
        }
    }

    /// Whether a command or a query would be sent now.
    pub(crate) fn is_connected(&self) -> bool {
        let state = self.shared.state();
        state.queue.is_some() && state.quiet_ticks < SILENT_TICKS
    }

    pub(crate) fn state(&self) -> LinkState {
        let state = self.shared.state();
        if let Some(error) = &state.connect_error {
            return LinkState::Down(error.clone());
        }
        match (state.other_node, state.quiet_ticks) {
            (_, SILENT_TICKS..) => LinkState::Down("no answer".to_owned()),
            (Some(node), _) => LinkState::Down(format!("node {node} has its address")),
            (None, ticks) if ticks < SILENT_TICKS / 2 && state.queue.is_some() => LinkState::Up,
            (None, _) => LinkState::InDoubt,
        }
    }

    /// Sends a request and waits for its answer, for at most `deadline`.
    pub(crate) async fn call(
        &self,
        group: u32,
        kind: Kind,
        payload: Bytes,
        deadline: Duration,
    ) -> Result<Bytes, CallError> {
        let call = self.start(group, kind, payload, deadline)?;
        call.answer(deadline).await
    }

    /// Queues a request and returns at once. Requests are sent in the order of these calls.
    pub(crate) fn start(&self, group: u32, kind: Kind, payload: Bytes, deadline: Duration) -> Result<Call, CallError> {
        let mut state = self.shared.state();
        // What is not sent can go to the next leader. Consensus has timeouts of its own.
        if state.quiet_ticks >= SILENT_TICKS && !kind.is_consensus() {
            return Err(CallError::Unreachable(self.peer));
        }
        let request = self.shared.send(&mut state, group, kind, payload, deadline)?;
        let (sender, receiver) = oneshot::channel();
        state.waiting.insert(request, (kind, sender));
        Ok(Call {
            shared: self.shared.clone(),
            request,
            receiver,
            is_answered: false,
        })
    }
}

/// A request in progress. Dropped, it discards the answer.
pub(crate) struct Call {
    shared: Arc<Shared>,
    request: u64,
    receiver: oneshot::Receiver<Result<Bytes, CallError>>,
    is_answered: bool,
}

impl Call {
    pub(crate) async fn answer(mut self, deadline: Duration) -> Result<Bytes, CallError> {
        let peer = self.shared.peer;
        let answer = tokio::time::timeout(deadline, &mut self.receiver).await;
        self.is_answered = answer.is_ok();
        match answer {
            Ok(Ok(answer)) => answer,
            Ok(Err(_)) => Err(CallError::Lost(peer)),
            Err(_) => Err(CallError::TimedOut(peer)),
        }
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        // The link removes a request when it answers it.
        if !self.is_answered {
            self.shared.state().waiting.remove(&self.request);
        }
    }
}

impl Shared {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect(POISONED)
    }

    /// Queues a request, and returns its number.
    fn send(
        &self,
        state: &mut State,
        group: u32,
        kind: Kind,
        payload: Bytes,
        deadline: Duration,
    ) -> Result<u64, CallError> {
        let config = &self.config;
        let request = state.next_request;
        let Some(queue) = &state.queue else {
            return Err(CallError::Unreachable(self.peer));
        };
        let sent = queue.send(
            self.peer,
            Frame {
                cluster_high: (config.cluster_id >> 64) as u64,
                cluster_low: config.cluster_id as u64,
                group,
                epoch: self.epoch,
                request,
                kind: kind as u32,
                deadline_ms: u32::try_from(deadline.as_millis()).unwrap_or(u32::MAX),
                payload,
                from: config.node_id,
                to: self.peer,
                trace: match kind {
                    Kind::Propose => trace::current().map_or_else(Bytes::new, encode_trace),
                    _ => Bytes::new(),
                },
                origin: match kind {
                    Kind::Health => self.origins.described(),
                    _ => self.origins.id_only(),
                },
            },
        );
        match sent {
            Ok(()) => {}
            Err(NotSent::Full) => return Err(CallError::Full(self.peer)),
            Err(NotSent::Closed) => return Err(CallError::Unreachable(self.peer)),
        }
        state.next_request += 1;
        Ok(request)
    }

    fn take_answer(&self, frame: Frame) {
        if frame.epoch != self.epoch || frame.kind & ANSWER == 0 {
            return;
        }
        if frame.origin.is_some() {
            self.origins.record(self.peer, frame.origin.as_ref());
        }
        let waiting = {
            let mut state = self.state();
            state.quiet_ticks = 0;
            state.other_node = Some(frame.from).filter(|from| ![0, self.peer].contains(from));
            state.waiting.remove(&frame.request)
        };
        let Some((_, waiting)) = waiting else {
            return; // The answer is a duplicate, or came after the deadline.
        };
        let answer = if frame.kind & REFUSED == 0 {
            Ok(frame.payload)
        } else {
            Err(match Refused::decode(frame.payload) {
                Ok(refused) => CallError::Refused(refused),
                Err(_) => CallError::Lost(self.peer),
            })
        };
        // Fails when the deadline has just passed.
        let _ = waiting.send(answer);
    }

    /// Records whether the peer refused the last connection.
    fn note_refused(&self, refused: bool) {
        self.refusing.publish_if(|peers| {
            if refused {
                peers.insert(self.peer)
            } else {
                peers.remove(&self.peer)
            }
        });
    }

    /// Fails all requests of a connection that has ended.
    fn fail_requests(&self) {
        let waiting = {
            let mut state = self.state();
            state.queue = None;
            std::mem::take(&mut state.waiting)
        };
        for (_, waiting) in waiting.into_values() {
            let _ = waiting.send(Err(CallError::Lost(self.peer)));
        }
    }
}

fn encode_trace(trace: TraceContext) -> Bytes {
    Bytes::copy_from_slice(&trace.encode())
}
