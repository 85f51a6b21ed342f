//! Concurrent clients, and polling with a deadline.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use futures::future::try_join_all;
use http_client::Connection;
use tokio::task::JoinHandle;

use super::Error;

/// The pauses of a loop that polls until a deadline.
pub struct Wait {
    start: Instant,
    timeout: Duration,
    interval: Duration,
}

impl Wait {
    pub fn new(timeout: Duration, interval: Duration) -> Self {
        Self {
            start: Instant::now(),
            timeout,
            interval,
        }
    }

    /// Sleeps until the next attempt. After the deadline it fails, and names `what` was awaited.
    pub async fn pause(&self, what: &str) -> Result<(), Error> {
        let (what, seconds) = (what.to_owned(), self.timeout.as_secs());
        self.pause_or(Error::TimedOut { what, seconds }).await
    }

    /// Like [`pause`](Self::pause), but fails with the error of the last attempt.
    pub async fn pause_or(&self, last: Error) -> Result<(), Error> {
        if self.start.elapsed() > self.timeout {
            return Err(last);
        }
        tokio::time::sleep(self.interval).await;
        Ok(())
    }
}

/// Runs `work`, and then gives the nodes `time` for what it has left to do.
pub async fn settled<T>(time: Duration, work: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    let result = work.await?;
    tokio::time::sleep(time).await;
    Ok(result)
}

/// The result of a task that is never aborted. Passes its panic on.
pub async fn join_task<T>(task: JoinHandle<T>) -> T {
    task.await
        .unwrap_or_else(|failed| std::panic::resume_unwind(failed.into_panic()))
}

/// The results of tasks in their order, or the error of the first one that has failed.
pub async fn join_tasks<T>(tasks: Vec<JoinHandle<Result<T, Error>>>) -> Result<Vec<T>, Error> {
    let mut results = Vec::with_capacity(tasks.len());
    for task in tasks {
        results.push(join_task(task).await?);
    }
    Ok(results)
}

/// Connections to the nodes in turn.
pub fn connections(nodes: &[SocketAddr], count: usize) -> Vec<Connection> {
    let nodes = nodes.iter().cycle().take(count);
    nodes.map(|node| Connection::new(*node)).collect()
}

/// Divides the items among the connections, each of which handles one at a time. Returns the results in the items'
/// order.
pub async fn in_parts<I, T>(
    connections: &mut [Connection],
    items: &[I],
    handle: impl AsyncFn(&mut Connection, &I) -> Result<T, Error>,
) -> Result<Vec<T>, Error> {
    let parts = items.chunks(items.len().div_ceil(connections.len()).max(1));
    let handled = parts.zip(connections).map(async |(part, connection)| {
        let mut results = Vec::with_capacity(part.len());
        for item in part {
            results.push(handle(connection, item).await?);
        }
        Ok::<_, Error>(results)
    });
    Ok(try_join_all(handled).await?.into_iter().flatten().collect())
}
