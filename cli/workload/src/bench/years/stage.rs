//! A node that sells a range of events, and has the oldest ones archived by its own worker. It has a process of its
//! own.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;

use catalogue::archive::{ArchiveCommand, ArchiveStatus};
use catalogue::{CatalogueCommand, text};
use cluster::SYSTEM_GROUP;
use futures::future::{try_join, try_join_all};
use ledger::EventId;
use ops::exit_with_parent::parent_exited;
use raft_node::Node;
use raft_node::platform::Platform;
use serde::{Deserialize, Serialize};
use server::config::Config;
use server::machines::Replicas;
use server::providers::Providers;
use tokio::sync::oneshot;

use super::orders::{self, Shard, propose};
use super::silent_gateway::SilentGateway;
use super::{POLL_INTERVAL, Sample, Size, TIMEOUT, event_request, organizer, until};
use crate::bench::harness::{Error, Wait, process};
use crate::client::open_event;
use crate::local_cluster::call;
use crate::progress::Progress;

/// Distinguishes these events from those at which costs are measured.
const EVENT_NAME: &str = "Season";
/// Events that are sold at once, while as many are archived.
const EVENTS_PER_ROUND: usize = 16;
const ROUNDS_PER_LINE: usize = 16;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Stage {
    /// The settings of an initialized node that is not running.
    pub config: PathBuf,
    pub events: Range<u32>,
    pub size: Size,
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Outcome {
    /// Orders that were paid in this stage.
    pub orders: u64,
    /// Including those of earlier stages.
    pub archived_events: u64,
    pub memory_mib: u64,
    pub memory_peak_mib: u64,
    pub samples: Vec<Sample>,
}

struct Generator {
    node: Arc<Node>,
    replicas: Arc<Replicas>,
    http: SocketAddr,
    size: Size,
}

/// Starts the node, and stops it when the events are sold or standard input is closed.
pub async fn run(stage: Stage) -> Result<Outcome, Error> {
    let mut config = Config::load(&stage.config)?;
    config.payments.calls_max = 1;
    let mut providers = Providers::new(&config)?;
    let gateway = providers.payments.default_account().gateway.clone();
    providers.payments = Arc::new(SilentGateway(gateway)).into();
    let (http, platform) = (config.http, Platform::os(&config.data_dir)?);
    let server = server::run(config, platform, providers).await?;
    let generator = Generator {
        node: server.node().clone(),
        replicas: server.replicas().clone(),
        http,
        size: stage.size,
    };
    let (stop, stopped) = oneshot::channel::<()>();
    let mut serving = tokio::spawn(server.serve(async {
        // It ends when the sender is dropped.
        let _ = stopped.await;
    }));
    let outcome = tokio::select! {
        biased;
        ended = &mut serving => return Err(Error::Failed(format!("the node has stopped: {ended:?}"))),
        () = parent_exited() => Err(Error::Failed("the benchmark was interrupted".to_owned())),
        outcome = generator.run(stage.events) => outcome,
    };
    drop(stop);
    serving.await.map_err(std::io::Error::other)??;
    outcome
}

impl Generator {
    async fn run(&self, mut events: Range<u32>) -> Result<Outcome, Error> {
        let wait = Wait::new(TIMEOUT, POLL_INTERVAL);
        while let Err(last) = call(self.http, "GET", "/readyz", "", TIMEOUT).await {
            wait.pause(&format!("the node ({last})")).await?;
        }
        let mut live: VecDeque<EventId> = self.replicas.catalogue.read(|catalogue, _, _| {
            let own = catalogue.events().filter(|event| event.name == EVENT_NAME);
            own.map(|event| event.plan.event).collect()
        });
        let (mut outcome, progress) = (Outcome::default(), Progress::plain_lines());
        for round in 0.. {
            let excess = live.len().saturating_sub(self.size.live_events as usize);
            if events.is_empty() && excess == 0 {
                break;
            }
            if round % ROUNDS_PER_LINE == 0 {
                progress.print(&format!("{} of {} events", events.start, self.size.events));
            }
            let old: Vec<EventId> = live.drain(..excess).collect();
            let sales = events.by_ref().take(EVENTS_PER_ROUND).map(|_| self.sell());
            let (new, sample) = try_join(try_join_all(sales), self.archive(&old)).await?;
            outcome.orders += new.len() as u64 * u64::from(self.size.orders_per_event);
            outcome.samples.extend(sample);
            live.extend(new);
        }
        let catalogue = &self.replicas.catalogue;
        outcome.archived_events = catalogue.read(|it, _, _| it.archive().events().len() as u64);
        outcome.memory_mib = process::memory_mib(std::process::id());
        // Otherwise their sizes would depend on when each was last due.
        for group in self.node.groups() {
            let written = self.node.rewrite_snapshot(group).await;
            written.map_err(|error| Error::Failed(format!("no snapshot was written: {error}")))?;
        }
        outcome.memory_peak_mib = process::memory_peak_mib(std::process::id());
        Ok(outcome)
    }

    /// Creates an event, and sells its orders.
    async fn sell(&self) -> Result<EventId, Error> {
        let request = event_request(EVENT_NAME, self.size.seats);
        let id = open_event::submit(&[self.http], &request).await?.id;
        let event = text::parse_event(&id);
        let event = event.ok_or_else(|| Error::Failed(format!("{id} is no id of an event")))?;
        let catalogue = &self.replicas.catalogue;
        let is_installed = || catalogue.read(|it, _, _| it.installed_everywhere(event));
        until("an event to be installed", is_installed).await?;
        orders::sell(&self.shard_of(event)?, event, self.size.orders_per_event).await?;
        Ok(event)
    }

    /// Returns when the events have left all shards, with an order that reads as it did before.
    async fn archive(&self, events: &[EventId]) -> Result<Option<Sample>, Error> {
        let Some(&first) = events.first() else {
            return Ok(None);
        };
        let mut organizer = organizer(self.http).await?;
        let order = orders::id(self.shard_of(first)?.id, first, 0);
        let sample = Sample::read(&mut organizer, text::id(order.0)).await?;
        try_join_all(events.iter().map(|event| self.archive_one(*event))).await?;
        sample.compare(&mut organizer).await?;
        Ok(Some(sample))
    }

    async fn archive_one(&self, event: EventId) -> Result<(), Error> {
        let begin = CatalogueCommand::Archive(ArchiveCommand::Begin { event });
        let begin = catalogue::codec::encode_command(&begin);
        let outcome = propose(&self.node, SYSTEM_GROUP, begin).await?;
        match catalogue::codec::decode_outcome(&outcome) {
            Ok(Ok(_)) => {}
            other => return Err(Error::Failed(format!("cannot archive an event: {other:?}"))),
        }
        let catalogue = &self.replicas.catalogue;
        let status = || catalogue.read(|it, _, _| it.archive().status(event));
        let has_ended = || status() != ArchiveStatus::Archiving;
        until("an event to be archived", has_ended).await?;
        if status() != ArchiveStatus::Archived {
            let reason = "an event was not archived; RUST_LOG=info shows the reason";
            return Err(Error::Failed(reason.to_owned()));
        }
        let is_dropped = || {
            let mut ledgers = self.replicas.ledgers.values();
            ledgers.all(|ledger| ledger.read(|it, _, _| it.event(event).is_none()))
        };
        until("an archived event to leave the shards", is_dropped).await
    }

    fn shard_of(&self, event: EventId) -> Result<Shard<'_>, Error> {
        let id = self
            .replicas
            .catalogue
            .read(|catalogue, _, _| Some(catalogue.event(event)?.plan.first_shard()));
        let id = id.ok_or_else(|| Error::Failed("an event is not in one shard".to_owned()))?;
        Ok(Shard {
            id,
            node: &self.node,
            ledger: self.replicas.ledgers.get(id).expect("a core node has every shard"),
        })
    }
}
