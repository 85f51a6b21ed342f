//! Load from requests that are prepared before the run.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::Call;
use hdrhistogram::Histogram;
use http_client::{Connection, Request};
use hyper::Method;

use super::Row;
use super::run_state::histogram;
use crate::bench::harness::cpu::Meter;
use crate::bench::harness::{Error, join_tasks, send_raw};
use crate::client::Repeat;
use crate::local_cluster::Cluster;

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
    /// A `GET` request that must be answered with this status.
    pub fn get(path: String, headers: String, status: u16) -> Self {
        Self {
            method: Method::GET,
            path,
            headers,
            body: Vec::new(),
            status,
        }
    }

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

/// The system that is measured.
#[derive(Clone, Debug)]
pub struct Servers {
    /// Its name in the rows.
    label: String,
    /// HTTP addresses of nodes. Clients are spread over them.
    pub targets: Vec<SocketAddr>,
    /// Server processes on this machine whose CPU time is measured.
    pids: Vec<u32>,
}

/// The bodies of one client's answers, in the order of its requests.
type Answers = Vec<Vec<u8>>;

/// How often the requests are sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mode {
    Once,
    OnceKeepingAnswers,
    RepeatedFor(Duration),
}

impl Servers {
    pub fn of(cluster: &Cluster, label: &str) -> Self {
        Self {
            label: label.to_owned(),
            targets: cluster.http_addresses(),
            pids: cluster.node_pids(),
        }
    }

    /// Each client sends its requests one after the other. `what` names them in the row and in errors.
    pub(super) async fn measure(
        &self,
        what: &'static str,
        by_client: Vec<Vec<FixedRequest>>,
        mode: Mode,
    ) -> Result<(Row, Vec<Answers>), Error> {
        let clients = by_client.len();
        let meter = Meter::start(&self.pids)?;
        let stop = match mode {
            Mode::RepeatedFor(time) => Some(Instant::now() + time),
            Mode::Once | Mode::OnceKeepingAnswers => None,
        };
        let keeps_answers = mode == Mode::OnceKeepingAnswers;
        let spawn = |(requests, &target)| tokio::spawn(client(target, requests, what, stop, keeps_answers));
        let tasks = by_client.into_iter().zip(self.targets.iter().cycle());
        let (mut latencies, mut answers) = (histogram(), Vec::new());
        for (measured, kept) in join_tasks(tasks.map(spawn).collect()).await? {
            latencies.add(measured).expect("all have the same bounds");
            answers.push(kept);
        }
        let row = Row {
            target: self.label.clone(),
            mode: what.to_owned(),
            clients,
            ..Row::new(&meter.stop()?, latencies.len(), &latencies)
        };
        Ok((row, answers))
    }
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
            let answer = send_raw(Repeat::Unavailable, &mut connection, &request, what, |reply| {
                (reply.status == fixed.status).then(|| keeps_answers.then(|| reply.body.to_vec()))
            });
            answers.extend(answer.await?);
            latencies.saturating_record(sent.elapsed().as_micros() as u64);
        }
        if stop.is_none() || requests.is_empty() {
            return Ok((latencies, answers));
        }
    }
}
