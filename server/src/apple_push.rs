//! Apple's service for notices to phones (APNs), as a client with the certificate that signs the tickets.
//!
//! All notices go over one HTTP/2 connection, which is opened when it is first needed, and again after a fault.

use std::time::Duration;

use after_sale::wallet::{PassPushes, PushAnswer};
use axum::http::{StatusCode, Uri};
use catalogue::text;
use futures::future::BoxFuture;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use service_client::{Client, Limits, Request, system_trust};

const LIMITS: Limits = Limits {
    deadline: Duration::from_secs(10),
    // The server limits the streams of the connection; this bound is only a safeguard.
    calls_max: 1_000,
    answer_bytes_max: 4_096,
};
/// Reasons why a phone will never be reached with its token. Phones may send any token.
const BAD_TOKENS: [&str; 3] = ["BadDeviceToken", "DeviceTokenNotForTopic", "MissingDeviceToken"];

pub struct ApplePush {
    client: Client,
    /// The pass type.
    topic: String,
}

impl ApplePush {
    /// `server`: `host:port`. `identity`: the certificate with its chain, and its key. `ca` (PEM): an authority that is
    /// trusted in addition to those of the system.
    ///
    /// # Errors
    /// Why there can be no connection.
    pub fn new(
        server: &str,
        topic: &str,
        chain: Vec<CertificateDer<'static>>,
        key: PrivateKeyDer<'static>,
        ca: Option<&[u8]>,
    ) -> Result<Self, String> {
        let mut config = (*system_trust(ca)?).clone();
        let own = CertifiedKey::from_der(chain, key, config.crypto_provider());
        let own = own.map_err(|error| error.to_string())?;
        config.client_auth_cert_resolver = std::sync::Arc::new(SingleCertAndKey::from(own));
        config.alpn_protocols = vec![b"h2".to_vec()];
        let url = format!("https://{server}").parse::<Uri>();
        let url = url.map_err(|error| error.to_string())?;
        Ok(Self {
            client: Client::new(&url, &std::sync::Arc::new(config), LIMITS)?,
            topic: topic.to_owned(),
        })
    }

    async fn send(&self, push_token: &[u8]) -> Result<PushAnswer, String> {
        let path = format!("/3/device/{}", text::hex(push_token));
        let headers = [
            ("apns-topic", self.topic.as_str()),
            ("apns-push-type", "background"),
            ("apns-priority", "5"),
        ];
        let request = Request::post(&path, b"{}").with_headers(&headers);
        let answer = self.client.call(&request).await;
        let answer = answer.map_err(|error| error.to_string())?;
        let reason = String::from_utf8_lossy(&answer.body);
        let is_bad_token = || BAD_TOKENS.iter().any(|bad| reason.contains(bad));
        match StatusCode::from_u16(answer.status).map_err(|error| error.to_string())? {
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
            self.send(push_token).await.unwrap_or_else(|reason| {
                tracing::warn!(reason, "phones are not told of changed tickets");
                // A server that is shutting down answers with errors until it closes the connection.
                self.client.disconnect();
                PushAnswer::Unreachable
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use axum::body::Body;
    use axum::http::{Request, Response};
    use hyper::server::conn::http2;
    use hyper::service::service_fn;
    use hyper_util::rt::{TokioExecutor, TokioIo};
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

    /// Answers over HTTP/2 only, and only to clients with `trusted` certificate. The first byte of a push token decides
    /// the answer.
    async fn serve(
        certificate: CertificateDer<'static>,
        key: PrivateKeyDer<'static>,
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
            .with_single_cert(vec![certificate], key)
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
        let (address, mut requests) = serve(apple.der().clone(), apple_key, pass.der().clone()).await;
        let connect = |(chain, key)| {
            let ca = apple.pem();
            ApplePush::new(&address, "pass.example", chain, key, Some(ca.as_bytes()))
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
            assert_eq!(request, format!("/3/device/0{token} Some(\"pass.example\")"));
        }
        let (stranger, key) = identity();
        let stranger = connect((vec![stranger.der().clone()], key)).expect("it can connect");
        assert_eq!(stranger.push(&[1]).await, PushAnswer::Unreachable);
    }
}
