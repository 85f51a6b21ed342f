//! Life cycle of a leg, and properties that hold after any sequence of operations.

use std::collections::BTreeMap;

use super::*;
use crate::Money;
use crate::command::{HoldLeg, Want};
use crate::digest::Digest;
use crate::due::{Due, DueIndex};
use crate::events::{DrawRules, Grid, Layout, QueueRules};
use crate::examples;
use crate::outcome::Rejection;
use crate::seat_list::SeatList;
use crate::version::NEWEST;

const EVENT: EventId = EventId(1);
const HERE: ShardId = ShardId(1);

fn plan(layouts: Vec<Layout>) -> EventPlan {
    let queue = QueueRules {
        admit_per_minute: 60,
        verify_at_turn: false,
        draw: DrawRules::Secret {
            secret: [1; 32],
            public_value: Vec::new(),
        },
    };
    let section = |layout| examples::section(HERE, layout, Money(500));
    let mut plan = examples::event(EVENT, layouts.into_iter().map(section).collect());
    plan.rules.queue = Some(queue);
    plan
}

fn seated(rows: u16, seats_per_row: u16) -> Layout {
    let blocked = vec![SeatNo(3), SeatNo(4)];
    Layout::Seated(Grid {
        rows,
        seats_per_row,
        blocked,
        accessible: vec![SeatNo(7)],
        ..Grid::default()
    })
}

/// The parts of a ledger that the operations of a leg change.
struct Fixture {
    seats: SeatTable,
    tickets: TicketTable,
    due: DueIndex,
}

fn fixture(layouts: Vec<Layout>) -> Fixture {
    let mut seats = SeatTable::default();
    seats.install(&plan(layouts), HERE);
    Fixture {
        seats,
        tickets: TicketTable::default(),
        due: DueIndex::default(),
    }
}

fn tickets(fixture: &Fixture) -> Tickets<'_> {
    Tickets {
        table: &fixture.tickets,
        seats: &fixture.seats,
    }
}

fn key(order: u128) -> LegKey {
    LegKey {
        order: OrderId::new(ShardId(9), order),
        leg: 0,
    }
}

fn exact(order: u128, seats: &[u16], until: u64) -> HoldLeg {
    let seats: Vec<SeatNo> = seats.iter().map(|seat| SeatNo(*seat)).collect();
    let seats = SeatList::new(&seats).expect("few seats");
    let want = Want::Seats {
        section: SectionNo(0),
        seats,
    };
    HoldLeg {
        leg: key(order),
        event: EVENT,
        buyer: BuyerId(order),
        want,
        until: Timestamp(until),
        phase: 0,
    }
}

impl Fixture {
    fn hold(&mut self, hold: &HoldLeg, now: u64) -> Result<HeldLeg, Rejection> {
        self.seats.hold(hold, Timestamp(now), &mut self.due, true, NEWEST)
    }

    /// Holds seats in a test, as if the order had this shard as its home. The seat table then sets no timer for the
    /// hold, because the order's own deadline would end it.
    fn hold_for_home(&mut self, hold: &HoldLeg, now: u64) -> Result<HeldLeg, Rejection> {
        self.seats.hold(hold, Timestamp(now), &mut self.due, false, NEWEST)
    }

    fn status(&self, seat: u16) -> SeatStatus {
        let key = SectionKey {
            event: EVENT,
            section: SectionNo(0),
        };
        let section = self.seats.section(key).expect("section 0 is here");
        section.state_of(SeatNo(seat)).expect("the seat is there")
    }

    fn digest(&self) -> [u8; 32] {
        let mut digest = Digest::new();
        self.seats.digest(&mut digest);
        tickets(self).digest(&mut digest);
        digest.finish()
    }
}

#[test]
fn a_leg_is_held_pinned_sold_and_refunded_and_every_operation_may_be_repeated() {
    let mut fixture = fixture(vec![seated(2, 10)]);
    let hold = exact(1, &[0, 1], 1_000);
    let held = fixture.hold(&hold, 10).expect("the seats are free");
    assert_eq!(fixture.hold(&hold, 20), Ok(held));
    assert!(fixture.due.contains(Timestamp(1_000), Due::Leg(key(1))));
    let other = exact(1, &[0, 2], 1_000);
    assert_eq!(
        fixture.hold(&other, 20),
        Err(Rejection::OrderExistsWithDifferentContent)
    );

    let (seats, due) = (&mut fixture.seats, &mut fixture.due);
    let late = HoldGeneration(held.generation.0 + 1);
    assert_eq!(seats.pin(key(1), late, Timestamp(30), due), Err(Rejection::LegEnded));
    for _ in 0..2 {
        assert_eq!(seats.pin(key(1), held.generation, Timestamp(30), due), Ok(()));
    }
    assert!(!due.contains(Timestamp(1_000), Due::Leg(key(1))));
    assert!(!seats.expire(key(1), Timestamp(5_000), due), "no deadline ends a pin");

    let issued = seats
        .sell(key(1), Timestamp(40), &mut fixture.tickets, due)
        .expect("it is pinned");
    assert_eq!(
        seats.sell(key(1), Timestamp(50), &mut fixture.tickets, due),
        Ok(issued.clone())
    );
    assert_eq!(issued.len(), 2);
    let ticket = tickets(&fixture).get(issued[1]).expect("it was issued");
    assert_eq!((ticket.seat, ticket.state), (Some(SeatNo(1)), TicketState::Valid));
    assert_eq!(ticket.id.shard(), HERE);
    assert_eq!(
        fixture.hold(&hold, 60),
        Ok(held),
        "a late repeat of the API server gets the same answer"
    );

    let (seats, due) = (&mut fixture.seats, &mut fixture.due);
    assert!(seats.release(key(1), &[0; 32], Timestamp(70), &mut fixture.tickets, due));
    assert!(!seats.release(key(1), &[0; 32], Timestamp(70), &mut fixture.tickets, due));
    assert_eq!(fixture.status(0), SeatStatus::Available);
    assert_eq!(
        tickets(&fixture).get(issued[0]).map(|t| t.state),
        Some(TicketState::Void)
    );
    assert_eq!(fixture.hold(&hold, 80), Err(Rejection::LegEnded));
}

#[test]
fn a_hold_ends_at_its_deadline_and_not_earlier() {
    let mut fixture = fixture(vec![seated(2, 10)]);
    let held = fixture.hold(&exact(1, &[0], 1_000), 10).expect("the seat is free");
    let (seats, due) = (&mut fixture.seats, &mut fixture.due);
    assert!(!seats.expire(key(1), Timestamp(999), due));
    seats.extend(key(1), Timestamp(2_000), due);
    seats.extend(key(1), Timestamp(1_500), due);
    assert!(!seats.expire(key(1), Timestamp(1_999), due));
    assert_eq!(
        fixture.status(0),
        SeatStatus::Held,
        "a hold continues until its end is handled"
    );
    assert_eq!(
        fixture.hold(&exact(1, &[0], 1_000), 2_000).as_ref(),
        Ok(&held),
        "the home shard decides whether the hold has ended"
    );
    assert!(fixture.seats.expire(key(1), Timestamp(2_000), &mut fixture.due));
    assert_eq!(fixture.status(0), SeatStatus::Available);
    let again = fixture
        .hold(&exact(2, &[0], 9_000), 2_000)
        .expect("the seat is free again");
    assert!(again.generation > held.generation);
}

#[test]
fn a_hold_for_an_order_of_this_home_shard_is_over_at_its_deadline_even_before_a_tick() {
    let mut fixture = fixture(vec![seated(2, 10)]);
    let hold = exact(1, &[0], 1_000);
    let held = fixture.hold_for_home(&hold, 10).expect("the seat is free");
    assert_eq!(fixture.hold_for_home(&hold, 999), Ok(held));
    let over = Err(Rejection::HoldExpired);
    assert_eq!(fixture.hold_for_home(&hold, 1_000), over);
    let (seats, due) = (&mut fixture.seats, &mut fixture.due);
    let pinned = seats.pin(key(1), held.generation, Timestamp(1_000), due);
    assert_eq!(pinned, Err(Rejection::HoldExpired));
}

#[test]
fn a_refused_hold_changes_nothing_and_gives_the_reason() {
    let mut fixture = fixture(vec![seated(2, 10), Layout::Standing { capacity: 5 }]);
    fixture.hold(&exact(1, &[5, 6], 1_000), 10).expect("the seats are free");
    let before = fixture.digest();
    let refuse = |fixture: &mut Fixture, want: Want| {
        let hold = HoldLeg {
            want,
            ..exact(2, &[0], 1_000)
        };
        fixture.hold(&hold, 20).expect_err("it cannot be held")
    };
    let seats = |seats: &[u16]| exact(2, seats, 1_000).want;
    let section = SectionNo(0);
    let taken = |seat| Rejection::SeatNotAvailable {
        section,
        seat: SeatNo(seat),
    };
    assert_eq!(refuse(&mut fixture, seats(&[0, 6, 5])), taken(6));
    assert_eq!(refuse(&mut fixture, seats(&[0, 3])), taken(3));
    assert_eq!(refuse(&mut fixture, seats(&[0, 0])), Rejection::OrderInvalid);
    assert_eq!(refuse(&mut fixture, seats(&[])), Rejection::OrderInvalid);
    let unknown = Rejection::SeatUnknown {
        section,
        seat: SeatNo(20),
    };
    assert_eq!(refuse(&mut fixture, seats(&[20])), unknown);
    let standing = |section, count| Want::Standing {
        section: SectionNo(section),
        count,
    };
    assert_eq!(
        refuse(&mut fixture, standing(1, 6)),
        Rejection::NotEnoughSeats { left: 5 }
    );
    assert_eq!(refuse(&mut fixture, standing(1, 0)), Rejection::OrderInvalid);
    assert!(matches!(
        refuse(&mut fixture, standing(0, 1)),
        Rejection::SeatUnknown { .. }
    ));
    let nowhere = Rejection::SectionUnknown { section: SectionNo(2) };
    assert_eq!(refuse(&mut fixture, standing(2, 1)), nowhere);
    let sections = vec![SectionNo(0), SectionNo(2)];
    let best = |count| Want::Best {
        sections: sections.clone(),
        count,
        accessible: false,
    };
    assert_eq!(refuse(&mut fixture, best(1)), nowhere);
    assert_eq!(refuse(&mut fixture, best(17)), Rejection::OrderInvalid);
    assert_eq!(fixture.hold(&exact(2, &[0], 20), 20), Err(Rejection::HoldExpired));
    let elsewhere = HoldLeg {
        event: EventId(2),
        ..exact(2, &[0], 1_000)
    };
    assert_eq!(fixture.hold(&elsewhere, 20), Err(Rejection::EventUnknown));
    assert_eq!(fixture.digest(), before);
}

#[test]
fn a_release_that_arrives_before_its_hold_blocks_the_hold_until_it_would_have_expired() {
    let mut fixture = fixture(vec![seated(2, 10)]);
    fixture
        .seats
        .release(key(1), &[0; 32], Timestamp(10), &mut fixture.tickets, &mut fixture.due);
    assert_eq!(fixture.hold(&exact(1, &[0], 600_010), 20), Err(Rejection::LegEnded));
    let ended = fixture.seats.ended().next().expect("it is remembered");
    assert!(ended.until > Timestamp(600_010));
    // Later endings remove entries that are too old.
    fixture.seats.release(
        key(2),
        &[0; 32],
        Timestamp(5_000_000),
        &mut fixture.tickets,
        &mut fixture.due,
    );
    assert_eq!(fixture.seats.ended().count(), 1);
}

#[test]
fn stock_is_reported_at_most_once_a_second_and_only_if_it_has_changed() {
    let mut fixture = fixture(vec![seated(2, 10)]);
    fixture
        .hold(&exact(1, &[0, 1], 90_000), 5_000)
        .expect("the seats are free");
    assert_eq!(fixture.seats.stock_due(EVENT), Some(Timestamp(5_000)));
    let report = fixture.seats.take_stock_report(EVENT, None, Timestamp(5_000));
    assert_eq!(
        report,
        Some(Stock {
            available: 16,
            held: 2,
            ..Stock::default()
        })
    );
    fixture.hold(&exact(2, &[2], 90_000), 5_100).expect("the seat is free");
    assert_eq!(fixture.seats.stock_due(EVENT), Some(Timestamp(6_000)));
    fixture.seats.release(
        key(2),
        &[0; 32],
        Timestamp(5_200),
        &mut fixture.tickets,
        &mut fixture.due,
    );
    assert_eq!(
        fixture.seats.take_stock_report(EVENT, None, Timestamp(6_000)),
        None,
        "the stock is the same as in the last report"
    );
    assert_eq!(fixture.seats.stock_due(EVENT), None);
}

/// Goal: after any sequence of operations, no seats are lost or created, each seat belongs to the leg that
/// lists it, and a snapshot restores everything. Method: random operations on a small hall, with everything
/// recounted from the legs.
#[test]
fn seats_are_conserved_under_random_operations_and_survive_a_snapshot() {
    for seed in 0..6u64 {
        let mut random = seed;
        let mut next = |below: u64| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695);
            (random >> 33) % below
        };
        let layouts = vec![seated(4, 12), Layout::Standing { capacity: 20 }, seated(1, 70)];
        let mut fixture = fixture(layouts.clone());
        let mut now = 1_000;
        for step in 0..4_000 {
            now += next(40);
            let order = u128::from(next(60));
            let generation = fixture
                .seats
                .leg(key(order))
                .map_or(HoldGeneration(0), |leg| leg.generation);
            let section = SectionNo(next(3) as u16);
            let count = 1 + next(5) as u8;
            let until = now + 1 + next(900);
            match next(10) {
                0..=2 => {
                    let first = next(60) as u16;
                    let list: Vec<SeatNo> = (first..first + u16::from(count)).map(SeatNo).collect();
                    let seats = SeatList::new(&list).expect("few seats");
                    let want = match next(3) {
                        0 => Want::Seats { section, seats },
                        1 => Want::Standing { section, count },
                        _ => {
                            let sections = vec![section, SectionNo(next(3) as u16)];
                            Want::Best {
                                sections,
                                count,
                                accessible: next(4) == 0,
                            }
                        }
                    };
                    let _ = fixture.hold(
                        &HoldLeg {
                            want,
                            ..exact(order, &[], until)
                        },
                        now,
                    );
                }
                3 => {
                    _ = fixture
                        .seats
                        .pin(key(order), generation, Timestamp(now), &mut fixture.due)
                }
                4 => fixture
                    .seats
                    .unpin(key(order), Timestamp(until), Timestamp(now), &mut fixture.due),
                5 => fixture.seats.extend(key(order), Timestamp(until), &mut fixture.due),
                6 => {
                    let (tickets, due) = (&mut fixture.tickets, &mut fixture.due);
                    _ = fixture.seats.sell(key(order), Timestamp(now), tickets, due);
                }
                7 if next(3) == 0 => {
                    let (tickets, due) = (&mut fixture.tickets, &mut fixture.due);
                    fixture
                        .seats
                        .release(key(order), &[0; 32], Timestamp(now), tickets, due);
                }
                8 => _ = fixture.seats.undo_hold(key(order), Timestamp(now), &mut fixture.due),
                _ => {
                    while let Some((_, due)) = fixture.due.pop_due(Timestamp(now)) {
                        match due {
                            Due::Leg(leg) => {
                                assert!(fixture.seats.expire(leg, Timestamp(now), &mut fixture.due));
                            }
                            _ => _ = fixture.seats.take_stock_report(EVENT, None, Timestamp(now)),
                        }
                    }
                }
            }
            recount(&fixture);
            if step % 500 == 499 {
                let (restored, due) = restore(&fixture, &plan(layouts.clone()));
                assert_eq!((restored.digest(), &due), (fixture.digest(), &fixture.due));
                fixture = restored;
            }
        }
    }
}

fn recount(fixture: &Fixture) {
    let mut owners: BTreeMap<(SectionNo, SeatNo), LegKey> = BTreeMap::new();
    let mut total = Counts::default();
    for section in fixture.seats.sections(EVENT) {
        let key = section.key();
        let mut counts = Counts {
            blocked: section.counts().blocked,
            ..Counts::default()
        };
        for leg in fixture
            .seats
            .legs()
            .into_iter()
            .filter(|leg| leg.section == key.section)
        {
            let seats = u32::from(leg.seats.count());
            let status = match leg.state {
                LegState::Held | LegState::Releasing => SeatStatus::Held,
                LegState::Pinned => SeatStatus::Pinned,
                LegState::Sold => SeatStatus::Sold,
            };
            match status {
                SeatStatus::Held => counts.held += seats,
                SeatStatus::Pinned => counts.pinned += seats,
                _ => counts.sold += seats,
            }
            let due = leg.state == LegState::Held;
            assert_eq!(fixture.due.contains(leg.until, Due::Leg(leg.key)), due);
            if let LegSeats::Numbered(seats) = &leg.seats {
                for seat in seats.as_slice() {
                    assert_eq!(owners.insert((key.section, *seat), leg.key), None);
                    assert_eq!(section.state_of(*seat), Some(status));
                    assert_eq!(fixture.seats.leg_of_seat(key, *seat), Some(leg));
                }
            }
        }
        let taken = counts.capacity();
        counts.available = section.counts().capacity() - taken;
        assert_eq!(section.counts(), counts);
        let free = section
            .states()
            .filter(|status| *status == Some(SeatStatus::Available))
            .count();
        assert!(section.seated().is_none_or(|seated| {
            let rows = 0..seated.free.rows();
            let bits: usize = rows.map(|row| seated.free.row(row).columns().count()).sum();
            free == counts.available as usize && bits == free
        }));
        total.add(&counts);
    }
    assert_eq!(fixture.seats.counts(EVENT), total);
}

fn restore(fixture: &Fixture, plan: &EventPlan) -> (Fixture, DueIndex) {
    let mut seats = SeatTable::default();
    let mut due = DueIndex::default();
    seats.install(plan, HERE);
    for leg in fixture.seats.legs() {
        seats.restore_leg(&leg, &mut due).expect("its seats are free");
    }
    let saved = fixture.seats.save_event(EVENT).expect("the event is known");
    seats.restore_event(&saved, &mut due);
    fixture.seats.ended().for_each(|ended| seats.restore_ended(ended));
    let (generation, hold_ms) = fixture.seats.marks();
    seats.restore_marks(generation, hold_ms);
    let mut table = TicketTable::default();
    for ticket in tickets(fixture).sorted() {
        table.restore(ticket, seats.leg_of_ticket(&ticket));
    }
    let tickets = table;
    (
        Fixture {
            seats,
            tickets,
            due: due.clone(),
        },
        due,
    )
}

#[test]
fn seventy_thousand_seats_all_held_one_by_one_fit_in_eight_mebibytes() {
    let layouts = (0..70).map(|_| {
        Layout::Seated(Grid {
            rows: 25,
            seats_per_row: 40,
            blocked: Vec::new(),
            accessible: Vec::new(),
            ..Grid::default()
        })
    });
    let mut fixture = fixture(layouts.collect());
    for section in 0..70u16 {
        for seat in 0..1_000 {
            let mut hold = exact(u128::from(section) * 1_000 + u128::from(seat), &[], 99_000);
            let seats = SeatList::new(&[SeatNo(seat)]).expect("one seat");
            hold.want = Want::Seats {
                section: SectionNo(section),
                seats,
            };
            fixture.hold(&hold, 10).expect("the seat is free");
        }
    }
    assert_eq!(fixture.seats.counts(EVENT).held, 70_000);
    assert!(fixture.seats.heap_bytes() <= 8 << 20, "{}", fixture.seats.heap_bytes());
}
