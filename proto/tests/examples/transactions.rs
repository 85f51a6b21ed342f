//! The content of the golden snapshot with homes, counts and transactions. It contains every step and every message
//! about them.

use ledger::command::{HoldLeg, Want};
use ledger::messages::Message;
use ledger::outcome::{HeldLeg, LegSeats};
use ledger::quotas::{Claimant, Counter};
use ledger::seats::SeatMask;
use ledger::snapshot::{OutboxPart, Part};
use ledger::step::{Grant, HeldTicket, ResaleRefund, Step, TicketChange};
use ledger::transactions::{AskedStep, Decided, Pending, Prepared};
use ledger::*;

#[rustfmt::skip] // one value a line
pub fn parts_with_transactions() -> Vec<Part> {
    let (event, shard, from, to, section) = (EventId(3), ShardId(4), BuyerId(5), BuyerId(6), SectionNo(7));
    let (order, ticket) = (OrderId::new(shard, 8), TicketId::new(shard, 9));
    let (person, card, leg) = (Claimant::Person(to), Claimant::Card(Instrument(10)), LegKey { order, leg: 1 });
    let counters = [Counter::Voucher(11), Counter::Code { voucher: 11, holder: 12 }, Counter::Of(card)];
    let hold = HoldLeg { leg, event, buyer: from, want: Want::Standing { section, count: 2 }, until: Timestamp(13), phase: 0 };
    let held = HeldLeg { leg: 1, section, seats: LegSeats::Standing(2), generation: HoldGeneration(14), price_each: Money(15) };
    let moved = vec![HeldTicket { id: ticket, event, buyer: from, holder: Some(to), home: Some(shard) }];
    let refunds = vec![ResaleRefund { order, tickets: vec![ticket], kept_share: 16 }];
    let grant = Grant { legs: vec![held], tickets: moved.clone(), refunds: refunds.clone(), quota: 17, price: Money(18) };
    let tickets = |change| Step::Tickets { tickets: vec![ticket], change };
    let steps = [
        Step::Hold { hold: hold.clone(), unblocked: vec![SeatNo(19)], replaced: vec![(leg, HoldGeneration(1))] },
        Step::Regroup { from: vec![leg], to: vec![hold.clone()] },
        Step::Sell { hold, given_back: vec![(leg, SeatMask(2))], moved },
        tickets(TicketChange::Return { holder: Some(from) }),
        tickets(TicketChange::Move),
        tickets(TicketChange::Accept { to }),
        tickets(TicketChange::Give { from, to }),
        Step::List { order, ticket },
        Step::Refund { refunds },
        Step::Quota { event, limits: counters.into_iter().zip(20..).collect(), tickets: 23 },
    ];
    let answers = [None, Some(Ok(grant.clone()))].into_iter().cycle();
    let steps = steps.into_iter().zip(answers).map(|(step, answer)| AskedStep { shard, step, answer }).collect();
    let command = Command::ClaimHomes { event, claims: vec![(person, shard), (card, shard)] };
    let (transaction, index, step) = (24, 25, Step::BuyListed { leg });
    let decided = |number, acceptance| Decided { number, at: Timestamp(26), outcome: Ok(acceptance), shards: [shard].into() };
    let messages = vec![
        Message::Prepare { transaction, index, step: Box::new(step.clone()) },
        Message::Prepared { transaction, index, answer: Box::new(Err(Rejection::Busy)) },
        Message::Finish { transaction, committed: vec![index] },
        Message::Count { event, counter: Counter::Of(person), tickets: 27 },
        Message::LegListed { leg },
        Message::EndListing { ticket },
    ];
    vec![
        super::archive::slice().remove(0),
        Part::Homes(vec![(event, person, shard), (event, card, shard)]),
        Part::Counts(counters.map(|counter| (event, counter, shard, 28)).into()),
        Part::LastTransaction(29),
        Part::Pending(vec![Pending { number: 29, command, deadline: Timestamp(30), steps }]),
        Part::Prepared(vec![Prepared { coordinator: shard, transaction, index, step, grant }]),
        Part::Decided(vec![decided(1, Acceptance::HomesClaimed { homes: vec![shard] }), decided(2, Acceptance::Deferred { transaction })]),
        Part::Outbox(OutboxPart { to: shard, first: 31, messages }),
    ]
}
