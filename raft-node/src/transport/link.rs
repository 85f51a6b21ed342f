//! The requesting end of a link to one peer: dials it, redials with backoff, numbers the requests and matches
//! the answers to them.
//!
//! Requests are never kept for a later connection: without a connection a request fails at once, and when one
//! breaks all its requests fail. Consensus and clients decide what to send again. [`CallError`] tells them
//! whether a request may have been received.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::oneshot;
use tokio::time::Instant;
use tonic::transport::Endpoint;
use trace::TraceContext;

use super::frame_queue::{FrameQueue, NotSent};
use super::peer::Frame;
use super::peer::peer_client::PeerClient;
use super::sockets::{self, NotConnected};
use super::traffic::Traffic;
use super::wire::{ANSWER, Kind, REFUSED, Refused};
use crate::config::{MESSAGE_BYTES_MAX, NodeConfig};
use crate::tasks::Task;
use crate::watch;

pub(crate) const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
const BACKOFF_MIN: Duration = Duration::from_millis(50);
/// Short, because a restarted node is needed for votes, and a refused connection costs little.
const BACKOFF_MAX: Duration = Duration::from_millis(300);
const KEEP_ALIVE_EVERY: Duration = Duration::from_secs(2);
const KEEP_ALIVE_TIMEOUT: Duration = Duration::from_secs(4);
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
        })
    }

    /// Peers whose address refused the last connection, so that no process listens there.
    pub(crate) fn refusing(&self) -> watch::Receiver<BTreeSet<u64>> {
        self.refusing.receiver()
    }

    /// The link to a peer. Dials it when there is none yet, or when its address has changed.
    pub(crate) fn get_or_dial(&self, peer: u64, address: &str) -> Arc<Link> {
        let mut links = self.links.lock().expect(POISONED);
        if let Some(link) = links.get(&peer)
            && link.address == address
        {
            return link.clone();
        }
        let link = Link::dial(self, peer, address);
        links.insert(peer, link.clone());
        link
    }

    /// The link to a peer that was dialled before or is configured; `None` for others.
    pub(crate) fn get(&self, peer: u64) -> Option<Arc<Link>> {
        let known = self.links.lock().expect(POISONED).get(&peer).cloned();
        known.or_else(|| {
            let address = self.config.peers.get(&peer)?;
            Some(self.get_or_dial(peer, address))
        })
    }

    /// A moment that is the same for all links, so that they can act together.
    pub(crate) fn started(&self) -> Instant {
        self.started
    }

    /// All peers that were dialled since the node started.
    pub(crate) fn dialled(&self) -> Vec<u64> {
        let links = self.links.lock().expect(POISONED);
        links.keys().copied().collect()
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
    address: String,
    shared: Arc<Shared>,
    _dialer: Task,
}

struct Shared {
    config: Arc<NodeConfig>,
    epoch: u64,
    traffic: Arc<Traffic>,
    peer: u64,
    state: Mutex<State>,
    refusing: watch::Sender<BTreeSet<u64>>,
}

#[derive(Default)]
struct State {
    /// `None` while there is no connection.
    queue: Option<FrameQueue>,
    next_request: u64,
    waiting: BTreeMap<u64, oneshot::Sender<Result<Bytes, CallError>>>,
}

impl Link {
    fn dial(links: &Links, peer: u64, address: &str) -> Arc<Self> {
        let shared = Arc::new(Shared {
            config: links.config.clone(),
            epoch: links.epoch,
            traffic: links.traffic.clone(),
            peer,
            state: Mutex::new(State::default()),
            refusing: links.refusing.clone(),
        });
        let dialer = Task::spawn(keep_connected(shared.clone(), address.to_owned()));
        Arc::new(Self {
            peer,
            address: address.to_owned(),
            shared,
            _dialer: dialer,
        })
    }

    pub(crate) fn address(&self) -> &str {
        &self.address
    }

    pub(crate) fn is_connected(&self) -> bool {
        self.shared.state().queue.is_some()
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
    pub(crate) fn start(
        &self,
        group: u32,
        kind: Kind,
        payload: Bytes,
        deadline: Duration,
    ) -> Result<Call, CallError> {
        let config = &self.shared.config;
        let mut state = self.shared.state();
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
                epoch: self.shared.epoch,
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
            },
        );
        match sent {
            Ok(()) => {}
            Err(NotSent::Full) => return Err(CallError::Full(self.peer)),
            Err(NotSent::Closed) => return Err(CallError::Unreachable(self.peer)),
        }
        let (sender, receiver) = oneshot::channel();
        state.next_request += 1;
        state.waiting.insert(request, sender);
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

    fn take_answer(&self, frame: Frame) {
        if frame.epoch != self.epoch || frame.kind & ANSWER == 0 {
            return;
        }
        let Some(waiting) = self.state().waiting.remove(&frame.request) else {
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
        self.refusing.publish_if(|peers| match refused {
            true => peers.insert(self.peer),
            false => peers.remove(&self.peer),
        });
    }

    /// Fails all requests of a connection that has ended.
    fn fail_requests(&self) {
        let waiting = {
            let mut state = self.state();
            state.queue = None;
            std::mem::take(&mut state.waiting)
        };
        for (_, waiting) in waiting {
            let _ = waiting.send(Err(CallError::Lost(self.peer)));
        }
    }
}

/// Connects again and again until the task is dropped.
async fn keep_connected(shared: Arc<Shared>, address: String) {
    let mut backoff = BACKOFF_MIN;
    loop {
        match connect_once(&shared, &address).await {
            Ok(()) => backoff = BACKOFF_MIN,
            Err(error) => {
                shared.note_refused(error.refused);
                let error = error.text;
                tracing::debug!(
                    peer = shared.peer,
                    address,
                    error,
                    "cannot connect to a peer"
                );
            }
        }
        shared.fail_requests();
        tokio::time::sleep(backoff).await;
        backoff = (backoff * 2).min(BACKOFF_MAX);
    }
}

/// Makes one connection and serves it to its end. Returns an error only when it was never established.
async fn connect_once(shared: &Arc<Shared>, address: &str) -> Result<(), NotConnected> {
    let endpoint = endpoint(address)?;
    let connecting = sockets::connect(endpoint, &shared.config, shared.peer);
    let channel = tokio::time::timeout(CONNECT_TIMEOUT, connecting)
        .await
        .map_err(|_| "timeout while connecting".to_owned())??;
    let mut client = PeerClient::new(channel)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    let config = &shared.config;
    let (queue, requests) = FrameQueue::new(
        config.node_id,
        config.link_frames_max,
        config.faults.clone(),
        &shared.traffic,
    );
    let opening = client.link(tonic::Request::new(requests));
    let mut answers = tokio::time::timeout(CONNECT_TIMEOUT, opening)
        .await
        .map_err(|_| "timeout while opening the link".to_owned())?
        .map_err(|status| status.to_string())?
        .into_inner();
    shared.state().queue = Some(queue);
    shared.note_refused(false);
    tracing::info!(peer = shared.peer, address, "link is up");
    loop {
        match answers.message().await {
            Ok(Some(message)) => {
                for frame in message.frames {
                    shared.take_answer(frame);
                }
            }
            Ok(None) => break,
            Err(status) => {
                tracing::debug!(peer = shared.peer, %status, "link broke");
                break;
            }
        }
    }
    tracing::info!(peer = shared.peer, address, "link is down");
    Ok(())
}

/// The endpoint of a peer, with the settings of links and snapshots.
pub(crate) fn endpoint(address: &str) -> Result<Endpoint, String> {
    let endpoint =
        Endpoint::from_shared(format!("http://{address}")).map_err(|error| error.to_string())?;
    Ok(endpoint
        .connect_timeout(CONNECT_TIMEOUT)
        .tcp_nodelay(true)
        .tcp_keepalive(Some(Duration::from_secs(10)))
        .http2_keep_alive_interval(KEEP_ALIVE_EVERY)
        .keep_alive_timeout(KEEP_ALIVE_TIMEOUT)
        .keep_alive_while_idle(true)
        .initial_stream_window_size(Some(4 << 20))
        .initial_connection_window_size(Some(8 << 20)))
}

fn encode_trace(trace: TraceContext) -> Bytes {
    Bytes::copy_from_slice(&trace.encode())
}
