//! P7, P13: the rules of bank transfers (ADR 0139).
//!
//! - In all shards together, no more seats of an event wait for a transfer than its limit has ever allowed.
//! - An order that waits for one is paid with the price that its buyer was told, and declined cards do not end it.
//! - However often a statement is imported, each of its lines is booked or listed once.
//!
//! The workload has no clerk who changes such an order.
//!
//! Mechanism: the event's first shard keeps the count, and imported lines are stored.

use std::collections::BTreeMap;

use ledger::change::Change;
use ledger::command::CloseReason;
use ledger::{Command, EventId, OrderId, Timestamp};

use super::RunRecord;
use crate::client::Reply;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = check_orders(record);
    wrong.extend(check_statements(record));
    wrong
}

fn check_orders(record: &RunRecord) -> Vec<String> {
    let mut limits: BTreeMap<EventId, u32> = BTreeMap::new();
    let mut seats: BTreeMap<OrderId, u32> = BTreeMap::new();
    // A choice can take effect with a later command, when another shard has answered.
    let mut chosen: BTreeMap<(OrderId, Timestamp), u64> = BTreeMap::new();
    let mut unpaid: BTreeMap<OrderId, (EventId, u64)> = BTreeMap::new();
    let mut wrong = Vec::new();
    for applied in record.by_time().into_iter().flat_map(|it| &it.commands) {
        if let Some((event, rules)) = applied.rules() {
            let limit = limits.entry(event).or_default();
            *limit = (rules.bank_transfer.map_or(0, |it| it.unpaid_seats_max)).max(*limit);
        }
        match &applied.command {
            Command::OpenOrder(open) => {
                let counts = open.legs.iter().map(|leg| u32::from(leg.want.count()));
                seats.insert(open.order, counts.sum());
            }
            Command::ChooseBankTransfer {
                order, price, until, ..
            } => _ = chosen.entry((*order, *until)).or_insert(price.0),
            _ => {}
        }
        for change in &applied.changes {
            match change {
                Change::OrderExtended { order, until } => {
                    let Some(price) = chosen.get(&(order.order, *until)) else {
                        continue;
                    };
                    unpaid.insert(order.order, (order.event, *price));
                    let of_event = unpaid.iter().filter(|(_, it)| it.0 == order.event);
                    let sum: u32 = of_event.filter_map(|(id, _)| seats.get(id)).sum();
                    let (id, limit) = (order.order, limits.get(&order.event).unwrap_or(&0));
                    if sum > *limit {
                        wrong.push(format!("with {id}, {sum} of {limit} seats are unpaid"));
                    }
                }
                Change::PaymentStarted { order, amount, .. } => {
                    let told = unpaid.get(&order.order).filter(|it| it.1 != amount.0);
                    let id = order.order;
                    wrong.extend(told.map(|it| format!("{id} costs {amount}, not {}", it.1)));
                }
                Change::OrderCommitted { order } => _ = unpaid.remove(&order.order),
                Change::OrderClosed { order, why } => {
                    let was_unpaid = unpaid.remove(&order.order).is_some();
                    if was_unpaid && *why == CloseReason::Declined {
                        wrong.push(format!("a declined card has ended {}", order.order));
                    }
                }
                _ => {}
            }
        }
    }
    wrong
}

fn check_statements(record: &RunRecord) -> Vec<String> {
    let mut imported: BTreeMap<&str, u64> = BTreeMap::new();
    for op in &record.ops {
        if let (Some(file), Reply::Answered(200, answer)) = (op.body.as_str(), &op.reply)
            && op.path.ends_with("/bank/statements?dry_run=false")
        {
            let counts = ["booked", "listed"].map(|name| answer[name].as_u64().unwrap_or(0));
            *imported.entry(file).or_default() += counts[0] + counts[1];
        }
    }
    // The first line names the columns.
    imported.retain(|file, count| *count >= file.lines().count() as u64);
    let found = |(file, count)| format!("{count} entries were imported from {file:?}");
    imported.into_iter().map(found).collect()
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::events::BankTransferTerms;
    use ledger::examples;
    use serde_json::json;

    use super::super::example::{caused, entry, op, opening, order, with};
    use super::super::run_record::Entry;
    use super::*;
    use crate::history::Op;

    #[test]
    fn orders_of_two_shards_share_the_limit_and_keep_their_price() {
        let mut plan = examples::event(EventId(1), Vec::new());
        plan.rules.bank_transfer = Some(BankTransferTerms {
            days_to_pay: 3,
            ends_days_before: 2,
            unpaid_seats_max: 3,
        });
        let install = caused(Command::InstallEvent(Box::new(plan)), Vec::new());
        let choose = |shard: u16, ms| {
            let (order, until) = (order(shard, shard.into()), Timestamp(9_000));
            let choice = Command::ChooseBankTransfer {
                order: order.order,
                buyer: order.buyer,
                price: Money(100),
                until,
            };
            let choice = caused(choice, vec![Change::OrderExtended { order, until }]);
            Entry {
                commands: vec![install.clone(), opening(order, 0, 2), choice],
                ..entry(shard, 1, ms, Vec::new())
            }
        };
        let violations = |between: Vec<Change>| {
            let between = entry(1, 2, 20, between);
            check(&with(vec![choose(1, 10), between, choose(2, 30)])).len()
        };
        let order = order(1, 1);
        let paid = |amount| {
            let attempt = 1;
            let started = Change::PaymentStarted { order, attempt, amount };
            vec![started, Change::OrderCommitted { order }]
        };
        let closed = |why| vec![Change::OrderClosed { order, why }];
        assert_eq!(violations(paid(Money(100))), 0);
        assert_eq!(violations(closed(CloseReason::Expired)), 0);
        assert_eq!(violations(Vec::new()), 1);
        assert_eq!(violations(paid(Money(99))), 1);
        assert_eq!(violations(closed(CloseReason::Declined)), 1);
    }

    #[test]
    fn a_second_import_of_a_statement_books_nothing() {
        let import = |booked: u64| {
            let path = "/api/v1/organizer/bank/statements?dry_run=false";
            let answer = Some((200, json!({ "booked": booked })));
            Op {
                body: json!("Date;Amount\n2026-01-01;1.00\n"),
                ..op("clerk", 0, 1, "POST", path, answer)
            }
        };
        let violations = |again| {
            let record = RunRecord {
                ops: vec![import(1), import(again)],
                ..RunRecord::default()
            };
            check(&record).len()
        };
        assert_eq!((violations(0), violations(1)), (0, 1));
    }
}
