//! An event does not change from its seal until it is dropped, and it returns as it left. While it is in the archive,
//! no report about one of its orders begins a refund (P4).
//!
//! The replay describes the event through the queries that services use, and not through the slice that the archive
//! stores.
//!
//! Mechanism: `ledger/src/archive/` (ADR 0094).

use std::collections::{BTreeMap, BTreeSet};

use ledger::archive::MarkState;
use ledger::payments::PaymentKind;
use ledger::{Command, EventId, Ledger, OrderId, ShardId};

use super::RunRecord;

/// An event in one shard after a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArchiveStep {
    pub shard: ShardId,
    pub index: u64,
    pub event: EventId,
    pub state: MarkState,
    /// Its orders, money and tickets; empty while it is dropped.
    pub content: String,
    pub orders: BTreeSet<OrderId>,
    /// An order that the shard lacks, and for which the command has left an unclaimed payment to return.
    pub unclaimed: Option<OrderId>,
}

/// The steps of the events of one shard.
#[derive(Default)]
pub(super) struct ArchiveWatch {
    /// Events that are sealed or dropped.
    watched: BTreeSet<EventId>,
}

impl ArchiveWatch {
    pub(super) fn steps_after(&mut self, ledger: &Ledger, index: u64, command: &Command) -> Vec<ArchiveStep> {
        self.watched.extend(ledger.sealed_events().map(|(event, _)| event));
        let unclaimed = match command {
            Command::RecordPayment { order, .. } | Command::RecordLatePayment { order, .. } => {
                // An unclaimed payment stays in the ledger after it has gone back.
                let mut numbers = PaymentKind::Unclaimed.numbers();
                Some(*order).filter(|id| {
                    ledger.order(*id).is_none()
                        && numbers.any(|number| ledger.pending_payment_step(*id, number).is_some())
                })
            }
            _ => None,
        };
        let step = |event: &EventId| {
            let state = ledger.archive_mark(*event)?.state;
            Some(ArchiveStep {
                shard: ledger.shard(),
                index,
                event: *event,
                state,
                content: match state {
                    MarkState::Dropped => String::new(),
                    MarkState::Open | MarkState::Sealed => content(ledger, *event),
                },
                orders: ledger.orders_of(*event).map(|order| order.id).collect(),
                unclaimed,
            })
        };
        let steps: Vec<ArchiveStep> = self.watched.iter().filter_map(step).collect();
        let away = steps.iter().filter(|step| step.state != MarkState::Open);
        self.watched = away.map(|step| step.event).collect();
        steps
    }
}

fn content(ledger: &Ledger, event: EventId) -> String {
    let orders = ledger.orders().into_iter().filter(|it| it.event == event);
    let orders: Vec<_> = orders
        .map(|order| (order.save(), ledger.booking(order), ledger.disputes_of(order.id)))
        .collect();
    let tickets = ledger.tickets().of_event(event).map(|all| all.list());
    let (seats, invoices) = (ledger.counts(event), ledger.last_invoices(event));
    let (doors, visits) = (ledger.doors().of(event), ledger.visits_of(event));
    format!("{orders:?} {tickets:?} {seats:?} {invoices:?} {doors:?} {visits:?}")
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    // The latest step at which each event was sealed, and whether it was dropped since.
    let mut sealed: BTreeMap<(ShardId, EventId), (&ArchiveStep, bool)> = BTreeMap::new();
    for step in &record.archive_steps {
        let (key, at) = (
            (step.shard, step.event),
            format!("shard {} entry {}", step.shard, step.index),
        );
        let (before, was_dropped) = *sealed.entry(key).or_insert((step, false));
        let has_to_agree = step.state == MarkState::Sealed || step.state == MarkState::Open && was_dropped;
        if has_to_agree && step.content != before.content {
            wrong.push(format!(
                "{at}: {:?} was sealed as {}, and is {}",
                step.event, before.content, step.content
            ));
        }
        if let Some(order) = step.unclaimed.filter(|order| before.orders.contains(order)) {
            wrong.push(format!("{at}: the payment of the archived order {order} is returned"));
        }
        match step.state {
            MarkState::Sealed => sealed.insert(key, (step, false)),
            MarkState::Dropped => sealed.insert(key, (before, true)),
            MarkState::Open => sealed.remove(&key),
        };
    }
    wrong
}

#[cfg(test)]
mod tests {
    use MarkState::{Dropped, Open, Sealed};

    use super::*;

    fn violations(steps: &[(MarkState, &str, Option<u128>)]) -> usize {
        let step = |(state, content, unclaimed): &(MarkState, &str, Option<u128>)| ArchiveStep {
            shard: ShardId(1),
            index: 1,
            event: EventId(1),
            state: *state,
            content: (*content).to_owned(),
            orders: [OrderId(1)].into(),
            unclaimed: unclaimed.map(OrderId),
        };
        let archive_steps = steps.iter().map(step).collect();
        check(&RunRecord {
            archive_steps,
            ..RunRecord::default()
        })
        .len()
    }

    #[test]
    fn an_event_may_change_only_after_its_seal_has_ended() {
        let broken = [(Sealed, "a", None), (Open, "b", None)];
        let restored = [(Sealed, "c", None), (Dropped, "", Some(2)), (Open, "c", None)];
        assert_eq!(violations(&[&broken[..], &restored[..]].concat()), 0);
        assert_eq!(violations(&[(Sealed, "a", None), (Sealed, "b", None)]), 1);
        assert_eq!(
            violations(&[(Sealed, "a", None), (Dropped, "", None), (Open, "b", None)]),
            1
        );
        assert_eq!(violations(&[(Sealed, "a", None), (Dropped, "", Some(1))]), 1);
    }
}
