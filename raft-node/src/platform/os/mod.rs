//! The production platform: the operating system's clock, randomness, files and threads.
//!
//! File operations block their thread. Code that must not be stalled by a disk runs them through the
//! [`Spawner`].

#![expect(clippy::disallowed_methods, reason = "the lint sends all other code to this port")]

mod disk;
mod entropy;
pub mod private_files;
#[cfg(not(madsim))]
pub(crate) mod socket_owner;

use std::io;
use std::path::Path;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker};
use std::thread::{self, Thread};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use futures::future::BoxFuture;

use self::disk::OsDisk;
use self::entropy::OsEntropy;
use super::{Clock, Entropy, Platform, Spawner};

impl Platform {
    /// The platform of this process, with `root` as the data directory. Creates `root` when it does not
    /// exist.
    pub fn os(root: &Path) -> io::Result<Self> {
        Ok(Self {
            clock: Self::os_clock(),
            entropy: Self::os_entropy(),
            disk: Arc::new(OsDisk::new(root)?),
            spawner: Arc::new(ThreadSpawner),
        })
    }

    /// The clock of [`Self::os`], for a process without a data directory.
    pub fn os_clock() -> Arc<dyn Clock> {
        let started = Instant::now();
        Arc::new(OsClock { started })
    }

    /// As [`Self::os_clock`].
    pub fn os_entropy() -> Arc<dyn Entropy> {
        Arc::new(OsEntropy::new())
    }
}

struct OsClock {
    started: Instant,
}

impl Clock for OsClock {
    fn now_ms(&self) -> u64 {
        let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        u64::try_from(since_epoch.as_millis()).unwrap_or(u64::MAX)
    }

    fn monotonic(&self) -> Duration {
        self.started.elapsed()
    }
}

/// Runs each future in a thread of its own. The futures may wait for channels and files but not for timers or
/// sockets: these threads have no reactor.
struct ThreadSpawner;

impl Spawner for ThreadSpawner {
    fn spawn_io(&self, name: &str, future: BoxFuture<'static, ()>) {
        let thread = thread::Builder::new().name(name.to_owned());
        if let Err(error) = thread.spawn(move || block_on(future)) {
            // The dropped future closes its channels, so tasks that wait for them get an error.
            tracing::error!(%error, name, "cannot start a thread");
        }
    }
}

struct Unpark(Thread);

impl Wake for Unpark {
    fn wake(self: Arc<Self>) {
        self.0.unpark();
    }
}

/// Runs disk work to its end on the calling thread, which must not be a worker of the runtime. In the simulator
/// the work must never wait, which is true of reads.
pub(crate) fn block_on<T>(future: impl Future<Output = T>) -> T {
    let mut future = std::pin::pin!(future);
    let waker = Waker::from(Arc::new(Unpark(thread::current())));
    let mut context = Context::from_waker(&waker);
    loop {
        match future.as_mut().poll(&mut context) {
            Poll::Ready(output) => return output,
            Poll::Pending if cfg!(madsim) => panic!("the simulator has only one thread"),
            // A wake-up between the poll and this line is not lost: it makes `park` return at once.
            Poll::Pending => thread::park(),
        }
    }
}
