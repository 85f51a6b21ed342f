//! Load of buyers who wait: they join a waiting room, poll it, and look at the event's pages.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::{Call, calls};
use api_types::events::{CreateRequest, SeatQuery};
use api_types::queue::{JoinAnswer, JoinQuery};
use futures::future::try_join_all;
use http_client::{Connection, Reply, Request, bearer};

use super::client;
use super::fixed_requests::{self, FixedLoad, FixedRequest};
use super::run_state::{SECTIONS, section_name};
use super::setup::sections;
use super::{Error, Row};
use crate::client::open_event::{self, rfc3339};
use crate::client::{ClusterClient, Repeat, adapter, challenge, now_ms, requests};
use crate::random::random_hex;

const DRAW_TIMEOUT: Duration = Duration::from_secs(30);
/// Number of development tokens that are requested concurrently.
const TOKEN_REQUESTS: usize = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Read {
    /// The buyer's own queue position
    Status,
    /// The public state of the waiting room
    Document,
    /// The event with its sections, prices and seat counts
    Event,
    /// The seat map of a section with 1,000 seats
    Section,
    /// The same seat map if it has not changed (status 304)
    Unchanged,
}

impl Read {
    pub const ALL: [Self; 5] = [
        Self::Status,
        Self::Document,
        Self::Event,
        Self::Section,
        Self::Unchanged,
    ];

    pub fn name(self) -> &'static str {
        match self {
            Self::Status => "status",
            Self::Document => "document",
            Self::Event => "event",
            Self::Section => "section",
            Self::Unchanged => "unchanged",
        }
    }
}

/// An event with a waiting room.
pub struct WaitingRoomLoad {
    label: String,
    targets: Vec<SocketAddr>,
    pids: Vec<u32>,
    event_id: String,
}

impl WaitingRoomLoad {
    /// Creates the event. Its waiting room opens after `lobby`, and then admits one buyer a minute.
    pub async fn new(
        label: &str,
        targets: &[SocketAddr],
        pids: &[u32],
        lobby: Duration,
    ) -> Result<Self, Error> {
        let lobby_ms = i64::try_from(lobby.as_millis()).unwrap_or(i64::MAX);
        let event = CreateRequest {
            opens_at: rfc3339(now_ms().saturating_add(lobby_ms)),
            queue: Some(requests::waiting_room(1)),
            ..requests::event_on_fewest_shards("A long line", "Bench", 600, (4, 4), sections())
        };
        let opened = open_event::submit(targets, &event).await?;
        Ok(Self {
            label: label.to_owned(),
            targets: targets.to_owned(),
            pids: pids.to_owned(),
            event_id: opened.id,
        })
    }

    /// Obtains development tokens for new buyers, as `Authorization` header lines.
    pub async fn create_buyers(&self, count: usize) -> Result<Vec<String>, Error> {
        let run = random_hex(4);
        let request_tokens = |first: usize| {
            let run = &run;
            async move {
                let client = ClusterClient::new(&self.targets, 1);
                let mut bearers = Vec::new();
                for number in (first..count).step_by(TOKEN_REQUESTS) {
                    let subject = format!("crowd-{run}-{number}");
                    let token = open_event::token(&client, &subject, "buyer").await?;
                    bearers.push(bearer(&token));
                }
                Ok::<_, Error>(bearers)
            }
        };
        let bearers = try_join_all((0..TOKEN_REQUESTS).map(request_tokens)).await?;
        Ok(bearers.into_iter().flatten().collect())
    }

    /// Solves a challenge for each buyer, and adds the solutions to their header lines.
    pub async fn solve_challenges(&self, buyers: &mut [String]) -> Result<(), Error> {
        let part = buyers.len().div_ceil(TOKEN_REQUESTS).max(1);
        let parts = buyers.chunks_mut(part).enumerate();
        let solved = parts.map(|(number, buyers)| {
            let target = self.targets[number % self.targets.len()];
            self.solve_part(target, buyers)
        });
        try_join_all(solved).await?;
        Ok(())
    }

    async fn solve_part(&self, target: SocketAddr, buyers: &mut [String]) -> Result<(), Error> {
        let join = self.join_call();
        let mut connection = Connection::new(target);
        for headers in buyers {
            let request = adapter::request(&join, headers);
            let solve = |reply: &Reply<'_>| challenge::solve(reply.body);
            let solution = client::send(
                Repeat::Unavailable,
                &mut connection,
                &request,
                "a challenge",
                solve,
            )
            .await?;
            headers.push_str(&solution);
        }
        Ok(())
    }

    /// Measures how long it takes until all buyers have joined, with this number of concurrent clients.
    pub async fn join(&self, buyers: &[String], clients: usize) -> Result<Row, Error> {
        let join = self.join_call();
        let mut requests = vec![Vec::new(); clients.max(1)];
        for (number, bearer) in buyers.iter().enumerate() {
            let client = number % requests.len();
            requests[client].push(FixedRequest::of(&join, bearer));
        }
        self.run("join", requests, None).await
    }

    fn join_call(&self) -> Call<JoinAnswer> {
        let event_id = self.event_id.clone();
        calls::queue_join().query(&JoinQuery { event_id })
    }

    /// Joins with one buyer, and returns the queue token.
    pub async fn queue_token(&self, bearer: &str) -> Result<String, Error> {
        let joined = self.call(&self.join_call(), bearer, "a join").await?;
        Ok(joined.queue_token)
    }

    /// Joins with all buyers, and returns their queue tokens.
    pub async fn queue_tokens(
        &self,
        buyers: &[String],
        clients: usize,
    ) -> Result<Vec<String>, Error> {
        let (join, what) = (&self.join_call(), "a join");
        let parts = buyers.chunks(buyers.len().div_ceil(clients).max(1));
        let parts = parts.zip(self.targets.iter().cycle());
        let joined = parts.map(|(buyers, &target)| async move {
            let mut connection = Connection::new(target);
            let mut tokens = Vec::new();
            for bearer in buyers {
                tokens.push(send(&mut connection, join, bearer, what).await?.queue_token);
            }
            Ok::<_, Error>(tokens)
        });
        Ok(try_join_all(joined).await?.into_iter().flatten().collect())
    }

    /// Measures one round in which every buyer reads their own position and the public document.
    pub async fn poll_once(&self, queue_tokens: &[String], clients: usize) -> Result<Row, Error> {
        let mut requests = vec![Vec::new(); clients];
        for (number, token) in queue_tokens.iter().enumerate() {
            let status = FixedRequest::of(&calls::queue_status(), bearer(token));
            requests[number % clients].extend([status, self.document_request()]);
        }
        self.run("poll", requests, None).await
    }

    pub fn document_request(&self) -> FixedRequest {
        FixedRequest::of(&calls::queue_document(&self.event_id), "")
    }

    /// Sends further requests to these nodes.
    pub fn set_targets(&mut self, targets: Vec<SocketAddr>) {
        self.targets = targets;
    }

    /// Waits until the waiting room is open and queue positions are drawn.
    pub async fn await_draw(&self) -> Result<(), Error> {
        let call = calls::queue_document(&self.event_id);
        let start = Instant::now();
        loop {
            let room = self.call(&call, "", "the waiting room").await?;
            if room.state == "open" {
                return Ok(());
            }
            if start.elapsed() > DRAW_TIMEOUT {
                return Err(Error::Unexpected {
                    what: "the waiting room",
                    status: 200,
                    body: room.state.into_owned(),
                });
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    /// Measures one kind of read. `queue_tokens` must not be empty.
    pub async fn read(
        &self,
        what: Read,
        queue_tokens: &[String],
        clients: usize,
        time: Duration,
    ) -> Result<Row, Error> {
        let event = &self.event_id;
        let section = |number: usize| {
            calls::seats(event).query(&SeatQuery {
                section: Some(section_name(number as u32 % SECTIONS)),
                consistency: None,
            })
        };
        let mut requests = Vec::new();
        for client in 0..clients {
            requests.push(vec![match what {
                Read::Status => {
                    let token = &queue_tokens[client % queue_tokens.len()];
                    FixedRequest::of(&calls::queue_status(), bearer(token))
                }
                Read::Document => self.document_request(),
                Read::Event => FixedRequest::of(&calls::event_show(event), ""),
                Read::Section => FixedRequest::of(&section(client), ""),
                Read::Unchanged => {
                    let call = section(client);
                    let headers = format!("If-None-Match: {}\r\n", self.etag(call.target()).await?);
                    FixedRequest {
                        status: 304,
                        ..FixedRequest::of(&call, headers)
                    }
                }
            }]);
        }
        self.run(what.name(), requests, Some(time)).await
    }

    async fn run(
        &self,
        what: &'static str,
        requests: Vec<Vec<FixedRequest>>,
        time: Option<Duration>,
    ) -> Result<Row, Error> {
        fixed_requests::run(FixedLoad {
            label: self.label.clone(),
            what,
            targets: self.targets.clone(),
            pids: self.pids.clone(),
            requests,
            time,
        })
        .await
    }

    async fn call<T>(&self, call: &Call<T>, headers: &str, what: &'static str) -> Result<T, Error> {
        send(&mut Connection::new(self.targets[0]), call, headers, what).await
    }

    /// The current `ETag` of a seat map, which is the same on all nodes.
    async fn etag(&self, path: &str) -> Result<String, Error> {
        let (mut connection, request) = (Connection::new(self.targets[0]), Request::get(path));
        let etag = |reply: &Reply<'_>| reply.header("etag").map(str::to_owned);
        client::send(
            Repeat::Unavailable,
            &mut connection,
            &request,
            "a seat map",
            etag,
        )
        .await
    }
}

pub(super) async fn send<T, Q>(
    connection: &mut Connection,
    call: &Call<T, Q>,
    headers: &str,
    what: &'static str,
) -> Result<T, Error> {
    let request = adapter::request(call, headers);
    let read = |reply: &Reply<'_>| adapter::answer(call, reply.status, reply.body).ok();
    client::send(Repeat::Unavailable, connection, &request, what, read).await
}
