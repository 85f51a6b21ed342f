//! The client process: people in a waiting room, each of whom polls over their own connection to one front.
//!
//! The first line of standard input is an [`Assignment`]. The process prints a [`Report`] when all connections are
//! open, and another for each further line. It ends when standard input is closed, and so with its parent.
//!
//! The polls follow `web/assets/shop/queue.js`. Each person begins at a random point of that cycle, as in a queue that
//! has filled over a long time.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{io, mem};

use api_types::client::calls;
use api_types::queue::QueueStatusAnswer;
use futures::{StreamExt, TryStreamExt, stream};
use http_client::{Connection, Request, bearer};
use serde::{Deserialize, Serialize};

use crate::bench::harness::{Error, print_line, send};
use crate::random::Rng;
use crate::statistics::micros;

/// Connections that are opened at the same time.
const OPENING_MAX: usize = 32;
// The values of the page.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(15);
const RETRY_MS_MIN: u64 = 3_000;
const RETRY_MS_MAX: u64 = 30_000;
const PUBLIC_POLLS_MAX: u64 = 15;
const DISTANT_PEOPLE: u64 = 100;

#[derive(Serialize, Deserialize)]
pub(super) struct Assignment {
    pub front: SocketAddr,
    /// Path of the waiting room's public document.
    pub document_path: String,
    pub queue_tokens: Vec<String>,
}

/// Covers the time since the previous report.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Report {
    /// The lowest number of open connections.
    pub open_min: usize,
    pub failed_polls: u64,
    /// The latency of each answered poll.
    pub polls_us: Vec<u64>,
}

struct Shared {
    document_path: String,
    status_path: String,
    counts: Mutex<Counts>,
}

#[derive(Default)]
struct Counts {
    open: usize,
    report: Report,
}

struct Poller {
    connection: Connection,
    is_open: bool,
    /// The `Authorization` header line with the queue token.
    bearer: String,
    schedule: Schedule,
}

/// The polls until the next personal one.
struct Schedule {
    pause_ms: u64,
    public_polls: u64,
}

pub(super) async fn run() -> Result<(), Error> {
    let (tx, mut lines) = tokio::sync::mpsc::unbounded_channel();
    // A plain thread, because the read blocks.
    std::thread::spawn(move || io::stdin().lines().all(|line| tx.send(line).is_ok()));
    let first = lines.recv().await;
    let first = first.ok_or_else(|| Error::missing("an assignment"))??;
    let assignment: Assignment = serde_json::from_str(&first).map_err(io::Error::other)?;
    drop(first);
    let front = assignment.front;
    let shared = Arc::new(Shared {
        document_path: assignment.document_path,
        status_path: calls::queue_status().target().to_owned(),
        counts: Mutex::default(),
    });
    let tokens = stream::iter(assignment.queue_tokens).map(Ok::<_, Error>);
    let opened = tokens.try_for_each_concurrent(OPENING_MAX, async |token: String| {
        let poller = Poller::open(front, &token).await?;
        shared.counts().open += 1;
        tokio::spawn(poller.run(shared.clone()));
        Ok(())
    });
    tokio::select! {
        biased;
        // The parent writes nothing before the first report, so it has exited.
        _ = lines.recv() => return Ok(()),
        opened = opened => opened?,
    }
    loop {
        let report = shared.counts().take_report();
        print_line(serde_json::to_string(&report).map_err(io::Error::other)?);
        if lines.recv().await.transpose()?.is_none() {
            return Ok(());
        }
    }
}

impl Shared {
    fn counts(&self) -> MutexGuard<'_, Counts> {
        self.counts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Counts {
    fn take_report(&mut self) -> Report {
        let report = mem::take(&mut self.report);
        self.report.open_min = self.open;
        report
    }

    /// `latency` is `None` for a poll that has failed.
    fn record(&mut self, was_open: bool, is_open: bool, latency: Option<Duration>) {
        self.open = self.open + usize::from(is_open) - usize::from(was_open);
        self.report.open_min = self.report.open_min.min(self.open);
        match latency {
            Some(latency) => self.report.polls_us.push(micros(latency)),
            None => self.report.failed_polls += 1,
        }
    }
}

impl Schedule {
    fn after(status: &QueueStatusAnswer) -> Self {
        let is_distant = status.people_ahead >= Some(DISTANT_PEOPLE);
        Self {
            pause_ms: status.poll_after_ms,
            public_polls: if is_distant { PUBLIC_POLLS_MAX } else { 0 },
        }
    }
}

impl Poller {
    async fn open(front: SocketAddr, queue_token: &str) -> Result<Self, Error> {
        let (mut connection, bearer) = (Connection::new(front), bearer(queue_token));
        let call = calls::queue_status();
        let status = send(&mut connection, &call, &bearer, "a first poll").await?;
        Ok(Self {
            connection,
            is_open: true,
            bearer,
            schedule: Schedule::after(&status),
        })
    }

    async fn run(mut self, shared: Arc<Shared>) {
        let mut rng = Rng::from_entropy();
        self.schedule.public_polls = rng.below(self.schedule.public_polls + 1);
        let (mut pause_ms, mut retry_ms) = (rng.below(self.schedule.pause_ms), RETRY_MS_MIN);
        loop {
            tokio::time::sleep(Duration::from_millis(pause_ms)).await;
            let (start, was_open) = (Instant::now(), self.is_open);
            // Boxed, so that a waiting task does not keep the memory of a request.
            let polled = Box::pin(self.poll(&shared)).await;
            let latency = polled.is_ok().then(|| start.elapsed());
            shared.counts().record(was_open, self.is_open, latency);
            if let Err(error) = polled {
                tracing::debug!(%error, "a poll has failed");
                self.schedule.public_polls = 0;
                (pause_ms, retry_ms) = (retry_ms, RETRY_MS_MAX.min(retry_ms * 2));
            } else {
                (pause_ms, retry_ms) = (self.schedule.pause_ms, RETRY_MS_MIN);
            }
            pause_ms = pause_ms * (900 + rng.below(300)) / 1_000;
        }
    }

    async fn poll(&mut self, shared: &Shared) -> Result<(), Error> {
        let is_public = self.schedule.public_polls > 0;
        let request = if is_public {
            Request::get(&shared.document_path)
        } else {
            Request::get(&shared.status_path).with_headers(&self.bearer)
        };
        self.is_open = false;
        let reply = self.connection.call(&request, ANSWER_TIMEOUT).await;
        let reply = reply.map_err(|source| Error::call("a poll", source))?;
        self.is_open = reply.header("connection") != Some("close");
        if reply.status != 200 {
            return Err(Error::unexpected("a poll", reply.status, reply.body));
        }
        if is_public {
            self.schedule.public_polls -= 1;
        } else {
            let status: QueueStatusAnswer = serde_json::from_slice(reply.body).map_err(io::Error::other)?;
            self.schedule = Schedule::after(&status);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_connection_that_was_opened_again_counts_only_in_the_next_report() {
        let mut counts = Counts {
            open: 3,
            ..Counts::default()
        };
        counts.take_report();
        counts.record(true, false, None);
        counts.record(false, true, Some(Duration::from_micros(7)));
        let report = counts.take_report();
        assert_eq!((report.open_min, report.failed_polls), (2, 1));
        assert_eq!(report.polls_us, [7]);
        assert_eq!(counts.take_report().open_min, 3);
    }
}
