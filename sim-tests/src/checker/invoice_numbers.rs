//! The numbers of invoices and of their corrections have neither gaps nor repetitions, in each series of an event and a
//! home shard.
//!
//! Mechanism: invoices are numbered when orders are paid (ADR 0055).

use std::collections::BTreeMap;

use uuid::Uuid;

use super::Evidence;

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let mut series: BTreeMap<(u16, Uuid, &str), Vec<u32>> = BTreeMap::new();
    for (shard, view) in &evidence.shards {
        for order in &view.orders {
            let mut note = |kind, numbers: &[u32]| {
                let series = series.entry((*shard, order.event_id, kind)).or_default();
                series.extend(numbers);
            };
            note("invoices", &order.invoice);
            note("corrections", &order.invoice_corrections);
        }
    }
    let wrong = series.into_iter().filter_map(|(series, mut numbers)| {
        numbers.sort_unstable();
        let is_complete = numbers.iter().copied().eq(1..=numbers.len() as u32);
        (!is_complete).then(|| format!("{series:?}: {numbers:?}"))
    });
    wrong.collect()
}
