//! Storage of passes through Google Wallet's REST API, which keeps links short.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::BoxFuture;
use serde::Deserialize;
use wallets::google::{ServiceAccount, ShortLink};

/// For all requests of one pass together. The buyer is waiting.
pub const GOOGLE_DEADLINE: Duration = Duration::from_secs(4);

const REASON_CHARS_MAX: usize = 200;

pub enum GoogleRequest<'a> {
    /// A form for [`wallets::google::TOKEN_URL`].
    Token { form: String },
    /// JSON for a collection of the REST API, such as `eventTicketClass`.
    Insert {
        collection: &'static str,
        access_token: &'a str,
        json: String,
    },
}

/// Port to Google's servers.
pub trait GoogleTransport: Send + Sync + 'static {
    /// Returns the status and the body, or why there is no answer.
    fn post<'a>(&'a self, request: GoogleRequest<'a>) -> BoxFuture<'a, Result<(u16, Vec<u8>), String>>;
}

pub struct GoogleApi {
    transport: Arc<dyn GoogleTransport>,
    /// The access token, and when to replace it in seconds since the Unix epoch.
    token: Mutex<Option<(String, u64)>>,
}

#[derive(Deserialize)]
struct TokenAnswer {
    access_token: String,
    expires_in: u64,
}

impl GoogleApi {
    pub fn new(transport: Arc<dyn GoogleTransport>) -> Self {
        Self {
            transport,
            token: Mutex::default(),
        }
    }

    /// Stores the class and the object of a link. It can be repeated.
    pub async fn store(&self, account: &ServiceAccount, link: &ShortLink, now_s: u64) -> Result<(), String> {
        let insert = async {
            let token = self.access_token(account, now_s).await?;
            self.insert("eventTicketClass", &token, link.class.to_string()).await?;
            self.insert("eventTicketObject", &token, link.object.to_string()).await
        };
        let stored = tokio::time::timeout(GOOGLE_DEADLINE, insert).await;
        stored.map_err(|_| "no answer before the deadline".to_owned())?
    }

    async fn insert(&self, collection: &'static str, access_token: &str, json: String) -> Result<(), String> {
        let request = GoogleRequest::Insert {
            collection,
            access_token,
            json,
        };
        let (status, body) = self.transport.post(request).await?;
        if status == 401 {
            *self.token() = None;
        }
        match status {
            // Ids contain a hash of the content, so an existing resource is identical.
            200..300 | 409 => Ok(()),
            _ => Err(format!("{collection}: {}", refusal(status, &body))),
        }
    }

    async fn access_token(&self, account: &ServiceAccount, now_s: u64) -> Result<String, String> {
        let cached = self.token().clone();
        if let Some((token, _)) = cached.filter(|(_, until_s)| now_s < *until_s) {
            return Ok(token);
        }
        let form = account.token_request(now_s);
        let (status, body) = self.transport.post(GoogleRequest::Token { form }).await?;
        let answer: TokenAnswer =
            serde_json::from_slice(&body).map_err(|_| format!("no access token: {}", refusal(status, &body)))?;
        *self.token() = Some((answer.access_token.clone(), now_s + answer.expires_in / 2));
        Ok(answer.access_token)
    }

    fn token(&self) -> MutexGuard<'_, Option<(String, u64)>> {
        self.token.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The status with the reason of the REST API or of the token endpoint (RFC 6749, section 5.2), for the log.
#[doc(hidden)]
pub fn refusal(status: u16, body: &[u8]) -> String {
    let answer: serde_json::Value = serde_json::from_slice(body).unwrap_or_default();
    let reason = answer["error"]["message"]
        .as_str()
        .or(answer["error_description"].as_str());
    let reason = reason.unwrap_or("no reason was given").chars();
    format!(
        "status {status}: {:?}",
        String::from_iter(reason.take(REASON_CHARS_MAX))
    )
}
