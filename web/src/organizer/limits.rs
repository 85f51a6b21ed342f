//! Form fields of a draft's purchase limits and admission rate, shown beside its prices.

use locale::format::fill;
use serde_json::{Map, Value, json};

use super::amounts;
use super::draft::put;
use super::form_state::FormState;
use super::rate::suggest;
use crate::texts::OrganizerTexts;

/// What a person can buy in a new event.
const TICKETS: u64 = 10;
/// The API's limits.
const TICKETS_PER_ORDER_MAX: u64 = 64;
const TICKETS_PER_PERSON_MAX: u64 = 65_535;
pub const RATE_MAX: u64 = 10_000_000;

/// Fills the form. Values that follow from others are left empty.
pub fn show(typed: &mut FormState, event: &Map<String, Value>, places: u64) {
    let number = |name: &str| event.get(name).and_then(Value::as_u64);
    let per_person = number("max_per_buyer").unwrap_or(TICKETS);
    let per_order = number("max_per_order");
    let per_order = per_order.filter(|limit| *limit != per_person.min(TICKETS_PER_ORDER_MAX));
    // Before there are prices, nobody has seen the rate.
    let is_new = !event.contains_key("prices") && !event.contains_key("sections");
    let rate = rate_of(event).filter(|rate| !is_new && *rate != suggest(places));
    let text = |number: Option<u64>| number.map_or(String::new(), |number| number.to_string());
    typed.set("limit", per_person.to_string());
    typed.set("order_limit", text(per_order));
    typed.set("rate", text(rate));
}

/// Changes the event's fields as the form says. What is wrong is noted at its field.
pub fn read(
    o: &OrganizerTexts,
    typed: &mut FormState,
    event: &mut Map<String, Value>,
    places: u64,
) {
    if typed.text("limit").is_empty() {
        typed.refuse("limit", o.no_number);
    }
    let per_person = count(o, typed, "limit", TICKETS_PER_PERSON_MAX).unwrap_or(TICKETS);
    let per_order = count(o, typed, "order_limit", TICKETS_PER_ORDER_MAX);
    let per_order = per_order.unwrap_or(per_person.min(TICKETS_PER_ORDER_MAX));
    put(event, "max_per_buyer", Some(json!(per_person)));
    put(event, "max_per_order", Some(json!(per_order)));
    if rate_of(event).is_some() {
        let rate = count(o, typed, "rate", RATE_MAX);
        event["queue"]["admit_per_minute"] = json!(rate.unwrap_or_else(|| suggest(places)));
    }
}

/// The rate of the event's waiting room; `None` without one.
fn rate_of(event: &Map<String, Value>) -> Option<u64> {
    event.get("queue")?.get("admit_per_minute")?.as_u64()
}

/// A number from 1 to `max`; `None` for an empty field and for a value that is refused.
pub fn count(o: &OrganizerTexts, typed: &mut FormState, field: &str, max: u64) -> Option<u64> {
    let text = typed.text(field);
    if text.is_empty() {
        return None;
    }
    match amounts::whole(text) {
        Some(count) if count > max => {
            typed.refuse(field, fill(o.at_most, &[&max.to_string()]));
            None
        }
        Some(count) if count > 0 => Some(count),
        Some(_) | None => {
            typed.refuse(field, o.no_number);
            None
        }
    }
}
