//! Prepares a load run: creates the event, and a buyer for each client.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::{CreateRequest, SaleState, SectionRequest};
use http_client::{Connection, bearer};

use super::client::Client;
use super::run_state::{ROWS_PER_SECTION, SEATS_PER_ROW, SECTIONS, section_name};
use super::{Error, Plan};
use crate::client::{ClusterClient, adapter, open_event, requests};
use crate::random::random_hex;

const OPENING_TIMEOUT: Duration = Duration::from_secs(20);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Returns the event's id, once every target sells it, and the clients.
pub(super) async fn prepare(plan: &Plan) -> Result<(String, Vec<Client>), Error> {
    let opened = open_event::submit(&plan.targets, &event(plan.spread)).await?;
    for &target in &plan.targets {
        await_open(target, &opened.id).await?;
    }
    let client = ClusterClient::new(&plan.targets, 1);
    let run = random_hex(4);
    let mut clients = Vec::new();
    for number in 0..plan.clients {
        let subject = format!("bench-{run}-{number}");
        let token = open_event::token(&client, &subject, "buyer").await?;
        let target = plan.targets[number % plan.targets.len()];
        clients.push(Client::new(
            number,
            target,
            bearer(&token),
            opened.organizer_header.clone(),
        ));
    }
    Ok((opened.id, clients))
}

fn event(spread: u16) -> CreateRequest {
    CreateRequest {
        spread: Some(spread),
        ..requests::event("Bench", "Bench", 600, (4, 65_535), sections())
    }
}

pub(super) fn sections() -> Vec<SectionRequest> {
    let section = |name| requests::seated_section(name, ROWS_PER_SECTION, SEATS_PER_ROW, 1_000);
    (0..SECTIONS).map(section_name).map(section).collect()
}

/// Waits until a node has installed the event and sells it.
pub(crate) async fn await_open(target: SocketAddr, event: &str) -> Result<(), Error> {
    let (start, call) = (Instant::now(), calls::event_show(event));
    let mut connection = Connection::new(target);
    loop {
        let reply = connection
            .call(&adapter::request(&call, ""), REQUEST_TIMEOUT)
            .await;
        let (status, body) = match reply {
            Ok(reply) => (
                reply.status,
                String::from_utf8_lossy(reply.body).into_owned(),
            ),
            Err(source) => {
                return Err(Error::Call {
                    what: "the event",
                    source,
                });
            }
        };
        let event = adapter::answer(&call, status, body.as_bytes());
        if event.is_ok_and(|event| event.sale() == SaleState::Open) {
            return Ok(());
        }
        if start.elapsed() > OPENING_TIMEOUT {
            let body = body.chars().take(200).collect();
            return Err(Error::Unexpected {
                what: "the event",
                status,
                body,
            });
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}
