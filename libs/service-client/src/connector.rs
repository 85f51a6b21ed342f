//! TCP and TLS connections for hyper's pool.

use std::error::Error;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use http::Uri;
use hyper_util::client::legacy::connect::{Connected, Connection, HttpConnector};
use hyper_util::rt::TokioIo;
use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tower::{Service, ServiceExt};

/// A host whose IPv6 address is unreachable is tried over IPv4 after this time (RFC 8305).
const OTHER_FAMILY_AFTER: Duration = Duration::from_millis(300);

/// A connection with or without TLS.
pub(crate) trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Stream for T {}

impl Connection for Box<dyn Stream> {
    fn connected(&self) -> Connected {
        Connected::new()
    }
}

/// The name that the server's certificate must have, and the trusted authorities.
pub(crate) type Tls = (ServerName<'static>, Arc<ClientConfig>);

/// Resolves the host name for each new connection.
#[derive(Clone)]
pub(crate) struct Connector {
    pub(crate) tls: Option<Tls>,
    /// Bounds TCP and TLS each. The request's deadline does not suffice: if another connection becomes idle first, the pool
    /// finishes this one in the background.
    pub(crate) timeout: Duration,
}

impl Service<Uri> for Connector {
    type Response = TokioIo<Box<dyn Stream>>;
    type Error = Box<dyn Error + Send + Sync>;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Self::Error>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, server: Uri) -> Self::Future {
        let connector = self.clone();
        Box::pin(async move {
            let mut tcp = HttpConnector::new();
            tcp.enforce_http(false);
            tcp.set_nodelay(true);
            tcp.set_happy_eyeballs_timeout(Some(OTHER_FAMILY_AFTER));
            // It is divided among the host's addresses, so one that does not answer leaves time for the next.
            tcp.set_connect_timeout(Some(connector.timeout));
            let tcp = tcp.oneshot(server).await?.into_inner();
            let stream: Box<dyn Stream> = match connector.tls {
                None => Box::new(tcp),
                Some((name, config)) => {
                    let handshake = TlsConnector::from(config).connect(name, tcp);
                    Box::new(timeout(connector.timeout, handshake).await??)
                }
            };
            Ok(TokioIo::new(stream))
        })
    }
}
