//! Actions on reservations of groups.

use ledger::command::*;
use ledger::event::EventPlan;
use ledger::outcome::OrderPhase;
use ledger::seat_list::SeatList;
use ledger::*;

use super::{World, orders, payments};

const DAY_MS: u64 = 86_400_000;

/// Reserves for a group or takes any held order, changes it a few times, and may pay it.
pub fn reserve_and_change(world: &mut World) -> Option<()> {
    if !world.has_version(version::RESERVATIONS) {
        return None;
    }
    let held = world
        .order(OrderPhase::Held)
        .filter(|_| world.rng.one_in(2));
    let (plan, buyer) = match &held {
        Some(order) => (world.plan_of(order.event)?, order.buyer),
        None => (world.plan()?, world.buyer()),
    };
    let mut order = held.map(|order| order.id);
    for _ in 0..=world.rng.below(3) {
        order = reserve(world, &plan, buyer, order).or(order);
    }
    match world.rng.one_in(2) {
        true => payments::pay(world, order?),
        false => order.map(drop),
    }
}

fn reserve(
    world: &mut World,
    plan: &EventPlan,
    buyer: BuyerId,
    earlier: Option<OrderId>,
) -> Option<OrderId> {
    let mut legs = Vec::new();
    for _ in 0..world.one_of(&[1, 1, 2]) {
        let count = world.one_of(&[2, 3, 6, 16]);
        let LegWant { shard, want } = orders::leg(world, plan, count, earlier)?;
        legs.extend(
            of_group(world, want)
                .into_iter()
                .map(|want| LegWant { shard, want }),
        );
    }
    let seats: u16 = legs.iter().map(|leg| leg.want.count()).sum();
    let kinds = world.one_of(&[&[0, 1, 2][..], &[1], &[0], &[0], &[0, 9]]);
    let count = seats + u16::from(world.rng.one_in(20));
    let office = OfficeOrder {
        until: world.now().plus_ms(world.one_of(&[2_000, DAY_MS])),
        types: (0..count).map(|_| world.one_of(kinds)).collect(),
        complimentary: world.one_of(&[0, 0, 0, 0b1, 0b11, 0b110]),
    };
    let home = earlier.map_or(orders::home(plan, buyer), OrderId::home);
    let open = OpenOrder {
        order: world.new_order_id(home),
        event: plan.event,
        buyer,
        pass: None,
        legs,
        instead_of: earlier,
        voucher: world.rng.one_in(5).then(|| orders::code(world)),
        office: Some(office),
    };
    orders::open_order(world, open)
}

/// Legs that only the box office can have: several in one section, or many standing places.
fn of_group(world: &mut World, want: Want) -> Vec<Want> {
    match want {
        Want::Seats { section, seats } => {
            let parts = seats.as_slice().chunks(world.one_of(&[2, 5]));
            parts
                .filter_map(SeatList::new)
                .map(|seats| Want::Seats { section, seats })
                .collect()
        }
        Want::Standing { section, count } => {
            let count = world.one_of(&[count, count, 17, 28, 64, 65]);
            vec![Want::Standing { section, count }]
        }
        Want::Best { .. } => vec![want],
    }
}

pub fn extend(world: &mut World) -> Option<()> {
    if !world.has_version(version::RESERVATIONS) {
        return None;
    }
    let order = world.order(OrderPhase::Held)?.id;
    let days = world.one_of(&[0, 1, 2, 46]);
    let until = world.now().plus_ms(5_000 + days * DAY_MS);
    world.attempt(order.home(), Command::ExtendOrder { order, until })
}

/// Renews an expired reservation twice, or hands it over. At most one successor is accepted.
pub fn renew(world: &mut World) -> Option<()> {
    let plan = world.plan()?;
    let of_event = |ledger: &Ledger| ledger.expired_reservations_of(plan.event).next().cloned();
    let expired = world.ledgers().into_iter().find_map(of_event)?;
    match world.rng.one_in(3) {
        true => hand_over(world, expired.id),
        false => {
            reserve(world, &plan, expired.buyer, Some(expired.id));
            reserve(world, &plan, expired.buyer, Some(expired.id)).map(drop)
        }
    }
}

/// Corrects and shortens a held order, and may hand it over.
pub fn end_early(world: &mut World) -> Option<()> {
    if !world.has_version(version::RESERVATIONS_RENEWED) {
        return None;
    }
    let order = match world.rng.one_in(3) {
        true => world.order(OrderPhase::Held)?.id,
        false => {
            let (plan, buyer) = (world.plan()?, world.buyer());
            reserve(world, &plan, buyer, None)?
        }
    };
    world.attempt(order.home(), Command::ReportCorrection { order });
    let until = world.now().plus_ms(world.one_of(&[0, 1_500, 2 * DAY_MS]));
    world.attempt(order.home(), Command::ShortenOrder { order, until })?;
    match world.rng.one_in(2) {
        true => hand_over(world, order),
        false => Some(()),
    }
}

fn hand_over(world: &mut World, order: OrderId) -> Option<()> {
    let [first, second] = [1, 2].map(|number| Command::HandOverOrder {
        order,
        successor: OrderId(number),
    });
    world.attempt(order.home(), first)?;
    assert!(
        world.attempt(order.home(), second).is_none(),
        "{order} has two successors"
    );
    Some(())
}
