//! One simulated client of a load run. It sends one request at a time over one connection.

use std::fmt::Write as _;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::orders::{PayRequest, RefundQuery, RefundRequest};
use api_types::reserve::ReserveRequest;
use http_client::{Connection, Reply};

use super::run_state::{Order, Run, SEATS_PER_ROW};
use super::{Error, Workload};
use crate::client::{adapter, requests};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// Pause before a request that was answered 503 is repeated.
const BUSY_BACKOFF: Duration = Duration::from_millis(5);
const ATTEMPTS_MAX: u32 = 200;

pub(super) struct Client {
    number: usize,
    pub(super) connection: Connection,
    /// The client's `Authorization` header line.
    pub(super) bearer: String,
    /// The organizer's `Authorization` header line, for refunds.
    organizer: String,
    /// Reused for every hold, so that its texts are allocated once.
    reservation: ReserveRequest,
    payment: PayRequest,
}

/// The planned start times of an open-loop run, shared by all clients.
struct Arrivals {
    start: Instant,
    interval: Duration,
    next: AtomicU64,
}

impl Client {
    pub(super) fn new(
        number: usize,
        target: SocketAddr,
        bearer: String,
        organizer: String,
    ) -> Self {
        Self {
            number,
            connection: Connection::new(target),
            bearer,
            organizer,
            reservation: requests::seats("", Vec::new()),
            payment: requests::payment("pm_ok"),
        }
    }

    pub(super) fn organizer(&self) -> &str {
        &self.organizer
    }

    async fn run(
        &mut self,
        run: &Run,
        stop: Instant,
        arrivals: Option<&Arrivals>,
    ) -> Result<(), Error> {
        while Instant::now() < stop {
            let start = match arrivals {
                None => Instant::now(),
                Some(arrivals) => match arrivals.wait(stop).await {
                    Some(start) => start,
                    None => return Ok(()),
                },
            };
            let order = run.state().random_order(self.number);
            let Some(order) = self.hold(run, order, start).await? else {
                continue;
            };
            if run.workload == Workload::Flow {
                self.pay(run, &order).await?;
            }
            let oldest = {
                let mut state = run.state();
                state.open.push_back(order);
                state.take_excess_order()
            };
            if let Some(oldest) = oldest {
                self.release(run, &oldest).await?;
            }
        }
        Ok(())
    }

    /// Requests the order's seats. `None` if they were not granted.
    async fn hold(
        &mut self,
        run: &Run,
        mut order: Order,
        start: Instant,
    ) -> Result<Option<Order>, Error> {
        self.fill_reservation(run, &order);
        // Only the order's id is read: see `parse_order_id`.
        let call = calls::reserve(&self.reservation);
        let request = adapter::request(&call, &self.bearer);
        let reply = self.connection.call(&request, REQUEST_TIMEOUT).await;
        let reply = reply.map_err(|source| Error::Call {
            what: "a hold",
            source,
        })?;
        let latency = start.elapsed();
        match reply.status {
            201 => {
                let id = parse_order_id(reply.body).ok_or_else(|| unexpected("a hold", &reply))?;
                id.clone_into(&mut order.id);
                let mut state = run.state();
                state.hold.saturating_record(micros(latency));
                state.record_grant(&order);
                Ok(Some(order))
            }
            409 => {
                run.state().hold.saturating_record(micros(latency));
                Ok(None)
            }
            503 => {
                run.state().busy += 1;
                tokio::time::sleep(BUSY_BACKOFF).await;
                Ok(None)
            }
            _ => Err(unexpected("a hold", &reply)),
        }
    }

    fn fill_reservation(&mut self, run: &Run, order: &Order) {
        let wanted = &mut self.reservation;
        wanted.event_id.clone_from(&run.event_id);
        wanted.seat_ids.resize_with(order.seats.len(), String::new);
        for (id, seat) in wanted.seat_ids.iter_mut().zip(&order.seats) {
            let (row, number) = (seat / SEATS_PER_ROW + 1, seat % SEATS_PER_ROW + 1);
            id.clear();
            write!(id, "S{:02}-{row}-{number}", order.section)
                .expect("writing to memory cannot fail");
        }
    }

    async fn pay(&mut self, run: &Run, order: &Order) -> Result<(), Error> {
        let call = calls::order_pay(&order.id, &self.payment);
        let request = adapter::request(&call, &self.bearer);
        let start = Instant::now();
        for _ in 0..ATTEMPTS_MAX {
            let reply = self.connection.call(&request, REQUEST_TIMEOUT).await;
            let reply = reply.map_err(|source| Error::Call {
                what: "a payment",
                source,
            })?;
            match reply.status {
                200 => {
                    run.state().pay.saturating_record(micros(start.elapsed()));
                    return Ok(());
                }
                202 | 503 | 504 => tokio::time::sleep(BUSY_BACKOFF).await,
                _ => return Err(unexpected("a payment", &reply)),
            }
        }
        Err(Error::Unexpected {
            what: "a payment",
            status: 202,
            body: "still processing".to_owned(),
        })
    }

    /// Releases a held order, or refunds a paid one.
    async fn release(&mut self, run: &Run, order: &Order) -> Result<(), Error> {
        let start = Instant::now();
        let (call, headers) = match run.workload {
            Workload::Hold => {
                let bearer = run.state().bearers[order.client].clone();
                (calls::order_cancel(&order.id), bearer)
            }
            Workload::Flow => {
                let refund = calls::order_refund(&order.id, &RefundRequest::default());
                let refund = refund.query(&RefundQuery::default());
                (refund.answered_with(), self.organizer.clone())
            }
        };
        let request = adapter::request(&call, &headers);
        for _ in 0..ATTEMPTS_MAX {
            let reply = self.connection.call(&request, REQUEST_TIMEOUT).await;
            let reply = reply.map_err(|source| Error::Call {
                what: "a release",
                source,
            })?;
            match reply.status {
                200 | 202 => {
                    run.state()
                        .release
                        .saturating_record(micros(start.elapsed()));
                    return Ok(());
                }
                503 | 504 => tokio::time::sleep(BUSY_BACKOFF).await,
                _ => return Err(unexpected("a release", &reply)),
            }
        }
        Err(Error::Unexpected {
            what: "a release",
            status: 503,
            body: format!("still unavailable after {ATTEMPTS_MAX} attempts"),
        })
    }
}

impl Arrivals {
    /// Waits for the next start time, and returns the moment from which the latency of its request is
    /// measured. `None` if the start time is not before `stop`.
    ///
    /// If the client had to wait, that is the moment at which it woke up, because the delay of the timer is
    /// not the server's fault. If the client is late because its previous request took too long, it is the
    /// planned start time.
    async fn wait(&self, stop: Instant) -> Option<Instant> {
        let number = self.next.fetch_add(1, Ordering::Relaxed);
        let at = self.start + self.interval.mul_f64(number as f64);
        if at >= stop {
            return None;
        }
        if at <= Instant::now() {
            return Some(at);
        }
        tokio::time::sleep_until(at.into()).await;
        Some(Instant::now())
    }
}

/// Runs all clients for this time. Each finishes its order before it stops. `rate` is the number of orders
/// that begin in a second; without it, a client begins the next order as soon as it is done with the previous
/// one.
pub(super) async fn run_all(
    clients: Vec<Client>,
    run: &Arc<Run>,
    time: Duration,
    rate: Option<f64>,
) -> Result<Vec<Client>, Error> {
    let start = Instant::now();
    let stop = start + time;
    let arrivals = rate.map(|rate| {
        let interval = Duration::from_secs_f64(1.0 / rate.max(0.001));
        Arc::new(Arrivals {
            start,
            interval,
            next: AtomicU64::new(0),
        })
    });
    run.state().bearers = clients.iter().map(|client| client.bearer.clone()).collect();
    let spawn = |mut client: Client| {
        let (run, arrivals) = (run.clone(), arrivals.clone());
        tokio::spawn(async move {
            let result = client.run(&run, stop, arrivals.as_deref()).await;
            result.map(|()| client)
        })
    };
    let tasks: Vec<_> = clients.into_iter().map(spawn).collect();
    let mut clients = Vec::new();
    for task in tasks {
        match task.await {
            Ok(client) => clients.push(client?),
            Err(failed) => std::panic::resume_unwind(failed.into_panic()),
        }
    }
    Ok(clients)
}

fn micros(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}

pub(super) fn unexpected(what: &'static str, reply: &Reply<'_>) -> Error {
    let body = String::from_utf8_lossy(reply.body)
        .chars()
        .take(300)
        .collect();
    Error::Unexpected {
        what,
        status: reply.status,
        body,
    }
}

/// Finds the `order_id` in the body of a granted reservation without parsing the whole document, which would
/// cost CPU time that the servers need.
fn parse_order_id(body: &[u8]) -> Option<&str> {
    const NAME: &[u8] = b"\"order_id\":\"";
    let start = body.windows(NAME.len()).position(|window| window == NAME)? + NAME.len();
    let length = body[start..].iter().position(|&byte| byte == b'"')?;
    std::str::from_utf8(&body[start..start + length]).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_order_id_is_found_anywhere_in_the_document() {
        assert_eq!(
            parse_order_id(br#"{"order_id":"ab-1","seats":[]}"#),
            Some("ab-1")
        );
        assert_eq!(
            parse_order_id(br#"{"held_until":"x","order_id":"c"}"#),
            Some("c")
        );
        assert_eq!(parse_order_id(br#"{"order":"c"}"#), None);
        assert_eq!(parse_order_id(br#"{"order_id":"c"#), None);
    }

    #[tokio::test]
    async fn the_latency_of_a_late_request_counts_from_its_planned_start() {
        let start = Instant::now() - Duration::from_millis(100);
        let interval = Duration::from_millis(60);
        let arrivals = Arrivals {
            start,
            interval,
            next: AtomicU64::new(0),
        };
        let stop = start + Duration::from_millis(130);
        assert_eq!(arrivals.wait(stop).await, Some(start));
        assert_eq!(arrivals.wait(stop).await, Some(start + interval));
        assert!(
            arrivals
                .wait(stop)
                .await
                .is_some_and(|at| at >= start + interval * 2)
        );
        assert_eq!(arrivals.wait(stop).await, None);
    }
}
