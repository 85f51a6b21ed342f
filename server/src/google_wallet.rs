//! HTTP client for Google Wallet's REST API and its token endpoint.

use axum::http::Uri;
use base::config::google_api::{GOOGLE_DEADLINE, GoogleRequest, GoogleTransport};
use futures::future::BoxFuture;
use service_client::{Client, FORM, Limits, Request, system_trust};
use wallets::google::TOKEN_URL;

const API_URL: &str = "https://walletobjects.googleapis.com";

const LIMITS: Limits = Limits {
    deadline: GOOGLE_DEADLINE,
    calls_max: 16,
    answer_bytes_max: 256 << 10,
};

pub struct GoogleClient {
    tokens: Client,
    api: Client,
}

impl GoogleClient {
    /// # Errors
    /// TLS cannot be set up.
    pub fn new() -> Result<Self, String> {
        let tls = system_trust(None)?;
        let client = |url| Client::new(&Uri::from_static(url), &tls, LIMITS);
        Ok(Self {
            tokens: client(TOKEN_URL)?,
            api: client(API_URL)?,
        })
    }

    async fn send(&self, request: GoogleRequest<'_>) -> Result<(u16, Vec<u8>), String> {
        let answer = match request {
            GoogleRequest::Token { form } => {
                let post = Request::post("/token", form.as_bytes());
                self.tokens.call(&post.with_headers(&[FORM])).await
            }
            GoogleRequest::Insert {
                collection,
                access_token,
                json,
            } => {
                let path = format!("/walletobjects/v1/{collection}");
                let bearer = format!("Bearer {access_token}");
                let headers = [("Authorization", bearer.as_str())];
                let post = Request::post(&path, json.as_bytes());
                self.api.call(&post.with_headers(&headers)).await
            }
        };
        let answer = answer.map_err(|error| error.to_string())?;
        Ok((answer.status, answer.body))
    }
}

impl GoogleTransport for GoogleClient {
    fn post<'a>(&'a self, request: GoogleRequest<'a>) -> BoxFuture<'a, Result<(u16, Vec<u8>), String>> {
        Box::pin(self.send(request))
    }
}
