//! Detection of a pooler in transaction or statement mode.
//!
//! The exporter keeps a lock, settings, prepared statements and temporary tables in its session. Such a pooler would
//! hand them to other applications. No message of the protocol announces it, so the server processes behind two
//! connections are compared, with simple queries that leave nothing in a session.

use std::time::Duration;

use tokio_postgres::{Client, SimpleQueryMessage};

use crate::{Database, Error};

/// A pooler that prefers the last used session fails the first round. Further ones are for a pool that other clients
/// keep busy.
const ROUNDS: usize = 4;
/// A pooler in session mode makes a second client wait while its pool is in use.
const SECOND_SESSION_TIMEOUT: Duration = Duration::from_secs(5);

/// # Errors
/// [`Error::Pooler`] if the connection has no session of its own.
pub async fn check(database: &Database, client: &Client) -> Result<(), Error> {
    let own = session_id(client).await?;
    let shares = async {
        let other = database.connect().await?;
        for _ in 0..ROUNDS {
            if session_id(&other).await? == own {
                return Ok(true);
            }
        }
        Ok::<_, Error>(false)
    };
    match tokio::time::timeout(SECOND_SESSION_TIMEOUT, shares).await {
        Ok(Ok(true)) => return Err(Error::Pooler),
        Ok(Ok(false)) => {}
        // The role may be limited to one connection, which suffices for the export.
        Ok(Err(error)) => tracing::debug!(%error, "there is no second session to compare with"),
        Err(_) => tracing::debug!("there is no second session to compare with"),
    }
    for _ in 0..ROUNDS {
        if session_id(client).await? != own {
            return Err(Error::Pooler);
        }
    }
    Ok(())
}

/// Processes of different servers can have the same id.
async fn session_id(client: &Client) -> Result<String, Error> {
    let query = "SELECT pg_backend_pid() || ' ' || extract(epoch FROM pg_postmaster_start_time())";
    let messages = client.simple_query(query).await?;
    let id = messages.iter().find_map(|message| match message {
        SimpleQueryMessage::Row(row) => row.get(0).map(str::to_owned),
        _ => None,
    });
    id.ok_or_else(|| Error::Unavailable("it does not name its process".to_owned()))
}
