//! Actions on unpaid orders.

use ledger::command::*;
use ledger::credit::Account;
use ledger::event::{EventPlan, Layout};
use ledger::outcome::OrderPhase;
use ledger::quota::Claimant;
use ledger::seat_list::SeatList;
use ledger::seats::SeatStatus;
use ledger::*;

use super::{Action, World, events, payments, reservations};

pub const ISSUER: IssuerId = IssuerId(1);

pub const ACTIONS: &[(usize, Action)] = &[
    (6, buy),
    (6, |world| open(world).map(drop)),
    (3, |world| {
        let order = world.order(OrderPhase::Opening)?;
        hold_legs(world, order.id)
    }),
    (2, close),
    (2, set_ticket_types),
    (3, use_voucher),
    (3, use_credit),
    (1, send_credit),
    (2, split),
    (3, reservations::reserve_and_change),
    (1, reservations::extend),
    (1, reservations::renew),
    (1, reservations::end_early),
    (2, change_buyer),
    (2, claim_homes),
];

/// Opens an order and pays it.
pub fn buy(world: &mut World) -> Option<()> {
    let order = open(world)?;
    hold_legs(world, order);
    payments::pay(world, order)
}

fn open(world: &mut World) -> Option<OrderId> {
    let earlier = world.rng.one_in(4).then(|| world.order(OrderPhase::Held));
    let earlier = earlier.flatten();
    let (plan, buyer) = match &earlier {
        Some(order) if order.is_by_office() => (world.plan_of(order.event)?, world.buyer()),
        Some(order) => (world.plan_of(order.event)?, order.buyer),
        None => (world.plan()?, world.buyer()),
    };
    let mut legs: Vec<LegWant> = Vec::new();
    for _ in 0..world.one_of(&[1, 1, 1, 2, 3]) {
        let count = world.one_of(&[1, 2, 2, 3, 6, 16]);
        let leg = leg(world, &plan, count, earlier.as_ref().map(|order| order.id))?;
        legs.push(leg);
    }
    let until = world.now().plus_ms(world.one_of(&[2_000, 86_400_000]));
    let open = OpenOrder {
        order: world.new_order_id(home(&plan, buyer)),
        event: plan.event,
        buyer,
        pass: plan.rules.queue.as_ref().map(|_| Pass {
            index: buyer.0 as u64,
            until: world.now().plus_ms(60_000),
            nobody_waits: !world.rng.one_in(4),
        }),
        legs,
        instead_of: earlier.map(|order| order.id),
        voucher: world.rng.one_in(3).then(|| code(world)),
        office: world.rng.one_in(4).then_some(OfficeOrder::until(until)),
    };
    open_order(world, open)
}

pub fn open_order(world: &mut World, open: OpenOrder) -> Option<OrderId> {
    let id = open.order;
    world.attempt(id.home(), Command::OpenOrder(Box::new(open)))?;
    world.ledger(id.home()).order(id)?;
    world.focus.get_or_insert(id);
    Some(id)
}

/// Tells a shard the homes of some buyers and cards.
fn claim_homes(world: &mut World) -> Option<()> {
    let plan = world
        .plan()
        .filter(|_| world.has_version(version::TRANSACTIONS))?;
    let claims = (1..=4).flat_map(|number| {
        let home = home(&plan, BuyerId(number.into()));
        [
            Claimant::Person(BuyerId(number.into())),
            Claimant::Card(Instrument(number)),
        ]
        .map(|it| (it, home))
    });
    let (event, claims, shard) = (plan.event, world.some_of(claims.collect()), world.shard());
    world.attempt(shard, Command::ClaimHomes { event, claims })
}

pub fn home(plan: &EventPlan, buyer: BuyerId) -> ShardId {
    plan.sections[buyer.0 as usize % plan.sections.len()].shard
}

/// Up to `count` seats of one section, usually ones that are available, blocked, or held by the order `own`.
pub fn leg(
    world: &mut World,
    plan: &EventPlan,
    count: usize,
    own: Option<OrderId>,
) -> Option<LegWant> {
    let section = SectionNo(world.rng.below(plan.sections.len()) as u16);
    let planned = plan.section(section)?;
    let key = SectionKey {
        event: plan.event,
        section,
    };
    let want = match &planned.layout {
        _ if own.is_none() && world.rng.one_in(5) => Want::Best {
            sections: vec![section],
            count: count as u8,
            accessible: world.rng.one_in(8),
        },
        Layout::Standing { .. } => Want::Standing {
            section,
            count: count as u8,
        },
        Layout::Seated(grid) => {
            let (is_any, with_blocked) = (world.rng.one_in(15), world.rng.one_in(3));
            let table = world.ledger(planned.shard).seats();
            let is_possible = |seat: &SeatNo| match table.section(key)?.state_of(*seat)? {
                SeatStatus::Available => Some(true),
                SeatStatus::Blocked => Some(with_blocked),
                _ => Some(is_any || Some(table.leg_of_seat(key, *seat)?.key.order) == own),
            };
            let seats = (0..grid.cells() as u16).map(SeatNo);
            let mut seats: Vec<_> = seats.filter(|at| is_possible(at) == Some(true)).collect();
            let first = world.rng.below(seats.len());
            seats.rotate_left(first);
            seats.truncate(count);
            let seats = SeatList::new(&seats)?;
            Want::Seats { section, seats }
        }
    };
    let shard = planned.shard;
    Some(LegWant { shard, want })
}

pub fn code(world: &mut World) -> VoucherCode {
    let (voucher, single) = world.one_of(&[(1, 0), (1, 0), (2, 1), (2, 2), (3, 0), (3, 0), (9, 0)]);
    VoucherCode { voucher, single }
}

/// Acts as the API server of an order across shards, which can stop at any step.
fn hold_legs(world: &mut World, id: OrderId) -> Option<()> {
    let order = world.ledger(id.home()).order(id)?.clone();
    let mut legs = Vec::new();
    for (number, leg) in (0..).zip(order.legs.iter()) {
        if leg.is_held() || world.rng.one_in(12) {
            continue;
        }
        let hold = HoldLeg {
            leg: LegKey {
                order: id,
                leg: number,
            },
            event: order.event,
            buyer: order.buyer,
            want: leg.want()?,
            until: order.until,
        };
        match world.send(leg.shard, Command::HoldLeg(Box::new(hold))) {
            Ok(Receipt::LegHeld(held)) => legs.push(held),
            _ => return None,
        }
    }
    legs.first()?;
    world.attempt(id.home(), Command::RecordHeld { order: id, legs })
}

fn close(world: &mut World) -> Option<()> {
    let phase = world.one_of(&[OrderPhase::Held, OrderPhase::Opening]);
    let order = world.order(phase)?;
    let command = Command::CloseOrder {
        order: order.id,
        buyer: world.mostly(order.buyer),
        why: world.one_of(&[CloseReason::Cancelled, CloseReason::Refused]),
    };
    world.attempt(order.id.home(), command)
}

fn set_ticket_types(world: &mut World) -> Option<()> {
    let order = world.order(OrderPhase::Held)?;
    let count = order.seat_count() + u16::from(world.rng.one_in(20));
    let kinds = world.one_of(&[&[0, 1, 2][..], &[2], &[0], &[0, 1, 3]]);
    let command = Command::SetTicketTypes {
        order: order.id,
        buyer: world.mostly(order.buyer),
        types: (0..count).map(|_| world.one_of(kinds)).collect(),
    };
    world.attempt(order.id.home(), command)
}

fn use_voucher(world: &mut World) -> Option<()> {
    let order = world.order(OrderPhase::Held)?;
    let code = Some(code(world));
    let command = Command::UseVoucher {
        order: order.id,
        buyer: world.mostly(order.buyer),
        code: world.one_of(&[code, code, code, None, Some(VoucherCode::COMPLIMENTARY)]),
    };
    world.attempt(order.id.home(), command)
}

fn use_credit(world: &mut World) -> Option<()> {
    let order = world.order(OrderPhase::Held)?;
    let command = Command::UseCredit {
        order: order.id,
        buyer: world.mostly(order.buyer),
        issuer: (!world.rng.one_in(6)).then_some(ISSUER),
    };
    world.attempt(order.id.home(), command)
}

fn send_credit(world: &mut World) -> Option<()> {
    let account = Account {
        buyer: world.buyer(),
        issuer: ISSUER,
        currency: examples::rules().currency,
    };
    let (from, to) = (world.shard(), world.shard());
    world.attempt(from, Command::SendCredit { account, to })?;
    events::deliver_all(world);
    Some(())
}

fn split(world: &mut World) -> Option<()> {
    let order = world.order(OrderPhase::Held)?;
    let seats = order.seat_count();
    let split = SplitOrder {
        order: order.id,
        seats,
        places: world.rng.next() & seats::SeatMask::first(seats).0,
        part: world.new_order_id(order.id.home()),
        buyer: world.buyer(),
    };
    world.attempt(order.id.home(), Command::SplitOrder(split))
}

fn change_buyer(world: &mut World) -> Option<()> {
    if !world.has_version(version::BUYERS_CHANGED) {
        return None;
    }
    let order = world.order(OrderPhase::Held)?;
    let change = ChangeBuyer {
        order: order.id,
        from: world.mostly(order.buyer),
        new_order: world.new_order_id(order.id.home()),
        to: world.buyer(),
    };
    world.attempt(order.id.home(), Command::ChangeBuyer(change))?;
    world.focus = Some(change.new_order);
    Some(())
}
