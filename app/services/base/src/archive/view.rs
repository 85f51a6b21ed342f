//! A [`Backend`] that shows one archived event in place of the live ones, so that services read it like any other.
//!
//! A command that would change the event has it restored first. From then on the view is the live state.

use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use catalogue::archive::{ArchiveKey, ArchivedEvent, Found};
use catalogue::backend::{
    Backend, BackendError, Committed, Freshness, Missing, NoReplica, SYSTEM, SaleBackend, Shards, catch_up_all, read,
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
use ledger::{Command, EventId, Ledger, Outcome, ShardId, Timestamp};
use people::{HouseId, People, PeopleCommand, PeopleOutcome};

use super::request::{RestoreCause, bring_back};
use crate::blocking;
use crate::caches::archives::OpenArchive;

type Proposal<'a, T> = BoxFuture<'a, Result<Committed<T>, BackendError>>;

pub(super) struct ArchiveView {
    live: Arc<dyn Backend>,
    archived: Arc<ArchivedEvent>,
    open: Arc<OpenArchive>,
    is_restored: AtomicBool,
}

impl ArchiveView {
    pub(super) fn new(live: Arc<dyn Backend>, archived: Arc<ArchivedEvent>, open: Arc<OpenArchive>) -> Self {
        Self {
            live,
            archived,
            open,
            is_restored: AtomicBool::new(false),
        }
    }

    fn is_restored(&self) -> bool {
        self.is_restored.load(Ordering::Acquire)
    }

    fn shows(&self, event: EventId) -> bool {
        event == self.archived.event && !self.is_restored()
    }

    /// Notices a restore through another node.
    async fn refresh(&self, deadline: Duration) -> Result<(), BackendError> {
        if self.is_restored() {
            return Ok(());
        }
        self.live.catch_up(SYSTEM, deadline).await?;
        match self.live.archived_event(self.archived.event) {
            Some(now) if now.seal == self.archived.seal => Ok(()),
            // It was restored and archived again. A new request finds the new file.
            Some(_) => Err(BackendError::Restoring),
            None => {
                catch_up_all(&*self.live, deadline).await?;
                self.is_restored.store(true, Ordering::Release);
                Ok(())
            }
        }
    }

    async fn restore(&self, cause: RestoreCause, deadline: Duration) -> Result<(), BackendError> {
        if self.is_restored() {
            return Ok(());
        }
        match bring_back(&*self.live, &self.archived, cause, deadline).await {
            Ok(true) => self.is_restored.store(true, Ordering::Release),
            // The caller's own command was not proposed.
            Ok(false) | Err(BackendError::OutcomeUnknown) => return Err(BackendError::Restoring),
            Err(error) => return Err(error),
        }
        Ok(())
    }

    async fn restore_for(&self, command: &CatalogueCommand, deadline: Duration) -> Result<(), BackendError> {
        let event = match command {
            CatalogueCommand::CreateKey { record, .. } => record.event,
            _ => command.changed_event(),
        };
        if event == Some(self.archived.event) {
            self.restore(RestoreCause::Change, deadline).await
        } else {
            Ok(())
        }
    }

    /// The outcome of a command that changes nothing.
    async fn rehearse(&self, shard: ShardId, command: &Command) -> Option<Outcome> {
        let (open, command, now) = (self.open.clone(), command.clone(), self.now());
        let rehearse = move || open.file.slice(shard)?.rehearse(now, &command);
        blocking::run(rehearse).await.flatten()
    }

    /// Of the live replica, so that waiting for a later index works as usual.
    fn index(&self, shard: ShardId) -> u64 {
        let Ok(index) = read(&*self.live, shard, |_, freshness| freshness.index) else {
            // The file is complete without the live replica.
            return 0;
        };
        index
    }
}

fn cause_of(command: &Command) -> RestoreCause {
    match command {
        Command::RecordPayment { .. }
        | Command::RecordLatePayment { .. }
        | Command::RecordReturned { .. }
        | Command::RecordRefund { .. }
        | Command::AbandonRefund { .. }
        | Command::RecordRefundCall { .. }
        | Command::RecordRefunds(_)
        | Command::RecordSuspension(_)
        | Command::CarryLoss(_)
        | Command::ClaimCredit { .. }
        | Command::RecordDispute(_) => RestoreCause::ProviderReport,
        _ => RestoreCause::Change,
    }
}

impl Shards for ArchiveView {
    fn now(&self) -> Timestamp {
        self.live.now()
    }

    fn propose(&self, shard: ShardId, command: Command, deadline: Duration) -> Proposal<'_, Outcome> {
        Box::pin(async move {
            self.refresh(deadline).await?;
            if !self.is_restored()
                && let Some(outcome) = self.rehearse(shard, &command).await
            {
                let (index, at) = (self.index(shard), self.now());
                return Ok(Committed { index, at, outcome });
            }
            self.restore(cause_of(&command), deadline).await?;
            self.live.propose(shard, command, deadline).await
        })
    }

    fn read(&self, shard: ShardId, look: &mut dyn FnMut(&Ledger, Freshness)) -> Result<(), NoReplica> {
        if self.is_restored() {
            return self.live.read(shard, look);
        }
        let index = self.index(shard);
        let freshness = Freshness { index, age_ms: 0 };
        let is_known = || self.router().is_some_and(|it| it.shards().any(|it| it == shard));
        match self.open.file.slice(shard) {
            Some(slice) => look(slice, freshness),
            // It was added after the event was archived.
            None if is_known() => look(&Ledger::new(shard).slice_at_version(self.open.version), freshness),
            None => return Err(NoReplica { shard }),
        }
        Ok(())
    }

    fn changed(&self, shard: ShardId, index: u64) -> BoxFuture<'_, ()> {
        self.live.changed(shard, index)
    }
}

/// Methods that have nothing to do with a single event.
macro_rules! forwarded {
    ($(fn $name:ident(&self $(, $argument:ident: $Type:ty)* $(,)?) $(-> $Result:ty)?;)*) => {$(
        fn $name(&self $(, $argument: $Type)*) $(-> $Result)? {
            self.live.$name($($argument),*)
        }
    )*};
}

impl SaleBackend for ArchiveView {
    fn event(&self, event: EventId) -> Option<Arc<EventRecord>> {
        if self.is_restored() {
            self.live.event(event)
        } else {
            self.shows(event).then(|| self.open.record.clone())
        }
    }

    fn catch_up(&self, shard: ShardId, deadline: Duration) -> BoxFuture<'_, Result<(), BackendError>> {
        Box::pin(async move {
            if self.is_restored() {
                self.live.catch_up(shard, deadline).await
            } else {
                self.refresh(deadline).await
            }
        })
    }

    forwarded! {
        fn entropy(&self, bytes: &mut [u8]);
        fn router(&self) -> Option<Router>;
        fn version(&self) -> u16;
        fn read_catalogue(&self, look: &mut dyn FnMut(&Catalogue));
        fn house(&self, house: HouseId) -> Option<Arc<House>>;
        fn restores(&self) -> Vec<Restore>;
        fn stopping(&self) -> BoxFuture<'_, ()>;
        fn has_disk_space(&self) -> bool;
        fn ready(&self) -> Result<(), Vec<Missing>>;
    }
}

impl Backend for ArchiveView {
    fn events(&self) -> Vec<Arc<EventRecord>> {
        if self.is_restored() {
            self.live.events()
        } else {
            vec![self.open.record.clone()]
        }
    }

    fn installed_everywhere(&self, event: EventId) -> bool {
        self.shows(event) || self.live.installed_everywhere(event)
    }

    fn propose_catalogue(
        &self,
        by: AuditEntry,
        command: CatalogueCommand,
        deadline: Duration,
    ) -> Proposal<'_, CatalogueOutcome> {
        Box::pin(async move {
            self.restore_for(&command, deadline).await?;
            self.live.propose_catalogue(by, command, deadline).await
        })
    }

    fn propose_own_change(&self, command: CatalogueCommand, deadline: Duration) -> Proposal<'_, CatalogueOutcome> {
        Box::pin(async move {
            self.restore_for(&command, deadline).await?;
            self.live.propose_own_change(command, deadline).await
        })
    }

    forwarded! {
        fn find_archived(&self, keys: Vec<ArchiveKey>, wait: Duration) -> BoxFuture<'_, Found>;
        fn blobs(&self) -> &dyn BlobStore;
        fn drafts(&self) -> Drafts;
        fn closings(&self, house: HouseId) -> Vec<(u32, Arc<Closing>)>;
        fn subscriptions(&self) -> Subscriptions;
        fn subscription(&self, id: SubscriptionId) -> Option<Arc<Subscription>>;
        fn audit_records(&self, text: &str) -> Vec<AuditRecord>;
        fn feed_range(&self, group: ShardId) -> Range<u64>;
        fn read_feed(&self, group: ShardId, from: u64, limit: usize) -> BoxFuture<'_, Result<Vec<FeedLine>, FeedError>>;
        fn awaits_reconciliation(&self) -> bool;
        fn api_key(&self, key: KeyId) -> Option<KeyRecord>;
        fn gate_keys(&self, house: HouseId) -> Vec<(KeyId, KeyRecord)>;
        fn propose_people(&self, by: Option<AuditEntry>, command: PeopleCommand, deadline: Duration) -> Proposal<'_, PeopleOutcome>;
        fn read_people(&self, look: &mut dyn FnMut(&People, Freshness));
    }
}
