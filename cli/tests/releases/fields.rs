//! The fields of all answers that a sale gets, by request: also of those that no `GET` repeats, and of the operators'
//! documents, which the OpenAPI document does not describe.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Types by the path of a field, such as ` orders [] status`.
type Fields = BTreeMap<String, BTreeSet<String>>;

/// A field that an answer has only while the provider carries out a refund, so a sale may or may not see it. The
/// comparison of the OpenAPI documents covers it.
const TRANSIENT: &str = " money pending";

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Observed {
    /// Method and path without ids, and whether the request succeeded.
    request: String,
    fields: Fields,
}

/// Adds an answer to those of the same kind of request.
pub fn observe(observed: &mut Vec<Observed>, (method, path): (&str, &str), status: u16, body: &Value) {
    let path = path.split('?').next().unwrap_or_default();
    let parts = path.split('/').map(|part| if is_id(part) { "{id}" } else { part });
    let path = parts.collect::<Vec<_>>().join("/");
    let request = format!("{method} {path} {}xx", status / 100);
    let known = observed.iter().position(|one| one.request == request);
    let known = known.unwrap_or_else(|| {
        observed.push(Observed {
            request,
            ..Observed::default()
        });
        observed.len() - 1
    });
    add_fields(body, "", &mut observed[known].fields);
}

/// A UUID, or the id of an API key.
fn is_id(part: &str) -> bool {
    part.len() >= 16 && part.chars().all(|one| one.is_ascii_hexdigit() || one == '-')
}

fn add_fields(value: &Value, path: &str, fields: &mut Fields) {
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    };
    fields.entry(path.to_owned()).or_default().insert(kind.to_owned());
    match value {
        Value::Array(values) => {
            for value in values {
                add_fields(value, &format!("{path} []"), fields);
            }
        }
        Value::Object(inner) => {
            for (name, value) in inner {
                let name = if is_id(name) { "{id}" } else { name };
                add_fields(value, &format!("{path} {name}"), fields);
            }
        }
        _ => {}
    }
}

/// What programs do not find that read all fields of the answers of `old`.
pub fn compare(old: &[Observed], new: &[Observed]) -> Vec<String> {
    let mut changes = Vec::new();
    for Observed { request, fields } in old {
        let Some(new) = new.iter().find(|new| new.request == *request) else {
            // What was refused may be served.
            if request.ends_with(" 2xx") {
                changes.push(format!("{request}: no such answer"));
            }
            continue;
        };
        for (path, types) in fields {
            let Some(found) = new.fields.get(path) else {
                // An object that is gone is one change.
                let parent = path.rsplit_once(' ').map_or("", |(parent, _)| parent);
                if new.fields.contains_key(parent) && path != TRANSIENT {
                    changes.push(format!("{request}:{path} is gone"));
                }
                continue;
            };
            let is_new = |kind: &&String| *kind != "null" && !types.contains(*kind);
            let others: Vec<_> = found.iter().filter(is_new).collect();
            if !others.is_empty() && types.iter().any(|kind| kind != "null") {
                changes.push(format!("{request}:{path}: type {types:?} -> {others:?}"));
            }
        }
    }
    changes
}

#[test]
fn fields_that_are_gone_or_have_another_type_are_found() {
    let observed = |body: Value| {
        let mut observed = Vec::new();
        let path = "/api/v1/orders/0190b1a0-0000-7000-8000-000000000001?x=1";
        observe(&mut observed, ("GET", path), 200, &body);
        observed
    };
    let old = observed(serde_json::json!({"a": null, "b": [{"c": 1}], "d": {"e": 1}}));
    assert_eq!(compare(&old, &old), [""; 0]);
    let new = observed(serde_json::json!({"b": [{"c": "1"}], "f": 1}));
    assert_eq!(
        compare(&old, &new),
        [
            "GET /api/v1/orders/{id} 2xx: a is gone",
            r#"GET /api/v1/orders/{id} 2xx: b [] c: type {"number"} -> ["string"]"#,
            "GET /api/v1/orders/{id} 2xx: d is gone",
        ]
    );
}
