//! A front node's connections to the cluster.

use std::collections::BTreeMap;
use std::future::Ready;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::{self, BoxStream, Stream, StreamExt};
use tonic::Status;
use tonic::transport::Channel;

use super::{FRONT, Pieces, REFUSED};
use crate::config::{MESSAGE_BYTES_MAX, NodeConfig};
use crate::error::ProposeError;
use crate::platform::{Clock, Entropy};
use crate::proposal_queue::{Answer, Committed};
use crate::remote_groups::{Directory, RemoteGroups};
use crate::transport::link::{self, CallError, Links};
use crate::transport::peer::StreamPiece;
use crate::transport::peer::peer_client::PeerClient;
use crate::transport::sockets;
use crate::transport::traffic::Traffic;
use crate::transport::wire::{ANOTHER_CLUSTER, Kind};

/// Bytes of one stream that its reader has not taken. Small, because a slow buyer may keep them waiting.
const STREAM_WINDOW_BYTES: u32 = 128 << 10;
/// The same for all streams of a connection. The largest that HTTP/2 allows, so that slow readers do not delay the
/// others.
const CONNECTION_WINDOW_BYTES: u32 = i32::MAX as u32;
const SILENCE_CHECK_INTERVAL: Duration = Duration::from_millis(100);

/// Why a query or a stream has no answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FrontError {
    /// The node has refused the request, or its answer was lost.
    #[error("{0}")]
    Failed(String),
    #[error("node {node} belongs to another cluster: compare cluster_id and peers on both")]
    AnotherCluster { node: u64 },
}

/// Cheap to clone.
#[derive(Clone)]
pub struct FrontClient(Arc<Shared>);

struct Shared {
    links: Arc<Links>,
    groups: RemoteGroups,
    clock: Arc<dyn Clock>,
    traffic: Arc<Traffic>,
    /// The connections for streams. They are separate from the links, so that downloads do not delay commands.
    channels: Mutex<BTreeMap<u64, Channel>>,
}

impl FrontClient {
    /// Dials the configured peers. Of `config`, only the cluster, the peers and the settings of links are used.
    pub fn new(mut config: NodeConfig, clock: Arc<dyn Clock>, entropy: &dyn Entropy) -> Self {
        config.node_id = FRONT;
        let (config, traffic) = (Arc::new(config), Arc::<Traffic>::default());
        let links = Links::new(config.clone(), entropy.next_u64(), traffic.clone());
        for node in config.peers.keys() {
            links.get(*node);
        }
        Self(Arc::new(Shared {
            groups: RemoteGroups::new(links.clone(), clock.clone()),
            links,
            clock,
            traffic,
            channels: Mutex::default(),
        }))
    }

    /// Replaces the directory, dials its new nodes, and hangs up on those that have left.
    pub fn set_directory(&self, directory: Directory) {
        let nodes: Vec<u64> = directory.addresses.keys().copied().collect();
        for (node, address) in &directory.addresses {
            self.0.links.get_or_dial(*node, address).add_address(address);
        }
        self.0.groups.set_directory(directory);
        self.0.links.retain(|node| nodes.contains(&node));
        self.channels().retain(|node, _| nodes.contains(node));
    }

    /// Makes `node` the first that is asked about a group.
    pub fn set_leader(&self, group: u32, node: u64) {
        self.0.groups.set_leader(group, node);
    }

    /// Whether a request to `node` would be sent now.
    #[must_use]
    pub fn is_connected(&self, node: u64) -> bool {
        let link = self.0.groups.link(node);
        link.is_some_and(|link| link.is_connected())
    }

    /// Resolves when `node` does not answer any more. Its streams would wait much longer.
    pub async fn silenced(&self, node: u64) {
        while self.is_connected(node) {
            tokio::time::sleep(SILENCE_CHECK_INTERVAL).await;
        }
    }

    #[must_use]
    pub fn traffic(&self) -> &Traffic {
        &self.0.traffic
    }

    /// As [`crate::Client::propose`].
    ///
    /// # Errors
    /// [`ProposeError::NoLeader`] also for a command that fronts may not propose.
    pub async fn propose(&self, group: u32, command: Bytes, deadline: Duration) -> Result<Committed, ProposeError> {
        let until = self.0.clock.monotonic() + deadline;
        let never_leads = |_| None::<Ready<Answer>>;
        let proposed = self.0.groups.propose(group, command, until, never_leads);
        proposed.await
    }

    /// Asks the application on `node`: see [`super::FrontService::query`].
    pub async fn query(&self, node: u64, query: Bytes, deadline: Duration) -> Result<Bytes, FrontError> {
        let link = self.0.groups.link(node).ok_or_else(|| unknown(node))?;
        let answer = link.call(0, Kind::Query, query, deadline).await;
        answer.map_err(|error| match error {
            CallError::Refused(refused) if refused.text == ANOTHER_CLUSTER => FrontError::AnotherCluster { node },
            CallError::Refused(refused) => FrontError::Failed(format!("node {node}: {}", refused.text)),
            error => FrontError::Failed(error.to_string()),
        })
    }

    /// Opens a stream to the application on `node`: see [`super::FrontService::open_stream`].
    pub fn open_stream(&self, node: u64, outbound: Pieces) -> BoxFuture<'_, Result<Pieces, FrontError>> {
        Box::pin(self.open(node, outbound))
    }

    async fn open(&self, node: u64, outbound: Pieces) -> Result<Pieces, FrontError> {
        let mut client = PeerClient::new(self.channel(node).await?)
            .max_decoding_message_size(MESSAGE_BYTES_MAX)
            .max_encoding_message_size(MESSAGE_BYTES_MAX);
        let mut cluster = Some(self.0.links.config().cluster_id);
        let pieces = pack(outbound).map(move |piece| match cluster.take() {
            Some(cluster) => StreamPiece {
                cluster_high: (cluster >> 64) as u64,
                cluster_low: cluster as u64,
                ..piece
            },
            None => piece,
        });
        match client.stream(tonic::Request::new(Outbound(pieces.boxed()))).await {
            Ok(inbound) => Ok(unpack(inbound.into_inner())),
            Err(status) if status.metadata().contains_key(REFUSED) => {
                Err(FrontError::Failed(format!("node {node}: {}", status.message())))
            }
            Err(status) => {
                self.channels().remove(&node);
                Err(FrontError::Failed(format!("node {node}: {status}")))
            }
        }
    }

    async fn channel(&self, node: u64) -> Result<Channel, FrontError> {
        let link = self.0.groups.link(node).ok_or_else(|| unknown(node))?;
        if !link.is_connected() {
            self.channels().remove(&node);
            let unreachable = CallError::Unreachable(node);
            return Err(FrontError::Failed(unreachable.to_string()));
        }
        if let Some(channel) = self.channels().get(&node) {
            return Ok(channel.clone());
        }
        let endpoint = link::endpoint(&link.address()).map_err(FrontError::Failed)?;
        let endpoint = endpoint
            .initial_stream_window_size(Some(STREAM_WINDOW_BYTES))
            .initial_connection_window_size(Some(CONNECTION_WINDOW_BYTES));
        let connecting = sockets::connect(endpoint, self.0.links.config(), node);
        let channel = tokio::time::timeout(link::CONNECT_TIMEOUT, connecting).await;
        let channel = channel.map_err(|_| "timeout while connecting".to_owned().into());
        let channel = channel.and_then(std::convert::identity);
        let channel = channel.map_err(|error| FrontError::Failed(error.text))?;
        // Of several connections that were made at once, the first is kept.
        Ok(self.channels().entry(node).or_insert(channel).clone())
    }

    // No operation leaves the map half changed.
    fn channels(&self) -> MutexGuard<'_, BTreeMap<u64, Channel>> {
        let channels = self.0.channels.lock();
        channels.unwrap_or_else(PoisonError::into_inner)
    }
}

/// The compiler cannot prove that a future is `Send` if tonic's type parameters name a trait object.
struct Outbound(BoxStream<'static, StreamPiece>);

impl Stream for Outbound {
    type Item = StreamPiece;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<StreamPiece>> {
        self.0.poll_next_unpin(context)
    }
}

fn unknown(node: u64) -> FrontError {
    FrontError::Failed(format!("node {node} is unknown"))
}

/// Marks the end of a complete stream. One that ends with an error has no mark.
pub(crate) fn pack(pieces: Pieces) -> BoxStream<'static, StreamPiece> {
    let packed = stream::unfold(Some(pieces), |pieces| async move {
        let mut pieces = pieces?;
        let (bytes, rest) = match pieces.next().await {
            Some(Ok(bytes)) => (bytes, Some(pieces)),
            None => (Bytes::new(), None),
            Some(Err(error)) => {
                tracing::debug!(error, "a stream was aborted");
                return None;
            }
        };
        let piece = StreamPiece {
            bytes,
            is_end: rest.is_none(),
            ..StreamPiece::default()
        };
        Some((piece, rest))
    });
    packed.boxed()
}

/// The reverse of [`pack`].
pub(crate) fn unpack(pieces: impl Stream<Item = Result<StreamPiece, Status>> + Send + 'static) -> Pieces {
    let unpacked = stream::unfold(Some(pieces.boxed()), |pieces| async move {
        let mut pieces = pieces?;
        match pieces.next().await {
            Some(Ok(piece)) if piece.is_end => None,
            Some(Ok(piece)) => Some((Ok(piece.bytes), Some(pieces))),
            Some(Err(status)) => Some((Err(status.to_string()), None)),
            None => Some((Err("the stream was aborted".to_owned()), None)),
        }
    });
    unpacked.boxed()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::platform::block_on;

    #[test]
    fn an_aborted_stream_is_not_taken_for_a_complete_one() {
        let received = |sent: Vec<Result<Bytes, String>>| {
            let packed = pack(stream::iter(sent).boxed()).map(Ok);
            block_on(unpack(packed).collect::<Vec<_>>())
        };
        let piece = || Ok(Bytes::from_static(b"seats"));
        assert_eq!(received(vec![piece(), piece()]), [piece(), piece()]);
        let aborted = received(vec![piece(), Err("gone".into()), piece()]);
        assert_eq!(aborted, [piece(), Err("the stream was aborted".into())]);
    }
}
