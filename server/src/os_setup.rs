//! Start-up steps of every node on a real machine: checks of its settings, certificates, keys of identity providers.

use std::sync::Arc;
use std::time::Duration;

use api::AppState;
use raft_node::platform::Entropy;
use raft_node::platform::tls::Tls;

use crate::background_task::BackgroundTask;
use crate::config::Config;
use crate::run::RunError;
use crate::tls::NodeTls;
use crate::{metrics, wallet_keys};

/// How long a key stays trusted after its identity provider has withdrawn it.
const PROVIDER_KEYS_INTERVAL: Duration = Duration::from_secs(3_600);

pub(crate) struct OsSetup {
    tls: Option<NodeTls>,
    lacks_authorities: bool,
}

impl OsSetup {
    pub(crate) fn begin(config: &Config, entropy: &dyn Entropy) -> Result<Self, RunError> {
        if let Some(refusal) = config.exposures().into_iter().next() {
            return Err(refusal.into());
        }
        let lacks_authorities = config.check_authorities()?;
        if let Some(reason) = &lacks_authorities {
            tracing::warn!("{reason}");
        }
        let mut key = [0; 8];
        entropy.fill(&mut key);
        // Several nodes in one process share the key of the first one.
        ledger::table::set_hash_key(u64::from_be_bytes(key));
        Ok(Self {
            tls: NodeTls::load(config)?,
            lacks_authorities: lacks_authorities.is_some(),
        })
    }

    pub(crate) fn peer_tls(&self) -> Option<Arc<Tls>> {
        self.tls.as_ref().map(|tls| tls.peers.clone())
    }

    /// Returns the certificates for the listeners.
    pub(crate) fn finish(self, state: &AppState) -> Option<NodeTls> {
        let now_s = state.backend.now().0 / 1_000;
        if let Some(warning) = wallet_keys::warning(&state.config.wallets, now_s) {
            tracing::warn!("{warning}");
        }
        let lacks_authorities = self.lacks_authorities;
        state
            .metrics
            .add(move |registry| metrics::authorities(lacks_authorities, registry));
        self.tls
    }
}

/// The tasks that keep the keys of the identity providers up to date.
pub(crate) fn refresh_provider_keys(state: &AppState) -> Vec<BackgroundTask> {
    let providers = state.config.providers.iter().cloned();
    let work = providers.map(|it| it.refresh_keys_every(PROVIDER_KEYS_INTERVAL));
    work.map(BackgroundTask::spawn).collect()
}
