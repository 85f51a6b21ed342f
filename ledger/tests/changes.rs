//! Changes. Goal: they are numbered without gaps, equally whether they are buffered or not and through
//! snapshots, and rejected or undone operations leave none.

use ledger::change::Change;
use ledger::command::{CloseReason, LegWant, Want};
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::*;
use test_ledger::commands::{new_order, start_payment};
use test_ledger::names::EVENT;
use test_ledger::plan::{event, seated};
use test_ledger::restored;

const HERE: ShardId = ShardId(1);
const BUYER: BuyerId = BuyerId(7);

fn shard() -> Ledger {
    let mut ledger = Ledger::new(HERE);
    ledger.keep_changes(true);
    let plan = event(vec![seated(1, 2, 5, 1_000), seated(1, 1, 2, 2_000)]);
    apply(&mut ledger, 1, Command::InstallEvent(Box::new(plan))).expect("a valid plan");
    ledger
}

fn apply(ledger: &mut Ledger, at: u64, command: Command) -> Outcome {
    let stamp = Stamp {
        at: Timestamp(at),
        entropy: [7; 32],
    };
    ledger.apply(stamp, &command)
}

fn open(number: u128, wants: &[(u16, &[u16])]) -> Command {
    let leg = |(section, seats): &(u16, &[u16])| {
        let seats: Vec<_> = seats.iter().copied().map(SeatNo).collect();
        let seats = SeatList::new(&seats).expect("few seats");
        let section = SectionNo(*section);
        LegWant {
            shard: HERE,
            want: Want::Seats { section, seats },
        }
    };
    Command::OpenOrder(Box::new(new_order(
        OrderId::new(HERE, number),
        EVENT,
        BUYER,
        wants.iter().map(leg).collect(),
    )))
}

fn numbers(ledger: &mut Ledger) -> Vec<u8> {
    ledger.take_changes().map(|change| change.number()).collect()
}

#[test]
fn an_order_leaves_a_change_for_every_step() {
    let mut ledger = shard();
    assert_eq!(numbers(&mut ledger), [1]);
    apply(&mut ledger, 10, open(1, &[(0, &[0, 1]), (1, &[0])])).expect("free seats");
    let id = OrderId::new(HERE, 1);
    let pay = start_payment(id, BUYER, "card");
    apply(&mut ledger, 20, pay).expect("held");
    for step in [PaymentStep::Authorize, PaymentStep::Capture] {
        let result = PaymentResult::Done {
            reference: "ref".into(),
        };
        let answer = Command::RecordPayment {
            order: id,
            step,
            attempt: 1,
            opened_s: None,
            result,
        };
        apply(&mut ledger, 30, answer).expect("pending");
    }
    apply(&mut ledger, 40, Command::StartRefund { order: id }).expect("paid");
    let changes: Vec<Change> = ledger.take_changes().collect();
    let numbers: Vec<u8> = changes.iter().map(Change::number).collect();
    // Opened, two legs held, held; pinned, payment started; committed, sold; paid; refund, revoked.
    assert_eq!(numbers, [6, 17, 17, 7, 18, 18, 9, 12, 20, 20, 13, 15, 22, 22]);
    assert_eq!(ledger.feed_sequence(), 15);
    assert!(changes.iter().all(|change| change.event() == EVENT));
}

#[test]
fn rejected_or_undone_operations_leave_no_changes() {
    let mut ledger = shard();
    apply(&mut ledger, 10, open(1, &[(1, &[0])])).expect("free seats");
    let before = ledger.feed_sequence();
    let _ = numbers(&mut ledger);
    // Its first leg is held and undone again, because the second one is refused.
    let refused = apply(&mut ledger, 11, open(2, &[(0, &[0]), (1, &[0])]));
    assert!(refused.is_err());
    // A repeat is answered and changes nothing.
    apply(&mut ledger, 12, open(1, &[(1, &[0])])).expect("the same answer");
    assert_eq!(ledger.feed_sequence(), before);
    assert_eq!(numbers(&mut ledger), [0u8; 0]);
    let close = Command::CloseOrder {
        order: OrderId::new(HERE, 1),
        buyer: BUYER,
        why: CloseReason::Cancelled,
    };
    apply(&mut ledger, 13, close).expect("held");
    assert_eq!(numbers(&mut ledger), [21, 14]);
}

#[test]
fn numbers_continue_through_snapshots_and_without_buffering() {
    let mut buffering = shard();
    let mut counting = shard();
    counting.keep_changes(false);
    for number in 1..4 {
        let seat = number as u16 - 1;
        let command = open(number, &[(0, &[seat])]);
        apply(&mut buffering, 10, command.clone()).expect("free seats");
        apply(&mut counting, 10, command).expect("free seats");
    }
    assert_eq!(counting.take_changes().len(), 0);
    assert_eq!(buffering.digest(), counting.digest());
    let mut copy = restored(&buffering);
    assert_eq!(copy.feed_sequence(), buffering.feed_sequence());
    copy.keep_changes(true);
    apply(&mut copy, 11, open(9, &[(0, &[9])])).expect("free seats");
    let fresh = copy.take_changes().len() as u64;
    assert_eq!(copy.feed_sequence(), buffering.feed_sequence() + fresh);
}
