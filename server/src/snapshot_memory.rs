//! Goal: snapshots add at most a quarter to the memory of a node's state.
//!
//! Method: an allocator that counts, and the state machines of a node with eight shards, paid orders, and half as
//! many people with a session. Each group saves a snapshot as a node does.

use bytes::Bytes;
use catalogue::version;
use ledger::command::{LegWant, OpenOrder, Want};
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::*;
use peak_alloc::PeakAlloc;
use people::{NewSession, PeopleCommand, SessionId};
use raft_node::platform::Platform;
use raft_node::storage::{Storage, StorageOptions};
use raft_node::types::SnapshotMeta;

use crate::machines;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

const SHARDS: u16 = 8;
const ORDERS_PER_SHARD: u64 = 50_000;
const ORDERS_PER_EVENT: u64 = 500;
const PEOPLE: u64 = SHARDS as u64 * ORDERS_PER_SHARD / 2;
const NOW: Timestamp = Timestamp(1_800_000_000_000);

/// Ids that are spread over all bits, as real ones are.
fn spread(number: u64) -> u128 {
    (u128::from(number) + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)
}

/// The commands with which two seats are sold.
fn sale(shard: ShardId, number: u64) -> Vec<Command> {
    let event = EventId(spread(number / ORDERS_PER_EVENT));
    let (order, buyer) = (OrderId::new(shard, spread(number)), BuyerId(spread(number)));
    let first = (number % ORDERS_PER_EVENT * 2) as u16;
    let mut commands = Vec::new();
    if first == 0 {
        let section = examples::section(shard, examples::seated(10, 100), Money(4_500));
        let plan = examples::event(event, vec![section]);
        commands.push(Command::InstallEvent(Box::new(plan)));
    }
    let want = Want::Seats {
        section: SectionNo(0),
        seats: SeatList::new(&[SeatNo(first), SeatNo(first + 1)]).unwrap(),
    };
    commands.push(Command::OpenOrder(Box::new(OpenOrder {
        order,
        event,
        buyer,
        pass: None,
        legs: vec![LegWant { shard, want }],
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::NONE,
    })));
    commands.push(Command::StartPayment {
        order,
        buyer,
        method: format!("pm_{number:024}"),
        instrument: None,
        price: None,
    });
    let record = |step| Command::RecordPayment {
        order,
        step,
        attempt: 1,
        opened_s: None,
        result: PaymentResult::Done {
            reference: format!("pi_{number:024}").into(),
        },
    };
    commands.extend([PaymentStep::Authorize, PaymentStep::Capture].map(record));
    commands
}

fn sign_in(number: u64) -> PeopleCommand {
    PeopleCommand::StartSession {
        person: BuyerId(spread(number)),
        profile: Bytes::from(vec![7; 200]),
        session: NewSession {
            id: SessionId(spread(number)),
            role: None,
            is_granted: false,
        },
    }
}

#[tokio::test]
#[ignore = "measures the whole process, so it must run alone"]
#[allow(clippy::print_stdout, reason = "a measurement")]
async fn snapshots_add_at_most_a_quarter_to_the_memory_of_the_state() {
    let (machines, replicas) = machines::MachineFactory::default().first(SHARDS);
    let stamp = Stamp {
        at: NOW,
        entropy: [0; 32],
    };
    for (shard, ledger) in replicas.ledgers.iter() {
        let mut ledger = ledger.write();
        ledger.machine.keep_changes(false);
        for command in (0..ORDERS_PER_SHARD).flat_map(|number| sale(shard, number)) {
            ledger.machine.apply(stamp, &command).unwrap();
        }
    }
    for command in (0..PEOPLE).map(sign_in) {
        let mut people = replicas.people.write();
        people.machine.apply(NOW, version::NEWEST, &command).unwrap();
    }
    let state = HEAP.current_usage();

    let directory = tempfile::tempdir().unwrap();
    let platform = Platform::os(directory.path()).unwrap();
    let storage = Storage::open(platform, 1, 1, StorageOptions::default()).await;
    let storage = storage.unwrap();
    println!("the state takes {} MiB", state >> 20);
    for (group, machine) in machines {
        let ((_, snapshots), meta) = (storage.group(group), SnapshotMeta::default());
        let before = HEAP.current_usage();
        HEAP.reset_peak_usage();
        snapshots.save_state(&meta, machine.freeze()).await.unwrap();
        let added = HEAP.peak_usage() - before;
        let percent = 100 * added / state;
        println!("group {group} adds {} MiB, or {percent} %", added >> 20);
        assert!(added <= state / 4);
        let saved = snapshots.load().await.unwrap().unwrap().snapshot;
        assert!(saved == machine.save());
    }
}
