//! P7: purchase limits apply to all orders and sections of a person, at every log index. The ledger's count
//! equals the sum of the person's orders, no order exceeds the order limit, and all orders in all shards
//! and at all nights of a tour together stay within the person's limit. The box office may sell somebody more.
//!
//! Mechanism: a buyer has one home shard, which is the limit's keeper (ADR 0106).

use std::collections::BTreeMap;

use ledger::{BuyerId, EventId, ShardId};

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut seat_counts: BTreeMap<(EventId, BuyerId), BTreeMap<(ShardId, EventId), u32>> = BTreeMap::new();
    let mut wrong = Vec::new();
    for entry in record.by_time() {
        for person in &entry.buyers {
            let shards = seat_counts.entry((person.tour, person.buyer)).or_default();
            shards.insert((entry.shard, person.event), person.of_orders - person.by_office);
            let all: u32 = shards.values().sum();
            let agrees = person.ledger_count == person.of_orders;
            if !agrees || person.largest > person.order_max || all > person.max {
                wrong.push(format!(
                    "shard {} entry {}: {all} seats in all shards; {person:?}",
                    entry.shard, entry.index
                ));
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{entry, with};
    use crate::checker::run_record::{BuyerCount, Entry};

    fn count(shard: u16, index: u64, ledger_count: u32, of_orders: u32, largest: u32) -> Entry {
        let mut entry = entry(shard, index, index * 10, Vec::new());
        entry.buyers.push(BuyerCount {
            event: EventId(1),
            tour: EventId(1),
            buyer: BuyerId(2),
            ledger_count,
            of_orders,
            by_office: 0,
            max: 8,
            largest,
            order_max: 6,
            sessions: Vec::new(),
            orders: Vec::new(),
            codes: Vec::new(),
        });
        entry
    }

    #[test]
    fn eight_seats_are_allowed_and_the_ninth_is_not_in_any_section() {
        assert!(check(&with(vec![count(1, 1, 8, 8, 6)])).is_empty());
        assert!(check(&with(vec![count(1, 1, 5, 5, 5), count(2, 2, 3, 3, 3)])).is_empty());
        assert_eq!(check(&with(vec![count(1, 1, 9, 9, 6)])).len(), 1);
        assert_eq!(check(&with(vec![count(1, 1, 7, 7, 7)])).len(), 1);
        assert_eq!(check(&with(vec![count(1, 1, 5, 5, 5), count(2, 2, 4, 4, 4)])).len(), 1);
        assert_eq!(check(&with(vec![count(1, 1, 3, 5, 5)])).len(), 1, "it leaks");
    }

    #[test]
    fn the_nights_of_a_tour_share_the_limit() {
        for (tour, violations) in [(9, 0), (1, 1)] {
            let mut other = count(1, 2, 4, 4, 4);
            (other.buyers[0].event, other.buyers[0].tour) = (EventId(9), EventId(tour));
            assert_eq!(check(&with(vec![count(1, 1, 5, 5, 5), other])).len(), violations);
        }
    }

    #[test]
    fn seats_from_the_box_office_are_beyond_the_limit() {
        for (by_office, violations) in [(2, 0), (1, 1)] {
            let mut entry = count(1, 1, 10, 10, 6);
            entry.buyers[0].by_office = by_office;
            assert_eq!(check(&with(vec![entry])).len(), violations);
        }
    }
}
