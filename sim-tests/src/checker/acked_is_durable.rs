//! P3: an acknowledged change is never lost, even if all nodes lose power at once.
//!
//! Paid: the order is paid with the acknowledged amount and tickets, or with others that the box office gave it. Held:
//! the order is held or paid, or it has expired by the clock of its home shard, or its buyer cancelled it or did not
//! pay. After a clock jump the true clock is irrelevant. A cancellation without an answer can take effect later, even
//! after the order was read as held.

use std::collections::{BTreeMap, BTreeSet};

use ledger::command::CloseReason;
use ledger::limits::PAYMENT_ATTEMPTS_MAX;
use ledger::orders::ClosedOrder;

use super::Evidence;
use crate::history::SuccessKind;

/// Whether an order ended because its last permitted payment attempt was declined, or cancelled before its buyer had
/// confirmed it.
pub fn has_no_attempt_left(closed: &ClosedOrder) -> bool {
    match closed.why {
        CloseReason::Declined => true,
        CloseReason::PaymentCancelled => closed.attempts >= PAYMENT_ATTEMPTS_MAX,
        _ => false,
    }
}

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let orders: BTreeMap<String, _> = evidence
        .orders()
        .map(|order| (order.order_id.to_string(), order))
        .collect();
    let touched: BTreeSet<&str> = evidence
        .successes
        .iter()
        .filter(|success| success.kind != SuccessKind::Held)
        .map(|success| success.order.as_str())
        .collect();
    let refunds: BTreeSet<&str> = evidence.refunds().collect();
    let moved = evidence.moved();
    let is_cancelled = |order: &str| evidence.cancelled || evidence.of_cancelled_events.contains(order);
    let may_be_refunded = |order: &str| refunds.contains(order);
    let mut wrong = Vec::new();
    for success in &evidence.successes {
        let order = orders.get(&success.order);
        match success.kind {
            SuccessKind::Paid => {
                let kept = order.is_some_and(|order| {
                    let known: BTreeSet<_> = order.tickets.iter().map(ToString::to_string).collect();
                    let refunded = order.phase == "refunded" && may_be_refunded(&success.order);
                    // A single ticket is refunded before the rest, and the second request may fail.
                    let partly =
                        order.phase == "paid" && order.amount < success.amount && may_be_refunded(&success.order);
                    let has_other_seats = order.phase == "paid" && moved.contains(success.order.as_str());
                    if refunded || partly || has_other_seats {
                        return true;
                    }
                    order.phase == "paid"
                        && order.amount == success.amount
                        && success.tickets.iter().all(|ticket| known.contains(ticket))
                });
                if !kept {
                    wrong.push(format!(
                        "{} was acknowledged as paid with {} for {:?}; the cluster has {order:?}",
                        success.order, success.amount, success.tickets
                    ));
                }
            }
            SuccessKind::Held => {
                let over = is_cancelled(&success.order)
                    || success.held_until_ms <= evidence.home_now_ms(&success.order)
                    || evidence.may_be_cancelled.contains(&success.order)
                    || evidence.declined.contains(&success.order);
                if order.is_none() && !over && !touched.contains(success.order.as_str()) {
                    wrong.push(format!(
                        "{} was acknowledged as held and ended before its deadline",
                        success.order
                    ));
                }
            }
            SuccessKind::RefundRequested | SuccessKind::AmountRefundRequested | SuccessKind::MoveRequested => {}
            SuccessKind::Cancelled => {
                if order.is_some() {
                    wrong.push(format!(
                        "{} was acknowledged as cancelled and is {order:?}",
                        success.order
                    ));
                }
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use ledger::{BuyerId, EventId, OrderId, ShardId, Timestamp};
    use serde_json::json;
    use server::verification_view::VerificationView;

    use super::*;
    use crate::cancellations::{RESERVE, may_be_cancelled};
    use crate::checker::example::op;
    use crate::history::{Op, Success};

    fn at(now_ms: u64) -> VerificationView {
        VerificationView {
            now_ms,
            ..VerificationView::default()
        }
    }

    #[test]
    fn a_hold_is_over_by_the_time_in_its_log() {
        let id = OrderId::new(ShardId(1), 7);
        let held = Success {
            kind: SuccessKind::Held,
            order: uuid::Uuid::from_u128(id.0).to_string(),
            seats: Vec::new(),
            amount: 0,
            held_until_ms: 90_000,
            tickets: Vec::new(),
        };
        let mut evidence = Evidence {
            successes: vec![held],
            ..Evidence::default()
        };
        assert_eq!(check(&evidence).len(), 1, "lost");
        evidence.shards.insert(1, at(89_999));
        assert_eq!(check(&evidence).len(), 1, "lost");
        evidence.shards.insert(2, at(95_000));
        assert_eq!(check(&evidence).len(), 1, "another shard's clock");
        let declined = evidence.successes[0].order.clone();
        evidence.declined.insert(declined);
        assert_eq!(check(&evidence).len(), 0, "it was not paid");
        evidence.declined.clear();
        evidence.shards.insert(1, at(90_000));
        assert_eq!(check(&evidence).len(), 0, "it ended in time");
    }

    /// A buyer gave up confirming three payments, one after the other. The third one ended the order before its
    /// deadline.
    #[test]
    fn only_the_last_payment_that_is_not_confirmed_ends_a_hold() {
        let closed = |why, attempts| ClosedOrder {
            id: OrderId::new(ShardId(1), 7),
            event: EventId(1),
            buyer: BuyerId(1),
            content: 0,
            why,
            closed_at: Timestamp(0),
            attempts,
        };
        let last = PAYMENT_ATTEMPTS_MAX;
        let ends = |why, attempts| has_no_attempt_left(&closed(why, attempts));
        assert!(ends(CloseReason::PaymentCancelled, last));
        assert!(!ends(CloseReason::PaymentCancelled, last - 1));
        assert!(!ends(CloseReason::Expired, last));
    }

    /// A buyer cancelled an order and got no answer. Afterwards a linearizable read still showed it as held, and then
    /// the cancellation was applied.
    #[test]
    fn a_hold_can_be_lost_to_a_cancellation_without_an_answer_but_not_to_a_refused_or_foreign_one() {
        let id = catalogue::text::id(OrderId::new(ShardId(1), 7).0);
        let path = format!("/api/v1/orders/{id}");
        let cancel = |who, reply| {
            let reserved = (201, json!({ "order_id": id }));
            let shown = (200, json!({ "order_id": id, "status": "pending" }));
            let read = format!("{path}?consistency=linearizable");
            let ops = [
                op("ann", 0, 10, "POST", RESERVE, Some(reserved)),
                op(who, 20, 30, "DELETE", &format!("{path}/hold"), reply),
                op("ann", 40, 50, "GET", &read, Some(shown)),
            ];
            let ops = ops.map(|op| Op {
                token: op.who.clone(),
                ..op
            });
            let held = Success {
                kind: SuccessKind::Held,
                order: id.clone(),
                seats: Vec::new(),
                amount: 0,
                held_until_ms: 90_000,
                tickets: Vec::new(),
            };
            let evidence = Evidence {
                successes: vec![held],
                shards: [(1, at(1_000))].into(),
                may_be_cancelled: may_be_cancelled(&ops).into_keys().collect(),
                ..Evidence::default()
            };
            check(&evidence).len()
        };
        let answer = |status| Some((status, json!({})));
        assert_eq!(cancel("ann", None), 0);
        assert_eq!(cancel("ann", answer(503)), 0);
        assert_eq!(cancel("ann", answer(409)), 1);
        assert_eq!(cancel("bob", None), 1);
    }
}
