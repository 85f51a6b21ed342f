//! Sells an event whose tickets cost nothing, and fetches the codes.

use std::net::SocketAddr;

use futures::{StreamExt, TryStreamExt, stream};
use http_client::{Request, bearer};
use serde_json::{Value, json};

use super::{DEADLINE, Error};
use crate::client::{ClusterClient, Timeouts, open_event};

const SEATS_PER_ORDER: usize = 8;
const BUYERS_AT_ONCE: usize = 48;

pub struct Sold {
    pub event: String,
    /// The organizer's `Authorization` header line.
    pub organizer: String,
    /// Contents of the QR codes.
    pub codes: Vec<String>,
}

pub async fn call(
    client: &ClusterClient,
    node: usize,
    method: &str,
    path: &str,
    headers: &str,
    body: &Value,
) -> Result<Value, Error> {
    let body = match body {
        Value::Null => Vec::new(),
        body => body.to_string().into_bytes(),
    };
    let request = Request {
        method,
        path,
        headers,
        body: &body,
    };
    let timeouts = Timeouts {
        attempt: DEADLINE,
        total: DEADLINE,
    };
    let answer = client.call(node, &request, timeouts).await;
    let answer = answer.map_err(|_| Error::Unanswered {
        path: path.to_owned(),
    })?;
    let answer = answer.answer;
    match answer.json() {
        Ok(document) if answer.status < 300 => Ok(document),
        _ => Err(Error::Refused {
            path: path.to_owned(),
            status: answer.status,
            body: String::from_utf8_lossy(&answer.body)
                .chars()
                .take(400)
                .collect(),
        }),
    }
}

pub async fn sell(
    addresses: &[SocketAddr],
    client: &ClusterClient,
    people: usize,
) -> Result<Sold, Error> {
    let sections = json!([{"name": "Hall", "capacity": people, "price": 0, "tier": 0}]);
    let most = SEATS_PER_ORDER as u32;
    let event = open_event::event_on_sale("Evening", "Hall", 600, (most, most), sections);
    let event = open_event::create(addresses, &event).await?;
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

async fn buy(
    client: &ClusterClient,
    event: &str,
    number: usize,
    count: usize,
) -> Result<Vec<String>, Error> {
    let token = open_event::token(client, &format!("guest-{number}"), "buyer").await?;
    let headers = bearer(&token);
    let want = json!({"event_id": event, "best_available": {"count": count}});
    let reserve = "/api/v1/seats/reserve";
    let order = call(client, number, "POST", reserve, &headers, &want).await?;
    let id = order["order_id"].as_str().unwrap_or_default();
    let pay = format!("/api/v1/orders/{id}/pay");
    let paid = call(client, number, "POST", &pay, &headers, &json!({})).await?;
    let mut codes = Vec::with_capacity(count);
    for ticket in paid["ticket_ids"].as_array().into_iter().flatten() {
        let path = format!("/api/v1/tickets/{}", ticket.as_str().unwrap_or_default());
        let shown = call(client, number, "GET", &path, &headers, &Value::Null).await?;
        let code = shown["code"].as_str().ok_or(Error::Incomplete {
            path,
            what: "a code",
        })?;
        codes.push(code.to_owned());
    }
    Ok(codes)
}
