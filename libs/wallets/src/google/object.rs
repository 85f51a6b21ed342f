//! An event and a ticket as Google describes them (`EventTicketClass`, `EventTicketObject`).

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use serde::Serialize;
use serde_json::{Value, json};

use super::{Design, Text, TextValue};
use crate::{ChangingDigits, Ticket};

/// Long texts would make the link too long for browsers.
const TERMS_CHARS_MAX: usize = 200;
/// 66 bits of a hash, which changes of a ticket cannot meet twice.
const HASH_CHARS: usize = 11;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Class<'a> {
    issuer_name: &'a str,
    review_status: &'static str,
    event_name: Text<'a>,
    event_id: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    venue: Option<Venue<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    date_time: Option<Times<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fine_print: Option<Text<'a>>,
    hex_background_color: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    logo: Option<Value>,
    confirmation_code_label: &'static str,
    gate_label: &'static str,
}

/// Google requires both.
#[derive(Serialize)]
struct Venue<'a> {
    name: Text<'a>,
    address: Text<'a>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Times<'a> {
    start: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    doors_open: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    end: Option<&'a str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Object<'a> {
    class_id: &'a str,
    state: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    barcode: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rotating_barcode: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seat_info: Option<Seat<'a>>,
    reservation_info: Value,
    ticket_holder_name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket_type: Option<Text<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text_modules_data: Option<Value>,
}

#[derive(Serialize)]
struct Seat<'a> {
    section: Text<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    row: Option<Text<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seat: Option<Text<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    gate: Option<Text<'a>>,
}

/// The event's class and the ticket's object, each with its id.
pub(super) fn ticket(issuer: &str, ticket: &Ticket, design: &Design<'_>) -> (Value, Value) {
    let language = design.language;
    let text = |value| Text {
        default_value: TextValue { language, value },
    };
    let (event, place) = (&ticket.event, &ticket.place);
    let terms = fine_print(&event.terms, &event.terms_continued);
    let [red, green, blue] = event.colours.ground;
    let has_place = !event.venue.is_empty() && !event.address.is_empty();
    let class = Class {
        issuer_name: &event.seller,
        review_status: "UNDER_REVIEW",
        event_name: text(&event.name),
        event_id: &event.id,
        venue: has_place.then(|| Venue {
            name: text(&event.venue),
            address: text(&event.address),
        }),
        date_time: event.starts_at.as_deref().map(|start| Times {
            start,
            doors_open: event.doors_at.as_deref(),
            end: event.ends_at.as_deref(),
        }),
        fine_print: Some(terms.as_str()).filter(|terms| !terms.is_empty()).map(text),
        hex_background_color: format!("#{red:02x}{green:02x}{blue:02x}"),
        logo: design.logo.map(|uri| json!({ "sourceUri": { "uri": uri } })),
        confirmation_code_label: "ORDER_NUMBER",
        gate_label: "ENTRANCE",
    };
    let class = with_id(issuer, &event.id, json!(class));
    let object = Object {
        class_id: class["id"].as_str().expect("it has just been given one"),
        state: if ticket.is_void { "INACTIVE" } else { "ACTIVE" },
        barcode: Some(ticket)
            .filter(|ticket| !ticket.is_void && ticket.changing.is_none())
            .map(|ticket| {
                json!({
                    "type": "QR_CODE",
                    "value": ticket.code,
                    "alternateText": ticket.short_code,
                })
            }),
        rotating_barcode: ticket
            .changing
            .as_ref()
            .filter(|_| !ticket.is_void)
            .map(|changing| rotating(&ticket.code, changing)),
        seat_info: (!place.section.is_empty()).then(|| Seat {
            section: text(&place.section),
            row: place.row.as_deref().map(text),
            seat: place.seat.as_deref().map(text),
            gate: place.door.as_deref().map(text),
        }),
        reservation_info: json!({ "confirmationCode": ticket.order.name }),
        ticket_holder_name: &ticket.holder,
        ticket_type: ticket.kind.as_deref().map(text),
        text_modules_data: ticket.days.as_ref().map(|days| json!([{ "id": "days", "body": days }])),
    };
    let object = with_id(issuer, &ticket.id, json!(object));
    (class, object)
}

/// The terms, or their first words and where the rest is.
fn fine_print(terms: &str, continued: &str) -> String {
    let Some((end, _)) = terms.char_indices().nth(TERMS_CHARS_MAX) else {
        return terms.to_owned();
    };
    let words = terms[..end].rsplit_once(char::is_whitespace);
    let words = words.map_or(&terms[..end], |(words, _)| words);
    format!("{words}… {continued}")
}

/// A code whose digits the phone replaces by itself (`RotatingBarcode`).
fn rotating(code: &str, changing: &ChangingDigits) -> Value {
    json!({
        "type": "QR_CODE",
        "valuePattern": format!("{code}/{{totp_value_0}}"),
        "totpDetails": {
            "periodMillis": changing.period_ms.to_string(),
            "algorithm": "TOTP_SHA1",
            "parameters": [{ "key": changing.secret, "valueLength": changing.length }],
        },
    })
}

/// Adds the id `ISSUER.NAME-HASH`.
fn with_id(issuer: &str, name: &str, mut content: Value) -> Value {
    let hash = digest(&SHA256, content.to_string().as_bytes());
    let hash = URL_SAFE_NO_PAD.encode(hash);
    content["id"] = json!(format!("{issuer}.{name}-{}", &hash[..HASH_CHARS]));
    content
}
