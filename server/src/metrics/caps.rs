//! Use and maximum of every cap on stored data.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use back_office::imported_tickets::ImportedBytes;
use catalogue::Catalogue;
use catalogue::backend::Backend;
use ledger::Timestamp;
use ledger::limits::OUTBOX_MESSAGES_MAX;
use people::People;
use people::caps::{Cap, Reader};
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use tokio::time::Instant;

use super::gauge;
use crate::machines::Replicas;

/// How long scrapes reuse the last count. Counting reads the tables of events, keys, drafts and members.
const COUNT_INTERVAL: Duration = Duration::from_secs(30);

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct CapLabel {
    cap: &'static str,
}

pub struct CapMetrics {
    backend: Arc<dyn Backend>,
    replicas: Arc<Replicas>,
    counted: Mutex<Option<(Instant, Vec<Cap>)>>,
}

impl CapMetrics {
    pub fn new(backend: Arc<dyn Backend>, replicas: Arc<Replicas>) -> Self {
        Self {
            backend,
            replicas,
            counted: Mutex::default(),
        }
    }

    pub fn register(&self, registry: &mut Registry) {
        let mut counted = self.counted.lock().unwrap_or_else(PoisonError::into_inner);
        counted.take_if(|(at, _)| at.elapsed() >= COUNT_INTERVAL);
        let (_, caps) = counted.get_or_insert_with(|| (Instant::now(), self.count()));
        cap_metrics(caps, registry);
    }

    fn count(&self) -> Vec<Cap> {
        let replicas = &self.replicas;
        let outboxes = replicas
            .ledgers
            .values()
            .filter_map(|ledger| ledger.read(|ledger, _, _| ledger.outboxes().map(|(_, outbox)| outbox.len()).max()));
        let imported = ImportedBytes::read(&*self.backend);
        let imported = imported.inspect_err(|error| tracing::debug!(%error, "imported tickets are not counted"));
        all_caps(
            &|look| replicas.catalogue.read(|catalogue, _, _| look(catalogue)),
            &|look| replicas.people.read(|people, _, _| look(people)),
            imported.ok(),
            outboxes.max().unwrap_or(0),
            self.backend.now(),
        )
    }
}

fn all_caps(
    catalogue: Reader<'_, Catalogue>,
    people: Reader<'_, People>,
    imported: Option<ImportedBytes>,
    longest_outbox: usize,
    now: Timestamp,
) -> Vec<Cap> {
    let mut version = 0;
    catalogue(&mut |catalogue| version = catalogue.version());
    let messages = Cap::new("shard_messages", longest_outbox, OUTBOX_MESSAGES_MAX);
    [
        Catalogue::caps(catalogue, now),
        People::caps(people, version),
        imported.iter().flat_map(ImportedBytes::caps).collect(),
        vec![messages],
    ]
    .concat()
}

pub(super) fn cap_metrics(caps: &[Cap], registry: &mut Registry) {
    let [used, max] = <[Family<CapLabel, Gauge>; 2]>::default();
    for cap in caps {
        let label = CapLabel { cap: cap.name };
        used.get_or_create(&label).set(gauge(cap.used));
        max.get_or_create(&label).set(gauge(cap.max));
    }
    let help = "Use of a cap on stored data; for a cap of each house, that of the fullest one";
    registry.register("usher_cap_used", help, used);
    let help = "Use at which a cap refuses more; a house's share depends on the use of the others";
    registry.register("usher_cap_max", help, max);
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    /// The value of `10,000`, `32 MiB` or `8 GiB`.
    fn amount(text: &str) -> u64 {
        let (digits, bits) = match text.split_once(' ') {
            Some((digits, "MiB")) => (digits, 20),
            Some((digits, "GiB")) => (digits, 30),
            _ => (text, 0),
        };
        digits.replace(',', "").parse::<u64>().expect(text) << bits
    }

    #[test]
    fn the_manual_and_the_metric_have_the_same_caps_and_values() {
        let manual = include_str!("../../../docs/reference/limits.md");
        let (_, section) = manual.split_once("## Cluster capacity").expect("the heading");
        let lines = section.lines().take_while(|line| !line.starts_with('#'));
        let rows = lines.filter_map(|line| line.strip_prefix("| `")?.split_once("` | "));
        let mut listed = BTreeMap::new();
        for (name, cells) in rows {
            let max = cells.split(" | ").nth(1).expect(name);
            assert_eq!(listed.insert(name, amount(max)), None, "{name}");
        }

        let catalogue = Catalogue::default().at_version(catalogue::version::NEWEST);
        let people = People::default();
        let caps = all_caps(
            &|look| look(&catalogue),
            &|look| look(&people),
            Some(ImportedBytes::default()),
            0,
            Timestamp(1),
        );
        let measured: BTreeMap<&str, u64> = caps.iter().map(|cap| (cap.name, cap.max)).collect();
        assert_eq!(measured, listed);
        assert_eq!(measured.len(), caps.len(), "no name is used twice");
        assert!(caps.iter().all(|cap| cap.used == 0));
    }
}
