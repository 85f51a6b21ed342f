//! The HTTP API's port to the cluster ([`Backend`]), bound to this node's replicas and its Raft client.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use catalogue::archive::{ArchiveKey, Found};
use catalogue::backend::{
    Backend, BackendError, Committed, Freshness, Missing, NoReplica, SYSTEM, SaleBackend, Shards,
};
use catalogue::blobs::BlobStore;
use catalogue::feed::{FeedError, FeedLine};
use catalogue::subscriptions::{Subscription, SubscriptionId, Subscriptions};
use catalogue::{
    AuditEntry, AuditRecord, Catalogue, CatalogueCommand, CatalogueOutcome, Closing, Drafts, EventRecord, House, KeyId,
    KeyRecord, Restore,
};
use cluster::route::Router;
use futures::future::BoxFuture;
use ledger::version::PREVIOUS;
use ledger::{Command, EventId, Ledger, Outcome, ShardId, Timestamp};
use people::{HouseId, People, PeopleCommand, PeopleOutcome, PeopleRejection};
use raft_node::error::{ProposeError, ReadError};
use raft_node::platform::Platform;
use raft_node::{Client, Node};

use super::archive_index::ArchiveIndex;
use super::blobs::NodeBlobs;
use super::machines::Replicas;
use super::readiness::Readiness;

pub struct NodeBackend {
    client: Client,
    blobs: NodeBlobs,
    pub(crate) archive_index: Arc<ArchiveIndex>,
    node: Arc<Node>,
    replicas: Arc<Replicas>,
    platform: Platform,
    readiness: Arc<Readiness>,
}

impl NodeBackend {
    pub fn new(node: Arc<Node>, replicas: Arc<Replicas>, platform: Platform, readiness: Readiness) -> Self {
        let archive_index = ArchiveIndex::new(platform.clone(), replicas.catalogue.clone());
        Self {
            archive_index: Arc::new(archive_index),
            client: node.client(),
            blobs: NodeBlobs(node.blobs().clone()),
            node,
            replicas,
            platform,
            readiness: Arc::new(readiness),
        }
    }

    /// Makes the node report that it is not ready, and ends response streams.
    pub fn drain(&self) {
        self.readiness.drain();
    }

    /// Whether the system group's state is hidden, so that every event and key would seem to be unknown.
    pub(crate) fn is_rebuilding(&self) -> bool {
        self.replicas.catalogue.is_discarded()
    }

    /// To be called before the state is read: the state is at least as new as this.
    pub(crate) fn freshness(&self, shard: ShardId) -> Freshness {
        let (index, age_ms) = self.node.begin_read(shard.0.into());
        Freshness { index, age_ms }
    }

    /// Rejects a command that some node cannot apply yet before it reaches the log.
    fn change_catalogue(
        &self,
        by: Option<&AuditEntry>,
        command: &CatalogueCommand,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<CatalogueOutcome>, BackendError>> {
        let checked = self
            .replicas
            .catalogue
            .read(|catalogue, index, at_ms| (catalogue.check_version(command), index, at_ms));
        if let (Err(rejection), index, at_ms) = checked {
            let rejected = Committed {
                index,
                at: Timestamp(at_ms),
                outcome: Err(rejection),
            };
            return Box::pin(std::future::ready(Ok(rejected)));
        }
        let bytes = catalogue::codec::encode_audited(by, command);
        Box::pin(self.committed(SYSTEM, bytes, deadline, catalogue::codec::decode_outcome))
    }

    /// Proposes an encoded command and decodes its outcome.
    async fn committed<T>(
        &self,
        shard: ShardId,
        command: bytes::Bytes,
        deadline: Duration,
        decode: fn(&[u8]) -> Result<T, proto::DecodeError>,
    ) -> Result<Committed<T>, BackendError> {
        let committed = self.client.propose(u32::from(shard.0), command, deadline);
        let committed = committed.await.map_err(|error| match error {
            // A leader without a majority does not empty its queue.
            ProposeError::Overloaded | ProposeError::Expired if self.node.health().connectivity().is_cut_off => {
                ProposeError::NoLeader
            }
            error => error,
        });
        decode_committed(shard, committed, decode)
    }
}

/// Decodes the outcome of a proposal.
pub(crate) fn decode_committed<T>(
    shard: ShardId,
    committed: Result<raft_node::Committed, ProposeError>,
    decode: fn(&[u8]) -> Result<T, proto::DecodeError>,
) -> Result<Committed<T>, BackendError> {
    let committed = committed.map_err(|error| backend_error(shard, error))?;
    // The leader runs another release: the command is committed, but its outcome is unknown here.
    let outcome = decode(&committed.outcome).map_err(|error| {
        tracing::error!(%shard, %error, "cannot decode an outcome");
        BackendError::OutcomeUnknown
    })?;
    Ok(Committed {
        index: committed.index,
        at: Timestamp(committed.at_ms),
        outcome,
    })
}

fn backend_error(shard: ShardId, error: ProposeError) -> BackendError {
    match error {
        ProposeError::NoLeader => BackendError::NoLeader { shard },
        ProposeError::Overloaded | ProposeError::Expired => BackendError::Overloaded { shard },
        ProposeError::TooLarge { .. } => BackendError::TooLarge,
        ProposeError::OutcomeUnknown => BackendError::OutcomeUnknown,
        ProposeError::Stopped => BackendError::Stopping,
        ProposeError::DiskFull => BackendError::DiskFull { shard },
        ProposeError::Halted => BackendError::Halted { shard },
    }
}

impl Shards for NodeBackend {
    fn now(&self) -> Timestamp {
        Timestamp(self.node.health().now_ms())
    }

    fn propose(
        &self,
        shard: ShardId,
        command: Command,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<Outcome>, BackendError>> {
        let bytes = proto::encode_command(&command);
        Box::pin(async move {
            if self.readiness.raise.is_behind(shard) {
                return Err(BackendError::NoLeader { shard });
            }
            let once = |left| self.committed(shard, bytes.clone(), left, proto::decode_outcome);
            let propose = |left| crate::repeated_proposal::propose(shard, &command, left, once);
            base::decision::wait_for(self, shard, deadline, propose).await
        })
    }

    fn read(&self, shard: ShardId, read: &mut dyn FnMut(&Ledger, Freshness)) -> Result<(), NoReplica> {
        let replica = self.replicas.ledgers.get(shard);
        let replica = replica.ok_or(NoReplica { shard })?;
        let freshness = self.freshness(shard);
        replica.read(|ledger, _, _| {
            // Services never meet a ledger that is not raised yet.
            if replica.is_discarded() || replica.is_loading() || ledger.version() < PREVIOUS {
                return Err(NoReplica { shard });
            }
            read(ledger, freshness);
            Ok(())
        })
    }

    fn changed(&self, shard: ShardId, index: u64) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let Some(mut applied) = self.node.applied(u32::from(shard.0)) else {
                return futures::future::pending().await;
            };
            applied.eventually(|now| now.index > index).await;
        })
    }
}

impl SaleBackend for NodeBackend {
    fn entropy(&self, bytes: &mut [u8]) {
        self.platform.entropy.fill(bytes);
    }

    fn router(&self) -> Option<Router> {
        self.replicas.catalogue.read(|catalogue, _, _| catalogue.router())
    }

    fn version(&self) -> u16 {
        self.replicas.catalogue.read(|catalogue, _, _| catalogue.version())
    }

    fn read_catalogue(&self, look: &mut dyn FnMut(&Catalogue)) {
        self.replicas.catalogue.read(|catalogue, _, _| look(catalogue));
    }

    fn event(&self, event: EventId) -> Option<Arc<EventRecord>> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.event(event).cloned())
    }

    fn house(&self, house: HouseId) -> Option<Arc<House>> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.house(house).cloned())
    }

    fn restores(&self) -> Vec<Restore> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.restores().to_vec())
    }

    fn catch_up(&self, shard: ShardId, deadline: Duration) -> BoxFuture<'_, Result<(), BackendError>> {
        Box::pin(async move {
            let group = u32::from(shard.0);
            let started = self.platform.clock.monotonic();
            let read_error = |error| match error {
                ReadError::NoLeader | ReadError::Lagging => BackendError::NoLeader { shard },
                ReadError::Stopped => BackendError::Stopping,
                ReadError::Halted => BackendError::Halted { shard },
            };
            let index = self.client.read_index(group, deadline).await.map_err(read_error)?;
            let elapsed = self.platform.clock.monotonic().saturating_sub(started);
            let remaining = deadline.saturating_sub(elapsed);
            self.client
                .wait_applied(group, index, remaining)
                .await
                .map_err(read_error)?;
            Ok(())
        })
    }

    fn stopping(&self) -> BoxFuture<'_, ()> {
        Box::pin(self.readiness.drained())
    }

    fn has_disk_space(&self) -> bool {
        self.node.has_disk_space()
    }

    fn ready(&self) -> Result<(), Vec<Missing>> {
        let missing = self.readiness.missing(&self.node, &self.replicas);
        if missing.is_empty() { Ok(()) } else { Err(missing) }
    }
}

impl Backend for NodeBackend {
    fn find_archived(&self, keys: Vec<ArchiveKey>, wait: Duration) -> BoxFuture<'_, Found> {
        Box::pin(self.archive_index.find(keys, wait))
    }

    fn events(&self) -> Vec<Arc<EventRecord>> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.events().filter(|it| !it.plan.is_phase()).cloned().collect())
    }

    fn blobs(&self) -> &dyn BlobStore {
        &self.blobs
    }

    fn drafts(&self) -> Drafts {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.drafts().clone())
    }

    fn closings(&self, house: HouseId) -> Vec<(u32, Arc<Closing>)> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.closings(house).collect())
    }

    fn subscriptions(&self) -> Subscriptions {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.subscriptions().clone())
    }

    fn subscription(&self, id: SubscriptionId) -> Option<Arc<Subscription>> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.subscriptions().get(&id).cloned())
    }

    fn audit_records(&self, text: &str) -> Vec<AuditRecord> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.audit_log().about(text))
    }

    fn feed_range(&self, group: ShardId) -> Range<u64> {
        let feed = self.node.feed(group.0.into());
        feed.map_or(1..1, |feed| feed.range())
    }

    fn read_feed(&self, group: ShardId, from: u64, limit: usize) -> BoxFuture<'_, Result<Vec<FeedLine>, FeedError>> {
        Box::pin(async move {
            let feed = self.node.feed(group.0.into());
            super::feed::read(&feed.ok_or(FeedError::Unavailable)?, group, from, limit).await
        })
    }

    fn is_clock_doubtful(&self) -> bool {
        let is_doubtful = self.readiness.checks.is_clock_doubtful.as_ref();
        is_doubtful.is_some_and(|is_doubtful| is_doubtful())
    }

    fn awaits_reconciliation(&self) -> bool {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.awaits_reconciliation())
    }

    fn api_key(&self, key: KeyId) -> Option<KeyRecord> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.key(key).cloned())
    }

    fn gate_keys(&self, house: HouseId) -> Vec<(KeyId, KeyRecord)> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.gate_keys(house))
    }

    fn installed_everywhere(&self, event: EventId) -> bool {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.installed_everywhere(event))
    }

    fn propose_catalogue(
        &self,
        by: AuditEntry,
        command: CatalogueCommand,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<CatalogueOutcome>, BackendError>> {
        self.change_catalogue(Some(&by), &command, deadline)
    }

    fn propose_own_change(
        &self,
        command: CatalogueCommand,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<CatalogueOutcome>, BackendError>> {
        self.change_catalogue(None, &command, deadline)
    }

    /// Rejects the command before it reaches the log while some node cannot apply it.
    fn propose_people(
        &self,
        by: Option<AuditEntry>,
        command: PeopleCommand,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<PeopleOutcome>, BackendError>> {
        let (version, index, at_ms) = self
            .replicas
            .catalogue
            .read(|catalogue, index, at_ms| (catalogue.version(), index, at_ms));
        let required = command.min_version();
        if version < required {
            let rejected = Committed {
                index,
                at: Timestamp(at_ms),
                outcome: Err(PeopleRejection::VersionTooLow { required }),
            };
            return Box::pin(std::future::ready(Ok(rejected)));
        }
        let bytes = catalogue::codec::encode_people_command(by.as_ref(), &command);
        Box::pin(self.committed(SYSTEM, bytes, deadline, people::codec::decode_outcome))
    }

    fn read_people(&self, look: &mut dyn FnMut(&People, Freshness)) {
        let freshness = self.freshness(SYSTEM);
        self.replicas.people.read(|people, _, _| look(people, freshness));
    }
}
