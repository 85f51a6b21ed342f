//! P1 from the clients' view: for every contested seat there is an order of all operations that explains all
//! answers and agrees with real time. It uses answers only, not the log ([`wgl`](super::wgl)).
//!
//! Mechanism: one shard owns each section.

use std::collections::{BTreeMap, BTreeSet};

use catalogue::text::parse_order;
use ledger::OrderId;
use serde_json::Value;

use super::RunRecord;
use super::run_record::order_in;
use super::wgl::{OPS_MAX, Operation, OperationKind, Verdict, search};
use crate::client::Reply;
use crate::history::Op;

/// Maximum number of seats that are checked.
const SEATS_MAX: usize = 60;
/// Maximum number of seat map reads per seat.
const READS_MAX: usize = 16;
/// The relay or the expiry ends a hold without a buyer; its clock can differ.
const SLACK_MS: u64 = 1_000;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let seats = operations_by_seat(record);
    let contended = seats.into_iter().filter(|(_, operations)| {
        let takes = |operation: &&Operation| matches!(operation.kind, OperationKind::Hold(..));
        operations.iter().filter(takes).count() > 1
    });
    let slack_ms = SLACK_MS + 2 * record.clock_error_ms;
    let (mut wrong, mut checked, mut undecided) = (Vec::new(), 0, 0);
    for (seat, operations) in contended.take(SEATS_MAX) {
        checked += 1;
        match search(&operations, slack_ms) {
            Verdict::Explained => {}
            Verdict::Undecided => undecided += 1,
            Verdict::Impossible => {
                wrong.push(format!("{seat}: no order of these explains all: {operations:?}"));
            }
        }
    }
    if undecided * 20 > checked {
        wrong.push(format!("{undecided} of {checked} seats could not be decided"));
    }
    wrong
}

/// A request with its repetitions.
struct Request<'a> {
    first: &'a Op,
    from: u64,
    to: Option<u64>,
    answer: Option<&'a Value>,
}

fn merged<'a>(record: &RunRecord, ops: &[&'a Op], success: u16) -> Option<Request<'a>> {
    let first = ops.iter().min_by_key(|op| op.invoked)?;
    let mut to = None;
    let (mut answer, mut open) = (None, false);
    for op in ops {
        match &op.reply {
            Reply::Answered(status, body) if *status == success => {
                let returned = record.wall_ms(op.returned);
                if to.is_none_or(|known| returned < known) {
                    (to, answer) = (Some(returned), Some(body));
                }
            }
            Reply::Answered(202 | 429 | 500.., _) | Reply::Unknown => open = true,
            Reply::Answered(..) => {}
        }
    }
    (to.is_some() || open).then(|| Request {
        first,
        from: record.wall_ms(first.invoked),
        to,
        answer,
    })
}

fn operations_by_seat(record: &RunRecord) -> BTreeMap<String, Vec<Operation>> {
    let mut seats: BTreeMap<String, Vec<Operation>> = BTreeMap::new();
    let mut numbers: BTreeMap<OrderId, usize> = BTreeMap::new();
    let mut of_order: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
    let mut events: BTreeMap<usize, &str> = BTreeMap::new();
    let mut unanswered = usize::MAX;
    for ops in record.requests(|op| op.path == "/api/v1/seats/reserve").values() {
        let Some(request) = merged(record, ops, 201) else {
            continue;
        };
        let held = request.answer.and_then(|answer| {
            let id = parse_order(answer["order_id"].as_str()?)?;
            let until = answer["held_until"].as_str()?.parse::<jiff::Timestamp>().ok()?;
            Some((id, until.as_millisecond() as u64, ids(&answer["seats"])))
        });
        // An order whose answer was lost gets a number that no other answer names.
        let (order, until, names) = match held {
            Some((id, until, names)) => {
                let next = numbers.len();
                (*numbers.entry(id).or_insert(next), until, names)
            }
            None => {
                unanswered -= 1;
                (unanswered, 0, named(&request.first.body))
            }
        };
        events.insert(order, request.first.body["event_id"].as_str().unwrap_or_default());
        for seat in names {
            of_order.entry(order).or_default().insert(seat.clone());
            let kind = OperationKind::Hold(order, until);
            let (from, to) = (request.from, request.to);
            seats.entry(seat).or_default().push(Operation { kind, from, to });
        }
    }
    for op in &record.ops {
        let Some((order, id)) = order_in(&op.path).and_then(|id| Some((numbers.get(&id)?, id))) else {
            continue;
        };
        let Some(effects) = effects(record, op, *order, id) else {
            continue;
        };
        for seat in of_order.get(order).into_iter().flatten() {
            seats.entry(seat.clone()).or_default().extend(effects.clone());
        }
    }
    let by_ticket: BTreeMap<&str, OrderId> = record
        .successes
        .iter()
        .filter_map(|success| Some((success, parse_order(&success.order)?)))
        .flat_map(|(success, order)| {
            let tickets = success.tickets.iter();
            tickets.map(move |ticket| (ticket.as_str(), order))
        })
        .collect();
    for op in record.ops.iter().filter(|op| is_possible(op)) {
        let from = record.wall_ms(op.invoked);
        let at = |kind| Operation { kind, from, to: None };
        let order = match op.path.strip_prefix("/api/v1/organizer/orders/") {
            Some(path) => path.strip_suffix("/move").and_then(parse_order),
            None if op.path == "/api/v1/returns" => {
                let ticket = op.body["ticket_ids"][0].as_str().unwrap_or_default();
                by_ticket.get(ticket).copied()
            }
            None => None,
        };
        if let Some(order) = order.and_then(|id| numbers.get(&id)) {
            for seat in of_order.get(order).into_iter().flatten() {
                let operations = seats.entry(seat.clone()).or_default();
                operations.push(at(OperationKind::Free(*order)));
            }
        }
        if op.path.ends_with("/move") {
            // The new seat is held and sold at once, and can be returned later.
            unanswered -= 1;
            let seat = op.body["tickets"][0]["seat_id"].as_str();
            let operations = seats.entry(seat.unwrap_or_default().to_owned()).or_default();
            operations.extend([
                at(OperationKind::Hold(unanswered, 0)),
                at(OperationKind::Sell(unanswered)),
                at(OperationKind::Free(unanswered)),
            ]);
        }
    }
    for op in &record.ops {
        let replaced = op.body["replaces"].as_str().and_then(parse_order);
        let Some(order) = replaced.and_then(|id| numbers.get(&id)) else {
            continue;
        };
        let from = record.wall_ms(op.invoked);
        let at = |kind| Operation { kind, from, to: None };
        let mut effects = vec![at(OperationKind::Free(*order))];
        if let Reply::Answered(400.., refusal) = &op.reply
            && refusal["order_id"].is_string()
        {
            // The seats were given back, and are held again by an order that only this answer names.
            unanswered -= 1;
            effects.push(at(OperationKind::Hold(unanswered, 0)));
        }
        for seat in of_order.get(order).into_iter().flatten() {
            seats.entry(seat.clone()).or_default().extend(effects.clone());
        }
    }
    let cancels = |op: &&Op| op.path.ends_with("/sale") && op.body["action"] == "cancel";
    // Every order of a cancelled event is closed or refunded at some time.
    for (order, event) in events {
        let cancelled = record.ops.iter().filter(cancels).filter(|op| op.path.contains(event));
        let Some(from) = cancelled.map(|op| record.wall_ms(op.invoked)).min() else {
            continue;
        };
        for seat in of_order.get(&order).into_iter().flatten() {
            let kind = OperationKind::Free(order);
            let refunded = Operation { kind, from, to: None };
            seats.entry(seat.clone()).or_default().push(refunded);
        }
    }
    // If people return the whole payment of an order at the provider, or if it bounces, its seats are freed at some
    // time.
    for id in &record.undone_at_provider {
        let pays = |op: &&Op| op.path.ends_with("/pay") && order_in(&op.path) == Some(*id);
        let paid = record.ops.iter().filter(pays).map(|op| op.invoked).min();
        let Some((order, from)) = numbers.get(id).zip(paid) else {
            continue;
        };
        for seat in of_order.get(order).into_iter().flatten() {
            let returned = Operation {
                kind: OperationKind::Free(*order),
                from: record.wall_ms(from),
                to: None,
            };
            seats.entry(seat.clone()).or_default().push(returned);
        }
    }
    seat_map_reads(record, &mut seats);
    for operations in seats.values_mut() {
        deduplicate(operations);
    }
    seats
}

/// Whether a request can have had an effect.
fn is_possible(op: &Op) -> bool {
    match &op.reply {
        Reply::Answered(status, _) => matches!(status, 200..=299 | 429 | 500..),
        Reply::Unknown => true,
    }
}

/// The effect of a request about an order on the order's seats.
fn effects(record: &RunRecord, op: &Op, order: usize, _: OrderId) -> Option<Vec<Operation>> {
    let from = record.wall_ms(op.invoked);
    let returned = record.wall_ms(op.returned);
    let at = |kind, to| Operation { kind, from, to };
    let end = op.path.rsplit('/').next()?;
    Some(match (op.method.as_str(), end, &op.reply) {
        ("POST", "pay", Reply::Answered(200, _)) => {
            vec![at(OperationKind::Sell(order), Some(returned))]
        }
        // The seat may be sold later, or the payment is declined and the order ends at some time.
        ("POST", "pay", _) => vec![
            at(OperationKind::Sell(order), None),
            at(OperationKind::Free(order), None),
        ],
        ("DELETE", "hold", Reply::Answered(200, _)) => {
            vec![at(OperationKind::Free(order), Some(returned))]
        }
        ("DELETE", "hold", Reply::Answered(429 | 500.., _) | Reply::Unknown) => {
            vec![at(OperationKind::Free(order), None)]
        }
        ("POST", "refund", _) if op.keeps_tickets() => return None,
        ("POST", "refund", Reply::Answered(202 | 429 | 500.., _) | Reply::Unknown) => {
            vec![at(OperationKind::Free(order), None)]
        }
        _ => return None,
    })
}

/// Linearizable reads of seat maps.
fn seat_map_reads(record: &RunRecord, seats: &mut BTreeMap<String, Vec<Operation>>) {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    let fresh = |op: &&Op| op.path.contains("/seats?") && op.path.contains("linearizable");
    for op in record.ops.iter().filter(fresh) {
        let Reply::Answered(200, body) = &op.reply else {
            continue;
        };
        for section in body["sections"].as_array().into_iter().flatten() {
            let (Some(name), Some(width), Some(states)) = (
                section["name"].as_str(),
                section["seats_per_row"].as_u64().filter(|width| *width > 0),
                section["states"].as_str(),
            ) else {
                continue;
            };
            for (at, letter) in states.chars().enumerate() {
                let (row, number) = (at as u64 / width + 1, at as u64 % width + 1);
                let seat = format!("{name}-{row}-{number}");
                let kind = match letter {
                    'A' => OperationKind::SeenFree,
                    'H' => OperationKind::SeenHeld,
                    'S' => OperationKind::SeenSold,
                    _ => continue,
                };
                let (Some(operations), count) = (seats.get_mut(&seat), counts.entry(seat).or_default()) else {
                    continue;
                };
                if *count < READS_MAX {
                    *count += 1;
                    let (from, to) = (record.wall_ms(op.invoked), Some(record.wall_ms(op.returned)));
                    operations.push(Operation { kind, from, to });
                }
            }
        }
    }
}

/// Of equivalent operations on an order, keeps the one with the most information, and limits their number.
fn deduplicate(operations: &mut Vec<Operation>) {
    let mut firm: Vec<(OperationKind, u64)> = Vec::new();
    let mut open: Vec<OperationKind> = Vec::new();
    operations.sort_by_key(|operation| (operation.from, operation.to.is_none()));
    // A request and its repetitions are one operation that began with the first request.
    let began: Vec<(OperationKind, u64)> = operations.iter().map(|one| (one.kind, one.from)).collect();
    let answered = operations.iter().filter(|one| one.to.is_some());
    let sold: Vec<_> = answered.map(|one| one.kind).collect();
    for operation in operations.iter_mut() {
        if let OperationKind::Sell(_) | OperationKind::Free(_) = operation.kind {
            let first = began.iter().find(|(kind, _)| *kind == operation.kind);
            operation.from = first.map_or(operation.from, |(_, from)| *from);
        }
    }
    operations.retain(|operation| match (operation.kind, operation.to) {
        (OperationKind::SeenFree | OperationKind::SeenHeld | OperationKind::SeenSold, _) => true,
        (kind @ OperationKind::Free(_), None) => {
            let new = !open.contains(&kind);
            open.push(kind);
            new
        }
        (kind, None) => {
            let new = !open.contains(&kind) && !sold.contains(&kind);
            open.push(kind);
            new
        }
        (kind, Some(to)) => {
            let new = !firm.iter().any(|(known, _)| *known == kind);
            firm.push((kind, to));
            new
        }
    });
    operations.truncate(OPS_MAX);
}

/// Seat ids in an answer.
fn ids(seats: &Value) -> Vec<String> {
    let seats = seats.as_array().into_iter().flatten();
    seats
        .filter_map(|seat| seat["seat_id"].as_str())
        .map(str::to_owned)
        .collect()
}

/// Seats that a request names.
fn named(body: &Value) -> Vec<String> {
    let seats = body["seat_ids"].as_array().into_iter().flatten();
    seats.filter_map(Value::as_str).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::checker::example::{op, order, text};

    fn reserve(who: &str, n: u128, from: u64) -> Op {
        let answer = json!({
            "order_id": text(order(1, n)), "held_until": "1970-01-01T00:01:00Z",
            "seats": [{"seat_id": "A-1-2"}],
        });
        op(
            who,
            from,
            from + 100,
            "POST",
            "/api/v1/seats/reserve",
            Some((201, answer)),
        )
    }

    fn about(n: u128, method: &str, kind: &str, from: u64, status: u16) -> Op {
        let path = format!("/api/v1/orders/{}/{kind}", text(order(1, n)));
        op("x", from, from + 100, method, &path, Some((status, Value::Null)))
    }

    fn run(ops: Vec<Op>) -> usize {
        check(&RunRecord {
            ops,
            ..RunRecord::default()
        })
        .len()
    }

    #[test]
    fn a_seat_is_free_after_people_have_returned_its_price_at_the_provider() {
        let ops = vec![
            reserve("ann", 1, 1_000),
            about(1, "POST", "pay", 2_000, 200),
            reserve("bob", 2, 5_000),
        ];
        let violations = |undone_at_provider| {
            let record = RunRecord {
                ops: ops.clone(),
                undone_at_provider,
                ..RunRecord::default()
            };
            check(&record).len()
        };
        assert_eq!(violations(vec![]), 1);
        assert_eq!(violations(vec![order(1, 1).order]), 0);
    }

    #[test]
    fn one_seat_for_two_needs_a_reason() {
        let (ann, bob) = (reserve("ann", 1, 1_000), reserve("bob", 2, 5_000));
        assert_eq!(run(vec![ann.clone(), bob.clone()]), 1, "ann still has it");
        assert_eq!(
            run(vec![ann.clone(), about(1, "DELETE", "hold", 2_000, 200), bob.clone()]),
            0
        );
        assert_eq!(
            run(vec![ann.clone(), about(1, "DELETE", "hold", 2_000, 503), bob.clone()]),
            0
        );
        assert_eq!(
            run(vec![ann.clone(), about(1, "POST", "pay", 2_000, 200), bob.clone()]),
            1
        );
        assert_eq!(
            run(vec![ann.clone(), reserve("bob", 2, 61_000)]),
            0,
            "ann's time was over"
        );
        let refunded = about(1, "POST", "refund", 3_000, 202);
        assert_eq!(run(vec![ann, about(1, "POST", "pay", 2_000, 200), refunded, bob]), 0);
    }
}
