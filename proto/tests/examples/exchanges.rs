//! The content of the golden snapshot with exchanges: both commands, the step, the account, and an order's link.

use ledger::command::{LegWant, MoveTickets, MovedPrice, Want};
use ledger::credit::Credit;
use ledger::exchanges::{CarriedLoss, ExchangeLink, ExchangeTickets, TicketValue};
use ledger::journal::Account;
use ledger::office::OfficeWay;
use ledger::orders::SeatPrice;
use ledger::payments::{RareFields, RefundDetails};
use ledger::snapshot::Part;
use ledger::step::Step;
use ledger::transactions::{AskedStep, Pending};
use ledger::*;

#[rustfmt::skip] // one value a line
pub fn parts_with_exchanges() -> Vec<Part> {
    let (event, shard, clerk) = (EventId(3), ShardId(4), BuyerId(5));
    let (from, order, tickets) = (OrderId::new(shard, 6), OrderId::new(shard, 7), vec![TicketId::new(shard, 8)]);
    let legs = vec![LegWant { shard, want: Want::Standing { section: SectionNo(9), count: 1 } }];
    let credit = Some(Credit { issuer: IssuerId(10), amount: Money(11) });
    let value = TicketValue { event: EventId(12), buyer: BuyerId(13), currency: *b"EUR", money: Money(14), way: Some(OfficeWay::Cash), credit, is_test: false };
    let moved = MoveTickets { order: from, tickets: tickets.clone(), legs: legs.clone(), price: MovedPrice::Kept, types: vec![1] };
    let (types, prices, way) = (vec![2], vec![Money(15)], Some(OfficeWay::Card));
    let exchange = Box::new(ExchangeTickets { from, tickets, value, order, event, legs, types, prices, clerk, way, pay_out: true, complimentary: None });
    let steps = vec![AskedStep { shard, step: Step::TradeIn(exchange.clone()), answer: None }];
    let pending = |number, command| Pending { number, command, deadline: Timestamp(16), steps: steps.clone() };
    let mut parts = super::journal::parts_with_journal();
    for part in &mut parts {
        match part {
            Part::Orders(orders) => orders[0].exchanges.push(ExchangeLink { order, event, places: PlaceMask(1), clerk, at: Timestamp(17), loss: CarriedLoss::default() }),
            Part::Postings(postings) => postings[0].1.debit = Account::Exchanges,
            _ => {}
        }
    }
    parts.push(Part::LastTransaction(2));
    parts.push(Part::Pending(vec![pending(1, Command::ExchangeTickets(exchange)), pending(2, Command::MoveTickets(Box::new(moved)))]));
    parts
}

pub const LOSS: CarriedLoss = CarriedLoss {
    charged_back: Money(18),
    failed: Money(19),
    refunded: Money(20),
    cancelled: Money::ZERO,
    voids_tickets: true,
};

/// The same with what cluster version 6 adds to links and payments.
pub fn parts_with_losses() -> Vec<Part> {
    let mut parts = parts_with_exchanges();
    for part in &mut parts {
        match part {
            Part::Orders(orders) => orders[0].exchanges[0].loss = LOSS,
            Part::Attempts(attempts) => {
                let details = RefundDetails {
                    restored: Money(21),
                    ..attempts[0].1.rare.refund().cloned().unwrap_or_default()
                };
                attempts[0].1.rare = RareFields::new(attempts[0].1.rare.method().into(), details);
            }
            _ => {}
        }
    }
    parts
}

/// The same with the complimentary lines of cluster version 7.
pub fn parts_with_line_terms() -> Vec<Part> {
    let mut parts = parts_with_exchanges();
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 7,
            Part::Orders(orders) => {
                let seat = |complimentary| SeatPrice {
                    discount: Money(22),
                    complimentary: Some(complimentary),
                    ..SeatPrice::ordinary(Money::ZERO)
                };
                orders[0].seat_prices = vec![seat(true), seat(false)];
            }
            Part::Pending(pending) => {
                if let Command::ExchangeTickets(exchange) = &mut pending[0].command {
                    exchange.complimentary = Some(PlaceMask(1));
                }
            }
            _ => {}
        }
    }
    parts
}
