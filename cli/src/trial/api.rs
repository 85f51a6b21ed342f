//! Calls the public API of the trial's node, within this process.

use std::sync::Arc;
use std::time::Duration;

use api_types::accounts::StartedSession;
use api_types::client::{Call, Refusal};
use api_types::problem::Problem;
use axum::Router;
use axum::body::{Body, to_bytes};
use base::Context;
use base::identity::Role;
use http::{HeaderValue, Method};
use locale::Language;
use ops::entropy::random_hex;
use people::StaffRole;
use sale::accounts::provider_session::start_provider_session;
use server::Server;
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep};
use tower::ServiceExt;

/// How long the trial waits for something that takes the node a moment.
const PATIENCE: Duration = Duration::from_secs(60);
const PAUSE: Duration = Duration::from_millis(10);

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{request} was refused with {}: {}", refusal.error, refusal.text("detail").unwrap_or("no details"))]
    Refused { request: String, refusal: Box<Refusal> },
    #[error("{0}")]
    Unexpected(String),
}

impl From<Problem> for Error {
    fn from(problem: Problem) -> Self {
        Self::Unexpected(format!("{}: {}", problem.code().error, problem.detail()))
    }
}

impl From<serde_json::Error> for Error {
    fn from(error: serde_json::Error) -> Self {
        Self::Unexpected(format!("a request is not valid: {error}"))
    }
}

/// Limits a loop that waits for the node. It counts the machine's time, not the trial's.
pub struct Patience {
    until: Instant,
    awaited: &'static str,
}

impl Patience {
    pub fn new(awaited: &'static str) -> Self {
        let until = Instant::now() + PATIENCE;
        Self { until, awaited }
    }

    fn is_over(&self) -> bool {
        Instant::now() > self.until
    }

    pub async fn pause(&self) -> Result<(), Error> {
        if self.is_over() {
            let text = format!("waited in vain for {}", self.awaited);
            return Err(Error::Unexpected(text));
        }
        sleep(PAUSE).await;
        Ok(())
    }
}

#[derive(Clone)]
pub struct Api {
    router: Router,
    context: Context,
    /// Renews the session in which the trial itself acts as the organizer.
    pub renewal_token: Arc<Mutex<Option<String>>>,
}

impl Api {
    pub fn new(server: &Server) -> Self {
        Self {
            router: server.router(),
            context: server.context().clone(),
            renewal_token: Arc::default(),
        }
    }

    /// Waits until the node is ready for buyers.
    pub async fn ready(&self) -> Result<(), Error> {
        let patience = Patience::new("the node to become ready");
        while self.context.backend.ready().is_err() {
            patience.pause().await?;
        }
        Ok(())
    }

    /// Sends a call, and repeats it with the same idempotency key while its refusal is temporary.
    pub async fn send<T, Q>(&self, call: Call<T, Q>) -> Result<T, Error> {
        let mut request = call.request();
        if call.method() != Method::GET {
            let key = HeaderValue::try_from(random_hex(16)).expect("digits and letters");
            let headers = request.headers_mut();
            headers.entry("idempotency-key").or_insert(key);
        }
        let patience = Patience::new("an answer");
        loop {
            let sent = self.router.clone().oneshot(request.clone().map(Body::from));
            let Ok(response) = sent.await;
            let status = response.status();
            let body = to_bytes(response.into_body(), usize::MAX).await;
            let body = body.map_err(Refusal::unreadable);
            let refusal = match body.and_then(|body| call.answer(status, &body)) {
                Ok(answer) => return Ok(answer),
                Err(refusal) => Box::new(refusal),
            };
            if !refusal.is_temporary() || patience.is_over() {
                let request = format!("{} {}", call.method(), request.uri().path());
                return Err(Error::Refused { request, refusal });
            }
            sleep(10 * PAUSE).await;
        }
    }

    /// Starts a buyer's session, without an email.
    pub async fn sign_in(&self, email: &str, name: &str) -> Result<StartedSession, Error> {
        self.sign_in_as(email, name, None).await
    }

    /// Starts a session as if an identity provider had verified the address.
    pub async fn sign_in_as(&self, email: &str, name: &str, role: Option<StaffRole>) -> Result<StartedSession, Error> {
        let identity = oidc::Identity {
            verified_email: Some(email.to_owned()),
            name: Some(name.to_owned()),
            // As a provider's grant, the role also holds after a visitor has added a passkey to the account.
            roles: role
                .map(|role| Role::of_staff(role).name().to_owned())
                .into_iter()
                .collect(),
            expires_at_s: u64::MAX,
        };
        Ok(start_provider_session(&self.context, &identity, role, Language::default()).await?)
    }
}
