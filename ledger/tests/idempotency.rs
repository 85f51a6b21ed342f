//! Repeated requests for orders that no longer store their request (P8). Goal: although a held order only
//! keeps a fingerprint of its request, the same request gets the same answer and another one is refused,
//! while the order is held, after it was closed, and through snapshots of this release and of one that stored
//! whole requests.

use ledger::command::{CloseReason, LegWant, Want};
use ledger::messages::Message;
use ledger::orders::SavedWant;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::snapshot::Part;
use ledger::*;
use test_ledger::commands::new_order;
use test_ledger::names::EVENT;
use test_ledger::plan;

const HERE: ShardId = ShardId(1);
const THERE: ShardId = ShardId(2);
const BUYER: BuyerId = BuyerId(77);

fn apply(ledger: &mut Ledger, command: Command) -> Outcome {
    let stamp = Stamp {
        at: Timestamp(2_000),
        entropy: [0; 32],
    };
    ledger.apply(stamp, &command)
}

fn ledger() -> Ledger {
    let sections = vec![
        plan::seated(1, 4, 10, 500),
        plan::seated(1, 4, 10, 700),
        plan::seated(2, 4, 10, 900),
    ];
    let mut ledger = Ledger::new(HERE);
    let event = plan::event(sections);
    apply(&mut ledger, Command::InstallEvent(Box::new(event))).unwrap();
    ledger
}

fn id() -> OrderId {
    OrderId::new(HERE, 5)
}

fn best(shard: ShardId, sections: &[u16], count: u8) -> LegWant {
    let want = Want::Best {
        sections: sections.iter().map(|section| SectionNo(*section)).collect(),
        count,
        accessible: false,
    };
    LegWant { shard, want }
}

fn open(legs: Vec<LegWant>) -> Command {
    Command::OpenOrder(Box::new(new_order(id(), EVENT, BUYER, legs)))
}

fn restored(ledger: &Ledger) -> Ledger {
    let restored = Ledger::from_parts(ledger.parts()).unwrap();
    assert_eq!(restored.digest(), ledger.digest());
    restored
}

#[test]
fn a_request_for_the_best_seats_is_recognised_for_as_long_as_its_order_is_remembered() {
    let mut ledger = ledger();
    let request = || open(vec![best(HERE, &[0, 1], 3)]);
    let others = [
        open(vec![best(HERE, &[1, 0], 3)]),
        open(vec![best(HERE, &[0, 1], 2)]),
        open(vec![best(HERE, &[0], 3)]),
        open(vec![best(HERE, &[0, 1], 3), best(HERE, &[1], 1)]),
    ];
    let held = apply(&mut ledger, request());
    assert!(matches!(held, Ok(Acceptance::OrderHeld { .. })), "{held:?}");
    assert_eq!(ledger.order(id()).unwrap().legs[0].want(), None);

    // A snapshot of an older release contains the whole request.
    let older = ledger.parts().map(|part| match part {
        Part::Orders(mut orders) => {
            let leg = &mut orders[0].legs[0];
            assert!(matches!(leg.want, SavedWant::Fingerprint(_)));
            leg.want = SavedWant::Full(best(HERE, &[0, 1], 3).want);
            Part::Orders(orders)
        }
        part => part,
    });
    let older = Ledger::from_parts(older).unwrap();
    assert_eq!(older.digest(), ledger.digest());

    for mut known in [restored(&ledger), older, ledger] {
        for other in &others {
            let answer = apply(&mut known, other.clone());
            assert_eq!(answer, Err(Rejection::OrderExistsWithDifferentContent));
        }
        assert_eq!(apply(&mut known, request()), held);
        let why = CloseReason::Cancelled;
        let (order, buyer) = (id(), BUYER);
        apply(&mut known, Command::CloseOrder { order, buyer, why }).unwrap();
        for mut closed in [restored(&known), known] {
            for other in &others {
                let answer = apply(&mut closed, other.clone());
                assert_eq!(answer, Err(Rejection::OrderExistsWithDifferentContent));
            }
            let answer = apply(&mut closed, request());
            assert_eq!(answer, Err(Rejection::OrderClosed { why }));
        }
    }
}

/// Tickets that follow from their leg's id are not stored. Other tickets are.
#[test]
fn an_order_has_the_tickets_that_its_legs_shard_issued_whatever_their_ids() {
    let derived = seats::ticket_id(THERE, LegKey { order: id(), leg: 0 }, 0);
    for issued in [derived, TicketId(0xbad)] {
        let mut ledger = ledger();
        apply(&mut ledger, open(vec![best(THERE, &[2], 1)])).unwrap();
        let held = outcome::HeldLeg {
            leg: 0,
            section: SectionNo(2),
            seats: outcome::LegSeats::Numbered(seat_list::SeatList::new(&[SeatNo(4)]).unwrap()),
            generation: HoldGeneration(9),
            price_each: Money(900),
        };
        let (order, leg) = (id(), LegKey { order: id(), leg: 0 });
        let legs = vec![held];
        apply(&mut ledger, Command::RecordHeld { order, legs }).unwrap();
        let (buyer, method) = (BUYER, "tok".to_owned());
        let start = Command::StartPayment {
            order,
            buyer,
            method,
            instrument: None,
            price: None,
        };
        apply(&mut ledger, start).unwrap();
        let mut number = 0;
        let mut receive = |ledger: &mut Ledger, message| {
            number += 1;
            let deliver = Command::Deliver {
                from: THERE,
                first: number,
                messages: vec![message],
            };
            apply(ledger, deliver).unwrap();
        };
        assert_eq!(restored(&ledger).order(order).unwrap().method(), "tok");
        receive(&mut ledger, Message::LegPinned { leg });
        for step in [PaymentStep::Authorize, PaymentStep::Capture] {
            let paid = Command::RecordPayment {
                order,
                step,
                attempt: 1,
                opened_s: None,
                result: PaymentResult::Done { reference: "pi".into() },
            };
            apply(&mut ledger, paid).unwrap();
        }
        assert_eq!(ledger.order(order).unwrap().tickets().count(), 0);
        let tickets = vec![issued];
        receive(&mut ledger, Message::LegSold { leg, tickets });
        for ledger in [&restored(&ledger), &ledger] {
            let paid = ledger.order(order).unwrap();
            assert_eq!(paid.phase(), outcome::OrderPhase::Paid);
            assert_eq!(paid.tickets().collect::<Vec<_>>(), [issued]);
            let attempt = ledger.attempt(order, 1).unwrap();
            assert_eq!((attempt.rare.method(), &*attempt.reference), ("", "pi"));
        }
    }
}
