//! The checkbox "Protect against resale", and the fields that follow it.

use serde_json::{Map, Value};

use super::form_state::FormState;
use crate::texts::OrganizerTexts;

/// The checkboxes that the protection implies.
const IMPLIED: [&str; 2] = ["personal", "allow_resale"];

pub fn is_on(about: &Map<String, Value>) -> bool {
    about.get("resale_protection") == Some(&Value::Bool(true))
}

/// Fills the fields from `about` of the API. A draft can have the switch without the settings that follow from it.
pub fn show(input: &mut FormState, about: &Map<String, Value>) {
    if is_on(about) {
        for field in IMPLIED.into_iter().chain(["protect", "protect_before"]) {
            input.set(field, "1");
        }
    }
}

/// Whether a checkbox counts as ticked. Some follow a protection that was just changed. The form keeps them as they
/// were sent, so that nothing of a refused change remains when the organizer takes it back.
pub fn is_ticked(input: &FormState, field: &str) -> bool {
    match (input.is("protect_before", "1"), input.is("protect", "1")) {
        (false, true) if IMPLIED.contains(&field) && !input.is("law", "US") => true,
        (true, false) if field == "personal" => false,
        _ => input.is(field, "1"),
    }
}

/// Notes the fields that contradict the protection.
pub fn check(o: &OrganizerTexts, input: &mut FormState) {
    if !input.is("protect", "1") {
        return;
    }
    if input.is("law", "US") {
        return input.refuse("protect", o.protect_forbidden);
    }
    for field in IMPLIED {
        if !is_ticked(input, field) {
            input.refuse(field, o.protect_needs);
        }
    }
}

/// Makes the question for the name in a protected draft a required one for all tickets. The API would take any other
/// for a conflict.
pub fn require_names(about: &mut Map<String, Value>) {
    if !is_on(about) {
        return;
    }
    let questions = about.get_mut("questions").and_then(Value::as_array_mut);
    let questions = questions.into_iter().flatten();
    let names = questions.filter(|it| it["kind"] == "name");
    for name in names.filter_map(Value::as_object_mut) {
        name.retain(|field, _| !matches!(&**field, "optional" | "areas" | "ticket_types"));
    }
}
