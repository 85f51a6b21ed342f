//! A person at a sale: joins the waiting room, reserves seats when it is their turn, and pays.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use api_types::client::calls;
use api_types::queue::{JoinQuery, QueueState, QueueStatusAnswer};
use api_types::reserve::ReserveRequest;
use http_client::bearer;

use super::Sale;
use crate::client::{Buyer, api_adapter, challenge, requests};
use crate::random::Rng;

const PAYMENT_PAUSE: Duration = Duration::from_millis(100);

pub(super) struct Person {
    number: usize,
    pub(super) sale: Arc<Sale>,
    pub(super) rng: Rng,
    /// The `Authorization` header line.
    pub(super) bearer: String,
    /// The header line with the person's address.
    pub(super) address: String,
    pub(super) buyer: Buyer,
}

/// The header line with an address.
pub(super) fn address(number: u64) -> String {
    let [.., a, b, c] = number.to_be_bytes();
    format!("X-Forwarded-For: 10.{a}.{b}.{c}\r\n")
}

impl Person {
    pub(super) fn new(number: usize, bearer: String, sale: Arc<Sale>) -> Self {
        let node = sale.nodes[number % sale.nodes.len()];
        let mut buyer = Buyer::new(node, String::new(), &sale.event).repeating();
        buyer.pause = PAYMENT_PAUSE;
        Self {
            number,
            rng: Rng::from_seed(number as u64),
            bearer,
            buyer,
            // A tenth of the people share one address.
            address: address(if number % 10 == 3 { 3 } else { number as u64 * 997 }),
            sale,
        }
    }

    /// Buys one to four seats, unless they are sold out before.
    pub(super) async fn buy(mut self) {
        let count = 1 + self.rng.below(4) as u8;
        let bought = self.buy_up_to(count).await.unwrap_or(0);
        self.sale.bought.fetch_add(bought.into(), Ordering::Relaxed);
    }

    /// Returns the number of seats; `None` if they are sold out before.
    pub(super) async fn buy_up_to(&mut self, mut count: u8) -> Option<u8> {
        let token = self.enter().await?;
        while !self.sale.is_over() {
            match self.reserve(&token, count).await {
                Some(order) => {
                    self.pause(300, 2_000).await;
                    let method = format!("pm_card_{}", self.number);
                    if self.pay(&order, &method).await {
                        return Some(count);
                    }
                }
                None => {
                    count = (count - 1).max(1);
                    self.pause(500, 2_000).await;
                }
            }
        }
        None
    }

    /// Joins the waiting room and returns the queue token when the person is admitted.
    pub(super) async fn enter(&mut self) -> Option<String> {
        self.pause(0, 5_000).await;
        let token = self.join().await?;
        while !self.sale.is_over() {
            match self.status(&token).await.map(|status| status.state()) {
                Some(QueueState::Admitted) => return Some(token),
                Some(QueueState::Waiting) | None => self.pause(500, 1_500).await,
                Some(_) => return None,
            }
        }
        None
    }

    async fn join(&mut self) -> Option<String> {
        let event_id = self.sale.event.clone();
        let join = calls::queue_join().query(&JoinQuery { event_id, code: None });
        let mut solution = String::new();
        while !self.sale.is_over() {
            let headers = format!("{}{}{solution}", self.bearer, self.address);
            let request = api_adapter::request(&join, &headers);
            let answer = self.buyer.send(&request).await;
            match answer.status {
                200 => return answer.of(&join).map(|joined| joined.queue_token),
                428 | 403 => solution = challenge::solve(&answer.body)?,
                _ => self.pause(100, 1_000).await,
            }
        }
        None
    }

    pub(super) async fn status(&mut self, token: &str) -> Option<QueueStatusAnswer> {
        let headers = format!("{}{}", bearer(token), self.address);
        let call = calls::queue_status();
        let answer = self.buyer.send(&api_adapter::request(&call, &headers)).await;
        answer.of(&call)
    }

    /// The order, if there are seats.
    pub(super) async fn reserve(&mut self, token: &str, count: u8) -> Option<String> {
        self.buyer.headers = format!("{}{}", self.bearer, self.address);
        let wanted = ReserveRequest {
            queue_token: Some(token.to_owned()),
            ..requests::best_seats(&self.sale.event, count)
        };
        self.buyer.reserve(&wanted).await.order()
    }

    /// Whether the order is paid.
    pub(super) async fn pay(&mut self, order: &str, method: &str) -> bool {
        self.buyer.headers = format!("{}{}", self.bearer, self.address);
        self.buyer.pay(order, method).await.status == 200
    }

    pub(super) async fn pause(&mut self, from_ms: u64, to_ms: u64) {
        let ms = from_ms + self.rng.below(to_ms - from_ms + 1);
        tokio::time::sleep(Duration::from_millis(ms)).await;
    }
}
