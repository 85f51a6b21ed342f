//! Incoming TLS connections. The client's certificate is verified before any payload is read.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use rustls::pki_types::CertificateDer;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio_rustls::TlsAcceptor;
use tonic::transport::server::Connected;

use super::files::Tls;
use super::names::{has_name, node_name};
use super::x509;

/// Nodes give up a connection after the same time.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(2);

/// The verified certificate of a TLS client. Which names it must contain is for the caller of these methods
/// to check.
#[derive(Clone, Debug)]
pub struct ClientCertificate {
    certificate: Arc<CertificateDer<'static>>,
}

impl ClientCertificate {
    pub(crate) fn new(certificate: CertificateDer<'static>) -> Self {
        Self {
            certificate: Arc::new(certificate),
        }
    }

    #[must_use]
    pub fn is_node(&self, cluster: u128, node: u64) -> bool {
        let mut ids = [node, crate::node_id::first(node)].into_iter();
        ids.any(|id| has_name(&self.certificate, &node_name(cluster, id)))
    }

    /// Whether it grants `role` in this cluster.
    #[must_use]
    pub fn has_role(&self, cluster: u128, role: &str) -> bool {
        self.has_name(&super::role_name(cluster, role))
    }

    /// The subject's common name, for display only: authorities do not guarantee that it is unique.
    #[must_use]
    pub fn common_name(&self) -> Option<String> {
        x509::common_name(&self.certificate)
    }

    /// Whether the certificate is valid for this DNS name.
    #[must_use]
    pub fn has_name(&self, name: &str) -> bool {
        has_name(&self.certificate, name)
    }
}

/// A connection whose client has shown a valid certificate.
pub struct TlsConnection {
    stream: tokio_rustls::server::TlsStream<TcpStream>,
    client: ClientCertificate,
}

impl TlsConnection {
    #[must_use]
    pub fn client_certificate(&self) -> &ClientCertificate {
        &self.client
    }
}

/// Performs the server's side of the handshake.
///
/// # Errors
/// The client shows no certificate, or one that our authorities did not sign, or takes longer than 2 s.
pub async fn accept(tls: &Tls, stream: TcpStream) -> io::Result<TlsConnection> {
    // Frames are small; waiting to fill a packet would only add latency.
    let _ = stream.set_nodelay(true);
    let acceptor = TlsAcceptor::from(tls.server());
    let handshake = tokio::time::timeout(HANDSHAKE_TIMEOUT, acceptor.accept(stream));
    let stream = handshake
        .await
        .map_err(|_| io::Error::new(io::ErrorKind::TimedOut, "no TLS handshake in time"))??;
    let (_, session) = stream.get_ref();
    let certificate = session.peer_certificates().and_then(<[_]>::first);
    let certificate = certificate.ok_or_else(|| io::Error::other("no certificate was shown"))?;
    let client = ClientCertificate::new(certificate.clone());
    Ok(TlsConnection { stream, client })
}

impl Connected for TlsConnection {
    type ConnectInfo = ClientCertificate;

    fn connect_info(&self) -> ClientCertificate {
        self.client.clone()
    }
}

impl AsyncRead for TlsConnection {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buf)
    }
}

impl AsyncWrite for TlsConnection {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, bufs)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }
}
