//! P7: a person who has to pause because of unpaid orders gets no order before the pause has ended, whoever leads the
//! shard, and at no night of the same tour.

use std::collections::BTreeMap;

use ledger::change::Change;
use ledger::{BuyerId, Command, EventId, Rejection, Timestamp};

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let tours = record.tours();
    let mut paused: BTreeMap<(EventId, BuyerId), Timestamp> = BTreeMap::new();
    let mut wrong = Vec::new();
    for entry in &record.entries {
        for applied in &entry.commands {
            let Command::OpenOrder(open) = &applied.command else {
                continue;
            };
            let person = (tours.get(&open.event).map_or(open.event, |(tour, _)| *tour), open.buyer);
            if let Err(Rejection::UnpaidOrdersMax { until }) = applied.outcome {
                let known = paused.entry(person).or_default();
                *known = until.max(*known);
            }
            let opened = |change: &Change| matches!(change, Change::OrderOpened { .. });
            let until = paused.get(&person).copied().unwrap_or_default();
            if entry.at < until && applied.changes.iter().any(opened) {
                let early = until.since_ms(entry.at);
                wrong.push(format!(
                    "{} was opened {early} ms before the end of its buyer's pause",
                    open.order
                ));
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use ledger::command::OpenOrder;

    use super::*;
    use crate::checker::example::{entry, order, with};

    /// The buyer of order 1 is refused at 1 s, and has to pause until 9 s. Another order of theirs opens at this time.
    fn opened_at(ms: u64) -> usize {
        let order = order(1, 1);
        let open = Command::OpenOrder(Box::new(OpenOrder {
            order: order.order,
            event: order.event,
            buyer: order.buyer,
            pass: None,
            legs: Vec::new(),
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        }));
        let mut refused = entry(1, 1, 1_000, Vec::new());
        refused.commands[0].outcome = Err(Rejection::UnpaidOrdersMax {
            until: Timestamp(9_000),
        });
        let mut opened = entry(1, 2, ms, vec![Change::OrderOpened { order }]);
        refused.commands[0].command = open.clone();
        opened.commands[0].command = open;
        check(&with(vec![refused, opened])).len()
    }

    #[test]
    fn an_order_before_the_end_of_the_pause_is_a_violation() {
        assert_eq!(opened_at(8_999), 1);
        assert_eq!(opened_at(9_000), 0);
    }
}
