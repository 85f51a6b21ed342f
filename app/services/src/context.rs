//! The context in which services run: the node's replicas, settings and keys.

use std::ops::Deref;
use std::sync::Arc;

use catalogue::backend::Backend;
use payments::PaymentGateway;
use tokio::time::Instant;

use crate::auth::{Identities, SessionTokens};
use crate::calculations::Calculations;
use crate::clients::RequestRates;
use crate::config::ApiConfig;
use crate::halls::Halls;
use crate::history::HistorySlot;
use crate::mails::PaperLogos;
use crate::metrics::Metrics;
use crate::queue::QueueTokens;
use crate::tasks::Tasks;
use crate::tickets::TicketKeys;
use crate::tickets::code_id::CodeIds;
use crate::wallet::PassTokens;

/// Shared by requests and background jobs. Clones share one allocation.
///
/// State that only one feature uses, such as a cache, is a parameter of that feature's functions instead.
#[derive(Clone)]
pub struct Context(Arc<Resources>);

/// The fields of [`Context`].
pub struct Resources {
    pub backend: Arc<dyn Backend>,
    pub config: ApiConfig,
    pub gateway: Arc<dyn PaymentGateway>,
    pub metrics: Metrics,
    /// The node's read model.
    pub history: HistorySlot,
    /// Origin of the times in `rates`.
    pub started: Instant,
    pub rates: Arc<RequestRates>,
    pub identities: Identities,
    pub session_tokens: SessionTokens,
    pub queue_tokens: QueueTokens,
    pub ticket_keys: TicketKeys,
    pub code_ids: CodeIds,
    pub pass_tokens: PassTokens,
    pub paper_logos: PaperLogos,
    pub halls: Halls,
    pub calculations: Calculations,
    /// Uploads are read on a pool of their own, so that they do not delay the requests of buyers.
    pub imports: Calculations,
    pub tasks: Tasks,
}

impl Deref for Context {
    type Target = Resources;

    fn deref(&self) -> &Resources {
        &self.0
    }
}

impl Context {
    /// # Errors
    /// The reason why a configured key cannot be used.
    pub fn new(
        backend: Arc<dyn Backend>,
        config: ApiConfig,
        gateway: Arc<dyn PaymentGateway>,
    ) -> Result<Self, String> {
        let session_tokens = SessionTokens::new(&config.session_key);
        Ok(Self(Arc::new(Resources {
            identities: Identities::new(&config, &session_tokens)?,
            session_tokens,
            queue_tokens: QueueTokens::new(&config.queue_keys)?,
            ticket_keys: TicketKeys::new(&config.ticket_keys)?,
            code_ids: PassTokens::new(&config.wallet_key).code_ids(),
            pass_tokens: PassTokens::new(&config.wallet_key),
            paper_logos: PaperLogos::default(),
            halls: Halls::default(),
            calculations: Calculations::new(),
            imports: Calculations::new(),
            tasks: Tasks::new(config.limits.tasks_max),
            started: Instant::now(),
            rates: Arc::new(RequestRates::new(&config.client_limits)),
            history: HistorySlot::new(),
            metrics: Metrics::new(),
            backend,
            config,
            gateway,
        })))
    }
}
