//! Connections that are opened and not used. One thread holds all of them, so that they take little CPU time from
//! the nodes.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{fmt, io};

use api_types::client::calls;
use futures::future::try_join_all;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpSocket, TcpStream};
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

use super::Options;
use crate::bench::harness::{Error, join_task};
use crate::one_thread::on_one_thread;

/// Connections that are opened at the same time.
const OPENING_MAX: usize = 100;
/// The node waits for the rest of the body until its time-out, because the signature covers the whole body.
const HALF_A_WEBHOOK: &[u8] = b"POST /webhooks/payments/sandbox HTTP/1.1\r\nHost: x\r\nContent-Length: 1000\r\n\r\n{";

pub(super) struct IdleConnections {
    /// Dropping it closes the connections.
    close: oneshot::Sender<()>,
    /// Number of streams that the node has closed.
    closed: JoinHandle<Result<usize, Error>>,
}

impl IdleConnections {
    /// Returns when all connections are open.
    pub(super) async fn open(node: SocketAddr, event: &str, options: Options) -> Result<Self, Error> {
        let (close, closing) = oneshot::channel();
        let (opened, all_open) = oneshot::channel();
        let event = event.to_owned();
        let hold = move || hold(node, event, options, opened, closing);
        let closed = tokio::spawn(on_one_thread(hold));
        match all_open.await {
            Ok(()) => Ok(Self { close, closed }),
            Err(_) => Err(join_task(closed).await.expect_err("without an error they were opened")),
        }
    }

    /// Closes all connections. Returns how many streams the node had closed before.
    pub(super) async fn close(self) -> Result<usize, Error> {
        drop(self.close);
        join_task(self.closed).await
    }
}

async fn hold(
    node: SocketAddr,
    event: String,
    options: Options,
    opened: oneshot::Sender<()>,
    closing: oneshot::Receiver<()>,
) -> Result<usize, Error> {
    // The answer never ends, so the request is written to the socket directly.
    let request = format!(
        "GET {} HTTP/1.1\r\nHost: x\r\nAccept: text/event-stream\r\n\r\n",
        calls::seats(&event).target()
    );
    let (streams, half_open) = (usize::from(options.streams), usize::from(options.half_open));
    let closed = Arc::new(AtomicUsize::new(0));
    for first in (0..streams).step_by(OPENING_MAX) {
        let numbers = first..(first + OPENING_MAX).min(streams);
        let opening = numbers.map(|number| open_stream(node, &request, number));
        for mut stream in try_join_all(opening).await? {
            let closed = closed.clone();
            tokio::spawn(async move {
                read_to_end(&mut stream).await;
                closed.fetch_add(1, Ordering::Relaxed);
            });
        }
    }
    for first in (0..half_open).step_by(OPENING_MAX) {
        let numbers = first..(first + OPENING_MAX).min(half_open);
        let opening = numbers.map(|number| async move {
            let opened = open_half(node).await;
            opened.map_err(|source| not_opened(number, source))
        });
        for mut stream in try_join_all(opening).await? {
            tokio::spawn(async move {
                loop {
                    read_to_end(&mut stream).await;
                    // The node may refuse connections for a while.
                    if let Ok(next) = open_half(node).await {
                        stream = next;
                    }
                }
            });
        }
    }
    // Fails if the caller was dropped, which closes the connections as well.
    let _ = opened.send(());
    let _ = closing.await;
    Ok(closed.load(Ordering::Relaxed))
}

async fn open_stream(node: SocketAddr, request: &str, number: usize) -> Result<TcpStream, Error> {
    const ACCEPTED: &[u8] = b"HTTP/1.1 200";
    let mut begin = [0; ACCEPTED.len()];
    let opened = async {
        // Every second stream comes from another address of this machine.
        let [a, b] = (number as u16 / 2 + 1).to_be_bytes();
        let socket = TcpSocket::new_v4()?;
        if node.ip().is_loopback() {
            socket.bind(SocketAddr::from(([127, 1, a, b], 0)))?;
        }
        let mut stream = socket.connect(node).await?;
        stream.write_all(request.as_bytes()).await?;
        stream.read_exact(&mut begin).await?;
        io::Result::Ok(stream)
    };
    let stream = opened.await.map_err(|source| not_opened(number, source))?;
    if begin == ACCEPTED {
        Ok(stream)
    } else {
        Err(not_opened(number, String::from_utf8_lossy(&begin)))
    }
}

fn not_opened(number: usize, reason: impl fmt::Display) -> Error {
    Error::Failed(format!("cannot open connection {number}: {reason}"))
}

async fn open_half(node: SocketAddr) -> io::Result<TcpStream> {
    let mut stream = TcpStream::connect(node).await?;
    stream.write_all(HALF_A_WEBHOOK).await?;
    Ok(stream)
}

/// Returns when the node has closed the connection.
async fn read_to_end(stream: &mut TcpStream) {
    let mut buffer = [0; 2_048];
    while stream.read(&mut buffer).await.is_ok_and(|read| read > 0) {}
}
