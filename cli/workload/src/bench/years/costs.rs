//! CPU time of a node for a sign-in and for a reservation, over HTTP and one request at a time.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::calls;
use http_client::Connection;
use ops::entropy::random_hex;

use super::{POLL_INTERVAL, TIMEOUT, event_request};
use crate::bench::harness::{Error, Wait, cpu, expect, people};
use crate::client::{Buyer, open_event};

/// Codes that are read from the development mailbox at once. It shows the newest 200.
const CODES_AT_ONCE: usize = 100;
/// The idle node is observed for about as long as the requests take.
const IDLE_TIME_PER_REQUEST: Duration = Duration::from_millis(3);

pub(super) struct Costs {
    pub(super) sign_in_us: f64,
    pub(super) reservation_us: f64,
}

pub(super) async fn measure(node: SocketAddr, pid: u32, count: u32) -> Result<Costs, Error> {
    // With spare seats, so that the last pairs are as easy to find as the first.
    let event = open_event::submit(&[node], &event_request("Probe", 4 * count)).await?;
    let mut person = Buyer::new(node, String::new(), &event.id).repeating();
    let show = calls::event_show(&event.id);
    let wait = Wait::new(TIMEOUT, POLL_INTERVAL);
    while person.call(&show).await.json()["sale"] != "open" {
        wait.pause("a sale to open").await?;
    }
    let buyers = people::with_tokens(&[node], "cost-", count as usize).await?;

    let sign_ins = async {
        let mut connection = [Connection::new(node)];
        let email = |_| format!("{}@example.org", random_hex(8));
        let emails: Vec<_> = (0..count).map(email).collect();
        for emails in emails.chunks(CODES_AT_ONCE) {
            people::sign_in(&mut connection, emails).await?;
        }
        Ok(())
    };
    let sign_in_us = cost_us(pid, count, sign_ins).await?;
    let reservations = async {
        for headers in buyers {
            person.headers = headers;
            expect("a reservation", 201, person.reserve_best(2).await)?;
        }
        Ok(())
    };
    Ok(Costs {
        sign_in_us,
        reservation_us: cost_us(pid, count, reservations).await?,
    })
}

/// CPU time per request, less what the node uses without requests, for example to update its read model.
async fn cost_us(pid: u32, count: u32, requests: impl Future<Output = Result<(), Error>>) -> Result<f64, Error> {
    let (before, started) = (cpu::seconds(pid)?, Instant::now());
    tokio::time::sleep(IDLE_TIME_PER_REQUEST * count).await;
    let idle_share = (cpu::seconds(pid)? - before) / started.elapsed().as_secs_f64();
    let (before, started) = (cpu::seconds(pid)?, Instant::now());
    requests.await?;
    let seconds = cpu::seconds(pid)? - before - idle_share * started.elapsed().as_secs_f64();
    Ok(seconds.max(0.0) * 1e6 / f64::from(count))
}
