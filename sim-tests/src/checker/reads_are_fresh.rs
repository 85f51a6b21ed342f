//! Reads: a linearizable read returns a state between its request and its answer. A local read returns an
//! earlier state, never a later one, and none older than it claims.
//!
//! Mechanism: `ReadIndex` (`raft-node/src/group.rs`).

use std::collections::BTreeMap;
use std::time::Duration;

use ledger::change::Change;
use ledger::command::CloseReason;
use ledger::{OrderId, SectionKey};

use super::RunRecord;
use super::run_record::order_in;
use crate::client::Reply;
use crate::history::Op;

/// An order's state as a client sees it; equivalent words are mapped to one.
type ShownStatus = &'static str;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = acknowledged(record);
    if !record.entries.is_empty() {
        wrong.extend(orders(record));
        wrong.extend(maps(record));
    }
    wrong
}

fn is_linearizable(op: &Op) -> bool {
    op.path.contains("consistency=linearizable")
}

fn shown_status(status: &str) -> ShownStatus {
    match status {
        "pending" | "processing" | "action_required" => "open",
        "paid" => "paid",
        "refunded" => "refunded",
        "cancelled" => "cancelled",
        "expired" => "expired",
        "failed" => "failed",
        _ => "?",
    }
}

/// A linearizable read contains everything that was acknowledged before it began. This uses answers only.
fn acknowledged(record: &RunRecord) -> Vec<String> {
    let mut known: BTreeMap<OrderId, (Option<Duration>, Option<Duration>)> = BTreeMap::new();
    for op in &record.ops {
        let (Reply::Answered(200, _), Some(order)) = (&op.reply, order_in(&op.path)) else {
            continue;
        };
        let known = known.entry(order).or_default();
        let slot = match (op.method.as_str(), op.path.rsplit('/').next()) {
            ("POST", Some("pay")) => &mut known.0,
            ("DELETE", Some("hold")) => &mut known.1,
            _ => continue,
        };
        *slot = Some(slot.map_or(op.returned, |before| before.min(op.returned)));
    }
    let mut wrong = Vec::new();
    for op in record.ops.iter().filter(|op| op.method == "GET" && is_linearizable(op)) {
        let (Reply::Answered(200, body), Some(order)) = (&op.reply, order_in(&op.path)) else {
            continue;
        };
        let status = body["status"].as_str().unwrap_or_default();
        let (paid, closed) = known.get(&order).copied().unwrap_or_default();
        let was = |at: Option<Duration>| at.is_some_and(|at| at < op.invoked);
        // A refund is shown as processing and then as refunded.
        let unpaid = was(paid) && matches!(status, "pending" | "cancelled" | "expired" | "failed");
        let unclosed = was(closed) && matches!(status, "pending" | "processing" | "paid");
        if unpaid || unclosed {
            wrong.push(format!(
                "{}: {order} reads as {status} after it was answered otherwise",
                op.who
            ));
        }
    }
    wrong
}

/// Compares reads of orders with the log.
fn orders(record: &RunRecord) -> Vec<String> {
    let mut statuses: BTreeMap<OrderId, Vec<(Duration, ShownStatus)>> = BTreeMap::new();
    for (entry, order, change) in record.order_changes() {
        let shown_status = match change {
            Change::OrderPaid { .. } | Change::TicketsRefunded { .. } | Change::TicketsMoved { .. } => "paid",
            Change::OrderClosed { why, .. } => match why {
                CloseReason::Cancelled => "cancelled",
                CloseReason::Expired => "expired",
                _ => "failed",
            },
            Change::OrderRefunded { .. } => "refunded",
            _ => "open",
        };
        statuses
            .entry(order)
            .or_default()
            .push((entry.applied_at, shown_status));
    }
    let mut wrong = Vec::new();
    // Below an order's path are files: the tickets and the calendar.
    let is_file = |op: &&Op| op.path.split('/').count() > 5;
    let reads = record.ops.iter().filter(|op| op.method == "GET");
    for op in reads.filter(|op| !is_file(op)) {
        let (Reply::Answered(200, body), Some(order)) = (&op.reply, order_in(&op.path)) else {
            continue;
        };
        let seen = shown_status(body["status"].as_str().unwrap_or_default());
        let past = statuses.get(&order).map_or(&[][..], Vec::as_slice);
        let known = past.partition_point(|(at, _)| *at <= op.returned);
        let from = if is_linearizable(op) {
            past.partition_point(|(at, _)| *at <= op.invoked).saturating_sub(1)
        } else {
            0
        };
        if !past[from..known].iter().any(|(_, shown_status)| *shown_status == seen) {
            wrong.push(format!(
                "{} read {order} as {seen} between {:?} and {:?}; it was {:?}",
                op.who,
                op.invoked,
                op.returned,
                &past[from..]
            ));
        }
    }
    wrong
}

/// Compares the seat maps of a section with its revisions.
fn maps(record: &RunRecord) -> Vec<String> {
    let mut revisions: BTreeMap<SectionKey, Vec<(Duration, u64)>> = BTreeMap::new();
    for entry in &record.entries {
        for section in &entry.sections {
            let known = revisions.entry(section.key).or_default();
            known.push((entry.applied_at, section.revision));
        }
    }
    let mut wrong = Vec::new();
    for op in record
        .ops
        .iter()
        .filter(|op| op.method == "GET" && op.path.contains("/seats?section="))
    {
        let Reply::Answered(200, body) = &op.reply else {
            continue;
        };
        let section = &body["sections"][0];
        let number = record.sections.iter().position(|name| section["name"] == name.as_str());
        let event = body["event_id"].as_str().and_then(|id| id.parse::<uuid::Uuid>().ok());
        let known = number.zip(event).and_then(|(number, event)| {
            revisions
                .iter()
                .find(|(key, _)| usize::from(key.section.0) == number && key.event.0 == event.as_u128())
        });
        let (Some((_, past)), Some(reported)) = (known, section["revision"].as_u64()) else {
            continue;
        };
        let age = Duration::from_millis(body["age_ms"].as_u64().unwrap_or(0));
        let since = if is_linearizable(op) {
            op.invoked
        } else {
            op.invoked.saturating_sub(age)
        };
        let floor = past
            .iter()
            .filter(|(at, _)| *at <= since)
            .map(|(_, revision)| *revision)
            .max();
        let ceiling = past
            .iter()
            .filter(|(at, _)| *at <= op.returned)
            .map(|(_, revision)| *revision)
            .max();
        if floor.is_some_and(|floor| reported < floor) || ceiling.is_none_or(|ceiling| reported > ceiling) {
            wrong.push(format!(
                "{} {} at {:?} returned revision {reported} with an age of {age:?}; the revision was {floor:?} then and {ceiling:?} at the time of the answer",
                op.who, op.path, op.invoked
            ));
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use serde_json::json;

    use super::*;
    use crate::checker::example::{entry, op, order, text, with};

    fn run(path: &str, status: &str, from: u64) -> usize {
        let of = order(1, 1);
        let opened = entry(1, 1, 100, vec![Change::OrderOpened { order: of }]);
        let paid = entry(
            1,
            2,
            500,
            vec![Change::OrderPaid {
                order: of,
                amount: Money(1),
            }],
        );
        let mut record = with(vec![opened, paid]);
        let path = format!("/api/v1/orders/{}{path}", text(of));
        record.ops.push(op(
            "ann",
            from,
            from + 50,
            "GET",
            &path,
            Some((200, json!({"status": status}))),
        ));
        check(&record).len()
    }

    #[test]
    fn a_linearizable_read_returns_a_state_between_request_and_answer() {
        let fresh = "?consistency=linearizable";
        assert_eq!(run(fresh, "pending", 200), 0);
        assert_eq!(run(fresh, "paid", 600), 0);
        assert_eq!(run(fresh, "paid", 480), 0, "it changed in between");
        assert_eq!(run(fresh, "pending", 480), 0);
        assert_eq!(run(fresh, "pending", 600), 1, "stale");
        assert_eq!(run(fresh, "paid", 200), 1, "the future");
    }

    #[test]
    fn a_local_read_may_be_stale_and_never_early() {
        assert_eq!(run("", "pending", 600), 0);
        assert_eq!(run("", "paid", 200), 1);
    }

    #[test]
    fn a_read_contains_everything_acknowledged_before_its_request() {
        let path = format!("/api/v1/orders/{}", text(order(1, 1)));
        let mut record = with(Vec::new());
        record.ops.push(op(
            "ann",
            0,
            100,
            "POST",
            &format!("{path}/pay"),
            Some((200, json!({}))),
        ));
        let read = format!("{path}?consistency=linearizable");
        let reads = |at, status: &str| op("bob", at, at + 9, "GET", &read, Some((200, json!({"status": status}))));
        record.ops.push(reads(50, "pending"));
        record.ops.push(reads(150, "paid"));
        assert_eq!(check(&record).len(), 0);
        record.ops.push(reads(150, "pending"));
        assert_eq!(check(&record).len(), 1);
    }
}
