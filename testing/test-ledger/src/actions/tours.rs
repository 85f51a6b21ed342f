//! Actions on tours: further nights, phases, single codes, and the emails and lost draws of ballots.

use ledger::events::*;
use ledger::queue::PublishedDraw;
use ledger::queue::beacon::Beacon;
use ledger::*;

use super::events::{draw_in, publish, relay};
use crate::commands::{install, set_rules};
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[
    (1, add_night),
    (1, add_phase),
    (1, change_phase),
    (1, join_with_codes),
    (1, record_ballot_mails),
    (1, decide_lost_draw),
];

const NIGHTS_MAX: usize = 3;
/// Nights, phases and other events together.
const PLANS_MAX: usize = 6;

/// The phases of a tour, as the catalogue has them.
pub fn phases(world: &World, tour: EventId) -> impl Iterator<Item = &EventPlan> {
    let plans = world.plans.iter();
    plans.filter(move |it| it.is_phase() && it.tour_id() == tour)
}

fn nights(world: &World, tour: EventId) -> Vec<EventPlan> {
    let nights = world.plans.iter().filter(|it| !it.is_phase());
    nights.filter(|it| it.tour_id() == tour).cloned().collect()
}

pub fn any_phase(world: &World) -> Option<EventPlan> {
    let phases = world.plans.iter().filter(|it| it.is_phase());
    world.rng.pick(phases).cloned()
}

/// A copy of a night with a new id. An event becomes the first night of a tour for it, which shards below its version
/// refuse.
fn new_member(world: &mut dyn Scenario) -> Option<EventPlan> {
    (world.plans.len() < PLANS_MAX).then_some(())?;
    let mut night = world.plan()?;
    if night.rules.tour.is_none() {
        night.rules.tour = Some(Tour::beginning_with(&night));
        let is_old = |shard: &ShardId| world.shard(*shard).version() < version::TOURS;
        if let Some(old) = world.shard_ids().find(is_old) {
            night.version += 1;
            assert!(world.send(old, install(night)).is_err());
            return None;
        }
        publish(world, night.clone(), set_rules);
    }
    night.event = EventId(1 + world.plans.len() as u128);
    night.rules.sale = Sale::Open;
    Some(night)
}

/// Installs a new member in one shard after the other, with stock reports in between.
fn add(world: &mut dyn Scenario, plan: EventPlan) {
    world.plans.push(plan.clone());
    let mut shards: Vec<_> = world.shard_ids().collect();
    while !shards.is_empty() {
        let shard = shards.swap_remove(world.rng.below(shards.len()));
        world.attempt(shard, install(plan.clone()));
        if world.rng.one_in(2) {
            world.now = world.now.plus_ms(1_000);
            world.attempt(shard, Command::Tick);
            while !world.rng.one_in(6) && relay(world, 1, false).is_some() {}
        }
    }
}

pub fn add_night(world: &mut dyn Scenario) -> Option<()> {
    let mut night = new_member(world)?;
    (nights(world, night.tour_id()).len() < NIGHTS_MAX).then_some(())?;
    // The same shards, with other sections in each. The members of a pool have to stay together.
    let mut shards: Vec<_> = night.sections.iter().map(|it| it.shard).collect();
    shards.rotate_left(usize::from(!night.has_areas()));
    for (section, shard) in night.sections.iter_mut().zip(shards) {
        section.shard = shard;
    }
    add(world, night);
    Some(())
}

pub fn add_phase(world: &mut dyn Scenario) -> Option<()> {
    let mut plan = new_member(world)?;
    let mut tour = plan.rules.tour.clone()?;
    let ballot = world.rng.one_in(2).then(|| Ballot {
        closes_at: world.now.plus_ms(world.rng.one_of(&[4_000, 20_000])),
        winners: 1,
    });
    tour.phases_until = Timestamp(0);
    tour.phase = Some(Phase {
        number: 1 + phases(world, tour.id).count() as u8,
        ends_at: NEVER,
        share_percent: None,
        ceiling_percent: ALL_PERCENT,
        ballot,
    });
    plan.sections.clear();
    plan.rules = EventRules {
        queue: Some(QueueRules {
            admit_per_minute: 600,
            verify_at_turn: ballot.is_none() && world.rng.one_in(2),
            draw: DrawRules::Public {
                beacon: Beacon::Test,
                pseudonym_key: [9; 32],
            },
        }),
        waiting_room_shard: world.rng.one_of(&tour.registrars),
        claimed_homes: plan.rules.claimed_homes,
        counts_mailboxes: plan.rules.counts_mailboxes,
        tour: Some(tour),
        ..examples::rules()
    };
    vary_phase(world, &mut plan.rules);
    let (event, shard, tour) = (plan.event, plan.rules.waiting_room_shard, plan.tour_id());
    add(world, plan);
    let buyers = (0..world.rng.one_of(&[0, 2, 3, 3])).map(BuyerId).collect();
    world.attempt(
        shard,
        Command::JoinQueue {
            event,
            buyers,
            mailboxes: Vec::new(),
        },
    );
    follow_phases(world, tour)
}

pub fn change_phase(world: &mut dyn Scenario) -> Option<()> {
    let mut plan = any_phase(world)?;
    let tour = plan.tour_id();
    vary_phase(world, &mut plan.rules);
    publish(world, plan, set_rules);
    follow_phases(world, tour)
}

fn vary_phase(world: &World, rules: &mut EventRules) -> Option<()> {
    let (rng, now) = (&world.rng, world.now);
    rules.sale = rng.weighted(&[(1, Sale::Paused), (1, Sale::Closed), (10, Sale::Scheduled)]);
    rules.opens_at = now.plus_ms(rng.one_of(&[0, 0, 5_000]));
    let phase = rules.tour.as_mut()?.phase.as_mut()?;
    phase.ends_at = rng.one_of(&[now.plus_ms(15_000), now.plus_ms(90_000), NEVER]);
    phase.ceiling_percent = rng.one_of(&[0, 25, 50, 50, 99, ALL_PERCENT]);
    phase.ballot.as_mut()?.winners += rng.one_of(&[0, 1]);
    Some(())
}

/// Derives [`Tour::phases_until`], as the catalogue does.
fn follow_phases(world: &mut dyn Scenario, tour: EventId) -> Option<()> {
    let running = phases(world, tour).filter(|it| !it.rules.sale.is_over());
    let ends = running.filter_map(|it| Some(it.rules.phase()?.ends_at));
    let until = ends.max().unwrap_or_default();
    for mut night in nights(world, tour) {
        if night.rules.phases_until() != until {
            night.rules.tour.as_mut()?.phases_until = until;
            publish(world, night, set_rules);
        }
    }
    Some(())
}

pub fn join_with_codes(world: &mut dyn Scenario) -> Option<()> {
    let plan = any_phase(world).or_else(|| world.plan())?;
    let join = |_| {
        let code = world.rng.one_of(&[1, 2, 3, u64::MAX]);
        let buyer = BuyerId(world.rng.below(8) as u128);
        (buyer, if world.is_unusual(12) { 0 } else { code })
    };
    let (event, joins) = (plan.event, Vec::from_iter((0..world.rng.below(4)).map(join)));
    let shard = plan.rules.waiting_room_shard;
    let mailboxes = joins.iter().map(|it| super::events::mailbox_of(it.0)).collect();
    world.attempt(
        shard,
        Command::JoinWithCodes {
            event,
            joins,
            mailboxes,
        },
    )
}

fn record_ballot_mails(world: &mut dyn Scenario) -> Option<()> {
    let plan = any_phase(world).or_else(|| world.plan())?;
    if let Some(ballot) = plan.rules.ballot().filter(|_| !world.rng.one_in(4)) {
        world.now = world.now.max(ballot.closes_at).plus_ms(100);
        draw_in(world, plan.rules.waiting_room_shard);
    }
    let positions = || {
        if world.is_unusual(8) {
            vec![u32::MAX]
        } else {
            world.rng.some_of(vec![2, 0, 1])
        }
    };
    let (event, won, lost) = (plan.event, positions(), positions());
    let shard = plan.rules.waiting_room_shard;
    world.attempt(shard, Command::RecordBallotMails { event, won, lost })
}

/// Records a rollback in the shard of a waiting room, and decides about its draw.
fn decide_lost_draw(world: &mut dyn Scenario) -> Option<()> {
    let plan = any_phase(world).or_else(|| world.plan())?;
    let (event, shard) = (plan.event, plan.rules.waiting_room_shard);
    let closes_at = plan.rules.ballot().map_or(world.now, |it| it.closes_at);
    let mut published = PublishedDraw {
        root: [0; 32],
        round: Beacon::Test.deciding_round(closes_at) + u64::from(world.is_unusual(6)),
    };
    // A copy of the waiting room shows the root that closing it would publish.
    if let Some(mut room) = world.shard(shard).waiting_room(event).cloned() {
        room.step(&plan.rules, version::NEWEST, closes_at);
        published.root = room.closed_roster().map_or([0; 32], |it| it.root);
    }
    if !world.rng.one_in(4) {
        let mark = world.rng.one_of(&[0, 1, u32::MAX]);
        world.attempt(shard, Command::RecordRollback { mark });
        world.now = world.now.max(closes_at).plus_ms(100);
        world.attempt(shard, Command::Tick);
    }
    let published = world.rng.one_in(2).then_some(published);
    world.attempt(shard, Command::DecideLostDraw { event, published })
}
