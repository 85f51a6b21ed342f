//! Reading of a running node's replicas over the port for peers, after the loss of a majority.
//!
//! A recovery presents the certificate of the stopped node whose data is recovered.

use std::time::Duration;

use bytes::BytesMut;
use tokio::time::timeout;
use tonic::transport::Channel;
use tonic::{Code, Request, Status, Streaming};

use super::replica_wire::{entry_from_wire, from_wire, position_to_wire};
use super::{LogEntry, LogPosition, SurvivingGroup};
use crate::config::{MESSAGE_BYTES_MAX, NodeConfig};
use crate::storage::Origin;
use crate::transport::link::{CONNECT_TIMEOUT, endpoint};
use crate::transport::peer::peer_client::PeerClient;
use crate::transport::peer::replica_piece::Piece;
use crate::transport::peer::{self, ReplicaPiece, ReplicaRequest};
use crate::transport::sockets;

/// Longest wait for one piece. Before the first, the node reads its snapshot.
const PIECE_TIMEOUT: Duration = Duration::from_secs(120);

/// A connection to a running node.
pub struct RunningSurvivor {
    client: PeerClient<Channel>,
    request: ReplicaRequest,
}

impl RunningSurvivor {
    /// Connects to `node`. Of `config`, the cluster, the node's id and its certificates are used.
    ///
    /// # Errors
    /// Why the node cannot be reached.
    pub async fn connect(
        config: &NodeConfig,
        origin: Option<&Origin>,
        node: u64,
        address: &str,
    ) -> Result<Self, String> {
        let channel = timeout(CONNECT_TIMEOUT, sockets::connect(endpoint(address)?, config, node)).await;
        let channel = channel.map_err(|_| "no answer")?.map_err(|error| {
            if error.refused {
                "connection refused".to_owned()
            } else {
                error.text
            }
        })?;
        Ok(Self {
            client: PeerClient::new(channel).max_decoding_message_size(MESSAGE_BYTES_MAX),
            request: ReplicaRequest {
                cluster_high: (config.cluster_id >> 64) as u64,
                cluster_low: config.cluster_id as u64,
                from: config.node_id,
                to: node,
                origin: origin.map(peer::Origin::from),
                ..ReplicaRequest::default()
            },
        })
    }

    /// The node's replica of a group; `None` if it has none, or if its log ends at `known` or before.
    ///
    /// # Errors
    /// Why the node has not delivered it.
    pub async fn group_after(
        &mut self,
        group: u32,
        known: Option<LogPosition>,
    ) -> Result<Option<SurvivingGroup>, String> {
        let request = ReplicaRequest {
            group,
            known: known.map(position_to_wire),
            ..self.request.clone()
        };
        let mut pieces = self.open(request).await?;
        let header = match next(&mut pieces).await? {
            Some(Piece::Header(header)) => header,
            Some(_) => return Err("its answer has no header".to_owned()),
            None => return Ok(None),
        };
        let (mut parts, mut part, mut entries) = (Vec::new(), BytesMut::new(), Vec::new());
        while let Some(piece) = next(&mut pieces).await? {
            match piece {
                Piece::Header(_) => return Err("its answer has two headers".to_owned()),
                Piece::Chunk(chunk) => {
                    part.extend_from_slice(&chunk.bytes);
                    if chunk.last {
                        parts.push(part.split().freeze());
                    }
                }
                Piece::Entry(entry) => entries.push(entry_from_wire(entry)),
            }
        }
        if (parts.len() as u64, entries.len() as u64) != (header.parts, header.entries) {
            return Err("its answer is incomplete".to_owned());
        }
        Ok(Some(from_wire(header, parts, entries)))
    }

    /// The first of the entries that the node has applied from index `applied_from` on, which is not 0.
    pub(super) async fn applied_entries(&mut self, group: u32, applied_from: u64) -> Result<Vec<LogEntry>, String> {
        let request = ReplicaRequest {
            group,
            applied_from,
            ..self.request.clone()
        };
        let (mut pieces, mut entries) = (self.open(request).await?, Vec::new());
        while let Some(Piece::Entry(entry)) = next(&mut pieces).await? {
            entries.push(entry_from_wire(entry));
        }
        Ok(entries)
    }

    async fn open(&mut self, request: ReplicaRequest) -> Result<Streaming<ReplicaPiece>, String> {
        let opened = timeout(PIECE_TIMEOUT, self.client.read_replica(Request::new(request))).await;
        let opened = opened.map_err(|_| "no answer")?;
        Ok(opened.map_err(|status| explain(&status))?.into_inner())
    }
}

async fn next(pieces: &mut Streaming<ReplicaPiece>) -> Result<Option<Piece>, String> {
    let piece = timeout(PIECE_TIMEOUT, pieces.message())
        .await
        .map_err(|_| "no answer")?;
    Ok(piece.map_err(|status| explain(&status))?.and_then(|piece| piece.piece))
}

fn explain(status: &Status) -> String {
    match status.code() {
        Code::Unimplemented => "it runs an earlier release".to_owned(),
        _ => status.message().to_owned(),
    }
}
