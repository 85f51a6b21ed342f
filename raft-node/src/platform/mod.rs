//! The ports through which a node uses the machine it runs on: time, randomness, files and threads.
//!
//! Production passes [`Platform::os`]; the simulator passes its own, with faults. All other code takes a
//! [`Platform`] as an argument and uses no other source of time, randomness or files. That is why a simulator
//! run can be repeated from its seed (P10); the root `clippy.toml` rejects the detours.

pub mod clock;
pub mod disk;
pub mod entropy;
mod os;
#[cfg(madsim)]
pub mod simulated_tls;
#[cfg(not(madsim))]
pub mod tls;

use std::io;
use std::sync::Arc;

use futures::channel::oneshot;
use futures::future::BoxFuture;

pub use clock::Clock;
pub use disk::Disk;
pub use entropy::Entropy;
pub(crate) use os::block_on;
pub use os::private_files;
#[cfg(not(madsim))]
pub(crate) use os::socket_owner;
#[cfg(madsim)]
pub use simulated_tls as tls;

/// Runs disk work beside the runtime's workers.
///
/// Production starts a thread, so that a blocking `fdatasync` never stalls a worker that serves requests. The
/// simulator has no threads and spawns a task.
pub trait Spawner: Send + Sync {
    /// Starts `future` and returns at once. `name` appears in thread lists and logs only.
    fn spawn_io(&self, name: &str, future: BoxFuture<'static, ()>);
}

impl dyn Spawner {
    /// Runs `work` as [`Spawner::spawn_io`] does, and waits for its result. The work cannot use timers. It finishes
    /// even if the returned future is dropped.
    ///
    /// # Errors
    /// That of `work`, or its thread did not start or has panicked.
    pub async fn run_io<T: Send + 'static>(
        &self,
        name: &str,
        work: impl Future<Output = io::Result<T>> + Send + 'static,
    ) -> io::Result<T> {
        let (done, result) = oneshot::channel();
        // Sending fails if the caller no longer waits.
        let work = async move { drop(done.send(work.await)) };
        self.spawn_io(name, Box::pin(work));
        let ended = |_| Err(io::Error::other(format!("the {name} thread ended early")));
        result.await.unwrap_or_else(ended)
    }
}

/// Everything in which a production node differs from a simulated one.
#[derive(Clone)]
pub struct Platform {
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    /// The node's data directory.
    pub disk: Arc<dyn Disk>,
    pub spawner: Arc<dyn Spawner>,
}
