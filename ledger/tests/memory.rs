//! Memory of an event, measured as the bytes on the heap.
//!
//! Goal: an event with 70,000 seats takes at most 8 MiB of ledger: before the first sale, when all seats are
//! held, and when all are paid. Method: an allocator that counts, and an event of 70 sections that is sold
//! through ordinary commands to 17,500 buyers, who take four seats each.

use ledger::command::{LegWant, OpenOrder, QueuePass, RecordScans, Scan, Want};
use ledger::events::{DrawRules, EventPlan, Grid, Layout, QueueRules};
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::scan::{ScanAction, ScanId};
use ledger::seat_list::SeatList;
use ledger::*;
use peak_alloc::PeakAlloc;
use test_ledger::names::{EVENT, spread};

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

const HERE: ShardId = ShardId(1);
const SECTIONS: u64 = 70;
const SEATS: u64 = 1_000;
const SEATS_PER_ORDER: u64 = 4;
const ORDERS: u64 = SECTIONS * SEATS / SEATS_PER_ORDER;
const EVENT_BYTES_MAX: usize = 8 * 1024 * 1024;
const BUYER_BYTES_MAX: usize = 128;
/// What a scanned ticket takes in addition.
const USED_TICKET_BYTES_MAX: usize = 24;

/// The sections of an event.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Hall {
    Rectangular,
    /// With as many chairs, an aisle and shorter rows: four of 44 cells in each row are absent.
    Curved,
}

impl Hall {
    fn grid(self) -> Grid {
        let cells_per_row = match self {
            Self::Rectangular => 40,
            Self::Curved => 44,
        };
        let is_absent = |cell: &u16| [0, 21, 42, 43].contains(&(cell % cells_per_row));
        let absent = (0..25 * cells_per_row).filter(|cell| self == Self::Curved && is_absent(cell));
        Grid {
            rows: 25,
            seats_per_row: cells_per_row,
            absent: absent.map(SeatNo).collect(),
            ..Grid::default()
        }
    }

    /// The cell of a chair.
    fn seat(self, chair: u64) -> SeatNo {
        let (row, column) = (chair / 40, chair % 40);
        SeatNo(match self {
            Self::Rectangular => chair as u16,
            Self::Curved => (row * 44 + column + 1 + u64::from(column >= 20)) as u16,
        })
    }
}

fn plan(hall: Hall) -> EventPlan {
    let section = |_| examples::section(HERE, Layout::Seated(hall.grid()), Money(4_500));
    let mut plan = examples::event(EVENT, (0..SECTIONS).map(section).collect());
    plan.rules.opens_at = Timestamp(1_000_000);
    plan.rules.queue = Some(QueueRules {
        admit_per_minute: 60_000,
        verify_at_turn: false,
        draw: DrawRules::Secret {
            secret: [3; 32],
            public_value: Vec::new(),
        },
    });
    plan
}

fn apply(ledger: &mut Ledger, at: u64, command: Command) -> Acceptance {
    let stamp = Stamp {
        at: Timestamp(at),
        entropy: [0; 32],
    };
    ledger.apply(stamp, &command).unwrap()
}

fn order(n: u64) -> OrderId {
    OrderId::new(HERE, spread(n))
}

fn buyer(n: u64) -> BuyerId {
    BuyerId(spread(n))
}

fn open(hall: Hall, n: u64) -> Command {
    let first = n * SEATS_PER_ORDER;
    let seats: Vec<SeatNo> = (0..SEATS_PER_ORDER)
        .map(|seat| hall.seat(first % SEATS + seat))
        .collect();
    Command::OpenOrder(Box::new(OpenOrder {
        order: order(n),
        event: EVENT,
        buyer: buyer(n),
        pass: Some(QueuePass {
            index: n,
            until: Timestamp(3_000_000),
            nobody_waits: false,
        }),
        legs: vec![LegWant {
            shard: HERE,
            want: Want::Seats {
                section: SectionNo((first / SEATS) as u16),
                seats: SeatList::new(&seats).unwrap(),
            },
        }],
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::NONE,
    }))
}

/// The references are as long as those of a real provider.
fn pay(ledger: &mut Ledger, n: u64, at: u64) {
    let start = Command::StartPayment {
        order: order(n),
        buyer: buyer(n),
        method: format!("pm_{n:024}"),
        instrument: None,
        price: None,
    };
    apply(ledger, at, start);
    for step in [PaymentStep::Authorize, PaymentStep::Capture] {
        let paid = Command::RecordPayment {
            order: order(n),
            step,
            attempt: 1,
            opened_s: None,
            result: PaymentResult::Done {
                reference: format!("pi_{n:024}").into(),
            },
        };
        apply(ledger, at, paid);
    }
}

/// All tickets of an order are scanned.
fn check_in(ledger: &mut Ledger, n: u64) {
    let order = ledger.order(order(n)).expect("it is paid");
    let scan = |ticket: TicketId| Scan {
        id: ScanId(ticket.0 as u64),
        ticket,
        revision: 0,
        action: ScanAction::Entry,
        at: Timestamp(9_000_000 + n),
        is_offline: false,
        period: None,
    };
    let scans = order.tickets().map(scan).collect();
    let command = Command::RecordScans(Box::new(RecordScans {
        event: EVENT,
        door: "Door 2".into(),
        re_entry: false,
        scans,
    }));
    drop(apply(ledger, 9_000_000 + n, command));
}

/// Runs `make` and returns the number of bytes that it leaves on the heap.
fn cost<T>(make: impl FnOnce() -> T) -> (T, usize) {
    let before = HEAP.current_usage();
    let made = make();
    (made, HEAP.current_usage().saturating_sub(before))
}

/// Bytes that an event takes in each phase of its sale.
fn measure(hall: Hall) -> Vec<(&'static str, usize)> {
    let mut measured = Vec::new();
    let mut ledger = Ledger::new(HERE);
    let plan = plan(hall);
    let ((), fresh) = cost(|| {
        let install = Command::InstallEvent(Box::new(plan.clone()));
        drop(apply(&mut ledger, 1_000, install));
    });
    measured.push(("fresh", fresh));
    let ((), held) = cost(|| (0..ORDERS).for_each(|n| drop(apply(&mut ledger, 2_000 + n / 20, open(hall, n)))));
    assert_eq!(u64::from(ledger.counts(EVENT).held), SECTIONS * SEATS);
    assert_eq!(ledger.sizes().buyers as u64, ORDERS);
    measured.push(("held", fresh + held));

    // A restored ledger is not larger.
    let (restored, bytes) = cost(|| Ledger::from_parts(ledger.parts()).unwrap());
    assert_eq!(restored.digest(), ledger.digest());
    measured.push(("held, restored", bytes));
    drop(restored);

    let before = HEAP.current_usage();
    (0..ORDERS).for_each(|n| pay(&mut ledger, n, 3_000 + n / 20));
    let sold = (fresh + held + HEAP.current_usage()).saturating_sub(before);
    assert_eq!(u64::from(ledger.counts(EVENT).sold), SECTIONS * SEATS);
    assert_eq!(ledger.tickets().len() as u64, SECTIONS * SEATS);
    measured.push(("sold", sold));
    let (restored, bytes) = cost(|| Ledger::from_parts(ledger.parts()).unwrap());
    assert_eq!(restored.digest(), ledger.digest());
    measured.push(("sold, restored", bytes));
    drop(restored);

    let ((), used) = cost(|| (0..ORDERS).for_each(|n| check_in(&mut ledger, n)));
    let doors = ledger.doors().of(EVENT).expect("tickets were scanned");
    assert_eq!(u64::from(doors.people_in()), SECTIONS * SEATS);
    let used_max = (SECTIONS * SEATS) as usize * USED_TICKET_BYTES_MAX;
    assert!(used <= used_max, "{used} bytes for the scans");
    eprintln!("{used:>26} bytes for the scans of all tickets");
    measured
}

// One test, because the allocator would count tests that run at the same time.
#[test]
fn an_event_of_70_000_seats_takes_at_most_8_mib_and_a_waiting_buyer_128_bytes() {
    let measured = measure(Hall::Rectangular);
    for ((what, bytes), (_, curved)) in measured.iter().zip(measure(Hall::Curved)) {
        eprintln!(
            "{what:>16} {bytes:>9} bytes, {:>4} per order; with curved rows {curved:>9}",
            *bytes as u64 / ORDERS
        );
        assert!(*bytes <= EVENT_BYTES_MAX, "{what}: {bytes} bytes");
        assert!(
            curved <= bytes + bytes / 10,
            "{what}: {curved} bytes with curved rows, {bytes} without"
        );
    }

    const PEOPLE: u64 = 200_000;
    let mut lobby = Ledger::new(HERE);
    apply(
        &mut lobby,
        1_000,
        Command::InstallEvent(Box::new(plan(Hall::Rectangular))),
    );
    let ((), joined) = cost(|| {
        for thousand in 0..PEOPLE / 1_000 {
            let buyers = (thousand * 1_000..(thousand + 1) * 1_000).map(buyer).collect();
            drop(apply(
                &mut lobby,
                1_000,
                Command::JoinQueue {
                    event: EVENT,
                    buyers,
                    mailboxes: Vec::new(),
                },
            ));
        }
    });
    eprintln!("    waiting room {:>9} bytes per buyer", joined as u64 / PEOPLE);

    assert!(joined <= BUYER_BYTES_MAX * PEOPLE as usize, "{joined} bytes");
}
