//! Throughput of one core: commands through `Ledger::apply`, and the waiting room with two million buyers.
//! Some benchmarks have a budget in a comment. `docs/internals/benchmarks.md` has the results.

use std::cell::RefCell;
use std::hint::black_box;
use std::time::{Duration, Instant};

use criterion::{BatchSize, Criterion, Throughput, criterion_group, criterion_main};
use ledger::command::{HoldLeg, LegWant, OpenOrder, Want};
use ledger::events::{DrawRules, EventPlan, Grid, Layout, QueueRules};
use ledger::examples::seated;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::queue::beacon::Beacon;
use ledger::queue::draw::{Permutation, seed};
use ledger::queue::{WaitingRoom, merkle};
use ledger::seat_list::SeatList;
use ledger::*;

const HERE: ShardId = ShardId(1);
const EVENT: EventId = EventId(1);
const SECTIONS: u16 = 70;
const SEATS: u16 = 1_000;

fn plan(sections: Vec<Layout>, queue: Option<QueueRules>) -> EventPlan {
    let section = |layout| examples::section(HERE, layout, Money(4_500));
    let mut plan = examples::event(EVENT, sections.into_iter().map(section).collect());
    plan.rules.buyer_seats_max = 64;
    plan.rules.queue = queue;
    plan
}

/// A shard with 70,000 seats of one event.
fn stadium() -> Ledger {
    let sections = (0..SECTIONS).map(|_| seated(SEATS / 40, 40)).collect();
    installed(plan(sections, None))
}

/// The same number of chairs in rows with an aisle and different lengths: four of 44 cells are absent.
fn curved_stadium() -> Ledger {
    let rows = SEATS / 40;
    let is_absent = |cell: &u16| [0, 21, 42, 43].contains(&(cell % 44));
    let section = Layout::Seated(Grid {
        rows,
        seats_per_row: 44,
        absent: (0..rows * 44).filter(is_absent).map(SeatNo).collect(),
        ..Grid::default()
    });
    installed(plan(vec![section; usize::from(SECTIONS)], None))
}

fn installed(plan: EventPlan) -> Ledger {
    let mut ledger = Ledger::new(HERE);
    apply(&mut ledger, 1_000, &Command::InstallEvent(Box::new(plan)));
    ledger
}

fn apply(ledger: &mut Ledger, at: u64, command: &Command) -> Acceptance {
    let stamp = Stamp {
        at: Timestamp(at),
        entropy: [0; 32],
    };
    ledger
        .apply(stamp, command)
        .expect("the benchmarks only request what is available")
}

/// Ids that are spread over all bits, as real ones are.
fn spread(n: u64) -> u128 {
    (u128::from(n) + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)
}

fn four_seats(n: u64) -> (SectionNo, Want) {
    let first = (n * 4 % u64::from(SEATS)) as u16;
    let section = SectionNo((n * 4 / u64::from(SEATS)) as u16 % SECTIONS);
    let seats: Vec<SeatNo> = (first..first + 4).map(SeatNo).collect();
    let seats = SeatList::new(&seats).expect("four are few");
    (section, Want::Seats { section, seats })
}

/// Holds seats for an order of another home shard.
fn hold(n: u64, want: Want, until: u64) -> Command {
    let leg = LegKey {
        order: OrderId::new(ShardId(2), spread(n)),
        leg: 0,
    };
    let (buyer, until) = (BuyerId(spread(n)), Timestamp(until));
    Command::HoldLeg(Box::new(HoldLeg {
        leg,
        event: EVENT,
        buyer,
        want,
        until,
        phase: 0,
    }))
}

fn open(n: u64) -> (OrderId, BuyerId, Command) {
    let (order, buyer) = (OrderId::new(HERE, spread(n)), BuyerId(spread(n)));
    let legs = vec![LegWant {
        shard: HERE,
        want: four_seats(n).1,
    }];
    let open = OpenOrder {
        order,
        event: EVENT,
        buyer,
        pass: None,
        legs,
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::NONE,
    };
    (order, buyer, Command::OpenOrder(Box::new(open)))
}

/// Times `iterations` runs of `each` on copies of `start`, with at most `capacity` runs per copy.
#[allow(clippy::disallowed_methods, reason = "a benchmark measures real time")]
fn on_fresh<T: Clone>(start: &T, capacity: u64, iterations: u64, mut each: impl FnMut(&mut T, u64)) -> Duration {
    let mut spent = Duration::ZERO;
    let mut left = iterations;
    while left > 0 {
        let mut state = start.clone();
        let batch = left.min(capacity);
        let begun = Instant::now();
        (0..batch).for_each(|n| each(&mut state, n));
        spent += begun.elapsed();
        left -= batch;
    }
    spent
}

fn holds(c: &mut Criterion) {
    let mut group = c.benchmark_group("holds");
    group.throughput(Throughput::Elements(1));
    let start = stadium();
    let capacity = u64::from(SECTIONS) * u64::from(SEATS) / 4;
    let commands: Vec<Command> = (0..capacity).map(|n| hold(n, four_seats(n).1, 601_000)).collect();

    // Budget: 1,000,000 a second.
    group.bench_function("HoldLeg of four seats", |b| {
        b.iter_custom(|iterations| {
            on_fresh(&start, capacity, iterations, |ledger, n| {
                black_box(apply(ledger, 2_000, &commands[n as usize]));
            })
        });
    });

    let best = |n: u64| {
        let sections = (0..4).map(|s| SectionNo((n as u16 + s) % SECTIONS)).collect();
        hold(
            n,
            Want::Best {
                sections,
                count: 4,
                accessible: false,
            },
            601_000,
        )
    };
    let best: Vec<Command> = (0..capacity * 9 / 10).map(best).collect();
    group.bench_function("HoldLeg of the best four", |b| {
        b.iter_custom(|iterations| {
            on_fresh(&start, best.len() as u64, iterations, |ledger, n| {
                black_box(apply(ledger, 2_000, &best[n as usize]));
            })
        });
    });

    let curved = curved_stadium();
    group.bench_function("HoldLeg of the best four in curved rows", |b| {
        b.iter_custom(|iterations| {
            on_fresh(&curved, best.len() as u64, iterations, |ledger, n| {
                black_box(apply(ledger, 2_000, &best[n as usize]));
            })
        });
    });

    // The worst case: every other seat of the largest section is taken, and sixteen are requested.
    let mut comb = installed(plan(vec![seated(600, 100)], None));
    for n in 0..30_000u64 {
        let seats = SeatList::new(&[SeatNo(n as u16 * 2)]).expect("one is few");
        let want = Want::Seats {
            section: SectionNo(0),
            seats,
        };
        apply(&mut comb, 2_000, &hold(n, want, 601_000));
    }
    let sections = vec![SectionNo(0)];
    let scattered = hold(
        99_999,
        Want::Best {
            sections,
            count: 16,
            accessible: false,
        },
        601_000,
    );
    group.bench_function("HoldLeg of sixteen in a comb of 60,000", |b| {
        b.iter_batched_ref(
            || comb.clone(),
            |ledger| black_box(apply(ledger, 2_000, &scattered)),
            BatchSize::PerIteration,
        );
    });

    // The remaining seats lie far apart, so the search for neighbours takes long.
    let mut sparse = installed(plan(vec![seated(600, 100)], None));
    for n in (0..60_000u64).filter(|n| spread(*n) >> 64 & 31 != 0) {
        let seats = SeatList::new(&[SeatNo(n as u16)]).expect("one is few");
        let want = Want::Seats {
            section: SectionNo(0),
            seats,
        };
        apply(&mut sparse, 2_000, &hold(n, want, 601_000));
    }
    group.bench_function("HoldLeg of sixteen where one seat in 32 is left", |b| {
        b.iter_batched_ref(
            || sparse.clone(),
            |ledger| black_box(apply(ledger, 2_000, &scattered)),
            BatchSize::PerIteration,
        );
    });
    group.finish();
}

fn orders(c: &mut Criterion) {
    let mut group = c.benchmark_group("orders");
    group.throughput(Throughput::Elements(1));
    let start = stadium();
    let capacity = u64::from(SECTIONS) * u64::from(SEATS) / 4;
    let orders: Vec<(OrderId, BuyerId, Command)> = (0..capacity).map(open).collect();

    group.bench_function("open and close, four seats", |b| {
        b.iter_custom(|iterations| {
            on_fresh(&start, capacity, iterations, |ledger, n| {
                let (order, buyer, open) = &orders[n as usize];
                black_box(apply(ledger, 2_000, open));
                let (order, buyer, why) = (*order, *buyer, command::CloseReason::Cancelled);
                black_box(apply(ledger, 2_000, &Command::CloseOrder { order, buyer, why }));
            })
        });
    });

    let done = || PaymentResult::Done {
        reference: "pi_3PqX".into(),
    };
    group.bench_function("open, pay, sell, four seats", |b| {
        b.iter_custom(|iterations| {
            on_fresh(&start, capacity, iterations, |ledger, n| {
                let (order, buyer, open) = &orders[n as usize];
                let (order, buyer) = (*order, *buyer);
                apply(ledger, 2_000, open);
                let method = "tok_visa".to_string();
                apply(
                    ledger,
                    2_000,
                    &Command::StartPayment {
                        order,
                        buyer,
                        method,
                        instrument: None,
                        price: None,
                    },
                );
                for step in [PaymentStep::Authorize, PaymentStep::Capture] {
                    let result = done();
                    let paid = Command::RecordPayment {
                        order,
                        step,
                        attempt: 1,
                        opened_s: None,
                        result,
                    };
                    black_box(apply(ledger, 2_000, &paid));
                }
            })
        });
    });
    group.finish();
}

/// A ledger with this number of holds, whose deadlines are in random order.
fn with_holds(count: u32) -> Ledger {
    let mut ledger = installed(plan(vec![Layout::Standing { capacity: count }], None));
    for n in 0..u64::from(count) {
        let want = Want::Standing {
            section: SectionNo(0),
            count: 1,
        };
        let deadline = 300_000 + spread(n) as u64 % 300_000;
        apply(&mut ledger, 2_000, &hold(n, want, deadline));
    }
    ledger
}

fn ticks(c: &mut Criterion) {
    const HOLDS: u32 = 1_000_000;
    let per_tick = limits::DEADLINES_PER_TICK_MAX as u32;
    let mut group = c.benchmark_group("ticks");
    group.throughput(Throughput::Elements(per_tick.into()));
    // Holds of other home shards end this much after their deadlines.
    let late = 700_000 + limits::LEG_EXPIRY_MARGIN_MS;
    // Not a clone, which would share its records with the original: the ticks would spend their time copying them.
    let ledger = RefCell::new(with_holds(HOLDS));
    let held = || ledger.borrow().seats().counts(EVENT).held;
    let refill = || {
        if held() <= HOLDS / 2 {
            ledger.replace(with_holds(HOLDS));
        }
        held()
    };
    let tick = |before: u32| {
        black_box(apply(&mut ledger.borrow_mut(), late, &Command::Tick));
        assert_eq!(before - held(), per_tick, "holds that the tick has ended");
    };
    group.bench_function("Tick that ends 1,000 of 1,000,000 holds", |b| {
        b.iter_batched(refill, tick, BatchSize::PerIteration);
    });
    group.finish();
}

fn waiting_rooms(c: &mut Criterion) {
    const PEOPLE: u64 = 2_000_000;
    let mut group = c.benchmark_group("waiting rooms");
    let queue = QueueRules {
        admit_per_minute: 60_000,
        verify_at_turn: false,
        draw: DrawRules::Public {
            beacon: Beacon::Quicknet,
            pseudonym_key: [3; 32],
        },
    };
    let plan = plan(vec![seated(600, 100)], Some(queue));
    let buyers: Vec<BuyerId> = (0..PEOPLE).map(|n| BuyerId(spread(n))).collect();

    group.throughput(Throughput::Elements(1_000));
    let (mut room, mut at) = (WaitingRoom::new(&plan), 0);
    group.bench_function("join of 1,000 people", |b| {
        b.iter(|| {
            if at + 1_000 > buyers.len() {
                (room, at) = (WaitingRoom::new(&plan), 0);
            }
            at += 1_000;
            black_box(
                room.join(&plan.rules, &buyers[at - 1_000..at], &[], Timestamp(0))
                    .expect("it is open"),
            );
        });
    });

    // Everything that the draw does in `apply`. Budget: 50 ms.
    let mut tree = merkle::Merkle::default();
    buyers.iter().for_each(|buyer| tree.push(merkle::leaf(buyer.0, None)));
    group.throughput(Throughput::Elements(1));
    group.bench_function("draw over 2,000,000 people", |b| {
        b.iter(|| {
            let seed = seed(false, &tree.root(), tree.count(), b"signature");
            black_box(Permutation::new(&seed, tree.count()))
        });
    });
    let draw = Permutation::new(&[7; 32], PEOPLE);
    let mut index = 0;
    group.bench_function("position of one in 2,000,000", |b| {
        b.iter(|| {
            index = (index + 1) % PEOPLE;
            black_box(draw.position(index))
        });
    });
    let leaf_at = |index: u64| merkle::leaf(buyers[index as usize].0, None);
    group.bench_function("proof for one in 2,000,000", |b| {
        b.iter(|| {
            index = (index + 1_000_003) % PEOPLE;
            black_box(tree.proof(index, PEOPLE, leaf_at))
        });
    });
    group.finish();
}

fn quick() -> Criterion {
    Criterion::default()
        .warm_up_time(Duration::from_millis(500))
        .measurement_time(Duration::from_secs(2))
        .sample_size(20)
}

criterion_group! { name = benches; config = quick(); targets = holds, orders, ticks, waiting_rooms }
criterion_main!(benches);
