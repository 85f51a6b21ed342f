//! Fetches the values of drand's network `quicknet` from its public servers.
//!
//! The servers need not be trusted: a value counts only with a valid signature.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::http::Uri;
use futures::future::{BoxFuture, join_all, select_ok};
use ledger::queue::beacon::{Beacon, QUICKNET_CHAIN};
use rustls::ClientConfig;
use serde::Deserialize;
use service_client::{Client, Limits, Request, system_trust};
use tokio::time::Instant;

use crate::config::ConfigError;
use crate::providers::BeaconSource;

const LIMITS: Limits = Limits::with_deadline(Duration::from_secs(4));
/// The organizations need a moment to compute a value, and the servers to fetch it.
const USUAL_DELAY: Duration = Duration::from_secs(10);

pub struct BeaconClient {
    servers: Vec<Uri>,
    tls: Arc<ClientConfig>,
    /// The round that was missing last, and since when.
    awaited: Mutex<Option<(u64, Instant)>>,
}

#[derive(Deserialize)]
struct Value {
    round: u64,
    /// Hexadecimal.
    signature: String,
}

impl BeaconClient {
    /// `servers` are URLs without a path.
    ///
    /// # Errors
    /// TLS cannot be set up, or a server's address is not a URL.
    pub fn new(servers: &[String]) -> Result<Self, ConfigError> {
        let error = |reason| ConfigError::Field {
            field: "beacon_urls",
            reason,
        };
        let parse = |server: &String| server.parse().map_err(|_| error(format!("{server} is not a URL")));
        Ok(Self {
            servers: servers.iter().map(parse).collect::<Result<_, _>>()?,
            tls: system_trust(None).map_err(error)?,
            awaited: Mutex::default(),
        })
    }

    /// Whether a server has a valid value. It ends with the first one.
    pub(crate) async fn answers(&self) -> bool {
        let calls = self.servers.iter().map(|it| Box::pin(self.fetch(it, None)));
        !self.servers.is_empty() && select_ok(calls).await.is_ok()
    }

    /// Whether it is normal that no server has this value yet.
    fn is_awaited(&self, round: u64) -> bool {
        let mut awaited = self.awaited.lock().unwrap_or_else(PoisonError::into_inner);
        let (_, since) = awaited
            .take_if(|(known, _)| *known == round)
            .unwrap_or((round, Instant::now()));
        *awaited = Some((round, since));
        since.elapsed() < USUAL_DELAY
    }

    /// The round and the valid signature of a value; of the newest one without `round`.
    async fn fetch(&self, server: &Uri, round: Option<u64>) -> Result<(u64, Vec<u8>), String> {
        let client = Client::new(server, &self.tls, LIMITS)?;
        let name = round.map_or("latest".to_owned(), |round| round.to_string());
        let path = format!("/{QUICKNET_CHAIN}/public/{name}");
        let reply = client.call(&Request::get(&path)).await;
        let reply = reply.map_err(|error| error.to_string())?;
        if reply.status != 200 {
            return Err(format!("status {}", reply.status));
        }
        let value: Value = serde_json::from_slice(&reply.body).map_err(|error| error.to_string())?;
        let round = round.unwrap_or(value.round);
        catalogue::text::parse_hex(&value.signature)
            .filter(|signature| Beacon::Quicknet.is_valid(round, signature))
            .map(|signature| (round, signature))
            .ok_or_else(|| "the signature is not valid".to_owned())
    }
}

impl BeaconSource for BeaconClient {
    /// Asks one server after the other. Each failure is logged.
    fn value(&self, round: u64) -> BoxFuture<'_, Option<Vec<u8>>> {
        Box::pin(async move {
            for server in &self.servers {
                match self.fetch(server, Some(round)).await {
                    Ok((_, signature)) => return Some(signature),
                    Err(why) if self.is_awaited(round) => {
                        tracing::debug!(%server, round, why, "the value for a draw is not there yet");
                    }
                    Err(why) => {
                        tracing::warn!(%server, round, why, "the value for a draw could not be fetched");
                    }
                }
            }
            None
        })
    }

    /// Asks all servers, because one can be behind but none can be ahead.
    fn time_ms(&self) -> BoxFuture<'_, Option<u64>> {
        Box::pin(async move {
            let answers = join_all(self.servers.iter().map(|it| self.fetch(it, None))).await;
            let rounds = answers.into_iter().filter_map(|answer| {
                let logged = answer.inspect_err(|why| tracing::info!(why, "a beacon tells no time"));
                logged.ok().map(|(round, _)| round)
            });
            Some(Beacon::Quicknet.published_at(rounds.max()?).0)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::answering_server::serve;

    const ROUND_123: &str =
        "b75c69d0b72a5d906e854e808ba7e2accb1542ac355ae486d591aa9d43765482e26cd02df835d3546d23c4b13e0dfc92";

    /// A server that answers every request with this signature.
    async fn server(signature: &'static str) -> String {
        serve(move |request| {
            let line = |name| format!("GET /{QUICKNET_CHAIN}/public/{name} HTTP/1.1");
            assert!(request.starts_with(&line("123")) || request.starts_with(&line("latest")));
            format!("{{\"round\":123,\"signature\":\"{signature}\"}}")
        })
        .await
    }

    #[tokio::test]
    async fn a_forged_value_is_skipped_and_the_next_server_asked() {
        let forged =
            server("aa5c69d0b72a5d906e854e808ba7e2accb1542ac355ae486d591aa9d43765482e26cd02df835d3546d23c4b13e0dfc92")
                .await;
        let genuine = server(ROUND_123).await;
        let client = BeaconClient::new(&[forged.clone(), genuine]).expect("two URLs");
        let value = client.value(123).await.expect("the second server has it");
        assert_eq!(catalogue::text::hex(&value), ROUND_123);
        assert_eq!(client.time_ms().await, Some(1_692_803_733_000));
        assert!(client.answers().await);
        let client = BeaconClient::new(&[forged]).expect("a URL");
        assert_eq!(client.time_ms().await, None);
        assert!(!client.answers().await);
        assert_eq!(client.value(123).await, None);
    }
}
