//! Personal data. The fingerprint of each bucket of people is stored with its rows, and compared with the cluster's at
//! intervals.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use api_types::record::Bucket;
use catalogue::text;
use tokio_postgres::Client;

use crate::nodes::Nodes;
use crate::{Error, tables};

const COMPARISON_INTERVAL: Duration = Duration::from_secs(30);

pub struct People {
    is_wanted: bool,
    compared_at: Option<Instant>,
    /// Numbers of the buckets that have to be written.
    outdated: Vec<u16>,
}

impl People {
    pub fn new(is_wanted: bool) -> Self {
        Self {
            is_wanted,
            compared_at: None,
            outdated: Vec::new(),
        }
    }

    /// Does a limited amount of work, so that changes of orders do not wait. Returns whether nothing is left for now.
    pub async fn step(&mut self, client: &Client, nodes: &mut Nodes, cursor: &str) -> Result<bool, Error> {
        let is_old = |at: Instant| at.elapsed() > COMPARISON_INTERVAL;
        if self.is_wanted && self.outdated.is_empty() && self.compared_at.is_none_or(is_old) {
            self.outdated = outdated(client, nodes.buckets(cursor).await?).await?;
            self.compared_at = Some(Instant::now());
        }
        let left = self.outdated.len().saturating_sub(Bucket::REQUESTED_MAX);
        if !self.outdated.is_empty() {
            write(client, nodes, cursor, &self.outdated[left..]).await?;
            self.outdated.truncate(left);
        }
        Ok(left == 0)
    }
}

async fn outdated(client: &Client, present: Vec<Bucket>) -> Result<Vec<u16>, Error> {
    let query = "SELECT bucket, fingerprint FROM export_people";
    let mut stored = BTreeMap::<u16, i64>::new();
    for row in client.query(query, &[]).await? {
        stored.insert(row.try_get::<_, i16>(0)?.cast_unsigned(), row.try_get(1)?);
    }
    let mut outdated = BTreeSet::new();
    for bucket in present {
        if stored.remove(&bucket.number) != Some(bucket.fingerprint) {
            outdated.insert(bucket.number);
        }
    }
    // The rest has become empty.
    Ok(outdated.into_iter().chain(stored.into_keys()).collect())
}

async fn write(client: &Client, nodes: &mut Nodes, cursor: &str, numbers: &[u16]) -> Result<(), Error> {
    let view = nodes.people(cursor, numbers).await?;
    let ids = numbers.iter().map(|number| Bucket::ids(*number).into_inner());
    let ids = ids.map(|(first, last)| (text::id(first), text::id(last)));
    let (firsts, lasts): (Vec<_>, Vec<_>) = ids.unzip();
    client.batch_execute("BEGIN").await?;
    for (table, id) in [("customers", "id"), ("order_contacts", "customer_id")] {
        let delete = format!(
            "DELETE FROM {table} USING unnest($1::text[]::uuid[], $2::text[]::uuid[]) bucket (low, high) WHERE {id} BETWEEN low AND high"
        );
        client.execute(&delete, &[&firsts, &lasts]).await?;
    }
    tables::insert(client, "", &view.rows).await?;
    let numbers: Vec<i16> = numbers.iter().map(|number| number.cast_signed()).collect();
    let delete = "DELETE FROM export_people WHERE bucket = ANY ($1::smallint[])";
    client.execute(delete, &[&numbers]).await?;
    let buckets = view.buckets.iter();
    let buckets = buckets.map(|bucket| (bucket.number.cast_signed(), bucket.fingerprint));
    let (numbers, fingerprints): (Vec<_>, Vec<_>) = buckets.unzip();
    let insert = "INSERT INTO export_people SELECT * FROM unnest($1::smallint[], $2::bigint[])";
    client.execute(insert, &[&numbers, &fingerprints]).await?;
    Ok(client.batch_execute("COMMIT").await?)
}

/// Needs no node.
pub async fn remove_all(client: &Client) -> Result<(), Error> {
    client.batch_execute("BEGIN; DELETE FROM export_people").await?;
    let customers = client.execute("DELETE FROM customers", &[]).await?;
    let contacts = client.execute("DELETE FROM order_contacts", &[]).await?;
    client.batch_execute("COMMIT").await?;
    if customers + contacts > 0 {
        tracing::info!(
            customers,
            contacts,
            "removed the personal data, because --personal-data is not set"
        );
    }
    Ok(())
}
