//! A single-threaded runtime for load generation, which leaves the machine's other cores to the servers.

use std::thread::JoinHandle;

use tokio::sync::oneshot;

/// Runs `work` on a new thread with a single-threaded runtime. Dropping the future drops the work, and waits for the
/// thread.
pub async fn on_one_thread<T, W, F>(work: W) -> T
where
    T: Send + 'static,
    W: FnOnce() -> F + Send + 'static,
    F: Future<Output = T>,
{
    let (mut tx, rx) = oneshot::channel();
    let thread = std::thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.expect("the process has file descriptors left for another runtime");
        runtime.block_on(async {
            tokio::select! {
                biased;
                () = tx.closed() => {}
                // This fails if the caller was dropped.
                result = work() => drop(tx.send(result)),
            }
        });
    });
    let mut worker = Worker {
        rx,
        thread: Some(thread),
    };
    let result = (&mut worker.rx).await;
    drop(worker);
    result.expect("the thread sends its result unless it panics")
}

struct Worker<T> {
    rx: oneshot::Receiver<T>,
    thread: Option<JoinHandle<()>>,
}

impl<T> Drop for Worker<T> {
    fn drop(&mut self) {
        self.rx.close();
        if let Some(Err(panic)) = self.thread.take().map(JoinHandle::join)
            && !std::thread::panicking()
        {
            std::panic::resume_unwind(panic);
        }
    }
}
