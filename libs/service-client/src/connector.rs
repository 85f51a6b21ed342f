//! TCP and TLS connections for hyper's pool.

use std::error::Error;
use std::future::{Ready, ready};
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use http::Uri;
use hyper_util::client::legacy::connect::dns::Name;
use hyper_util::client::legacy::connect::{Connected, Connection, HttpConnector};
use hyper_util::rt::TokioIo;
use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tower::{Service, ServiceExt};

use crate::{AddressFilter, proxy};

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
pub type Tls = (ServerName<'static>, Arc<ClientConfig>);

/// Resolves the host name for each new connection.
#[derive(Clone)]
pub(crate) struct Connector {
    pub(crate) tls: Option<Tls>,
    /// Bounds TCP and TLS each. The request's deadline does not suffice: if another connection becomes idle first, the
    /// pool finishes this one in the background.
    pub(crate) timeout: Duration,
    pub(crate) filter: Option<AddressFilter>,
    /// Whether the process's proxy is ignored.
    pub(crate) is_direct: bool,
}

impl Connector {
    /// A TCP connection to the server, or a tunnel to it.
    async fn open(&self, server: Uri) -> Result<TokioIo<TcpStream>, Box<dyn Error + Send + Sync>> {
        let allowed = match &self.filter {
            Some(filter) => Some(filter.resolve(&server).await?),
            None => None,
        };
        let tcp = self.configured(HttpConnector::new());
        let proxy = proxy::for_server(&server).filter(|_| !self.is_direct);
        match (proxy, allowed) {
            (None, None) => Ok(tcp.oneshot(server).await?),
            (None, Some(allowed)) => {
                let tcp = self.configured(HttpConnector::new_with_resolver(Resolved(allowed)));
                Ok(tcp.oneshot(server).await?)
            }
            (Some(proxy), None) => proxy::tunnel(&proxy, tcp, vec![server], self.timeout).await,
            // The proxy gets addresses, because its own lookup of the name could have another result than the one that
            // was checked.
            (Some(proxy), Some(allowed)) => {
                let port = server.port_u16().unwrap_or(if self.tls.is_some() { 443 } else { 80 });
                let target = |address: &SocketAddr| SocketAddr::new(address.ip(), port).to_string().parse();
                let targets = allowed.iter().map(target).collect::<Result<_, _>>()?;
                proxy::tunnel(&proxy, tcp, targets, self.timeout).await
            }
        }
    }

    fn configured<R>(&self, mut tcp: HttpConnector<R>) -> HttpConnector<R> {
        tcp.enforce_http(false);
        tcp.set_nodelay(true);
        tcp.set_happy_eyeballs_timeout(Some(OTHER_FAMILY_AFTER));
        // It is divided among the host's addresses, so one that does not answer leaves time for the next.
        tcp.set_connect_timeout(Some(self.timeout));
        tcp
    }
}

/// A resolver that answers with addresses that were checked, so that the name is not resolved a second time.
#[derive(Clone)]
struct Resolved(Vec<SocketAddr>);

impl Service<Name> for Resolved {
    type Response = std::vec::IntoIter<SocketAddr>;
    type Error = std::io::Error;
    type Future = Ready<Result<Self::Response, Self::Error>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, _: Name) -> Self::Future {
        ready(Ok(self.0.clone().into_iter()))
    }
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
            let tcp = connector.open(server).await?.into_inner();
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
