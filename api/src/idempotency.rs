//! The middleware that binds an `Idempotency-Key` to its first request, and refuses another request with the same key
//! (ADR 0085).
//!
//! A key belongs to one caller and one path. It is bound in the catalogue before the handler runs, so all nodes agree,
//! and released if the handler refuses the request, so that the corrected request can use it. Responses are not stored:
//! handlers repeat safely.

use api_types::problem::Problem;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use base::idempotency::{RequestKey, bind, hash, release};
use base::identity::Caller;
use base::input::BODY_BYTES_MAX;
use bytes::Bytes;
use catalogue::{KeyBinding, text};
use http::request::Parts;
use serde_json::Value;

use crate::{AppState, extract};

/// The middleware. It runs inside the guard, which has authenticated the caller and admitted the body.
pub async fn run(State(state): State<AppState>, request: Request, next: Next) -> Result<Response, Problem> {
    let key = extract::idempotency_key(request.headers())?.map(str::to_owned);
    let caller = request.extensions().get::<Caller>().copied();
    let query = request.uri().query().unwrap_or_default();
    let is_check = query.split('&').any(|parameter| parameter == "check=true");
    let (Some(key), Some(caller), false) = (key, caller, is_check) else {
        return Ok(next.run(request).await);
    };
    let (mut parts, body) = request.into_parts();
    let body = extract::body(&parts, body).await?;
    let binding = binding(&state, &caller, &key, &parts, body.clone()).await?;
    let is_first = bind(state.core()?, binding).await?;
    let ids = [binding.caller, binding.key, binding.request].map(text::id);
    parts.extensions.insert(RequestKey {
        key: Some(ids.concat()),
        before_upgrade: Some(key),
    });

    let response = next.run(Request::from_parts(parts, Body::from(body))).await;
    if is_first && response.status().is_client_error() {
        release(state.core()?, binding).await;
    }
    Ok(response)
}

async fn binding(
    state: &AppState,
    caller: &Caller,
    key: &str,
    parts: &Parts,
    body: Bytes,
) -> Result<KeyBinding, Problem> {
    let secret = state.config.idempotency_key;
    let query = parts.uri.query().unwrap_or_default().to_owned();
    let request = if body.len() <= BODY_BYTES_MAX {
        hash(&secret, &[query.as_bytes(), &canonical(&body)])
    } else {
        let work = move || hash(&secret, &[query.as_bytes(), &body]);
        let crate::State(of_caller) = crate::State::of(parts, state);
        of_caller.calculations.run(None, work).await?
    };
    let house = parts.headers.get("usher-house");
    let house = house.map_or(&[][..], |house| house.as_bytes());
    Ok(KeyBinding {
        caller: hash(&secret, &[&caller.person.0.to_be_bytes()]),
        key: hash(&secret, &[parts.uri.path().as_bytes(), house, key.as_bytes()]),
        request,
        at: state.backend.now(),
    })
}

/// JSON without white space and with sorted fields, because a client can serialize a repeated request differently.
fn canonical(body: &Bytes) -> Bytes {
    match serde_json::from_slice::<Value>(body) {
        Ok(mut value) => {
            value.sort_all_objects();
            value.to_string().into()
        }
        Err(_) => body.clone(),
    }
}
