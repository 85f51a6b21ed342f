//! Starts and stops a node: its storage, its groups' replicas, its links, and the tasks around them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use futures::future::BoxFuture;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

use crate::admission::{self, Admission};
use crate::applier::Applied;
use crate::blobs::Blobs;
use crate::client::Client;
use crate::config::NodeConfig;
use crate::context::NodeContext;
use crate::error::{AdminError, Failure, InitializeError, OpenError, StartError};
use crate::feed::{self, Feed, Files};
use crate::front::FrontService;
use crate::front_requests::Fronts;
use crate::group_host::GroupHost;
use crate::groups::Groups;
use crate::health::{Health, difference_ms};
use crate::leader::{LeaderTask, LeaderTasks};
use crate::machine::Machine;
use crate::open_groups::Opening;
use crate::peer_service::{self, AcceptedLinks, ServiceContext};
use crate::platform::Platform;
use crate::remote_groups::{Directory, RemoteGroups};
use crate::status::GroupStatus;
use crate::storage::{DiskSpace, IdentityFile, LogFiles, Storage, StorageError, StorageOptions, WalCounters};
use crate::tasks::Task;
use crate::transport::link::Links;
use crate::transport::traffic::Traffic;
use crate::{health_exchange, initialize, leadership_transfer, log_limit, origin, peer_dialer, watch, watchdog};

/// How long a stopping node waits for its peers to close their connections.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(1);

/// A running node. Dropping it stops it at once, without a transfer of its leaderships.
pub struct Node {
    pub(crate) context: Arc<NodeContext>,
    /// Ends when the node has stopped.
    host: Weak<GroupHost>,
    fronts: Arc<Fronts>,
    failures: watch::Receiver<Option<Failure>>,
    wal: Arc<WalCounters>,
    pub(crate) log_files: LogFiles,
    pub(crate) identity_file: Arc<IdentityFile>,
    traffic: Arc<Traffic>,
    blobs: Blobs,
    /// `None` after [`Node::run_leader_tasks`]. The node keeps no task itself, because a task may own the node.
    leader_tasks: Mutex<Option<watch::Sender<LeaderTasks>>>,
    /// Stops the node and waits until it has stopped. `None` after the first call of [`Node::shutdown`].
    stop: Mutex<Option<(oneshot::Sender<()>, JoinHandle<()>)>>,
}

impl Node {
    /// Opens the data directory, restores all groups and begins to serve peers.
    ///
    /// `machines` has an empty state machine for each configured group.
    ///
    /// # Errors
    /// When the configuration is invalid, the data directory cannot be trusted, or the address is in use.
    pub async fn start(
        config: NodeConfig,
        platform: Platform,
        machines: BTreeMap<u32, Box<dyn Machine>>,
    ) -> Result<Self, StartError> {
        let options = StorageOptions::default();
        Self::start_with(config, platform, options, machines).await
    }

    /// [`Node::start`] with storage options. [`NodeConfig::supports`] overrides theirs.
    pub fn start_with(
        config: NodeConfig,
        platform: Platform,
        options: StorageOptions,
        machines: BTreeMap<u32, Box<dyn Machine>>,
    ) -> BoxFuture<'static, Result<Self, StartError>> {
        Box::pin(async move {
            config.validate()?;
            let config = Arc::new(config);
            let (configured, given) = (config.groups.iter(), machines.keys());
            let configured: BTreeSet<u32> = configured.copied().collect();
            let given: BTreeSet<u32> = given.copied().collect();
            if let Some(&group) = configured.symmetric_difference(&given).next() {
                return Err(StartError::Machines { group });
            }
            check_listen(&config).await?;
            let (cluster, node) = (config.cluster_id, config.node_id);
            let options = StorageOptions {
                supports: config.supports,
                ..options
            };
            // The disk space is watched first, because a node that starts on a full disk waits for space.
            let disk_space = Arc::new(DiskSpace::default());
            let watched = disk_space.monitor();
            let watched = Task::spawn(watched.run(platform.disk.clone(), config.keep_free_bytes));
            let health = Health::new(config.clone(), platform.clock.clone(), disk_space.clone());
            let storage = Storage::open_monitored(platform.clone(), cluster, node, options, disk_space.clone()).await?;
            let wal = storage.counters();
            let (log_files, identity_file) = (storage.log_files(), storage.identity_file());
            let mark = storage.admission_marker().await?;
            let empty = mark.is_none() && storage.is_empty();
            let admission = Arc::new(Admission::new(empty, mark.as_deref()));
            admission.set_has_all_groups(config.has_all_groups);
            let epoch = platform.entropy.next_u64();
            let traffic = Arc::<Traffic>::default();
            let links = Links::new(config.clone(), epoch, traffic.clone());
            links.origins().load(&*platform.disk).await?;

            let feed_options = config.feed.clone();
            let opening = Opening {
                config: config.clone(),
                platform: platform.clone(),
                storage,
                links: links.clone(),
                epoch,
                disk_space: disk_space.clone(),
                feed_files: Files::new(&platform, cluster, feed_options, disk_space.clone()),
                snapshot_turn: Arc::default(),
            };
            let opened = opening.groups(machines).await?;
            let (first, ..) = opened.first().expect("the groups were validated");
            let (first, groups) = (first.clone(), Groups::default());
            let fronts = Arc::<Fronts>::default();
            let blobs = Blobs::open(&config, &platform, disk_space.clone(), links.clone(), first).await?;
            let context = Arc::new(NodeContext {
                config: config.clone(),
                platform: platform.clone(),
                remote_groups: RemoteGroups::new(links.clone(), platform.clock.clone()),
                links,
                groups: groups.clone(),
                health: health.clone(),
                admission: admission.clone(),
                stopping: AtomicBool::new(false),
            });
            let service = Arc::new(ServiceContext {
                config,
                clock: platform.clock.clone(),
                groups,
                links: AcceptedLinks::default(),
                origins: context.links.origins().clone(),
                health,
                admission,
                disk: platform.disk.clone(),
                traffic: traffic.clone(),
                blobs: blobs.clone(),
                fronts: fronts.clone(),
            });
            let (failed, failures) = watch::channel(None);
            let client = Client {
                context: context.clone(),
            };
            let (leader_tasks, given_tasks) = watch::channel(None);
            let host = GroupHost::new(opening, client.clone(), given_tasks, failed.clone());
            let host = Arc::new(host);
            opened.into_iter().for_each(|group| host.run(group));
            let mut tasks = spawn_background_tasks(&client, &wal, &failed);
            tasks.push(watched);
            let (stop_service, service_stopped) = oneshot::channel();
            let serving = Task::spawn(serve_peers(service.clone(), service_stopped, failed));
            let (stop, stop_requested) = oneshot::channel();
            let running = Running {
                context: context.clone(),
                service,
                tasks,
                serving,
                stop_service,
                host: host.clone(),
            };
            let stopped = tokio::spawn(async move {
                // An error means that the node was dropped.
                let _ = stop_requested.await;
                running.stop().await;
            });
            Ok(Self {
                context,
                host: Arc::downgrade(&host),
                fronts,
                failures,
                wal,
                log_files,
                identity_file,
                traffic,
                blobs,
                leader_tasks: Mutex::new(Some(leader_tasks)),
                stop: Mutex::new(Some((stop, stopped))),
            })
        })
    }

    /// Runs `tasks` for each group that this node leads, now or later. They are given after the start, so that
    /// they can use the running node.
    ///
    /// # Panics
    /// When it is called a second time.
    pub fn run_leader_tasks(&self, tasks: Vec<Arc<dyn LeaderTask>>) {
        let sender = self.leader_tasks.lock().expect("no holder panics").take();
        let sender = sender.expect("leader tasks are given once");
        sender.publish(Some(tasks));
    }

    /// Lets front nodes use `service` for as long as it exists.
    ///
    /// # Panics
    /// When it is called a second time.
    pub fn serve_fronts(&self, service: Weak<dyn FrontService>) {
        self.fronts.set(service);
    }

    /// Opens further replicas, with what this node has stored of their groups before. `machines` are empty.
    ///
    /// # Errors
    /// None of them was opened.
    pub fn open_groups(&self, machines: BTreeMap<u32, Box<dyn Machine>>) -> BoxFuture<'static, Result<(), OpenError>> {
        let host = self.host.upgrade();
        Box::pin(async move { host.ok_or(OpenError::Stopped)?.open(machines).await })
    }

    /// Closes a replica that [`Self::open_groups`] has opened, and frees its state. Its vote, log and snapshot stay on
    /// disk.
    ///
    /// # Errors
    /// [`AdminError::Stopped`] if it is not open.
    pub fn close_group(&self, group: u32) -> BoxFuture<'static, Result<(), AdminError>> {
        let host = self.host.upgrade();
        Box::pin(async move { host.ok_or(AdminError::Stopped)?.close(group).await })
    }

    /// Initializes a group that is added to a running cluster, unless this replica has a vote or a log. Only the
    /// `founders` may call it, and all of them with the same ones: other founders would start a second group with the
    /// same number.
    pub async fn found_group(&self, group: u32, founders: &BTreeMap<u64, String>) -> Result<(), AdminError> {
        let group = self.context.group(group).ok_or(AdminError::Stopped)?;
        if !self.context.admission.is_admitted() {
            return Err(AdminError::Stopped);
        }
        let founded = initialize::initialize_group(&group, founders).await;
        founded.map(drop).map_err(AdminError::Refused)
    }

    /// Replaces [`NodeConfig::has_all_groups`].
    pub fn set_has_all_groups(&self, has_all_groups: bool) {
        self.context.admission.set_has_all_groups(has_all_groups);
    }

    /// From now on, commands reach the directory's groups without a replica on this node.
    pub fn set_directory(&self, directory: Directory) {
        self.context.remote_groups.set_directory(directory);
    }

    /// Initializes the cluster: makes the configured peers the voters of every configured group. To be called once, on
    /// one node.
    ///
    /// Calling it again changes nothing, or completes an initialization that was interrupted. Concurrent
    /// calls on two nodes are harmless, because their peers are the same.
    ///
    /// # Errors
    /// [`InitializeError::AlreadyInitialized`] when there was nothing to do.
    pub async fn initialize(&self) -> Result<(), InitializeError> {
        initialize::initialize(&self.client()).await
    }

    /// Makes the data directory require a release that supports `version`: older ones refuse to start on it.
    /// Durable when this returns. A lower version than before changes nothing.
    pub async fn require_version(&self, version: u32) -> Result<(), StorageError> {
        self.identity_file.require_version(version).await
    }

    #[must_use]
    pub fn client(&self) -> Client {
        Client {
            context: self.context.clone(),
        }
    }

    /// The groups of which this node has a replica.
    #[must_use]
    pub fn groups(&self) -> Vec<u32> {
        let groups = self.context.groups.all();
        groups.iter().map(|group| group.id).collect()
    }

    /// The status of all replicas of this node.
    #[must_use]
    pub fn status(&self) -> Vec<GroupStatus> {
        let groups = self.context.groups.all();
        groups.iter().map(|group| GroupStatus::of(group)).collect()
    }

    /// [`Node::status`] with the digest of each state, for which all of the state is read.
    #[must_use]
    pub fn status_with_digests(&self) -> Vec<GroupStatus> {
        let groups = self.context.groups.all();
        groups.iter().map(|group| GroupStatus::with_digest(group)).collect()
    }

    /// Counters of the write-ahead log.
    #[must_use]
    pub fn wal(&self) -> &WalCounters {
        &self.wal
    }

    /// Counters of the messages to other nodes.
    #[must_use]
    pub fn traffic(&self) -> &Traffic {
        &self.traffic
    }

    #[must_use]
    pub fn health(&self) -> &Health {
        &self.context.health
    }

    /// States whether the application does none of a leader's work. An idle node passes its leaderships to voters that
    /// are not idle. The open groups that it still leads refuse clients' commands, except the first group.
    pub fn set_idle(&self, is_idle: bool) {
        let NodeContext {
            health, groups, config, ..
        } = &*self.context;
        health.is_idle.store(is_idle, std::sync::atomic::Ordering::Relaxed);
        for group in groups.all() {
            let is_first = config.groups.first() == Some(&group.id);
            group.proposals.set_idle(is_idle && !is_first);
        }
    }

    /// Whether the leaders of all groups have disk space for new demand, according to their last reports.
    #[must_use]
    pub fn has_disk_space(&self) -> bool {
        let NodeContext { health, groups, .. } = &*self.context;
        !health.is_any_disk_full() || health.have_disk_space(groups.leaders().into_iter())
    }

    /// How far this node's replica has applied the log; `None` without a replica.
    #[must_use]
    pub fn applied(&self, group: u32) -> Option<watch::Receiver<Applied>> {
        Some(self.context.groups.get(group)?.applied.clone())
    }

    /// This node's replica of a group's feed.
    #[must_use]
    pub fn feed(&self, group: u32) -> Option<Feed> {
        self.client().feed(group)
    }

    /// The immutable files of the cluster.
    #[must_use]
    pub fn blobs(&self) -> &Blobs {
        &self.blobs
    }

    /// Upper bound of a replica's staleness, in ms: the replica shows everything that was committed that long
    /// ago. `u64::MAX` while it is unknown. See [`Self::note_read`].
    #[must_use]
    pub fn staleness_ms(&self, group: u32) -> u64 {
        let now = self.context.platform.clock.monotonic();
        let group = self.context.groups.get(group);
        group.map_or(u64::MAX, |group| group.freshness.staleness_ms(now))
    }

    /// Whether a replica lacks entries that its leader has reported as committed. Otherwise a stale replica has no
    /// leader that answers.
    #[must_use]
    pub fn is_behind(&self, group: u32) -> bool {
        let group = self.context.groups.get(group);
        group.is_some_and(|group| group.freshness.awaited() > group.applied.borrow().index)
    }

    /// By how many ms a group's clock is ahead of [`Health::now_ms`]; `None` without a replica. Only the leader
    /// can find it behind, because the newest stamp of an idle group is old anyway.
    #[must_use]
    pub fn clock_ahead_ms(&self, group: u32) -> Option<i64> {
        let group = self.context.groups.get(group)?;
        let (next_ms, stamped_ms) = (group.next_stamp_ms(), group.applied.borrow().at_ms);
        let now_ms = self.context.health.now_ms();
        let at_ms = next_ms.unwrap_or(now_ms).max(stamped_ms);
        Some(difference_ms(at_ms, now_ms))
    }

    /// Records a read of this replica: the bound of its staleness is then updated more often for a while.
    pub fn note_read(&self, group: u32) {
        if let Some(group) = self.context.groups.get(group) {
            group.freshness.note_read();
        }
    }

    /// [`Self::note_read`] for a reader that states the age of its answer. Returns the applied index and
    /// [`Self::staleness_ms`].
    #[must_use]
    pub fn begin_read(&self, group: u32) -> (u64, u64) {
        let Some(group) = self.context.groups.get(group) else {
            return (0, u64::MAX);
        };
        group.freshness.note_read();
        let now = self.context.platform.clock.monotonic();
        let staleness_ms = group.freshness.staleness_ms(now);
        (group.applied.borrow().index, staleness_ms)
    }

    /// [`Client::transfer_leadership`] with a deadline of two election timeouts.
    pub async fn transfer_leadership(&self, group: u32, to: u64) -> Result<(), AdminError> {
        let deadline = Duration::from_millis(2 * self.context.config.election_max_ms);
        let client = self.client();
        client.transfer_leadership(group, to, deadline).await
    }

    /// Starts to build a snapshot, in addition to those built after a number of entries.
    pub async fn build_snapshot(&self, group: u32) -> Result<(), AdminError> {
        let group = self.context.group(group).ok_or(AdminError::Stopped)?;
        let triggered = group.raft.trigger().snapshot().await;
        triggered.map_err(|fatal| AdminError::Refused(fatal.to_string()))
    }

    /// Replaces a group's newest snapshot by a new one of the state in memory, also if no entry was applied
    /// since. Returns when the new file is durable.
    ///
    /// # Errors
    /// The replica is halted or has stopped, or the file was not written within a minute.
    pub async fn rewrite_snapshot(&self, group: u32) -> Result<(), AdminError> {
        let group = self.context.group(group).ok_or(AdminError::Stopped)?;
        log_limit::rewrite(&group).await
    }

    /// Starts an election with this node as the candidate, without a pre-vote. For tests, and to replace a
    /// leader that does not answer.
    pub async fn start_election(&self, group: u32) -> Result<(), AdminError> {
        let group = self.context.group(group).ok_or(AdminError::Stopped)?;
        let triggered = group.raft.trigger().elect(false).await;
        triggered.map_err(|fatal| AdminError::Refused(fatal.to_string()))
    }

    /// Purges all entries from the log that the newest snapshot contains, also those that are normally kept
    /// for replicas that are behind. Such replicas then need the snapshot.
    pub async fn purge_log(&self, group: u32) -> Result<(), AdminError> {
        let group = self.context.group(group).ok_or(AdminError::Stopped)?;
        let Some(last) = group.metrics().snapshot.map(|last| last.index()) else {
            return Ok(());
        };
        let triggered = group.raft.trigger().purge_log(last).await;
        triggered.map_err(|fatal| AdminError::Refused(fatal.to_string()))
    }

    /// Replaces the applied entries that are stamped at or before `until_ms` by a snapshot of the present state. Does
    /// nothing if the log has none. Their bytes stay on the disk until [`Self::rewrite_log`].
    ///
    /// # Errors
    /// Those of [`Self::rewrite_snapshot`]; `OutcomeUnknown` while a follower is being sent the entries.
    pub fn purge_until(&self, group: u32, until_ms: u64) -> BoxFuture<'_, Result<(), AdminError>> {
        Box::pin(async move {
            let group = self.context.group(group).ok_or(AdminError::Stopped)?;
            log_limit::purge_until(&group, until_ms).await
        })
    }

    /// See [`LogFiles::replace_all`].
    pub async fn rewrite_log(&self) -> std::io::Result<()> {
        self.log_files.replace_all().await
    }

    /// Waits until the node cannot go on; the process should then exit.
    pub async fn failed(&self) -> Failure {
        let mut failures = self.failures.clone();
        match failures.until(Option::is_some).await {
            Some(Some(failure)) => failure,
            // The node was shut down without a failure.
            _ => std::future::pending().await,
        }
    }

    /// Transfers this node's leaderships, stops the node and closes its files. A second call does nothing.
    pub async fn shutdown(&self) {
        let taken = self.stop.lock().expect("nothing panics with this lock").take();
        let Some((stop, stopped)) = taken else { return };
        self.transfer_all_leaderships().await;
        // Cannot fail: the task waits for this message.
        let _ = stop.send(());
        let _ = stopped.await;
    }

    /// Announces that this node stops, and transfers its leaderships to other voters. Returns when they lead,
    /// or after two seconds. Other nodes transfer no leadership to this one from now on.
    pub async fn transfer_all_leaderships(&self) {
        leadership_transfer::transfer_all(&self.client()).await;
    }
}

/// Reports an address that is in use before anything else is started.
async fn check_listen(config: &NodeConfig) -> Result<(), StartError> {
    let address = config.listen;
    let listener = TcpListener::bind(address).await;
    listener
        .map(drop)
        .map_err(|source| StartError::Listen { address, source })
}

/// Starts the tasks that run on every node, whether it leads or not.
fn spawn_background_tasks(
    client: &Client,
    wal: &Arc<WalCounters>,
    failed: &watch::Sender<Option<Failure>>,
) -> Vec<Task> {
    let mut tasks = vec![Task::spawn(peer_dialer::run(client.clone()))];
    tasks.push(Task::spawn(feed::fetch::run(client.clone())));
    tasks.push(Task::spawn(health_exchange::run(client.clone())));
    let watchdog = watchdog::run(client.clone(), wal.clone(), failed.clone());
    tasks.push(Task::spawn(watchdog));
    let admission = admission::run(client.clone(), failed.clone());
    tasks.push(Task::spawn(admission));
    tasks.push(Task::spawn(origin::run(client.clone(), failed.clone())));
    tasks
}

async fn serve_peers(
    service: Arc<ServiceContext>,
    stop: oneshot::Receiver<()>,
    failed: watch::Sender<Option<Failure>>,
) {
    let address = service.config.listen;
    let stop = async {
        // An error means that the node was dropped.
        let _ = stop.await;
    };
    if let Err(error) = peer_service::serve(service, stop).await {
        let reason = format!("the service for peers on {address}: {error}");
        Failure::new(None, reason).report(&failed);
    }
}

/// The parts of a running node that must be stopped in order.
struct Running {
    context: Arc<NodeContext>,
    service: Arc<ServiceContext>,
    tasks: Vec<Task>,
    serving: Task,
    stop_service: oneshot::Sender<()>,
    host: Arc<GroupHost>,
}

impl Running {
    async fn stop(mut self) {
        self.context.stopping.store(true, Ordering::Relaxed);
        self.host.stop_tasks();
        drop(self.tasks);
        let _ = self.stop_service.send(());
        self.service.links.close();
        self.service.blobs.close();
        self.context.links.close();
        let _ = tokio::time::timeout(CLOSE_TIMEOUT, self.serving.ended()).await;
        self.host.shut_down().await;
    }
}
