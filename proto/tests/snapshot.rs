//! Goal: a restored shard is identical to the saved one, and a damaged snapshot never causes a panic.
//!
//! Method: two shards apply thousands of random commands. A copy of each applies the same commands and is
//! saved and restored again and again.

use std::collections::BTreeSet;

use bytes::Bytes;
use ledger::events::{DrawRules, Grid, Layout, QueueRules, Sale};
use ledger::snapshot::{Part, RestoreError};
use ledger::{BuyerId, Command, Ledger, SeatNo, ShardId, Timestamp, version};
use proto::snapshot::{SnapshotError, parts, restore, restore_from, save};
use test_ledger::commands::install;
use test_ledger::names::EVENT;
use test_ledger::{Mix, Rng, World, actions, plan};

fn save_and_restore(ledger: &Ledger) -> Ledger {
    let restored = restore(ledger.shard(), &save(ledger)).expect("a valid snapshot");
    assert_eq!(restored.digest(), ledger.digest());
    assert!(restored.parts().eq(ledger.parts()), "same parts");
    restored
}

/// Two shards after random commands.
fn played(seed: u64, commands: usize) -> World {
    let (mut world, version) = (World::seeded(2, seed, Mix::FULL), version::NEWEST);
    world.apply_everywhere(&Command::SetVersion { version });
    actions::play_all(&mut world, &[], commands);
    world
}

/// A ledger with parts of many kinds.
fn used_ledger(seed: u64) -> Ledger {
    played(seed, 1_200).shards.swap_remove(0)
}

/// One shard, and an event whose waiting room is open.
fn before_the_draw() -> World {
    let mut event = plan::event(vec![plan::seated(1, 8, 20, 4_500)]);
    (event.rules.sale, event.rules.opens_at) = (Sale::Scheduled, Timestamp(20_000));
    event.rules.queue = Some(QueueRules {
        admit_per_minute: 600,
        verify_at_turn: false,
        draw: DrawRules::Secret {
            secret: [7; 32],
            public_value: Vec::new(),
        },
    });
    let mut world = World::new(1);
    let installed = world.apply(ShardId(1), &install(event));
    installed.expect("a valid plan");
    world
}

/// The match has no wildcard, so a new kind of part does not compile until it is tested.
fn name(part: &Part) -> &'static str {
    match part {
        Part::Head(_) => "head",
        Part::Event(_) => "event",
        Part::RemovedEvents(_) => "removed events",
        Part::Legs(_) => "legs",
        Part::Ended(_) => "ended",
        Part::Tickets(_) => "tickets",
        Part::Doors(_) => "doors",
        Part::TicketRecords(_) => "scans",
        Part::OldCodes(_) => "old codes",
        Part::ImportedTickets(_) => "imported tickets",
        Part::Orders(_) => "orders",
        Part::Closed(_) => "closed",
        Part::Expired(_) => "expired",
        Part::Refused(_) => "refused",
        Part::Buyers(_) => "buyers",
        Part::Unpaid(_) => "unpaid",
        Part::Instruments(_) => "instruments",
        Part::Attempts(_) => "attempts",
        Part::Balances(_) => "credit",
        Part::Postings(_) => "postings",
        Part::Disputes(_) => "disputes",
        Part::RefundReports(_) => "refund reports",
        Part::Suspensions(_) => "suspensions",
        Part::RefundCalls(_) => "refund calls",
        Part::Refunds(_) => "refunds",
        Part::VoidTimes(_) => "void times",
        Part::EarlierTerms(_) => "earlier terms",
        Part::SourceVisits(_) => "source visits",
        Part::MailboxLinks(_) => "mailbox links",
        Part::Pauses(_) => "pauses",
        Part::Outbox(_) => "outbox",
        Part::ArchiveMarks(_) => "archive marks",
        Part::Drops(_) => "drops",
        Part::StagedPiece(_) => "staged piece",
        Part::WaitingRoom(_) => "room",
        Part::Roster(_) => "roster",
        Part::Homes(_) => "homes",
        Part::Counts(_) => "counts",
        Part::LastTransaction(_) => "last transaction",
        Part::Pending(_) => "pending",
        Part::Prepared(_) => "prepared",
        Part::Decided(_) => "decided",
        Part::ClosedSince(_) => "closed since",
        Part::SkippedSeries(_) => "skipped series",
        Part::LastFacts(_) => "last facts",
        Part::RollbackMark(_) => "rollback mark",
    }
}

#[test]
fn a_streamed_snapshot_has_the_same_parts_and_is_refused_if_it_ends_early() {
    let ledger = used_ledger(3);
    let (shard, saved) = (ledger.shard(), save(&ledger));
    assert!(parts(&ledger).eq(saved.iter().cloned()));
    let restored = restore_from(shard, parts(&ledger)).expect("a valid snapshot");
    assert_eq!(restored.digest(), ledger.digest());
    for found in 1..saved.len() {
        let expected = saved.len();
        let error = restore_from(shard, saved[..found].iter().cloned()).err();
        assert_eq!(error, Some((0, SnapshotError::Count { expected, found })));
    }
}

#[test]
fn an_empty_ledger_is_restored() {
    let ledger = Ledger::new(ShardId(9));
    assert_eq!(save(&ledger).len(), 1);
    save_and_restore(&ledger);
}

#[test]
fn a_copy_that_is_saved_and_restored_again_and_again_gives_the_same_outcomes() {
    let mut seen = BTreeSet::new();
    for seed in 0..6 {
        let mut shards = [1, 2].map(ShardId).map(Ledger::new);
        let mut copies = shards.clone();
        for (step, (shard, stamp, command, _)) in played(seed, 2_000).entries().iter().enumerate() {
            let at = usize::from(shard.0) - 1;
            let outcome = shards[at].apply(*stamp, command);
            let again = copies[at].apply(*stamp, command);
            assert_eq!(again, outcome, "seed {seed}, step {step}: {command:?}");
            assert_eq!(copies[at].next_due(), shards[at].next_due());
            if step % 61 == 0 {
                copies = copies.map(|copy| save_and_restore(&copy));
                for (copy, shard) in copies.iter().zip(&shards) {
                    assert_eq!(copy.digest(), shard.digest(), "seed {seed}, step {step}");
                    seen.extend(shard.parts().map(|part| name(&part)));
                }
            }
        }
    }
    let kinds = "attempts,buyers,closed,doors,ended,event,head,imported tickets,instruments,legs,orders,outbox,postings,refunds,refused,room,\
         roster,scans,tickets,unpaid";
    let missing: Vec<_> = kinds.split(',').filter(|it| !seen.contains(it)).collect();
    assert_eq!(missing, [""; 0], "no snapshot had these parts");
}

#[test]
fn missing_additional_and_swapped_parts_are_refused() {
    let parts = save(&used_ledger(1));
    let shard = ShardId(1);
    for count in 0..parts.len() {
        let (at, error) = restore(shard, &parts[..count]).expect_err("parts are missing");
        let expected = if count == 0 { 0 } else { parts.len() };
        let found = count;
        assert_eq!((at, error), (0, SnapshotError::Count { expected, found }));
    }
    let mut more = parts.clone();
    more.push(parts[parts.len() - 1].clone());
    restore(shard, &more).expect_err("there is an additional part");
    for a in 0..parts.len() {
        for b in 0..a {
            let mut swapped = parts.clone();
            swapped.swap(a, b);
            let (at, _) = restore(shard, &swapped).expect_err("two parts are swapped");
            assert_eq!(at, b, "the error names the first wrong part");
        }
    }
}

#[test]
fn a_large_waiting_room_is_split_into_small_parts_with_16_bytes_per_person() {
    let mut world = before_the_draw();
    let people: Vec<_> = (0..60_000).map(|i| BuyerId(i << 64 | 7)).collect();
    for buyers in people.chunks(10_000) {
        let buyers = buyers.to_vec();
        let join = Command::JoinQueue {
            event: EVENT,
            buyers,
            mailboxes: Vec::new(),
        };
        world.apply(ShardId(1), &join).expect("the waiting room is not full");
    }
    let parts = save(&world.shards[0]);
    let total: usize = parts.iter().map(Bytes::len).sum();
    assert!(total < 60_000 * 17, "{total} bytes");
    assert!(parts.iter().all(|part| part.len() <= 64 << 10));
    let restored = save_and_restore(&world.shards[0]);
    let room = restored.waiting_room(EVENT).expect("the shard keeps the waiting room");
    assert_eq!(room.roster(), people);
}

/// An invalid plan has to be refused before memory is allocated for its seats. The sections have 65,535 rows
/// of 65,535 seats, no rows, or fewer seats than blocked ones.
#[test]
fn a_plan_beyond_the_limits_is_refused() {
    let ledger = before_the_draw().shards.swap_remove(0);
    for (rows, seats_per_row) in [(u16::MAX, u16::MAX), (0, 20), (1, 1)] {
        let mut parts: Vec<Part> = ledger.parts().collect();
        let Part::Event(event) = &mut parts[1] else {
            panic!("the head is followed by an event");
        };
        event.plan.sections[0].layout = Layout::Seated(Grid {
            rows,
            seats_per_row,
            blocked: vec![SeatNo(0), SeatNo(19)],
            accessible: Vec::new(),
            ..Grid::default()
        });
        let event = event.plan.event;
        let error = Ledger::from_parts(parts).expect_err("an invalid plan");
        assert_eq!(error, RestoreError::Event { event });
    }
}

#[test]
fn another_shards_snapshot_is_refused() {
    let found = ShardId(1);
    let error = restore(ShardId(2), &save(&used_ledger(2))).expect_err("a snapshot of shard 1");
    assert_eq!(error, (0, SnapshotError::WrongShard { found }));
}

#[test]
fn a_truncated_part_never_causes_a_panic() {
    let parts = save(&used_ledger(3));
    let rng = Rng::new(3);
    for _ in 0..400 {
        let mut parts = parts.clone();
        let at = rng.below(parts.len());
        let length = rng.below(parts[at].len());
        parts[at].truncate(length);
        if let Err((refused_at, _)) = restore(ShardId(1), &parts) {
            assert!(refused_at >= at || refused_at == 0);
        }
    }
}

#[test]
fn a_flipped_bit_never_causes_a_panic() {
    let parts = save(&used_ledger(4));
    let rng = Rng::new(4);
    let (mut refused, mut restored) = (0, 0);
    for _ in 0..3_000 {
        let mut parts = parts.clone();
        let at = rng.below(parts.len());
        let mut bytes = parts[at].to_vec();
        let byte = rng.below(bytes.len());
        bytes[byte] ^= 1 << rng.below(8);
        parts[at] = Bytes::from(bytes);
        match restore(ShardId(1), &parts) {
            Err(_) => refused += 1,
            Ok(ledger) => {
                let _ = (ledger.digest(), ledger.check_invariants());
                restored += 1;
            }
        }
    }
    assert!(refused > 0 && restored > 0, "{refused} refused, {restored} restored");
}
