//! Compares every seat and every open order with the answers of the run.

use std::time::{Duration, Instant};

use serde::Deserialize;

use super::client::{Client, unexpected};
use super::run_state::{Run, SEATS_PER_SECTION, SECTIONS, section_name};
use super::{Error, Workload};
use crate::client::responses::{Order as OrderDocument, SeatMap};
use http_client::Request;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// A release is answered when the order's home shard has committed it. The shards that own the seats follow a
/// moment later.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(10);

/// Returns the number of taken seats.
pub(super) async fn verify(clients: &mut [Client], run: &Run) -> Result<usize, Error> {
    let granted_twice = run.state().granted_twice;
    let start = Instant::now();
    let seats = loop {
        let wrong = wrong_seats(clients, run).await?;
        if wrong == 0 || start.elapsed() > SETTLE_TIMEOUT {
            break wrong;
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    };
    let orders = wrong_orders(clients, run).await?;
    if granted_twice + seats + orders > 0 {
        return Err(Error::Inconsistent {
            granted_twice,
            seats,
            orders,
        });
    }
    let held = run.state().taken.iter().filter(|&&taken| taken).count();
    Ok(held)
}

async fn wrong_seats(clients: &mut [Client], run: &Run) -> Result<u64, Error> {
    let path = format!(
        "/api/v1/events/{}/seats?consistency=linearizable",
        run.event_id
    );
    let map: SeatMap = get(&mut clients[0], &path, "the seat map").await?;
    let taken_letter = match run.workload {
        Workload::Hold => b'H',
        Workload::Flow => b'S',
    };
    let state = run.state();
    let mut wrong = 0;
    for number in 0..SECTIONS {
        let name = section_name(number);
        let states = map.sections.iter().find(|section| section.name == name);
        let states = states
            .and_then(|section| section.states.as_deref())
            .unwrap_or_default();
        let width = SEATS_PER_SECTION as usize;
        let expected = &state.taken[number as usize * width..][..width];
        let actual = states.bytes().chain(std::iter::repeat(b'?'));
        let letter = |taken: &bool| if *taken { taken_letter } else { b'A' };
        wrong += expected
            .iter()
            .zip(actual)
            .filter(|(taken, actual)| letter(taken) != *actual)
            .count();
    }
    Ok(wrong as u64)
}

async fn wrong_orders(clients: &mut [Client], run: &Run) -> Result<u64, Error> {
    let expected = match run.workload {
        Workload::Hold => "pending",
        Workload::Flow => "paid",
    };
    let open: Vec<(usize, String)> = run
        .state()
        .open
        .iter()
        .map(|order| (order.client, order.id.clone()))
        .collect();
    let mut wrong = 0;
    for (client, id) in open {
        let path = format!("/api/v1/orders/{id}");
        let order: OrderDocument = get(&mut clients[client], &path, "an order").await?;
        wrong += u64::from(order.status != expected);
    }
    Ok(wrong)
}

async fn get<T: for<'a> Deserialize<'a>>(
    client: &mut Client,
    path: &str,
    what: &'static str,
) -> Result<T, Error> {
    let request = Request::get(path).with_headers(&client.bearer);
    let reply = client.connection.call(&request, REQUEST_TIMEOUT).await;
    let reply = reply.map_err(|source| Error::Call { what, source })?;
    if reply.status != 200 {
        return Err(unexpected(what, &reply));
    }
    serde_json::from_slice(reply.body).map_err(|_| unexpected(what, &reply))
}
