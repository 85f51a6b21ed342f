//! Creates an event with the organizer's API, and development tokens for its buyers.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::auth::TokenRequest;
use api_types::client::{Call, calls};
use api_types::events::CreateRequest;
use api_types::gate::SetupRequest;
use bytes::Bytes;
use http_client::{Answer, bearer};
use ops::entropy::random_hex;
use serde::Deserialize;
use serde_json::{Value, json};

use super::api_adapter;
use super::requests::TicketLimits;
use super::tickets::TicketKeys;
use super::{ClusterClient, Timeouts, requests};

/// Subject of the organizer's development token.
pub const ORGANIZER: &str = "demo-organizer";
const TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(30),
    total: Duration::from_secs(60),
};

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("the event is not valid: {0}")]
    Invalid(#[from] serde_json::Error),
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

/// [`requests::event`] as a JSON document, for [`create`].
pub fn event_on_sale(name: &str, venue: &str, hold_seconds: u32, limits: TicketLimits, sections: Value) -> Value {
    let mut event = json!(requests::event(name, venue, hold_seconds, limits, Vec::new()));
    event["sections"] = sections;
    event
}

/// Formats milliseconds since the Unix epoch as the API expects them.
pub fn rfc3339(at_ms: i64) -> String {
    let at = jiff::Timestamp::from_millisecond(at_ms).expect("the current time plus some days is in range");
    format!("{at:.3}")
}

/// Creates an event.
pub async fn submit(addresses: &[SocketAddr], event: &CreateRequest) -> Result<OpenedEvent, Error> {
    submit_as(addresses, ORGANIZER, event).await
}

/// Creates an event in the house of the organizer with this subject.
pub async fn submit_as(addresses: &[SocketAddr], organizer: &str, event: &CreateRequest) -> Result<OpenedEvent, Error> {
    submit_with_key(addresses, organizer, event, &random_hex(8)).await
}

/// Creates an event that is written as a JSON document, as examples and tests are.
pub async fn create(addresses: &[SocketAddr], event: &Value) -> Result<OpenedEvent, Error> {
    create_with_key(addresses, event, &random_hex(8)).await
}

/// The same with this `Idempotency-Key`, from which the event's id follows.
pub async fn create_with_key(addresses: &[SocketAddr], event: &Value, key: &str) -> Result<OpenedEvent, Error> {
    let event = CreateRequest::deserialize(event)?;
    submit_with_key(addresses, ORGANIZER, &event, key).await
}

async fn submit_with_key(
    addresses: &[SocketAddr],
    organizer: &str,
    event: &CreateRequest,
    key: &str,
) -> Result<OpenedEvent, Error> {
    let client = ClusterClient::new(addresses, 1);
    let organizer = bearer(&token(&client, organizer, "organizer").await?);
    let headers = format!("{organizer}Idempotency-Key: {key}\r\n");
    let created = send(&client, &calls::event_create(event), &headers, 201, "an event").await?;
    // The verification of tickets shares no code with the server, so it parses the keys itself.
    let keys = calls::ticket_keys().unparsed();
    let wanted = "the ticket keys";
    let keys = send(&client, &keys, "", 200, wanted).await?;
    Ok(OpenedEvent {
        id: created.event_id,
        ticket_keys: TicketKeys::parse(&keys).ok_or_else(|| refused(wanted, 200, &keys))?,
        organizer_header: organizer,
    })
}

/// Stores a hall plan and returns its id.
pub async fn store_chart(addresses: &[SocketAddr], plan: &str) -> Result<String, Error> {
    let client = ClusterClient::new(addresses, 1);
    let organizer = bearer(&token(&client, ORGANIZER, "organizer").await?);
    let call = calls::chart_create(Bytes::from(plan.to_owned()));
    let stored = send(&client, &call, &organizer, 201, "a hall plan").await?;
    Ok(stored.chart_id.unwrap_or_default())
}

/// Makes a setup code for a door, and returns the address that turns a phone into its scanner.
pub async fn setup_door(addresses: &[SocketAddr], event: &OpenedEvent, door: &str) -> Result<String, Error> {
    let client = ClusterClient::new(addresses, 1);
    let door = door.to_owned();
    let call = calls::gate_setup_create(&event.id, &SetupRequest { door });
    let setup = send(&client, &call, &event.organizer_header, 201, "a setup code").await?;
    Ok(setup.url.unwrap_or_default())
}

/// Obtains a development token for a subject with the role `buyer` or `organizer`.
pub async fn token(client: &ClusterClient, subject: &str, role: &str) -> Result<String, Error> {
    let call = calls::dev_token(&TokenRequest {
        subject: subject.to_owned(),
        role: role.to_owned(),
    });
    Ok(send(client, &call, "", 200, "a token").await?.token)
}

/// Sends a call that must be answered with status `expected`.
pub(crate) async fn send<T, Q>(
    client: &ClusterClient,
    call: &Call<T, Q>,
    headers: &str,
    expected: u16,
    wanted: &'static str,
) -> Result<T, Error> {
    let answered = client.call(0, &api_adapter::request(call, headers), TIMEOUTS).await;
    let Answer { status, body, .. } = answered.map_err(|_| Error::Unanswered { wanted })?.answer;
    match api_adapter::answer(call, status, &body) {
        Ok(answer) if status == expected => Ok(answer),
        _ => Err(refused(wanted, status, &body)),
    }
}

fn refused(wanted: &'static str, status: u16, body: &[u8]) -> Error {
    let body = String::from_utf8_lossy(body);
    Error::Refused {
        wanted,
        status,
        body: body.chars().take(400).collect(),
    }
}
