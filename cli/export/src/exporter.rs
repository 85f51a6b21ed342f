//! The main loop. A session with the database takes the lock, reads the cursor, and follows the changes. After an error
//! of the database the next session begins at the stored cursor.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use tokio_postgres::Client;

use crate::backoff::Backoff;
use crate::metrics::Metrics;
use crate::nodes::Nodes;
use crate::people::{self, People};
use crate::schema::Schema;
use crate::{Database, Error, changes, copy, pooler, state};

/// Pause after the record has caught up, and between a standby's attempts to take the lock.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// Without changes, the time up to which the record is complete is written at this interval.
const IDLE_WRITE_INTERVAL: Duration = Duration::from_secs(10);
/// How long a single run waits for an election, or for the server to end the session of a killed exporter.
const ONCE_TIMEOUT: Duration = Duration::from_secs(4);

pub struct Options {
    pub database: Database,
    pub schema: String,
    /// Admin listeners, as `HOST:PORT`.
    pub nodes: Vec<String>,
    pub has_personal_data: bool,
    /// Return when the record has caught up, and after errors that would otherwise be waited out.
    pub is_once: bool,
    pub metrics: Option<SocketAddr>,
}

struct Exporter {
    database: Database,
    schema: Schema,
    nodes: Nodes,
    people: People,
    has_personal_data: bool,
    is_once: bool,
    metrics: Metrics,
    backoff: Backoff,
}

/// Keeps the record up to date. The future can be dropped at any time.
///
/// # Errors
/// Without [`Options::is_once`], only those that an operator has to resolve.
pub fn run(options: Options) -> BoxFuture<'static, Result<(), Error>> {
    Box::pin(async move {
        let metrics = Metrics::new();
        let mut exporter = Exporter {
            database: options.database,
            schema: Schema::new(options.schema)?,
            nodes: Nodes::new(options.nodes, options.is_once.then_some(ONCE_TIMEOUT))?,
            people: People::new(options.has_personal_data),
            has_personal_data: options.has_personal_data,
            is_once: options.is_once,
            metrics: metrics.clone(),
            backoff: Backoff::default(),
        };
        let Some(address) = options.metrics else {
            return exporter.run().await;
        };
        tokio::select! {
            biased;
            result = metrics.serve(address) => result,
            result = exporter.run() => result,
        }
    })
}

impl Exporter {
    async fn run(&mut self) -> Result<(), Error> {
        loop {
            let result = self.session().await;
            self.metrics.update(|values| values.is_active = false);
            match result {
                Err(error) if error.is_temporary() && !self.is_once => self.backoff.wait(&error).await,
                result => return result,
            }
        }
    }

    async fn session(&mut self) -> Result<(), Error> {
        let client = self.database.connect().await?;
        pooler::check(&self.database, &client).await?;
        self.schema.enter(&client).await?;
        self.take_lock(&client).await?;
        self.metrics.update(|values| values.is_active = true);
        self.schema.migrate(&client).await?;
        if !self.has_personal_data {
            people::remove_all(&client).await?;
        }
        let mut cursor = self.read_cursor(&client).await?;
        loop {
            match self.follow(&client, cursor.take()).await {
                Err(Error::CopyNeeded(why)) => {
                    tracing::warn!("{why}: copying the record again");
                    client.batch_execute("ROLLBACK").await?;
                    self.people = People::new(self.has_personal_data);
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
                Err(error) => {
                    if let Err(other) = self.update_people(&client).await
                        && other.to_string() != error.to_string()
                    {
                        tracing::warn!("the personal data is not up to date: {other}");
                    }
                    return Err(error);
                }
                Ok(()) => return Ok(()),
            }
        }
    }

    /// Runs after other steps have failed, because erasures must not wait for them.
    async fn update_people(&mut self, client: &Client) -> Result<(), Error> {
        if !self.has_personal_data {
            return Ok(());
        }
        client.batch_execute("ROLLBACK").await?;
        // With the cursor, the node checks that the schema belongs to its cluster.
        if let Some(cursor) = self.read_cursor(client).await? {
            while !self.people.step(client, &mut self.nodes, &cursor).await? {}
        }
        Ok(())
    }

    async fn take_lock(&self, client: &Client) -> Result<(), Error> {
        let (started, mut is_logged) = (Instant::now(), false);
        while !self.schema.try_lock(client).await? {
            if self.is_once && started.elapsed() > ONCE_TIMEOUT {
                return Err(Error::Locked);
            }
            if !std::mem::replace(&mut is_logged, true) {
                tracing::info!("{}; waiting as a standby", Error::Locked);
            }
            // A standby reports the lag of the active exporter.
            self.read_cursor(client).await?;
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Ok(())
    }

    /// Also updates the lag.
    async fn read_cursor(&self, client: &Client) -> Result<Option<String>, Error> {
        Ok(state::read(client).await?.map(|state| {
            let lag = (state.lag, Instant::now());
            self.metrics.update(|values| values.lag = lag);
            state.cursor
        }))
    }

    /// Begins with a copy if there is no cursor.
    async fn follow(&mut self, client: &Client, cursor: Option<String>) -> Result<(), Error> {
        let mut cursor = match cursor {
            Some(cursor) => cursor,
            None => copy::run(client, &mut self.nodes).await?,
        };
        let mut written_at: Option<Instant> = None;
        loop {
            let requested_at = Instant::now();
            let view = match self.nodes.changes(&cursor).await {
                // The request has logged the reason.
                Err(Error::Node(_)) if !self.is_once => {
                    self.update_people(client).await?;
                    continue;
                }
                result => result?,
            };
            self.metrics.update(|values| values.lag_facts = view.behind);
            if view.cursor != cursor || written_at.is_none_or(|at| at.elapsed() > IDLE_WRITE_INTERVAL) {
                changes::write(client, &mut self.nodes, &view, requested_at).await?;
                written_at = Some(Instant::now());
            }
            cursor = view.cursor;
            let has_all_people = self.people.step(client, &mut self.nodes, &cursor).await?;
            self.backoff.reset();
            if view.behind > 0 {
                continue;
            }
            let lag = (Duration::ZERO, requested_at);
            self.metrics.update(|values| values.lag = lag);
            if has_all_people && self.is_once {
                tracing::info!("the record is up to date");
                return Ok(());
            } else if has_all_people {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        }
    }
}
