//! The state that all handlers share.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use catalogue::EventRecord;
use cluster::route::Router;
use http::{Extensions, HeaderMap};
use ledger::{EventId, Ledger, ShardId};
use payments::PaymentGateway;
use tokio::time::Instant;

use crate::auth::key::WrongKeys;
use crate::auth::{Identities, SessionTokens};
use crate::calculations::Calculations;
use crate::clients::Clients;
use crate::config::ApiConfig;
use crate::events::{Filter, RenderedEvents, SeatMaps};
use crate::gate::TicketLists;
use crate::halls::{ExportedPlans, Halls};
use crate::history::HistorySlot;
use crate::live::LiveSales;
use crate::mails::PaperLogos;
use crate::metrics::Metrics;
use crate::office::PeopleIndex;
use crate::problem::{Code, Problem};
use crate::queue::{Challenges, Joins, QueueTokens};
use crate::request_id::RequestIds;
use crate::review::ReviewCache;
use crate::shared_results::SharedResults;
use crate::short_cache::ShortCache;
use crate::tasks::Tasks;
use crate::tickets::TicketKeys;
use crate::tickets::code_id::CodeIds;
use crate::wallet::{PassTokens, WalletPictures};
use bytes::Bytes;
use catalogue::backend::{self, Backend, Freshness, Missing, SYSTEM};

/// Replicas that may be older are not shown to buyers as the current state. Healthy ones are younger than 2 s; an
/// election takes up to 5 s.
pub(crate) const CURRENT_MS_MAX: u64 = 10_000;

/// Clones share one allocation.
#[derive(Clone)]
pub struct AppState(Arc<Inner>);

/// The fields of [`AppState`].
pub struct Inner {
    pub backend: Arc<dyn Backend>,
    pub config: ApiConfig,
    pub gateway: Arc<dyn PaymentGateway>,
    pub metrics: Metrics,
    /// The node's read model.
    pub history: HistorySlot,
    /// When this process began to answer requests.
    pub(crate) started: Instant,
    /// What each client address has open.
    pub clients: Clients,
    pub(crate) identities: Identities,
    pub(crate) session_tokens: SessionTokens,
    pub(crate) wrong_keys: WrongKeys,
    pub(crate) queue_tokens: QueueTokens,
    pub(crate) ticket_keys: TicketKeys,
    pub(crate) code_ids: CodeIds,
    pub(crate) pass_tokens: PassTokens,
    pub(crate) wallet_pictures: WalletPictures,
    pub(crate) paper_logos: PaperLogos,
    pub(crate) joins: Joins,
    pub(crate) challenges: Challenges,
    /// Rendered queue documents.
    pub(crate) queue_documents: ShortCache<EventId, Bytes>,
    /// Rendered pages of the list of events.
    pub(crate) event_pages: SharedResults<Filter, Bytes>,
    pub(crate) rendered_events: RenderedEvents,
    /// Why this node is not ready; empty if it is.
    pub(crate) readiness: ShortCache<(), Arc<[Missing]>>,
    pub(crate) seat_maps: SeatMaps,
    pub(crate) live_sales: LiveSales,
    /// Orders that look like a reseller's.
    pub(crate) reviews: ReviewCache,
    pub(crate) halls: Halls,
    pub(crate) exported_plans: ExportedPlans,
    pub(crate) calculations: Calculations,
    pub(crate) people_index: Arc<PeopleIndex>,
    /// Uploaded hall plans are read apart, so that they do not hold up the requests of buyers.
    pub(crate) imports: Calculations,
    /// Tickets of events, for doors.
    pub(crate) ticket_lists: TicketLists,
    pub(crate) tasks: Tasks,
    pub(crate) request_ids: RequestIds,
    /// Number of requests that run now, without webhooks.
    pub(crate) requests: AtomicUsize,
    /// Number of webhooks that run now.
    pub(crate) webhooks: AtomicUsize,
}

impl Deref for AppState {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

impl AppState {
    /// # Errors
    /// The reason why a configured key cannot be used.
    pub fn new(
        backend: Arc<dyn Backend>,
        config: ApiConfig,
        gateway: Arc<dyn PaymentGateway>,
    ) -> Result<Self, String> {
        let metrics = Metrics::new();
        let session_tokens = SessionTokens::new(&config.session_key);
        Ok(Self(Arc::new(Inner {
            identities: Identities::new(&config, &session_tokens)?,
            session_tokens,
            wrong_keys: WrongKeys::default(),
            queue_tokens: QueueTokens::new(&config.queue_keys)?,
            ticket_keys: TicketKeys::new(&config.ticket_keys)?,
            code_ids: PassTokens::new(&config.wallet_key).code_ids(),
            pass_tokens: PassTokens::new(&config.wallet_key),
            wallet_pictures: WalletPictures::default(),
            paper_logos: PaperLogos::default(),
            challenges: Challenges::new(
                config.challenge,
                config.human_check.is_none(),
                &config.challenge_key,
            ),
            joins: Joins::new(config.limits.joins_waiting_max),
            queue_documents: ShortCache::new(1_000, 4_096),
            event_pages: SharedResults::new(1_000, 256),
            rendered_events: RenderedEvents::default(),
            readiness: ShortCache::new(100, 1),
            seat_maps: SeatMaps::default(),
            live_sales: LiveSales::default(),
            reviews: ReviewCache::new(5_000, 16),
            halls: Halls::default(),
            exported_plans: ExportedPlans::new(60_000, 8),
            calculations: Calculations::new(),
            people_index: Arc::default(),
            imports: Calculations::new(),
            ticket_lists: TicketLists::default(),
            tasks: Tasks::new(config.limits.tasks_max),
            request_ids: RequestIds::new(&*backend),
            requests: AtomicUsize::new(0),
            webhooks: AtomicUsize::new(0),
            started: Instant::now(),
            clients: Clients::new(&config.client_limits, &metrics),
            history: HistorySlot::new(),
            backend,
            config,
            gateway,
            metrics,
        })))
    }

    /// Reads an uploaded file on the bounded pool for imports.
    ///
    /// # Errors
    /// `OVERLOADED` if too many files wait.
    pub async fn import<T: Send + 'static>(
        &self,
        request: (&Extensions, &HeaderMap),
        read: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let client = self.clients.apparent(request.0, request.1);
        self.imports.run(client, read).await
    }

    /// An event from the local replica of the catalogue.
    pub(crate) fn event(&self, event: EventId) -> Result<Arc<EventRecord>, Problem> {
        self.backend
            .event(event)
            .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event"))
    }

    /// Checks that all replicas of a shard can decode the commands of a cluster version.
    ///
    /// # Errors
    /// `NOT_READY` until an operator has raised the cluster version after an upgrade.
    pub(crate) fn require_version(&self, shard: ShardId, version: u16) -> Result<(), Problem> {
        match self.read(shard, |ledger, _| ledger.version())? >= version {
            true => Ok(()),
            false => Err(Problem::new(
                Code::NOT_READY,
                format!(
                    "possible from cluster version {version} on (`usher cluster upgrade --finish`)"
                ),
            )),
        }
    }

    /// An event that its organizer changes. It may have been created through another node, so a replica that lacks it
    /// catches up first.
    ///
    /// # Errors
    /// `EVENT_UNKNOWN` only if no node has acknowledged the event.
    pub(crate) async fn event_to_change(
        &self,
        event: EventId,
    ) -> Result<Arc<EventRecord>, Problem> {
        if let Ok(record) = self.event(event) {
            return Ok(record);
        }
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        self.event(event)
    }

    pub(crate) fn router(&self) -> Result<Router, Problem> {
        self.backend
            .router()
            .ok_or_else(|| Problem::new(Code::NOT_READY, "the cluster is not initialized"))
    }

    /// Like [`Self::read`], for answers that buyers act on and ask for often.
    ///
    /// # Errors
    /// `NOT_READY` while the replica may be older than [`CURRENT_MS_MAX`], as after a start without a quorum: a queue
    /// position would seem to get worse. This does not wait, because many thousands of buyers ask at once.
    pub(crate) fn read_current<T>(
        &self,
        shard: ShardId,
        look: impl FnOnce(&Ledger, Freshness) -> T,
    ) -> Result<T, Problem> {
        if self.is_current(shard)? {
            return self.read(shard, look);
        }
        let detail = "this node has not caught up with the cluster";
        Err(Problem::new(Code::NOT_READY, detail).retry_after_s(2))
    }

    /// Whether the local replica of `shard` is at most [`CURRENT_MS_MAX`] old.
    pub(crate) fn is_current(&self, shard: ShardId) -> Result<bool, Problem> {
        self.read(shard, |_, freshness| freshness.age_ms <= CURRENT_MS_MAX)
    }

    /// Waits until the local replica of `shard` can be shown to buyers as the current state.
    ///
    /// # Errors
    /// The replica may be older than [`CURRENT_MS_MAX`] and could not catch up before the request's deadline.
    pub(crate) async fn ensure_current(&self, shard: ShardId) -> Result<(), Problem> {
        if !self.is_current(shard)? {
            let deadline = self.config.limits.deadline;
            self.backend.catch_up(shard, deadline).await?;
        }
        Ok(())
    }

    /// Reads the local replica of a shard. `look` runs under the replica's lock and must be short.
    pub(crate) fn read<T>(
        &self,
        shard: ShardId,
        look: impl FnOnce(&Ledger, Freshness) -> T,
    ) -> Result<T, Problem> {
        backend::read(&*self.backend, shard, look)
            .ok_or_else(|| Problem::new(Code::NO_REPLICA, "this node has no replica of that shard"))
    }
}
