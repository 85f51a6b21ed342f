//! Threads for work that would delay other requests: disk access and long calculations.

/// Runs `work` on a thread for blocking calls. `None` if the node is stopping or the work panicked.
#[allow(
    deprecated,
    reason = "madsim marks `spawn_blocking` as deprecated because it runs the closure in place"
)]
pub async fn run<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Option<T> {
    tokio::task::spawn_blocking(work).await.ok()
}
