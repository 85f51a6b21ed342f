//! Serves the requests of other nodes: checks that a frame is meant for this node, passes it to its group,
//! and answers on the same link.
//!
//! One task per link owns all requests in progress on it. Appends of a group are passed on in the order of
//! their arrival. Proposals are queued, and answered from the task that applies them.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::{BoxStream, FuturesUnordered, StreamExt};
use prost::Message;
use tonic::{Request, Response, Status, Streaming};
use trace::TraceContext;

use crate::admission::Admission;
use crate::blobs::Blobs;
use crate::check::state_copy;
use crate::config::NodeConfig;
use crate::front::FRONT;
use crate::front_requests::{self, Fronts};
use crate::group::Group;
use crate::groups::Groups;
use crate::health::Health;
use crate::platform::tls::ClientCertificate;
use crate::platform::{Clock, Disk};
use crate::proposal_queue::ReplyTo;
use crate::storage::codec;
use crate::tasks::Task;
use crate::traced_request::TracedRequest;
use crate::transport::frame_queue::{AnswerStream, FrameQueue};
use crate::transport::origins::{ANOTHER_ORIGIN, Origins};
use crate::transport::peer::peer_server::Peer;
use crate::transport::peer::{
    Frame, Frames, HealthReport, ReadIndexReply, ReplicaPiece, ReplicaRequest, SnapshotHeader, SnapshotPiece,
    SnapshotReply, StreamPiece,
};
use crate::transport::responder::Responder;
use crate::transport::traffic::Traffic;
use crate::transport::wire::{self, Kind, Reason, Refused};
use crate::transport::{snapshot, sockets};
use crate::types::SnapshotOf;
use crate::{failover, generation, majority, membership, replica_requests};

/// Requests in progress on one link. Beyond it, no further frames are read from the link.
const REQUESTS_PER_LINK_MAX: usize = 1_024;
const POISONED: &str = "nothing panics with this lock";

/// What the service needs of the node.
pub(crate) struct ServiceContext {
    pub(crate) config: Arc<NodeConfig>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) groups: Groups,
    pub(crate) links: AcceptedLinks,
    pub(crate) origins: Arc<Origins>,
    pub(crate) health: Arc<Health>,
    pub(crate) admission: Arc<Admission>,
    pub(crate) disk: Arc<dyn Disk>,
    pub(crate) traffic: Arc<Traffic>,
    pub(crate) blobs: Blobs,
    pub(crate) fronts: Arc<Fronts>,
}

/// The tasks of the links that peers have opened.
#[derive(Default)]
pub(crate) struct AcceptedLinks(Mutex<LinkTasks>);

#[derive(Default)]
struct LinkTasks {
    accepted: u64,
    running: BTreeMap<u64, Task>,
    is_closed: bool,
}

impl AcceptedLinks {
    /// Drops `run` after [`Self::close`]. A peer dials again at once, and would otherwise keep a link to the stopped
    /// node.
    fn start(&self, run: impl FnOnce(u64) -> BoxFuture<'static, ()>) {
        let mut tasks = self.0.lock().expect(POISONED);
        if !tasks.is_closed {
            tasks.accepted += 1;
            let number = tasks.accepted;
            tasks.running.insert(number, Task::spawn(run(number)));
        }
    }

    fn remove(&self, number: u64) {
        // Dropped outside the lock.
        let _ended = self.0.lock().expect(POISONED).running.remove(&number);
    }

    pub(crate) fn close(&self) {
        let mut tasks = self.0.lock().expect(POISONED);
        tasks.is_closed = true;
        let _all = std::mem::take(&mut tasks.running);
        drop(tasks);
    }
}

/// Serves peers until `stop` completes, and then until their links are closed.
pub(crate) async fn serve(
    context: Arc<ServiceContext>,
    stop: impl Future<Output = ()> + Send + 'static,
) -> Result<(), String> {
    let config = context.config.clone();
    sockets::serve(PeerService { context }, &config, stop).await
}

struct PeerService {
    context: Arc<ServiceContext>,
}

impl PeerService {
    /// The certificate of the requesting node; `None` when the cluster uses no TLS. The TLS handshake refuses
    /// callers without a certificate, and this check does not rely on it.
    fn caller<T>(&self, request: &Request<T>) -> Result<Option<ClientCertificate>, Status> {
        let caller = sockets::caller(request);
        if caller.is_none() && self.context.config.tls.is_some() {
            return Err(Status::unauthenticated("a certificate is required"));
        }
        Ok(caller)
    }
}

#[tonic::async_trait]
impl Peer for PeerService {
    type LinkStream = Pin<Box<dyn futures::Stream<Item = Result<Frames, Status>> + Send>>;

    async fn link(&self, request: Request<Streaming<Frames>>) -> Result<Response<Self::LinkStream>, Status> {
        let config = &self.context.config;
        let (queue, answers) = FrameQueue::new(
            config.node_id,
            config.link_frames_max,
            config.faults.clone(),
            &self.context.traffic,
        );
        let context = self.context.clone();
        let caller = self.caller(&request)?;
        let inbound = request.into_inner();
        self.context.links.start(|number| {
            Box::pin(async move {
                serve_link(&context, caller, inbound, queue).await;
                context.links.remove(number);
            })
        });
        Ok(Response::new(Box::pin(AnswerStream(answers))))
    }

    async fn send_snapshot(
        &self,
        request: Request<Streaming<SnapshotPiece>>,
    ) -> Result<Response<SnapshotReply>, Status> {
        let caller = self.caller(&request)?;
        install_snapshot(&self.context, caller, request.into_inner())
            .await
            .map(Response::new)
    }

    type StreamStream = BoxStream<'static, Result<StreamPiece, Status>>;

    async fn stream(&self, request: Request<Streaming<StreamPiece>>) -> Result<Response<Self::StreamStream>, Status> {
        let caller = self.caller(&request)?;
        let opened = front_requests::open_stream(&self.context, caller, request.into_inner());
        opened.await.map(Response::new)
    }

    type ReadReplicaStream = BoxStream<'static, Result<ReplicaPiece, Status>>;

    async fn read_replica(
        &self,
        request: Request<ReplicaRequest>,
    ) -> Result<Response<Self::ReadReplicaStream>, Status> {
        let caller = self.caller(&request)?;
        let read = replica_requests::serve(&self.context, caller, request.into_inner());
        read.await.map(Response::new)
    }
}

async fn serve_link(
    context: &ServiceContext,
    caller: Option<ClientCertificate>,
    mut inbound: Streaming<Frames>,
    queue: FrameQueue,
) {
    let mut sender = AuthenticatedSender::new(caller);
    let mut in_progress: FuturesUnordered<BoxFuture<'static, ()>> = FuturesUnordered::new();
    loop {
        tokio::select! {
            biased;
            Some(()) = in_progress.next(), if !in_progress.is_empty() => {}
            message = inbound.message(), if in_progress.len() < REQUESTS_PER_LINK_MAX => match message {
                Ok(Some(message)) => {
                    for frame in message.frames {
                        if !sender.is(context.config.cluster_id, frame.from) {
                            let from = frame.from;
                            tracing::warn!(from, "closed a link: the frame's sender has another certificate");
                            return;
                        }
                        if let Some(work) = dispatch(context, frame, &queue) {
                            in_progress.push(work);
                        }
                    }
                }
                Ok(None) | Err(_) => return,
            },
        }
    }
}

/// The node whose frames a link may carry.
struct AuthenticatedSender {
    caller: Option<ClientCertificate>,
    /// The node that the certificate was found to name.
    node: Option<u64>,
}

impl AuthenticatedSender {
    fn new(caller: Option<ClientCertificate>) -> Self {
        Self { caller, node: None }
    }

    /// Whether the caller's certificate names this node, or for [`FRONT`] the role of fronts. Always true without TLS.
    fn is(&mut self, cluster: u128, node: u64) -> bool {
        let Some(caller) = &self.caller else {
            return true;
        };
        let is_named = || match node {
            FRONT => front_requests::is_front(caller, cluster),
            node => caller.is_node(cluster, node),
        };
        if self.node.is_none() && is_named() {
            self.node = Some(node);
        }
        self.node == Some(node)
    }
}

/// Answers a frame, or returns the work that will.
fn dispatch(context: &ServiceContext, frame: Frame, queue: &FrameQueue) -> Option<BoxFuture<'static, ()>> {
    let responder = Responder::new(queue.clone(), context.config.node_id, &frame);
    if let Err(refused) = check_receiver(context, &frame) {
        responder.refuse(&refused);
        return None;
    }
    if frame.from == FRONT {
        return front_requests::dispatch(context, frame, responder);
    }
    if frame.kind == Kind::Health as u32 {
        context.origins.record(frame.from, frame.origin.as_ref());
    }
    if context.origins.conflicts_with(frame.origin.as_ref()) {
        let responder = responder.with_origin(context.origins.described());
        responder.refuse(&Refused::new(Reason::Foreign).with_text(ANOTHER_ORIGIN));
        return None;
    }
    let (group, kind) = match check(context, &frame) {
        Ok(checked) => checked,
        Err(refused) => {
            responder.refuse(&refused);
            return None;
        }
    };
    let deadline = Duration::from_millis(u64::from(frame.deadline_ms));
    match kind {
        Kind::Health => {
            // A request is empty, unless the peer announces that it stops.
            if HealthReport::decode(frame.payload).is_ok_and(|report| report.leaving) {
                context.health.record_stop(frame.from);
            }
            let groups = context.groups.all();
            let role = context.admission.known_role(frame.from, &groups);
            responder.accept(wire::encode(&HealthReport {
                is_empty: !context.admission.is_admitted(),
                is_new: context.admission.is_new(&groups),
                depending_groups: majority::groups_depending_on(frame.from, &context.groups, &context.health),
                ..context.health.report(role)
            }));
            None
        }
        Kind::Admit => {
            let (admission, disk) = (context.admission.clone(), context.disk.clone());
            Some(Box::pin(async move {
                match admission.admit_founder(&*disk).await {
                    Ok(()) => responder.accept(Bytes::new()),
                    Err(error) => responder.refuse(&Refused::new(Reason::Stopped).with_text(error)),
                }
            }))
        }
        Kind::Propose => {
            submit(context, &group, frame, responder);
            None
        }
        Kind::Query => front_requests::dispatch(context, frame, responder),
        kind => {
            let (health, blobs) = (context.health.clone(), context.blobs.clone());
            Some(Box::pin(async move {
                let work = answer(&group, &health, &blobs, kind, frame.payload);
                match tokio::time::timeout(deadline, work).await {
                    Ok(Ok(payload)) => responder.accept(payload),
                    Ok(Err(refused)) => responder.refuse(&refused),
                    Err(_) => {} // The requester has stopped waiting as well.
                }
            }))
        }
    }
}

/// Queues the command of a frame. The task that applies it answers.
pub(crate) fn submit(context: &ServiceContext, group: &Group, frame: Frame, responder: Responder) {
    let until = context.clock.monotonic() + Duration::from_millis(u64::from(frame.deadline_ms));
    let cause = TraceContext::decode(&frame.trace);
    let traced = TracedRequest::begin(cause, context.config.node_id, &context.clock);
    let reply = ReplyTo::Remote(responder, traced);
    group.proposals.submit(frame.payload, until, reply);
}

/// Checks that a frame is meant for this node.
fn check_receiver(context: &ServiceContext, frame: &Frame) -> Result<(), Refused> {
    let cluster = wire::cluster_id(frame.cluster_high, frame.cluster_low);
    if cluster != context.config.cluster_id {
        return Err(Refused::new(Reason::Foreign).with_text(wire::ANOTHER_CLUSTER));
    }
    let kind = Kind::from_number(frame.kind);
    if kind.is_some_and(Kind::is_consensus) {
        context.admission.note_cluster();
    }
    // An address may be given to another node, an id never: a request for a node that has left must not be answered by
    // the one that has its address now. But fronts and new nodes find the cluster by the ids in their settings.
    let own = context.config.node_id;
    let seeks_cluster = frame.from == FRONT || matches!(kind, Some(Kind::Health | Kind::Admin));
    let is_meant = [0, own].contains(&frame.to) || (seeks_cluster && frame.to == crate::node_id::first(own));
    if !is_meant {
        let text = format!("node {} is not here", frame.to);
        return Err(Refused::new(Reason::Foreign).with_text(text));
    }
    Ok(())
}

/// Checks that this node may serve another node's frame.
fn check(context: &ServiceContext, frame: &Frame) -> Result<(Arc<Group>, Kind), Refused> {
    let group = context.groups.get(frame.group);
    let group = group.ok_or_else(wire::unknown_group)?;
    let kind =
        Kind::from_number(frame.kind).ok_or_else(|| Refused::new(Reason::Foreign).with_text(wire::UNKNOWN_KIND))?;
    if kind.is_consensus() && !context.admission.is_admitted() {
        let text = "the data directory is empty, and its data may have been lost";
        return Err(Refused::new(Reason::Stopped).with_text(text));
    }
    Ok((group, kind))
}

async fn answer(group: &Group, health: &Health, blobs: &Blobs, kind: Kind, payload: Bytes) -> Result<Bytes, Refused> {
    let raft = &group.raft;
    Ok(match kind {
        Kind::Append => {
            let request = wire::append_from_wire(payload)?;
            group.ended_lease.renew(&request.vote);
            wire::append_reply_to_wire(&raft.append_entries(request).await.map_err(stopped)?)
        }
        Kind::Vote | Kind::PreVote => {
            let own = raft.metrics().borrow().vote;
            let request = wire::vote_request_from_wire(payload, own)?;
            if generation::is_of_superseded(&request) {
                return Err(stopped("the candidate's log is of an earlier generation"));
            }
            let reply = match failover::refuse_candidate(group, &request) {
                Some(refusal) => refusal,
                None if kind == Kind::Vote => raft.vote(request).await.map_err(stopped)?,
                None => raft.pre_vote(request).await.map_err(stopped)?,
            };
            wire::vote_reply_to_wire(&reply)
        }
        Kind::TransferLeader => {
            let request = wire::transfer_from_wire(payload)?;
            let reply = raft.handle_transfer_leader(request).await.map_err(stopped)?;
            wire::transfer_reply_to_wire(&reply)
        }
        Kind::ReadIndex => wire::encode(&ReadIndexReply {
            index: group.read_index().await?,
        }),
        Kind::Freshness => group.confirmed_commit()?.encode(),
        Kind::Admin => membership::serve(group, health, payload).await?,
        Kind::Feed => crate::feed::fetch::serve(&group.feed, payload).await?,
        Kind::Blob => Box::pin(blobs.serve(payload)).await?,
        Kind::Propose | Kind::Health | Kind::Admit | Kind::Query => {
            unreachable!("dispatch answers these")
        }
    })
}

fn stopped(error: impl std::fmt::Display) -> Refused {
    Refused::new(Reason::Stopped).with_text(error)
}

/// Receives a snapshot and installs it.
async fn install_snapshot(
    context: &ServiceContext,
    caller: Option<ClientCertificate>,
    mut pieces: Streaming<SnapshotPiece>,
) -> Result<SnapshotReply, Status> {
    let header = snapshot::receive_header(&mut pieces).await?;
    let group = check_snapshot(context, caller, &header)?;
    let adopted = context.origins.adopt(&*context.disk, header.origin.as_ref());
    adopted.await.map_err(Status::permission_denied)?;
    let refuse = |error: &dyn std::fmt::Display| Status::invalid_argument(error.to_string());
    let meta = codec::decode_snapshot_meta(header.meta).map_err(|error| refuse(&error))?;
    // A copy of the state has no vote.
    let vote = wire::vote_from_wire(header.vote).ok();
    if vote.is_none() && !group.checks.is_quarantined() {
        return Err(Status::failed_precondition("this replica needs no copy"));
    }
    let (config, store) = (&context.config, &group.snapshots);
    let received = snapshot::receive_parts(config, &mut pieces, store, &meta, header.parts);
    let snapshot = received.await?;
    let own = match vote {
        Some(vote) => {
            let snapshot = SnapshotOf { snapshot, meta };
            let installed = group.raft.install_full_snapshot(vote, snapshot).await;
            installed.map_err(|error| Status::unavailable(error.to_string()))?.vote
        }
        None => {
            let installed = state_copy::install(&group, meta, snapshot).await;
            installed.map_err(Status::unavailable)?;
            group.metrics().vote
        }
    };
    Ok(SnapshotReply {
        vote: Some(wire::vote_to_wire(&own)),
    })
}

/// Checks that a snapshot is meant for this node, and that the node may install it.
fn check_snapshot(
    context: &ServiceContext,
    caller: Option<ClientCertificate>,
    header: &SnapshotHeader,
) -> Result<Arc<Group>, Status> {
    let cluster = wire::cluster_id(header.cluster_high, header.cluster_low);
    if cluster != context.config.cluster_id {
        return Err(Status::permission_denied(wire::ANOTHER_CLUSTER));
    }
    if caller.is_some_and(|caller| !caller.is_node(cluster, header.from)) {
        return Err(Status::permission_denied("another node's certificate"));
    }
    if header.to != context.config.node_id {
        return Err(Status::permission_denied("another node"));
    }
    if !context.admission.is_admitted() {
        return Err(Status::unavailable(
            "the data directory is empty, and its data may have been lost",
        ));
    }
    let group = context.groups.get(header.group);
    group.ok_or_else(|| Status::not_found("unknown group"))
}

#[cfg(all(test, not(madsim)))]
mod tests {
    use super::*;
    use crate::platform::tls::node_name;

    #[tokio::test]
    async fn a_stopped_node_accepts_no_further_link() {
        let links = AcceptedLinks::default();
        links.close();
        let (queue, mut answers) = tokio::sync::oneshot::channel::<()>();
        links.start(move |_| Box::pin(async move { drop(queue) }));
        let closed = tokio::sync::oneshot::error::TryRecvError::Closed;
        assert_eq!(answers.try_recv(), Err(closed));
    }

    #[test]
    fn a_link_carries_only_frames_of_the_node_that_its_certificate_names() {
        let names = vec![node_name(77, 2)];
        let certificate = rcgen::generate_simple_self_signed(names).unwrap().cert;
        let caller = ClientCertificate::new(certificate.der().clone());
        let mut sender = AuthenticatedSender::new(Some(caller.clone()));
        assert!(!sender.is(77, 3));
        assert!(!sender.is(78, 2), "of another cluster");
        assert!(sender.is(77, 2));
        assert!(!sender.is(77, 3), "also later");
        assert!(sender.is(77, 2));
        assert!(caller.is_node(77, 2_002), "its replacement");
        assert!(!caller.is_node(77, 1_003), "the replacement of another node");
        assert!(AuthenticatedSender::new(None).is(77, 3), "without certificates");
    }
}
