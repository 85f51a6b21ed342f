//! TCP, with mutual TLS where the node has certificates.

use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures::Stream;
use hyper_util::rt::TokioIo;
use rustls::pki_types::ServerName;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_rustls::TlsConnector;
use tonic::Request;
use tonic::transport::{Channel, Endpoint, Server, Uri};

use super::NotConnected;
use crate::config::NodeConfig;
use crate::platform::socket_owner::is_own_user;
use crate::platform::tls::{ClientCertificate, Tls, TlsConnection, accept, node_name};
use crate::tasks::Task;
use crate::transport::peer::peer_server::Peer;

/// TLS handshakes in progress at once. A further caller replaces the oldest one. A peer needs some milliseconds
/// for its handshake, so others cannot keep it out with connections that they leave idle.
const HANDSHAKES_MAX: usize = 256;
/// A peer with a wrong certificate tries several times a second.
const FAILURE_LOG_INTERVAL: Duration = Duration::from_secs(60);

/// Streams of one connection that were reset before they were served. Beyond it, the connection is closed.
const PENDING_RESETS_MAX: usize = 16_384;

/// Connects to a node. With TLS, the certificate must be that of `node`.
pub(crate) async fn connect(endpoint: Endpoint, config: &NodeConfig, node: u64) -> Result<Channel, NotConnected> {
    let Some(tls) = &config.tls else {
        let connected = endpoint.connect().await;
        return connected.map_err(|error| NotConnected::because(&error));
    };
    let name = node_name(config.cluster_id, node);
    let name = ServerName::try_from(name).map_err(|error| error.to_string())?;
    let connector = TlsConnector::from(tls.client());
    let dial = move |address: Uri| {
        let (connector, name) = (connector.clone(), name.clone());
        async move {
            let host = address.authority().map_or("", |authority| authority.as_str());
            let stream = TcpStream::connect(host).await?;
            stream.set_nodelay(true)?;
            let secured = connector.connect(name, stream).await?;
            Ok::<_, io::Error>(TokioIo::new(secured))
        }
    };
    let connected = endpoint.connect_with_connector(tower::service_fn(dial)).await;
    connected.map_err(|error| NotConnected::because(&error))
}

/// The certificate of the requesting node; `None` without TLS.
pub(crate) fn caller<T>(request: &Request<T>) -> Option<ClientCertificate> {
    request.extensions().get::<ClientCertificate>().cloned()
}

/// Serves peers until `stop` completes, and then until their links are closed.
pub(crate) async fn serve(
    service: impl Peer,
    config: &NodeConfig,
    stop: impl Future<Output = ()> + Send + 'static,
) -> Result<(), String> {
    let router = Server::builder()
        .tcp_nodelay(true)
        .http2_keepalive_interval(Some(Duration::from_secs(5)))
        .http2_keepalive_timeout(Some(Duration::from_secs(5)))
        // A front resets a stream whenever a buyer goes away.
        .http2_max_pending_accept_reset_streams(Some(PENDING_RESETS_MAX))
        .initial_stream_window_size(Some(4 << 20))
        .initial_connection_window_size(Some(8 << 20))
        .add_service(with_message_limit!(service));
    let served = match &config.tls {
        None if config.admits_only_own_user => {
            let listener = TcpListener::bind(config.listen).await;
            let incoming = of_own_user(listener.map_err(|error| error.to_string())?);
            router.serve_with_incoming_shutdown(incoming, stop).await
        }
        None => router.serve_with_shutdown(config.listen, stop).await,
        Some(tls) => {
            let listener = TcpListener::bind(config.listen).await;
            let listener = listener.map_err(|error| error.to_string())?;
            let incoming = secured(listener, tls.clone());
            router.serve_with_incoming_shutdown(incoming, stop).await
        }
    };
    served.map_err(|error| NotConnected::because(&error).text)
}

/// Connections of this process's user and of root. Others are closed.
fn of_own_user(listener: TcpListener) -> impl Stream<Item = io::Result<TcpStream>> + Send + 'static {
    let state = (listener, None::<Instant>);
    futures::stream::unfold(state, |(listener, mut logged_at)| async move {
        loop {
            let error = match accept_own_user(&listener).await {
                Ok(stream) => return Some((Ok(stream), (listener, logged_at))),
                Err(error) => error,
            };
            if logged_at.is_none_or(|at| at.elapsed() >= FAILURE_LOG_INTERVAL) {
                logged_at = Some(Instant::now());
                tracing::warn!(%error, "a connection to the listener for peers was not accepted");
            }
            if error.kind() != io::ErrorKind::PermissionDenied {
                // Most likely the process has no file descriptors left.
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
    })
}

async fn accept_own_user(listener: &TcpListener) -> io::Result<TcpStream> {
    let (stream, from) = listener.accept().await?;
    let to = stream.local_addr()?;
    if !tokio::task::spawn_blocking(move || is_own_user(from, to)).await?? {
        let reason = format!(
            "{from} is closed, or belongs to another user: without certificates, all nodes have to run as the same user"
        );
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, reason));
    }
    stream.set_nodelay(true)?;
    Ok(stream)
}

/// Connections with a completed TLS handshake.
fn secured(listener: TcpListener, tls: Arc<Tls>) -> impl Stream<Item = io::Result<TlsConnection>> + Send + 'static {
    let (sender, receiver) = mpsc::channel(HANDSHAKES_MAX);
    let accepting = Task::spawn(accept_all(listener, tls, sender));
    futures::stream::unfold((receiver, accepting), |(mut receiver, accepting)| async move {
        let secured = receiver.recv().await?;
        Some((Ok(secured), (receiver, accepting)))
    })
}

async fn accept_all(listener: TcpListener, tls: Arc<Tls>, sender: mpsc::Sender<TlsConnection>) {
    let mut handshakes = VecDeque::new();
    let mut is_flooded = false;
    let logged_at = Arc::new(Mutex::new(None::<Instant>));
    loop {
        let (stream, from) = match listener.accept().await {
            Ok(accepted) => accepted,
            Err(error) => {
                // Most likely the process has no file descriptors left, which only waiting can cure.
                tracing::warn!(%error, "accept failed");
                tokio::time::sleep(Duration::from_millis(50)).await;
                continue;
            }
        };
        handshakes.retain(|handshake: &Task| !handshake.has_ended());
        let replaces = handshakes.len() == HANDSHAKES_MAX;
        if replaces {
            handshakes.pop_front();
        }
        if replaces && !is_flooded {
            tracing::warn!(%from, "too many TLS handshakes at once: the oldest ones are aborted");
        }
        is_flooded = replaces;
        let (tls, sender, logged_at) = (tls.clone(), sender.clone(), logged_at.clone());
        handshakes.push_back(Task::spawn(async move {
            match accept(&tls, stream).await {
                // Fails when the node has stopped serving.
                Ok(secured) => drop(sender.send(secured).await),
                Err(error) => {
                    let mut logged_at = logged_at.lock().expect("nothing panics with this lock");
                    if logged_at.is_none_or(|at| at.elapsed() >= FAILURE_LOG_INTERVAL) {
                        *logged_at = Some(Instant::now());
                        tracing::warn!(%from, %error, "TLS handshake with a peer failed");
                    }
                }
            }
        }));
    }
}
