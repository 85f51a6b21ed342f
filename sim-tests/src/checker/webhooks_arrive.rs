//! P12: every fact that matches a subscription reaches its receiver at least once, whether nodes or the receiver fail.
//! Only a notice that facts are no longer kept takes their place.
//!
//! Mechanism: the cursor is in the catalogue, and moves after the delivery.

use after_sale::feed::Cursor;

use super::RunRecord;
use super::pages_follow_the_log::facts_between;
use crate::workload::subscriber::SUBSCRIBED_TYPES;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let Some(deliveries) = &record.deliveries else {
        return Vec::new();
    };
    let to = deliveries.to.as_deref().and_then(Cursor::parse);
    let Some((from, to)) = Cursor::parse(&deliveries.from).zip(to) else {
        return vec![format!(
            "the settled cluster has not served the feed from {:?} to its end",
            deliveries.from
        )];
    };
    let received = &deliveries.received;
    let due = facts_between(record, [&from, &to], Some(&deliveries.event), &SUBSCRIBED_TYPES);
    let missing = due.into_iter().filter_map(|(group, line, kind)| {
        let id = from.cluster.fact_id(group, line.number);
        let is_missing = !received.ids.contains(&id) && !received.has_gap_notice;
        is_missing.then(|| format!("fact {id} ({kind}) has not arrived"))
    });
    missing.collect()
}

#[cfg(test)]
mod tests {
    use ledger::{Change, Timestamp};

    use super::*;
    use crate::checker::example::{cursor, entry, order, with};
    use crate::checker::replay::shard_facts;
    use crate::workload::subscriber::Deliveries;

    #[test]
    fn every_matching_fact_after_the_subscription_arrives() {
        let (order, until) = (order(1, 1), Timestamp(9));
        let (held, opened) = (Change::OrderHeld { order, until }, Change::OrderOpened { order });
        let changes = vec![held.clone(), opened, held.clone(), held];
        let mut record = with(vec![entry(1, 1, 10, changes)]);
        record.facts = shard_facts(&record.entries);
        let mut found = |numbers: &[u64]| {
            let mut deliveries = Deliveries {
                event: catalogue::text::id(order.event.0),
                from: cursor(2),
                to: Some(cursor(5)),
                ..Deliveries::default()
            };
            let ids = numbers.iter().map(|number| format!("{:016x}-1-{number}", 0));
            deliveries.received.ids = ids.collect();
            record.deliveries = Some(deliveries);
            check(&record).len()
        };
        assert_eq!(found(&[3, 4]), 0);
        assert_eq!(found(&[4]), 1);
    }
}
