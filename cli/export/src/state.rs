//! The row of `export_state`: the cursor, and the time up to which the record is complete.

use std::time::{Duration, Instant};

use tokio_postgres::Client;

use crate::{Error, schema};

pub struct State {
    pub cursor: String,
    pub lag: Duration,
}

/// `None` before the first copy.
pub async fn read(client: &Client) -> Result<Option<State>, Error> {
    if !schema::has_table(client, "export_state").await? {
        return Ok(None);
    }
    let query = "SELECT cursor, extract(epoch FROM now() - complete_at)::float8 FROM export_state";
    let Some(row) = client.query_opt(query, &[]).await? else {
        return Ok(None);
    };
    Ok(Some(State {
        cursor: row.try_get(0)?,
        // Negative after the server's clock was set back.
        lag: Duration::try_from_secs_f64(row.try_get(1)?).unwrap_or_default(),
    }))
}

/// Writes the cursor, and commits the transaction that has written its rows. `complete_at` is `None` if the record has
/// not caught up.
pub async fn commit(client: &Client, cursor: &str, complete_at: Option<Instant>) -> Result<(), Error> {
    let write = "INSERT INTO export_state AS old (cursor, complete_at)
        VALUES ($1, clock_timestamp() - make_interval(secs => coalesce($2::float8, 0)))
        ON CONFLICT (singleton) DO UPDATE
        SET cursor = excluded.cursor, complete_at = CASE WHEN $2::float8 IS NULL THEN old.complete_at ELSE excluded.complete_at END";
    let ago = complete_at.map(|at| at.elapsed().as_secs_f64());
    client.execute(write, &[&cursor, &ago]).await?;
    Ok(client.batch_execute("COMMIT").await?)
}
