//! Compares OpenAPI documents as a client of the older one would: its requests have to be accepted, and its answers
//! understood.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::ser::{PrettyFormatter, Serializer};
use serde_json::{Map, Value};

/// A node deeper than this belongs to a schema that contains itself.
const DEPTH_MAX: usize = 12;

/// What a schema says about one field, with everything that it refers to.
#[derive(Clone, Debug, Default, PartialEq)]
struct Field {
    types: BTreeSet<String>,
    is_required: bool,
    /// Of an enumeration, also if it is written as a pattern: `^(open|close)$`.
    values: BTreeSet<String>,
    /// `maximum`, `pattern` and the like.
    limits: BTreeMap<&'static str, Value>,
}

type Fields = BTreeMap<String, Field>;

/// What changed for clients that were written for `old`.
pub fn compare(old: &Value, new: &Value) -> Vec<String> {
    let mut changes = Vec::new();
    for (path, item) in object(&old["paths"]) {
        for (method, operation) in object(item).filter(|(_, operation)| operation["responses"].is_object()) {
            let name = format!("{} {path}", method.to_uppercase());
            let found = new["paths"].get(path).and_then(|item| item.get(method));
            let Some(found) = found else {
                changes.push(format!("{name}: is gone"));
                continue;
            };
            let mut comparison = Comparison {
                old,
                new,
                name,
                changes: &mut changes,
            };
            comparison.parameters(operation, found);
            comparison.request(&operation["requestBody"], &found["requestBody"]);
            comparison.answers(&operation["responses"], &found["responses"]);
        }
    }
    changes
}

/// The document as text with a line for each value, without what is written for people.
pub fn without_descriptions(document: &Value) -> String {
    let (mut document, mut text) = (document.clone(), Vec::new());
    remove_descriptions(&mut document);
    let mut serializer = Serializer::with_formatter(&mut text, PrettyFormatter::with_indent(b" "));
    document.serialize(&mut serializer).expect("plain data");
    String::from_utf8(text).expect("JSON is UTF-8")
}

fn remove_descriptions(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            // A field can have one of these names as well, and is then described by an object.
            fields.retain(|name, value| !value.is_string() || !["description", "summary"].contains(&&**name));
            fields.values_mut().for_each(remove_descriptions);
        }
        Value::Array(values) => values.iter_mut().for_each(remove_descriptions),
        _ => {}
    }
}

struct Comparison<'a> {
    old: &'a Value,
    new: &'a Value,
    name: String,
    changes: &'a mut Vec<String>,
}

impl Comparison<'_> {
    fn changed(&mut self, what: &str) {
        self.changes.push(format!("{}: {what}", self.name));
    }

    fn parameters(&mut self, old: &Value, new: &Value) {
        let credentials = credentials(self.new, new);
        let (old, new) = (parameters(self.old, old), parameters(self.new, new));
        for (name, parameter) in &old {
            match new.get(name) {
                None if credentials.contains(name) => {}
                None => self.changed(&format!("parameter {name} is gone")),
                Some(found) => {
                    if is_required(found) && !is_required(parameter) {
                        self.changed(&format!("parameter {name} is required"));
                    }
                    let mut old = fields(self.old, &parameter["schema"]);
                    let new = fields(self.new, &found["schema"]);
                    for field in old.values_mut() {
                        // A parameter is absent or a text.
                        field.types.remove("null");
                    }
                    self.accepted(&format!("parameter {name}"), &old, &new);
                }
            }
        }
        for (name, _) in new
            .iter()
            .filter(|(name, parameter)| is_required(parameter) && !old.contains_key(*name))
        {
            self.changed(&format!("new parameter {name} is required"));
        }
    }

    fn request(&mut self, old: &Value, new: &Value) {
        let (old, new) = (resolve(self.old, old), resolve(self.new, new));
        if is_required(new) && !is_required(old) {
            self.changed("a request body is required");
        }
        for (kind, content) in object(&old["content"]) {
            let Some(found) = new["content"].get(kind) else {
                self.changed(&format!("request body {kind} is refused"));
                continue;
            };
            let old = fields(self.old, &content["schema"]);
            let new = fields(self.new, &found["schema"]);
            self.accepted("request", &old, &new);
        }
    }

    /// Whatever `old` allows in a request must be allowed by `new`.
    fn accepted(&mut self, place: &str, old: &Fields, new: &Fields) {
        for (path, field) in old {
            let place = format!("{place}{path}");
            let Some(found) = new.get(path) else {
                // A schema without any fields accepts all.
                if new.len() > 1 {
                    self.changed(&format!("{place} is gone"));
                }
                continue;
            };
            if found.is_required && !field.is_required {
                self.changed(&format!("{place} is required"));
            }
            let accepts = |kind: &String| {
                let types = &found.types;
                types.is_empty() || types.contains(kind) || kind == "integer" && types.contains("number")
            };
            if !field.types.iter().all(accepts) || field.types.is_empty() && !found.types.is_empty() {
                self.changed(&format!("{place}: type {:?} -> {:?}", field.types, found.types));
            }
            let refused: Vec<_> = field.values.difference(&found.values).collect();
            if !found.values.is_empty() && (!refused.is_empty() || field.values.is_empty()) {
                self.changed(&format!("{place}: values {:?} -> {:?}", field.values, found.values));
            }
            for (limit, new) in &found.limits {
                if is_stricter(limit, field.limits.get(limit), new) {
                    let old = field.limits.get(limit).unwrap_or(&Value::Null);
                    self.changed(&format!("{place}: {limit} {old} -> {new}"));
                }
            }
        }
        for (path, _) in new
            .iter()
            .filter(|(path, field)| field.is_required && !old.contains_key(*path))
        {
            // A new object may have required fields.
            let parent = path.rsplit_once(' ').map_or("", |(parent, _)| parent);
            if old.contains_key(parent) {
                self.changed(&format!("{place}{path} is required"));
            }
        }
    }

    fn answers(&mut self, old: &Value, new: &Value) {
        for (status, answer) in object(old) {
            let Some(found) = new.get(status) else {
                self.changed(&format!("answer {status} is gone"));
                continue;
            };
            let (answer, found) = (resolve(self.old, answer), resolve(self.new, found));
            for (kind, content) in object(&answer["content"]) {
                let Some(found) = found["content"].get(kind) else {
                    self.changed(&format!("answer {status} {kind} is gone"));
                    continue;
                };
                let old = fields(self.old, &content["schema"]);
                let new = fields(self.new, &found["schema"]);
                self.understood(&format!("answer {status}"), &old, &new);
            }
        }
    }

    /// Whatever `old` promises about an answer must be true for `new`.
    fn understood(&mut self, place: &str, old: &Fields, new: &Fields) {
        for (path, field) in old {
            let place = format!("{place}{path}");
            let Some(found) = new.get(path) else {
                self.changed(&format!("{place} is gone"));
                continue;
            };
            if field.is_required && !found.is_required {
                self.changed(&format!("{place} can be absent"));
            }
            let expected = |kind: &String| {
                let types = &field.types;
                types.is_empty() || types.contains(kind) || kind == "integer" && types.contains("number")
            };
            if !found.types.iter().all(expected) || found.types.is_empty() && !field.types.is_empty() {
                self.changed(&format!("{place}: type {:?} -> {:?}", field.types, found.types));
            }
            let gone: Vec<_> = field.values.difference(&found.values).collect();
            if !found.values.is_empty() && !gone.is_empty() {
                self.changed(&format!("{place}: values {gone:?} are gone"));
            }
        }
    }
}

fn object(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flat_map(Map::iter)
}

fn is_required(value: &Value) -> bool {
    value["required"] == true
}

/// Follows references within the document.
fn resolve<'a>(document: &'a Value, mut value: &'a Value) -> &'a Value {
    while let Some(place) = value.get("$ref").and_then(Value::as_str) {
        let pointer = place.strip_prefix('#').expect("a reference within the document");
        value = document.pointer(pointer).expect("references have a target");
    }
    value
}

/// By place and name, for example `query limit`.
fn parameters<'a>(document: &'a Value, operation: &'a Value) -> BTreeMap<String, &'a Value> {
    let listed = operation["parameters"].as_array().into_iter().flatten();
    let listed = listed.map(|parameter| resolve(document, parameter));
    let name = |parameter: &Value| {
        let text = |field: &str| parameter[field].as_str().unwrap_or_default().to_owned();
        format!("{} {}", text("in"), text("name"))
    };
    listed.map(|parameter| (name(parameter), parameter)).collect()
}

/// Headers that the document describes as credentials instead of parameters.
fn credentials(document: &Value, operation: &Value) -> BTreeSet<String> {
    let schemes = operation["security"].as_array().into_iter().flatten();
    let schemes = schemes.flat_map(object).map(|(name, _)| name);
    let schemes = schemes.map(|name| &document["components"]["securitySchemes"][name]);
    let headers = schemes.filter(|scheme| scheme["in"] == "header");
    let names = headers.filter_map(|scheme| scheme["name"].as_str());
    names.map(|name| format!("header {name}")).collect()
}

/// All fields of a schema by their paths, such as ` sections [] name`. The path of the document itself is empty.
fn fields(document: &Value, schema: &Value) -> Fields {
    let mut found = Fields::new();
    add_fields(document, schema, ("", true), 0, &mut found);
    found
}

fn add_fields(document: &Value, schema: &Value, (path, is_required): (&str, bool), depth: usize, found: &mut Fields) {
    let schema = resolve(document, schema);
    if depth > DEPTH_MAX {
        return;
    }
    let field = found.entry(path.to_owned()).or_insert_with(|| Field {
        is_required,
        ..Field::default()
    });
    let types = &schema["type"];
    let types = types.as_array().map_or(std::slice::from_ref(types), Vec::as_slice);
    field
        .types
        .extend(types.iter().filter_map(Value::as_str).map(str::to_owned));
    let values = schema["enum"].as_array().into_iter().flatten();
    field.values.extend(values.filter_map(Value::as_str).map(str::to_owned));
    for limit in LIMITS {
        let Some(value) = schema.get(limit) else {
            continue;
        };
        match value.as_str().and_then(alternatives) {
            Some(values) => field.values.extend(values),
            None => {
                field.limits.insert(limit, value.clone());
            }
        }
    }
    for kind in ["allOf", "oneOf", "anyOf"] {
        for part in schema[kind].as_array().into_iter().flatten() {
            add_fields(document, part, (path, is_required), depth + 1, found);
        }
    }
    let required = schema["required"].as_array();
    for (name, inner) in object(&schema["properties"]) {
        let is_required = required.is_some_and(|names| names.iter().any(|one| one == name));
        let path = format!("{path} {name}");
        add_fields(document, inner, (&path, is_required), depth + 1, found);
    }
    for (kind, name) in [("items", "[]"), ("additionalProperties", "{}")] {
        if schema[kind].is_object() {
            let path = format!("{path} {name}");
            add_fields(document, &schema[kind], (&path, false), depth + 1, found);
        }
    }
}

const LIMITS: [&str; 8] = [
    "format",
    "maxItems",
    "maxLength",
    "maximum",
    "minItems",
    "minLength",
    "minimum",
    "pattern",
];

/// The words of a pattern like `^(open|close)$`.
fn alternatives(pattern: &str) -> Option<Vec<String>> {
    let words = pattern.strip_prefix("^(")?.strip_suffix(")$")?.split('|');
    let is_word = |word: &&str| {
        word.chars()
            .all(|letter| letter.is_alphanumeric() || "_-".contains(letter))
    };
    let words: Vec<&str> = words.collect();
    let are_words = words.iter().all(is_word);
    are_words.then(|| words.into_iter().map(str::to_owned).collect())
}

/// Whether a request that kept to the old limit can break the new one.
fn is_stricter(limit: &str, old: Option<&Value>, new: &Value) -> bool {
    let numbers = (old.and_then(Value::as_f64), new.as_f64());
    match numbers {
        (Some(old), Some(new)) if limit.starts_with("max") => new < old,
        (Some(old), Some(new)) => new > old,
        // A pattern or a format: another one can be stricter.
        _ => old != Some(new),
    }
}

#[test]
fn stricter_requests_and_poorer_answers_are_found() {
    use serde_json::json;
    let document = |request: Value, answer: Value| {
        let schema = |properties: Value, required: &str| {
            let schema = json!({"type": "object", "properties": properties, "required": [required]});
            json!({"content": {"application/json": {"schema": schema}}})
        };
        json!({"paths": {"/a": {"post": {
            "requestBody": schema(request, "id"), "responses": {"200": schema(answer, "state")},
        }}}})
    };
    let old = document(
        json!({"id": {"type": "integer", "maximum": 9}, "how": {"type": ["string", "null"]}}),
        json!({"state": {"type": "string", "pattern": "^(held|paid)$"}, "at": {"type": "string"}}),
    );
    assert_eq!(compare(&old, &old), [""; 0]);
    let wider = document(
        json!({"id": {"type": "number", "maximum": 10}, "how": {"type": ["string", "null"]}, "new": {}}),
        json!({"state": {"type": "string", "enum": ["held", "paid", "over"]}, "at": {"type": "string"}, "new": {}}),
    );
    assert_eq!(compare(&old, &wider), [""; 0]);
    let narrower = document(
        json!({"id": {"type": "integer", "maximum": 8}, "how": {"type": "string"}}),
        json!({"state": {"type": ["string", "null"], "enum": ["paid"]}}),
    );
    let changes = [
        r#"request how: type {"null", "string"} -> {"string"}"#,
        "request id: maximum 9 -> 8",
        "answer 200 at is gone",
        r#"answer 200 state: type {"string"} -> {"null", "string"}"#,
        r#"answer 200 state: values ["held"] are gone"#,
    ];
    assert_eq!(
        compare(&old, &narrower),
        changes.map(|change| format!("POST /a: {change}"))
    );
    assert_eq!(compare(&old, &json!({"paths": {}})), ["POST /a: is gone"]);
}
