//! The threads that serve the public listener.
//!
//! Consensus needs several steps for a command, and each of them waits until the tasks before it have run. In one
//! runtime with thousands of requests, these waits added up to seconds (`usher bench overload`). With threads of their
//! own, consensus and requests share the processors as the operating system divides them. Requests of staff have
//! further threads for the same reason: see [`api::OfficeThreads`].
//!
//! The operators' listener stays with consensus, so that it answers under overload. Beside 640 clients that never
//! pause, the p99 of a purchase fell from about 3 s to 0.4 s. tokio has no priorities. Pinned threads, scheduling
//! priorities, two threads for a whole node and clients that use only the leader gained nothing. Delaying requests
//! while the node is late would need a controller, and clients that wait.

use std::io;

use api::OfficeThreads;
use futures::future::BoxFuture;
use tokio::runtime::{Builder, Runtime};
use tokio::task::JoinHandle;

/// Stops its threads when it is dropped, without waiting for their tasks.
pub(crate) struct HttpThreads {
    listener: Option<Runtime>,
    office: Option<Runtime>,
}

impl HttpThreads {
    /// Starts a thread per processor for the listener, and as many for `office_threads`.
    ///
    /// # Errors
    /// The system has no threads or open files left.
    pub(crate) fn start(office_threads: &OfficeThreads) -> io::Result<Self> {
        let start = |name: &str| Builder::new_multi_thread().thread_name(name).enable_all().build();
        let mut threads = Self {
            listener: Some(start("http")?),
            office: None,
        };
        let office = threads.office.insert(start("office")?);
        office_threads.provide(office.handle().clone());
        Ok(threads)
    }

    pub(crate) fn spawn<T: Send + 'static>(&self, task: impl Future<Output = T> + Send + 'static) -> JoinHandle<T> {
        let runtime = self.listener.as_ref().expect("taken only when it is dropped");
        runtime.spawn(task)
    }

    /// Runs tasks on these threads for as long as they exist.
    pub(crate) fn spawner(&self) -> Box<dyn Fn(BoxFuture<'static, ()>) + Send + Sync> {
        let runtime = self.listener.as_ref().expect("taken only when it is dropped");
        let handle = runtime.handle().clone();
        Box::new(move |task| drop(handle.spawn(task)))
    }
}

impl Drop for HttpThreads {
    fn drop(&mut self) {
        // Dropping a runtime waits for its threads, which tokio forbids in an asynchronous task.
        for runtime in [self.listener.take(), self.office.take()].into_iter().flatten() {
            runtime.shutdown_background();
        }
    }
}
