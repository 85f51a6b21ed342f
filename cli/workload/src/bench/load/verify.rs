//! Compares every seat and every open order with the answers of the run.

use std::time::{Duration, Instant};

use api_types::client::{Call, calls};
use api_types::events::{SeatMap, SeatQuery};
use api_types::orders::OrderState;

use super::Workload;
use super::client::Client;
use super::run_state::{Run, SEATS_PER_SECTION, SECTIONS, section_name};
use crate::bench::harness::{Error, send};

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
        return Err(Error::Failed(format!(
            "{granted_twice} seats were granted twice, {seats} seats and {orders} orders are in the wrong state"
        )));
    }
    let held = run.state().taken.iter().filter(|&&taken| taken).count();
    Ok(held)
}

async fn wrong_seats(clients: &mut [Client], run: &Run) -> Result<u64, Error> {
    let call = calls::seats(&run.event_id)
        .answered_with::<SeatMap>()
        .query(&SeatQuery {
            consistency: Some("linearizable".to_owned()),
            ..SeatQuery::default()
        });
    let map = get(&mut clients[0], &call, "the seat map").await?;
    let taken_letter = match run.workload {
        Workload::Hold => b'H',
        Workload::Flow => b'S',
    };
    let state = run.state();
    let mut wrong = 0;
    for number in 0..SECTIONS {
        let name = section_name(number);
        let states = map.sections.iter().find(|section| section.name == name);
        let states = states.map(|section| section.states.as_str()).unwrap_or_default();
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
        Workload::Hold => OrderState::Pending,
        Workload::Flow => OrderState::Paid,
    };
    let open: Vec<(usize, String)> = run
        .state()
        .open
        .iter()
        .map(|order| (order.client, order.id.clone()))
        .collect();
    let mut wrong = 0;
    for (client, id) in open {
        let order = get(&mut clients[client], &calls::order_show(&id), "an order").await?;
        wrong += u64::from(order.state() != expected);
    }
    Ok(wrong)
}

async fn get<T, Q>(client: &mut Client, call: &Call<T, Q>, what: &'static str) -> Result<T, Error> {
    send(&mut client.connection, call, &client.bearer, what).await
}
