//! Actions of the archive's worker, with other actions between its steps.

use ledger::archive::{ArchiveMark, MarkState, RestoreEvent};
use ledger::command::CloseReason;
use ledger::outcome::OrderPhase;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::snapshot::Part;
use ledger::*;
use test_ledger::actions::{self, payments};
use test_ledger::{Action, Scenario};

use super::Sequence;

pub const ACTIONS: &[(usize, Action<Sequence>)] = &[(3, archive), (1, report_late)];

const SHARDS: [ShardId; 2] = [ShardId(1), ShardId(2)];
/// Commands between two attempts, so that events have a history.
const PAUSE: usize = 90;

fn archive(sequence: &mut Sequence) -> Option<()> {
    if !sequence.has_version(version::ARCHIVE) || sequence.entries().len() < sequence.archived_at + PAUSE {
        return None;
    }
    sequence.archived_at = sequence.entries().len();
    let (event, seal) = (sequence.plan_or_phase()?.event, sequence.entries().len() as u64);
    if !sequence.rng.one_in(6) {
        finish(sequence, event);
    }
    let ignores_mail = !sequence.rng.one_in(6);
    for shard in SHARDS {
        sequence.attempt(
            shard,
            Command::SealEvent {
                event,
                seal,
                ignores_mail,
            },
        );
        others(sequence, 3);
    }
    let state = MarkState::Sealed;
    let is_sealed = |it: &Ledger| it.archive_mark(event) == Some(ArchiveMark { seal, state });
    if !sequence.ledgers().into_iter().all(is_sealed) || sequence.rng.one_in(8) {
        sequence.send_to_all(&Command::UnsealEvent { event, seal });
        let late = sequence.send(SHARDS[0], Command::DropEvent { event, seal });
        assert_eq!(late, Err(Rejection::SealStale));
        return Some(());
    }
    let slices = SHARDS.map(|shard| drop_event(sequence, shard, event, seal));
    slices.iter().for_each(|slice| replay_reports(sequence, slice));
    others(sequence, 4);
    for slice in &slices {
        restore(sequence, slice, event, seal);
    }
    sequence.send_to_all(&Command::UnsealEvent { event, seal });
    for shard in SHARDS {
        check_rehearsals(sequence, shard, event);
    }
    Some(())
}

pub(super) fn others(sequence: &mut Sequence, most: usize) {
    let actions = actions::all();
    for _ in 0..sequence.rng.below(most + 1) {
        let (_, action) = sequence.rng.one_of(&actions);
        action(sequence);
    }
}

/// Ends most of what keeps an event from being sealed.
fn finish(sequence: &mut Sequence, event: EventId) {
    for shard in SHARDS {
        let orders = sequence.shard(shard).orders().into_iter();
        let held = orders
            .filter(|order| order.event == event && matches!(order.phase(), OrderPhase::Opening | OrderPhase::Held));
        for (order, buyer) in held.map(|it| (it.id, it.buyer)).collect::<Vec<_>>() {
            let why = CloseReason::Cancelled;
            sequence.attempt(shard, Command::CloseOrder { order, buyer, why });
        }
        for _ in 0..2 {
            for due in sequence.shard(shard).payments_due(10) {
                let reference = due.reference.clone();
                payments::answer(sequence, &due, PaymentResult::Done { reference });
            }
        }
    }
    sequence.relay_all();
    sequence.world.now.0 += 21_000;
    sequence.send_to_all(&Command::Tick);
    sequence.relay_all();
}

/// Returns the slice, as it comes back from a file.
fn drop_event(sequence: &mut Sequence, shard: ShardId, event: EventId, seal: u64) -> Ledger {
    let ledger = sequence.shard(shard);
    let parts = ledger.event_parts(event).expect("a sealed event is installed");
    let slice = proto::archive::decode(shard, &proto::archive::encode(parts.clone()));
    let slice = slice.expect("a slice can be decoded");
    assert_eq!(slice.parts().collect::<Vec<_>>(), parts, "a slice is a snapshot");
    assert_eq!(answers(&slice, event), answers(ledger, event));

    // Dropping and restoring at once leaves nothing behind and loses nothing.
    let mut copy = ledger.clone();
    let stamp = Stamp {
        at: copy.now(),
        entropy: [0; 32],
    };
    let drop = Command::DropEvent { event, seal };
    assert_eq!(copy.apply(stamp, &drop), Ok(Acceptance::EventDropped));
    let sizes = |ledger: &Ledger| {
        let sizes = ledger.sizes();
        [sizes.events, sizes.legs, sizes.tickets, sizes.orders, sizes.buyers]
    };
    let (left, taken) = (sizes(&copy), sizes(&slice));
    assert_eq!(std::array::from_fn::<_, 5, _>(|at| left[at] + taken[at]), sizes(ledger));
    for order in slice.orders() {
        assert!((1..128).all(|number| copy.attempt(order.id, number).is_none()));
    }
    for command in proto::archive::restore_commands(&slice, event, seal) {
        copy.apply(stamp, &command).expect("a slice can be restored");
    }
    assert_eq!(lasting_parts(&copy), lasting_parts(ledger));

    assert_eq!(sequence.send(shard, drop), Ok(Acceptance::EventDropped));
    assert_eq!(sequence.shard(shard).event_parts(event), None);
    slice
}

/// Without the archive's own parts, and without those that any command prunes.
fn lasting_parts(ledger: &Ledger) -> Vec<Part> {
    let lasting = ledger.parts().filter_map(|part| match part {
        Part::Head(_) | Part::ArchiveMarks(_) | Part::Drops(_) => None,
        Part::Closed(_) | Part::Refused(_) | Part::Attempts(_) => None,
        // The archive does not keep them.
        Part::Expired(_) => None,
        part => Some(part),
    });
    lasting.collect()
}

/// What follows from the parts of an event.
fn answers(ledger: &Ledger, event: EventId) -> String {
    let mut orders: Vec<_> = ledger.orders_of(event).collect();
    orders.sort_unstable_by_key(|order| order.id);
    let bookings = orders.iter().filter(|order| order.was_paid());
    let bookings: Vec<_> = bookings.map(|order| ledger.booking(order)).collect();
    let tickets = ledger.tickets().of_event(event).map(|all| all.list());
    let ids = tickets.iter().flatten().map(|listed| listed.ticket.id);
    let codes: Vec<_> = ids.map(|id| ledger.last_old_revision(id)).collect();
    let uses = [1, 2, 3].map(|voucher| ledger.count(event, ledger::quotas::Counter::Voucher(voucher)));
    let refused: Vec<_> = ledger.mails_refused(event).collect();
    let sums = (ledger.counts(event), ledger.takings(event), ledger.refundable(event));
    let invoices = ledger.last_invoices(event);
    format!("{bookings:?} {tickets:?} {codes:?} {uses:?} {refused:?} {sums:?} {invoices:?}")
}

fn capture(order: OrderId, attempt: u8, drops: Option<u64>) -> Command {
    let (step, opened_s) = (PaymentStep::Capture, None);
    let reference = "late".into();
    let result = PaymentResult::Done { reference };
    match drops {
        None => Command::RecordPayment {
            order,
            step,
            attempt,
            opened_s,
            result,
        },
        Some(drops) => Command::RecordLatePayment {
            order,
            step,
            attempt,
            opened_s,
            result,
            drops,
        },
    }
}

/// No payment of a dropped order is refunded, unless the proposer has searched the archive since the drop.
fn replay_reports(sequence: &mut Sequence, slice: &Ledger) {
    let shard = slice.shard();
    for order in slice.orders().into_iter().take(2) {
        let drops = sequence.shard(shard).drops() - 1;
        let drops = sequence.rng.one_of(&[None, Some(drops)]);
        let outcome = sequence.send(shard, capture(order.id, order.attempts, drops));
        assert_eq!(outcome, Err(Rejection::OrderMayBeArchived));
    }
}

/// A payment of an order that never existed.
fn report_late(sequence: &mut Sequence) -> Option<()> {
    if !sequence.has_version(version::ARCHIVE) {
        return None;
    }
    let shard = sequence.any_shard();
    let (order, drops) = (sequence.new_order_id(shard), sequence.shard(shard).drops());
    let outcome = sequence.send(shard, capture(order, 1, Some(drops)));
    assert!(outcome.is_ok(), "{outcome:?}");
    Some(())
}

/// Sends the slice in three pieces, with a gap and repetitions.
fn restore(sequence: &mut Sequence, slice: &Ledger, event: EventId, seal: u64) {
    let (shard, count) = (slice.shard(), 3);
    let parts = slice.event_parts(event).expect("the slice has its event");
    let middle = 1 + sequence.rng.below(parts.len());
    let pieces = [&parts[..1], &parts[1..middle], &parts[middle..]];
    let steps: &[(u32, u32)] = if sequence.rng.one_in(3) {
        &[(2, 0), (0, 1), (1, 2), (0, 1), (2, 3), (1, 3)]
    } else {
        &[(0, 1), (1, 2), (2, 3)]
    };
    for &(number, received) in steps {
        let parts = pieces[number as usize].to_vec();
        let piece = RestoreEvent {
            event,
            seal,
            number,
            count,
            parts,
        };
        let outcome = sequence.send(shard, Command::RestoreEvent(Box::new(piece)));
        assert_eq!(outcome, Ok(Acceptance::EventRestoring { received }));
    }
    let ledger = sequence.shard(shard);
    let restored = ledger.event_parts(event).expect("the event is back");
    assert_eq!(restored[1..], parts[1..], "a restore brings back what was dropped");
    assert_eq!(answers(ledger, event), answers(slice, event));
}

/// An earlier command that a slice answers by itself has the same outcome in the shard, and changes nothing there.
fn check_rehearsals(sequence: &mut Sequence, shard: ShardId, event: EventId) {
    let picked: Vec<usize> = (0..20).map(|_| sequence.rng.below(sequence.entries().len())).collect();
    let ledger = sequence.shard(shard);
    let parts = ledger.event_parts(event).expect("the event is back");
    let slice = Ledger::from_parts(parts.clone()).expect("a slice is a snapshot");
    let stamp = Stamp {
        at: sequence.now,
        entropy: [0; 32],
    };
    for command in picked.into_iter().map(|at| &sequence.entries()[at].2) {
        // The shard can refuse these for another reason, because it remembers ended orders.
        let opens_order = matches!(
            command,
            Command::OpenOrder(_)
                | Command::HoldLeg(_)
                | Command::ExchangeTickets(_)
                | Command::SplitOrder(_)
                | Command::ChangeBuyer(_)
                | Command::ExtendOrder { .. }
                | Command::HandOverOrder { .. }
        );
        let Some(outcome) = slice.rehearse(stamp.at, command).filter(|_| !opens_order) else {
            continue;
        };
        let mut copy = ledger.clone();
        let real = copy.apply(stamp, command);
        assert!(
            real == outcome || real == Err(Rejection::Overloaded),
            "{command:?}: {real:?}, not {outcome:?}"
        );
        let after = copy.event_parts(event).expect("the event stays");
        assert!(real.is_err() || after[1..] == parts[1..], "{command:?}");
    }
}
