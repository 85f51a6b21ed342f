//! Visits by source. A node adds them up in memory, within the same limits as the ledger, and reports them in
//! intervals.
//!
//! A crash loses the visits since the last report, and so does a report whose outcome is unknown. Orders store their
//! own source, so they lose only its name, until the next visit or order names it again.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use api_types::problem::Problem;
use catalogue::EventRecord;
use catalogue::backend::BackendError;
use futures::{StreamExt, stream};
use ledger::reports::SourceVisits;
use ledger::{Command, EventId, SourceId};
use people::HouseId;

use super::name::SourceName;
use crate::{Context, SaleContext};

pub const REPORT_INTERVAL: Duration = Duration::from_secs(30);
/// Reports that are proposed together, so that they share log entries.
const CONCURRENT_REPORTS_MAX: usize = 64;

type Counts = BTreeMap<EventId, Vec<SourceVisits>>;

fn lock(counts: &Mutex<Counts>) -> MutexGuard<'_, Counts> {
    counts.lock().unwrap_or_else(PoisonError::into_inner)
}

impl SaleContext {
    pub fn count_visit(&self, record: &EventRecord, source: &SourceName) {
        self.add_visits(record, source, false);
    }

    /// The value for a new order. The name is reported too, because its visit may have been counted for another event,
    /// or not at all.
    pub fn source_of_order(&self, record: &EventRecord, source: &SourceName) -> SourceId {
        self.add_visits(record, source, true);
        source.id()
    }

    fn add_visits(&self, record: &EventRecord, source: &SourceName, is_order: bool) {
        let name = source.as_str().to_owned();
        let house = self.backend.house(HouseId(record.organizer));
        let source = SourceVisits {
            is_link: house.is_some_and(|it| it.tracking_links.binary_search(&name).is_ok()),
            has_orders: is_order && self.backend.version() >= ledger::version::ORDER_SOURCES,
            name,
            visits: u64::from(!is_order),
            report: 0,
        };
        let mut counts = lock(&self.unreported_visits);
        source.add_to(counts.entry(record.plan.event).or_default());
    }

    /// Proposes one command for each event that has had visits. Those that were certainly not applied wait for the next
    /// report.
    pub async fn report_visits(&self) {
        let counts = std::mem::take(&mut *lock(&self.unreported_visits));
        let report = |(event, sources)| self.report_event(event, sources);
        let reports: Vec<_> = counts.into_iter().map(report).collect();
        let mut reports = stream::iter(reports).buffer_unordered(CONCURRENT_REPORTS_MAX);
        while reports.next().await.is_some() {}
    }

    async fn report_event(&self, event: EventId, mut sources: Vec<SourceVisits>) {
        // The event has been deleted or archived meanwhile.
        let Some(record) = self.backend.event(event) else {
            return;
        };
        let report = u64::from_be_bytes(self.random_bytes());
        sources.iter_mut().for_each(|it| it.report = report);
        let command = Command::CountVisits {
            event,
            sources: sources.clone(),
        };
        let (shard, deadline) = (record.plan.first_shard(), self.config.limits.deadline);
        let proposed = self.backend.propose(shard, command, deadline).await;
        match proposed.map(|committed| committed.outcome) {
            Ok(Ok(_)) => {}
            Err(BackendError::OutcomeUnknown) => {
                tracing::warn!(%shard, "a report of visits may have been lost");
            }
            refused => {
                tracing::debug!(%shard, ?refused, "visits wait for the next report");
                let mut counts = lock(&self.unreported_visits);
                let waiting = counts.entry(event).or_default();
                sources.into_iter().for_each(|it| it.add_to(waiting));
            }
        }
    }
}

impl Context {
    /// The sources of an event that have a name: the reported ones, this node's own, and the tracking links of its
    /// house.
    pub fn sources(&self, record: &EventRecord) -> Result<Vec<SourceVisits>, Problem> {
        let event = record.plan.event;
        let shard = record.plan.first_shard();
        let mut sources = self.read(shard, |ledger, _| ledger.visits_of(event).to_vec())?;
        let unreported = lock(&self.unreported_visits).get(&event).cloned();
        let house = self.backend.house(HouseId(record.organizer));
        let links = house.iter().flat_map(|it| &it.tracking_links);
        let links = links.map(|name| SourceVisits {
            name: name.clone(),
            is_link: true,
            has_orders: false,
            visits: 0,
            report: 0,
        });
        for source in unreported.into_iter().flatten().chain(links) {
            source.add_to(&mut sources);
        }
        Ok(sources)
    }
}

/// The name that an order's source stands for. A tracking link wins over another name with the same hash.
pub fn name_of(sources: &[SourceVisits], id: SourceId) -> &str {
    let named = sources.iter().filter(|it| SourceId::of(&it.name) == id);
    let first = named.min_by_key(|it| !it.is_link);
    first.map_or(ledger::reports::OTHER_SOURCE, |it| &it.name)
}
