//! Sells an event whose tickets cost nothing, and fetches the codes.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::client::{Call, calls};
use api_types::orders::PayRequest;
use futures::{StreamExt, TryStreamExt, stream};
use http_client::bearer;

use crate::bench::harness::{Error, ask_cluster};
use crate::client::requests::TicketLimits;
use crate::client::{ClusterClient, Timeouts, open_event, requests};

/// For a phone that waits at a door.
const TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(30),
    total: Duration::from_secs(30),
};
const SEATS_PER_ORDER: usize = 8;
const BUYERS_AT_ONCE: usize = 48;

pub struct Sold {
    pub event: String,
    /// The organizer's `Authorization` header line.
    pub organizer: String,
    /// Contents of the QR codes.
    pub codes: Vec<String>,
}

pub async fn send<T, Q>(client: &ClusterClient, node: usize, call: &Call<T, Q>, headers: &str) -> Result<T, Error> {
    let answer = ask_cluster(client, node, call, headers, TIMEOUTS).await?;
    answer.of(call).ok_or_else(|| Error::refused(call.target(), &answer))
}

pub async fn sell(addresses: &[SocketAddr], client: &ClusterClient, people: usize) -> Result<Sold, Error> {
    let capacity = u32::try_from(people).unwrap_or(u32::MAX);
    let sections = vec![requests::standing_section("Hall".to_owned(), capacity, 0)];
    let most = SEATS_PER_ORDER as u16;
    let event = requests::event(
        "Evening",
        "Hall",
        600,
        TicketLimits {
            per_order: most,
            per_buyer: most,
        },
        sections,
    );
    let event = open_event::submit(addresses, &event).await?;
    let orders = people.div_ceil(SEATS_PER_ORDER);
    let buy = |number: usize| {
        let id = &event.id;
        let count = SEATS_PER_ORDER.min(people - number * SEATS_PER_ORDER);
        async move { buy(client, id, number, count).await }
    };
    let bought = stream::iter(0..orders).map(buy).buffered(BUYERS_AT_ONCE);
    let codes: Vec<Vec<String>> = bought.try_collect().await?;
    Ok(Sold {
        organizer: event.organizer_header,
        event: event.id,
        codes: codes.concat(),
    })
}

async fn buy(client: &ClusterClient, event: &str, number: usize, count: usize) -> Result<Vec<String>, Error> {
    let token = open_event::token(client, &format!("guest-{number}"), "buyer").await?;
    let headers = bearer(&token);
    let reserve = calls::reserve(&requests::best_seats(event, count as u8));
    let order = send(client, number, &reserve, &headers).await?;
    let free = PayRequest {
        account: None,
        payment_method: None,
        price: None,
    };
    let pay = calls::order_pay(&order.order_id, &free);
    let paid = send(client, number, &pay, &headers).await?;
    let mut codes = Vec::with_capacity(count);
    for ticket in &paid.ticket_ids {
        let show = calls::ticket_show(ticket);
        let code = send(client, number, &show, &headers).await?.code;
        if code.is_empty() {
            return Err(Error::Failed(format!("ticket {ticket} has no code")));
        }
        codes.push(code);
    }
    Ok(codes)
}
