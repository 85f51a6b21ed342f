//! The content of a draft: fields of the request that creates an event.

use api_types::drafts::{FURTHER_DATES, FurtherDates};
use api_types::events::CreateRequest;
use api_types::problem::{Code, Problem};
use api_types::receipts::Tax;
use base::{Context, input};
use bytes::Bytes;
use catalogue::{DRAFT_BYTES_MAX, EventRecord, text};
use ledger::Timestamp;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::events::blocking::without_imported_seats;
use crate::events::copy::{request_like, sell_areas_together};
use crate::events::ticket_types::without_retired;

/// Checks that fields have known names and the right types. Whether their values are allowed is checked with
/// `POST /api/v1/events?check=true`: a draft need not be finished.
///
/// # Errors
/// The first field that no event could have.
pub fn check(event: &Value) -> Result<(), Problem> {
    #[derive(Deserialize)]
    struct Complete {
        #[serde(rename = "event")]
        _event: CreateRequest,
        #[serde(rename = "further_dates")]
        _further_dates: Option<FurtherDates>,
    }
    let Value::Object(given) = event else {
        return Err(Problem::new(Code::BODY_INVALID, "an object is expected").at("event"));
    };
    let mut complete = json!({
        "name": "", "venue": "", "opens_at": "", "currency": "", "max_per_order": 1, "max_per_buyer": 1,
    });
    let mut given = given.clone();
    let further = given.remove(FURTHER_DATES);
    if let Value::Object(fields) = &mut complete {
        fields.extend(given);
    }
    let complete = json!({ "event": complete, FURTHER_DATES: further }).to_string();
    let parsed = input::parse::<Complete>(complete.as_bytes());
    // The request is well formed; its schema leaves open what an event is.
    let invalid = |problem: Problem| problem.coded(Code::FIELD_INVALID);
    parsed.map(|_| ()).map_err(invalid)
}

/// The request that creates a stored draft's event, and its further dates.
///
/// # Errors
/// The draft lacks a field.
pub fn parse(body: &[u8]) -> Result<(CreateRequest, Option<FurtherDates>), Problem> {
    let mut fields: Map<String, Value> = input::parse(body)?;
    let further = fields.remove(FURTHER_DATES).filter(|it| !it.is_null());
    let further = further.map(|it| input::parse(it.to_string().as_bytes()));
    let request = input::parse(Value::Object(fields).to_string().as_bytes())?;
    Ok((request, further.transpose()?))
}

/// Gives a draft that states no tax that of its house.
pub fn default_tax(event: &mut Value, tax: &catalogue::Tax) {
    let Value::Object(fields) = event else {
        return;
    };
    let about = fields.entry("about").or_insert(Value::Null);
    if (about.is_null() || about.is_object()) && about["tax"].is_null() {
        about["tax"] = json!(Tax::of(tax));
    }
}

/// # Errors
/// The draft is too large.
pub fn bytes(event: &Value) -> Result<Bytes, Problem> {
    let bytes = event.to_string();
    if bytes.len() <= DRAFT_BYTES_MAX {
        Ok(bytes.into())
    } else {
        let detail = format!("a draft may have {} kB", DRAFT_BYTES_MAX >> 10);
        Err(Problem::new(Code::BODY_TOO_LARGE, detail).at("event"))
    }
}

/// The content of a draft that is like an event, except for its times. Without `opens_at`, its sale opens as long
/// before it as that of the event.
pub fn copy(
    context: &Context,
    record: &EventRecord,
    starts_at: Timestamp,
    opens_at: Option<Timestamp>,
) -> Result<Value, Problem> {
    let original = without_imported_seats(without_retired(record));
    let mut request = request_like(context, &original, starts_at)?;
    if let Some(opens_at) = opens_at {
        request.opens_at = text::time(opens_at);
        // A later sale, such as that of next year, would begin after its price tiers have ended.
        if opens_at <= record.plan.rules.opens_at.max(context.backend.now()) {
            sell_areas_together(&mut request, record, starts_at);
        }
    }
    serde_json::to_value(request).map_err(|_| Problem::new(Code::INTERNAL, "the event could not be written"))
}
