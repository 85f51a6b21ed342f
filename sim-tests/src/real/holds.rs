//! P3, P5: a hold exists until the deadline that its buyer was given, whichever nodes died.
//!
//! All holds have ended when the evidence is collected, so the check uses the answers to payment requests:
//! `ORDER_UNKNOWN` or `HOLD_EXPIRED` before the deadline is a violation.

use std::collections::BTreeMap;

use crate::cancellations::{buyers, may_be_cancelled, order_of};
use crate::client::Reply;
use crate::history::{History, SuccessKind};

/// Answers that deny a hold.
const DENIALS: [&str; 2] = ["ORDER_UNKNOWN", "HOLD_EXPIRED"];

/// Violations in a sale. `began_ms`: wall clock at the beginning of its history.
pub fn check(history: &History, began_ms: u64) -> Vec<String> {
    let held: BTreeMap<String, u64> = history
        .successes()
        .into_iter()
        .filter(|success| success.kind == SuccessKind::Held)
        .map(|success| (success.order, success.held_until_ms))
        .collect();
    let ops = history.ops();
    let buyers = buyers(&ops);
    let cancelled = may_be_cancelled(&ops);
    let mut wrong = Vec::new();
    for op in &ops {
        let (Some(order), Reply::Answered(..)) = (order_of(&op.path, "/pay"), &op.reply) else {
            continue;
        };
        // For all other tokens the order is unknown: see `abuse_is_refused`.
        if buyers.get(order) != Some(&op.token.as_str()) {
            continue;
        }
        if cancelled.get(order).is_some_and(|at| *at <= op.returned) {
            continue;
        }
        let (code, until) = (op.reply.code(), held.get(order).copied().unwrap_or(0));
        let heard_ms = began_ms + op.returned.as_millis() as u64;
        if DENIALS.contains(&code.as_str()) && heard_ms < until {
            let early = until - heard_ms;
            wrong.push(format!(
                "{order} was answered with {code} {early} ms before the end of its hold"
            ));
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::{Value, json};

    use super::*;
    use crate::cancellations::RESERVE;
    use crate::history::{Op, Success};

    const BEGAN_MS: u64 = 10_000;
    const UNTIL_MS: u64 = 10_500;

    /// A sale in which ann was told that an order is held until `UNTIL_MS`.
    fn reported() -> History {
        let history = History::new(|| Duration::ZERO);
        history.success(Success {
            kind: SuccessKind::Held,
            order: "a".to_owned(),
            seats: Vec::new(),
            amount: 1,
            held_until_ms: UNTIL_MS,
            tickets: Vec::new(),
        });
        let reply = Reply::Answered(201, json!({ "order_id": "a" }));
        history.op(asked("ann", "POST", RESERVE, 0, reply));
        history
    }

    fn asked(who: &str, method: &str, path: &str, at: u64, reply: Reply) -> Op {
        Op {
            who: who.to_owned(),
            token: format!("token of {who}"),
            invoked: Duration::from_millis(at),
            returned: Duration::from_millis(at),
            method: method.to_owned(),
            path: path.to_owned(),
            key: None,
            body: Value::Null,
            reply,
        }
    }

    fn pay(who: &str, at: u64, code: &str) -> Op {
        let reply = Reply::Answered(409, json!({ "error": code }));
        asked(who, "POST", "/api/v1/orders/a/pay", at, reply)
    }

    #[test]
    fn a_hold_denied_before_its_deadline_is_found_and_one_denied_after_it_is_not() {
        let history = reported();
        history.op(pay("ann", 500, "HOLD_EXPIRED"));
        history.op(pay("ann", 499, "PAYMENT_DECLINED"));
        assert!(check(&history, BEGAN_MS).is_empty());
        history.op(pay("ann", 499, "ORDER_UNKNOWN"));
        assert_eq!(check(&history, BEGAN_MS).len(), 1);
    }

    #[test]
    fn paying_another_buyers_order_is_answered_with_order_unknown() {
        let history = reported();
        history.op(pay("bob", 100, "ORDER_UNKNOWN"));
        assert!(check(&history, BEGAN_MS).is_empty());
    }

    #[test]
    fn a_cancelled_hold_may_be_denied_afterwards_unless_another_client_requested_the_cancellation() {
        let cancel = |who: &str, at| {
            let reply = Reply::Unknown;
            asked(who, "DELETE", "/api/v1/orders/a/hold", at, reply)
        };
        let history = reported();
        history.op(cancel("bob", 50));
        history.op(cancel("ann", 200));
        history.op(pay("ann", 300, "ORDER_UNKNOWN"));
        assert!(check(&history, BEGAN_MS).is_empty());
        history.op(pay("ann", 100, "ORDER_UNKNOWN"));
        assert_eq!(check(&history, BEGAN_MS).len(), 1);
    }
}
