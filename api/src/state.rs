//! The state of the HTTP layer: limits of clients, challenges, and caches of rendered answers.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use catalogue::backend::Missing;
use services::Context;
use services::auth::key::WrongKeys;
use services::feed::Followers;
use services::gate::TicketLists;
use services::halls::ExportedPlans;
use services::live::LiveSales;
use services::office::PeopleIndex;
use services::queue::Challenges;
use services::review::ReviewCache;
use services::short_cache::ShortCache;
use services::wallet::WalletPictures;

use crate::clients::Clients;
use crate::request_id::RequestIds;
use crate::sale::state::SaleState;

/// Dereferences to the services' [`Context`]. Clones share one allocation.
#[derive(Clone)]
pub struct AppState(Arc<Inner>);

/// The fields of [`AppState`].
pub struct Inner {
    pub context: Context,
    /// Open connections and streams by client address.
    pub clients: Clients,
    pub(crate) wrong_keys: WrongKeys,
    /// Proof of work for joining a waiting room and for requesting sign-in codes.
    pub(crate) challenges: Challenges,
    pub(crate) sale: SaleState,
    pub(crate) exported_plans: ExportedPlans,
    pub(crate) feed_followers: Followers,
    pub(crate) live_sales: LiveSales,
    pub(crate) people_index: Arc<PeopleIndex>,
    pub(crate) reviews: ReviewCache,
    pub(crate) ticket_lists: TicketLists,
    pub(crate) wallet_pictures: Arc<WalletPictures>,
    /// Why this node is not ready; empty if it is.
    pub(crate) readiness: ShortCache<(), Arc<[Missing]>>,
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

impl Deref for Inner {
    type Target = Context;

    fn deref(&self) -> &Context {
        &self.context
    }
}

impl AppState {
    pub fn new(context: Context) -> Self {
        let config = &context.config;
        let limits = &config.client_limits;
        Self(Arc::new(Inner {
            clients: Clients::new(limits, context.rates.clone(), &context.metrics),
            wrong_keys: WrongKeys::default(),
            challenges: Challenges::new(
                config.challenge,
                config.human_check.is_none(),
                &config.challenge_key,
            ),
            sale: SaleState::new(config),
            exported_plans: ExportedPlans::new(60_000, 8),
            feed_followers: Followers::default(),
            live_sales: LiveSales::default(),
            people_index: Arc::default(),
            reviews: ReviewCache::new(5_000, 16),
            ticket_lists: TicketLists::default(),
            wallet_pictures: Arc::default(),
            readiness: ShortCache::new(100, 1),
            request_ids: RequestIds::new(&*context.backend),
            requests: AtomicUsize::new(0),
            webhooks: AtomicUsize::new(0),
            context,
        }))
    }
}
