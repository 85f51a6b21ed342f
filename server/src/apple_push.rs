//! Apple's service for notices to phones (APNs), as a client with the certificate that signs the tickets.
//!
//! All notices go over one HTTP/2 connection, which is opened when it is first needed, and again after a fault.

use std::time::Duration;

use axum::body::{Body, to_bytes};
use axum::http::{Request, StatusCode};
use catalogue::text;
use futures::future::BoxFuture;
use hyper::client::conn::http2::{SendRequest, handshake};
use hyper_util::rt::{TokioExecutor, TokioIo};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use services::wallet::PassPushes;
use services::wallet::PushAnswer;
use tokio::net::TcpStream;
use tokio::sync::Mutex;
use tokio_rustls::TlsConnector;

const DEADLINE: Duration = Duration::from_secs(10);
const ANSWER_BYTES_MAX: usize = 4_096;
/// Reasons why a phone will never be reached with its token. Phones may send any token.
const BAD_TOKENS: [&str; 3] = [
    "BadDeviceToken",
    "DeviceTokenNotForTopic",
    "MissingDeviceToken",
];

pub struct ApplePush {
    /// `host:port`.
    server: String,
    name: ServerName<'static>,
    tls: TlsConnector,
    /// The pass type.
    topic: String,
    connection: Mutex<Option<SendRequest<Body>>>,
}

impl ApplePush {
    /// `identity`: the certificate with its chain, and its key. `ca` (PEM): an authority that is trusted in addition to those of the
    /// system.
    ///
    /// # Errors
    /// Why there can be no connection.
    pub fn new(
        server: &str,
        topic: &str,
        (chain, key): (Vec<CertificateDer<'static>>, PrivateKeyDer<'static>),
        ca: Option<&[u8]>,
    ) -> Result<Self, String> {
        let mut config = (*http_client::system_trust(ca)?).clone();
        let own = CertifiedKey::from_der(chain, key, config.crypto_provider());
        let own = own.map_err(|error| error.to_string())?;
        config.client_auth_cert_resolver = std::sync::Arc::new(SingleCertAndKey::from(own));
        config.alpn_protocols = vec![b"h2".to_vec()];
        let host = server.rsplit_once(':').map_or(server, |(host, _)| host);
        let name = ServerName::try_from(host.to_owned()).map_err(|error| error.to_string())?;
        Ok(Self {
            server: server.to_owned(),
            name,
            tls: TlsConnector::from(std::sync::Arc::new(config)),
            topic: topic.to_owned(),
            connection: Mutex::default(),
        })
    }

    async fn connect(&self) -> Result<SendRequest<Body>, String> {
        let stream = TcpStream::connect(&self.server).await;
        let stream = stream.map_err(|error| error.to_string())?;
        let stream = self.tls.connect(self.name.clone(), stream).await;
        let stream = stream.map_err(|error| error.to_string())?;
        let opened = handshake(TokioExecutor::new(), TokioIo::new(stream)).await;
        let (sender, connection) = opened.map_err(|error| error.to_string())?;
        // It ends with the connection, or with the last sender.
        tokio::spawn(async move {
            if let Err(error) = connection.await {
                tracing::debug!(%error, "the connection for notices to phones was closed");
            }
        });
        Ok(sender)
    }

    /// The open connection, or a new one.
    async fn sender(&self) -> Result<SendRequest<Body>, String> {
        let mut connection = self.connection.lock().await;
        let open = connection.take().filter(|sender| !sender.is_closed());
        let sender = match open {
            Some(sender) => sender,
            None => self.connect().await?,
        };
        Ok(connection.insert(sender).clone())
    }

    async fn send(&self, push_token: &[u8]) -> Result<PushAnswer, String> {
        let address = format!("https://{}/3/device/{}", self.server, text::hex(push_token));
        let request = Request::post(address)
            .header("apns-topic", &self.topic)
            .header("apns-push-type", "background")
            .header("apns-priority", "5")
            .body(Body::from("{}"))
            .map_err(|error| error.to_string())?;
        let answer = self.sender().await?.send_request(request).await;
        let (parts, body) = answer.map_err(|error| error.to_string())?.into_parts();
        let body = to_bytes(Body::new(body), ANSWER_BYTES_MAX).await;
        let reason = body.map_err(|error| error.to_string())?;
        let reason = String::from_utf8_lossy(&reason);
        let is_bad_token = || BAD_TOKENS.iter().any(|bad| reason.contains(bad));
        match parts.status {
            StatusCode::OK => Ok(PushAnswer::Sent),
            StatusCode::GONE => Ok(PushAnswer::Gone),
            StatusCode::BAD_REQUEST if is_bad_token() => Ok(PushAnswer::Gone),
            // It has got too many notices.
            StatusCode::TOO_MANY_REQUESTS => Ok(PushAnswer::Later),
            status => Err(format!("status {status}: {reason}")),
        }
    }
}

impl PassPushes for ApplePush {
    fn push<'a>(&'a self, push_token: &'a [u8]) -> BoxFuture<'a, PushAnswer> {
        Box::pin(async move {
            let sent = tokio::time::timeout(DEADLINE, self.send(push_token)).await;
            let reason = match sent {
                Ok(Ok(answer)) => return answer,
                Ok(Err(reason)) => reason,
                Err(_) => "no answer in time".to_owned(),
            };
            tracing::warn!(reason, "phones are not told of changed tickets");
            // The connection may be dead without having been closed.
            self.connection.lock().await.take();
            PushAnswer::Unreachable
        })
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use axum::http::Response;
    use hyper::server::conn::http2;
    use hyper::service::service_fn;
    use rcgen::{CertificateParams, KeyPair};
    use rustls::server::WebPkiClientVerifier;
    use rustls::{RootCertStore, ServerConfig};
    use tokio::net::TcpListener;
    use tokio::sync::mpsc;
    use tokio_rustls::TlsAcceptor;

    use super::*;

    /// A certificate that is its own authority, and its key.
    fn identity() -> (rcgen::Certificate, PrivateKeyDer<'static>) {
        let key = KeyPair::generate().expect("a key");
        let params = CertificateParams::new(vec!["localhost".to_owned()]).expect("a name");
        let certificate = params.self_signed(&key).expect("a certificate");
        let key = PrivateKeyDer::try_from(key.serialize_der()).expect("a key");
        (certificate, key)
    }

    /// Answers over HTTP/2 only, and only to clients with `trusted` certificate. The first byte of a push token decides the answer.
    async fn serve(
        own: (CertificateDer<'static>, PrivateKeyDer<'static>),
        trusted: CertificateDer<'static>,
    ) -> (String, mpsc::UnboundedReceiver<String>) {
        #[allow(
            deprecated,
            reason = "ring has no post-quantum key exchange, but needs no further build tools"
        )]
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let mut roots = RootCertStore::empty();
        roots.add(trusted).expect("a certificate");
        let clients = WebPkiClientVerifier::builder_with_provider(roots.into(), provider.clone());
        let mut config = ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .expect("TLS works")
            .with_client_cert_verifier(clients.build().expect("it trusts somebody"))
            .with_single_cert(vec![own.0], own.1)
            .expect("they fit together");
        config.alpn_protocols = vec![b"h2".to_vec()];
        let tls = TlsAcceptor::from(Arc::new(config));
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let port = listener.local_addr().expect("it is bound").port();
        let (seen, requests) = mpsc::unbounded_channel();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let Ok(stream) = tls.accept(stream).await else {
                    continue;
                };
                let seen = seen.clone();
                let answer = service_fn(move |request: Request<hyper::body::Incoming>| {
                    let topic = request.headers().get("apns-topic").cloned();
                    let path = request.uri().path().to_owned();
                    let _ = seen.send(format!("{path} {topic:?}"));
                    let (status, reason) = match path.rsplit('/').next() {
                        Some("01") => (200, ""),
                        Some("02") => (410, r#"{"reason":"Unregistered"}"#),
                        Some("03") => (400, r#"{"reason":"DeviceTokenNotForTopic"}"#),
                        Some("04") => (429, r#"{"reason":"TooManyRequests"}"#),
                        _ => (503, r#"{"reason":"Shutdown"}"#),
                    };
                    let answer = Response::builder().status(status).body(Body::from(reason));
                    async { answer }
                });
                let connection = http2::Builder::new(TokioExecutor::new());
                tokio::spawn(connection.serve_connection(TokioIo::new(stream), answer));
            }
        });
        (format!("localhost:{port}"), requests)
    }

    #[tokio::test]
    async fn a_notice_is_sent_with_the_certificate_of_the_pass_type() {
        let ((apple, apple_key), (pass, pass_key)) = (identity(), identity());
        let own = (apple.der().clone(), apple_key);
        let (address, mut requests) = serve(own, pass.der().clone()).await;
        let connect = |identity| {
            let ca = apple.pem();
            ApplePush::new(&address, "pass.example", identity, Some(ca.as_bytes()))
        };
        let pushes = connect((vec![pass.der().clone()], pass_key)).expect("it can connect");
        for (token, answer) in [
            (1, PushAnswer::Sent),
            (2, PushAnswer::Gone),
            (3, PushAnswer::Gone),
            (4, PushAnswer::Later),
            (5, PushAnswer::Unreachable),
            (1, PushAnswer::Sent),
        ] {
            assert_eq!(pushes.push(&[token]).await, answer, "{token}");
            let request = requests.recv().await.expect("it has arrived");
            assert_eq!(
                request,
                format!("/3/device/0{token} Some(\"pass.example\")")
            );
        }
        let (stranger, key) = identity();
        let stranger = connect((vec![stranger.der().clone()], key)).expect("it can connect");
        assert_eq!(stranger.push(&[1]).await, PushAnswer::Unreachable);
    }
}
