//! The shards of one sale, and the checks after each command.

use std::collections::{BTreeMap, BTreeSet};

use ledger::agreement::disagreements;
use ledger::events::AreaKind::{Admission, Extra};
use ledger::events::{EventPlan, ReturnTerms, SectionPlan};
use ledger::messages::Message;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::PaymentRef;
use ledger::quotas::{Claimant, Counter};
use ledger::repair::ProviderPayment;
use ledger::seats::{Ticket, TicketState};
use ledger::step::Step;
use ledger::vouchers::{Discount, Voucher, VoucherCodes};
use ledger::*;
use test_ledger::actions::areas::added;
use test_ledger::commands::install;
use test_ledger::names::*;
use test_ledger::plan::*;
use test_ledger::{Mix, Scenario, World, restored};

use super::{exchanges, locked_trade_in};

pub const SHARDS: [ShardId; 3] = [ShardId(1), ShardId(2), ShardId(3)];
/// Places of each section.
pub const PLACES: u16 = 3;
const KEPT_SHARE: u16 = 1_000;
/// The card of most payments.
const CARD: Instrument = Instrument(1);
const BUYER_MAX: u16 = 3;
const VOUCHER_MAX: u32 = 3;
const MIX: Mix = Mix {
    buyers: 6,
    first_office_buyer: 5,
    blind_leg_odds: 2,
    durations_ms: &[20_000, 40_000, 90_000],
    amount: |rng| rng.one_of(&[0, 999, 1_999, 2_999]),
    ..Mix::ORDINARY
};

pub struct Sale {
    pub world: World,
    pub committed: BTreeSet<&'static str>,
    /// People whom the box office has served, so that no limit binds them.
    unlimited: BTreeSet<BuyerId>,
    /// Tickets that the organizer has refunded, whatever their state.
    refunded: BTreeSet<TicketId>,
    /// Payments that the provider has authorized and not returned, by reference.
    pub payments: BTreeMap<PaymentRef, ProviderPayment>,
    /// Whether entries were lost. `repair.rs` then has the checks.
    pub has_lost_entries: bool,
    pub homes: BTreeMap<Claimant, ShardId>,
    /// The holder who has returned each ticket.
    returned: BTreeMap<TicketId, BuyerId>,
}

impl Scenario for Sale {
    fn world(&self) -> &World {
        &self.world
    }

    fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    fn home(&mut self, plan: &EventPlan, buyer: BuyerId, first_leg: ShardId) -> ShardId {
        match plan.event {
            EVENT => self.introduce(Claimant::Person(buyer), first_leg),
            _ => first_leg,
        }
    }

    fn send(&mut self, shard: ShardId, command: Command) -> Outcome {
        let command = &command;
        if let Command::Acknowledge { .. } = command {
            return self.world.apply(shard, command);
        }
        self.prepare(shard, command);
        let pending: Vec<_> = self.world.shard(shard).pending_transactions().cloned().collect();
        let before: Vec<TicketId> = self.orders(OrderPhase::Paid).flat_map(Order::tickets).collect();
        let outcome = self.world.apply(shard, command);
        let ledger = &mut self.world.shards[usize::from(shard.0) - 1];
        let decided = pending
            .iter()
            .filter_map(|it| Some((&it.command, &ledger.outcome_of(it.number)?.outcome)));
        for decision in decided.chain([(command, &outcome)]) {
            if let (
                Command::ReturnTickets {
                    tickets,
                    holder: Some(holder),
                    ..
                },
                Ok(Acceptance::Payment { .. }),
            ) = decision
            {
                self.returned
                    .extend(tickets.iter().filter(|it| before.contains(it)).map(|it| (*it, *holder)));
            }
        }
        if self.world.rng.one_in(10) {
            *ledger = restored(ledger);
        }
        if !self.has_lost_entries {
            self.check_limits();
            self.check_tickets();
            self.check_agreement();
        }
        outcome
    }
}

impl Sale {
    pub fn new(seed: u64) -> Self {
        let mut world = World::seeded(3, seed, MIX);
        let price = || world.amount();
        let mut plan = event(vec![
            seated(1, 1, PLACES, price()),
            seated(2, 1, PLACES, price()),
            standing(3, PLACES.into(), price()),
            standing(2, PLACES.into(), price()),
        ]);
        // Two areas that share a pool, and an extra.
        if seed % 4 == 3 {
            let pool = [(0, PLACES.into())];
            let areas = [(2, Admission, &pool[..]), (2, Admission, &pool), (3, Extra, &[])];
            plan.sections.extend(areas.map(|(shard, kind, pools)| SectionPlan {
                area: Some(added(kind, pools)),
                ..standing(shard, PLACES.into(), price())
            }));
        }
        let terms = Some(ReturnTerms {
            kept_share: KEPT_SHARE,
            as_credit: false,
        });
        let rules = &mut plan.rules;
        (rules.after_sale.returns, rules.after_sale.resale) = (terms, terms);
        (rules.buyer_seats_max, rules.hold_ms, rules.claimed_homes) = (BUYER_MAX, 60_000, true);
        rules.release_window_ms = world.rng.one_of(&[0, 0, 2_000]);
        rules.vouchers = vec![Voucher {
            number: 1,
            name: String::new(),
            codes: VoucherCodes::Common("CODE".into()),
            discount: Discount::Share(5_000),
            sections: Vec::new(),
            seats: Vec::new(),
            tickets_max: VOUCHER_MAX,
            tickets_each_max: 2,
            opens_at: None,
            ends_at: None,
        }];
        let (version, second) = (version::NEWEST, exchanges::second_date(&plan));
        world.apply_everywhere(&Command::SetVersion { version });
        for plan in [plan, second] {
            world.apply_everywhere(&install(plan.clone()));
            world.plans.push(plan);
        }
        world.log = Some(Vec::new());
        Self {
            world,
            committed: BTreeSet::new(),
            unlimited: BTreeSet::new(),
            refunded: BTreeSet::new(),
            payments: BTreeMap::new(),
            has_lost_entries: false,
            homes: BTreeMap::new(),
            returned: BTreeMap::new(),
        }
    }

    pub fn orders(&self, phase: OrderPhase) -> impl Iterator<Item = &Order> {
        self.world.orders().filter(move |it| it.phase() == phase)
    }

    /// All tickets with their holders.
    pub fn tickets(&self, state: TicketState) -> Vec<Ticket> {
        let all = self.world.tickets();
        all.filter(|ticket| ticket.state == state).collect()
    }

    /// Claims a home at shard 1, and tells `shard` about it, as the API does.
    pub fn introduce(&mut self, claimant: Claimant, shard: ShardId) -> ShardId {
        let home = *self.homes.entry(claimant).or_insert(shard);
        for (at, wanted) in [(SHARDS[0], shard), (shard, home)] {
            let claims = vec![(claimant, wanted)];
            let claimed = self.world.apply(at, &Command::ClaimHomes { event: EVENT, claims });
            assert_eq!(
                claimed,
                Ok(Acceptance::HomesClaimed { homes: vec![home] }),
                "the first claim holds"
            );
        }
        home
    }

    fn introduce_at(&mut self, person: BuyerId, tickets: &[TicketId]) {
        for ticket in tickets {
            self.introduce(Claimant::Person(person), ticket.shard());
        }
    }

    /// Makes the claims that the API makes before a command, and records the exceptions that the checks have to allow
    /// after it.
    fn prepare(&mut self, shard: ShardId, command: &Command) {
        match command {
            Command::OpenOrder(open) if open.office.is_some() => {
                self.unlimited.insert(open.buyer);
            }
            Command::SplitOrder(split) => {
                self.unlimited.insert(split.buyer);
                self.introduce(Claimant::Person(split.buyer), shard);
            }
            Command::ChangeBuyer(change) => {
                self.introduce(Claimant::Person(change.to), shard);
            }
            Command::StartPayment {
                instrument: Some(card), ..
            } => {
                self.introduce(Claimant::Card(*card), shard);
            }
            Command::AcceptTickets { tickets, buyer } => self.introduce_at(*buyer, tickets),
            Command::GiveTickets { tickets, to, .. } => {
                self.unlimited.insert(*to);
                self.introduce_at(*to, tickets);
            }
            Command::RefundTickets { tickets, .. } => self.refunded.extend(tickets),
            // A received ticket counts nowhere for a moment while a clerk moves it to another shard (ADR 0106).
            Command::MoveTickets(moved) => {
                let buyer = self.world.shard(shard).order(moved.order).map(|it| it.buyer);
                let named = self.world.tickets().filter(|it| moved.tickets.contains(&it.id));
                let holders = named.map(|ticket| ticket.buyer);
                self.unlimited.extend(holders.filter(|it| Some(*it) != buyer));
            }
            Command::ExchangeTickets(exchange) if exchange.event == EVENT => {
                self.unlimited.insert(exchange.value.buyer);
            }
            Command::Deliver { from, messages, .. } => self.record_commits(*from, shard, &messages[0]),
            _ => {}
        }
    }

    /// Records the steps that a message is about to commit.
    fn record_commits(&mut self, from: ShardId, to: ShardId, message: &Message) {
        let Message::Finish { transaction, committed } = message else {
            return;
        };
        let steps = self
            .world
            .shard(to)
            .prepared_steps()
            .filter(|it| (it.coordinator, it.transaction) == (from, *transaction) && committed.contains(&it.index));
        for step in steps.map(|it| &it.step) {
            self.committed.insert(step.kind());
            if let (Step::TradeIn(exchange), false) = (step, self.has_lost_entries) {
                locked_trade_in::disturb_and_commit(self.world.clone(), exchange);
            }
        }
    }

    pub fn total(&self, counter: Counter) -> u32 {
        self.world.shards.iter().map(|it| it.own_count(EVENT, counter)).sum()
    }

    fn check_limits(&self) {
        assert!(self.total(Counter::Voucher(1)) <= VOUCHER_MAX);
        assert!(self.total(Counter::Of(Claimant::Card(CARD))) <= 2 * u32::from(BUYER_MAX));
        for person in self.people() {
            assert!(
                self.total(Counter::Code {
                    voucher: 1,
                    holder: person.0
                }) <= 2
            );
        }
    }

    fn people(&self) -> impl Iterator<Item = BuyerId> {
        self.homes.keys().filter_map(|it| match it {
            Claimant::Person(person) => Some(*person),
            Claimant::Card(_) => None,
        })
    }

    fn check_tickets(&self) {
        let valid = self.tickets(TicketState::Valid);
        let is_pooled = |it: &&Ticket| {
            let area = self.world.plans[0].area(it.section.section);
            it.section.event == EVENT && area.is_some_and(|area| !area.pools.is_empty())
        };
        assert!(
            valid.iter().filter(is_pooled).count() <= PLACES.into(),
            "the pool is oversold"
        );
        for ticket in &valid {
            let same = valid
                .iter()
                .filter(|it| (it.section, it.seat) == (ticket.section, ticket.seat));
            assert!(
                same.count() <= ticket.seat.map_or(PLACES.into(), |_| 1),
                "oversold: {ticket:?}"
            );
        }
        for ticket in self
            .tickets(TicketState::Void)
            .iter()
            .filter(|it| !self.refunded.contains(&it.id))
        {
            let scans = self.world.shard(ticket.id.shard()).tickets().scans(ticket);
            assert!(scans.is_empty(), "used, and returned, moved or resold: {ticket:?}");
            let returned_by = self.returned.get(&ticket.id);
            assert!(
                returned_by.is_none_or(|it| *it == ticket.buyer),
                "returned and transferred: {ticket:?}"
            );
        }
    }

    fn check_agreement(&self) {
        let ledgers = self.world.ledgers();
        let Some(differences) = disagreements(&ledgers, EVENT) else {
            return;
        };
        assert_eq!(differences, [""; 0]);
        exchanges::check(&ledgers);
        for person in self.people().filter(|it| !self.unlimited.contains(it)) {
            assert!(
                self.total(Counter::Of(Claimant::Person(person))) <= BUYER_MAX.into(),
                "{person:?} is above the limit"
            );
        }
        for order in self.orders(OrderPhase::Held).filter(|it| self.world.now < it.until) {
            for (leg, part) in (0..).zip(order.legs.iter()) {
                let key = LegKey { order: order.id, leg };
                assert!(
                    self.world.shard(part.shard).seats().leg(key).is_some(),
                    "{key:?} has lost its seats"
                );
            }
        }
    }
}
