//! Implements openraft's network over the links: one client per group and peer, all over the same link.
//!
//! *Pipelining.* Up to [`PIPELINE_MAX`] appends to a follower are in progress, and their answers are taken in
//! order. An append that is too large for one message is sent as several.
//!
//! *Reordered appends.* When an append overtakes the one before it, the follower finds a gap and answers
//! "conflict", although it will have the missing entries a moment later. openraft takes a conflict at an
//! acknowledged entry as a proof that the follower lost data, and stops at once. So after a success in the
//! same session a conflict is reported as a network error, and the append is sent again. A follower that did
//! lose data answers "conflict" to the first append of the next session, too.
//!
//! When appends are sent is decided by [`super::append_pacing`].

use std::collections::{BTreeSet, VecDeque};
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use futures::{Stream, StreamExt};
use openraft::error::{NetworkError, RPCError, ReplicationClosed, StreamingError, Timeout, Unreachable};
use openraft::network::{Backoff, RPCOption, RPCTypes};
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, SnapshotResponse, TransferLeaderRequest, TransferLeaderResponse,
    VoteRequest, VoteResponse,
};
use openraft::{OptionalSend, RaftNetworkFactory, RaftNetworkV2};
use tokio::time::Instant;

use super::append_pacing::AppendPacer;
use super::link::{Call, CallError, Link, Links};
use super::snapshot::{self, SNAPSHOT_KIND};
use super::wire::{self, AppendRange, DecodeError, Kind};
use crate::applier::index_of;
use crate::check_state::Checks;
use crate::config::NodeConfig;
use crate::link_faults::{FrameInfo, Verdict};
use crate::snapshot_transfers::Transfers;
use crate::storage::{SnapshotData, SnapshotStore};
use crate::types::{Peer, SnapshotOf, TypeConfig, Vote};
use crate::watch;

/// Appends in progress to one follower of one group.
const PIPELINE_MAX: usize = 32;
/// An append is split before it exceeds this size, unless a single entry does.
const APPEND_BYTES_SOFT_MAX: usize = 1 << 20;

type RpcError = RPCError<TypeConfig>;
type Appended = Result<AppendResult<TypeConfig>, RpcError>;

/// Makes the clients of one group.
pub(crate) struct Factory {
    pub(crate) config: Arc<NodeConfig>,
    pub(crate) epoch: u64,
    pub(crate) group: u32,
    pub(crate) links: Arc<Links>,
    /// Index of the last entry in this node's log of the group.
    pub(crate) appended: watch::Receiver<u64>,
    /// Voters of the group; empty while they are unknown.
    pub(crate) voters: watch::Receiver<BTreeSet<u64>>,
    pub(crate) snapshots: SnapshotStore,
    pub(crate) transfers: Arc<Transfers>,
    pub(crate) checks: Arc<Checks>,
}

impl RaftNetworkFactory<TypeConfig> for Factory {
    type Network = Network;

    async fn new_client(&mut self, target: u64, node: &Peer) -> Network {
        Network {
            config: self.config.clone(),
            epoch: self.epoch,
            group: self.group,
            target,
            link: self.links.get_or_dial(target, &node.addr),
            appended: self.appended.clone(),
            voters: self.voters.clone(),
            pacing_epoch: self.links.started(),
            snapshots: self.snapshots.clone(),
            transfers: self.transfers.clone(),
            checks: self.checks.clone(),
        }
    }
}

/// A group's client for one peer.
pub(crate) struct Network {
    config: Arc<NodeConfig>,
    epoch: u64,
    group: u32,
    target: u64,
    link: Arc<Link>,
    appended: watch::Receiver<u64>,
    voters: watch::Receiver<BTreeSet<u64>>,
    pacing_epoch: Instant,
    snapshots: SnapshotStore,
    transfers: Arc<Transfers>,
    checks: Arc<Checks>,
}

impl Network {
    async fn ask<T>(
        &self,
        kind: Kind,
        rpc: RPCTypes,
        payload: Bytes,
        time: Duration,
        read: impl FnOnce(Bytes) -> Result<T, DecodeError>,
    ) -> Result<T, RpcError> {
        let answer = self.link.call(self.group, kind, payload, time).await;
        let answer = answer.map_err(|error| self.failed(error, rpc, time))?;
        read(answer).map_err(|error| RPCError::Network(NetworkError::new(&error)))
    }

    fn failed(&self, error: CallError, action: RPCTypes, timeout: Duration) -> RpcError {
        match error {
            CallError::TimedOut(_) => RPCError::Timeout(Timeout {
                action,
                id: self.config.node_id,
                target: self.target,
                timeout,
            }),
            error => RPCError::Unreachable(Unreachable::new(&error)),
        }
    }

    /// Sends an append as one message, or as several when it is large.
    fn start_append(&self, request: AppendEntriesRequest<TypeConfig>, time: Duration) -> Sent {
        let AppendEntriesRequest {
            vote,
            mut prev_log_id,
            entries,
            leader_commit,
        } = request;
        let mut calls = Vec::with_capacity(1);
        let mut slice = Vec::with_capacity(entries.len());
        let mut bytes = 0;
        let mut last = prev_log_id;
        let mut send = |previous, last, slice: Vec<_>| {
            let payload = wire::append_to_wire(&vote, &previous, &leader_commit, slice);
            let call = self.link.start(self.group, Kind::Append, payload, time);
            calls.push((call, AppendRange { previous, last }));
        };
        for entry in entries {
            let encoded = wire::entry_to_wire(&entry);
            if !slice.is_empty() && bytes + encoded.payload.len() > APPEND_BYTES_SOFT_MAX {
                send(prev_log_id, last, std::mem::take(&mut slice));
                prev_log_id = last;
                bytes = 0;
            }
            bytes += encoded.payload.len();
            last = Some(entry.log_id);
            slice.push(encoded);
        }
        send(prev_log_id, last, slice);
        calls
    }

    /// Waits for the answers to the messages of one append. Returns the first that is not a complete success, or the
    /// last.
    async fn finish_append(&self, sent: Sent, time: Duration) -> Appended {
        let mut reply = Ok(None);
        for (number, (call, range)) in sent.into_iter().enumerate() {
            let failed = |error| self.failed(error, RPCTypes::AppendEntries, time);
            let answer = call.map_err(failed)?.answer(time).await.map_err(failed)?;
            reply = wire::append_reply_from_wire(answer, range)
                .map_err(|error| RPCError::Network(NetworkError::new(&error)))?;
            if number > 0 && matches!(reply, Err(AppendError::Conflict { .. })) {
                return Err(reordered());
            }
            if reply != Ok(range.last) {
                break;
            }
        }
        Ok(reply)
    }

    /// Entries may wait for a slow disk; a late heartbeat has no use.
    fn append_time(&self, request: &AppendEntriesRequest<TypeConfig>, option: &RPCOption) -> Duration {
        if request.entries.is_empty() {
            option.soft_ttl()
        } else {
            Duration::from_millis(self.config.append_timeout_ms)
        }
    }
}

type Sent = Vec<(Result<Call, CallError>, AppendRange)>;

impl RaftNetworkV2<TypeConfig> for Network {
    type SnapshotData = SnapshotData;

    async fn append_entries(&mut self, request: AppendEntriesRequest<TypeConfig>, option: RPCOption) -> Appended {
        let time = self.append_time(&request, &option);
        let sent = self.start_append(request, time);
        self.finish_append(sent, time).await
    }

    fn stream_append<'s, S>(
        &'s mut self,
        input: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Appended>, RpcError>>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
    {
        let network: &'s Self = self;
        let pipeline = Pipeline {
            network,
            option,
            input: Some(input),
            in_progress: VecDeque::new(),
            succeeded: false,
            pacer: AppendPacer::new(
                network.target,
                network.appended.clone(),
                network.voters.clone(),
                network.config.append_entries_max,
                network.pacing_epoch,
            ),
        };
        let answers = futures::stream::unfold(pipeline, |mut pipeline| async move {
            let answer = pipeline.next().await?;
            Some((answer, pipeline))
        });
        Box::pin(async move { Ok(answers.boxed()) })
    }

    async fn vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        let payload = wire::vote_request_to_wire(&request);
        let (kind, read) = (Kind::Vote, wire::vote_reply_from_wire);
        self.ask(kind, RPCTypes::Vote, payload, option.soft_ttl(), read).await
    }

    async fn pre_vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        let payload = wire::vote_request_to_wire(&request);
        let (kind, read) = (Kind::PreVote, wire::vote_reply_from_wire);
        self.ask(kind, RPCTypes::PreVote, payload, option.soft_ttl(), read)
            .await
    }

    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<TransferLeaderResponse<TypeConfig>, RpcError> {
        let payload = wire::transfer_to_wire(&request);
        let (kind, read) = (Kind::TransferLeader, wire::transfer_reply_from_wire);
        self.ask(kind, RPCTypes::TransferLeader, payload, option.soft_ttl(), read)
            .await
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: SnapshotOf<SnapshotData>,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let lost = self.config.faults.as_ref().is_some_and(|faults| {
            let verdict = faults.judge(FrameInfo {
                from: self.config.node_id,
                to: self.target,
                group: self.group,
                kind: SNAPSHOT_KIND,
                bytes: self.snapshots.watch_newest().borrow().bytes as usize,
            });
            verdict == Verdict::Drop
        });
        if lost {
            return Err(Unreachable::from_string("dropped by a link fault").into());
        }
        let to = snapshot::Destination {
            node: self.target,
            link: &self.link,
        };
        let transfer = self.transfers.begin();
        let (config, store, meta) = (&*self.config, &self.snapshots, &snapshot.meta);
        let sending = snapshot::send(config, self.epoch, self.group, to, Some(&vote), store, meta);
        tokio::select! {
            biased;
            closed = cancel => Err(closed.into()),
            () = self.checks.quarantined() => {
                Err(Unreachable::from_string("this replica is quarantined").into())
            }
            sent = sending => match sent {
                Ok(vote) => {
                    transfer.complete();
                    Ok(SnapshotResponse::new(vote))
                }
                Err(reason) => Err(Unreachable::from_string(reason).into()),
            },
        }
    }

    fn backoff(&self) -> Option<Backoff> {
        let steps = [50, 100, 200, 400, 800].into_iter();
        let steps = steps.chain(std::iter::repeat(1_000));
        Some(Backoff::new(steps.map(Duration::from_millis)))
    }
}

/// The appends of one replication session.
struct Pipeline<'s, S> {
    network: &'s Network,
    option: RPCOption,
    /// `None` after its end.
    input: Option<S>,
    in_progress: VecDeque<BoxFuture<'s, Appended>>,
    /// Whether an append of this session was acknowledged.
    succeeded: bool,
    pacer: AppendPacer,
}

fn reordered() -> RpcError {
    RPCError::Network(NetworkError::from_string("an append overtook the one before it"))
}

impl<S> Pipeline<'_, S>
where
    S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
{
    /// Returns the next answer, in the order of the requests. Sends further requests meanwhile.
    async fn next(&mut self) -> Option<Appended> {
        loop {
            let may_send = self.in_progress.len() < PIPELINE_MAX && self.input.is_some();
            if !may_send && self.in_progress.is_empty() {
                return None;
            }
            let (input, pacer) = (&mut self.input, &mut self.pacer);
            let next_request = async {
                match input {
                    Some(input) if may_send => {
                        pacer.ready().await;
                        input.next().await
                    }
                    _ => std::future::pending().await,
                }
            };
            let front = self.in_progress.front_mut();
            let next_answer = async {
                match front {
                    Some(answer) => answer.await,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                biased;
                request = next_request => match request {
                    Some(request) => self.send(request),
                    None => self.input = None,
                },
                answer = next_answer => {
                    self.in_progress.pop_front();
                    return Some(match answer {
                        Ok(Err(AppendError::Conflict { .. })) if self.succeeded => Err(reordered()),
                        answer => {
                            self.succeeded |= matches!(answer, Ok(Ok(_)));
                            answer
                        }
                    });
                }
            }
        }
    }

    fn send(&mut self, request: AppendEntriesRequest<TypeConfig>) {
        let network = self.network;
        let time = network.append_time(&request, &self.option);
        let last = request.entries.last().map(|entry| entry.log_id);
        self.pacer.sent(index_of(&last.or(request.prev_log_id)));
        let sent = network.start_append(request, time);
        let answer = network.finish_append(sent, time);
        self.in_progress.push_back(Box::pin(answer));
    }
}
