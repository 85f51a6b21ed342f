//! P7: one admission from a waiting room buys no more seats than one person may have, also if its orders change their
//! buyer.
//!
//! The admission of an order follows from the commands, and its seats from its tickets and holds. The box office may
//! sell more.
//!
//! Mechanism: an order with another buyer names the owner of its pass.

use std::collections::BTreeMap;

use ledger::command::QueuePass;
use ledger::{BuyerId, Command, EventId, OrderId, ShardId};

use super::RunRecord;

/// The person who was admitted, and the number of the phase that has admitted them; 0 for the event's own waiting room.
type Admission = (BuyerId, u8);

/// The seats of a person's orders for an event in one shard, and the event's tour.
type Holdings<'a> = BTreeMap<(ShardId, EventId, BuyerId), (EventId, &'a [(OrderId, u32)])>;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut admissions: BTreeMap<OrderId, Admission> = BTreeMap::new();
    let mut holdings = Holdings::new();
    let mut wrong = Vec::new();
    for entry in record.by_time() {
        for applied in entry.commands.iter().filter(|it| it.outcome.is_ok()) {
            match &applied.command {
                Command::OpenOrder(open) if open.pass.is_some() => {
                    admissions.insert(open.order, (open.buyer, QueuePass::phase_of(open.pass)));
                }
                Command::ChangeBuyer(change) => {
                    let kept = admissions.get(&change.order).copied();
                    admissions.extend(kept.map(|it| (change.new_order, it)));
                }
                _ => {}
            }
        }
        if entry.buyers.is_empty() {
            continue;
        }
        let before = seats(&holdings, &admissions);
        for person in &entry.buyers {
            let key = (entry.shard, person.event, person.buyer);
            holdings.insert(key, (person.tour, person.orders.as_slice()));
        }
        for (key @ (scope, admission), count) in seats(&holdings, &admissions) {
            let mut people = entry.buyers.iter();
            let max = people.find_map(|it| [it.tour, it.event].contains(&scope).then_some(it.max));
            let has_grown = before.get(&key).is_none_or(|it| *it < count);
            if has_grown && max.is_some_and(|max| count > max) {
                wrong.push(format!(
                    "shard {} entry {}: the admission {admission:?} has {count} seats",
                    entry.shard, entry.index
                ));
            }
        }
    }
    wrong
}

/// The seats of each admission, by the tour of its phase or else by its event.
fn seats(holdings: &Holdings<'_>, admissions: &BTreeMap<OrderId, Admission>) -> BTreeMap<(EventId, Admission), u32> {
    let mut sums = BTreeMap::new();
    for ((_, event, _), (tour, orders)) in holdings {
        for (order, seats) in *orders {
            if let Some(&admission @ (_, phase)) = admissions.get(order) {
                let scope = if phase > 0 { *tour } else { *event };
                *sums.entry((scope, admission)).or_default() += seats;
            }
        }
    }
    sums
}

#[cfg(test)]
mod tests {
    use ledger::change::OrderRef;
    use ledger::command::ChangeBuyer;

    use super::*;
    use crate::checker::example::{caused, entry, opening, order, with};
    use crate::checker::run_record::{AppliedCommand, BuyerCount, Entry};

    /// An entry after which each buyer has one order with these seats. The limit is 4.
    fn after(index: u64, command: AppliedCommand, orders: &[(OrderRef, u32)]) -> Entry {
        let count = |&(order, seats): &(OrderRef, u32)| BuyerCount {
            event: order.event,
            tour: order.event,
            buyer: order.buyer,
            ledger_count: seats,
            of_orders: seats,
            by_office: 0,
            max: 4,
            largest: seats,
            order_max: 4,
            sessions: Vec::new(),
            orders: vec![(order.order, seats)],
            codes: Vec::new(),
        };
        Entry {
            commands: vec![command],
            buyers: orders.iter().map(count).collect(),
            ..entry(1, index, index, Vec::new())
        }
    }

    #[test]
    fn seats_count_against_their_admission_after_a_change_of_buyer() {
        let (first, given) = (order(1, 1), order(1, 2));
        let second = OrderRef {
            buyer: first.buyer,
            ..order(1, 3)
        };
        let violations = |seats: u16| {
            let change = Command::ChangeBuyer(ChangeBuyer {
                order: first.order,
                from: first.buyer,
                new_order: given.order,
                to: given.buyer,
            });
            let entries = vec![
                after(1, opening(first, 1, 3), &[(first, 3)]),
                after(2, caused(change, Vec::new()), &[(first, 0), (given, 3)]),
                after(3, opening(second, 1, seats), &[(second, seats.into())]),
            ];
            check(&with(entries)).len()
        };
        assert_eq!([1, 2].map(violations), [0, 1]);
    }
}
