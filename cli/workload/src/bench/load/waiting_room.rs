//! Load of buyers who wait: they join a waiting room, poll it, and look at the event's pages.

use std::time::Duration;

use api_types::client::{Call, calls};
use api_types::queue::{JoinAnswer, JoinQuery};
use http_client::{Connection, Reply, Request, bearer};

use super::fixed_requests::{FixedRequest, Mode, Servers};
use super::run_state::{SECTIONS, section_name};
use super::{LABEL, Row, setup};
use crate::bench::harness::{Error, Wait, connections, in_parts, people, section_map, send, send_raw};
use crate::client::{Repeat, api_adapter, challenge};
use crate::local_cluster::Cluster;

const DRAW_TIMEOUT: Duration = Duration::from_secs(30);
const DRAW_PAUSE: Duration = Duration::from_millis(100);
/// Challenges that are requested concurrently.
const CHALLENGE_REQUESTS: usize = 32;
/// Long enough that the waiting room does not open during a measurement of joins.
pub const LOBBY_FOR_JOINS: Duration = Duration::from_secs(86_400);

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
    pub servers: Servers,
    event_id: String,
}

impl WaitingRoomLoad {
    /// Creates the event. Its waiting room opens after `lobby`, and then admits one buyer a minute.
    pub async fn new(cluster: &Cluster, lobby: Duration) -> Result<Self, Error> {
        let servers = Servers::of(cluster, LABEL);
        let event_id = setup::waiting_room(&servers.targets, "A long line", lobby, 1).await?;
        Ok(Self { servers, event_id })
    }

    /// Obtains development tokens for new buyers, as `Authorization` header lines.
    pub async fn create_buyers(&self, count: usize) -> Result<Vec<String>, Error> {
        people::with_tokens(&self.servers.targets, "crowd-", count).await
    }

    /// Solves a challenge for each buyer, and returns their header lines with the solutions.
    pub async fn solve_challenges(&self, buyers: &[String]) -> Result<Vec<String>, Error> {
        let (join, what) = (self.join_call(), "a challenge");
        let mut connections = connections(&self.servers.targets, CHALLENGE_REQUESTS);
        let solved = in_parts(&mut connections, buyers, async |connection, bearer| {
            let request = api_adapter::request(&join, bearer);
            let solve = |reply: &Reply<'_>| challenge::solve(reply.body);
            let solution = send_raw(Repeat::Unavailable, connection, &request, what, solve).await?;
            Ok(format!("{bearer}{solution}"))
        });
        solved.await
    }

    /// Measures how long it takes until all buyers have joined, with this number of concurrent clients.
    pub async fn join(&self, buyers: &[String], clients: usize) -> Result<Row, Error> {
        let join = self.join_call();
        let mut requests = vec![Vec::new(); clients];
        for (number, bearer) in buyers.iter().enumerate() {
            requests[number % clients].push(FixedRequest::of(&join, bearer));
        }
        Ok(self.servers.measure("join", requests, Mode::Once).await?.0)
    }

    fn join_call(&self) -> Call<JoinAnswer> {
        let event_id = self.event_id.clone();
        calls::queue_join().query(&JoinQuery { event_id, code: None })
    }

    /// Joins with all buyers, and waits until the waiting room is open and positions are drawn. Returns their queue
    /// tokens.
    pub async fn enter(&self, buyers: &[String], clients: usize) -> Result<Vec<String>, Error> {
        let join = self.join_call();
        let mut connections = connections(&self.servers.targets, clients);
        let joined = in_parts(&mut connections, buyers, async |connection, bearer| {
            Ok(send(connection, &join, bearer, "a join").await?.queue_token)
        });
        let tokens = joined.await?;
        let (call, what) = (calls::queue_document(&self.event_id), "the waiting room");
        let wait = Wait::new(DRAW_TIMEOUT, DRAW_PAUSE);
        while send(&mut connections[0], &call, "", what).await?.state != "open" {
            wait.pause("the waiting room to open").await?;
        }
        Ok(tokens)
    }

    /// Measures one round in which every buyer reads their own position and the public document.
    pub async fn poll_once(&self, queue_tokens: &[String], clients: usize) -> Result<Row, Error> {
        let mut requests = vec![Vec::new(); clients];
        for (number, token) in queue_tokens.iter().enumerate() {
            let status = FixedRequest::of(&calls::queue_status(), bearer(token));
            requests[number % clients].extend([status, self.document_request()]);
        }
        Ok(self.servers.measure("poll", requests, Mode::Once).await?.0)
    }

    pub fn document_request(&self) -> FixedRequest {
        FixedRequest::of(&calls::queue_document(&self.event_id), "")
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
        let mut requests = Vec::new();
        for client in 0..clients {
            let section = section_map(event, &section_name(client as u32 % SECTIONS));
            requests.push(vec![match what {
                Read::Status => {
                    let token = &queue_tokens[client % queue_tokens.len()];
                    FixedRequest::of(&calls::queue_status(), bearer(token))
                }
                Read::Document => self.document_request(),
                Read::Event => FixedRequest::of(&calls::event_show(event), ""),
                Read::Section => FixedRequest::get(section, String::new(), 200),
                Read::Unchanged => {
                    let headers = format!("If-None-Match: {}\r\n", self.etag(&section).await?);
                    FixedRequest::get(section, headers, 304)
                }
            }]);
        }
        let mode = Mode::RepeatedFor(time);
        Ok(self.servers.measure(what.name(), requests, mode).await?.0)
    }

    /// The current `ETag` of a seat map, which is the same on all nodes.
    async fn etag(&self, path: &str) -> Result<String, Error> {
        let mut connection = Connection::new(self.servers.targets[0]);
        let (request, what) = (Request::get(path), "a seat map");
        let etag = |reply: &Reply<'_>| reply.header("etag").map(str::to_owned);
        send_raw(Repeat::Unavailable, &mut connection, &request, what, etag).await
    }
}
