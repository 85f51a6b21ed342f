//! Requests of the relay to the cluster. The last answers are kept on disk, so that a relay starts without internet.

use std::path::{Path, PathBuf};
use std::time::Duration;

use api_types::client::{Call, calls};
use api_types::gate::{DeviceRequest, FoundTickets, ScanKind, ScanRequest, ScansRequest, SearchQuery};
use catalogue::text;
use ring::rand::{SecureRandom, SystemRandom};
use serde_json::{Value, json};
use service_client::{Client, Limits, Request, system_trust};

use super::Error;
use super::clock::{Clock, machine_time};
use super::journal::Line;

const LIMITS: Limits = Limits {
    deadline: Duration::from_secs(60),
    calls_max: 4,
    // The list of a stadium has some megabytes.
    answer_bytes_max: 64 << 20,
};
/// Phones wait five seconds for a search.
const SEARCH_DEADLINE: Duration = Duration::from_secs(4);

const EVENT_FILE: &str = "event.json";
/// What the cluster's clock shows beyond this machine's, in ms.
const CLOCK_FILE: &str = "clock.json";

pub struct Upstream {
    directory: PathBuf,
    shop: String,
    client: Client,
    /// Value of the header `Authorization`; `None` until the relay has a key.
    authorization: Option<String>,
}

/// Random bytes in hexadecimal digits.
pub fn random_hex<const BYTES: usize>() -> String {
    let mut bytes = [0; BYTES];
    let filled = SystemRandom::new().fill(&mut bytes);
    filled.expect("the system has random numbers");
    text::hex(&bytes)
}

/// Why an exchange did not succeed.
#[derive(Debug)]
pub enum Failure {
    Unreachable(String),
    /// Status and detail.
    Refused(u16, String),
}

impl Upstream {
    /// Connects with the key of an earlier start, or gets one for `setup_code`.
    pub async fn open(directory: &Path, shop: &str, setup_code: Option<String>) -> Result<Self, Error> {
        let refused = |why: String| Error::Refused {
            shop: shop.to_owned(),
            why,
        };
        let uri: http::Uri = shop.parse().map_err(|_| refused("not an address".to_owned()))?;
        let trust = system_trust(None).map_err(refused)?;
        let mut upstream = Self {
            directory: directory.to_owned(),
            shop: shop.to_owned(),
            client: Client::new(&uri, &trust, LIMITS).map_err(refused)?,
            authorization: None,
        };
        let known = upstream.stored("key.json")?;
        let key = match (setup_code, known) {
            (None, Some(key)) => key,
            (None, None) => return Err(Error::SetupCodeNeeded),
            (Some(code), known) => upstream.pair(&code, known).await?,
        };
        upstream.authorization = key["token"].as_str().map(|token| format!("Bearer {token}"));
        Ok(upstream)
    }

    async fn pair(&self, code: &str, known: Option<Value>) -> Result<Value, Error> {
        if let Some(key) = known.filter(|known| known["setup_code"] == code) {
            return Ok(key);
        }
        let sent = self.stored("setup.json")?;
        let request = match sent.filter(|sent| sent["setup_code"] == code) {
            Some(sent) => sent,
            None => {
                let request = json!({"setup_code": code, "device": random_hex::<32>()});
                // The answer may be lost. The code works once, so the next start has to repeat this request.
                self.store("setup.json", &request)?;
                request
            }
        };
        let pair = calls::gate_device_create(&DeviceRequest {
            setup_code: code.to_owned(),
            device: request["device"].as_str().unwrap_or_default().to_owned(),
        });
        let answer = self.call(&pair).await;
        let mut key = answer.map_err(|failure| self.error(failure))?;
        key["setup_code"] = code.into();
        self.store("key.json", &key)?;
        Ok(key)
    }

    /// The event and the cluster's time.
    pub async fn event(&self) -> Result<(Value, Clock), Failure> {
        let asked_at = machine_time();
        let event = self.call(&calls::gate_event()).await?;
        let shop = event["now"].as_str().and_then(text::parse_time);
        let clock = shop.map(|shop| Clock::compare(shop, asked_at, machine_time()));
        Ok((event, clock.unwrap_or_default()))
    }

    /// Keeps an event for the next start.
    pub fn store_event(&self, event: &Value, clock: Clock) -> Result<(), Error> {
        self.store(CLOCK_FILE, &json!(clock.offset_ms))?;
        self.store(EVENT_FILE, event)
    }

    /// The event and the cluster's time, or those that were loaded last.
    pub async fn load_event(&self) -> Result<(Value, Clock), Error> {
        match self.event().await {
            Ok((event, clock)) => {
                self.store_event(&event, clock)?;
                Ok((event, clock))
            }
            Err(failure) => {
                let event = self.stored(EVENT_FILE)?;
                let event = event.ok_or_else(|| self.error(failure))?;
                let offset_ms = self.stored(CLOCK_FILE)?.and_then(|offset| offset.as_i64());
                let offset_ms = offset_ms.unwrap_or(0);
                Ok((event, Clock { offset_ms }))
            }
        }
    }

    /// A document of the cluster, or the one that was loaded last.
    pub async fn load<T, Q>(&self, call: &Call<T, Q>, file: &str) -> Result<Value, Error> {
        match self.call(call).await {
            Ok(document) => {
                self.store(file, &document)?;
                Ok(document)
            }
            Err(failure) => match self.stored(file)? {
                Some(document) => Ok(document),
                None => Err(self.error(failure)),
            },
        }
    }

    /// Delivers scans of one door. They have happened, so the cluster records them in any case.
    pub async fn deliver(&self, lines: &[Line]) -> Result<(), Failure> {
        let Some(first) = lines.first() else {
            return Ok(());
        };
        let scans = lines.iter().map(|Line { scan, .. }| ScanRequest {
            scan_id: scan.scan_id.clone(),
            kind: match scan.kind.as_str() {
                "exit" => ScanKind::Exit,
                "undo" => ScanKind::Undo,
                _ => ScanKind::Entry,
            },
            code: scan.code.clone(),
            at: scan.at.clone(),
            offline: true,
            undoes: scan.undoes.clone(),
        });
        let call = calls::gate_scans(&ScansRequest {
            event_id: None,
            door: Some(first.door.clone()),
            scans: scans.collect(),
        });
        self.call(&call).await.map(drop)
    }

    /// Searches the event's valid tickets. The result is not stored.
    pub async fn search(&self, text: String) -> Result<FoundTickets, Failure> {
        let call = calls::gate_search().query(&SearchQuery {
            text,
            event_id: None,
            door: None,
        });
        let answer = tokio::time::timeout(SEARCH_DEADLINE, self.call(&call)).await;
        let answer = answer.map_err(|error| Failure::Unreachable(error.to_string()))??;
        serde_json::from_value(answer).map_err(|error| Failure::Unreachable(error.to_string()))
    }

    /// Returns the answer as a JSON document: the relay stores it and passes it to phones, including members that it
    /// does not know.
    pub async fn call<T, Q>(&self, call: &Call<T, Q>) -> Result<Value, Failure> {
        let header = self.authorization.as_deref().map(|it| ("Authorization", it));
        let request = Request {
            method: call.method().as_str(),
            path: call.target(),
            headers: header.as_slice(),
            body: call.body(),
        };
        let answer = self.client.call_repeatable(&request).await;
        let answer = answer.map_err(|error| Failure::Unreachable(error.to_string()))?;
        let document: Value = serde_json::from_slice(&answer.body).unwrap_or_default();
        match answer.status {
            200..300 => Ok(document),
            500.. | 429 => Err(Failure::Unreachable(format!("status {}", answer.status))),
            status => {
                let detail = document["detail"].as_str().unwrap_or("no reason was given");
                Err(Failure::Refused(status, detail.to_owned()))
            }
        }
    }

    fn error(&self, failure: Failure) -> Error {
        let shop = self.shop.clone();
        match failure {
            Failure::Unreachable(why) => Error::Unreachable { shop, why },
            Failure::Refused(_, why) => Error::Refused { shop, why },
        }
    }

    /// `None` if the file does not exist.
    pub fn stored(&self, file: &str) -> Result<Option<Value>, Error> {
        let path = self.directory.join(file);
        let bytes = match std::fs::read(&path) {
            Ok(bytes) => bytes,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
            Err(source) => return Err(Error::File { path, source }),
        };
        let document = serde_json::from_slice(&bytes);
        document.map(Some).map_err(|error| Error::Damaged {
            path,
            what: error.to_string(),
        })
    }

    /// Replaces a file as a whole.
    pub fn store(&self, file: &str, document: &Value) -> Result<(), Error> {
        let path = self.directory.join(file);
        let written = server::durable_file::replace(&path, document.to_string().as_bytes());
        written.map_err(|source| Error::File { path, source })
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};

    use axum::extract::State;
    use axum::response::{IntoResponse, Response};
    use axum::routing::post;
    use axum::{Json, Router};
    use http::StatusCode;
    use tokio::net::TcpListener;

    use super::*;

    /// A shop whose first answer is lost. Its setup codes work for one device, which it names in the key.
    async fn pair(State(has_lost): State<Arc<AtomicBool>>, Json(request): Json<Value>) -> Response {
        if has_lost.swap(true, Ordering::SeqCst) {
            (StatusCode::CREATED, Json(json!({"token": request["device"]}))).into_response()
        } else {
            StatusCode::BAD_GATEWAY.into_response()
        }
    }

    /// The relay chose another number at the second start, and the shop said that another phone had used the code.
    #[tokio::test]
    async fn a_setup_code_whose_answer_was_lost_can_be_used_again() {
        let directory = tempfile::tempdir().expect("a folder");
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let shop = format!("http://{}", listener.local_addr().expect("an address"));
        let routes = Router::new().route("/api/v1/gate/devices", post(pair));
        let routes = routes.with_state(Arc::default());
        tokio::spawn(async { axum::serve(listener, routes).await });

        let open = || Upstream::open(directory.path(), &shop, Some("code".to_owned()));
        assert!(matches!(open().await, Err(Error::Unreachable { .. })));
        let sent = std::fs::read(directory.path().join("setup.json")).expect("what was sent");
        let sent: Value = serde_json::from_slice(&sent).expect("JSON");
        let device = sent["device"].as_str().expect("a number");
        let upstream = open().await.expect("a key");
        assert_eq!(upstream.authorization, Some(format!("Bearer {device}")));
    }
}
