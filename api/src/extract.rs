//! Extractors for bodies, queries, paths and headers. Their refusals name the offending field.

use std::pin::pin;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::extract::rejection::QueryRejection;
use axum::extract::{FromRequest, FromRequestParts, Query as AxumQuery, RawPathParams, Request};
use base::input::{field_in_message, parse};
use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, HeaderName, header};
use http_body_util::BodyExt;
use sale::queue::{self, ChallengeResponse, human_check};
use serde::de::DeserializeOwned;

use crate::bodies::BodyRule;

/// How long a body may take to arrive.
pub(crate) const BODY_TIME_MAX: Duration = Duration::from_secs(10);

/// The same for a file of some megabytes, which takes longer through the connection of a theatre.
const FILE_TIME_MAX: Duration = Duration::from_secs(120);

/// Routes that accept more than this have [`FILE_TIME_MAX`].
const QUICK_BYTES_MAX: usize = 1 << 20;

/// A JSON body within its route's [`BodyRule`].
pub struct Json<T>(pub T);

impl<S: Sync, T: DeserializeOwned> FromRequest<S> for Json<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        let (parts, content) = request.into_parts();
        parse(&json_body(&parts, content).await?).map(Self)
    }
}

/// As [`body`], and refuses other media types than JSON.
pub(crate) async fn json_body(request: &Parts, content: Body) -> Result<Bytes, Problem> {
    require_json(&request.headers)?;
    body(request, content).await
}

/// Collects a body within its route's [`BodyRule`].
pub async fn body(request: &Parts, body: Body) -> Result<Bytes, Problem> {
    bytes(&request.headers, body, BodyRule::of(request).bytes_max).await
}

/// Collects a body of at most `limit` bytes, which [`AppState::admit_body`](crate::AppState::admit_body) has admitted.
pub async fn bytes(headers: &HeaderMap, mut body: Body, limit: usize) -> Result<Bytes, Problem> {
    let too_large = || Problem::new(Code::BODY_TOO_LARGE, format!("at most {limit} bytes"));
    let announced = announced_length(headers);
    if announced.is_some_and(|length| length > limit as u64) {
        return Err(too_large());
    }
    // Memory was taken for the announced length.
    let length_max = announced.map_or(limit, |length| length as usize);
    let collect = async {
        // A single chunk is not copied. Several are copied as they arrive, so that the body is in memory only once.
        let (mut first, mut joined) = (Bytes::new(), Vec::new());
        while let Some(frame) = body.frame().await {
            let Ok(chunk) = frame.map_err(|_| incomplete())?.into_data() else {
                continue;
            };
            if first.len() + joined.len() + chunk.len() > length_max {
                return Err(too_large());
            }
            if joined.is_empty() && first.is_empty() {
                first = chunk;
                continue;
            }
            if joined.is_empty() {
                joined.reserve_exact(announced.unwrap_or(0) as usize);
                joined.extend_from_slice(&std::mem::take(&mut first));
            }
            joined.extend_from_slice(&chunk);
        }
        Ok(if joined.is_empty() { first } else { joined.into() })
    };
    within(time_max(limit), pin!(collect)).await
}

/// How long a body of up to `limit` bytes may take to arrive.
pub fn time_max(limit: usize) -> Duration {
    if limit <= QUICK_BYTES_MAX {
        BODY_TIME_MAX
    } else {
        FILE_TIME_MAX
    }
}

pub fn announced_length(headers: &HeaderMap) -> Option<u64> {
    headers.get(header::CONTENT_LENGTH)?.to_str().ok()?.parse().ok()
}

pub(crate) fn incomplete() -> Problem {
    Problem::new(Code::BODY_INVALID, "the body is incomplete")
}

/// Limits the time for reading a body.
pub(crate) async fn within<T>(time: Duration, reading: impl Future<Output = Result<T, Problem>>) -> Result<T, Problem> {
    tokio::time::timeout(time, reading).await.map_err(|_| {
        let detail = format!("the body did not arrive within {} s", time.as_secs());
        Problem::new(Code::BODY_TOO_SLOW, detail)
    })?
}

fn require_json(headers: &HeaderMap) -> Result<(), Problem> {
    let Some(value) = headers.get(header::CONTENT_TYPE) else {
        return Ok(());
    };
    let text = value.to_str().unwrap_or_default();
    let kind = text.split(';').next().unwrap_or_default().trim();
    let is_json = kind.eq_ignore_ascii_case("application/json") || kind.ends_with("+json");
    is_json
        .then_some(())
        .ok_or_else(|| Problem::new(Code::MEDIA_TYPE_UNSUPPORTED, "send application/json"))
}

/// Query parameters.
pub struct Query<T>(pub T);

impl<S: Sync, T: DeserializeOwned> FromRequestParts<S> for Query<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        query(parts).map(Self)
    }
}

pub(crate) fn query<T: DeserializeOwned>(request: &Parts) -> Result<T, Problem> {
    let query = AxumQuery::try_from_uri(&request.uri).map_err(invalid_query)?;
    Ok(query.0)
}

fn invalid_query(error: QueryRejection) -> Problem {
    let text = error.body_text();
    let message = text.rsplit(": ").next().unwrap_or_default().to_owned();
    let field = field_in_message(&message).or_else(|| {
        let piece = text.rsplit(": ").nth(1);
        piece.filter(|piece| !piece.contains(' ')).map(str::to_owned)
    });
    let problem = Problem::new(Code::QUERY_INVALID, message);
    match field {
        Some(field) => problem.at(field),
        None => problem,
    }
}

/// The first parameter in a route's path.
pub struct PathText(pub String);

impl<S: Send + Sync> FromRequestParts<S> for PathText {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let params = RawPathParams::from_request_parts(parts, state)
            .await
            .map_err(|_| malformed_path())?;
        params
            .iter()
            .next()
            .map(|(_, text)| Self(text.to_owned()))
            .ok_or_else(malformed_path)
    }
}

pub(crate) fn malformed_path() -> Problem {
    Problem::new(Code::NOT_FOUND, "the path is malformed")
}

/// The request's `Idempotency-Key`: 1 to 255 printable ASCII characters.
pub struct IdempotencyKey(pub Option<String>);

impl<S: Sync> FromRequestParts<S> for IdempotencyKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        idempotency_key(&parts.headers).map(|key| Self(key.map(str::to_owned)))
    }
}

pub fn idempotency_key(headers: &HeaderMap) -> Result<Option<&str>, Problem> {
    let Some(value) = headers.get(const { HeaderName::from_static("idempotency-key") }) else {
        return Ok(None);
    };
    let text = value.to_str().unwrap_or_default();
    let is_valid = (1..=255).contains(&text.len()) && text.bytes().all(|byte| (0x20..0x7f).contains(&byte));
    is_valid
        .then_some(Some(text))
        .ok_or_else(|| Problem::new(Code::IDEMPOTENCY_KEY_INVALID, "1 to 255 printable ASCII characters"))
}

/// The headers in which a client answers a challenge.
pub(crate) fn challenge_response(headers: &HeaderMap) -> ChallengeResponse<'_> {
    let text = |name: &str| Some(headers.get(name)?.to_str().unwrap_or_default());
    ChallengeResponse {
        solution: text(queue::CHALLENGE_HEADER),
        captcha: text(human_check::HEADER),
    }
}
