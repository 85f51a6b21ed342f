//! Webhooks over HTTP. Each connection resolves its host once, and goes only to an address that the operator's settings
//! allow.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use after_sale::subscriptions::{WebhookAnswer, WebhookError, WebhookRequest, WebhookTransport};
use axum::http::Uri;
use base::config::destinations::{ATTEMPT_DEADLINE, Destinations};
use futures::future::BoxFuture;
use rustls::ClientConfig;
use service_client::{AddressFilter, Client, Error, Limits, Request, system_trust};
use tokio::time::Instant;

const LIMITS: Limits = Limits {
    deadline: ATTEMPT_DEADLINE,
    // Subscriptions with the same host must not wait for each other. Each has one call at a time.
    calls_max: catalogue::subscriptions::SUBSCRIPTIONS_MAX,
    answer_bytes_max: 16 << 10,
};
/// Hosts whose idle connections are kept. A further one replaces the least recently used.
const CLIENTS_MAX: usize = 256;

pub struct WebhookClient {
    destinations: Destinations,
    filter: AddressFilter,
    tls: Arc<ClientConfig>,
    /// By scheme, host and port, with the time of the last use.
    clients: Mutex<BTreeMap<String, (Arc<Client>, Instant)>>,
}

impl WebhookClient {
    /// # Errors
    /// TLS cannot be set up.
    pub fn new(destinations: Destinations) -> Result<Self, String> {
        let checked = destinations.clone();
        Ok(Self {
            destinations,
            filter: AddressFilter::new(move |address| checked.allows_address(address)),
            tls: system_trust(None)?,
            clients: Mutex::default(),
        })
    }

    fn client(&self, url: &Uri) -> Result<Arc<Client>, WebhookError> {
        let authority = url.authority().map_or("", |authority| authority.as_str());
        let origin = format!("{}://{authority}", url.scheme_str().unwrap_or_default());
        let mut clients = self.clients.lock().unwrap_or_else(PoisonError::into_inner);
        let client = match clients.remove(&origin) {
            Some((client, _)) => client,
            None => {
                let client = Client::new(url, &self.tls, LIMITS);
                let client = client.map_err(|_| WebhookError::ConnectionFailed)?;
                Arc::new(client.with_filter(self.filter.clone()))
            }
        };
        if clients.len() >= CLIENTS_MAX
            && let Some((oldest, _)) = clients.iter().min_by_key(|(_, (_, used))| *used)
        {
            let oldest = oldest.clone();
            clients.remove(&oldest);
        }
        clients.insert(origin, (client.clone(), Instant::now()));
        Ok(client)
    }

    async fn send(&self, request: &WebhookRequest) -> Result<WebhookAnswer, WebhookError> {
        // The settings may have changed since the URL was accepted.
        let url = self.destinations.check_url(&request.url);
        let url = url.map_err(|_| WebhookError::DestinationRefused)?;
        let query = url.query().map_or(String::new(), |query| format!("?{query}"));
        let (path, timestamp) = (format!("{}{query}", url.path()), request.timestamp.to_string());
        let headers = [
            ("webhook-id", request.id.as_str()),
            ("webhook-timestamp", timestamp.as_str()),
            ("webhook-signature", request.signature.as_str()),
        ];
        let post = Request::post(&path, &request.body).with_headers(&headers);
        match self.client(&url)?.call_for_status(&post).await {
            Ok(head) => Ok(WebhookAnswer {
                status: head.status,
                retry_after: head.retry_after,
            }),
            Err(Error::Deadline) => Err(WebhookError::Timeout),
            Err(Error::AddressRefused) => Err(WebhookError::DestinationRefused),
            Err(_) => Err(WebhookError::ConnectionFailed),
        }
    }
}

impl WebhookTransport for WebhookClient {
    fn post<'a>(&'a self, request: &'a WebhookRequest) -> BoxFuture<'a, Result<WebhookAnswer, WebhookError>> {
        Box::pin(self.send(request))
    }
}

/// Every receiver is a listener of the test on loopback.
#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    /// Answers each connection with `head`, and then repeats `body` for ever unless it is empty. Returns its port and
    /// its count of connections.
    async fn receiver(head: String, body: &'static [u8]) -> (u16, Arc<AtomicUsize>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let port = listener.local_addr().expect("an address").port();
        let connections = Arc::new(AtomicUsize::new(0));
        let counter = connections.clone();
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                counter.fetch_add(1, Ordering::SeqCst);
                let mut request = Vec::new();
                while !request.ends_with(b"{}") {
                    request.push(stream.read_u8().await.expect("a whole request"));
                }
                stream.write_all(head.as_bytes()).await.expect("the client reads");
                while !body.is_empty() && stream.write_all(body).await.is_ok() {}
            }
        });
        (port, connections)
    }

    async fn post(allowed: &[&str], url: String) -> Result<WebhookAnswer, WebhookError> {
        let destinations = Destinations {
            allowed: allowed.iter().map(|block| block.parse().expect("a block")).collect(),
            allows_http: true,
        };
        let request = WebhookRequest {
            url,
            id: "a".to_owned(),
            timestamp: 1,
            signature: "v1,b".to_owned(),
            body: b"{}".to_vec(),
        };
        WebhookClient::new(destinations).expect("TLS").post(&request).await
    }

    const LOOPBACK: &[&str] = &["127.0.0.1"];
    const BUSY: &str = "HTTP/1.1 503 Busy\r\nRetry-After: 7\r\nContent-Length: 0\r\n\r\n";

    #[tokio::test]
    async fn loopback_is_refused_by_address_and_by_name_unless_it_is_allowed() {
        let (port, connections) = receiver(BUSY.to_owned(), b"").await;
        let urls = ["127.0.0.1", "localhost"].map(|host| format!("http://{host}:{port}?a=b"));
        for url in urls.clone() {
            assert_eq!(post(&[], url).await, Err(WebhookError::DestinationRefused));
        }
        assert_eq!(connections.load(Ordering::SeqCst), 0);
        for url in urls {
            let answer = post(LOOPBACK, url).await.expect("an answer");
            assert_eq!((answer.status, answer.retry_after.as_deref()), (503, Some("7")));
        }
    }

    #[tokio::test]
    async fn a_redirect_is_not_followed() {
        let (other, connections) = receiver(BUSY.to_owned(), b"").await;
        let head = format!("HTTP/1.1 307 Moved\r\nLocation: http://127.0.0.1:{other}/\r\nContent-Length: 0\r\n\r\n");
        let (port, _) = receiver(head, b"").await;
        let answer = post(LOOPBACK, format!("http://127.0.0.1:{port}/")).await;
        assert_eq!(answer.map(|answer| answer.status), Ok(307));
        assert_eq!(connections.load(Ordering::SeqCst), 0);
    }

    #[tokio::test]
    async fn an_endless_answer_is_cut_off() {
        for (head, expected) in [
            ("HTTP/1.1 200 OK\r\n\r\n", Ok(200)),
            ("HTTP/1.1 200 OK\r\nEndless: ", Err(WebhookError::ConnectionFailed)),
        ] {
            let (port, _) = receiver(head.to_owned(), &[b'a'; 4_096]).await;
            let answer = post(LOOPBACK, format!("http://127.0.0.1:{port}/")).await;
            assert_eq!(answer.map(|answer| answer.status), expected);
        }
    }
}
