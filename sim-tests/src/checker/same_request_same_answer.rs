//! P8: a repeated request gets the same answer. One idempotency key is one order with the same seats, and an order has
//! the same tickets, however often and through whichever node they are requested. A reservation that was refused
//! because its seats were taken stays refused for ten minutes of the ledger's time, although they may be free by the
//! time it is repeated.
//!
//! Mechanism: ids are derived from keys, and outcomes are stored (ADR 0008).

use std::collections::BTreeMap;

use catalogue::text::parse_order;
use ledger::limits::REFUSED_ORDER_RETENTION_MS;

use super::RunRecord;
use crate::client::Reply;
use crate::history::Op;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let known = |op: &Op| op.method == "POST" && op.path != "/dev/token";
    let mut wrong = Vec::new();
    for ((who, key, path), ops) in record.requests(known) {
        if let Some(order) = refused_then_held(record, &ops) {
            wrong.push(format!("{who} {key} was refused, and then got order {order}"));
        }
        let mut answers: BTreeMap<(String, String), u64> = BTreeMap::new();
        for op in ops {
            let Reply::Answered(200 | 201, body) = &op.reply else {
                continue;
            };
            let fields = ["event_id", "order_id", "seats", "price", "ticket_ids"];
            // It spends whatever credit the buyer has by then; `credit_is_conserved` checks the amounts.
            let follows_credit = |field| path.ends_with("/credit") && matches!(field, "seats" | "price");
            let fields = fields.map(|field| {
                if follows_credit(field) {
                    String::new()
                } else {
                    body[field].to_string()
                }
            });
            *answers.entry((op.body.to_string(), fields.join(" "))).or_default() += 1;
        }
        let keyed = !key.is_empty() || path.contains("/orders/");
        let mut bodies: Vec<_> = answers.keys().map(|(body, _)| body).collect();
        bodies.dedup();
        if keyed && answers.len() > bodies.len() {
            wrong.push(format!("{who} {path} {key}: {:?}", answers.keys().collect::<Vec<_>>()));
        }
        if path == "/api/v1/seats/reserve" && keyed && bodies.len() > 1 {
            wrong.push(format!("{who} reserved {bodies:?} with one key"));
        }
    }
    wrong
}

/// The order that one of `ops` was granted after an equal request had been refused because of taken seats.
fn refused_then_held(record: &RunRecord, ops: &[&Op]) -> Option<String> {
    let seats_taken = |op: &&&Op| ["SEAT_TAKEN", "NOT_ENOUGH_SEATS", "PHASE_SHARE_SOLD"].contains(&&*op.reply.code());
    let refused = ops.iter().filter(seats_taken).collect::<Vec<_>>();
    ops.iter().find_map(|op| {
        let after = |refused: &&&Op| refused.body == op.body && refused.returned < op.invoked;
        let Reply::Answered(201, answer) = &op.reply else {
            return None;
        };
        let home = answer["order_id"].as_str().and_then(parse_order);
        let clock = |at| home.map_or(0, |order| record.ledger_clock_ms(order.home(), at));
        // A leader's clock may have jumped.
        let is_remembered = |refused: &&&Op| clock(op.returned) < clock(refused.invoked) + REFUSED_ORDER_RETENTION_MS;
        let mut refused = refused.iter().copied();
        let repeats = refused.any(|refused| after(&refused) && is_remembered(&refused));
        (op.key.is_some() && repeats).then(|| answer["order_id"].to_string())
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::checker::example::op;

    fn reserve(key: &str, body: Value, order: &str) -> Op {
        let answer = Some((201, json!({"order_id": order})));
        Op {
            key: Some(key.to_owned()),
            body,
            ..op("ann", 0, 1, "POST", "/api/v1/seats/reserve", answer)
        }
    }

    #[test]
    fn a_key_is_one_order() {
        let run = |ops| {
            check(&RunRecord {
                ops,
                ..RunRecord::default()
            })
            .len()
        };
        assert_eq!(run(vec![reserve("k", json!(1), "a"), reserve("k", json!(1), "a")]), 0);
        assert_eq!(run(vec![reserve("k", json!(1), "a"), reserve("l", json!(1), "b")]), 0);
        assert_eq!(run(vec![reserve("k", json!(1), "a"), reserve("k", json!(1), "b")]), 1);
        assert_eq!(run(vec![reserve("k", json!(1), "a"), reserve("k", json!(2), "a")]), 1);
    }

    #[test]
    fn a_refusal_because_of_taken_seats_is_final() {
        let reserve = |at: u64, status: u16, answer: Value| Op {
            key: Some("k".to_owned()),
            ..op(
                "ann",
                at,
                at + 1,
                "POST",
                "/api/v1/seats/reserve",
                Some((status, answer)),
            )
        };
        let taken = reserve(0, 409, json!({"error": "SEAT_TAKEN"}));
        let held = reserve(5, 201, json!({"order_id": "a"}));
        let run = |ops| {
            check(&RunRecord {
                ops,
                ..RunRecord::default()
            })
            .len()
        };
        assert_eq!(run(vec![taken.clone(), held.clone()]), 1);
        let paused = reserve(0, 409, json!({"error": "SALE_PAUSED"}));
        assert_eq!(run(vec![paused, held]), 0);
        assert_eq!(run(vec![taken.clone(), taken]), 0);
    }
}
