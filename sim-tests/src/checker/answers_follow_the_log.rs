//! P3 and linearizability of writes: the change that an answer reports was in the log and applied when the
//! answer was sent, and not before the request was sent. Everything that was answered before another request was
//! sent therefore precedes it in the log: the log's order is a linearization.
//!
//! Mechanism: answers are sent after a quorum's sync.

use std::collections::BTreeMap;
use std::time::Duration;

use catalogue::text::parse_order;
use ledger::change::Change;
use ledger::{Acceptance, Command, OrderId};

use super::RunRecord;
use super::run_record::order_in;
use crate::client::Reply;
use crate::history::Op;

/// Times of an order's changes.
#[derive(Default)]
struct OrderTimes {
    opened: Option<Duration>,
    held: Vec<(Duration, u16)>,
    /// A transaction has opened it with all seats, some of which other shards have only promised.
    is_decided_at_once: bool,
    paid: Option<Duration>,
    closed: Option<Duration>,
    refunding: Option<Duration>,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    if record.entries.is_empty() {
        return Vec::new();
    }
    let orders = orders(record);
    let mut wrong = Vec::new();
    for op in &record.ops {
        let Some((order, claim)) = claim(op) else {
            continue;
        };
        let times = orders.get(&order);
        let happened = times.and_then(|times| match claim {
            Claim::Held(seat_count) => {
                let before = times.held.iter().filter(|(at, _)| *at <= op.returned);
                let all: u16 = before.map(|(_, seat_count)| *seat_count).sum();
                times.opened.filter(|_| all >= seat_count || times.is_decided_at_once)
            }
            Claim::Paid => times.paid,
            Claim::Closed => times.closed,
            Claim::Refunding => times.refunding,
        });
        if happened.is_none_or(|at| at > op.returned) {
            wrong.push(format!(
                "{} {} was answered with {claim:?} for {order}, and the log has {happened:?}",
                op.who, op.path
            ));
        }
    }
    for requests in record
        .requests(|op| op.path == "/api/v1/seats/reserve" && op.key.is_some())
        .values()
    {
        let first = requests.iter().map(|op| op.invoked).min();
        let reported = requests.iter().find_map(|op| match claim(op) {
            Some((order, Claim::Held(_))) => Some(order),
            _ => None,
        });
        // Whoever chooses the same seats again keeps the order.
        let kept = |order: &OrderId| {
            let replaced = requests[0].body["replaces"].as_str();
            replaced.and_then(parse_order) == Some(*order)
        };
        let reported = reported.filter(|order| !kept(order));
        let opened = reported.and_then(|order| orders.get(&order)?.opened);
        if opened < first && opened.is_some() {
            wrong.push(format!("{reported:?} was opened before it was requested"));
        }
    }
    wrong
}

#[derive(Debug)]
enum Claim {
    Held(u16),
    Paid,
    Closed,
    Refunding,
}

fn claim(op: &Op) -> Option<(OrderId, Claim)> {
    let Reply::Answered(status, body) = &op.reply else {
        return None;
    };
    let path = op.path.as_str();
    match (op.method.as_str(), status) {
        ("POST", 201) if path == "/api/v1/seats/reserve" => {
            let count = |seat: &serde_json::Value| seat["count"].as_u64().unwrap_or(1);
            let seat_count: u64 = body["seats"].as_array()?.iter().map(count).sum();
            Some((parse_order(body["order_id"].as_str()?)?, Claim::Held(seat_count as u16)))
        }
        ("POST", 200) if path.ends_with("/pay") => Some((order_in(path)?, Claim::Paid)),
        ("DELETE", 200) if path.ends_with("/hold") => Some((order_in(path)?, Claim::Closed)),
        ("POST", 202) if path.ends_with("/refund") && op.keeps_tickets() => None,
        // With tickets in the request, the rest of the order stays paid.
        ("POST", 202) if path.ends_with("/refund") && op.body["ticket_ids"].is_null() => {
            Some((order_in(path)?, Claim::Refunding))
        }
        _ => None,
    }
}

fn orders(record: &RunRecord) -> BTreeMap<OrderId, OrderTimes> {
    let mut orders: BTreeMap<OrderId, OrderTimes> = BTreeMap::new();
    for (entry, change) in record.changes() {
        let at = entry.applied_at;
        if let Change::SeatsHeld(moved) = change {
            let times = orders.entry(moved.leg.order).or_default();
            times.held.push((at, moved.seats.count()));
        }
        let Some(order) = change.order() else {
            continue;
        };
        let times = orders.entry(order.order).or_default();
        match change {
            Change::OrderOpened { .. } => times.opened = times.opened.or(Some(at)),
            Change::OrderPaid { .. } => times.paid = times.paid.or(Some(at)),
            Change::OrderClosed { .. } => times.closed = times.closed.or(Some(at)),
            Change::RefundStarted { .. } => times.refunding = times.refunding.or(Some(at)),
            _ => {}
        }
    }
    for applied in record.entries.iter().flat_map(|entry| &entry.commands) {
        if let (Command::OpenOrder(open), Ok(Acceptance::OrderHeld { .. })) = (&applied.command, &applied.outcome)
            && open.instead_of.is_some()
            && !applied.changes.is_empty()
        {
            orders.entry(open.order).or_default().is_decided_at_once = true;
        }
    }
    orders
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use serde_json::json;

    use super::*;
    use crate::checker::example::{entry, op, order, seat, text, with};

    #[test]
    fn an_acknowledgement_before_its_entry_is_a_violation() {
        let of = order(1, 1);
        let run = |opened: u64, paid: u64| {
            let open = vec![Change::OrderOpened { order: of }, Change::SeatsHeld(seat(of, 1))];
            let pay = vec![Change::OrderPaid {
                order: of,
                amount: Money(5),
            }];
            let mut record = with(vec![entry(1, 1, opened, open), entry(1, 2, paid, pay)]);
            let held = json!({"order_id": text(of), "seats": [{"seat_id": "A-1-2"}]});
            let mut reserve = op("ann", 100, 200, "POST", "/api/v1/seats/reserve", Some((201, held)));
            reserve.key = Some("k".to_owned());
            let path = format!("/api/v1/orders/{}/pay", text(of));
            record.ops = vec![reserve, op("ann", 300, 400, "POST", &path, Some((200, json!({}))))];
            check(&record).len()
        };
        assert_eq!(run(150, 350), 0);
        assert_eq!(run(250, 350), 1, "answered before it was applied");
        assert_eq!(run(150, 450), 1);
        assert_eq!(run(50, 350), 1, "opened before it was asked for");
    }
}
