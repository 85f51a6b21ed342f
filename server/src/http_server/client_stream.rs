//! The byte stream of a client's connection, with the two time limits that hyper does not have: for a client that does
//! not read its response, and for one that still sends its request after the response.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use raft_node::watch::Receiver;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Sleep, sleep};

/// Limits of what is read and discarded after the last response. Twice the largest accepted body.
const DISCARDED_BYTES_MAX: usize = 2 * base::input::FILE_BYTES_MAX;
const DISCARDING_TIME_MAX: Duration = Duration::from_secs(10);

/// A connection to a client.
///
/// Closing a connection with unread bytes makes the system send a reset, after which many clients report a broken
/// connection instead of the response, for example of a refusal that was sent before the whole body had arrived. So
/// `poll_shutdown` first ends only the sending direction, and then discards what the client still sends until it closes
/// the connection, within limits.
pub(super) struct ClientStream<S> {
    stream: S,
    /// How long the client may accept no bytes while some are waiting for it.
    write_time_max: Duration,
    /// Runs while the client accepts no bytes.
    write_timeout: Option<Pin<Box<Sleep>>>,
    /// `None` until the sending direction has ended.
    discarding: Option<Discarding>,
    /// True when the node stops, which does not wait for clients that still send.
    stop: Receiver<bool>,
}

struct Discarding {
    timeout: Pin<Box<Sleep>>,
    bytes: usize,
}

impl<S> ClientStream<S> {
    pub(super) fn new(stream: S, write_time_max: Duration, stop: Receiver<bool>) -> Self {
        Self {
            stream,
            write_time_max,
            write_timeout: None,
            discarding: None,
            stop,
        }
    }

    /// Starts or checks the time-out of a write that has returned `written`.
    fn limit_time<T>(&mut self, written: Poll<io::Result<T>>, cx: &mut Context<'_>) -> Poll<io::Result<T>> {
        if written.is_ready() {
            self.write_timeout = None;
            return written;
        }
        let time_max = self.write_time_max;
        let new = || Box::pin(sleep(time_max));
        let timeout = self.write_timeout.get_or_insert_with(new);
        ready!(timeout.as_mut().poll(cx));
        let error = "the client does not read its response";
        Poll::Ready(Err(io::Error::new(io::ErrorKind::TimedOut, error)))
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for ClientStream<S> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buffer)
    }
}

impl<S: AsyncRead + AsyncWrite + Unpin> AsyncWrite for ClientStream<S> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.limit_time(written, cx)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffers: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write_vectored(cx, buffers);
        self.limit_time(written, cx)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let flushed = Pin::new(&mut self.stream).poll_flush(cx);
        self.limit_time(flushed, cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let this = &mut *self;
        if this.discarding.is_none() {
            let ended = Pin::new(&mut this.stream).poll_shutdown(cx);
            ready!(this.limit_time(ended, cx))?;
        }
        let discarding = this.discarding.get_or_insert_with(|| Discarding {
            timeout: Box::pin(sleep(DISCARDING_TIME_MAX)),
            bytes: 0,
        });
        let mut buffer = [0; 8 << 10];
        while !*this.stop.borrow()
            && discarding.bytes < DISCARDED_BYTES_MAX
            && discarding.timeout.as_mut().poll(cx).is_pending()
        {
            let mut buffer = ReadBuf::new(&mut buffer);
            let read = ready!(Pin::new(&mut this.stream).poll_read(cx, &mut buffer));
            // The client has closed the connection, or it is broken.
            if read.is_err() || buffer.filled().is_empty() {
                break;
            }
            discarding.bytes += buffer.filled().len();
        }
        Poll::Ready(Ok(()))
    }
}

#[cfg(test)]
mod tests {
    use raft_node::watch;
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    const HANG: Duration = Duration::from_secs(60);

    #[tokio::test]
    async fn a_client_that_does_not_read_is_given_up_and_a_slow_one_is_not() {
        let (_running, stop) = watch::channel(false);
        let response = vec![7; 10_000];
        let (stream, _client) = duplex(100);
        let mut stream = ClientStream::new(stream, Duration::from_millis(50), stop.clone());
        let written = tokio::time::timeout(HANG, stream.write_all(&response)).await;
        let error = written.expect("it does not wait for ever").expect_err("a time-out");
        assert_eq!(error.kind(), io::ErrorKind::TimedOut);

        let (stream, mut client) = duplex(100);
        let mut stream = ClientStream::new(stream, HANG, stop);
        let reading = tokio::spawn(async move {
            let (mut read, mut buffer) = (0, [0; 100]);
            while read < 10_000 {
                tokio::task::yield_now().await;
                read += client.read(&mut buffer).await.expect("an open stream");
            }
        });
        stream.write_all(&response).await.expect("everything is read");
        reading.await.expect("no panic");
    }

    #[tokio::test]
    async fn what_a_client_still_sends_is_read_until_it_closes_or_the_node_stops() {
        let (stopping, stop) = watch::channel(false);
        let (stream, mut client) = duplex(100);
        let mut stream = ClientStream::new(stream, HANG, stop.clone());
        let closing = tokio::spawn(async move { stream.shutdown().await });
        client.write_all(&[7; 10_000]).await.expect("it is read");
        drop(client);
        let closed = closing.await.expect("no panic");
        closed.expect("closed");

        let (stream, _client) = duplex(100);
        let mut stream = ClientStream::new(stream, HANG, stop);
        stopping.publish(true);
        stream.shutdown().await.expect("closed although the client does not");
    }
}
