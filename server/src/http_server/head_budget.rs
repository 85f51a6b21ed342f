//! The memory budget for large request heads and TLS handshakes.
//!
//! Both are buffered until they are complete. Every connection may buffer a small one. A larger one needs a permit of
//! its listener, or the connection is closed. A head keeps its permit until the connection ends, because hyper's buffer
//! does not shrink.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, ReadBuf};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// The largest head without a permit, and the largest read. hyper's buffer starts with 8 KiB, and grows when a read
/// fills it.
const SMALL_BYTES_MAX: usize = (8 << 10) - 1;
/// A large head takes the memory of about four connections.
const CONNECTIONS_PER_PERMIT: usize = 64;
const PERMITS_MIN: usize = 64;

/// The permits of one listener.
#[derive(Clone)]
pub(super) struct HeadBudget(Arc<Semaphore>);

impl HeadBudget {
    pub(super) fn for_connections(connections_max: usize) -> Self {
        let permits = PERMITS_MIN.max(connections_max / CONNECTIONS_PER_PERMIT);
        Self(Arc::new(Semaphore::new(permits)))
    }

    /// Counts the first bytes of `stream` as a head.
    pub(super) fn meter<S>(&self, stream: S) -> Metered<S> {
        Metered {
            stream,
            head: Arc::default(),
            budget: self.clone(),
            permit: None,
        }
    }
}

/// The head that a connection is reading, or has read last.
#[derive(Default)]
pub(super) struct Head {
    bytes: AtomicUsize,
    is_complete: AtomicBool,
}

impl Head {
    /// Ends the counting. Returns whether the head was large.
    pub(super) fn complete(&self) -> bool {
        self.is_complete.store(true, Ordering::Relaxed);
        self.bytes.swap(0, Ordering::Relaxed) > SMALL_BYTES_MAX
    }

    /// Counts the following bytes as another head.
    pub(super) fn expect_next(&self) {
        self.is_complete.store(false, Ordering::Relaxed);
    }
}

pub(super) struct Metered<S> {
    stream: S,
    pub(super) head: Arc<Head>,
    budget: HeadBudget,
    permit: Option<OwnedSemaphorePermit>,
}

impl<S> Metered<S> {
    /// Ends the counting, and returns the permit: rustls shrinks its buffer after the handshake.
    pub(super) fn end_handshake(&mut self) {
        self.head.complete();
        self.permit = None;
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Metered<S> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let this = &mut *self;
        let counts = this.permit.is_none() && !this.head.is_complete.load(Ordering::Relaxed);
        let mut allowed = SMALL_BYTES_MAX;
        if counts {
            allowed = allowed.saturating_sub(this.head.bytes.load(Ordering::Relaxed));
        }
        if allowed == 0 {
            let permit = this.budget.0.clone().try_acquire_owned();
            let refused = |_| io::Error::new(io::ErrorKind::OutOfMemory, "too many large heads");
            this.permit = Some(permit.map_err(refused)?);
            this.head.bytes.store(usize::MAX, Ordering::Relaxed);
            allowed = SMALL_BYTES_MAX;
        }
        let before = buffer.filled().len();
        ready!(Pin::new(&mut (&mut this.stream).take(allowed as u64)).poll_read(cx, buffer))?;
        if counts && this.permit.is_none() {
            let read = buffer.filled().len() - before;
            this.head.bytes.fetch_add(read, Ordering::Relaxed);
        }
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Metered<S> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffers: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, buffers)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::repeat;

    use super::*;

    #[tokio::test]
    async fn only_large_heads_need_a_permit_which_returns_with_the_connection() {
        let budget = HeadBudget::for_connections(0);
        let mut bytes = vec![0; 70_000];
        let mut large = Vec::new();
        for _ in 0..PERMITS_MIN {
            let mut stream = budget.meter(repeat(b'a'));
            stream.read_exact(&mut bytes).await.expect("a permit");
            large.push(stream);
        }
        let refused = budget.meter(repeat(b'a')).read_exact(&mut bytes).await;
        assert_eq!(refused.expect_err("no permit").kind(), io::ErrorKind::OutOfMemory);

        let mut buyer = budget.meter(repeat(b'a'));
        for _ in 0..3 {
            let head = &mut bytes[..SMALL_BYTES_MAX];
            buyer.read_exact(head).await.expect("a small head");
            assert!(!buyer.head.complete());
            buyer.read_exact(&mut bytes).await.expect("a large body");
            buyer.head.expect_next();
        }

        assert!(large.pop().expect("a stream").head.complete());
        buyer.read_exact(&mut bytes).await.expect("a permit");
    }
}
