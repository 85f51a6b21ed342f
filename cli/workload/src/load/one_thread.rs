//! A single-threaded runtime for load generation, which leaves the machine's other cores to the servers.

/// Runs `work` on a new thread with a single-threaded runtime.
pub async fn on_one_thread<T, W, F>(work: W) -> T
where
    T: Send + 'static,
    W: FnOnce() -> F + Send + 'static,
    F: Future<Output = T>,
{
    let (tx, rx) = tokio::sync::oneshot::channel();
    let thread = std::thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build();
        let runtime = runtime.expect("the process has file descriptors left for another runtime");
        // This fails if the caller was dropped.
        let _ = tx.send(runtime.block_on(work()));
    });
    match rx.await {
        Ok(result) => result,
        Err(_) => match thread.join() {
            Err(panic) => std::panic::resume_unwind(panic),
            Ok(()) => unreachable!("the thread sends its result before it exits"),
        },
    }
}
