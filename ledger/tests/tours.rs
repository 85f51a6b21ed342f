//! Goal (P7): the nights of a tour on three shards share their limits, and its phases keep to their times, shares and
//! codes.
//!
//! Method: one seed is a sale of a tiny tour, which gains nights and phases meanwhile. Messages are delivered one at a
//! time, and a shard is often replaced by its snapshot. `LEDGER_SALES` sets the number of seeds.

use std::collections::{BTreeMap, BTreeSet};

use ledger::agreement::disagreements;
use ledger::command::{CloseReason, QueuePass};
use ledger::events::{EventPlan, Sale};
use ledger::payments::PaymentResult;
use ledger::queue::JoinRefusal;
use ledger::quotas::{Claimant, Counter};
use ledger::seats::Counts;
use ledger::*;
use test_ledger::actions::{events, orders, payments, tickets, tours};
use test_ledger::commands::{install, new_order, set_rules};
use test_ledger::plan::{seated, standing};
use test_ledger::{Action, Mix, Scenario, World, restored, seeds};

const SEEDS: u64 = 40;
const REGISTRAR: ShardId = ShardId(1);
const BUYER_MAX: u32 = 3;
const MIX: Mix = Mix {
    buyers: 6,
    first_office_buyer: 6,
    durations_ms: &[20_000, 90_000],
    ..Mix::ORDINARY
};

const STEPS: &[(usize, Action<TourSale>)] = &[
    (16, |it| orders::open(it).map(drop)),
    (3, |it| orders::hold_missing_legs(it)),
    (1, |it| orders::close(it)),
    (1, |it| orders::change_buyer(it)),
    (6, |it| payments::start_by_card(it)),
    (10, TourSale::call_provider),
    (3, |it| tickets::offer(it)),
    (3, |it| tickets::accept_together(it)),
    (1, |it| tickets::refund(it)),
    (1, |it| tours::add_night(it)),
    (1, |it| tours::add_phase(it)),
    (2, |it| tours::change_phase(it)),
    (3, |it| tours::join_with_codes(it)),
    (1, |it| events::repeat(it, 20)),
    (1, TourSale::hoard),
    (1, TourSale::change_night),
    (4, TourSale::wait),
    (1, TourSale::check_stock),
];

struct TourSale {
    world: World,
    /// The phase of each order that a buyer has asked for; 0 for none.
    phases: BTreeMap<OrderId, u8>,
    /// The deadline of the pass of each such order.
    passes_until: BTreeMap<OrderId, Timestamp>,
    /// The earlier order of each replacement.
    replaced: BTreeMap<OrderId, OrderId>,
    holders: BTreeMap<(EventId, u64), BuyerId>,
}

impl Scenario for TourSale {
    fn world(&self) -> &World {
        &self.world
    }

    fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    fn home(&mut self, plan: &EventPlan, buyer: BuyerId, first_leg: ShardId) -> ShardId {
        self.introduce(plan.event, Claimant::Person(buyer), first_leg)
    }

    fn send(&mut self, shard: ShardId, command: Command) -> Outcome {
        self.prepare(shard, &command);
        let before = self.world.shard(shard).clone();
        let outcome = self.world.apply(shard, &command);
        let after = self.world.shard(shard);
        self.check_new_orders(&before, after);
        self.check_paused_turns(&before, after);
        self.check_shares(&before, after);
        self.check_limits();
        if let (Command::JoinWithCodes { event, joins, .. }, Ok(Acceptance::QueueJoined { indexes })) =
            (&command, &outcome)
        {
            self.check_codes(&before, *event, joins, indexes);
        }
        if self.world.rng.one_in(20) {
            *self.world.shard_mut(shard) = restored(self.world.shard(shard));
        }
        outcome
    }
}

fn taken(counts: Counts) -> u32 {
    counts.held + counts.pinned + counts.sold
}

impl TourSale {
    fn new(seed: u64) -> Self {
        let mut world = World::seeded(3, seed, MIX);
        let sections = vec![seated(1, 1, 6, 9), standing(2, 5, 9), seated(3, 1, 4, 9)];
        let mut plan = examples::event(EventId(1), sections);
        let rules = &mut plan.rules;
        (rules.buyer_seats_max, rules.hold_ms) = (BUYER_MAX as u16, 20_000);
        rules.claimed_homes = true;
        rules.release_window_ms = world.rng.one_of(&[0, 0, 2_000]);
        let version = version::NEWEST;
        world.apply_everywhere(&Command::SetVersion { version });
        world.apply_everywhere(&install(plan.clone()));
        world.plans.push(plan);
        Self {
            world,
            phases: BTreeMap::new(),
            passes_until: BTreeMap::new(),
            replaced: BTreeMap::new(),
            holders: BTreeMap::new(),
        }
    }

    fn play(&mut self) {
        if self.world.rng.one_in(2) {
            tours::add_night(self);
            tours::add_phase(self);
        }
        for _ in 0..150 {
            self.world.rng.weighted(STEPS)(self);
            while !self.world.rng.one_in(5) && events::relay(self, 1, false).is_some() {}
        }
        self.check_stock();
    }

    fn nights(&self) -> impl Iterator<Item = &EventPlan> {
        self.world.plans.iter().filter(|it| !it.is_phase())
    }

    /// Claims a home at the registrar, and tells `shard` about it, as the API does.
    fn introduce(&mut self, event: EventId, claimant: Claimant, shard: ShardId) -> ShardId {
        [REGISTRAR, shard].into_iter().fold(shard, |wanted, at| {
            let claims = vec![(claimant, wanted)];
            match self.world.apply(at, &Command::ClaimHomes { event, claims }) {
                Ok(Acceptance::HomesClaimed { homes }) => homes[0],
                other => panic!("{other:?}"),
            }
        })
    }

    /// Makes the claims that the API makes before a command, and records the phases of orders.
    fn prepare(&mut self, shard: ShardId, command: &Command) -> Option<()> {
        let (order, claimant) = match command {
            Command::OpenOrder(open) if open.office.is_none() => {
                self.phases.insert(open.order, QueuePass::phase_of(open.pass));
                self.passes_until.extend(open.pass.map(|it| (open.order, it.until)));
                self.replaced.extend(open.instead_of.map(|it| (open.order, it)));
                return None;
            }
            Command::AcceptTickets { tickets, buyer } => {
                let named = self.world.tickets().filter(|it| tickets.contains(&it.id));
                for ticket in named.collect::<Vec<_>>() {
                    let person = Claimant::Person(*buyer);
                    self.introduce(ticket.section.event, person, ticket.id.shard());
                }
                return None;
            }
            Command::ChangeBuyer(change) => (change.order, Claimant::Person(change.to)),
            Command::StartPayment { order, instrument, .. } => (*order, Claimant::Card((*instrument)?)),
            _ => return None,
        };
        let event = self.world.shard(shard).order(order)?.event;
        self.introduce(event, claimant, shard);
        Some(())
    }

    fn call_provider(&mut self) -> Option<()> {
        let due = self.world.due_call()?;
        let reference = format!("{} {}", due.order, due.attempt).into();
        payments::answer(self, &due, PaymentResult::Done { reference })
    }

    /// One buyer reserves and cancels at any nights, often enough for a cooldown.
    fn hoard(&mut self) -> Option<()> {
        let buyer = self.world.buyer();
        let phase = tours::any_phase(&self.world).and_then(|it| it.rules.phase().copied());
        for _ in 0..=limits::UNPAID_ORDERS_MAX {
            let plan = self.world.plan()?;
            let legs = self.world.legs(&plan, 1, None)?;
            let home = self.home(&plan, buyer, legs[0].shard);
            let mut open = new_order(self.world.new_order_id(home), plan.event, buyer, legs);
            open.pass = phase.map(|it| QueuePass {
                index: QueuePass::index_in(it.number, buyer.0 as u64),
                until: self.world.now.plus_ms(60_000),
                nobody_waits: true,
            });
            let (order, why) = (orders::open_order(self, open)?, CloseReason::Cancelled);
            self.attempt(home, Command::CloseOrder { order, buyer, why })?;
        }
        Some(())
    }

    fn change_night(&mut self) -> Option<()> {
        let mut night = self.world.plan()?;
        let sales = [(1, Sale::Paused), (1, Sale::Closed), (6, Sale::Open)];
        night.rules.sale = self.world.rng.weighted(&sales);
        events::publish(self, night, set_rules);
        Some(())
    }

    fn wait(&mut self) -> Option<()> {
        self.world.now.0 += self.world.rng.one_of(&[3_000, 3_000, 16_000]);
        self.send_to_all(&Command::Tick);
        Some(())
    }

    /// A buyer's order opens only in a running phase or after all phases, and never during a cooldown at any night.
    fn check_new_orders(&self, before: &Ledger, after: &Ledger) {
        let is_new = |id| before.order(id).is_none();
        for order in after.orders().into_iter().filter(|it| is_new(it.id)) {
            let Some(&number) = self.phases.get(&order.id) else {
                continue;
            };
            assert_eq!(order.phase_number(), number);
            let (night, now) = (&after.event(order.event).unwrap().plan, after.now());
            assert_eq!(night.rules.sale, Sale::Open);
            match after.phase(order.event, number).map(|it| &it.rules) {
                None => assert!(number == 0 && night.rules.phases_until() <= now),
                Some(rules) => {
                    let times = rules.opens_at..rules.phase().unwrap().ends_at;
                    let is_running = rules.sale == Sale::Scheduled && times.contains(&now);
                    assert!(is_running, "{order:?} was opened outside its phase");
                }
            }
            for night in self.nights() {
                let pause = before.paused_until(night.event, order.buyer);
                assert!(pause.is_none_or(|until| until <= now), "{order:?}");
            }
        }
    }

    /// A pause leaves each turn the time that it had, unless a cooldown ends it. A turn begins only with an order in
    /// its phase, for which a night has to be open, and lasts as long as the pass of that order.
    fn check_paused_turns(&self, before: &Ledger, after: &Ledger) {
        let paused = after.all_phases().map(|it| it.event);
        for phase in paused.filter(|it| before.pause(*it).is_some()) {
            let number = before.event(phase).unwrap().plan.rules.phase().unwrap().number;
            let mut opened = Vec::from_iter(after.orders());
            opened.retain(|it| before.order(it.id).is_none() && self.phases.get(&it.id) == Some(&number));
            for person in (1..MIX.first_office_buyer as u128).map(BuyerId) {
                let left_ms = |of: &Ledger| {
                    let at = of.pause(phase).map_or(of.now(), |it| it.since);
                    let session = of.buyer(phase, person).session;
                    session.map_or(0, |it| it.until.since_ms(at))
                };
                let is_ended = after.pause(phase).is_some() && left_ms(after) == 0;
                let until = after.buyer(phase, person).session.map(|it| it.until);
                let mut own = opened.iter().filter(|it| it.buyer == person);
                let has_begun = left_ms(before) == 0 && own.any(|it| self.passes_until.get(&it.id).copied() == until);
                assert!(is_ended || has_begun || left_ms(after) == left_ms(before), "{person:?}");
            }
        }
    }

    /// A leg of a phase never takes its section above the ceiling, except while it replaces seats. Other orders and
    /// changes of the rules can.
    fn check_shares(&self, before: &Ledger, after: &Ledger) {
        let legs = after.seats().legs().into_iter();
        for leg in legs.filter(|it| before.seats().leg(it.key).is_none()) {
            let number = self.phases.get(&leg.key.order);
            let Some(phase) = number.and_then(|it| after.phase(leg.event, *it)) else {
                continue;
            };
            let (event, section) = (leg.event, leg.section);
            let key = SectionKey { event, section };
            let counts = |of: &Ledger| of.seats().section(key).unwrap().counts();
            let percent = u32::from(phase.rules.phase().unwrap().ceiling_percent);
            let earlier = before.seats().legs().into_iter();
            let earlier =
                earlier.filter(|it| it.section == section && self.replaced.get(&leg.key.order) == Some(&it.key.order));
            let returning: u32 = earlier.map(|it| u32::from(it.seats.count())).sum();
            let allowed = (taken(counts(before)) + returning).max(counts(after).capacity() * percent / 100);
            assert!(taken(counts(after)) <= allowed, "{leg:?} exceeds the share");
        }
    }

    fn check_limits(&self) {
        let ledgers = self.world.ledgers();
        let total = |claimant| {
            let of_night = |night: &EventPlan| {
                let own = |it: &&Ledger| it.own_count(night.event, Counter::Of(claimant));
                ledgers.iter().map(own).sum::<u32>()
            };
            self.nights().map(of_night).sum::<u32>()
        };
        assert!(total(Claimant::Card(Instrument(1))) <= 2 * BUYER_MAX);
        for night in self.nights() {
            match disagreements(&ledgers, night.event) {
                Some(differences) => assert_eq!(differences, [""; 0]),
                None => return,
            }
        }
        for person in (1..MIX.first_office_buyer as u128).map(BuyerId) {
            let tickets = total(Claimant::Person(person));
            assert!(tickets <= BUYER_MAX, "{person:?} has {tickets} tickets");
        }
    }

    /// A code admits one person, and refuses only the others who use it.
    fn check_codes(&mut self, before: &Ledger, event: EventId, joins: &[(BuyerId, u64)], indexes: &[u64]) {
        let roster = before.waiting_room(event).unwrap().roster();
        let mut joined: BTreeSet<_> = roster.iter().collect();
        for ((buyer, code), index) in joins.iter().zip(indexes) {
            let is_refused = !joined.contains(buyer) && self.holders.entry((event, *code)).or_insert(*buyer) != buyer;
            assert_eq!(
                *index == JoinRefusal::CodeUsed.to_number(),
                is_refused,
                "{buyer:?} with {code}"
            );
            joined.extend((!is_refused).then_some(buyer));
        }
    }

    /// Once the shards have the newest plans and all reports, the waiting room of a phase counts the seats within its
    /// share. A paused night pauses it exactly if no open night has any.
    fn check_stock(&mut self) -> Option<()> {
        for plan in self.world.plans.clone() {
            self.send_to_all(&install(plan));
        }
        // Holds that end meanwhile cause further reports.
        let is_reported = |it: &Ledger| {
            let mut events = it.events();
            events.all(|state| it.seats().stock_due(state.plan.event).is_none())
        };
        loop {
            while events::relay(self, 1, false).is_some() {}
            if self.world.shards.iter().all(is_reported) {
                break;
            }
            self.world.now.0 += 1_000;
            self.send_to_all(&Command::Tick);
        }
        let phases = tours::phases(&self.world, EventId(1));
        for phase in phases.filter(|it| !it.rules.has_phase_ended(self.world.now)) {
            let percent = u32::from(phase.rules.phase()?.ceiling_percent);
            let mut available = 0;
            // A phase whose nights are all paused keeps counting their seats.
            let is_any_open = self.nights().any(|it| it.rules.sale == Sale::Open);
            let counted = if is_any_open { Sale::Open } else { Sale::Paused };
            for night in self.nights().filter(|it| it.rules.sale == counted) {
                let shards = self.world.shards.iter();
                for section in shards.flat_map(|it| it.seats().sections(night.event)) {
                    let ceiling = section.counts().capacity() * percent / 100;
                    available += ceiling.saturating_sub(taken(section.counts()));
                }
            }
            let shard = self.world.shard(phase.rules.waiting_room_shard);
            let status = shard.waiting_room(phase.event).unwrap().status(&phase.rules);
            assert_eq!(status.available, u64::from(available), "{:?}", phase.event);
            let can_sell = is_any_open && available > 0;
            let waits_for_night = !can_sell && self.nights().any(|it| it.rules.sale == Sale::Paused);
            let is_paused = phase.rules.sale == Sale::Paused || waits_for_night;
            assert_eq!(shard.pause(phase.event).is_some(), is_paused, "{:?}", phase.event);
        }
        Some(())
    }
}

fn run(seed: u64) -> Result<TourSale, String> {
    seeds::run(seed, TourSale::new(seed), TourSale::play)
}

#[test]
fn a_tour_keeps_its_limits_and_phases_across_shards() {
    let mut missing = vec![
        "BuyerSeatsMax",
        "InstrumentSeatsMax",
        "UnpaidOrdersMax",
        "NotEnoughSeats",
        "PassRequired",
        "PassExpired",
        "QueueClosed",
    ];
    for seed in 0..seeds::variable("LEDGER_SALES").unwrap_or(SEEDS) {
        let sale = run(seed).unwrap_or_else(|log| panic!("{log}"));
        for (.., outcome) in sale.world.entries() {
            missing.retain(|name| !format!("{outcome:?}").contains(name));
        }
    }
    assert_eq!(missing, [""; 0], "limits that were never reached");
}

#[test]
#[cfg(debug_assertions)]
fn planted_bugs_of_tours_are_detected() {
    use probes::Bug;
    let bugs = [
        Bug::EndedPhaseAdmits,
        Bug::ShareExceeded,
        Bug::SecondAllowance,
        Bug::CodeJoinsTwice,
    ];
    seeds::assert_detected(&bugs, SEEDS, |seed| run(seed).is_err());
}
