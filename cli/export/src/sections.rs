//! Sections whose rows have to be requested. An event can have a million seats, so they come in pages of their own.

use std::collections::BTreeMap;

use api_types::record::{Page, SectionVersion};
use tokio_postgres::Client;

use crate::Error;
use crate::nodes::Nodes;

/// Sections in one request.
const REQUESTED_MAX: usize = 200;

/// Numbers of sections by event.
pub struct Sections(BTreeMap<String, Vec<u16>>);

impl Sections {
    pub fn all<'a>(versions: impl IntoIterator<Item = &'a SectionVersion>) -> Self {
        let mut all = BTreeMap::<String, Vec<u16>>::new();
        for version in versions {
            let of_event = all.entry(version.event_id.clone()).or_default();
            of_event.push(version.section_no);
        }
        Self(all)
    }

    /// Those that the record lacks, or has in another version.
    pub async fn outdated(client: &Client, versions: &[SectionVersion]) -> Result<Self, Error> {
        if versions.is_empty() {
            return Ok(Self::all(versions));
        }
        let keys = versions.iter();
        let keys = keys.map(|it| (&it.event_id, i32::from(it.section_no), it.fingerprint));
        let (events, numbers, fingerprints): (Vec<_>, Vec<_>, Vec<_>) = keys.collect();
        let query = "SELECT s.fingerprint IS DISTINCT FROM v.fingerprint
            FROM unnest($1::text[]::uuid[], $2::integer[], $3::bigint[]) WITH ORDINALITY v (event_id, section_no, fingerprint, n)
            LEFT JOIN sections s USING (event_id, section_no) ORDER BY n";
        let differs = client.query(query, &[&events, &numbers, &fingerprints]).await?;
        let outdated = versions.iter().zip(differs).filter(|(_, row)| row.get(0));
        Ok(Self::all(outdated.map(|(version, _)| version)))
    }

    /// The rows of the next sections and their seats; `None` after the last one.
    pub async fn next(&mut self, nodes: &mut Nodes, cursor: &str) -> Result<Option<Page>, Error> {
        let Some((event, mut numbers)) = self.0.pop_first() else {
            return Ok(None);
        };
        let requested = &numbers[..numbers.len().min(REQUESTED_MAX)];
        let page = nodes.sections(cursor, &event, requested).await?;
        let received = &page.rows.sections;
        numbers.retain(|number| received.iter().all(|row| row.section_no != *number));
        if !numbers.is_empty() && page.deleted_events.is_empty() {
            self.0.insert(event, numbers);
        }
        Ok(Some(page))
    }
}
