//! Transfers of blobs between nodes. The receiver pulls one piece at a time and verifies the whole, so a node that
//! wants copies on other nodes asks them to fetch. A transfer may take any time; it fails when it makes no progress.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::stream::{FuturesUnordered, StreamExt};
use tokio::time::Instant;

use super::protocol::{KEYS_MAX, Request, decode_piece};
use super::{BlobError, BlobKey, BlobKind, Blobs, Copies};
use crate::transport::link::{CallError, Link};
use crate::transport::wire::Kind;

/// The timeouts of the attempts at one piece, in seconds. The first is short because a frame may be lost, the last is
/// long for slow links.
const PIECE_TIMEOUTS_S: [u64; 3] = [2, 4, 16];
/// The timeout of the requests that have short answers.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a peer that copies a blob may answer without making progress.
const STALL_TIMEOUT: Duration = Duration::from_secs(30);
/// How long such a peer may be silent or unreachable.
const SILENCE_TIMEOUT: Duration = Duration::from_secs(3);
/// How often it is asked again after a refusal: its own link to this node may be reconnecting.
const REFUSALS_MAX: u32 = 5;
const RETRY_PAUSE: Duration = Duration::from_millis(100);

/// The nodes of the cluster, according to this node's replica of its first group.
struct Members {
    voters: usize,
    /// All but this node, learners included.
    peers: Vec<(u64, Arc<Link>)>,
}

impl Members {
    fn required(&self, copies: Copies) -> usize {
        match copies {
            // A node that has not joined yet does not know the size of its cluster.
            _ if self.voters == 0 => 2,
            Copies::Majority => self.voters / 2 + 1,
            Copies::Three => (self.peers.len() + 1).min(3),
        }
    }
}

impl Blobs {
    fn members(&self) -> Members {
        let (shared, stored) = (&self.0, self.0.group.metrics().membership_config);
        let membership = stored.membership();
        let others = membership.nodes().filter(|(node, _)| **node != shared.node);
        let peers = others.map(|(node, peer)| (*node, shared.links.get_or_dial(*node, &peer.addr)));
        Members {
            voters: membership.voter_ids().count(),
            peers: peers.collect(),
        }
    }

    async fn ask(&self, link: &Link, request: &Request, timeout: Duration) -> Result<Bytes, CallError> {
        link.call(self.0.group.id, Kind::Blob, request.encode(), timeout).await
    }

    /// For each key, whether a member of the cluster has the blob. `None` if that node does not answer.
    pub async fn held_by(&self, node: u64, keys: &[BlobKey]) -> Option<Vec<bool>> {
        if node == self.0.node {
            return Some(keys.iter().map(|key| self.has(*key)).collect());
        }
        let peers = self.members().peers;
        let (_, link) = peers.into_iter().find(|(peer, _)| *peer == node)?;
        self.ask_holds(&link, keys).await
    }

    async fn ask_holds(&self, link: &Link, keys: &[BlobKey]) -> Option<Vec<bool>> {
        let mut held = Vec::with_capacity(keys.len());
        for keys in keys.chunks(KEYS_MAX) {
            let request = Request::Holds(keys.to_vec());
            let answer = self.ask(link, &request, ANSWER_TIMEOUT).await.ok()?;
            held.extend(answer.iter().map(|byte| *byte == 1));
        }
        (held.len() == keys.len()).then_some(held)
    }

    /// Fails if fewer nodes answer than `copies` requires.
    pub(super) async fn require_nodes(&self, copies: Copies) -> Result<(), BlobError> {
        let members = self.members();
        let required = members.required(copies);
        let mut answers = FuturesUnordered::new();
        for (_, link) in members.peers {
            answers.push(self.is_answering(link));
        }
        let mut stored = 1;
        while stored < required {
            match answers.next().await {
                Some(has_answered) => stored += usize::from(has_answered),
                None => return Err(BlobError::TooFewCopies { stored, required }),
            }
        }
        Ok(())
    }

    /// Waits as long as a copy would for a link that is still connecting.
    async fn is_answering(&self, link: Arc<Link>) -> bool {
        let (request, start) = (Request::Holds(Vec::new()), Instant::now());
        while self.ask(&link, &request, ANSWER_TIMEOUT).await.is_err() {
            if start.elapsed() >= SILENCE_TIMEOUT {
                return false;
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
        true
    }

    /// Asks all peers to copy a blob of this node, and returns when enough have it. The others go on.
    pub(super) async fn replicate(&self, key: BlobKey, copies: Copies) -> Result<(), BlobError> {
        let members = self.members();
        let required = members.required(copies);
        let mut copying = FuturesUnordered::new();
        for (node, link) in members.peers {
            copying.push(self.copy_to(node, link, key));
        }
        let mut stored = 1;
        while stored < required {
            match copying.next().await {
                Some(has_copy) => stored += usize::from(has_copy),
                None => return Err(BlobError::TooFewCopies { stored, required }),
            }
        }
        Ok(())
    }

    /// Returns whether the peer has confirmed an intact, durable copy.
    async fn copy_to(&self, node: u64, link: Arc<Link>, key: BlobKey) -> bool {
        let (mut progress, mut progressed, mut heard) = (Bytes::new(), Instant::now(), Instant::now());
        let mut refusals = 0;
        let reason = loop {
            match self.ask(&link, &Request::Copy(key), ANSWER_TIMEOUT).await {
                Ok(answer) if answer.is_empty() => return true,
                Ok(answer) if answer != progress => {
                    (progress, progressed, heard) = (answer, Instant::now(), Instant::now());
                }
                Ok(_) if progressed.elapsed() < STALL_TIMEOUT => heard = Instant::now(),
                Ok(_) => break "it makes no progress".to_owned(),
                Err(CallError::Refused(refused)) if refusals == REFUSALS_MAX => break refused.text,
                Err(CallError::Refused(_)) => {
                    refusals += 1;
                    tokio::time::sleep(RETRY_PAUSE).await;
                }
                Err(error) if heard.elapsed() >= SILENCE_TIMEOUT => break error.to_string(),
                Err(_) => tokio::time::sleep(RETRY_PAUSE).await,
            }
        };
        tracing::info!(node, file = %key, reason, "a node has not copied a file");
        false
    }

    /// Fetches a blob from the first peer that has an intact copy. Returns its size.
    pub(super) async fn download(&self, key: BlobKey) -> Result<u64, BlobError> {
        let transfers = match key.kind {
            BlobKind::Archive => &self.0.archive_transfers,
            BlobKind::Document => &self.0.document_transfers,
        };
        let _transfer = transfers.acquire().await.expect("the semaphore is never closed");
        let mut answers = FuturesUnordered::new();
        for (node, link) in self.members().peers {
            answers.push(async move {
                let held = self.ask_holds(&link, &[key]).await;
                held.is_some_and(|held| held == [true]).then_some((node, link))
            });
        }
        while let Some(holder) = answers.next().await {
            if let Some((node, link)) = holder
                && let Some(size) = self.download_from(node, &link, key).await?
            {
                return Ok(size);
            }
        }
        Err(BlobError::Unavailable)
    }

    /// `None` if the peer fails; errors are those of this node.
    async fn download_from(&self, node: u64, link: &Link, key: BlobKey) -> Result<Option<u64>, BlobError> {
        let files = &self.0.files;
        let Some((size, mut piece)) = self.ask_piece(link, key, 0).await else {
            return Ok(None);
        };
        files.require_space(size, 1)?;
        let mut unfinished = files
            .run(move |files| async move { files.create(key.kind).await })
            .await?;
        loop {
            let append = files.run(move |files| async move { files.append(unfinished, piece).await });
            unfinished = append.await?;
            if unfinished.written >= size {
                break;
            }
            piece = match self.ask_piece(link, key, unfinished.written).await {
                Some((_, piece)) if !piece.is_empty() => piece,
                _ => {
                    files
                        .run(move |files| async move { files.discard(unfinished).await })
                        .await?;
                    return Ok(None);
                }
            };
        }
        if files
            .run(move |files| async move { files.finish(unfinished, key).await })
            .await?
        {
            return Ok(Some(size));
        }
        tracing::warn!(node, file = %key, "a node has sent a damaged file");
        // This makes the peer verify its copy. If the request is lost, the next transfer repeats it.
        let _ = self.ask(link, &Request::Copy(key), ANSWER_TIMEOUT).await;
        Ok(None)
    }

    async fn ask_piece(&self, link: &Link, key: BlobKey, offset: u64) -> Option<(u64, Bytes)> {
        let request = Request::Read(key, offset);
        for timeout in PIECE_TIMEOUTS_S.map(Duration::from_secs) {
            match self.ask(link, &request, timeout).await {
                Ok(answer) => return decode_piece(&answer),
                Err(CallError::TimedOut(_)) => {}
                Err(error) => {
                    tracing::debug!(file = %key, %error, "a piece was not fetched");
                    break;
                }
            }
        }
        None
    }
}
