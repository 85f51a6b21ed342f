//! Client-side rate limiting of calls to Stripe, with retries of those that Stripe refused because of a limit.
//!
//! Stripe documents 25 requests a second for each endpoint, and 100 in total, or 25 with test keys
//! (<https://docs.stripe.com/rate-limits>). For concurrent requests, Stripe's support names the same 100 and 25. The
//! limits apply per account. Nodes do not divide them among themselves, because a large sale is paid through the few
//! nodes that lead its shards. If the nodes together exceed a limit, Stripe answers 429.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use serde_json::Value;
use service_client::Request;
use tokio::time::{Instant, sleep, sleep_until};

use super::errors::is_limit;
use crate::transport::Transport;

/// The number of calls to Stripe that an order needs: one reads the payment method, one creates the payment, and one
/// captures it.
const CALLS_PER_ORDER: u32 = 3;
/// The maximum number of retries of a call that Stripe has refused because of a rate limit. The pauses double, so the
/// last retry is made after 8 s.
const REPEATS_MAX: u32 = 5;
/// The highest admission rates that an organizer may enter for a waiting room, in orders per minute. The first value
/// applies with Stripe's live keys, and the second with its test keys.
///
/// Both values are higher than the rates that Stripe can serve, so that API clients written for release 0.2.0 get no
/// error. The rate that is actually used is capped at what Stripe can serve.
const ACCEPTED: [u32; 2] = [3_000, 750];
/// Rate limit of calls about refunds, so that the refunds of a cancelled event leave capacity for payments.
const REFUNDS_PER_SECOND: u32 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Limits {
    /// The maximum number of requests per second to each endpoint.
    pub(super) endpoint: u32,
    /// The maximum number of requests per second to all endpoints together.
    pub(super) all: u32,
    /// The maximum number of concurrent requests.
    pub(super) concurrent: usize,
    /// Pause before the first retry of a rate-limited call. It doubles with each further retry.
    pub(super) pause: Duration,
}

impl Limits {
    pub(super) fn of(is_live: bool) -> Self {
        let all = if is_live { 100 } else { 25 };
        Self {
            endpoint: 25,
            all,
            concurrent: all as usize,
            pause: Duration::from_millis(250),
        }
    }

    /// The number of orders that can be paid per minute within Stripe's rate limits.
    pub(super) fn orders_per_minute(self) -> u32 {
        (self.endpoint * 60).min(self.all * 60 / CALLS_PER_ORDER)
    }

    /// The highest admission rate that an event may set, see
    /// [`PaymentGateway::orders_per_minute_accepted`](crate::PaymentGateway::orders_per_minute_accepted).
    pub(super) fn orders_per_minute_accepted(is_live: bool) -> u32 {
        let [live, test] = ACCEPTED;
        if is_live { live } else { test }
    }
}

pub(super) struct Paced<T> {
    inner: T,
    limits: Limits,
    /// For each Stripe endpoint, the earliest time at which the rate limit allows the next call. The entry with the key
    /// [`ALL`] is for the rate limit that all endpoints share.
    free_at: Mutex<BTreeMap<String, Instant>>,
}

const ALL: &str = "all";

impl<T: Transport> Paced<T> {
    pub(super) fn new(inner: T, limits: Limits) -> Self {
        Self {
            inner,
            limits,
            free_at: Mutex::default(),
        }
    }

    /// Waits until the next call may begin, so that calls with the same `name` begin at least `1 / rate` seconds apart.
    async fn wait(&self, name: &str, rate: u32) {
        let at = {
            let mut free_at = self.free_at.lock().unwrap_or_else(PoisonError::into_inner);
            let next = free_at.entry(name.to_owned()).or_insert_with(Instant::now);
            let at = (*next).max(Instant::now());
            *next = at + Duration::from_secs(1) / rate;
            at
        };
        sleep_until(at).await;
    }
}

/// The name of an endpoint, which is the same for all ids: `POST payment_intents/*/capture`.
fn endpoint(method: &str, path: &str) -> String {
    let path = path.split('?').next().unwrap_or_default();
    let parts = path.trim_start_matches("/v1/").split('/').enumerate();
    let parts = parts.map(|(at, part)| if at == 1 { "*" } else { part });
    format!("{method} {}", parts.collect::<Vec<_>>().join("/"))
}

impl<T: Transport> Transport for Paced<T> {
    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        self.inner.probe()
    }

    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        async move {
            let endpoint = endpoint(request.method, request.path);
            let rate = if endpoint.contains("refunds") {
                self.limits.endpoint.min(REFUNDS_PER_SECOND)
            } else {
                self.limits.endpoint
            };
            let mut repeats = 0;
            loop {
                self.wait(&endpoint, rate).await;
                self.wait(ALL, self.limits.all).await;
                let answer = self.inner.send(request).await;
                let is_refused = matches!(&answer, Some((status, body)) if is_limit(*status, body));
                if !is_refused || repeats == REPEATS_MAX {
                    return answer;
                }
                sleep(self.limits.pause * (1 << repeats)).await;
                repeats += 1;
            }
        }
        .boxed()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use futures::future::{join_all, ready};
    use serde_json::json;

    use super::*;

    /// A fake server that records when each call begins, and answers the first `refusals` calls with 429.
    struct Server {
        refusals: Mutex<u32>,
        begun: Mutex<Vec<Instant>>,
    }

    impl Transport for &Server {
        fn send<'a>(&'a self, _: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
            self.begun.lock().unwrap().push(Instant::now());
            let mut refusals = self.refusals.lock().unwrap();
            let is_refused = *refusals > 0;
            *refusals = refusals.saturating_sub(1);
            let refused = json!({ "error": { "type": "rate_limit_error" } });
            ready(Some(if is_refused { (429, refused) } else { (200, Value::Null) })).boxed()
        }
    }

    fn server(refusals: u32) -> Server {
        Server {
            refusals: Mutex::new(refusals),
            begun: Mutex::default(),
        }
    }

    const LIMITS: Limits = Limits {
        endpoint: 100,
        all: 200,
        concurrent: 1,
        pause: Duration::from_millis(1),
    };

    /// Stripe's documented rate limits allow a waiting room to admit buyers for 1,500 orders per minute in live mode,
    /// and for 500 in test mode.
    #[test]
    fn a_waiting_room_admits_no_more_people_than_stripe_serves() {
        assert_eq!(Limits::of(true).orders_per_minute(), 1_500);
        assert_eq!(Limits::of(false).orders_per_minute(), 500);
    }

    #[tokio::test]
    async fn a_rush_is_spread_and_calls_about_different_payments_count_together() {
        let server = server(0);
        let paced = Paced::new(&server, LIMITS);
        let start = Instant::now();
        let paths: Vec<String> = (0..8)
            .map(|id| format!("/v1/payment_intents/pi_{id}/capture"))
            .collect();
        let calls = paths.iter().map(|path| paced.send(Request::post(path, b"")));
        assert!(join_all(calls).await.iter().all(Option::is_some));
        let begun = server.begun.lock().unwrap();
        for (number, at) in (0..).zip(begun.iter()) {
            assert!(*at >= start + Duration::from_millis(10) * number);
        }
    }

    #[tokio::test]
    async fn a_call_over_the_limit_is_repeated_and_in_the_end_its_outcome_is_unknown() {
        let few = server(3);
        let paced = Paced::new(&few, LIMITS);
        let answer = paced.send(Request::post("/v1/payment_intents", b"")).await;
        assert_eq!(answer, Some((200, Value::Null)));
        assert_eq!(few.begun.lock().unwrap().len(), 4);

        let many = server(100);
        let paced = Paced::new(&many, LIMITS);
        let answer = paced.send(Request::post("/v1/payment_intents", b"")).await;
        assert_eq!(answer.unwrap().0, 429);
        assert_eq!(many.begun.lock().unwrap().len(), 6);
    }
}
