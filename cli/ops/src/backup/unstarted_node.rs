//! The state of a restored node that has not been started, as a [`Backend`] that services can read. It refuses every
//! change.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use catalogue::archive::{ArchiveKey, Found};
use catalogue::backend::{
    Backend, BackendError, Committed, Freshness, Missing, NoReplica, SaleBackend, Shards, read_catalogue,
};
use catalogue::blobs::{BlobError, BlobId, BlobKey, BlobKind, BlobStore, Copies};
use catalogue::feed::{FeedError, FeedLine};
use catalogue::subscriptions::{Subscription, SubscriptionId, Subscriptions};
use catalogue::{
    AuditEntry, AuditRecord, Catalogue, CatalogueCommand, CatalogueOutcome, Closing, Drafts, EventRecord, House, KeyId,
    KeyRecord, Restore,
};
use cluster::route::Router;
use futures::future::{BoxFuture, pending, ready};
use ledger::{Command, EventId, Ledger, Outcome, ShardId, Timestamp};
use people::{HouseId, People, PeopleCommand, PeopleOutcome};
use server::machines::Replicas;

use super::BackupError;
use super::files::Files;

const FRESH: Freshness = Freshness { index: 0, age_ms: 0 };

type Proposal<'a, T> = BoxFuture<'a, Result<Committed<T>, BackendError>>;

pub(super) struct UnstartedNode {
    replicas: Replicas,
    files: Files,
    archived_orders: BTreeMap<ArchiveKey, EventId>,
}

impl UnstartedNode {
    /// Reads the files of the archived events, one at a time.
    ///
    /// # Errors
    /// A file is missing or damaged. Its payments would look like money without an order.
    pub(super) fn new(replicas: Replicas, data_dir: PathBuf) -> Result<Self, BackupError> {
        let events: Vec<_> = replicas
            .catalogue
            .read(|it, _, _| it.archive().events().cloned().collect());
        let files = Files::in_data_dirs(&[data_dir], server::blobs::referenced(&replicas))?;
        let mut archived_orders = BTreeMap::new();
        for archived in &events {
            for slice in files.read_archive(archived)?.slices {
                let orders = slice.orders_of(archived.event);
                archived_orders.extend(orders.map(|it| (ArchiveKey::order(it.id), archived.event)));
            }
        }
        Ok(Self {
            replicas,
            files,
            archived_orders,
        })
    }
}

fn refused<'a, T: Send + 'a>() -> Proposal<'a, T> {
    Box::pin(ready(Err(BackendError::Stopping)))
}

/// Methods whose answers are in the catalogue.
macro_rules! from_catalogue {
    ($(fn $name:ident($($argument:ident: $Type:ty),*) -> $Result:ty = |$it:ident| $answer:expr;)*) => {$(
        fn $name(&self $(, $argument: $Type)*) -> $Result {
            read_catalogue(self, |$it| $answer)
        }
    )*};
}

impl Shards for UnstartedNode {
    fn now(&self) -> Timestamp {
        self.replicas.catalogue.read(|_, _, at_ms| Timestamp(at_ms))
    }

    fn propose(&self, _: ShardId, _: Command, _: Duration) -> Proposal<'_, Outcome> {
        refused()
    }

    fn read(&self, shard: ShardId, look: &mut dyn FnMut(&Ledger, Freshness)) -> Result<(), NoReplica> {
        let replica = self.replicas.ledgers.get(shard).ok_or(NoReplica { shard })?;
        replica.read(|ledger, _, _| look(ledger, FRESH));
        Ok(())
    }

    fn changed(&self, _: ShardId, _: u64) -> BoxFuture<'_, ()> {
        Box::pin(pending())
    }
}

impl SaleBackend for UnstartedNode {
    #[allow(clippy::disallowed_methods, reason = "the simulator does not run this tool")]
    fn entropy(&self, bytes: &mut [u8]) {
        getrandom::fill(bytes).expect("the system has random numbers");
    }

    fn read_catalogue(&self, look: &mut dyn FnMut(&Catalogue)) {
        self.replicas.catalogue.read(|catalogue, _, _| look(catalogue));
    }

    fn catch_up(&self, _: ShardId, _: Duration) -> BoxFuture<'_, Result<(), BackendError>> {
        Box::pin(ready(Ok(())))
    }

    fn has_disk_space(&self) -> bool {
        false
    }

    fn ready(&self) -> Result<(), Vec<Missing>> {
        let detail = "the node has not been started".to_owned();
        Err(vec![Missing { what: "start", detail }])
    }

    from_catalogue! {
        fn router() -> Option<Router> = |it| it.router();
        fn version() -> u16 = |it| it.version();
        fn event(event: EventId) -> Option<Arc<EventRecord>> = |it| it.event(event).cloned();
        fn house(house: HouseId) -> Option<Arc<House>> = |it| it.house(house).cloned();
        fn restores() -> Vec<Restore> = |it| it.restores().to_vec();
    }
}

impl Backend for UnstartedNode {
    /// Only orders are indexed.
    fn find_archived(&self, keys: Vec<ArchiveKey>, _: Duration) -> BoxFuture<'_, Found> {
        let hit = |key| Some((key, *self.archived_orders.get(&key)?));
        let hits = keys.into_iter().filter_map(hit).collect();
        Box::pin(ready(Found {
            hits,
            is_complete: true,
        }))
    }

    fn blobs(&self) -> &dyn BlobStore {
        self
    }

    fn feed_range(&self, _: ShardId) -> Range<u64> {
        1..1
    }

    fn read_feed(&self, _: ShardId, _: u64, _: usize) -> BoxFuture<'_, Result<Vec<FeedLine>, FeedError>> {
        Box::pin(ready(Err(FeedError::Unavailable)))
    }

    fn propose_catalogue(&self, _: AuditEntry, _: CatalogueCommand, _: Duration) -> Proposal<'_, CatalogueOutcome> {
        refused()
    }

    fn propose_own_change(&self, _: CatalogueCommand, _: Duration) -> Proposal<'_, CatalogueOutcome> {
        refused()
    }

    fn propose_people(&self, _: Option<AuditEntry>, _: PeopleCommand, _: Duration) -> Proposal<'_, PeopleOutcome> {
        refused()
    }

    fn read_people(&self, look: &mut dyn FnMut(&People, Freshness)) {
        self.replicas.people.read(|people, _, _| look(people, FRESH));
    }

    from_catalogue! {
        fn events() -> Vec<Arc<EventRecord>> = |it| it.events().filter(|it| !it.plan.is_phase()).cloned().collect();
        fn drafts() -> Drafts = |it| it.drafts().clone();
        fn closings(house: HouseId) -> Vec<(u32, Arc<Closing>)> = |it| it.closings(house).collect();
        fn subscriptions() -> Subscriptions = |it| it.subscriptions().clone();
        fn subscription(id: SubscriptionId) -> Option<Arc<Subscription>> = |it| it.subscriptions().get(&id).cloned();
        fn audit_records(text: &str) -> Vec<AuditRecord> = |it| it.audit_log().about(text);
        fn awaits_reconciliation() -> bool = |it| it.awaits_reconciliation();
        fn api_key(key: KeyId) -> Option<KeyRecord> = |it| it.key(key).cloned();
        fn gate_keys(house: HouseId) -> Vec<(KeyId, KeyRecord)> = |it| it.gate_keys(house);
        fn installed_everywhere(event: EventId) -> bool = |it| it.installed_everywhere(event);
    }
}

impl BlobStore for UnstartedNode {
    fn store(&self, _: BlobKind, _: Bytes, _: Copies) -> BoxFuture<'_, Result<BlobId, BlobError>> {
        Box::pin(ready(Err(BlobError::Unavailable)))
    }

    fn read(&self, key: BlobKey) -> BoxFuture<'_, Result<Bytes, BlobError>> {
        Box::pin(async move {
            let path = self.files.path(server::blobs::node_key(key));
            let bytes = std::fs::read(path.ok_or(BlobError::Unavailable)?);
            bytes
                .map(Bytes::from)
                .map_err(|error| BlobError::Disk(error.to_string()))
        })
    }

    fn read_range(&self, key: BlobKey, range: Range<u64>) -> BoxFuture<'_, Result<Bytes, BlobError>> {
        Box::pin(async move {
            let bytes = BlobStore::read(self, key).await?;
            let within = |at: u64| usize::try_from(at).map_or(bytes.len(), |at| at.min(bytes.len()));
            Ok(bytes.slice(within(range.start)..within(range.end)))
        })
    }
}
