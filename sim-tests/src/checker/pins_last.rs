//! P5: money is requested only while every seat of the order is pinned, and no pin is removed before the payment
//! has ended. No deadline can therefore free a seat while its payment is in progress.
//!
//! The check uses the changes of all shards in the order in which they were first applied, because a shard's
//! message is sent after the change that caused it.
//!
//! Mechanism: pins have no deadline.

use std::collections::{BTreeMap, BTreeSet};

use ledger::change::{Change, SeatChange};
use ledger::{Command, LegKey, OrderId, ShardId};

use super::RunRecord;
use super::run_record::Entry;

#[derive(Default)]
struct Pins {
    /// Number of legs.
    legs: BTreeMap<OrderId, u8>,
    pinned: BTreeMap<LegKey, ShardId>,
    paying: BTreeSet<OrderId>,
    wrong: Vec<String>,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut pins = Pins::default();
    for entry in record.by_time() {
        for applied in &entry.commands {
            if let Command::OpenOrder(open) = &applied.command {
                let count = open.legs.len() as u8;
                pins.legs.entry(open.order).or_insert(count);
            }
            // The home shard frees its own seats in the entry that ends the order.
            for change in &applied.changes {
                if let Change::OrderClosed { order, .. } = change {
                    pins.paying.remove(&order.order);
                }
            }
            applied.changes.iter().for_each(|change| pins.change(entry, change));
        }
    }
    pins.wrong
}

impl Pins {
    fn change(&mut self, entry: &Entry, change: &Change) {
        let is_elsewhere = |leg| self.pinned.get(leg).is_some_and(|it| *it != entry.shard);
        match change {
            // An aborted transaction has held other seats under the same key. They were never the order's.
            Change::SeatsFreed(moved) if is_elsewhere(&moved.leg) => {}
            Change::SeatsPinned(moved) => _ = self.pinned.insert(moved.leg, entry.shard),
            Change::SeatsUnpinned(moved) => self.lost(entry, moved),
            Change::SeatsFreed(moved) if moved.leg.order.home() == entry.shard => {
                self.pinned.remove(&moved.leg);
            }
            Change::SeatsFreed(moved) => self.lost(entry, moved),
            Change::PaymentStarted { order, .. } => self.starts(entry, order.order),
            Change::OrderHeld { order, .. } | Change::OrderPaid { order, .. } | Change::OrderClosed { order, .. } => {
                _ = self.paying.remove(&order.order)
            }
            _ => {}
        }
    }

    fn starts(&mut self, entry: &Entry, order: OrderId) {
        let legs = self.legs.get(&order).copied().unwrap_or(0);
        let loose = (0..legs).find(|leg| !self.pinned.contains_key(&LegKey { order, leg: *leg }));
        if let Some(leg) = loose {
            let found = format!("{order} is being paid, and its leg {leg} is not pinned");
            self.note(entry, &found);
        }
        self.paying.insert(order);
    }

    fn lost(&mut self, entry: &Entry, moved: &SeatChange) {
        self.pinned.remove(&moved.leg);
        if self.paying.contains(&moved.leg.order) {
            let found = format!("{:?} loses its pin while it is being paid", moved.leg);
            self.note(entry, &found);
        }
    }

    fn note(&mut self, entry: &Entry, found: &str) {
        let (shard, index) = (entry.shard, entry.index);
        self.wrong.push(format!("shard {shard} entry {index}: {found}"));
    }
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::command::{CloseReason, LegWant, OpenOrder, Want};
    use ledger::{SectionNo, Timestamp};

    use super::*;
    use crate::checker::example::{entry, order, seat, with};

    /// An order of shard 1 with one leg in shard 2, and its changes by shard. Returns the number of violations.
    fn run(changes: Vec<(u16, &Change)>) -> usize {
        let of = order(1, 1);
        let mut opened = entry(1, 1, 10, vec![Change::OrderOpened { order: of }]);
        let want = Want::Standing {
            section: SectionNo(0),
            count: 1,
        };
        opened.commands[0].command = Command::OpenOrder(Box::new(OpenOrder {
            order: of.order,
            event: of.event,
            buyer: of.buyer,
            pass: None,
            legs: vec![LegWant {
                shard: ShardId(2),
                want,
            }],
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        }));
        let changes = (2..).zip(changes);
        let rest = changes.map(|(index, (shard, change))| entry(shard, index, 10 * index, vec![change.clone()]));
        check(&with(std::iter::once(opened).chain(rest).collect())).len()
    }

    #[test]
    fn money_is_requested_only_while_all_seats_are_pinned() {
        let of = order(1, 1);
        let leg = seat(of, 3);
        let starts = &Change::PaymentStarted {
            order: of,
            attempt: 1,
            amount: Money(5),
        };
        let held = &Change::OrderHeld {
            order: of,
            until: Timestamp(9_000),
        };
        let closed = &Change::OrderClosed {
            order: of,
            why: CloseReason::Declined,
        };
        let (pinned, unpinned) = (&Change::SeatsPinned(leg), &Change::SeatsUnpinned(leg));
        let freed = &Change::SeatsFreed(leg);
        let good = vec![(2, pinned), (1, starts), (1, held), (2, unpinned)];
        assert_eq!(run(good), 0);
        let again = vec![(2, pinned), (1, starts), (1, closed), (2, freed)];
        assert_eq!(run(again), 0);
        assert_eq!(run(vec![(1, starts)]), 1, "nothing is pinned");
        let early = vec![(2, pinned), (2, unpinned), (1, starts)];
        assert_eq!(run(early), 1, "not any more");
        let crossed = vec![(2, pinned), (1, starts), (2, unpinned)];
        assert_eq!(run(crossed), 1, "while it is being paid");
        assert_eq!(run(vec![(2, pinned), (1, starts), (2, freed)]), 1);
        let mut aborted = vec![(2, pinned), (1, starts), (3, freed)];
        assert_eq!(run(aborted.clone()), 0, "seats of another shard");
        aborted.push((2, freed));
        assert_eq!(run(aborted), 1);
    }
}
