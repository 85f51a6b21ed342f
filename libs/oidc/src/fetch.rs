//! Requests to a provider: its configuration (OpenID Connect Discovery 1.0 §4), its keys and its token endpoint.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, PoisonError};
use std::time::Duration;

use http::Uri;
use rustls::ClientConfig;
use serde::Deserialize;
use service_client::{Client, FORM, Header, Limits, Request, system_trust};
use tokio::sync::Mutex;
use tokio::time::Instant;

use crate::{Provider, SignInError, jwks};

const LIMITS: Limits = Limits::with_deadline(Duration::from_secs(10));
pub(crate) const ACCEPT_JSON: Header<'static> = ("Accept", "application/json");
/// An unknown key makes the keys be fetched again, but not more often than this: tokens with invented key ids are free.
const FETCH_PAUSE: Duration = Duration::from_secs(30);
/// The provider's configuration is fetched again after this time.
const CONFIGURATION_AGE_MAX: Duration = Duration::from_secs(3_600);

#[derive(Clone, Deserialize)]
pub(crate) struct Configuration {
    issuer: String,
    pub(crate) scopes_supported: Option<Vec<String>>,
    pub(crate) authorization_endpoint: String,
    pub(crate) token_endpoint: String,
    pub(crate) userinfo_endpoint: Option<String>,
    jwks_uri: String,
    pub(crate) token_endpoint_auth_methods_supported: Option<Vec<String>>,
}

pub(crate) struct Network {
    tls: Arc<ClientConfig>,
    /// The provider has refused the client's secret in a header and accepted it in a form.
    pub(crate) wants_secret_in_form: AtomicBool,
    state: Mutex<Fetched>,
}

#[derive(Default)]
struct Fetched {
    configuration: Option<(Instant, Configuration)>,
    keys_at: Option<Instant>,
}

impl Network {
    pub(crate) fn new(ca: Option<&[u8]>) -> Result<Self, String> {
        Ok(Self {
            tls: system_trust(ca)?,
            wants_secret_in_form: AtomicBool::new(false),
            state: Mutex::default(),
        })
    }

    /// Sends a form or requests a document. Returns status and body.
    pub(crate) async fn exchange(
        &self,
        url: &str,
        form: Option<&str>,
        headers: &[Header<'_>],
    ) -> Result<(u16, Vec<u8>), SignInError> {
        let failed = |why: String| SignInError::Unavailable(format!("{url}: {why}"));
        let uri: Uri = url.parse().map_err(|_| failed("this is not a URL".to_owned()))?;
        let client = Client::new(&uri, &self.tls, LIMITS).map_err(failed)?;
        let path = uri.path_and_query().map_or("/", |path| path.as_str());
        let mut headers = headers.to_vec();
        let request = match form {
            None => Request::get(path),
            Some(form) => {
                headers.push(FORM);
                Request::post(path, form.as_bytes())
            }
        };
        let answer = client.call(&request.with_headers(&headers)).await;
        let answer = answer.map_err(|error| failed(error.to_string()))?;
        Ok((answer.status, answer.body))
    }

    async fn document(&self, url: &str) -> Result<Vec<u8>, SignInError> {
        match self.exchange(url, None, &[ACCEPT_JSON]).await? {
            (200, body) => Ok(body),
            (status, _) => Err(SignInError::Unavailable(format!("{url}: status {status}"))),
        }
    }
}

impl Provider {
    pub(crate) async fn configuration(&self) -> Result<Configuration, SignInError> {
        let mut state = self.network.state.lock().await;
        self.configuration_of(&mut state).await
    }

    async fn configuration_of(&self, state: &mut Fetched) -> Result<Configuration, SignInError> {
        if let Some((at, known)) = &state.configuration
            && at.elapsed() < CONFIGURATION_AGE_MAX
        {
            return Ok(known.clone());
        }
        let url = self.issuer.configuration_url();
        let document = self.network.document(&url).await?;
        let wrong = |why: String| SignInError::Unavailable(format!("{url}: {why}"));
        let configuration: Configuration =
            serde_json::from_slice(&document).map_err(|error| wrong(error.to_string()))?;
        if !self.issuer.is_stated_by_configuration(&configuration.issuer) {
            let (stated, issuer) = (&configuration.issuer, &self.settings.issuer);
            return Err(wrong(format!("the issuer is {stated}, and {issuer} is configured")));
        }
        state.configuration = Some((Instant::now(), configuration.clone()));
        Ok(configuration)
    }

    /// Whether [`Self::refresh_keys`] would fetch the keys now.
    pub fn can_refresh_keys(&self) -> bool {
        let state = self.network.state.try_lock();
        state.is_ok_and(|state| state.keys_at.is_none_or(|at| at.elapsed() >= FETCH_PAUSE))
    }

    /// Fetches the provider's keys, unless that was done a moment ago. To be called when a token names an unknown key.
    pub async fn refresh_keys(&self) -> Result<(), SignInError> {
        self.fetch_keys(FETCH_PAUSE).await
    }

    /// Fetches the keys now and after each `interval`, so that a withdrawn key loses its trust. A failure keeps the
    /// known keys. It never returns.
    pub async fn refresh_keys_every(self: Arc<Self>, interval: Duration) {
        loop {
            if let Err(error) = self.fetch_keys(FETCH_PAUSE.min(interval)).await {
                tracing::warn!(provider = self.id(), %error, "the keys could not be fetched");
            }
            tokio::time::sleep(interval).await;
        }
    }

    async fn fetch_keys(&self, pause: Duration) -> Result<(), SignInError> {
        let mut state = self.network.state.lock().await;
        if state.keys_at.is_some_and(|at| at.elapsed() < pause) {
            return Ok(());
        }
        let configuration = self.configuration_of(&mut state).await?;
        let document = self.network.document(&configuration.jwks_uri).await?;
        let keys = jwks::parse(&document)
            .map_err(|why| SignInError::Unavailable(format!("{}: {why}", configuration.jwks_uri)))?;
        tracing::info!(provider = self.id(), keys = keys.len(), "fetched the provider's keys");
        state.keys_at = Some(Instant::now());
        *self.keys.write().unwrap_or_else(PoisonError::into_inner) = keys;
        Ok(())
    }
}
