//! Actions on reservations of groups.

use ledger::command::*;
use ledger::events::EventPlan;
use ledger::outcome::OrderPhase;
use ledger::*;

use super::{orders, payments};
use crate::Scenario;
use crate::commands::new_order;

const DAY_MS: u64 = 86_400_000;

/// Reserves for a group or takes any held order, changes it a few times, and may pay it.
pub fn reserve_and_change(world: &mut dyn Scenario) -> Option<()> {
    if !world.has_version(version::RESERVATIONS) {
        return None;
    }
    let held = world.order(OrderPhase::Held).filter(|_| world.rng.one_in(2));
    let (plan, buyer) = match &held {
        Some(order) => (world.plan_of(order.event)?, order.buyer),
        None => (world.plan()?, world.buyer()),
    };
    let mut order = held.map(|order| order.id);
    for _ in 0..=world.rng.below(3) {
        order = reserve(world, &plan, buyer, order).or(order);
    }
    if world.rng.one_in(2) {
        payments::pay(world, order?)
    } else {
        order.map(drop)
    }
}

fn reserve(world: &mut dyn Scenario, plan: &EventPlan, buyer: BuyerId, earlier: Option<OrderId>) -> Option<OrderId> {
    let count = world.rng.one_of(&[2, 3, 6, 16, 24]);
    let mut legs = world.group_legs(plan, count, earlier)?;
    for leg in &mut legs {
        if let Want::Standing { count, .. } = &mut leg.want {
            *count = world.rng.one_of(&[*count, *count, 17, 28, 64, 65]);
        }
    }
    let seats: u16 = legs.iter().map(|leg| leg.want.count()).sum();
    let kinds = world.rng.one_of(&[&[0, 1, 2][..], &[1], &[0], &[0], &[0, 9]]);
    let count = seats + u16::from(world.rng.one_in(20));
    let office = OfficeOrder {
        until: world.now.plus_ms(world.rng.one_of(&[2_000, DAY_MS])),
        types: (0..count).map(|_| world.rng.one_of(kinds)).collect(),
        complimentary: PlaceMask(world.rng.one_of(&[0, 0, 0, 0b1, 0b11, 0b110])),
    };
    let home = earlier.map_or(world.home(plan, buyer, legs[0].shard), OrderId::home);
    let open = OpenOrder {
        instead_of: earlier,
        voucher: world.rng.one_in(5).then(|| orders::code(world)),
        office: Some(office),
        ..new_order(world.new_order_id(home), plan.event, buyer, legs)
    };
    orders::open_order(world, open)
}

pub fn extend(world: &mut dyn Scenario) -> Option<()> {
    if !world.has_version(version::RESERVATIONS) {
        return None;
    }
    let order = world.order(OrderPhase::Held)?.id;
    let days = world.rng.one_of(&[0, 1, 2, 46]);
    let until = world.now.plus_ms(5_000 + days * DAY_MS);
    world.attempt(order.home(), Command::ExtendOrder { order, until })
}

/// Renews an expired reservation twice, or hands it over. At most one successor is accepted.
pub fn renew(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan()?;
    let of_event = |ledger: &Ledger| ledger.expired_reservations_of(plan.event).next().cloned();
    let expired = world.shards.iter().find_map(of_event)?;
    if world.rng.one_in(3) {
        hand_over(world, expired.id)
    } else {
        reserve(world, &plan, expired.buyer, Some(expired.id));
        reserve(world, &plan, expired.buyer, Some(expired.id)).map(drop)
    }
}

/// Corrects and shortens a held order, and may hand it over.
pub fn end_early(world: &mut dyn Scenario) -> Option<()> {
    if !world.has_version(version::RESERVATIONS_RENEWED) {
        return None;
    }
    let order = if world.rng.one_in(3) {
        world.order(OrderPhase::Held)?.id
    } else {
        let (plan, buyer) = (world.plan()?, world.buyer());
        reserve(world, &plan, buyer, None)?
    };
    world.attempt(order.home(), Command::ReportCorrection { order });
    let until = world.now.plus_ms(world.rng.one_of(&[0, 1_500, 2 * DAY_MS]));
    world.attempt(order.home(), Command::ShortenOrder { order, until })?;
    if world.rng.one_in(2) {
        hand_over(world, order)
    } else {
        Some(())
    }
}

/// Chooses a bank transfer for any held order, also below its cluster version, and may pay or change it.
pub fn choose_bank_transfer(world: &mut dyn Scenario) -> Option<()> {
    let held = world.order(OrderPhase::Held)?;
    let command = Command::ChooseBankTransfer {
        order: held.id,
        buyer: held.buyer,
        price: held.amount() + Money(u64::from(world.rng.one_in(10))),
        until: held
            .until
            .plus_ms(world.rng.one_of(&[0, 1_500, 2 * DAY_MS, 46 * DAY_MS])),
    };
    world.attempt(held.id.home(), command)?;
    assert!(world.has_version(version::BANK_TRANSFERS), "accepted below its version");
    match world.rng.below(4) {
        0 => payments::pay(world, held.id),
        1 => {
            let plan = world.plan_of(held.event)?;
            reserve(world, &plan, held.buyer, Some(held.id)).map(drop)
        }
        _ => Some(()),
    }
}

fn hand_over(world: &mut dyn Scenario, order: OrderId) -> Option<()> {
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
