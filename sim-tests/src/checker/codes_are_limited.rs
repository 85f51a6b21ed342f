//! P7: over all buyers and shards, no more tickets are sold with a promo code than its limit allows.
//!
//! The sum comes from the paid orders, not from the ledger's counters.
//!
//! Mechanism: the event's first shard counts these tickets for all shards.

use std::collections::BTreeMap;

use ledger::{BuyerId, EventId, ShardId};

use super::RunRecord;
use super::run_record::CodeUse;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut uses: BTreeMap<EventId, BTreeMap<(ShardId, BuyerId), &[CodeUse]>> = BTreeMap::new();
    let mut wrong = Vec::new();
    for entry in record.by_time() {
        for person in &entry.buyers {
            let of_event = uses.entry(person.event).or_default();
            of_event.insert((entry.shard, person.buyer), &person.codes);
        }
        for person in &entry.buyers {
            for own in &person.codes {
                let all = uses[&person.event].values().copied().flatten();
                let same = all.filter(|it| it.voucher == own.voucher);
                let sold: u32 = same.map(|it| it.tickets).sum();
                if sold > own.tickets_max {
                    wrong.push(format!(
                        "shard {} entry {}: {sold} tickets are sold with the code of {own:?}",
                        entry.shard, entry.index
                    ));
                }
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

    /// An entry after which a buyer has tickets with a code whose limit is 3.
    fn after(index: u64, shard: u16, buyer: u128, (voucher, tickets): (u16, u32)) -> Entry {
        let mut entry = entry(shard, index, index, Vec::new());
        entry.buyers.push(BuyerCount {
            event: EventId(1),
            tour: EventId(1),
            buyer: BuyerId(buyer),
            ledger_count: tickets,
            of_orders: tickets,
            by_office: 0,
            max: 8,
            largest: tickets,
            order_max: 8,
            sessions: Vec::new(),
            orders: Vec::new(),
            codes: vec![CodeUse {
                voucher,
                tickets,
                tickets_max: 3,
            }],
        });
        entry
    }

    #[test]
    fn buyers_in_all_shards_share_the_limit_and_a_return_frees_it() {
        let violations = |(kept, second): (u32, (u16, u32))| {
            let first = [after(1, 1, 1, (1, 2)), after(2, 1, 1, (1, kept))];
            let entries = first.into_iter().chain([after(3, 2, 2, second)]);
            check(&with(entries.collect())).len()
        };
        let cases = [(2, (1, 1)), (2, (1, 2)), (2, (2, 2)), (1, (1, 2))];
        assert_eq!(cases.map(violations), [0, 1, 0, 0]);
    }
}
