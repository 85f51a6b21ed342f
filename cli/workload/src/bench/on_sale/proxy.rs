//! The load balancer in front of the shop: all people share its connections, and it reports an address for each of
//! them.

use std::cell::{Cell, RefCell};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::Call;
use hdrhistogram::Histogram;
use http_client::{Connection, Reply, Request};

use crate::bench::harness::{Error, Wait, send_raw};
use crate::client::Repeat;
use crate::client::api_adapter;
use crate::statistics::millis;

/// For how long, and how often, a request is repeated after status 429.
const LIMITED_TIMEOUT: Duration = Duration::from_secs(60);
const LIMITED_PAUSE: Duration = Duration::from_secs(1);

pub struct Proxy {
    /// Each node with its idle connections. There are as many as there were concurrent requests.
    nodes: Vec<(SocketAddr, RefCell<Vec<Connection>>)>,
    /// Answered requests.
    pub requests: Cell<u64>,
    /// Size of their answers with their heads, as transmitted.
    pub bytes: Cell<u64>,
    /// The times until the final answers, with all repetitions.
    pub times_ms: RefCell<Histogram<u32>>,
}

impl Proxy {
    pub fn new(nodes: &[SocketAddr]) -> Self {
        Self {
            nodes: nodes.iter().map(|it| (*it, RefCell::default())).collect(),
            requests: Cell::new(0),
            bytes: Cell::new(0),
            times_ms: RefCell::new(Histogram::new_with_max(3_600_000, 2).expect("valid bounds")),
        }
    }

    /// Sends a request of the person with this number, who stays with one node. People are spread over 65,536 networks.
    /// `read` returns `None` for an answer that a correct server does not give.
    pub async fn send<T>(
        &self,
        person: u32,
        request: &Request<'_>,
        read: impl Fn(&Reply<'_>) -> Option<T>,
    ) -> Result<T, Error> {
        let (node, idle) = &self.nodes[person as usize % self.nodes.len()];
        let connection = idle.borrow_mut().pop();
        let mut connection = connection.unwrap_or_else(|| Connection::new(*node));
        let [_, host, a, b] = person.to_be_bytes();
        let headers = format!("{}X-Forwarded-For: 10.{a}.{b}.{host}\r\n", request.headers);
        let request = request.with_headers(&headers);
        let read = |reply: &Reply<'_>| {
            let bytes = reply.head.len() + reply.body.len();
            self.requests.update(|count| count + 1);
            self.bytes.update(|count| count + bytes as u64);
            (reply.status != 429).then(|| read(reply))?
        };
        let (wait, what) = (Wait::new(LIMITED_TIMEOUT, LIMITED_PAUSE), request.path);
        let start = Instant::now();
        loop {
            match send_raw(Repeat::Unavailable, &mut connection, &request, what, read).await {
                Err(error @ Error::Unexpected { status: 429, .. }) => wait.pause_or(error).await?,
                result => {
                    idle.borrow_mut().push(connection);
                    let time_ms = millis(start.elapsed());
                    self.times_ms.borrow_mut().saturating_record(time_ms);
                    return result;
                }
            }
        }
    }

    pub async fn call<T, Q>(&self, person: u32, call: &Call<T, Q>, headers: &str) -> Result<T, Error> {
        let read = |reply: &Reply<'_>| api_adapter::answer(call, reply.status, reply.body).ok();
        self.send(person, &api_adapter::request(call, headers), read).await
    }
}
