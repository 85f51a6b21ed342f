//! Sends a snapshot from a leader to a replica, on a stream of its own so that it never delays a heartbeat: a
//! header, then the parts of the state in pieces of at most 1 MiB.
//!
//! Both ends stream from and to a file. A transfer may take any time, and fails when no piece has moved for
//! [`NodeConfig::snapshot_timeout_ms`].

use std::time::Duration;

use bytes::{Bytes, BytesMut};
use futures::channel::mpsc;
use futures::{SinkExt, StreamExt, stream};
use tokio::time::timeout;
use tonic::{Request, Status, Streaming};

use super::link::{Link, endpoint};
use super::peer::peer_client::PeerClient;
use super::peer::snapshot_piece::Piece;
use super::peer::{SnapshotChunk, SnapshotHeader, SnapshotPiece};
use super::{sockets, wire};
use crate::config::NodeConfig;
use crate::storage::{SnapshotData, SnapshotReader, SnapshotStore, StorageError, codec};
use crate::types::{SnapshotMeta, Vote};

const PIECE_BYTES_MAX: usize = 1 << 20;
/// A receiver reports no progress while it restores the state, so it gets additional time at this rate.
const INSTALLED_BYTES_PER_SECOND_MIN: u64 = 4 << 20;

/// The kind of frame as which link faults see a whole snapshot.
pub(crate) const SNAPSHOT_KIND: u32 = 64;

/// The node that receives a snapshot, and the link to that node.
pub(crate) struct Destination<'a> {
    pub node: u64,
    pub link: &'a Link,
}

/// Sends the snapshot of `meta` and waits until it is installed. Returns the receiver's vote, which may be
/// higher than `vote`. Without a vote it is a [copy for a quarantined replica](crate::check::state_copy).
///
/// # Errors
/// Also if the snapshot is no longer the newest, or is damaged. The next attempt then finds a new one.
pub(crate) async fn send(
    config: &NodeConfig,
    epoch: u64,
    group: u32,
    destination: Destination<'_>,
    vote: Option<&Vote>,
    store: &SnapshotStore,
    meta: &SnapshotMeta,
) -> Result<Vote, String> {
    let Destination { node: to, link } = destination;
    let stall = Duration::from_millis(config.snapshot_timeout_ms);
    // On a slow link, a ping waits behind the pieces.
    let endpoint = endpoint(&link.address())?.keep_alive_timeout(stall);
    let channel = timeout(stall, sockets::connect(endpoint, config, to)).await;
    let channel = channel.map_err(|_| STALLED)?.map_err(|error| error.text)?;
    let unreadable = |error| report_damage(store, &error);
    let reader = store.reader().await.map_err(unreadable)?;
    let reader = reader.filter(|reader| reader.meta.last_log_id == meta.last_log_id);
    let reader = reader.ok_or("a newer snapshot has replaced it")?;
    let parts = reader.count_parts().await.map_err(unreadable)?;
    let header = SnapshotHeader {
        cluster_high: (config.cluster_id >> 64) as u64,
        cluster_low: config.cluster_id as u64,
        group,
        epoch,
        vote: vote.map(wire::vote_to_wire),
        meta: codec::encode_snapshot_meta(meta),
        parts: u32::try_from(parts).map_err(|_| "too many parts")?,
        from: config.node_id,
        to,
        origin: link.origins().described(),
    };
    let install = Duration::from_secs(reader.file_bytes() / INSTALLED_BYTES_PER_SECOND_MIN);
    let (sender, chunks) = mpsc::channel(0);
    let pieces = stream::iter([Piece::Header(header)]).chain(chunks);
    let pieces = pieces.map(|piece| SnapshotPiece { piece: Some(piece) });
    let failure = async {
        if let Err(reason) = send_parts(store, reader, sender, stall).await {
            return reason;
        }
        tokio::time::sleep(stall + install).await;
        "the snapshot was not installed in time".to_owned()
    };
    let mut client = PeerClient::new(channel);
    tokio::select! {
        biased;
        reason = failure => Err(reason),
        reply = client.send_snapshot(Request::new(pieces)) => {
            let reply = reply.map_err(|status| status.to_string())?;
            wire::vote_from_wire(reply.into_inner().vote).map_err(|error| error.to_string())
        }
    }
}

const STALLED: &str = "the transfer of the snapshot makes no progress";

/// Returns when the connection has taken all pieces, or is closed.
async fn send_parts(
    store: &SnapshotStore,
    reader: SnapshotReader,
    mut pieces: mpsc::Sender<Piece>,
    stall: Duration,
) -> Result<(), String> {
    let (mut parts, mut number) = (store.stream(reader), 0);
    while let Some(part) = parts.next().await {
        let part = part.map_err(|error| report_damage(store, &error))?;
        for chunk in chunks(number, part) {
            let sent = timeout(stall, pieces.send(Piece::Chunk(chunk))).await;
            if sent.map_err(|_| STALLED)?.is_err() {
                return Ok(()); // The reply tells the reason.
            }
        }
        number += 1;
    }
    Ok(())
}

fn report_damage(store: &SnapshotStore, error: &StorageError) -> String {
    store.report_damage(error);
    error.to_string()
}

pub(crate) fn chunks(part: u32, mut rest: Bytes) -> Vec<SnapshotChunk> {
    let mut pieces = Vec::new();
    loop {
        let bytes = rest.split_to(rest.len().min(PIECE_BYTES_MAX));
        let last = rest.is_empty();
        pieces.push(SnapshotChunk { part, bytes, last });
        if last {
            return pieces;
        }
    }
}

/// Receives the header, with which every snapshot begins.
pub(crate) async fn receive_header(pieces: &mut Streaming<SnapshotPiece>) -> Result<SnapshotHeader, Status> {
    match next(pieces).await? {
        Some(Piece::Header(header)) => Ok(header),
        _ => Err(Status::invalid_argument("a snapshot begins with its header")),
    }
}

/// Writes the parts that follow the header, which tells their number, to a temporary file.
pub(crate) async fn receive_parts(
    config: &NodeConfig,
    pieces: &mut Streaming<SnapshotPiece>,
    store: &SnapshotStore,
    meta: &SnapshotMeta,
    count: u32,
) -> Result<SnapshotData, Status> {
    let invalid = |what: &'static str| Status::invalid_argument(what);
    let stall = Duration::from_millis(config.snapshot_timeout_ms);
    let (mut parts, written) = store.receive(meta.clone(), count);
    let (mut part, mut number) = (BytesMut::new(), 0);
    loop {
        let piece = timeout(stall, next(pieces)).await;
        let chunk = match piece.map_err(|_| Status::deadline_exceeded(STALLED))?? {
            Some(Piece::Chunk(chunk)) => chunk,
            Some(Piece::Header(_)) => return Err(invalid("a second header")),
            None if number == count => break,
            None => return Err(invalid("a truncated snapshot")),
        };
        if chunk.part != number || chunk.part >= count {
            return Err(invalid("a part out of order"));
        }
        part.extend_from_slice(&chunk.bytes);
        if chunk.last {
            number += 1;
            if parts.send(part.split().freeze()).await.is_err() {
                break; // `written` tells the reason.
            }
        }
    }
    written.await.map(SnapshotData::Received).map_err(|error| {
        tracing::warn!(%error, "a leader's snapshot cannot be stored");
        Status::unavailable(error.to_string())
    })
}

async fn next(pieces: &mut Streaming<SnapshotPiece>) -> Result<Option<Piece>, Status> {
    match pieces.message().await? {
        None => Ok(None),
        Some(SnapshotPiece { piece: Some(piece) }) => Ok(Some(piece)),
        Some(SnapshotPiece { piece: None }) => Err(Status::invalid_argument("an empty piece")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_split_into_pieces_and_an_empty_part_is_one_piece() {
        let parts = vec![
            Bytes::from(vec![1; PIECE_BYTES_MAX + 1]),
            Bytes::new(),
            Bytes::from(vec![2; PIECE_BYTES_MAX]),
        ];
        let cut: Vec<(u32, usize, bool)> = (0..)
            .zip(parts)
            .flat_map(|(number, part)| chunks(number, part))
            .map(|chunk| (chunk.part, chunk.bytes.len(), chunk.last))
            .collect();
        let full = PIECE_BYTES_MAX;
        assert_eq!(cut, [(0, full, false), (0, 1, true), (1, 0, true), (2, full, true)]);
    }
}
