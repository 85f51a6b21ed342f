//! Size limits and parsing of input. A refusal names the offending field.
//!
//! [`parse`] has one deserializer for each type, because each one is compiled separately. Only the sale adds a faster
//! one.

use api_types::problem::{Code, FieldCause, Problem};
use catalogue::text;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest, Sha256};
use spreadsheets::Kind;

pub const BODY_BYTES_MAX: usize = 64 << 10;

/// For the request that creates an event: it may list thousands of sections and seats.
pub const EVENT_BYTES_MAX: usize = 4 << 20;

/// For uploaded files; no route accepts more.
pub const FILE_BYTES_MAX: usize = 32 << 20;

/// Objects and lists in a JSON body, each of which takes up to a hundred times its text in memory. The largest event
/// has 10,000.
const JSON_PARTS_MAX: usize = 100_000;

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

/// Parses a JSON object. The refusal names the offending field.
pub fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Problem> {
    check_shape(bytes)?;
    deserialize(bytes).or_else(|problem| {
        let simplified = with_whole_numbers(bytes);
        simplified.and_then(|bytes| deserialize(&bytes).ok()).ok_or(problem)
    })
}

/// As [`parse`], but a valid body does not pay for tracking the path of each field.
pub fn parse_quickly<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Problem> {
    check_shape(bytes)?;
    serde_json::from_slice(bytes).or_else(|_| parse(bytes))
}

fn deserialize<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Problem> {
    let mut json = serde_json::Deserializer::from_slice(bytes);
    let parsed = serde_path_to_error::deserialize(&mut json).map_err(explain)?;
    match json.end() {
        Ok(()) => Ok(parsed),
        Err(_) => Err(Problem::new(Code::BODY_INVALID, "something follows the JSON value")),
    }
}

fn check_shape(bytes: &[u8]) -> Result<(), Problem> {
    // serde accepts a list in place of an object, with the fields in the order of their declaration.
    if bytes.trim_ascii_start().first() != Some(&b'{') {
        return Err(Problem::new(Code::BODY_INVALID, "a JSON object is expected"));
    }
    if bytes.len() > JSON_PARTS_MAX && objects_and_lists(bytes) > JSON_PARTS_MAX {
        let detail = format!("at most {JSON_PARTS_MAX} objects and lists");
        return Err(Problem::new(Code::BODY_TOO_LARGE, detail));
    }
    Ok(())
}

/// Counts the objects and lists of a JSON text without allocating them.
pub fn objects_and_lists(json: &[u8]) -> usize {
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
pub fn at_most(field: &str, count: usize, max: usize) -> Result<(), Problem> {
    if count <= max {
        Ok(())
    } else {
        Err(Problem::field(field, format!("at most {max} entries")))
    }
}

/// Rewrites the numbers with a fraction of zero as integers. For JSON Schema, and so for clients that were generated
/// from the OpenAPI document, `2.0` is an integer. `None` if the body contains none, or is no JSON.
fn with_whole_numbers(bytes: &[u8]) -> Option<Vec<u8>> {
    /// Returns whether anything was changed.
    fn simplify(value: &mut Value) -> bool {
        match value {
            Value::Number(number) => {
                let whole = number.as_f64().filter(|value| number.is_f64() && value.fract() == 0.0);
                // Above 2^53, a floating point number does not name one integer.
                let whole = whole.filter(|value| value.abs() < 9_007_199_254_740_992.0);
                if let Some(whole) = whole {
                    *value = (whole as i64).into();
                }
                whole.is_some()
            }
            Value::Array(values) => values.iter_mut().fold(false, |any, value| simplify(value) | any),
            Value::Object(fields) => {
                let fields = fields.values_mut();
                fields.fold(false, |any, value| simplify(value) | any)
            }
            Value::Null | Value::Bool(_) | Value::String(_) => false,
        }
    }
    let mut value: Value = serde_json::from_slice(bytes).ok()?;
    simplify(&mut value).then(|| value.to_string().into_bytes())
}

/// The refusal of a body, with the offending field.
fn explain(error: serde_path_to_error::Error<serde_json::Error>) -> Problem {
    let message = error.inner().to_string();
    let message = message.split(" at line ").next().unwrap_or_default().to_owned();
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
    let missing = field_in_message(&message).filter(|_| message.starts_with("missing"));
    let mut problem = Problem::new(Code::BODY_INVALID, message);
    if let Some(name) = missing {
        problem = problem.because(FieldCause::Missing { name });
    }
    if field == "." { problem } else { problem.at(field) }
}

/// The field's name in a message like "unknown field `name`, expected ...".
pub fn field_in_message(message: &str) -> Option<String> {
    let kinds = ["unknown field `", "missing field `", "duplicate field `"];
    let rest = kinds.iter().find_map(|kind| message.strip_prefix(kind))?;
    rest.split('`').next().map(str::to_owned)
}

/// The id of what an organizer creates with this `Idempotency-Key`. The label tells kinds of things apart, and never
/// changes.
pub fn id_of_key(label: &str, organizer: u128, key: &str) -> u128 {
    let mut hash = Sha256::new();
    hash.update(label);
    hash.update(organizer.to_be_bytes());
    hash.update(key);
    text::id_of(hash.finalize().into())
}
