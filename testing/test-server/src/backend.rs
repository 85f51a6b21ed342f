//! A cluster without replication: one ledger per shard in this process.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use catalogue::archive::file::read_keys;
use catalogue::archive::{ArchiveKey, Found};
use catalogue::backend::{
    Backend, BackendError, Committed, Freshness, Missing, NoReplica, SYSTEM, SaleBackend, Shards,
};
use catalogue::blobs::BlobStore;
use catalogue::feed::{Fact, FeedError, FeedLine};
use catalogue::subscriptions::{Subscription, SubscriptionId, Subscriptions};
use catalogue::{
    AuditEntry, AuditRecord, Catalogue, CatalogueCommand, CatalogueOutcome, Closing, Drafts, EventRecord, House, KeyId,
    KeyRecord,
};
use cluster::route::Router;
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::queue::beacon::test_value;
use ledger::{Acceptance, Command, EventId, Ledger, Outcome, Rejection, ShardId, Stamp, Timestamp};
use people::{HouseId, People, PeopleCommand, PeopleOutcome};
use tokio::sync::watch;
use tokio::time::Instant;

use super::blobs::LocalBlobs;
use super::placement::{Placement, divert_claims};

/// The time at which every test starts.
pub const START: Timestamp = Timestamp(1_800_000_000_000);

pub struct LocalBackend {
    state: Mutex<State>,
    changed: Vec<watch::Sender<u64>>,
    began: Instant,
    advanced_ms: AtomicU64,
    /// How far this node's clock is ahead of the time in the entries of the people's store.
    pub clock_lead_ms: AtomicU64,
    /// The time at which the clock was stopped; 0 while it runs.
    frozen_at: AtomicU64,
    random: AtomicU64,
    /// Errors for the next proposals to these shards, except for claims of homes.
    pub failing: Mutex<Vec<(ShardId, BackendError)>>,
    /// The next such proposal to any shard is lost, with an unknown outcome.
    pub loses_next_proposal: AtomicBool,
    /// Local replicas that have not applied anything since [`LocalBackend::lag`], and their age in ms.
    lagging: Mutex<BTreeMap<ShardId, (Ledger, u64, u64)>>,
    /// The shard that cannot be read, although it takes commands; 0 for none.
    pub absent_replica: AtomicU64,
    /// The orders, payments and tickets that services have read from the ledgers.
    pub records_read: AtomicU64,
    /// The age that the people's replica states, also when it has caught up.
    pub people_age_ms: AtomicU64,
    /// The local catalogue has no events, and cannot catch up.
    pub catalogue_is_disconnected: AtomicBool,
    /// Audit records without a change of the catalogue are refused.
    pub refuses_audit_records: AtomicBool,
    pub blobs: LocalBlobs,
    /// The index of the archive finds nothing, as on a node that was just added.
    pub archive_is_unindexed: AtomicBool,
    pub ready: AtomicBool,
    pub has_disk_space: AtomicBool,
}

#[derive(Clone)]
pub(crate) struct State {
    pub(crate) ledgers: Vec<(Ledger, u64)>,
    catalogue: Catalogue,
    people: People,
    placement: Placement,
    /// By group, beginning with the system group.
    feeds: Vec<Feed>,
    /// The accepted commands of all shards, for [`LocalBackend::replay_at`].
    accepted: Vec<(ShardId, Stamp, Command)>,
    event_form: fn(&mut EventRecord),
    /// Set by [`LocalBackend::restore_backup`].
    pub(crate) is_restored: bool,
}

#[derive(Clone, Default)]
struct Feed {
    /// All facts, from number 1 on.
    lines: Vec<FeedLine>,
    /// Number of the oldest facts that are no longer served.
    expired: u64,
}

impl Feed {
    fn append(&mut self, index: u64, at: Timestamp, facts: impl IntoIterator<Item = Fact>) {
        for fact in facts {
            let number = self.lines.len() as u64 + 1;
            self.lines.push(FeedLine {
                number,
                index,
                at,
                fact,
            });
        }
    }
}

impl State {
    pub(crate) fn apply_catalogue(
        &mut self,
        at: Timestamp,
        entry: Option<&AuditEntry>,
        command: &CatalogueCommand,
    ) -> CatalogueOutcome {
        let mut facts = Vec::new();
        let outcome = self.catalogue.apply_reported(at, entry, command, &mut facts);
        let facts = facts.into_iter().map(|fact| Fact::Audit(Box::new(fact)));
        self.feeds[usize::from(SYSTEM.0)].append(1, at, facts);
        outcome
    }
}

fn new_ledger(shard: ShardId, version: u16) -> Ledger {
    let mut ledger = Ledger::new(shard);
    let (at, entropy) = (Timestamp(0), [0; 32]);
    let raised = ledger.apply(Stamp { at, entropy }, &Command::SetVersion { version });
    assert_eq!(raised, Ok(Acceptance::VersionSet { version }));
    ledger.keep_changes(true);
    ledger
}

impl LocalBackend {
    pub fn new(shards: u16) -> Arc<Self> {
        Self::at_version(shards, catalogue::version::NEWEST)
    }

    /// A cluster whose version was not raised further. Services need [`catalogue::version::PREVIOUS`] or later: below
    /// it, apply commands directly, and [`Self::upgrade`] before the first request.
    pub fn at_version(shards: u16, to: u16) -> Arc<Self> {
        Self::with_catalogue(Catalogue::default(), shards, to)
    }

    /// As [`Self::at_version`], beginning with this catalogue.
    pub fn with_catalogue(mut catalogue: Catalogue, shards: u16, to: u16) -> Arc<Self> {
        catalogue
            .apply(&CatalogueCommand::FixShards { shards })
            .expect("a new cluster");
        catalogue
            .apply(&CatalogueCommand::RaiseVersion { to })
            .expect("there are no nodes with older releases");
        let ledger = |shard| (new_ledger(ShardId(shard), to), 0);
        let ledgers = (1..=shards).map(ledger).collect();
        Arc::new(Self {
            state: Mutex::new(State {
                ledgers,
                catalogue,
                people: People::default(),
                placement: Placement::OneShard,
                feeds: vec![Feed::default(); usize::from(shards) + 1],
                accepted: Vec::new(),
                event_form: |_| (),
                is_restored: false,
            }),
            changed: (0..shards).map(|_| watch::channel(0).0).collect(),
            began: Instant::now(),
            advanced_ms: AtomicU64::new(0),
            clock_lead_ms: AtomicU64::new(0),
            frozen_at: AtomicU64::new(0),
            random: AtomicU64::new(1),
            failing: Mutex::default(),
            loses_next_proposal: AtomicBool::new(false),
            lagging: Mutex::default(),
            absent_replica: AtomicU64::new(0),
            records_read: AtomicU64::new(0),
            people_age_ms: AtomicU64::new(0),
            catalogue_is_disconnected: AtomicBool::new(false),
            refuses_audit_records: AtomicBool::new(false),
            blobs: LocalBlobs::default(),
            archive_is_unindexed: AtomicBool::new(false),
            ready: AtomicBool::new(true),
            has_disk_space: AtomicBool::new(true),
        })
    }

    pub fn placed(self: Arc<Self>, placement: Placement) -> Arc<Self> {
        self.lock().placement = placement;
        self
    }

    pub fn placement(&self) -> Placement {
        self.lock().placement
    }

    /// Finishes an upgrade of the cluster.
    pub fn upgrade(&self, version: u16) {
        let raise = CatalogueCommand::RaiseVersion { to: version };
        self.lock().catalogue.apply(&raise).expect("a later version");
        for shard in self.router().expect("a cluster").shards() {
            let set = self.apply(shard, &Command::SetVersion { version });
            assert_eq!(set.outcome, Ok(Acceptance::VersionSet { version }));
        }
    }

    /// Builds the ledgers anew at an old version, from the commands that they have accepted. Those that the version
    /// lacks are left out. [`Self::upgrade`] then gives the state that an earlier release would have left. Messages
    /// between shards are replayed as they were, so orders should be local.
    pub fn replay_at(&self, version: u16) {
        let accepted = std::mem::take(&mut self.lock().accepted);
        for shard in self.router().expect("a cluster").shards() {
            let (mut state, group) = (self.lock(), usize::from(shard.0));
            state.ledgers[group - 1].0 = new_ledger(shard, version);
            state.feeds[group] = Feed::default();
        }
        for (shard, stamp, mut command) in accepted {
            let rules = match &mut command {
                Command::InstallEvent(plan) => Some(&mut plan.rules),
                Command::SetRules { rules, .. } => Some(&mut **rules),
                _ => None,
            };
            if let Some(rules) = rules {
                rules.counts_mailboxes &= version >= ledger::version::MAILBOXES;
            }
            let outcome = self.apply_stamped(shard, stamp, &command).outcome;
            let is_expected = matches!(outcome, Ok(_) | Err(Rejection::VersionOld));
            assert!(is_expected, "{command:?}: {outcome:?}");
        }
    }

    /// From now on, new events are changed by `form` before they are stored, to be like those of an earlier release.
    pub fn store_events_as(&self, form: fn(&mut EventRecord)) {
        self.lock().event_form = form;
    }

    /// Closes a shard that has lost nothing, as the start of its first repair does.
    pub fn close_for_repair(&self, shard: ShardId) {
        self.lock().ledgers[usize::from(shard.0) - 1].0.begin_generation(1);
    }

    /// Changes the catalogue as the restore of a backup does.
    pub fn record_restore(&self) {
        let entry = AuditEntry {
            id: 7,
            actor: catalogue::Actor::CommandLine,
            request: String::new(),
            action: catalogue::restores::RESTORE_ACTION.to_owned(),
            about: String::new(),
        };
        let restore = CatalogueCommand::RecordRestore(catalogue::Restore {
            mark: 7,
            cuts_s: Vec::new(),
            code_series: Vec::new(),
        });
        let at = self.now();
        let recorded = self.lock().apply_catalogue(at, Some(&entry), &restore);
        recorded.expect("the cluster version has restores");
    }

    /// Takes the ledgers back to those of an earlier [`Self::copy`], and closes them for their first repair.
    pub fn close_copies_for_repair(&self, copies: &[Ledger]) {
        for ((ledger, _), copy) in self.lock().ledgers.iter_mut().zip(copies) {
            ledger.clone_from(copy);
            ledger.begin_generation(1);
        }
        for copy in copies {
            let begin = CatalogueCommand::BeginRepair {
                generation: catalogue::repairs::ShardGeneration {
                    shard: copy.shard(),
                    number: 1,
                    founder: 1,
                    voters: vec![(1, String::new())],
                },
                restore: catalogue::Restore {
                    mark: copy.shard().0.into(),
                    cuts_s: Vec::new(),
                    code_series: Vec::new(),
                },
                may_lack_tickets: false,
                at: self.now(),
            };
            let begun = self.lock().catalogue.apply(&begin);
            begun.expect("the cluster version has repairs");
        }
    }

    /// Changes the ledgers as the restore of a backup does.
    pub fn begin_code_series(&self) {
        for (ledger, _) in &mut self.lock().ledgers {
            ledger.begin_code_series();
        }
    }

    /// Applies a tick with exactly this time. The caller then moves the clock past it.
    pub fn tick_at(&self, shard: ShardId, at: Timestamp) {
        let entropy = [0; 32];
        let ledger = &mut self.lock().ledgers[usize::from(shard.0) - 1].0;
        let ticked = ledger.apply(Stamp { at, entropy }, &Command::Tick);
        ticked.expect("a tick is never refused");
    }

    /// Takes the ledgers back to those of an earlier [`Self::copy`], as the restore of a backup does.
    pub fn restore_ledgers(&self, backup: &[Ledger], mark: u32) {
        for ledger in backup {
            let shard = ledger.shard();
            self.lock().ledgers[usize::from(shard.0) - 1].0 = ledger.clone();
            let recorded = self.apply(shard, &Command::RecordRollback { mark });
            assert_eq!(recorded.outcome, Ok(Acceptance::Acknowledged));
        }
    }

    /// From now on, reads of this shard return its present state, and state this age. The replica does not catch up.
    pub fn lag(&self, shard: ShardId, age_ms: u64) {
        self.lag_later(shard, age_ms)();
    }

    /// As [`Self::lag`] with the present state, from the moment at which the result is called.
    pub fn lag_later(&self, shard: ShardId, age_ms: u64) -> impl FnOnce() + '_ {
        let (ledger, index) = self.lock().ledgers[usize::from(shard.0) - 1].clone();
        move || {
            let mut lagging = self.lagging.lock().expect("no panics under the lock");
            lagging.insert(shard, (ledger, index, age_ms));
        }
    }

    /// From now on, the replica of this shard is that of a node that was just added, until
    /// [`LocalBackend::has_caught_up`].
    pub fn join_anew(&self, shard: ShardId) {
        let mut lagging = self.lagging.lock().expect("no panics under the lock");
        lagging.insert(shard, (Ledger::new(shard), 0, 0));
    }

    pub fn has_caught_up(&self, shard: ShardId) {
        let mut lagging = self.lagging.lock().expect("no panics under the lock");
        lagging.remove(&shard);
    }

    /// Deletes the facts of a group below number `first`, as their retention does.
    pub fn expire_facts(&self, group: ShardId, first: u64) {
        self.lock().feeds[usize::from(group.0)].expired = first - 1;
    }

    /// Appends facts that no command has caused. Afterwards the feed has other numbers than the ledger.
    pub fn add_facts(&self, group: ShardId, facts: impl IntoIterator<Item = Fact>) {
        let at = self.now();
        self.lock().feeds[usize::from(group.0)].append(0, at, facts);
    }

    /// Moves the clock forward.
    pub fn advance(&self, ms: u64) {
        self.advanced_ms.fetch_add(ms, Ordering::SeqCst);
    }

    /// Stops the clock and the background work: from now on only requests and their messages change the state.
    pub fn freeze(&self) {
        let now = self.now();
        self.frozen_at.store(now.0, Ordering::SeqCst);
        let shards = self.lock().ledgers.len() as u16;
        (1..=shards).for_each(|shard| drop(self.apply(ShardId(shard), &Command::Tick)));
        while self.deliver() {}
    }

    pub fn copy(&self) -> (Vec<Ledger>, Catalogue, People) {
        let state = self.lock();
        (
            state.ledgers.iter().map(|(ledger, _)| ledger.clone()).collect(),
            state.catalogue.clone(),
            state.people.clone(),
        )
    }

    /// Whether all state equals the copy. Digests include the number of applied commands, so ledgers of the
    /// copy apply ticks until they have as many. The clock must be stopped.
    pub fn unchanged_since(&self, copy: &mut (Vec<Ledger>, Catalogue, People)) -> bool {
        let (at, draw) = (self.now(), [0; 32]);
        let state = self.lock();
        let same = state.ledgers.iter().zip(&mut copy.0).all(|((now, _), before)| {
            while before.applied() < now.applied() {
                before
                    .apply(Stamp { at, entropy: draw }, &Command::Tick)
                    .expect("a tick is never refused");
            }
            now.digest() == before.digest()
        });
        same && state.catalogue == copy.1 && state.people == copy.2
    }

    pub fn read_ledger<T>(&self, shard: ShardId, read: impl FnOnce(&Ledger) -> T) -> T {
        read(&self.lock().ledgers[usize::from(shard.0) - 1].0)
    }

    /// Number of entries in a shard's log.
    pub fn entries(&self, shard: ShardId) -> u64 {
        *self.changed[usize::from(shard.0) - 1].borrow()
    }

    /// Does what a cluster's leaders do in the background: proposes ticks, delivers outboxes, installs
    /// events.
    pub async fn run(self: Arc<Self>) {
        loop {
            if self.frozen_at.load(Ordering::SeqCst) == 0 {
                self.run_once();
            }
            self.deliver();
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    }

    fn run_once(&self) {
        let shards = (1..=self.lock().ledgers.len() as u16).map(ShardId);
        let missing: Vec<_> = {
            let catalogue = &self.lock().catalogue;
            let of = |shard| catalogue.missing_installs(shard, 64).into_iter();
            shards
                .clone()
                .flat_map(|shard| of(shard).map(move |record| (shard, record)))
                .collect()
        };
        for (shard, record) in missing {
            let outcome = self.apply(shard, &Command::InstallEvent(Box::new(record.plan.clone())));
            assert_eq!(outcome.outcome, Ok(Acceptance::EventInstalled));
            let (event, version) = (record.plan.event, record.plan.version);
            let installed = CatalogueCommand::RecordInstalled { event, shard, version };
            self.lock().catalogue.apply(&installed).expect("the event exists");
        }
        for shard in shards {
            let events = self.read_ledger(shard, |ledger| ledger.seats().event_ids());
            for event in events {
                if self.lock().catalogue.is_deleted(event) {
                    let removed = self.apply(shard, &Command::RemoveEvent { event });
                    assert_eq!(removed.outcome, Ok(Acceptance::EventRemoved));
                }
            }
        }
        let count = self.lock().ledgers.len() as u16;
        for shard in (1..=count).map(ShardId) {
            for (event, beacon, round) in self.read_ledger(shard, Ledger::pending_draws) {
                if self.now() >= beacon.published_at(round) {
                    let signature = test_value(round).to_vec();
                    let draw = Command::DrawQueue {
                        event,
                        round,
                        signature,
                    };
                    assert_eq!(self.apply(shard, &draw).outcome, Ok(Acceptance::QueueDrawn));
                }
            }
        }
        for from in (1..=count).map(ShardId) {
            while self
                .read_ledger(from, Ledger::next_due)
                .is_some_and(|due| due <= self.now())
            {
                self.apply(from, &Command::Tick)
                    .outcome
                    .expect("a tick is never refused");
            }
        }
    }

    /// Delivers each shard's outboxes once. Returns whether there were any messages.
    pub fn deliver(&self) -> bool {
        let mut has_delivered = false;
        for from in (1..=self.changed.len() as u16).map(ShardId) {
            let batches: Vec<_> = self.read_ledger(from, |ledger| {
                let outboxes = ledger.outboxes().filter(|(_, outbox)| !outbox.is_empty());
                outboxes
                    .map(|(to, outbox)| (to, outbox.first(), outbox.messages().cloned().collect()))
                    .collect()
            });
            for (to, first, messages) in batches {
                let delivered = self.apply(to, &Command::Deliver { from, first, messages }).outcome;
                let Ok(Acceptance::Delivered { through }) = delivered else {
                    panic!("not delivered: {delivered:?}");
                };
                self.apply(from, &Command::Acknowledge { to, through })
                    .outcome
                    .expect("it was delivered");
                has_delivered = true;
            }
        }
        has_delivered
    }

    fn apply(&self, shard: ShardId, command: &Command) -> Committed<Outcome> {
        let (at, mut entropy) = (self.now(), [0; 32]);
        self.entropy(&mut entropy);
        self.apply_stamped(shard, Stamp { at, entropy }, command)
    }

    pub(crate) fn apply_stamped(&self, shard: ShardId, stamp: Stamp, command: &Command) -> Committed<Outcome> {
        let (mut state, at) = (self.lock(), stamp.at);
        let (ledger, index) = &mut state.ledgers[usize::from(shard.0) - 1];
        let outcome = ledger.apply(stamp, command);
        *index += 1;
        let index = *index;
        let facts: Vec<Fact> = ledger.take_changes().map(Fact::Change).collect();
        state.feeds[usize::from(shard.0)].append(index, at, facts);
        if outcome.is_ok() {
            state.accepted.push((shard, stamp, command.clone()));
        }
        drop(state);
        self.changed[usize::from(shard.0) - 1].send_replace(index);
        Committed { index, at, outcome }
    }

    pub(crate) fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no test thread panics under the lock")
    }
}

impl Shards for LocalBackend {
    fn now(&self) -> Timestamp {
        match self.frozen_at.load(Ordering::SeqCst) {
            0 => {
                let ran = self.began.elapsed().as_millis() as u64;
                let lead_ms = self.clock_lead_ms.load(Ordering::SeqCst);
                START.plus_ms(ran + self.advanced_ms.load(Ordering::SeqCst) + lead_ms)
            }
            frozen => Timestamp(frozen),
        }
    }

    fn propose(
        &self,
        shard: ShardId,
        mut command: Command,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<Committed<Outcome>, BackendError>> {
        async move {
            tokio::task::yield_now().await;
            if let Command::ClaimHomes { event, claims } = &mut command {
                if self.placement() == Placement::SeveralShards {
                    divert_claims(&self.event(*event).expect("the event").plan, shard, claims);
                }
                return Ok(self.apply(shard, &command));
            }
            if self.loses_next_proposal.swap(false, Ordering::SeqCst) {
                return Err(BackendError::OutcomeUnknown);
            }
            let propose = |_| {
                let mut failing = self.failing.lock().expect("no panics under the lock");
                if let Some(at) = failing.iter().position(|(failing, _)| *failing == shard) {
                    return std::future::ready(Err(failing.remove(at).1));
                }
                drop(failing);
                std::future::ready(Ok(self.apply(shard, &command)))
            };
            base::decision::wait_for(self, shard, deadline, propose).await
        }
        .boxed()
    }

    fn read(&self, shard: ShardId, look: &mut dyn FnMut(&Ledger, Freshness)) -> Result<(), NoReplica> {
        if self.absent_replica.load(Ordering::Relaxed) == u64::from(shard.0) {
            return Err(NoReplica { shard });
        }
        let (state, lagging) = (self.lock(), self.lagging.lock());
        let lagging = lagging.expect("no panics under the lock");
        let current = state.ledgers.get(usize::from(shard.0).wrapping_sub(1));
        let (ledger, index, age_ms) = match (lagging.get(&shard), current) {
            (Some((ledger, index, age_ms)), _) => (ledger, *index, *age_ms),
            (None, Some((ledger, index))) => (ledger, *index, 0),
            (None, None) => return Err(NoReplica { shard }),
        };
        let before = ledger::slab::records_read();
        look(ledger, Freshness { index, age_ms });
        let records = ledger::slab::records_read() - before;
        self.records_read.fetch_add(records, Ordering::Relaxed);
        Ok(())
    }

    fn changed(&self, shard: ShardId, index: u64) -> BoxFuture<'_, ()> {
        let mut changes = self.changed[usize::from(shard.0) - 1].subscribe();
        async move {
            let _ = changes.wait_for(|now| *now > index).await;
        }
        .boxed()
    }
}

impl SaleBackend for LocalBackend {
    fn entropy(&self, bytes: &mut [u8]) {
        for byte in bytes {
            // An odd step visits every value once: the bytes are not random, but they do not repeat.
            let next = self.random.fetch_add(0x9e37_79b9_7f4a_7c15, Ordering::SeqCst);
            *byte = (next ^ next >> 29 ^ next >> 47) as u8;
        }
    }

    fn router(&self) -> Option<Router> {
        self.lock().catalogue.router()
    }

    fn version(&self) -> u16 {
        self.lock().catalogue.version()
    }

    fn read_catalogue(&self, look: &mut dyn FnMut(&Catalogue)) {
        look(&self.lock().catalogue);
    }

    fn event(&self, event: EventId) -> Option<Arc<EventRecord>> {
        let is_disconnected = self.catalogue_is_disconnected.load(Ordering::SeqCst);
        let event = self.lock().catalogue.event(event).cloned();
        event.filter(|_| !is_disconnected)
    }

    fn house(&self, house: HouseId) -> Option<Arc<House>> {
        self.lock().catalogue.house(house).cloned()
    }

    fn restores(&self) -> Vec<catalogue::Restore> {
        self.lock().catalogue.restores().to_vec()
    }

    fn catch_up(&self, shard: ShardId, _: Duration) -> BoxFuture<'_, Result<(), BackendError>> {
        let lagging = self.lagging.lock().expect("no panics under the lock");
        let catalogue_lags = shard == ShardId(0) && self.catalogue_is_disconnected.load(Ordering::SeqCst);
        let caught_up = if lagging.contains_key(&shard) || catalogue_lags {
            Err(BackendError::NoLeader { shard })
        } else {
            Ok(())
        };
        futures::future::ready(caught_up).boxed()
    }

    fn has_disk_space(&self) -> bool {
        self.has_disk_space.load(Ordering::SeqCst)
    }

    fn ready(&self) -> Result<(), Vec<Missing>> {
        let missing = |what, detail: &str| Missing {
            what,
            detail: detail.to_owned(),
        };
        if self.ready.load(Ordering::SeqCst) {
            Ok(())
        } else {
            Err(vec![
                missing("draining", "this node is draining"),
                missing("leader", "group 2 has no leader"),
            ])
        }
    }
}

impl Backend for LocalBackend {
    fn find_archived(&self, keys: Vec<ArchiveKey>, _: Duration) -> BoxFuture<'_, Found> {
        let archived: Vec<_> = self.lock().catalogue.archive().events().cloned().collect();
        Box::pin(async move {
            let is_complete = !self.archive_is_unindexed.load(Ordering::SeqCst);
            let mut hits = Vec::new();
            for archived in archived.iter().filter(|_| is_complete) {
                let own = read_keys(&self.blobs, archived.contents.file).await;
                let own = own.expect("the file is stored").into_iter();
                hits.extend(own.filter(|key| keys.contains(key)).map(|key| (key, archived.event)));
            }
            hits.sort_unstable();
            Found { hits, is_complete }
        })
    }

    fn events(&self) -> Vec<Arc<EventRecord>> {
        self.lock()
            .catalogue
            .events()
            .filter(|it| !it.plan.is_phase())
            .cloned()
            .collect()
    }

    fn blobs(&self) -> &dyn BlobStore {
        &self.blobs
    }

    fn subscriptions(&self) -> Subscriptions {
        self.lock().catalogue.subscriptions().clone()
    }

    fn subscription(&self, id: SubscriptionId) -> Option<Arc<Subscription>> {
        self.lock().catalogue.subscriptions().get(&id).cloned()
    }

    fn drafts(&self) -> Drafts {
        self.lock().catalogue.drafts().clone()
    }

    fn closings(&self, house: HouseId) -> Vec<(u32, Arc<Closing>)> {
        self.lock().catalogue.closings(house).collect()
    }

    fn audit_records(&self, text: &str) -> Vec<AuditRecord> {
        self.lock().catalogue.audit_log().about(text)
    }

    fn feed_range(&self, group: ShardId) -> Range<u64> {
        let state = self.lock();
        let feed = state.feeds.get(usize::from(group.0));
        feed.map_or(1..1, |feed| feed.expired + 1..feed.lines.len() as u64 + 1)
    }

    fn read_feed(&self, group: ShardId, from: u64, limit: usize) -> BoxFuture<'_, Result<Vec<FeedLine>, FeedError>> {
        let first = self.feed_range(group).start;
        let lines = match self.lock().feeds.get(usize::from(group.0)) {
            None => Err(FeedError::Unavailable),
            Some(_) if from < first => Err(FeedError::Gone { first }),
            Some(feed) => {
                let lines = feed.lines.iter().skip(from as usize - 1);
                Ok(lines.take(limit).cloned().collect())
            }
        };
        futures::future::ready(lines).boxed()
    }

    fn awaits_reconciliation(&self) -> bool {
        self.lock().catalogue.awaits_reconciliation()
    }

    fn api_key(&self, key: KeyId) -> Option<KeyRecord> {
        self.lock().catalogue.key(key).cloned()
    }

    fn gate_keys(&self, house: HouseId) -> Vec<(KeyId, KeyRecord)> {
        self.lock().catalogue.gate_keys(house)
    }

    fn installed_everywhere(&self, event: EventId) -> bool {
        self.lock().catalogue.installed_everywhere(event)
    }

    fn propose_catalogue(
        &self,
        entry: AuditEntry,
        mut command: CatalogueCommand,
        _: Duration,
    ) -> BoxFuture<'_, Result<Committed<CatalogueOutcome>, BackendError>> {
        async move {
            if matches!(command, CatalogueCommand::AddAuditEntry) && self.refuses_audit_records.load(Ordering::Relaxed)
            {
                return Err(BackendError::NoLeader { shard: SYSTEM });
            }
            let mut state = self.lock();
            if let CatalogueCommand::CreateEvent(record) = &mut command {
                (state.event_form)(record);
            }
            let outcome = state.apply_catalogue(self.now(), Some(&entry), &command);
            drop(state);
            Ok(Committed {
                index: 1,
                at: self.now(),
                outcome,
            })
        }
        .boxed()
    }

    fn propose_own_change(
        &self,
        command: CatalogueCommand,
        _: Duration,
    ) -> BoxFuture<'_, Result<Committed<CatalogueOutcome>, BackendError>> {
        async move {
            let at = self.now();
            let outcome = self.lock().apply_catalogue(at, None, &command);
            Ok(Committed { index: 1, at, outcome })
        }
        .boxed()
    }

    fn propose_people(
        &self,
        by: Option<AuditEntry>,
        command: PeopleCommand,
        _: Duration,
    ) -> BoxFuture<'_, Result<Committed<PeopleOutcome>, BackendError>> {
        async move {
            let at = Timestamp(self.now().0 - self.clock_lead_ms.load(Ordering::SeqCst));
            let mut state = self.lock();
            let version = state.catalogue.version();
            let outcome = state.people.apply(at, version, &command);
            if let (Some(entry), Ok(_)) = (&by, &outcome) {
                let added = &CatalogueCommand::AddAuditEntry;
                let added = state.apply_catalogue(at, Some(entry), added);
                added.expect("every version has an audit log");
            }
            let index = 1;
            Ok(Committed { index, at, outcome })
        }
        .boxed()
    }

    fn read_people(&self, look: &mut dyn FnMut(&People, Freshness)) {
        let age_ms = self.people_age_ms.load(Ordering::SeqCst);
        look(&self.lock().people, Freshness { index: 1, age_ms });
    }
}
