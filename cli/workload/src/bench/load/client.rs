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

use super::Workload;
use super::run_state::{GRID, Order, Run, section_name};
use crate::bench::harness::{Error, join_tasks, send_raw};
use crate::client::{Repeat, api_adapter, requests};
use crate::statistics::micros;

/// Pause after a hold that was answered 503, and between two requests for the outcome of a payment.
const BUSY_BACKOFF: Duration = Duration::from_millis(5);
const PAYMENT_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) struct Client {
    number: usize,
    pub(super) connection: Connection,
    /// The client's `Authorization` header line.
    pub(super) bearer: String,
    /// The organizer's `Authorization` header line, for refunds.
    organizer: String,
    /// Reused for every hold, so that its event id and its list are allocated once.
    reservation: ReserveRequest,
    /// The header lines of the latest hold, reused in the same way.
    hold_headers: String,
    /// Number of holds so far, which is their `Idempotency-Key`.
    holds: u64,
    payment: PayRequest,
}

/// The planned start times of an open-loop run, shared by all clients.
struct Arrivals {
    start: Instant,
    interval: Duration,
    next: AtomicU64,
}

impl Client {
    pub(super) fn new(number: usize, target: SocketAddr, bearer: String, organizer: String) -> Self {
        Self {
            number,
            connection: Connection::new(target),
            bearer,
            organizer,
            reservation: requests::seats("", Vec::new()),
            hold_headers: String::new(),
            holds: 0,
            payment: requests::payment("pm_ok"),
        }
    }

    pub(super) fn organizer(&self) -> &str {
        &self.organizer
    }

    async fn run(&mut self, run: &Run, stop: Instant, arrivals: Option<&Arrivals>) -> Result<(), Error> {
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
    async fn hold(&mut self, run: &Run, mut order: Order, start: Instant) -> Result<Option<Order>, Error> {
        self.fill_reservation(run, &order);
        // Only the order's id is read: see `parse_order_id`.
        let call = calls::reserve(&self.reservation);
        let request = api_adapter::request(&call, &self.hold_headers);
        let status = send_raw(
            Repeat::Unknown,
            &mut self.connection,
            &request,
            "a hold",
            |reply| match reply.status {
                201 => parse_order_id(reply.body)
                    .map(|id| id.clone_into(&mut order.id))
                    .and(Some(201)),
                409 | 503 => Some(reply.status),
                _ => None,
            },
        );
        let status = status.await?;
        if status == 503 {
            run.state().busy += 1;
            tokio::time::sleep(BUSY_BACKOFF).await;
            return Ok(None);
        }
        let mut state = run.state();
        state.hold.saturating_record(micros(start.elapsed()));
        let granted = (status == 201).then_some(order);
        Ok(granted.inspect(|order| state.record_grant(order)))
    }

    fn fill_reservation(&mut self, run: &Run, order: &Order) {
        self.holds += 1;
        self.hold_headers.clone_from(&self.bearer);
        write!(self.hold_headers, "Idempotency-Key: {}\r\n", self.holds).expect("writing to memory cannot fail");
        let wanted = &mut self.reservation;
        wanted.event_id.clone_from(&run.event_id);
        let section = section_name(order.section);
        let ids = order.seats.map(|seat| GRID.seat_id(&section, seat));
        wanted.seat_ids.clear();
        wanted.seat_ids.extend(ids);
    }

    async fn pay(&mut self, run: &Run, order: &Order) -> Result<(), Error> {
        let call = calls::order_pay(&order.id, &self.payment);
        let request = api_adapter::request(&call, &self.bearer);
        let start = Instant::now();
        let what = "a payment";
        let is_paid = |reply: &Reply<'_>| is_accepted(reply).map(|()| reply.status == 200);
        while !send_raw(Repeat::Unavailable, &mut self.connection, &request, what, is_paid).await? {
            if start.elapsed() > PAYMENT_TIMEOUT {
                let (what, seconds) = (what.to_owned(), PAYMENT_TIMEOUT.as_secs());
                return Err(Error::TimedOut { what, seconds });
            }
            tokio::time::sleep(BUSY_BACKOFF).await;
        }
        run.state().pay.saturating_record(micros(start.elapsed()));
        Ok(())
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
        let request = api_adapter::request(&call, &headers);
        send_raw(
            Repeat::Unavailable,
            &mut self.connection,
            &request,
            "a release",
            is_accepted,
        )
        .await?;
        run.state().release.saturating_record(micros(start.elapsed()));
        Ok(())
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
    join_tasks(clients.into_iter().map(spawn).collect()).await
}

fn is_accepted(reply: &Reply<'_>) -> Option<()> {
    matches!(reply.status, 200 | 202).then_some(())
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
        assert_eq!(parse_order_id(br#"{"order_id":"ab-1","seats":[]}"#), Some("ab-1"));
        assert_eq!(parse_order_id(br#"{"held_until":"x","order_id":"c"}"#), Some("c"));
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
        assert!(arrivals.wait(stop).await.is_some_and(|at| at >= start + interval * 2));
        assert_eq!(arrivals.wait(stop).await, None);
    }
}
