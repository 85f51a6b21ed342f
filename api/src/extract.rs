//! Extractors for bodies, queries, paths and headers. Their refusals name the offending field.
//!
//! A body that cannot be parsed is parsed a second time to find the field, so valid requests pay nothing for
//! it.

use std::time::Duration;

use axum::body::Body;
use axum::extract::{FromRequest, FromRequestParts, Query as AxumQuery, RawPathParams, Request};
use bytes::Bytes;
use catalogue::text;
use http::request::Parts;
use http::{HeaderMap, header};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest, Sha256};
use spreadsheets::Kind;

use crate::problem::{Code, Problem};

pub const BODY_BYTES_MAX: usize = 64 << 10;
/// For the request that creates an event: it may list thousands of sections and seats.
pub const EVENT_BYTES_MAX: usize = 4 << 20;
/// For uploaded files; no route accepts more.
pub const FILE_BYTES_MAX: usize = 32 << 20;
/// Objects and lists in a JSON body, each of which takes up to a hundred times its text in memory. The largest event has 10,000.
const JSON_PARTS_MAX: usize = 100_000;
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

/// The parameter `format` of a list: JSON, or a file for a spreadsheet.
pub fn file_kind(format: Option<&str>) -> Result<Option<Kind>, Problem> {
    match format {
        None | Some("json") => Ok(None),
        Some(name) => {
            let invalid = || Problem::new(Code::QUERY_INVALID, "json, xlsx, en or de").at("format");
            Kind::parse(name).map(Some).ok_or_else(invalid)
        }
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

/// Parses a JSON object. The refusal names the offending field.
pub fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Problem> {
    // serde accepts a list in place of an object, with the fields in the order of their declaration.
    if bytes.trim_ascii_start().first() != Some(&b'{') {
        return Err(Problem::new(
            Code::BODY_INVALID,
            "a JSON object is expected",
        ));
    }
    if bytes.len() > JSON_PARTS_MAX && objects_and_lists(bytes) > JSON_PARTS_MAX {
        let detail = format!("at most {JSON_PARTS_MAX} objects and lists");
        return Err(Problem::new(Code::BODY_TOO_LARGE, detail));
    }
    serde_json::from_slice(bytes)
        .or_else(|_| with_whole_numbers(bytes).ok_or_else(|| explain::<T>(bytes)))
}

/// Counts the objects and lists of a JSON text without allocating them.
pub(crate) fn objects_and_lists(json: &[u8]) -> usize {
    let (mut count, mut is_in_text, mut is_escaped) = (0, false, false);
    for byte in json {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => is_in_text = !is_in_text,
            b'{' | b'[' if !is_in_text => count += 1,
            _ => {}
        }
    }
    count
}

/// Refuses a list with more than `max` entries. Call it before the entries are looked up or compared.
pub(crate) fn at_most(field: &str, count: usize, max: usize) -> Result<(), Problem> {
    match count <= max {
        true => Ok(()),
        false => Err(Problem::field(field, format!("at most {max} entries"))),
    }
}

/// Parses a body that contains integers with a fraction of zero. For JSON Schema, and so for clients that were
/// generated from the OpenAPI document, `2.0` is an integer. `None` if it contains none, or is invalid nevertheless.
fn with_whole_numbers<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    /// Returns whether anything was changed.
    fn simplify(value: &mut Value) -> bool {
        match value {
            Value::Number(number) => {
                let whole = number
                    .as_f64()
                    .filter(|value| number.is_f64() && value.fract() == 0.0);
                // Above 2^53, a floating point number does not name one integer.
                let whole = whole.filter(|value| value.abs() < 9_007_199_254_740_992.0);
                if let Some(whole) = whole {
                    *value = (whole as i64).into();
                }
                whole.is_some()
            }
            Value::Array(values) => values
                .iter_mut()
                .fold(false, |any, value| simplify(value) | any),
            Value::Object(fields) => {
                let fields = fields.values_mut();
                fields.fold(false, |any, value| simplify(value) | any)
            }
            Value::Null | Value::Bool(_) | Value::String(_) => false,
        }
    }
    let mut value: Value = serde_json::from_slice(bytes).ok()?;
    let is_changed = simplify(&mut value);
    let parsed = is_changed.then(|| serde_json::from_value(value).ok());
    parsed.flatten()
}

/// Parses a body that cannot be parsed again, to find the field.
fn explain<T: DeserializeOwned>(bytes: &[u8]) -> Problem {
    let mut json = serde_json::Deserializer::from_slice(bytes);
    let error = match serde_path_to_error::deserialize::<_, T>(&mut json) {
        Err(error) => error,
        Ok(_) => return Problem::new(Code::BODY_INVALID, "something follows the JSON value"),
    };
    let message = error.inner().to_string();
    let message = message
        .split(" at line ")
        .next()
        .unwrap_or_default()
        .to_owned();
    let mut field = error.path().to_string();
    // For unknown, missing and repeated fields, serde's path may end at the object that has the field.
    if let Some(name) = field_in_message(&message) {
        let is_complete = field.rsplit(['.', ']']).next() == Some(name.as_str());
        field = match field.as_str() {
            "." => name,
            _ if is_complete => field,
            path => format!("{path}.{name}"),
        };
    }
    let problem = Problem::new(Code::BODY_INVALID, message);
    if field == "." {
        problem
    } else {
        problem.at(field)
    }
}

/// The field's name in a message like "unknown field `name`, expected ...".
fn field_in_message(message: &str) -> Option<String> {
    let kinds = ["unknown field `", "missing field `", "duplicate field `"];
    let rest = kinds.iter().find_map(|kind| message.strip_prefix(kind))?;
    rest.split('`').next().map(str::to_owned)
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

/// The id of what an organizer creates with this `Idempotency-Key`. The label tells kinds of things apart, and never changes.
pub fn id_of_key(label: &str, organizer: u128, key: &str) -> u128 {
    let mut hash = Sha256::new();
    hash.update(label);
    hash.update(organizer.to_be_bytes());
    hash.update(key);
    text::id_of(hash.finalize().into())
}

pub fn idempotency_key(headers: &HeaderMap) -> Result<Option<&str>, Problem> {
    let Some(value) = headers.get("idempotency-key") else {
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
