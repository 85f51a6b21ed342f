//! P2, P4: orders change state only in the allowed order: opened, held, in payment, committed once, paid,
//! possibly refunded. A committed order never ends unpaid, unless the provider refused to capture the reserved
//! money. A closed order stays closed for as long as its shard remembers it.

use std::collections::BTreeMap;

use ledger::change::Change;
use ledger::command::CloseReason;
use ledger::limits::CLOSED_ORDER_RETENTION_MS;
use ledger::{OrderId, Timestamp};

use super::RunRecord;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Open,
    Committed,
    Paid,
    Refunding,
    Refunded,
    Over,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut stages: BTreeMap<OrderId, (Stage, Timestamp)> = BTreeMap::new();
    let mut wrong = Vec::new();
    for (entry, order, change) in record.order_changes() {
        // A clock that jumps ahead can make an hour of a second.
        let known = stages
            .get(&order)
            .filter(|(stage, since)| *stage != Stage::Over || entry.clock < since.plus_ms(CLOSED_ORDER_RETENTION_MS));
        let before = known.map(|(stage, _)| *stage);
        let refused = |why: &CloseReason| *why == CloseReason::CaptureRefused;
        let (fits, next) = match change {
            Change::OrderOpened { .. } => (before.is_none(), Stage::Open),
            Change::OrderCommitted { .. } => (before == Some(Stage::Open), Stage::Committed),
            Change::OrderPaid { .. } => (before == Some(Stage::Committed), Stage::Paid),
            Change::RefundStarted { .. } => (before == Some(Stage::Paid), Stage::Refunding),
            Change::TicketsRefunded { .. } | Change::TicketsMoved { .. } => (before == Some(Stage::Paid), Stage::Paid),
            Change::OrderRefunded { .. } => (before == Some(Stage::Refunding), Stage::Refunded),
            Change::OrderClosed { why, .. } => {
                let fits = match before {
                    Some(Stage::Open) => !refused(why),
                    Some(Stage::Committed) => refused(why),
                    _ => false,
                };
                (fits, Stage::Over)
            }
            _ => (before == Some(Stage::Open), Stage::Open),
        };
        if !fits {
            wrong.push(format!(
                "shard {} entry {}: {change:?} after {before:?}",
                entry.shard, entry.index
            ));
        }
        stages.insert(order, (next, entry.clock));
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{entry, order, with};
    use ledger::Money;

    #[test]
    fn a_committed_order_is_committed_once_and_does_not_end() {
        let of = order(1, 1);
        let opened = &Change::OrderOpened { order: of };
        let committed = &Change::OrderCommitted { order: of };
        let (order, amount) = (of, 1);
        let paid = &Change::OrderPaid {
            order,
            amount: Money(amount),
        };
        let failed = &Change::RefundFailed {
            order,
            amount: Money(amount),
        };
        let closed = |why| Change::OrderClosed { order, why };
        let expired = &closed(CloseReason::Expired);
        let refund = &Change::RefundStarted { order };
        let run = |changes: &[&Change]| {
            let changes = changes.iter().copied().cloned().collect();
            check(&with(vec![entry(1, 1, 10, changes)])).len()
        };
        assert_eq!(run(&[opened, committed, paid, failed, refund]), 0);
        assert_eq!(run(&[opened, committed, &closed(CloseReason::CaptureRefused)]), 0);
        assert_eq!(run(&[opened, expired]), 0);
        assert_eq!(run(&[opened, committed, committed]), 1);
        assert_eq!(run(&[opened, committed, paid, &closed(CloseReason::Cancelled)]), 1);
        assert_eq!(run(&[opened, expired, committed]), 1);
        assert_eq!(run(&[opened, refund]), 1);
    }

    #[test]
    fn a_closed_order_opens_again_only_after_it_was_forgotten() {
        let of = order(1, 1);
        let opened = Change::OrderOpened { order: of };
        let why = CloseReason::Refused;
        let closed = Change::OrderClosed { order: of, why };
        let wrong = |again| {
            let first = entry(1, 1, 10, vec![opened.clone(), closed.clone()]);
            check(&with(vec![first, entry(1, 2, again, vec![opened.clone()])])).len()
        };
        assert_eq!(wrong(9 + CLOSED_ORDER_RETENTION_MS), 1);
        assert_eq!(wrong(10 + CLOSED_ORDER_RETENTION_MS), 0);
    }
}
