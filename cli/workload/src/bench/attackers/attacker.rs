//! Behaviour of attackers: ten tabs, another address with each request, requests without a pause, requests that are
//! repeated and requests that never end. Half of them hold as many seats as they can and never pay; the others pay in
//! the last second.

use std::sync::atomic::Ordering;
use std::time::Duration;

use api_types::client::calls;
use api_types::queue::JoinQuery;
use http_client::{Connection, bearer};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::task::JoinSet;

use super::HOLD;
use super::person::{Person, address};
use crate::client::api_adapter;
use crate::client::requests;

const TABS: usize = 10;
/// Pause between two requests of a program that waits for seats.
const REFRESH_MS: u64 = 100;
/// Requests of one attacker that are sent slowly.
const SLOW_REQUESTS: usize = 5;

pub(super) struct Attacker {
    person: Person,
    number: usize,
}

impl Attacker {
    pub(super) fn new(person: Person, number: usize) -> Self {
        Self { person, number }
    }

    pub(super) async fn run(mut self) {
        // They end with this task.
        let mut others = JoinSet::new();
        for _ in 0..SLOW_REQUESTS {
            others.spawn(send_slowly(self.node()));
        }
        let Some(token) = self.person.enter().await else {
            return;
        };
        for tab in 0..TABS {
            others.spawn(self.tab(token.clone(), tab));
        }
        let pays = self.number.is_multiple_of(2);
        while !self.person.sale.is_over() {
            self.change_address();
            let Some(order) = self.person.reserve(&token, 4).await else {
                self.person.sale.refused.fetch_add(1, Ordering::Relaxed);
                self.person.pause(REFRESH_MS, REFRESH_MS).await;
                continue;
            };
            if !pays {
                tokio::time::sleep(HOLD).await;
                continue;
            }
            tokio::time::sleep(HOLD.saturating_sub(Duration::from_secs(1))).await;
            let method = format!("pm_card_{}", self.number);
            if self.person.pay(&order, &method).await {
                let bought = &self.person.sale.bought_by_attackers;
                bought.fetch_add(4, Ordering::Relaxed);
            }
        }
    }

    fn node(&self) -> std::net::SocketAddr {
        let nodes = &self.person.sale.nodes;
        nodes[self.number % nodes.len()]
    }

    fn change_address(&mut self) {
        self.person.address = address(self.person.rng.next_u64());
    }

    /// Polls without a pause, and replays the queue token as if it were another person's.
    fn tab(&self, token: String, tab: usize) -> impl Future<Output = ()> + Send + 'static {
        let (node, sale) = (self.node(), self.person.sale.clone());
        let event_id = sale.event.clone();
        // Only the status of the answers is read.
        let join = calls::queue_join()
            .query(&JoinQuery { event_id, code: None })
            .unparsed();
        let status = calls::queue_status().unparsed();
        let as_person = self.person.bearer.clone();
        async move {
            let mut connection = Connection::new(node);
            for round in 0u64.. {
                if sale.is_over() {
                    return;
                }
                let address = address(round * 7_919 + tab as u64);
                let (call, identity) = match round % 3 {
                    0 => (&join, as_person.clone()),
                    1 => (&join, bearer(&token)),
                    _ => (&status, bearer(&token)),
                };
                let headers = format!("{identity}{address}");
                let request = api_adapter::request(call, &headers);
                let reply = connection.call(&request, super::REQUEST_TIMEOUT).await;
                if reply.is_ok_and(|reply| reply.status != 200) {
                    sale.refused.fetch_add(1, Ordering::Relaxed);
                }
                tokio::time::sleep(Duration::from_millis(REFRESH_MS)).await;
            }
        }
    }
}

/// Sends a byte of a request each second.
async fn send_slowly(node: std::net::SocketAddr) {
    // The body is deliberately incomplete, so only the target comes from the client.
    let request = format!(
        "POST {} HTTP/1.1\r\nHost: x\r\nContent-Length: 900\r\n\r\n{{",
        calls::reserve(&requests::seats("", Vec::new())).target()
    );
    loop {
        if let Ok(mut stream) = TcpStream::connect(node).await {
            for byte in request.as_bytes().iter().chain(std::iter::repeat_n(&b' ', 900)) {
                if stream.write_all(&[*byte]).await.is_err() {
                    break;
                }
                tokio::time::sleep(Duration::from_secs(1)).await;
            }
        }
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}
