//! Actions of the catalogue, of leaders and of the outbox relay: events, rules, waiting rooms, time and messages.

use ledger::events::*;
use ledger::limits::CLOSED_ORDER_RETENTION_MS;
use ledger::queue::beacon::{Beacon, test_value};
use ledger::queue::{Exemption, GroupTag, Mailbox};
use ledger::vouchers::{Discount, KeptSeats, Voucher, VoucherCodes};
use ledger::*;

use super::areas;
use crate::commands::{install, set_rules};
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[
    (1, create),
    (3, change_rules),
    (2, correct_sections),
    (1, remove),
    (1, join),
    (2, join_unverified),
    (2, draw),
    (1, exempt_group),
    (1, link_mailbox),
    (1, raise_version),
    (4, wait),
    (1, reset_clock),
    (4, |world| {
        let shard = world.any_shard();
        world.attempt(shard, Command::Tick)
    }),
    (5, |world| {
        let (limit, is_lost) = (world.rng.one_of(&[1, 3, 100]), world.rng.one_in(4));
        relay(world, limit, is_lost)
    }),
    (3, |world| {
        let back = if world.has_version(version::NEWEST) {
            world.rng.one_of(&[1, 10, usize::MAX])
        } else {
            1
        };
        repeat(world, back)
    }),
];

const EVENTS_MAX: usize = 4;
const PRICES: [u64; 6] = [0, 1, 999, 1_900, 5_900, 1_000_000_000_000];

pub fn create(world: &mut dyn Scenario) -> Option<()> {
    if world.plans.len() >= EVENTS_MAX {
        return None;
    }
    let (first, is_spread) = (world.any_shard(), world.rng.one_in(2));
    let (rows, seats_per_row) = world.rng.one_of(&[(1, 4), (2, 6), (2, 17)]);
    let mut sections = Vec::new();
    for number in 0..3 {
        let layout = match number {
            2 => Layout::Standing { capacity: 1 },
            _ => Layout::Seated(Grid {
                rows,
                seats_per_row,
                accessible: vec![SeatNo(0)],
                absent: world.rng.one_of(&[None, Some(SeatNo(3))]).into_iter().collect(),
                ..Grid::default()
            }),
        };
        let shard = if is_spread { world.any_shard() } else { first };
        let mut section = examples::section(shard, layout, Money::ZERO);
        vary_section(world, &mut section);
        sections.push(section);
    }
    let mut plan = examples::event(EventId(1 + world.plans.len() as u128), sections);
    plan.rules.waiting_room_shard = world.any_shard();
    plan.rules.queue = world.rng.one_in(4).then(|| QueueRules {
        admit_per_minute: 600,
        verify_at_turn: false,
        draw: if world.rng.one_in(4) {
            DrawRules::Secret {
                secret: [7; 32],
                public_value: Vec::new(),
            }
        } else {
            DrawRules::Public {
                beacon: Beacon::Test,
                pseudonym_key: [9; 32],
            }
        },
    });
    plan.rules.counts_mailboxes = world.has_version(version::MAILBOXES) && !world.rng.one_in(4);
    vary_rules(world, &mut plan);
    if world.has_version(version::AREAS) && world.rng.one_in(3) {
        (0..3).for_each(|_| areas::append(world, &mut plan));
    }
    plan.rules.sale = Sale::Open;
    world.plans.push(plan.clone());
    let (event, shard) = (plan.event, plan.rules.waiting_room_shard);
    world.send_to_all(&install(plan));
    // A draw needs two buyers.
    let buyers = (0..world.rng.one_of(&[0, 2, 2])).map(BuyerId).collect();
    world.attempt(
        shard,
        Command::JoinQueue {
            event,
            buyers,
            mailboxes: Vec::new(),
        },
    );
    Some(())
}

/// Chooses what a correction can change.
pub(super) fn vary_section(world: &World, section: &mut SectionPlan) {
    section.price = Money(world.rng.one_of(&PRICES));
    let types = section.type_prices.len().max(2);
    section.type_prices = vec![Money::ZERO; types];
    section.type_prices[0] = Money(world.rng.one_of(&PRICES));
    match &mut section.layout {
        Layout::Standing { capacity } => *capacity = world.rng.one_of(&[1, 4, 20, 70]),
        Layout::Seated(grid) => {
            grid.blocked = (0..3).filter(|_| world.rng.one_in(3)).map(SeatNo).collect();
            let imported = grid
                .blocked
                .last()
                .filter(|_| world.has_version(version::IMPORTED_PLACES));
            grid.imported = imported.filter(|seat| seat.0 == 2).into_iter().copied().collect();
        }
    }
}

fn vary_rules(world: &World, plan: &mut EventPlan) {
    let has_features = !plan.is_spread() || world.has_version(version::TRANSACTIONS);
    let (now, rules) = (world.now, &mut plan.rules);
    if let Some(queue) = &mut rules.queue {
        queue.verify_at_turn = world.has_version(version::UNVERIFIED_JOINS) && !world.rng.one_in(4);
    }
    rules.sale = match world.rng.below(16) {
        0 => Sale::Paused,
        1 => Sale::Closed,
        2 => Sale::Cancelled,
        3..6 => Sale::Scheduled,
        _ => Sale::Open,
    };
    rules.opens_at = now.plus_ms(world.rng.one_of(&[0, 5_000, 900_000]));
    rules.hold_ms = world.rng.one_of(&[1_000, 60_000, 600_000]);
    rules.order_seats_max = world.rng.one_of(&[4, 64, 64]);
    rules.buyer_seats_max = world.rng.one_of(&[4, 64, u16::MAX]);
    rules.release_window_ms = world.rng.one_of(&[0, 0, 20_000]);
    rules.notice += u32::from(world.rng.one_in(3));
    rules.invoice_facts = rules.invoice_facts.wrapping_add(world.rng.one_of(&[0, 1]));
    let terms = |as_credit| {
        (!world.rng.one_in(8)).then(|| ReturnTerms {
            kept_share: world.rng.one_of(&[0, 1_000, 3_333, 10_000]),
            as_credit: as_credit && world.rng.one_in(2),
        })
    };
    rules.after_sale = AfterSale {
        returns: terms(true),
        resale: terms(false),
        is_personal: world.rng.one_in(12),
        ends_at: world.rng.one_of(&[Timestamp(0), Timestamp(0), now.plus_ms(600_000)]),
        law: None,
    };
    if world.has_version(version::BANK_TRANSFERS) {
        rules.bank_transfer = Some(ledger::events::BankTransferTerms {
            days_to_pay: 7,
            ends_days_before: 10,
            unpaid_seats_max: rules.order_seats_max.into(),
        });
    }
    if has_features {
        let has_standby = world.rng.one_in(10);
        rules.standby_sections = has_standby.then_some(SectionNo(1)).into_iter().collect();
        if rules.vouchers.is_empty() {
            rules.vouchers = (1..=3).map(|number| voucher(world, number)).collect();
        } else {
            // The organizer can change the limits, also below what was used.
            rules.vouchers[world.rng.below(3)].tickets_max = world.rng.one_of(&[1, 3, 100])
        }
    }
}

fn voucher(world: &World, number: u16) -> Voucher {
    let kept = KeptSeats {
        section: SectionNo(0),
        seats: (0..3).map(SeatNo).collect(),
    };
    Voucher {
        number,
        name: String::new(),
        codes: match number {
            2 => VoucherCodes::Single { key: [2; 16], count: 2 },
            _ => VoucherCodes::Common(format!("CODE{number}")),
        },
        discount: world.rng.one_of(&[
            Discount::Nothing,
            Discount::Amount(Money(1_000)),
            Discount::Share(3_333),
            Discount::Share(10_000),
            Discount::Price(Money(500)),
        ]),
        sections: Vec::from_iter(world.rng.one_of(&[None, None, Some(SectionNo(0))])),
        seats: Vec::from_iter((number == 3).then_some(kept)),
        tickets_max: world.rng.one_of(&[1, 3, 100]),
        tickets_each_max: world.rng.one_of(&[1, 2, 64]),
        opens_at: world.rng.one_in(2).then_some(world.now),
        ends_at: world.rng.one_in(5).then_some(world.now.plus_ms(60_000)),
    }
}

/// Stores a newer plan in the catalogue. Each shard learns of it at once, or with a later change.
pub fn publish(world: &mut dyn Scenario, mut plan: EventPlan, command: fn(EventPlan) -> Command) {
    plan.version += 1;
    world.plans[plan.event.0 as usize - 1] = plan.clone();
    if world.rng.one_in(5) {
        let shard = world.any_shard();
        world.attempt(shard, command(plan));
    } else {
        world.send_to_all(&command(plan));
    }
}

fn change_rules(world: &mut dyn Scenario) -> Option<()> {
    let mut plan = world.plan()?;
    vary_rules(world, &mut plan);
    publish(world, plan, set_rules);
    Some(())
}

fn correct_sections(world: &mut dyn Scenario) -> Option<()> {
    let mut plan = world.plan()?;
    let at = world.rng.below(plan.sections.len());
    vary_section(world, &mut plan.sections[at]);
    let has_room = plan.sections[at].type_prices.len() + 1 < ledger::limits::TICKET_TYPES_MAX;
    if has_room && world.has_version(version::TICKET_TYPES_ADDED) && world.rng.one_in(3) {
        for section in &mut plan.sections {
            section.type_prices.push(Money(world.rng.one_of(&PRICES)));
        }
    }
    publish(world, plan, install);
    Some(())
}

/// The catalogue deletes only events without orders in any shard.
fn remove(world: &mut dyn Scenario) -> Option<()> {
    let mut plan = world.plan_or_phase()?;
    let event = plan.event;
    let has_orders = |shard: &ShardId| world.shard(*shard).has_orders_of(event);
    if let Some(used) = world.shard_ids().find(has_orders) {
        return world.attempt(used, Command::RemoveEvent { event });
    }
    if world.plans.len() > 1 {
        plan.rules.sale = Sale::Closed;
        publish(world, plan, set_rules);
        world.send_to_all(&Command::RemoveEvent { event });
    }
    Some(())
}

fn join(world: &mut dyn Scenario) -> Option<()> {
    let is_any = world.rng.one_in(4);
    let plans = world.plans.iter();
    let plan = world.rng.pick(plans.filter(|it| is_any || it.rules.queue.is_some()))?;
    let buyers = (0..world.rng.below(10)).map(|_| BuyerId(world.rng.below(12) as u128));
    let (event, buyers): (_, Vec<_>) = (plan.event, buyers.collect());
    let shard = plan.rules.waiting_room_shard;
    let mailboxes = buyers.iter().copied().map(mailbox_of).collect();
    world.attempt(
        shard,
        Command::JoinQueue {
            event,
            buyers,
            mailboxes,
        },
    )
}

/// The buyers from 9 on are the buyers 1 to 3 with a +tag. All but the first mailbox are in one group.
pub(super) fn mailbox_of(buyer: BuyerId) -> Mailbox {
    Mailbox {
        id: (buyer.0 >= 9).then(|| BuyerId(1 + buyer.0 % 3)),
        group: GroupTag(u128::from(buyer.0 > 0)),
    }
}

fn exempt_group(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan_or_phase()?;
    let exemption = Exemption {
        group: GroupTag(world.rng.below(5) as u128),
        domain: "school.example".to_owned(),
    };
    let command = Command::ExemptGroup {
        event: plan.event,
        exemption,
        is_exempt: !world.rng.one_in(3),
    };
    world.attempt(plan.rules.waiting_room_shard, command)
}

fn link_mailbox(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan()?;
    let command = Command::LinkMailbox {
        event: plan.event,
        account: BuyerId(world.rng.below(5) as u128),
        mailbox: BuyerId(1),
    };
    world.attempt(plan.first_shard(), command)
}

fn join_unverified(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan_or_phase().filter(|plan| plan.rules.queue.is_some())?;
    let join = |_| {
        let buyer = BuyerId(world.rng.below(5) as u128);
        (buyer, world.rng.one_of(&[1, 1, 2, 2, 3, 3, 0]))
    };
    let (event, joins) = (plan.event, Vec::from_iter((0..world.rng.below(4)).map(join)));
    let shard = plan.rules.waiting_room_shard;
    let mailboxes = joins.iter().map(|it| mailbox_of(it.0)).collect();
    world.attempt(
        shard,
        Command::JoinUnverified {
            event,
            joins,
            mailboxes,
        },
    )
}

fn draw(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan_or_phase().filter(|plan| plan.rules.queue.is_some())?;
    draw_in(world, plan.rules.waiting_room_shard)
}

/// Makes one of the draws that are due in a shard.
pub(super) fn draw_in(world: &mut dyn Scenario, shard: ShardId) -> Option<()> {
    world.attempt(shard, Command::Tick);
    let (event, _, round) = world.rng.pick(world.shard(shard).pending_draws())?;
    world.now = world.now.plus_ms(world.rng.one_of(&[0, 3_000]));
    let command = Command::DrawQueue {
        event,
        round,
        signature: test_value(round).to_vec(),
    };
    world.attempt(shard, command)
}

fn raise_version(world: &mut dyn Scenario) -> Option<()> {
    let (shard, version) = (world.any_shard(), version::NEWEST);
    world.attempt(shard, Command::SetVersion { version })
}

/// Time passes, with or without an outage.
fn wait(world: &mut dyn Scenario) -> Option<()> {
    let pauses = [500, 500, 4_000, 4_000, 20_000, 700_000];
    world.now = world.now.plus_ms(if world.rng.one_in(30) {
        CLOSED_ORDER_RETENTION_MS
    } else {
        world.rng.one_of(&pauses)
    });
    let shard = world.any_shard();
    if world.rng.one_in(4) {
        world.attempt(shard, Command::ExtendHolds)
    } else {
        world.attempt(shard, Command::Tick)
    }
}

/// An operator repairs a clock that was ahead.
fn reset_clock(world: &mut dyn Scenario) -> Option<()> {
    if !world.has_version(version::CLOCK_RESET) {
        return None;
    }
    world.now = Timestamp(world.now.0 - world.rng.one_of(&[0, 5_000, 900_000]));
    let shard = world.any_shard();
    world.attempt(shard, Command::ResetClock)
}

/// Delivers up to `limit` messages of one outbox to a shard that is not closed for a repair. If the acknowledgement is
/// lost, they are delivered again later.
pub fn relay(world: &mut dyn Scenario, limit: usize, is_acknowledgement_lost: bool) -> Option<()> {
    let mut outboxes = world.outboxes();
    outboxes.retain(|(_, to, _)| world.shard(*to).closed_since().is_none());
    let (from, to, _) = world.rng.pick(outboxes)?;
    let acknowledgement = world.deliver(from, to, limit)?;
    if !is_acknowledgement_lost {
        let outcome = world.send(from, acknowledgement);
        outcome.expect("delivered messages were sent");
    }
    Some(())
}

/// One of the latest `back` commands arrives once more.
pub fn repeat(world: &mut dyn Scenario, back: usize) -> Option<()> {
    let latest = world.entries().iter().rev().take(back);
    let (shard, _, command, _) = world.rng.pick(latest)?.clone();
    world.attempt(shard, command)
}
