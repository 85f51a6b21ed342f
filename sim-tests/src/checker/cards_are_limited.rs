//! P7: over all nights of a tour, a card pays for no more seats than two people may have. Events without a tour are
//! left out, because this account does not follow the refunds of single tickets.
//!
//! Mechanism: the nights share the card's home shard.

use std::collections::BTreeMap;

use ledger::change::Change;
use ledger::limits::BUYERS_PER_INSTRUMENT_MAX;
use ledger::{Command, EventId, Instrument, OrderId};

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let tours = record.tours();
    let mut seats: BTreeMap<OrderId, u32> = BTreeMap::new();
    let mut cards: BTreeMap<OrderId, Instrument> = BTreeMap::new();
    let mut sold: BTreeMap<(EventId, Instrument), BTreeMap<OrderId, u32>> = BTreeMap::new();
    let mut wrong = Vec::new();
    let entries = record.by_time().into_iter();
    for applied in entries.flat_map(|entry| &entry.commands) {
        match &applied.command {
            Command::OpenOrder(open) => {
                seats.insert(
                    open.order,
                    open.legs.iter().map(|leg| u32::from(leg.want.count())).sum(),
                );
            }
            Command::StartPayment { order, instrument, .. } => cards.extend(instrument.map(|card| (*order, card))),
            _ => {}
        }
        for change in &applied.changes {
            // An order is closed after its commit if the provider refuses the capture.
            let (Change::OrderCommitted { order }
            | Change::RefundStarted { order }
            | Change::OrderClosed { order, .. }) = change
            else {
                continue;
            };
            let Some(((tour, rules), card)) = tours.get(&order.event).zip(cards.get(&order.order)) else {
                continue;
            };
            let orders = sold.entry((*tour, *card)).or_default();
            match (change, seats.get(&order.order)) {
                (Change::OrderCommitted { .. }, Some(seats)) => orders.insert(order.order, *seats),
                _ => orders.remove(&order.order),
            };
            let all: u32 = orders.values().sum();
            if all > u32::from(rules.buyer_seats_max) * BUYERS_PER_INSTRUMENT_MAX {
                let orders: Vec<_> = orders.iter().map(|(id, seats)| format!("{id} ({seats})")).collect();
                wrong.push(format!(
                    "with {}, its card has paid for {all} seats of a tour: {}",
                    order.order,
                    orders.join(", ")
                ));
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{caused, opening, order, tour_with};

    #[test]
    fn a_card_pays_for_sixteen_seats_at_a_limit_of_eight() {
        let violations = |counts: [u16; 2]| {
            let bought = (1..).zip(counts).flat_map(|(number, count)| {
                let order = order(1, number);
                let pay = Command::StartPayment {
                    order: order.order,
                    buyer: order.buyer,
                    method: String::new(),
                    instrument: Some(Instrument(1)),
                    price: None,
                };
                [
                    opening(order, 1, count),
                    caused(pay, vec![Change::OrderCommitted { order }]),
                ]
            });
            check(&tour_with(2_000, bought.collect())).len()
        };
        assert_eq!([[8, 8], [8, 9]].map(violations), [0, 1]);
    }
}
