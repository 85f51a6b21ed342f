//! The server that a client calls, and how its identity is verified.

use std::fmt;
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpStream, lookup_host};
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

/// How long one of several addresses may take to answer.
const NEXT_ADDRESS_AFTER: Duration = Duration::from_secs(1);

/// A server: `host:port`, with or without TLS. A host name is resolved for each new connection.
#[derive(Clone, Debug)]
pub struct Target {
    address: Address,
    tls: Option<Tls>,
}

#[derive(Clone, Debug)]
enum Address {
    Resolved(SocketAddr),
    Named(Arc<str>),
}

#[derive(Clone, Debug)]
struct Tls {
    server_name: ServerName<'static>,
    config: Arc<ClientConfig>,
}

impl From<SocketAddr> for Target {
    fn from(address: SocketAddr) -> Self {
        Self {
            address: Address::Resolved(address),
            tls: None,
        }
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.address {
            Address::Resolved(address) => address.fmt(f),
            Address::Named(address) => f.write_str(address),
        }
    }
}

/// The value of the header `Host`. Like browsers, it leaves out the scheme's own port: some servers build their addresses from it,
/// or know themselves by the name alone.
pub(super) struct Host<'a>(pub(super) &'a Target);

impl fmt::Display for Host<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let port = if self.0.tls.is_some() { ":443" } else { ":80" };
        match &self.0.address {
            Address::Resolved(address) => address.fmt(f),
            Address::Named(address) => f.write_str(address.strip_suffix(port).unwrap_or(address)),
        }
    }
}

impl Target {
    /// The server of a URL with the scheme `http` or `https`. `tls` is used for the latter.
    ///
    /// # Errors
    /// What is wrong with the URL.
    pub fn from_uri(uri: &http::Uri, tls: &Arc<ClientConfig>) -> Result<Self, String> {
        let host = uri.host().ok_or("the URL has no host")?;
        let (port, config) = match uri.scheme_str() {
            Some("https") => (443, Some(tls.clone())),
            Some("http") => (80, None),
            _ => return Err("the URL must start with https:// or http://".to_owned()),
        };
        let port = uri.port_u16().unwrap_or(port);
        let name = host.trim_matches(['[', ']']).to_owned();
        let tls = config.map(|config| {
            let server_name = ServerName::try_from(name);
            let server_name = server_name.map_err(|_| format!("{host} is not a host name"))?;
            Ok::<_, String>(Tls {
                server_name,
                config,
            })
        });
        Ok(Self {
            address: Address::Named(format!("{host}:{port}").into()),
            tls: tls.transpose()?,
        })
    }

    /// The server at `host:port`.
    pub fn from_authority(authority: &str) -> Self {
        Self {
            address: Address::Named(authority.into()),
            tls: None,
        }
    }

    /// A server that is called over TLS and whose certificate has to name `server_name`.
    pub fn with_tls(
        address: SocketAddr,
        server_name: ServerName<'static>,
        config: Arc<ClientConfig>,
    ) -> Self {
        Self {
            address: Address::Resolved(address),
            tls: Some(Tls {
                server_name,
                config,
            }),
        }
    }

    pub(super) async fn connect(&self) -> io::Result<Stream> {
        let stream = match &self.address {
            Address::Resolved(address) => TcpStream::connect(address).await?,
            Address::Named(address) => connect_any(lookup_host(&**address).await?).await?,
        };
        stream.set_nodelay(true)?;
        let Some(Tls {
            server_name,
            config,
        }) = &self.tls
        else {
            return Ok(Stream::Plain(stream));
        };
        let connector = TlsConnector::from(config.clone());
        let stream = connector.connect(server_name.clone(), stream).await?;
        Ok(Stream::Tls(Box::new(stream)))
    }
}

/// Connects to the first of a host's addresses that answers in time. A machine whose IPv6 leads nowhere gets no refusal, and
/// would wait at the first address until the deadline of every request.
pub(super) async fn connect_any(
    addresses: impl Iterator<Item = SocketAddr>,
) -> io::Result<TcpStream> {
    let mut addresses = addresses.peekable();
    while let Some(address) = addresses.next() {
        let connecting = TcpStream::connect(address);
        if addresses.peek().is_none() {
            return connecting.await;
        }
        if let Ok(Ok(stream)) = timeout(NEXT_ADDRESS_AFTER, connecting).await {
            return Ok(stream);
        }
    }
    Err(io::Error::other("the host has no address"))
}

#[derive(Debug)]
pub(super) enum Stream {
    Plain(TcpStream),
    Tls(Box<TlsStream<TcpStream>>),
}

impl AsyncRead for Stream {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::Plain(stream) => Pin::new(stream).poll_read(cx, buf),
            Self::Tls(stream) => Pin::new(stream).poll_read(cx, buf),
        }
    }
}

impl AsyncWrite for Stream {
    fn poll_write(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        match self.get_mut() {
            Self::Plain(stream) => Pin::new(stream).poll_write(cx, buf),
            Self::Tls(stream) => Pin::new(stream).poll_write(cx, buf),
        }
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::Plain(stream) => Pin::new(stream).poll_flush(cx),
            Self::Tls(stream) => Pin::new(stream).poll_flush(cx),
        }
    }

    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::Plain(stream) => Pin::new(stream).poll_shutdown(cx),
            Self::Tls(stream) => Pin::new(stream).poll_shutdown(cx),
        }
    }
}
