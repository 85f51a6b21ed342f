//! A listener for a few simple pages, which needs no node: the challenges of ACME, a shop's setup, and a rehearsal.
//!
//! Each connection carries one request. If there are too many, the client with the most connections loses its oldest,
//! so that one client cannot keep the others out.

use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use base::address_block::AddressBlock;
use raft_node::watch::{self, Receiver};
use tokio::net::TcpListener;
use tokio::task::{AbortHandle, JoinSet};

use super::bind::{ListenError, bind};
use super::connection::{Terms, serve};
use super::head_budget::HeadBudget;
use super::public_tls::PublicTls;
use super::{ACCEPT_RETRY_PAUSE, drain};

const CONNECTIONS_MAX: usize = 256;
/// See [`Terms::head_timeout`].
const HEAD_TIMEOUT: Duration = Duration::from_secs(10);
/// Bounds slow bodies, and leaves time for a page that tests a mail server or starts a node.
const CONNECTION_TIME_MAX: Duration = Duration::from_secs(300);

/// Serves a router until it is closed. Dropping it aborts all requests.
pub struct RouterListener {
    /// One task, which returns the connections that are still open.
    accepting: JoinSet<JoinSet<()>>,
    stopping: watch::Sender<bool>,
}

/// The requests that a closed [`RouterListener`] is still answering. Dropping it aborts them.
#[must_use]
pub struct PendingRequests(JoinSet<()>);

impl RouterListener {
    /// Serves HTTPS with `tls`, and plain HTTP without it.
    ///
    /// # Errors
    /// The address is in use, or not permitted.
    pub async fn open(addr: SocketAddr, tls: Option<Arc<PublicTls>>, router: Router) -> Result<Self, ListenError> {
        Ok(Self::start(bind(addr).await?, tls, router))
    }

    /// As [`Self::open`], with a socket that is bound.
    pub fn start(listener: TcpListener, tls: Option<Arc<PublicTls>>, router: Router) -> Self {
        let terms = Terms {
            routes: router.into(),
            head_timeout: HEAD_TIMEOUT,
            keep_alive: false,
            heads: HeadBudget::for_connections(CONNECTIONS_MAX),
        };
        let (stopping, stop) = watch::channel(false);
        let mut accepting = JoinSet::new();
        accepting.spawn(accept(listener, tls, terms, stop));
        Self { accepting, stopping }
    }

    /// Releases the address, without waiting for pending requests.
    pub async fn close(mut self) -> PendingRequests {
        self.stopping.publish(true);
        let ended = self.accepting.join_next().await;
        let ended = ended.expect("the task is joined only here");
        PendingRequests(ended.unwrap_or_else(|error| {
            tracing::error!(%error, "a listener failed");
            JoinSet::new()
        }))
    }
}

impl PendingRequests {
    /// Waits for the requests, and aborts those that take more than ten further seconds.
    pub async fn finish(self) {
        drain(self.0).await;
    }
}

async fn accept(
    listener: TcpListener,
    tls: Option<Arc<PublicTls>>,
    terms: Terms,
    mut stop: Receiver<bool>,
) -> JoinSet<()> {
    let mut connections = JoinSet::new();
    // Oldest first.
    let mut open = VecDeque::<(AddressBlock, AbortHandle)>::new();
    loop {
        let accepted = tokio::select! {
            biased;
            _ = stop.until(|stop| *stop) => return connections,
            accepted = listener.accept() => accepted,
        };
        let (stream, peer) = match accepted {
            Ok((stream, peer)) => (stream, peer.ip().to_canonical()),
            Err(error) => {
                tracing::warn!(%error, "accept failed");
                tokio::time::sleep(ACCEPT_RETRY_PAUSE).await;
                continue;
            }
        };
        let (tls, terms, stop) = (tls.clone(), terms.clone(), stop.clone());
        let served = async move {
            let Some(tls) = tls else {
                return serve(stream, peer, terms, stop).await;
            };
            if let Some(secured) = tls.accept(stream, &terms.heads).await {
                serve(secured, peer, terms, stop).await;
            }
        };
        let connection = connections.spawn(async move {
            let ended = tokio::time::timeout(CONNECTION_TIME_MAX, served).await;
            if ended.is_err() {
                tracing::debug!("a connection took too long and was closed");
            }
        });
        while connections.try_join_next().is_some() {}
        open.retain(|(_, connection)| !connection.is_finished());
        open.push_back((AddressBlock::of_client(peer), connection));
        if open.len() > CONNECTIONS_MAX {
            close_one(&mut open);
        }
    }
}

/// Closes the oldest connection of the clients that have the most.
fn close_one(open: &mut VecDeque<(AddressBlock, AbortHandle)>) {
    let mut counts = BTreeMap::<AddressBlock, usize>::new();
    for (client, _) in open.iter() {
        *counts.entry(*client).or_default() += 1;
    }
    let most = counts.values().max();
    let oldest = open.iter().position(|it| counts.get(&it.0) == most);
    if let Some((_, connection)) = oldest.and_then(|index| open.remove(index)) {
        connection.abort();
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpStream;
    use tokio::sync::Barrier;

    use super::*;

    /// The setup's last request starts the node on the address through which it has come.
    #[tokio::test]
    async fn a_request_is_served_among_idle_connections_and_outlives_the_listener() {
        let barrier = Arc::new(Barrier::new(2));
        let in_handler = barrier.clone();
        let router = Router::new().fallback(move || async move {
            in_handler.wait().await;
            in_handler.wait().await;
            "done"
        });
        let socket = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let addr = socket.local_addr().expect("an address");
        let listener = RouterListener::start(socket, None, router);
        let mut idle = Vec::new();
        for _ in 0..CONNECTIONS_MAX {
            idle.push(TcpStream::connect(addr).await.expect("accepted"));
        }
        let mut client = TcpStream::connect(addr).await.expect("accepted");
        let request = b"GET / HTTP/1.1\r\nHost: a\r\n\r\n";
        client.write_all(request).await.expect("sent");
        barrier.wait().await;
        assert!(idle[0].read_u8().await.is_err(), "the oldest is closed");

        let pending = listener.close().await;
        let busy = bind(addr).await.expect("the address is released");
        let refused = bind(addr).await.expect_err("in use").to_string();
        assert!(refused.contains("Another program uses port"), "{refused}");
        drop(busy);
        barrier.wait().await;
        pending.finish().await;
        let mut answer = String::new();
        client.read_to_string(&mut answer).await.expect("an answer");
        assert!(answer.ends_with("\r\n\r\ndone"), "{answer}");
    }
}
