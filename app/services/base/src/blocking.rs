//! Threads for work that would delay other requests: disk access and long calculations.

/// Runs `work` on a thread for blocking calls. `None` if the node is stopping or the work panicked.
#[allow(
    deprecated,
    reason = "madsim marks `spawn_blocking` as deprecated because it runs the closure in place"
)]
pub async fn run<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Option<T> {
    // Boxed, so that tokio's task is compiled once for each type of result, and not for each caller.
    let work: Box<dyn FnOnce() -> T + Send> = Box::new(work);
    tokio::task::spawn_blocking(work).await.ok()
}
