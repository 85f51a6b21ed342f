//! Goal: `api/openapi.json`, which the program embeds, describes the route table and its types, and each row agrees
//! with its types.
//! Method: the document is generated from the rows, and compared with the file.

mod operation;
mod rows;

use std::collections::BTreeMap;

use serde_json::{Value, json};

use self::operation::Operation;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../api/openapi.json");
const RENEW: &str = "cargo xtask check api-types renew_the -- --run-ignored=only";

/// Each parameter, response and field of a schema is at this depth, and gets one line.
const LINE_DEPTH: usize = 5;

fn document() -> Value {
    let (mut paths, mut schemas) = (json!({}), BTreeMap::new());
    for operation in rows::operations() {
        let operation = operation.with_common_headers();
        for (name, schema) in operation.schemas {
            let known = schemas.entry(name.clone()).or_insert_with(|| schema.clone());
            assert!(
                *known == schema,
                "two schemas are named {name}: rename one with `#[schema(as = ...)]`"
            );
        }
        paths[operation.row.path][operation.row.method.to_lowercase()] = operation.json;
    }
    let bearer = |description| json!({"type": "http", "scheme": "bearer", "description": description});
    let header =
        |name, description| json!({"type": "apiKey", "in": "header", "name": name, "description": description});
    let license = env!("CARGO_PKG_LICENSE");
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Usher",
            "description": "Selling seats when everyone comes at once.",
            "license": {"name": license, "identifier": license},
            "version": "set by the node",
        },
        "servers": [{"url": "/", "description": "This node"}],
        "paths": paths,
        "components": {
            "schemas": schemas,
            "securitySchemes": {
                "bearer": bearer("A session token, an API key, or a token of the operator's identity provider"),
                "queue_token": bearer("The token from joining a waiting room"),
                "webhook_signature": header("Usher-Signature", "t=<seconds>,v1=<HMAC-SHA256 of the body, hexadecimal>"),
                "pass_token": header("Authorization", "`ApplePass`, a space, and the authentication token of the pass"),
            },
        },
    })
}

/// JSON with sorted fields, in lines that make a readable diff.
fn lines(value: &Value, depth: usize) -> String {
    let line = |value| lines(value, depth + 1);
    let (open, items, close): (_, Vec<_>, _) = match value {
        Value::Object(fields) if depth < LINE_DEPTH && !fields.is_empty() => {
            let field = |(name, value)| format!("{}: {}", json!(name), line(value));
            ('{', fields.iter().map(field).collect(), '}')
        }
        Value::Array(items) if depth < LINE_DEPTH && items.len() > 1 && items[0].is_object() => {
            ('[', items.iter().map(line).collect(), ']')
        }
        _ => return value.to_string(),
    };
    let indent = " ".repeat(depth);
    let items = items.join(&format!(",\n{indent} "));
    format!("{open}\n{indent} {items}\n{indent}{close}")
}

fn text() -> String {
    let mut document = document();
    document.sort_all_objects();
    lines(&document, 0) + "\n"
}

/// Writes the file again after a route, a type or one of their comments has changed.
#[test]
#[ignore = "it changes a file of the project"]
fn renew_the_openapi_document() {
    std::fs::write(FILE, text()).expect("the project can be written to");
}

#[test]
fn the_embedded_document_describes_the_rows_and_their_types() {
    let present = std::fs::read_to_string(FILE).expect("the project can be read");
    assert!(present == text(), "{FILE} is out of date: {RENEW}");
}

/// Names of the fields of a request's query, and of its JSON body.
fn request_fields(operation: &Operation) -> (Vec<&str>, Vec<&str>) {
    let parameters = operation.json["parameters"].as_array().into_iter().flatten();
    let query = parameters.filter(|parameter| parameter["in"] == "query");
    let query = query.filter_map(|parameter| parameter["name"].as_str());
    let body = &operation.json["requestBody"]["content"]["application/json"]["schema"]["$ref"];
    let name = body.as_str().and_then(|path| path.rsplit('/').next());
    let schema = operation.schemas.iter().find(|(known, _)| Some(&**known) == name);
    let body = schema.and_then(|(_, schema)| schema["properties"].as_object());
    let body = body.into_iter().flatten().map(|(name, _)| &**name);
    (query.collect(), body.collect())
}

/// The scopes with which a route finds the event that its requests name, or states that it does not need to.
fn possible_scopes(operation: &Operation) -> &'static [&'static str] {
    let before_id = operation.row.path.split_once("/{id}");
    let collection = before_id.and_then(|(before, _)| before.rsplit('/').next());
    let (query, body) = request_fields(operation);
    let has = |fields: &[&str], names: &[&str]| fields.iter().any(|field| names.contains(field));
    let other_ids = [
        "events",
        "event_ids",
        "order_id",
        "order_ids",
        "ticket_id",
        "ticket_ids",
    ];
    match collection {
        Some("events") => &["Event", "Live"],
        Some("orders") => &["Order", "Live"],
        // The serial number of a pass is the id of its ticket.
        Some("tickets" | "{pass_type}") => &["Ticket", "Live"],
        _ if operation.row.access == "QueueToken" => &["QueueToken", "Live"],
        _ if has(&body, &["event_id", "ticket_ids", "tickets"]) => &["Body", "Live"],
        _ if has(&query, &["event_id"]) => &["Query", "Live"],
        // `api/src/scope.rs` does not read these fields.
        _ if has(&query, &other_ids) || has(&body, &other_ids) => &["Live"],
        _ => &["NoEvent"],
    }
}

#[test]
fn every_row_agrees_with_its_path_and_its_types() {
    for operation in rows::operations() {
        let (row, json, name) = (&operation.row, &operation.json, operation.row.name);
        let scopes = possible_scopes(&operation);
        assert!(
            scopes.contains(&row.scope),
            "the scope of {name} must be one of {scopes:?}"
        );

        let segments = row.path.split('/');
        let in_path = segments.filter_map(|segment| segment.strip_prefix('{')?.strip_suffix('}'));
        assert_eq!(Vec::from_iter(in_path), row.parameters, "the parameters of {name}");

        assert_eq!(
            row.has_body,
            json["requestBody"].is_object(),
            "{name} needs `openapi: [upload(...)]`"
        );
        let content = &json["responses"][row.status.to_string()]["content"];
        assert_ne!(
            *content,
            json!({}),
            "{name} needs the media type of its answer in `openapi`"
        );
        let needs_caller = row.arguments.iter().any(|name| ["caller", "audit"].contains(name));
        let has_caller = json["security"][0]["bearer"].is_array();
        assert!(
            has_caller || !needs_caller,
            "the access rule of {name} authenticates no caller"
        );
    }
}

/// Routes of staff that are no `GET` and write no audit entry: three that change nothing, the scans, and three that are
/// made for buyers.
#[rustfmt::skip] // a list of names
const WITHOUT_AUDIT: &[&str] = &[
    "guest_list_preview", "reseating", "review_trial", "gate_scans", "order_ticket_types", "order_voucher", "ticket_renew",
];

/// Routes whose service refuses an archived event, or opens its archive itself.
#[rustfmt::skip] // a list of names
const HANDLES_ARCHIVE: &[&str] = &[
    "event_archive", "event_archive_show", "event_restore", "feed_read", "letter_create", "letters_list", "lists", "member_change",
    "member_invite", "news_consent_give", "office_reserve", "queue_join", "queue_join_unverified", "queue_status", "reserve", "standby_join",
    "subscription_change", "subscription_create", "event_settlement", "settlement_recipients", "settlement_recipients_set",
];

/// The compiler warns of a service that does not use its argument `audit`.
#[test]
fn only_listed_rows_omit_the_audit_entry_or_the_archive() {
    for Operation { row, .. } in rows::operations() {
        let name = row.name;
        let is_for_staff = ["ORGANIZERS", "ORDER_FILES", "DOORS"].contains(&row.access);
        assert_eq!(
            is_for_staff && row.method != "GET" && !row.arguments.contains(&"audit"),
            WITHOUT_AUDIT.contains(&name),
            "{name} needs either the argument `audit` or a place in WITHOUT_AUDIT"
        );
        assert_eq!(
            row.scope == "Live",
            HANDLES_ARCHIVE.contains(&name),
            "with `scope: Live`, the service of {name} must handle archived events: list it in HANDLES_ARCHIVE once it does"
        );
    }
}
