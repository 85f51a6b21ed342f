//! Creates an event with the organizer's API, and development tokens for its buyers.

use std::net::SocketAddr;
use std::time::Duration;

use serde_json::{Value, json};

use super::responses::{CreatedEvent, Token};
use super::tickets::TicketKeys;
use super::{ClusterClient, Timeouts, now_ms};
use crate::random::random_hex;
use http_client::{Answer, Request, bearer};

/// Subject of the organizer's development token.
pub const ORGANIZER: &str = "demo-organizer";
const TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(30),
    total: Duration::from_secs(60),
};

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("no node answered the request for {wanted}")]
    Unanswered { wanted: &'static str },
    #[error("the request for {wanted} was answered with status {status}: {body}")]
    Refused {
        wanted: &'static str,
        status: u16,
        /// The first 400 characters.
        body: String,
    },
}

#[derive(Debug)]
pub struct OpenedEvent {
    pub id: String,
    /// The keys that verify its tickets.
    pub ticket_keys: TicketKeys,
    /// The organizer's `Authorization` header line.
    pub organizer_header: String,
}

/// The body of `POST /api/v1/events` for an event without a waiting room that opened a minute ago.
pub fn event_on_sale(
    name: &str,
    venue: &str,
    hold_seconds: u32,
    (max_per_order, max_per_buyer): (u32, u32),
    sections: Value,
) -> Value {
    json!({
        "name": name,
        "venue": venue,
        "opens_at": rfc3339(now_ms() - 60_000),
        "currency": "EUR",
        "hold_seconds": hold_seconds,
        "max_per_order": max_per_order,
        "max_per_buyer": max_per_buyer,
        "queue": null,
        "sections": sections,
    })
}

/// Formats milliseconds since the Unix epoch as the API expects them.
pub fn rfc3339(at_ms: i64) -> String {
    let at = jiff::Timestamp::from_millisecond(at_ms)
        .expect("the current time plus some days is in range");
    format!("{at:.3}")
}

/// Creates an event; `event` is the body of `POST /api/v1/events`.
pub async fn create(addresses: &[SocketAddr], event: &Value) -> Result<OpenedEvent, Error> {
    create_with_key(addresses, event, &random_hex(8)).await
}

/// The same with this `Idempotency-Key`, from which the event's id follows.
pub async fn create_with_key(
    addresses: &[SocketAddr],
    event: &Value,
    key: &str,
) -> Result<OpenedEvent, Error> {
    let client = ClusterClient::new(addresses, 1);
    let organizer = bearer(&token(&client, ORGANIZER, "organizer").await?);
    let headers = format!("{organizer}Idempotency-Key: {key}\r\n");
    let body = event.to_string();
    let request = Request::post("/api/v1/events", body.as_bytes()).with_headers(&headers);
    let created: CreatedEvent = call_json(&client, &request, 201, "an event").await?;
    let request = Request::get("/.well-known/usher-ticket-keys.json");
    let keys = call(&client, &request, 200, "the ticket keys").await?;
    let keys = TicketKeys::parse(&keys.body).ok_or_else(|| refused("the ticket keys", &keys))?;
    Ok(OpenedEvent {
        id: created.event_id,
        ticket_keys: keys,
        organizer_header: organizer,
    })
}

/// Stores a hall plan and returns its id; `plan` is the body of `POST /api/v1/charts`.
pub async fn store_chart(addresses: &[SocketAddr], plan: &str) -> Result<String, Error> {
    let client = ClusterClient::new(addresses, 1);
    let organizer = bearer(&token(&client, ORGANIZER, "organizer").await?);
    let request = Request::post("/api/v1/charts", plan.as_bytes()).with_headers(&organizer);
    let stored: Value = call_json(&client, &request, 201, "a hall plan").await?;
    let id = stored["chart_id"].as_str();
    Ok(id.unwrap_or_default().to_owned())
}

/// Makes a setup code for a door, and returns the address that turns a phone into its scanner.
pub async fn setup_door(
    addresses: &[SocketAddr],
    event: &OpenedEvent,
    door: &str,
) -> Result<String, Error> {
    let client = ClusterClient::new(addresses, 1);
    let path = format!("/api/v1/events/{}/gate/setups", event.id);
    let body = json!({ "door": door }).to_string();
    let request = Request::post(&path, body.as_bytes()).with_headers(&event.organizer_header);
    let setup: Value = call_json(&client, &request, 201, "a setup code").await?;
    Ok(setup["url"].as_str().unwrap_or_default().to_owned())
}

/// Obtains a development token for a subject with the role `buyer` or `organizer`.
pub async fn token(client: &ClusterClient, subject: &str, role: &str) -> Result<String, Error> {
    let body = json!({ "subject": subject, "role": role }).to_string();
    let request = Request::post("/dev/token", body.as_bytes());
    let token: Token = call_json(client, &request, 200, "a token").await?;
    Ok(token.token)
}

async fn call_json<T: serde::de::DeserializeOwned>(
    client: &ClusterClient,
    request: &Request<'_>,
    status: u16,
    wanted: &'static str,
) -> Result<T, Error> {
    let answer = call(client, request, status, wanted).await?;
    answer.json().map_err(|_| refused(wanted, &answer))
}

async fn call(
    client: &ClusterClient,
    request: &Request<'_>,
    status: u16,
    wanted: &'static str,
) -> Result<Answer, Error> {
    let answered = client.call(0, request, TIMEOUTS).await;
    let answer = answered.map_err(|_| Error::Unanswered { wanted })?.answer;
    if answer.status == status {
        Ok(answer)
    } else {
        Err(refused(wanted, &answer))
    }
}

fn refused(wanted: &'static str, answer: &Answer) -> Error {
    let body = String::from_utf8_lossy(&answer.body);
    Error::Refused {
        wanted,
        status: answer.status,
        body: body.chars().take(400).collect(),
    }
}
