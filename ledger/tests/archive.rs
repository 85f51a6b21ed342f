//! Goal: an event leaves a shard and returns without a loss, and nothing changes it in between.
//!
//! Method: stories of one shard with two events. Random histories are in `proto/tests/sequences/archive.rs`.

use ledger::archive::{CHECK_STEPS, MarkState, Obstacle, RestoreEvent};
use ledger::command::{LegWant, Want};
use ledger::events::{EventPlan, Layout, Sale};
use ledger::messages::Message;
use ledger::outcome::OrderPhase;
use ledger::payments::{PaymentResult, PaymentStep, RecordRefunds, RefundStatus, ReportedRefund};
use ledger::snapshot::Part;
use ledger::*;
use test_ledger::commands::new_order;

const SHARD: ShardId = ShardId(1);
const OLD: EventId = EventId(1);
const OTHER: EventId = EventId(2);
const NOW: Timestamp = Timestamp(1_000_000);
const SEAL: u64 = 7;

fn apply(ledger: &mut Ledger, command: Command) -> Outcome {
    let entropy = [7; 32];
    ledger.apply(Stamp { at: NOW, entropy }, &command)
}

fn plan(event: EventId) -> EventPlan {
    let layout = Layout::Standing { capacity: 100 };
    examples::event(event, vec![examples::section(SHARD, layout, Money(5_000))])
}

fn install(event: EventId) -> Command {
    Command::InstallEvent(Box::new(plan(event)))
}

fn id(number: u128) -> OrderId {
    OrderId::new(SHARD, number)
}

fn open(event: EventId, number: u128) -> Command {
    let (section, count) = (SectionNo(0), 2);
    let want = Want::Standing { section, count };
    Command::OpenOrder(Box::new(new_order(
        id(number),
        event,
        BuyerId(number),
        vec![LegWant { shard: SHARD, want }],
    )))
}

fn report(number: u128, step: PaymentStep) -> Command {
    let reference = format!("pay-{number}").into();
    Command::RecordPayment {
        order: id(number),
        step,
        attempt: 1,
        opened_s: None,
        result: PaymentResult::Done { reference },
    }
}

fn buy(ledger: &mut Ledger, event: EventId, number: u128) {
    let pay = Command::StartPayment {
        order: id(number),
        buyer: BuyerId(number),
        method: "card".to_owned(),
        instrument: Some(Instrument(number as u64)),
        price: None,
    };
    let reports = [PaymentStep::Authorize, PaymentStep::Capture].map(|step| report(number, step));
    for command in [open(event, number), pay].into_iter().chain(reports) {
        apply(ledger, command).unwrap();
    }
}

/// Orders 1 and 2 are of the old event, order 3 is of the other one.
fn shard() -> Ledger {
    let mut ledger = Ledger::new(SHARD);
    let version = version::NEWEST;
    for command in [Command::SetVersion { version }, install(OLD), install(OTHER)] {
        apply(&mut ledger, command).unwrap();
    }
    for (event, number) in [(OLD, 1), (OLD, 2), (OTHER, 3)] {
        buy(&mut ledger, event, number);
    }
    ledger
}

fn seal(seal: u64) -> Command {
    Command::SealEvent {
        event: OLD,
        seal,
        ignores_mail: true,
    }
}

fn drop_event(seal: u64) -> Command {
    Command::DropEvent { event: OLD, seal }
}

fn piece(number: u32, parts: &[Part]) -> Command {
    let (event, seal, count, parts) = (OLD, SEAL, 2, parts.to_vec());
    Command::RestoreEvent(Box::new(RestoreEvent {
        event,
        seal,
        number,
        count,
        parts,
    }))
}

#[test]
fn an_event_is_sealed_only_without_unfinished_work() {
    let mut ledger = shard();
    assert_eq!(ledger.seal_obstacle(OLD, false), Some(Obstacle::Mail));
    apply(&mut ledger, Command::StartRefund { order: id(2) }).unwrap();
    assert_eq!(ledger.seal_obstacle(OLD, true), Some(Obstacle::Refund));
    assert_eq!(apply(&mut ledger, seal(SEAL)), Err(Rejection::EventInUse));
    apply(&mut ledger, report(2, PaymentStep::Refund)).unwrap();
    apply(&mut ledger, open(OTHER, 4)).unwrap();
    assert_eq!(ledger.seal_obstacle(OTHER, true), Some(Obstacle::Hold));
    assert_eq!(apply(&mut ledger, seal(SEAL)), Ok(Acceptance::EventSealed));
    assert!(ledger.sealed_events().eq([(OLD, SEAL)]));
}

#[test]
fn a_sealed_event_refuses_commands_and_a_message_breaks_its_seal() {
    let mut ledger = shard();
    apply(&mut ledger, seal(SEAL)).unwrap();
    let ticket = ledger.order(id(1)).unwrap().tickets().next().unwrap();
    let renew = Command::RenewTicket { ticket, from: 0 };
    for command in [open(OLD, 4), Command::StartRefund { order: id(1) }, renew.clone()] {
        assert_eq!(apply(&mut ledger, command), Err(Rejection::EventSealed));
    }
    buy(&mut ledger, OTHER, 5);
    assert!(ledger.mails_due().all(|(order, _)| order.event == OTHER));

    let leg = LegKey { order: id(1), leg: 0 };
    let (from, first, messages) = (ShardId(2), 1, vec![Message::LegPinned { leg }]);
    apply(&mut ledger, Command::Deliver { from, first, messages }).unwrap();
    assert_eq!(ledger.archive_mark(OLD).unwrap().state, MarkState::Open);
    for late in [seal(SEAL), drop_event(SEAL)] {
        assert_eq!(apply(&mut ledger, late), Err(Rejection::SealStale));
    }
    apply(&mut ledger, renew).unwrap();
}

#[test]
fn a_dropped_event_refunds_no_late_report_and_returns_whole() {
    let mut ledger = shard();
    let (facts, other) = (ledger.feed_sequence(), ledger.event_parts(OTHER).unwrap());
    apply(&mut ledger, seal(SEAL)).unwrap();
    let parts = ledger.event_parts(OLD).unwrap();
    assert_eq!(apply(&mut ledger, drop_event(SEAL)), Ok(Acceptance::EventDropped));
    assert_eq!(
        (ledger.sizes().orders, ledger.sizes().tickets, ledger.sizes().payments),
        (1, 2, 1)
    );
    assert_eq!(ledger.event_parts(OTHER).unwrap()[1..], other[1..]);
    assert_eq!(apply(&mut ledger, install(OLD)), Err(Rejection::EventUnknown));
    assert_eq!(apply(&mut ledger, seal(SEAL + 1)), Err(Rejection::SealStale));

    let capture = report(1, PaymentStep::Capture);
    assert_eq!(apply(&mut ledger, capture.clone()), Err(Rejection::OrderMayBeArchived));
    assert_eq!(ledger.payments_due_count(), 0);
    let slice = Ledger::from_parts(parts.clone()).unwrap();
    let phase = OrderPhase::Paid;
    assert_eq!(slice.rehearse(NOW, &capture), Some(Ok(Acceptance::Payment { phase })));
    let reading = |refunds| {
        Command::RecordRefunds(Box::new(RecordRefunds {
            order: id(1),
            payment: "pay-1".into(),
            refunds,
            is_complete: true,
            may_void: true,
            carried: Vec::new(),
        }))
    };
    let stale = Some(Err(Rejection::PaymentStale));
    assert_eq!(slice.rehearse(NOW, &reading(Vec::new())), stale);
    let refund = ReportedRefund::new("re_1", Money(1), RefundStatus::Succeeded);
    assert_eq!(slice.rehearse(NOW, &reading(vec![refund])), None);
    assert_eq!(slice.rehearse(NOW, &Command::StartRefund { order: id(1) }), None);

    // A slice without its legs is refused, and so is one with another event. The restore can begin again.
    let restoring = |received| Ok(Acceptance::EventRestoring { received });
    assert!(matches!(parts[2], Part::Legs(_)));
    for bad in [parts[3..].to_vec(), [&parts[2..], &other[1..]].concat()] {
        assert_eq!(apply(&mut ledger, piece(0, &parts[..2])), restoring(1));
        assert_eq!(apply(&mut ledger, piece(1, &bad)), Err(Rejection::Malformed));
        assert!(ledger.event(OLD).is_none());
    }
    assert_eq!(apply(&mut ledger, piece(0, &parts[..3])), restoring(1));
    let mut ledger = Ledger::from_parts(ledger.parts()).unwrap();
    assert_eq!(apply(&mut ledger, piece(1, &parts[3..])), restoring(2));
    assert_eq!(apply(&mut ledger, drop_event(SEAL)), Err(Rejection::SealStale));
    assert_eq!(ledger.event_parts(OLD).unwrap()[1..], parts[1..]);
    assert_eq!(ledger.feed_sequence(), facts);

    buy(&mut ledger, OLD, 4);
    assert_eq!(ledger.last_invoices(OLD), [3, 0]);
}

/// One replica keeps the progress of its check. The other one starts from a snapshot before each piece.
#[test]
fn a_check_in_steps_decides_as_one_in_the_last_piece() {
    let mut dropped = shard();
    apply(&mut dropped, seal(SEAL)).unwrap();
    let good = dropped.event_parts(OLD).unwrap();
    apply(&mut dropped, drop_event(SEAL)).unwrap();
    // Only an invariant finds that the payments are missing.
    let mut bad = good.clone();
    bad.retain(|part| !matches!(part, Part::Attempts(_)));
    for steps in [0, 1, 3, CHECK_STEPS, CHECK_STEPS + 1] {
        let (mut ledger, count) = (dropped.clone(), steps as u32 + 2);
        let mut send = |number, parts: &[Part]| {
            let piece = Command::RestoreEvent(Box::new(RestoreEvent {
                event: OLD,
                seal: SEAL,
                number,
                count,
                parts: parts.to_vec(),
            }));
            let mut restarted = Ledger::from_parts(ledger.parts()).unwrap();
            let outcome = apply(&mut ledger, piece.clone());
            assert_eq!(apply(&mut restarted, piece), outcome);
            assert_eq!(restarted.digest(), ledger.digest());
            outcome
        };
        let mut stage = |parts: &[Part]| {
            send(0, parts).unwrap();
            for number in 1..count - 1 {
                send(number, &[]).unwrap();
            }
        };
        // The check of the first parts must not vouch for the second ones.
        stage(&good);
        stage(&bad);
        assert_eq!(send(count - 1, &[]), Err(Rejection::Malformed));
        for number in 0..count {
            let parts = if number == 0 { &good[..] } else { &[] };
            let received = number + 1;
            assert_eq!(send(number, parts), Ok(Acceptance::EventRestoring { received }));
        }
        assert_eq!(ledger.event_parts(OLD).unwrap()[1..], good[1..]);
    }
}

#[test]
fn a_restore_does_not_overwrite_an_order_with_the_same_id() {
    let mut ledger = shard();
    apply(&mut ledger, seal(SEAL)).unwrap();
    let parts = ledger.event_parts(OLD).unwrap();
    apply(&mut ledger, drop_event(SEAL)).unwrap();
    buy(&mut ledger, OTHER, 1);
    apply(&mut ledger, piece(0, &parts[..2])).unwrap();
    let refused = Err(Rejection::OrderExistsWithDifferentContent);
    assert_eq!(apply(&mut ledger, piece(1, &parts[2..])), refused);
    assert_eq!(ledger.order(id(1)).unwrap().event, OTHER);
}

#[test]
fn the_orders_of_a_cancelled_event_are_listed_until_their_refunds_begin() {
    let mut ledger = shard();
    let mut cancelled = plan(OLD);
    cancelled.version += 1;
    cancelled.rules.sale = Sale::Cancelled;
    apply(&mut ledger, Command::InstallEvent(Box::new(cancelled))).unwrap();
    assert_eq!(ledger.seal_obstacle(OLD, true), Some(Obstacle::CancelledOrders));
    for left in [2, 1] {
        let due = ledger.orders_of_cancelled_events(10);
        assert_eq!(due.len(), left);
        apply(&mut ledger, Command::StartRefund { order: due[0].0 }).unwrap();
    }
    assert!(ledger.orders_of_cancelled_events(10).is_empty());
    assert_eq!(ledger.orders_of(OLD).count(), 2);
}

/// The work is counted in records that are read from slabs. Building, comparing and merging the slice once took one
/// piece each.
#[test]
fn no_piece_of_a_restore_costs_as_much_as_building_its_slice() {
    fn reads_of(work: impl FnOnce()) -> u64 {
        let before = slab::records_read();
        work();
        slab::records_read() - before
    }
    // The shard is too large for a check of its invariants after each command, which would be counted as well.
    let mut ledger = Ledger::new(SHARD);
    let version = version::NEWEST;
    apply(&mut ledger, Command::SetVersion { version }).unwrap();
    for (event, numbers) in [(OTHER, 0..500), (OLD, 500..2_600)] {
        let mut large = plan(event);
        large.sections[0].layout = Layout::Standing { capacity: 5_000 };
        apply(&mut ledger, Command::InstallEvent(Box::new(large))).unwrap();
        numbers.for_each(|number| buy(&mut ledger, event, number));
    }
    apply(&mut ledger, seal(SEAL)).unwrap();
    let parts = ledger.event_parts(OLD).unwrap();
    apply(&mut ledger, drop_event(SEAL)).unwrap();
    let building = reads_of(|| drop(Ledger::from_parts(parts.clone()).unwrap()));

    let pieces = parts.chunks(1).chain([&[][..]; CHECK_STEPS + 1]);
    let count = pieces.clone().count() as u32;
    for (number, parts) in (0..).zip(pieces) {
        let piece = Command::RestoreEvent(Box::new(RestoreEvent {
            event: OLD,
            seal: SEAL,
            number,
            count,
            parts: parts.to_vec(),
        }));
        let reads = reads_of(|| assert!(apply(&mut ledger, piece).is_ok()));
        assert!(
            reads < building * 2 / 3,
            "piece {number} of {count}: {reads} reads, and {building} for the slice"
        );
    }
    assert_eq!(ledger.event_parts(OLD).unwrap()[1..], parts[1..]);
    ledger.check_invariants().unwrap();
}
