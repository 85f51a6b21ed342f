//! Actions on unpaid orders.

use ledger::command::*;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::quotas::Claimant;
use ledger::reports::SourceVisits;
use ledger::*;

use super::{payments, reservations, tours};
use crate::commands::{CODE, ISSUER, account, new_order};
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[
    (6, buy),
    (6, |world| open(world).map(drop)),
    (3, hold_missing_legs),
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
    (2, reservations::choose_bank_transfer),
    (2, change_buyer),
    (2, claim_homes),
    (1, count_visits),
];

/// Opens an order and pays it.
pub fn buy(world: &mut dyn Scenario) -> Option<()> {
    let order = open(world)?;
    hold_legs(world, order);
    payments::pay(world, order)
}

pub fn open(world: &mut dyn Scenario) -> Option<OrderId> {
    let event = world.plan()?.event;
    open_for(world, event)
}

/// Opens an order for this event, or replaces a held order of any. Buyers with credit are preferred.
pub fn open_for(world: &mut dyn Scenario, event: EventId) -> Option<OrderId> {
    let earlier = world.rng.one_in(4).then(|| world.order(OrderPhase::Held));
    let earlier = earlier.flatten();
    let was_by_office = earlier.as_ref().is_some_and(Order::is_by_office);
    let wants_office = world.rng.one_in(4) || was_by_office && world.rng.one_in(2);
    let balances = world.shards.iter().flat_map(|it| it.balances().iter());
    let buyer = match (&earlier, world.rng.pick(balances)) {
        // Only the box office can give the seats to another buyer.
        (Some(order), _) if !was_by_office => order.buyer,
        (None, Some((account, _))) if world.rng.one_in(2) => account.buyer,
        _ if wants_office => world.office_buyer(),
        _ => world.buyer(),
    };
    let plan = world.plan_of(earlier.as_ref().map_or(event, |order| order.event))?;
    let instead_of = earlier.map(|order| order.id);
    let legs = world.legs(&plan, world.rng.one_of(world.mix.seats), instead_of)?;
    let home = world.home(&plan, buyer, legs[0].shard);
    let is_by_office = wants_office && buyer.0 >= world.mix.first_office_buyer as u128;
    let has_codes = !plan.rules.vouchers.is_empty() || world.mix.has_unusual_values;
    let phases = tours::phases(world, plan.tour_id()).filter(|_| !world.rng.one_in(5));
    let phases: Vec<u8> = phases.filter_map(|it| Some(it.rules.phase()?.number)).collect();
    let phase = if phases.is_empty() {
        0
    } else {
        world.rng.one_of(&phases)
    };
    let open = OpenOrder {
        pass: (phase > 0 || plan.rules.queue.is_some()).then(|| QueuePass {
            index: QueuePass::index_in(phase, buyer.0 as u64),
            until: world.now.plus_ms(60_000),
            nobody_waits: !world.rng.one_in(4),
        }),
        instead_of,
        voucher: (has_codes && world.rng.one_in(3)).then(|| code(world)),
        office: is_by_office.then(|| OfficeOrder::until(world.deadline())),
        source: SourceId(buyer.0 as u32 % 3),
        ..new_order(world.new_order_id(home), plan.event, buyer, legs)
    };
    open_order(world, open)
}

pub fn open_order(world: &mut dyn Scenario, open: OpenOrder) -> Option<OrderId> {
    let id = open.order;
    world.attempt(id.home(), Command::OpenOrder(Box::new(open)))?;
    world.shard(id.home()).order(id)?;
    world.prefer(id);
    Some(id)
}

/// Tells a shard the homes of some buyers and cards.
fn claim_homes(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan().filter(|_| world.has_version(version::TRANSACTIONS))?;
    let claims = (1..=4).flat_map(|number| {
        let home = world.home(&plan, BuyerId(number.into()), plan.first_shard());
        [
            Claimant::Person(BuyerId(number.into())),
            Claimant::Card(Instrument(number)),
        ]
        .map(|it| (it, home))
    });
    let claims = claims.collect();
    let (event, claims, shard) = (plan.event, world.rng.some_of(claims), world.any_shard());
    world.attempt(shard, Command::ClaimHomes { event, claims })
}

pub fn code(world: &World) -> VoucherCode {
    let (voucher, single) = world.rng.one_of(&[(2, 1), (2, 2), (3, 0), (3, 0), (9, 0)]);
    if world.mix.has_unusual_values && !world.rng.one_in(4) {
        VoucherCode { voucher, single }
    } else {
        CODE
    }
}

pub fn hold_missing_legs(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Opening)?;
    hold_legs(world, order.id)
}

/// Acts as the API server of an order across shards, which can stop at any step.
fn hold_legs(world: &mut dyn Scenario, id: OrderId) -> Option<()> {
    let order = world.shard(id.home()).order(id)?.clone();
    let mut legs = Vec::new();
    for (number, leg) in (0..).zip(order.legs.iter()) {
        if leg.is_held() || world.rng.one_in(12) {
            continue;
        }
        let hold = HoldLeg {
            leg: LegKey { order: id, leg: number },
            event: order.event,
            buyer: order.buyer,
            want: leg.want()?,
            until: order.until,
            phase: order.phase_number(),
        };
        match world.send(leg.shard, Command::HoldLeg(Box::new(hold))) {
            Ok(Acceptance::LegHeld(held)) => legs.push(held),
            _ => return None,
        }
    }
    legs.first()?;
    world.attempt(id.home(), Command::RecordHeld { order: id, legs })
}

/// Closes an unpaid order, or tries it with one that is being paid.
pub fn close(world: &mut dyn Scenario) -> Option<()> {
    use OrderPhase::{Held, Opening};
    let is_any = world.rng.one_in(3);
    let order = world.order_where(&|it| is_any || matches!(it.phase(), Held | Opening))?;
    let command = Command::CloseOrder {
        order: order.id,
        buyer: world.mostly(order.buyer),
        why: if world.is_unusual(2) {
            CloseReason::Refused
        } else {
            CloseReason::Cancelled
        },
    };
    world.attempt(order.id.home(), command)
}

fn set_ticket_types(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Held)?;
    let count = order.seat_count() + u16::from(world.rng.one_in(20));
    let kinds = world.rng.one_of(&[&[0, 1, 2][..], &[2], &[0], &[0, 1, 3]]);
    let command = Command::SetTicketTypes {
        order: order.id,
        buyer: world.mostly(order.buyer),
        types: (0..count).map(|_| world.rng.one_of(kinds)).collect(),
    };
    world.attempt(order.id.home(), command)
}

pub fn use_voucher(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Held)?;
    let code = if world.is_unusual(5) {
        Some(VoucherCode::COMPLIMENTARY)
    } else {
        (order.voucher().is_none() || world.rng.one_in(2)).then(|| code(world))
    };
    let command = Command::UseVoucher {
        order: order.id,
        buyer: world.mostly(order.buyer),
        code,
    };
    world.attempt(order.id.home(), command)
}

/// Pays a part of a held order with credit, or takes that back.
pub fn use_credit(world: &mut dyn Scenario) -> Option<()> {
    let is_any = world.is_unusual(2);
    let order = world.order_where(&|it| {
        let balance = world.shard(it.id.home()).balances().of(account(it.buyer));
        it.phase() == OrderPhase::Held && (is_any || balance.is_positive() || it.credit().is_some())
    })?;
    let command = Command::UseCredit {
        order: order.id,
        buyer: world.mostly(order.buyer),
        issuer: (!world.rng.one_in(6)).then_some(ISSUER),
        frozen: ledger::Money(world.rng.one_of(&[0, 0, 0, 0, 300, u64::MAX])),
    };
    world.attempt(order.id.home(), command)
}

pub fn send_credit(world: &mut dyn Scenario) -> Option<()> {
    let (from, to, is_any) = (world.any_shard(), world.any_shard(), world.is_unusual(2));
    let account = if is_any {
        account(world.buyer())
    } else {
        world.rng.pick(world.shard(from).balances().iter())?.0
    };
    (is_any || from != to).then_some(())?;
    world.attempt(from, Command::SendCredit { account, to })?;
    if world.mix.has_focus {
        world.relay_all();
    }
    Some(())
}

pub fn split(world: &mut dyn Scenario) -> Option<()> {
    let is_any = world.is_unusual(3);
    let can_split = |it: &Order| is_any || it.is_by_office() && it.seat_count() > 1;
    let order = world.order_where(&|it| it.phase() == OrderPhase::Held && can_split(it))?;
    let seats = order.seat_count();
    let all = seats::SeatMask::first(seats).0;
    let split = SplitOrder {
        order: order.id,
        seats,
        places: if is_any || all < 2 {
            PlaceMask(world.rng.next() & all)
        } else {
            PlaceMask(1 + world.rng.next() % (all - 1))
        },
        part: world.new_order_id(order.id.home()),
        buyer: world.office_buyer(),
    };
    world.attempt(order.id.home(), Command::SplitOrder(split))
}

pub fn change_buyer(world: &mut dyn Scenario) -> Option<()> {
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
    world.focus.set(None);
    world.prefer(change.new_order);
    Some(())
}

fn count_visits(world: &mut dyn Scenario) -> Option<()> {
    let (plan, rng) = (world.plan()?, &world.rng);
    let source = SourceVisits {
        name: rng.one_of(&["poster", "news/email", ""]).to_owned(),
        is_link: rng.one_in(2),
        has_orders: rng.one_in(2),
        visits: rng.one_of(&[0, 1, u64::MAX]),
        report: rng.one_of(&[1, 2, 3]),
    };
    let (event, sources) = (plan.event, vec![source]);
    world.attempt(plan.first_shard(), Command::CountVisits { event, sources })
}
