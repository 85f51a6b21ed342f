//! The schema of the record: its name, its lock and its migrations.

use sha2::{Digest, Sha256};
use tokio_postgres::Client;

use crate::Error;

/// Entry `i` leads to version `i + 1`. A released one never changes.
const MIGRATIONS: [&str; 3] = [
    include_str!("migrations/001.sql"),
    include_str!("migrations/002.sql"),
    include_str!("migrations/003.sql"),
];
const NEWEST: i32 = MIGRATIONS.len() as i32;

/// The server ends the session of an exporter whose machine is gone, which releases its lock. A copy has long
/// statements, transactions and pauses. The last two timeouts exist only from PostgreSQL 14 and 17 on.
const SETTINGS: &str = "SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 10; SET tcp_keepalives_count = 3;
    SET statement_timeout = 0; SET lock_timeout = '5s'; SET idle_in_transaction_session_timeout = 0; SET client_min_messages = error;
    SELECT set_config(name, '0', false) FROM pg_settings WHERE name IN ('idle_session_timeout', 'transaction_timeout')";

const CREATE_VERSIONS: &str = "CREATE TABLE export_migrations (
        version integer PRIMARY KEY, applied_at timestamptz NOT NULL DEFAULT now());
    COMMENT ON TABLE export_migrations IS 'The versions of this schema that the exporter has applied.'";

pub struct Schema {
    name: String,
}

impl Schema {
    pub fn new(name: String) -> Result<Self, Error> {
        let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_';
        let begins_well = name.starts_with(|first: char| first.is_ascii_lowercase());
        if !begins_well || name.len() > 63 || !name.bytes().all(is_plain) || name.starts_with("pg_") {
            let why = "--schema: expected up to 63 lower-case letters, digits and underscores, beginning with a letter and not with pg_";
            return Err(Error::Invalid(why.to_owned()));
        }
        Ok(Self { name })
    }

    /// Makes the session use this schema. Writes nothing.
    ///
    /// # Errors
    /// This release cannot write the record to this database.
    pub async fn enter(&self, client: &Client) -> Result<(), Error> {
        let settings = format!("{SETTINGS}; SET search_path = \"{}\"", self.name);
        client.batch_execute(&settings).await?;
        let query = "SELECT current_setting('server_encoding'), current_setting('transaction_read_only')::boolean";
        let row = client.query_one(query, &[]).await?;
        let (encoding, is_read_only): (String, bool) = (row.try_get(0)?, row.try_get(1)?);
        if encoding != "UTF8" {
            return Err(Error::Encoding(encoding));
        }
        if is_read_only {
            return Err(Error::ReadOnly);
        }
        version(client).await.map(drop)
    }

    /// Takes the schema's lock until the end of the session. `false`: another session has it.
    pub async fn try_lock(&self, client: &Client) -> Result<bool, Error> {
        let hash = Sha256::digest(format!("usher export {}", self.name));
        let key = i64::from_be_bytes(std::array::from_fn(|at| hash[at]));
        let row = client.query_one("SELECT pg_try_advisory_lock($1)", &[&key]).await?;
        Ok(row.try_get(0)?)
    }

    /// Creates the schema, or brings it to the newest version, in one transaction. The caller has the lock.
    pub async fn migrate(&self, client: &Client) -> Result<(), Error> {
        let found = version(client).await?;
        if found == NEWEST {
            return Ok(());
        }
        client.batch_execute("BEGIN").await?;
        // `IF NOT EXISTS` needs the privilege to create schemas even if the schema exists.
        let query = "SELECT FROM pg_namespace WHERE nspname = $1::text";
        if client.query_opt(query, &[&self.name]).await?.is_none() {
            let create = format!("CREATE SCHEMA \"{}\"", self.name);
            client.batch_execute(&create).await?;
        }
        if found == 0 {
            client.batch_execute(CREATE_VERSIONS).await?;
        }
        for (version, statements) in (1..=NEWEST).zip(MIGRATIONS).filter(|(it, _)| *it > found) {
            client.batch_execute(statements).await?;
            let insert = "INSERT INTO export_migrations (version) VALUES ($1)";
            client.execute(insert, &[&version]).await?;
        }
        client.batch_execute("COMMIT").await?;
        tracing::info!(schema = self.name, version = NEWEST, "migrated the schema");
        Ok(())
    }
}

pub async fn has_table(client: &Client, name: &str) -> Result<bool, Error> {
    let query = "SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = $1::text";
    Ok(client.query_opt(query, &[&name]).await?.is_some())
}

/// 0 before the first migration.
async fn version(client: &Client) -> Result<i32, Error> {
    if !has_table(client, "export_migrations").await? {
        return Ok(0);
    }
    let query = "SELECT coalesce(max(version), 0) FROM export_migrations";
    let found = client.query_one(query, &[]).await?.try_get(0)?;
    if found > NEWEST {
        Err(Error::NewerSchema {
            found,
            supported: NEWEST,
        })
    } else {
        Ok(found)
    }
}
