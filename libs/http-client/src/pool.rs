//! A bounded pool of connections to one server, for many concurrent callers.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde::de::DeserializeOwned;
use tokio::sync::Semaphore;
use tokio::time::Instant;

use super::{Connection, Error, Request, Target};

/// A complete answer.
#[derive(Clone, Debug)]
pub struct Answer {
    /// HTTP status.
    pub status: u16,
    /// `Retry-After`, in seconds.
    pub retry_after: Option<u64>,
    /// The body.
    pub body: Vec<u8>,
    /// Time from obtaining a connection to the end of the answer.
    pub took: Duration,
}

impl Answer {
    /// Parses the body as JSON.
    pub fn json<T: DeserializeOwned>(&self) -> Result<T, serde_json::Error> {
        serde_json::from_slice(&self.body)
    }

    /// The stable `error` code of a problem document (RFC 9457); empty if the body is not one.
    pub fn problem(&self) -> String {
        #[derive(serde::Deserialize)]
        struct Problem {
            error: String,
        }
        self.json::<Problem>().map(|problem| problem.error).unwrap_or_default()
    }
}

/// Keep-alive connections to one server.
#[derive(Debug)]
pub struct Pool {
    target: Target,
    permits: Semaphore,
    idle: Mutex<Vec<Connection>>,
}

impl Pool {
    /// `connections_max` bounds the requests under way; further callers wait.
    pub fn new(target: impl Into<Target>, connections_max: usize) -> Self {
        Self {
            target: target.into(),
            permits: Semaphore::new(connections_max),
            idle: Mutex::new(Vec::new()),
        }
    }

    /// Sends a request and waits for the whole answer. `deadline` starts when a connection has been obtained.
    ///
    /// # Errors
    /// [`Error::is_unsent`] tells whether the request certainly did not reach the server; otherwise its outcome is
    /// unknown.
    pub async fn call(&self, request: &Request<'_>, deadline: Duration) -> Result<Answer, Error> {
        let _permit = self.permits.acquire().await.map_err(|_| Error::Closed)?;
        let idle = self.idle().pop();
        let mut connection = idle.unwrap_or_else(|| Connection::new(self.target.clone()));
        let start = Instant::now();
        let answer = connection.call(request, deadline).await.map(|reply| Answer {
            status: reply.status,
            retry_after: reply.retry_after,
            body: reply.body.to_vec(),
            took: start.elapsed(),
        });
        match answer {
            Ok(answer) => {
                self.idle().push(connection);
                Ok(answer)
            }
            Err(error) => {
                // The server has probably been restarted, so the idle connections are closed as well.
                self.idle().clear();
                Err(error)
            }
        }
    }

    fn idle(&self) -> MutexGuard<'_, Vec<Connection>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
