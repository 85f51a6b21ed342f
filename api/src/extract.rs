//! Extractors for bodies, queries, paths and headers. Their refusals name the offending field.
//!
//! A body that cannot be parsed is parsed a second time to find the field, so valid requests pay nothing for
//! it.

use std::time::Duration;

use api_types::problem::{Code, Problem};
use axum::body::Body;
use axum::extract::{FromRequest, FromRequestParts, Query as AxumQuery, RawPathParams, Request};
use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, HeaderName, header};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use serde::de::DeserializeOwned;
use services::input::{BODY_BYTES_MAX, field_in_message, parse};
use services::queue::{ChallengeResponse, challenge, human_check};

/// How long a body may take to arrive.
const BODY_TIME_MAX: Duration = Duration::from_secs(10);

const FILE_TIME_MAX: Duration = Duration::from_secs(120);

/// A JSON body of at most `LIMIT` bytes.
pub struct Json<T, const LIMIT: usize = BODY_BYTES_MAX>(pub T);

impl<S: Sync, T: DeserializeOwned, const LIMIT: usize> FromRequest<S> for Json<T, LIMIT> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        let (parts, body) = request.into_parts();
        require_json(&parts.headers)?;
        let bytes = bytes(&parts.headers, body, LIMIT).await?;
        parse(&bytes).map(Self)
    }
}

/// Collects a body of at most `limit` bytes.
pub async fn bytes(headers: &HeaderMap, body: Body, limit: usize) -> Result<Bytes, Problem> {
    collect(headers, body, limit, BODY_TIME_MAX).await
}

/// The same for a file of some megabytes, which takes longer through the connection of a theatre.
pub async fn file(headers: &HeaderMap, body: Body, limit: usize) -> Result<Bytes, Problem> {
    collect(headers, body, limit, FILE_TIME_MAX).await
}

async fn collect(
    headers: &HeaderMap,
    body: Body,
    limit: usize,
    time: Duration,
) -> Result<Bytes, Problem> {
    let too_large = || Problem::new(Code::BODY_TOO_LARGE, format!("at most {limit} bytes"));
    let announced = headers
        .get(header::CONTENT_LENGTH)
        .and_then(|value| value.to_str().ok())
        .and_then(|text| text.parse::<u64>().ok());
    if announced.is_some_and(|length| length > limit as u64) {
        return Err(too_large());
    }
    let collected = tokio::time::timeout(time, Limited::new(body, limit).collect()).await;
    match collected {
        Ok(Ok(body)) => Ok(body.to_bytes()),
        Ok(Err(error)) if error.is::<LengthLimitError>() => Err(too_large()),
        Ok(Err(_)) => Err(Problem::new(Code::BODY_INVALID, "the body is incomplete")),
        Err(_) => Err(Problem::new(
            Code::BODY_TOO_SLOW,
            format!("the body did not arrive within {} s", time.as_secs()),
        )),
    }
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
        AxumQuery::<T>::try_from_uri(&parts.uri)
            .map(|query| Self(query.0))
            .map_err(|error| {
                let text = error.body_text();
                let message = text.rsplit(": ").next().unwrap_or_default().to_owned();
                let field = field_in_message(&message).or_else(|| {
                    let mut pieces = text.rsplit(": ").skip(1);
                    pieces
                        .next()
                        .filter(|piece| !piece.contains(' '))
                        .map(str::to_owned)
                });
                let problem = Problem::new(Code::QUERY_INVALID, message);
                if let Some(field) = field {
                    problem.at(field)
                } else {
                    problem
                }
            })
    }
}

/// The first parameter in a route's path.
pub struct PathText(pub String);

impl<S: Send + Sync> FromRequestParts<S> for PathText {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let unknown = || Problem::new(Code::NOT_FOUND, "the path is malformed");
        let params = RawPathParams::from_request_parts(parts, state)
            .await
            .map_err(|_| unknown())?;
        params
            .iter()
            .next()
            .map(|(_, text)| Self(text.to_owned()))
            .ok_or_else(unknown)
    }
}

/// All parameters in a route's path, in their order.
pub struct PathTexts<const N: usize>(pub [String; N]);

impl<S: Send + Sync, const N: usize> FromRequestParts<S> for PathTexts<N> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let malformed = || Problem::new(Code::NOT_FOUND, "the path is malformed");
        let params = RawPathParams::from_request_parts(parts, state)
            .await
            .map_err(|_| malformed())?;
        let texts: Vec<String> = params.iter().map(|(_, text)| text.to_owned()).collect();
        texts.try_into().map(Self).map_err(|_| malformed())
    }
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
    let is_valid =
        (1..=255).contains(&text.len()) && text.bytes().all(|byte| (0x20..0x7f).contains(&byte));
    is_valid.then_some(Some(text)).ok_or_else(|| {
        Problem::new(
            Code::IDEMPOTENCY_KEY_INVALID,
            "1 to 255 printable ASCII characters",
        )
    })
}

/// The headers in which a client answers a challenge.
pub(crate) fn challenge_response(headers: &HeaderMap) -> ChallengeResponse<'_> {
    let text = |name: &str| Some(headers.get(name)?.to_str().unwrap_or_default());
    ChallengeResponse {
        solution: text(challenge::HEADER),
        captcha: text(human_check::HEADER),
    }
}
