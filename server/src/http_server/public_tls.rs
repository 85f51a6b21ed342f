//! TLS of the public listener: any client, no client certificates.

use std::sync::Arc;
use std::time::Duration;

use rustls::ServerConfig;
use rustls::crypto::CryptoProvider;
use rustls::server::ResolvesServerCert;
use tokio::net::TcpStream;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;

use super::head_budget::{HeadBudget, Metered};

/// How long a client may take for the handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// Accepts TLS connections of buyers. It asks for the certificate in each handshake, so certificates can change at any
/// time.
pub struct PublicTls(TlsAcceptor);

impl PublicTls {
    pub(crate) fn new(certificates: Arc<dyn ResolvesServerCert>) -> Self {
        let mut config = ServerConfig::builder_with_provider(Arc::new(crypto_provider()))
            .with_safe_default_protocol_versions()
            .expect("ring supports the default versions")
            .with_no_client_auth()
            .with_cert_resolver(certificates);
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Self(Arc::new(config).into())
    }

    /// `None` if the client does not complete the handshake. That is common on the internet, and not logged.
    pub(super) async fn accept(&self, stream: TcpStream, budget: &HeadBudget) -> Option<TlsStream<Metered<TcpStream>>> {
        let handshake = self.0.accept(budget.meter(stream));
        let mut secured = tokio::time::timeout(HANDSHAKE_TIMEOUT, handshake).await.ok()?.ok()?;
        secured.get_mut().0.end_handshake();
        Some(secured)
    }
}

#[allow(
    deprecated,
    reason = "ring has no post-quantum key exchange, but needs no further build tools"
)]
pub(crate) fn crypto_provider() -> CryptoProvider {
    rustls::crypto::ring::default_provider()
}
