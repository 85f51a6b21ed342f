//! The context in which services run: the node's replicas, settings and keys.

mod alarms;
mod credentials;
mod payment_mode;
pub mod query;
mod random;
pub mod replicas;
mod uploads;

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::{Arc, Mutex, OnceLock};

use catalogue::backend::{Backend, NoReplica, SYSTEM, SaleBackend};
use catalogue::{KeyId, SCANNERS_MAX};
use ledger::EventId;
use ledger::reports::SourceVisits;
use payments::Accounts;
use people::HouseId;
use tokio::time::Instant;

use crate::alarms::Alarms;
use crate::caches::archives::OpenArchives;
use crate::caches::claims::Claims;
use crate::caches::halls::Halls;
use crate::caches::paper_logos::PaperLogos;
use crate::clients::RequestRates;
use crate::config::ApiConfig;
use crate::config::backup_places::BackupPlaces;
use crate::config::probes::Probes;
use crate::identity::{Identities, SessionTokens};
use crate::incidents::Incidents;
use crate::keys::code_id::{CodeIds, CodeMarks};
use crate::keys::{PassTokens, QueueTokens, TicketKeys};
use crate::metrics::Metrics;
use crate::pools::{Calculations, Pools, Tenant};
use crate::read_model::HistorySlot;
use crate::short_cache::ShortCache;
use crate::tasks::Tasks;

pub use uploads::UploadPermit;

/// Limits the proposals for one scanner while the system group is slow or has no leader.
const CONTACT_PAUSE_MS: u64 = 30_000;
const ACCOUNT_LOADS_MS: u64 = 200;
/// A front can replace one house with another, which leaves their number the same.
const HOUSE_NAMES_MS: u64 = 10_000;

/// The state of a payment account's unanswered authorizations. The smaller one is the better one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct AccountLoad {
    /// Whether one of them has failed without an answer, and so has its repetition.
    pub is_down: bool,
    /// The sum of their delays.
    pub late_ms: u64,
}

/// The context of requests and background jobs on a core node.
///
/// State that only one feature uses, such as a cache, is a parameter of that feature's functions instead.
#[derive(Clone)]
pub struct Context {
    pub backend: Arc<dyn Backend>,
    sale: SaleContext,
}

/// The part of a [`Context`] that a front has too. Clones share one allocation.
#[derive(Clone)]
pub struct SaleContext(Arc<Scope>);

/// The state that a context shows: the live one, or one archived event.
pub struct Scope {
    pub backend: Arc<dyn SaleBackend>,
    /// The same backend; `None` on a front.
    core: Option<Arc<dyn Backend>>,
    /// The tenant whose shares of the pools the work in this context uses.
    pub tenant: Tenant,
    pub calculations: Calculations,
    /// `None` in the live context.
    live: Option<Context>,
    resources: Arc<Resources>,
}

/// The fields that all contexts of a node share.
pub struct Resources {
    pub alarms: Alarms,
    pub incidents: Incidents,
    pub archives: OpenArchives,
    pub config: ApiConfig,
    pub accounts: Accounts,
    /// The accounts that have late payments, by name.
    pub account_loads: ShortCache<(), Arc<BTreeMap<String, AccountLoad>>>,
    pub metrics: Metrics,
    /// The node's read model.
    pub history: HistorySlot,
    /// Set before the node listens, if admins can move the backups.
    pub backup_places: OnceLock<Arc<dyn BackupPlaces>>,
    /// Set before the node listens.
    pub probes: OnceLock<Arc<dyn Probes>>,
    /// Origin of the times in `rates`.
    pub started: Instant,
    pub rates: Arc<RequestRates>,
    pub identities: Identities,
    pub session_tokens: SessionTokens,
    pub queue_tokens: QueueTokens,
    pub ticket_keys: TicketKeys,
    pub code_ids: CodeIds,
    pub pass_tokens: PassTokens,
    pub(crate) paper_logos: PaperLogos,
    /// The houses by their public names. The key is their number, so that a new house is found at once.
    pub houses_by_name: ShortCache<usize, Arc<BTreeMap<String, HouseId>>>,
    pub halls: Halls,
    pub(crate) claims: Claims,
    /// Scanners whose contact this node has proposed within [`CONTACT_PAUSE_MS`].
    pub proposed_contacts: ShortCache<KeyId, ()>,
    pub(crate) unreported_visits: Mutex<BTreeMap<EventId, Vec<SourceVisits>>>,
    pub pools: Pools,
    pub tasks: Tasks,
}

impl Deref for Context {
    type Target = SaleContext;

    fn deref(&self) -> &SaleContext {
        &self.sale
    }
}

impl Deref for SaleContext {
    type Target = Scope;

    fn deref(&self) -> &Scope {
        &self.0
    }
}

impl Deref for Scope {
    type Target = Resources;

    fn deref(&self) -> &Resources {
        &self.resources
    }
}

impl Resources {
    fn new(config: ApiConfig, accounts: Accounts) -> Result<Arc<Self>, String> {
        let session_tokens = SessionTokens::new(&config);
        let metrics = Metrics::new();
        Ok(Arc::new(Self {
            alarms: Alarms::default(),
            incidents: Incidents::default(),
            archives: OpenArchives::default(),
            identities: Identities::new(&config, &session_tokens)?,
            session_tokens,
            queue_tokens: QueueTokens::new(&config.queue_keys)?,
            ticket_keys: TicketKeys::new(&config.ticket_keys)?,
            code_ids: PassTokens::new(&config.wallet_key).code_ids(),
            pass_tokens: PassTokens::new(&config.wallet_key),
            paper_logos: PaperLogos::default(),
            houses_by_name: ShortCache::new(HOUSE_NAMES_MS, 1),
            halls: Halls::default(),
            claims: Claims::default(),
            proposed_contacts: ShortCache::new(CONTACT_PAUSE_MS, SCANNERS_MAX),
            unreported_visits: Mutex::default(),
            pools: Pools::new(&config.limits, &metrics),
            tasks: Tasks::new(config.limits.tasks_max),
            started: Instant::now(),
            rates: Arc::new(RequestRates::new(&config.client_limits)),
            history: HistorySlot::new(),
            backup_places: OnceLock::new(),
            probes: OnceLock::new(),
            metrics,
            config,
            accounts,
            account_loads: ShortCache::new(ACCOUNT_LOADS_MS, 1),
        }))
    }
}

impl Scope {
    /// The marks in the codes of a ticket. Its code ids have the same.
    pub fn code_marks(&self, ticket: ledger::TicketId) -> CodeMarks {
        CodeMarks::new(&self.backend.restores(), ticket.shard())
    }

    fn new(resources: Arc<Resources>, backend: Arc<dyn SaleBackend>, tenant: Tenant) -> Self {
        Self {
            backend,
            core: None,
            tenant,
            calculations: Calculations::new(&resources.pools.calculations, tenant),
            live: None,
            resources,
        }
    }
}

impl SaleContext {
    /// # Errors
    /// As [`Context::new`].
    pub fn of_front(
        backend: Arc<dyn SaleBackend>,
        config: ApiConfig,
        accounts: impl Into<Accounts>,
    ) -> Result<Self, String> {
        let resources = Resources::new(config, accounts.into())?;
        Ok(Self(Arc::new(Scope::new(resources, backend, Tenant::default()))))
    }

    /// The whole context.
    ///
    /// # Errors
    /// On a front, which then forwards the request to a core node.
    pub fn core(&self) -> Result<Context, NoReplica> {
        let backend = self.0.core.clone().ok_or(NoReplica { shard: SYSTEM })?;
        let sale = self.clone();
        Ok(Context { backend, sale })
    }

    /// As [`Context::live`].
    pub fn live(&self) -> Self {
        self.0.live.as_deref().unwrap_or(self).clone()
    }
}

impl Context {
    /// # Errors
    /// The reason why a configured key cannot be used.
    pub fn new(backend: Arc<dyn Backend>, config: ApiConfig, accounts: impl Into<Accounts>) -> Result<Self, String> {
        let resources = Resources::new(config, accounts.into())?;
        Ok(Self::of(resources, backend, None, Tenant::default()))
    }

    fn of(resources: Arc<Resources>, backend: Arc<dyn Backend>, live: Option<Self>, tenant: Tenant) -> Self {
        let sale = SaleContext(Arc::new(Scope {
            core: Some(backend.clone()),
            live,
            ..Scope::new(resources, backend.clone(), tenant)
        }));
        Self { backend, sale }
    }

    /// The context of the live state for a request of `tenant`. Contexts that are derived from it keep the tenant.
    #[must_use]
    pub fn for_tenant(&self, tenant: Tenant) -> Self {
        let backend = self.live().backend.clone();
        Self::of(self.0.resources.clone(), backend, None, tenant)
    }

    /// The context of the live state, for reads of other events and of what belongs to no event, such as credit.
    pub fn live(&self) -> Self {
        self.0.live.as_ref().unwrap_or(self).clone()
    }

    /// Whether this context came from [`Self::in_archive`].
    pub fn is_archive(&self) -> bool {
        self.0.live.is_some()
    }

    pub(crate) fn with_backend(&self, backend: Arc<dyn Backend>) -> Self {
        let resources = self.0.resources.clone();
        Self::of(resources, backend, Some(self.live()), self.tenant)
    }
}
