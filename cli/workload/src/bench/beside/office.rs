//! A ticket office with the orders of a season, and a clerk who searches them on the pages.

use std::cell::Cell;
use std::convert::Infallible;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::About;
use api_types::office::{OfficePayRequest, OfficeRequest};
use futures::future::try_join_all;
use http_client::{FORM, Request};
use serde::Serialize;

use super::sale;
use crate::bench::harness::{Error, expect};
use crate::bench::load::watchers::organizer_cookie;
use crate::client::open_event::{self, rfc3339};
use crate::client::{Buyer, now_ms, requests};
use crate::random::Rng;
use crate::statistics::{fractional_millis, percentiles};

const ORDERS_PER_EVENT: usize = 10_000;
const CLERKS: usize = 96;
const PAUSE: Duration = Duration::from_millis(500);
/// A name has two of them, and a first name two more. One person in 16 has a name that begins with the first.
const SYLLABLES: [&str; 32] = [
    "mei", "ol", "sen", "ke", "an", "berg", "lin", "da", "to", "ve", "ri", "mar", "ko", "pe", "ter", "su", "na", "hal",
    "den", "jo", "el", "wi", "bo", "ra", "gu", "fa", "ni", "ul", "za", "cho", "is", "lu",
];
/// Search texts, as a clerk types them.
const QUERIES: [&str; 6] = ["mei", "meik", "meike", "meike+ol", "ols", "olsen"];

pub(super) struct Office {
    node: SocketAddr,
    cookie: String,
    orders: usize,
    caller_ms: f64,
    /// Of each search beside the sale.
    searches_ms: Vec<f64>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Searches {
    pub orders: usize,
    /// The pages from the empty search to tickets that are sent again, on a node without an earlier search.
    pub caller_ms: f64,
    /// Pages with the results, beside the sale.
    pub searches: usize,
    pub median_ms: f64,
    pub p90_ms: f64,
    pub p99_ms: f64,
}

impl Office {
    /// Sells each order to another person, and serves the first caller.
    pub async fn prepare(nodes: &[SocketAddr], orders: usize) -> Result<Self, Error> {
        let mut organizer = String::new();
        for (day, first) in (1..).zip((0..orders).step_by(ORDERS_PER_EVENT)) {
            let about = About {
                starts_at: Some(rfc3339(now_ms() + day * 86_400_000)),
                ..About::default()
            };
            let event = sale::event(ORDERS_PER_EVENT as u32 / 1_000, Some(about));
            let event = open_event::submit(nodes, &event).await?;
            let (next, end) = (&Cell::new(first), orders.min(first + ORDERS_PER_EVENT));
            let clerk = async |number: usize| {
                let node = nodes[number % nodes.len()];
                let mut clerk = Buyer::new(node, event.organizer_header.clone(), &event.id).repeating();
                while next.get() < end {
                    sell(&mut clerk, next.replace(next.get() + 1)).await?;
                }
                Ok::<_, Error>(())
            };
            try_join_all((0..CLERKS).map(clerk)).await?;
            organizer = event.organizer_header;
        }
        let mut office = Self {
            node: nodes[0],
            cookie: organizer_cookie(&organizer),
            orders,
            caller_ms: 0.0,
            searches_ms: Vec::new(),
        };
        office.caller_ms = fractional_millis(office.serve_caller().await?);
        Ok(office)
    }

    /// Types "mei", opens the first order, and sends its tickets again.
    async fn serve_caller(&self) -> Result<Duration, Error> {
        let mut clerk = Buyer::new(self.node, self.cookie.clone(), "").repeating();
        let start = Instant::now();
        expect("the orders", 200, clerk.get("/organizer/orders").await)?;
        let found = clerk.get("/organizer/orders?text=mei").await;
        let found = expect("a search", 200, found)?;
        let page = String::from_utf8_lossy(&found.body);
        let link = page
            .split("href=\"")
            .find(|link| link.starts_with("/organizer/orders/"));
        let order = link
            .and_then(|link| link.split('"').next())
            .unwrap_or("/no-order-was-found");
        expect("the order", 200, clerk.get(order).await)?;
        let headers = format!("{}{FORM}Sec-Fetch-Site: same-origin\r\n", self.cookie);
        let send = Request::post(order, b"action=mail").with_headers(&headers);
        expect("sending tickets", 303, clerk.send(&send).await)?;
        let done = clerk.get(&format!("{order}?done=mail")).await;
        expect("the order", 200, done)?;
        Ok(start.elapsed())
    }

    pub async fn search(&mut self) -> Result<Infallible, Error> {
        let mut clerk = Buyer::new(self.node, self.cookie.clone(), "").repeating();
        let mut pace = tokio::time::interval(PAUSE);
        loop {
            pace.tick().await;
            let text = QUERIES[self.searches_ms.len() % QUERIES.len()];
            let (path, start) = (format!("/organizer/orders?text={text}"), Instant::now());
            expect("a search", 200, clerk.get(&path).await)?;
            self.searches_ms.push(fractional_millis(start.elapsed()));
        }
    }

    pub fn finish(self) -> Searches {
        let searches = self.searches_ms.len();
        let [median_ms, p90_ms, p99_ms] = percentiles(self.searches_ms, [50, 90, 99]);
        Searches {
            orders: self.orders,
            caller_ms: self.caller_ms,
            searches,
            median_ms,
            p90_ms,
            p99_ms,
        }
    }
}

/// One seat for cash, to a person with a name and an address.
async fn sell(clerk: &mut Buyer, number: usize) -> Result<(), Error> {
    let mut random = Rng::from_seed(number as u64);
    let mut name = || [0; 2].map(|_| SYLLABLES[random.index(SYLLABLES.len())]).concat();
    let (first, last) = (name(), name());
    let reserve = calls::office_reserve(&OfficeRequest {
        event_id: clerk.event.clone(),
        seat_ids: Vec::new(),
        general_admission: Vec::new(),
        best_available: Some(requests::best_available(1)),
        replaces: None,
        email: Some(format!("{last}.{number}@example.org")),
        name: Some(format!("{first} {last}")),
        names: Vec::new(),
        language: Default::default(),
        until: None,
    });
    let reserved = expect("a reservation", 201, clerk.call(&reserve).await)?;
    let order = reserved.of(&reserve).map(|order| order.order_id);
    let order = order.unwrap_or_default();
    let cash = OfficePayRequest {
        method: "cash".to_owned(),
        price: None,
        received: None,
    };
    let paid = clerk.call(&calls::office_pay(&order, &cash)).await;
    match paid.status {
        // With 202 the payment is recorded, and its tickets follow.
        200 | 202 => Ok(()),
        _ => Err(Error::refused("a payment", &paid)),
    }
}
