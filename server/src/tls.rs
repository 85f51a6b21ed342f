//! The node's certificates, and the roles that operators' certificates carry.

use std::sync::Arc;
use std::time::Duration;

use api_types::problem::Code;
use api_types::problem::Problem;
use axum::http::HeaderMap;
use axum::response::Response;
use axum::{Extension, Router};
use raft_node::front;
use raft_node::platform::tls::{ClientCertificate, Tls, TlsError, TlsFiles, node_name, role_name};

use super::admin::access::{CertificateIdentity, Permission};
use super::config::{Config, Role};

/// How often the certificate files are checked for changes.
const RELOAD_INTERVAL: Duration = Duration::from_secs(5);

/// Role in an operator's certificate: may read and change everything.
pub const OPERATOR: &str = "operator";
/// Role in an operator's certificate: may read everything.
pub const READER: &str = "reader";

/// TLS of the listeners for other nodes and for operators. Both use the same files.
pub(super) struct NodeTls {
    pub(super) peers: Arc<Tls>,
    pub(super) admin: Arc<Tls>,
}

impl NodeTls {
    /// Reads and checks the configured certificates; `None` if none are configured.
    pub(super) fn load(config: &Config) -> Result<Option<Self>, TlsError> {
        let Some(paths) = &config.tls else {
            return Ok(None);
        };
        let files = TlsFiles {
            ca: paths.ca.clone(),
            cert: paths.cert.clone(),
            key: paths.key.clone(),
        };
        let name = match config.role {
            Role::Front => role_name(config.cluster_id.as_u128(), front::ROLE),
            Role::Core | Role::Shard => node_name(config.cluster_id.as_u128(), config.node_id),
        };
        let [peers, admin] = Tls::load_both(files, &name, [&["h2"], &["http/1.1"]])?;
        let (peers, admin) = (Arc::new(peers), Arc::new(admin));
        Ok(Some(Self { peers, admin }))
    }
}

/// The certificates with which the configured node connects to its peers; `None` if none are configured.
pub fn peer_tls(config: &Config) -> Result<Option<Arc<Tls>>, TlsError> {
    Ok(NodeTls::load(config)?.map(|tls| tls.peers))
}

/// Calls `reload` regularly, which replaces certificates whose files have changed. Runs until dropped.
pub(super) async fn reload_changed(reload: impl Fn() -> Result<bool, TlsError>) {
    let mut logged = None;
    loop {
        tokio::time::sleep(RELOAD_INTERVAL).await;
        match reload() {
            Ok(false) => {}
            Ok(true) => {
                logged = None;
                tracing::info!("certificates were replaced; new connections use them");
            }
            Err(error) => {
                // Logged once, and perhaps only because half of the files have been replaced so far.
                let error = error.to_string();
                if logged.as_ref() != Some(&error) {
                    tracing::error!(error, "new certificates are not used");
                    logged = Some(error);
                }
            }
        }
    }
}

/// The operators' routes for one client: its certificate's role is attached to every request, for the checks
/// in `admin/access.rs`. Without a role every request is refused.
pub(super) fn authorize(router: &Router, cluster: u128, caller: &ClientCertificate) -> Router {
    let roles = [(OPERATOR, Permission::Write), (READER, Permission::Read)];
    let mut roles = roles.into_iter();
    match roles.find(|(role, _)| caller.has_role(cluster, role)) {
        Some((role, permission)) => router.clone().layer(Extension(CertificateIdentity {
            name: caller.common_name().unwrap_or_default(),
            role,
            permission,
        })),
        None => Router::new().fallback(role_missing),
    }
}

async fn role_missing(headers: HeaderMap) -> Response {
    let detail = "this certificate has no role in this cluster; create one with \
                  `usher cert create-client --role operator`";
    let id = headers.get("x-request-id").and_then(|id| id.to_str().ok());
    Problem::new(Code::ROLE_MISSING, detail).render(id.unwrap_or_default())
}
