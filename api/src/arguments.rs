//! Extraction of the arguments that a row of the route table passes to its function.

use api_types::problem::Problem;
use axum::body::Body;
use axum::extract::{FromRequestParts, RawPathParams};
use base::auth::{AuditContext, RequestId};
use base::clients::Client;
use base::idempotency::RequestKey;
use base::input::parse;
use bytes::Bytes;
use http::request::Parts;
use serde::de::DeserializeOwned;

use crate::{AppState, State, auth, extract};

/// A request without its body.
pub(crate) struct Arguments {
    /// The state of the request's event and tenant.
    pub(crate) state: AppState,
    pub(crate) parts: Parts,
    /// `None` if the path is malformed.
    path: Option<RawPathParams>,
}

/// The name of a parameter in a route's path.
pub(crate) struct PathParameter(pub(crate) &'static str);

impl Arguments {
    pub(crate) async fn new(mut parts: Parts, live: &AppState) -> Self {
        let path = RawPathParams::from_request_parts(&mut parts, live).await;
        let State(state) = State::of(&parts, live);
        let path = path.ok();
        Self { state, parts, path }
    }

    pub(crate) fn audit(&self) -> Result<AuditContext, Problem> {
        let request = self.parts.extensions.get::<RequestId>();
        Ok(AuditContext {
            caller: auth::caller(&self.parts)?,
            request: request.map_or(String::new(), |id| id.0.clone()),
        })
    }

    pub(crate) fn client(&self) -> Client {
        let (extensions, headers) = (&self.parts.extensions, &self.parts.headers);
        Client(self.state.clients.apparent(extensions, headers))
    }

    /// The key that [`crate::idempotency::run`] has bound, or else the one that was sent.
    pub(crate) fn key(&self) -> Result<RequestKey, Problem> {
        let sent = || self.sent_key().map(RequestKey::unbound);
        self.parts.extensions.get().cloned().map_or_else(sent, Ok)
    }

    pub(crate) fn sent_key(&self) -> Result<Option<String>, Problem> {
        Ok(extract::idempotency_key(&self.parts.headers)?.map(str::to_owned))
    }

    pub(crate) fn path(&self, PathParameter(wanted): PathParameter) -> Result<&str, Problem> {
        let mut parameters = self.path.iter().flatten();
        let found = parameters.find_map(|(name, text)| (name == wanted).then_some(text));
        found.ok_or_else(extract::malformed_path)
    }

    pub(crate) async fn json<T: DeserializeOwned>(&self, body: Body) -> Result<T, Problem> {
        parse(&extract::json_body(&self.parts, body).await?)
    }

    /// The default value for a body that is empty or `null`.
    pub(crate) async fn optional_json<T: DeserializeOwned + Default>(&self, body: Body) -> Result<T, Problem> {
        let body = extract::body(&self.parts, body).await?;
        if body.is_empty() || &*body == b"null" {
            Ok(T::default())
        } else {
            parse(&body)
        }
    }
}

/// A body that has not been read yet, so that its handler can refuse the caller first.
pub(crate) struct Upload<'a> {
    request: &'a Parts,
    body: Body,
}

impl<'a> Upload<'a> {
    pub(crate) fn new(request: &'a Parts, body: Body) -> Self {
        Self { request, body }
    }

    /// Collects the body within its route's limit.
    pub(crate) async fn read(self) -> Result<Bytes, Problem> {
        extract::body(self.request, self.body).await
    }
}
