//! Load from requests that are prepared before the run.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::Call;
use futures::future::BoxFuture;
use hdrhistogram::Histogram;
use http_client::{Connection, Request};
use hyper::Method;

use super::client::send;
use super::cpu::{self, CpuUsage};
use super::run_state::histogram;
use super::{Error, Row};
use crate::client::Repeat;

#[derive(Clone, Debug)]
pub struct FixedRequest {
    pub method: Method,
    /// Path and query.
    pub path: String,
    /// Header lines, each ending in CRLF.
    pub headers: String,
    pub body: Vec<u8>,
    /// The expected status. Any other final one ends the run with an error.
    pub status: u16,
}

impl FixedRequest {
    /// A call that must be answered 200. Its answer is not parsed, to leave the CPU to the servers.
    pub fn of<T, Q>(call: &Call<T, Q>, headers: impl Into<String>) -> Self {
        Self {
            method: call.method().clone(),
            path: call.target().to_owned(),
            headers: headers.into(),
            body: call.body().to_vec(),
            status: 200,
        }
    }
}

#[derive(Clone, Debug)]
pub struct FixedLoad {
    /// Name of the measured system in the row.
    pub label: String,
    /// Name of the requests in the row and in errors.
    pub what: &'static str,
    /// HTTP addresses of nodes. Clients are spread over them.
    pub targets: Vec<SocketAddr>,
    /// Server processes on this machine whose CPU time is measured.
    pub pids: Vec<u32>,
    /// The requests of each client, which it sends one after the other.
    pub requests: Vec<Vec<FixedRequest>>,
    /// How long the requests are repeated. `None` sends each of them once.
    pub time: Option<Duration>,
}

/// The bodies of one client's answers, in the order of its requests.
pub(super) type Answers = Vec<Vec<u8>>;

pub fn run(load: FixedLoad) -> BoxFuture<'static, Result<Row, Error>> {
    Box::pin(async move { Ok(measure(load, false).await?.0) })
}

/// With `keeps_answers`, also returns the answers of each client.
pub(super) fn measure(
    load: FixedLoad,
    keeps_answers: bool,
) -> BoxFuture<'static, Result<(Row, Vec<Answers>), Error>> {
    Box::pin(async move {
        let clients = load.requests.len();
        let yardstick_ms = cpu::yardstick();
        let (before, start) = (CpuUsage::now(&load.pids)?, Instant::now());
        let stop = load.time.map(|time| start + time);
        let mut tasks = Vec::new();
        for (number, requests) in load.requests.into_iter().enumerate() {
            let target = load.targets[number % load.targets.len()];
            tasks.push(tokio::spawn(client(
                target,
                requests,
                load.what,
                stop,
                keeps_answers,
            )));
        }
        let (mut latencies, mut answers) = (histogram(), Vec::new());
        for task in tasks {
            let (measured, kept) = match task.await {
                Ok(done) => done?,
                Err(failed) => std::panic::resume_unwind(failed.into_panic()),
            };
            latencies.add(measured).expect("all have the same bounds");
            answers.push(kept);
        }
        let seconds = start.elapsed().as_secs_f64();
        let used = CpuUsage::now(&load.pids)?.since(&before);
        let per_request = |cpu_s: f64| (cpu_s * 1e7 / latencies.len().max(1) as f64).round() / 10.0;
        let row = Row {
            target: load.label,
            mode: load.what.to_owned(),
            clients,
            seconds,
            requests_per_s: (latencies.len() as f64 / seconds).round(),
            p50_us: latencies.value_at_quantile(0.5),
            p99_us: latencies.value_at_quantile(0.99),
            p999_us: latencies.value_at_quantile(0.999),
            server_cpu_us: per_request(used.server),
            client_cpu_us: per_request(used.client),
            other_cpu: (used.other.max(0.0) / seconds * 100.0).round() / 100.0,
            yardstick_ms,
            ..Row::default()
        };
        Ok((row, answers))
    })
}

async fn client(
    target: SocketAddr,
    requests: Vec<FixedRequest>,
    what: &'static str,
    stop: Option<Instant>,
    keeps_answers: bool,
) -> Result<(Histogram<u64>, Answers), Error> {
    let mut connection = Connection::new(target);
    let (mut latencies, mut answers) = (histogram(), Vec::new());
    loop {
        for fixed in &requests {
            if stop.is_some_and(|stop| Instant::now() >= stop) {
                return Ok((latencies, answers));
            }
            let request = Request {
                method: fixed.method.as_str(),
                path: &fixed.path,
                headers: &fixed.headers,
                body: &fixed.body,
            };
            let sent = Instant::now();
            let answer = send(
                Repeat::Unavailable,
                &mut connection,
                &request,
                what,
                |reply| {
                    (reply.status == fixed.status)
                        .then(|| keeps_answers.then(|| reply.body.to_vec()))
                },
            );
            answers.extend(answer.await?);
            latencies.saturating_record(sent.elapsed().as_micros() as u64);
        }
        if stop.is_none() || requests.is_empty() {
            return Ok((latencies, answers));
        }
    }
}
