//! Form fields of a draft's purchase limits and admission rate, shown beside its prices.

use locale::format::fill;
use serde_json::{Map, Value, json};

use super::amounts;
use super::draft::put;
use super::form_state::FormState;
use super::further_dates;
use super::rate::suggest;
use crate::texts::OrganizerTexts;

/// Default limit of tickets per person.
const TICKETS: u64 = 10;
/// The same with a waiting room. Resellers buy the limit with each account, and most fans buy two.
const TICKETS_WITH_WAITING_ROOM: u64 = 4;
/// The API's limits.
const TICKETS_PER_ORDER_MAX: u64 = 64;
const TICKETS_PER_PERSON_MAX: u64 = 65_535;
pub const RATE_MAX: u64 = 10_000_000;

/// The default limit per person of a draft. A tour sells in phases, and each of them has a waiting room.
pub fn default_of(event: &Map<String, Value>) -> u64 {
    let is_tour = further_dates::of(event).is_some_and(|it| it.as_tour);
    if is_tour || rate_of(event).is_some() {
        TICKETS_WITH_WAITING_ROOM
    } else {
        TICKETS
    }
}

/// Gives a draft that is about to get a waiting room the default for it, unless the organizer has chosen another limit
/// per person, or a limit per order that would be out of reach.
pub fn lower_default(event: &mut Map<String, Value>) {
    let number = |name: &str| event.get(name).and_then(Value::as_u64);
    let per_order = number("max_per_order").filter(|it| *it != TICKETS);
    let per_order = per_order.unwrap_or(TICKETS_WITH_WAITING_ROOM);
    let is_default = number("max_per_buyer") == Some(default_of(event));
    if is_default && per_order <= TICKETS_WITH_WAITING_ROOM {
        put(event, "max_per_buyer", Some(json!(TICKETS_WITH_WAITING_ROOM)));
        put(event, "max_per_order", Some(json!(per_order)));
    }
}

/// Fills the form. Values that follow from others are left empty.
pub fn show(input: &mut FormState, event: &Map<String, Value>, places: u64) {
    let number = |name: &str| event.get(name).and_then(Value::as_u64);
    let per_person = number("max_per_buyer").unwrap_or_else(|| default_of(event));
    let per_order = number("max_per_order");
    let per_order = per_order.filter(|limit| *limit < per_person.min(TICKETS_PER_ORDER_MAX));
    // Before there are prices, the organizer has not seen the rate.
    let is_new = !event.contains_key("prices") && !event.contains_key("sections");
    let rate = rate_of(event).filter(|rate| !is_new && *rate != suggest(places));
    let text = |number: Option<u64>| number.map_or(String::new(), |number| number.to_string());
    input.set("limit", per_person.to_string());
    input.set("order_limit", text(per_order));
    input.set("rate", text(rate));
}

/// Changes the event's fields as the form says. Errors are noted at their fields.
pub fn read(o: &OrganizerTexts, input: &mut FormState, event: &mut Map<String, Value>, places: u64) {
    if input.text("limit").is_empty() {
        input.refuse("limit", o.no_number);
    }
    let per_person = count(o, input, "limit", TICKETS_PER_PERSON_MAX).unwrap_or(TICKETS);
    let per_order = count(o, input, "order_limit", TICKETS_PER_ORDER_MAX);
    check_reachable(o, input, per_order, per_person);
    let per_order = per_order.unwrap_or(per_person.min(TICKETS_PER_ORDER_MAX));
    put(event, "max_per_buyer", Some(json!(per_person)));
    put(event, "max_per_order", Some(json!(per_order)));
    if rate_of(event).is_some() {
        let rate = count(o, input, "rate", RATE_MAX);
        event["queue"]["admit_per_minute"] = json!(rate.unwrap_or_else(|| suggest(places)));
    }
}

/// Refuses a limit per order that the limit per person keeps buyers from reaching.
pub fn check_reachable(o: &OrganizerTexts, input: &mut FormState, per_order: Option<u64>, per_person: u64) {
    if per_order.is_some_and(|limit| limit > per_person) {
        input.refuse("order_limit", fill(o.above_per_person, &[&per_person.to_string()]));
    }
}

/// The rate of the event's waiting room; `None` without one.
fn rate_of(event: &Map<String, Value>) -> Option<u64> {
    event.get("queue")?.get("admit_per_minute")?.as_u64()
}

/// A number from 1 to `max`; `None` for an empty field and for a value that is refused.
pub fn count(o: &OrganizerTexts, input: &mut FormState, field: &str, max: u64) -> Option<u64> {
    let text = input.text(field);
    if text.is_empty() {
        return None;
    }
    match amounts::whole(text) {
        Some(count) if count > max => {
            input.refuse(field, fill(o.at_most, &[&max.to_string()]));
            None
        }
        Some(count) if count > 0 => Some(count),
        Some(_) | None => {
            input.refuse(field, o.no_number);
            None
        }
    }
}
