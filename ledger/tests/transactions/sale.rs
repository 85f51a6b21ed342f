//! The shards of one sale, and the checks after each command.

use std::collections::{BTreeMap, BTreeSet};

use ledger::agreement::disagreements;
use ledger::event::{EventPlan, ReturnTerms};
use ledger::message::Message;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::quota::{Claimant, Counter};
use ledger::repair::ProviderPayment;
use ledger::seats::{Ticket, TicketState};
use ledger::step::Step;
use ledger::vouchers::{Discount, Voucher, VoucherCodes};
use ledger::*;

use super::{exchanges, locked_trade_in};
use crate::common::names::*;
use crate::common::plan::*;
use crate::common::rng::Rng;
use crate::common::world::{World, restored};

pub const SHARDS: [ShardId; 3] = [ShardId(1), ShardId(2), ShardId(3)];
/// Places of each section.
pub const PLACES: u16 = 3;
pub const KEPT_SHARE: u16 = 1_000;
/// The card of all payments that name one.
pub const CARD: Instrument = Instrument(1);
const BUYER_MAX: u16 = 3;
const VOUCHER_MAX: u32 = 3;

pub struct Sale {
    pub rng: Rng,
    pub world: World,
    pub plan: EventPlan,
    pub committed: BTreeSet<&'static str>,
    /// People whom the box office has served, so that no limit binds them.
    pub unlimited: BTreeSet<BuyerId>,
    /// Tickets that the organizer has refunded, whatever their state.
    pub refunded: BTreeSet<TicketId>,
    /// Payments that the provider has authorized and not returned, by reference.
    pub payments: BTreeMap<String, ProviderPayment>,
    /// Whether entries were lost. `repair.rs` then has the checks.
    pub has_lost_entries: bool,
    pub homes: BTreeMap<Claimant, ShardId>,
    /// Who has returned a ticket.
    returned: BTreeMap<TicketId, BuyerId>,
}

impl Sale {
    pub fn new(seed: u64) -> Self {
        let mut rng = Rng(seed);
        let mut price = || [0, 999, 1_999, 2_999][rng.below(4)];
        let mut plan = event(vec![
            seated(1, 1, PLACES, price()),
            seated(2, 1, PLACES, price()),
            standing(3, PLACES.into(), price()),
            standing(2, PLACES.into(), price()),
        ]);
        let terms = Some(ReturnTerms {
            kept_share: KEPT_SHARE,
            as_credit: false,
        });
        let rules = &mut plan.rules;
        (rules.after_sale.returns, rules.after_sale.resale) = (terms, terms);
        (rules.buyer_seats_max, rules.hold_ms, rules.claimed_homes) = (BUYER_MAX, 60_000, true);
        rules.release_window_ms = [0, 0, 2_000][rng.below(3)];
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
        let mut world = World::new(3);
        world.now = Timestamp(10_000);
        world.apply_everywhere(&Command::InstallEvent(Box::new(plan.clone())));
        let second = exchanges::second_date(&plan);
        world.apply_everywhere(&Command::InstallEvent(Box::new(second)));
        world.log = Some(Vec::new());
        Self {
            rng,
            world,
            plan,
            committed: BTreeSet::new(),
            unlimited: BTreeSet::new(),
            refunded: BTreeSet::new(),
            payments: BTreeMap::new(),
            has_lost_entries: false,
            homes: BTreeMap::new(),
            returned: BTreeMap::new(),
        }
    }

    pub fn orders(&self, phase: OrderPhase) -> Vec<Order> {
        let all = self.world.shards.iter().flat_map(Ledger::orders);
        all.filter(|order| order.phase() == phase)
            .cloned()
            .collect()
    }

    /// All tickets with their holders.
    pub fn tickets(&self, state: TicketState) -> Vec<Ticket> {
        let all = self.world.shards.iter().flat_map(|ledger| {
            ledger
                .tickets()
                .sorted()
                .into_iter()
                .filter_map(|it| ledger.tickets().get(it.id))
        });
        all.filter(|ticket| ticket.state == state).collect()
    }

    /// Claims a home at shard 1, and tells `shard` about it, as the API does.
    pub fn introduce(&mut self, claimant: Claimant, shard: ShardId) -> ShardId {
        let home = *self.homes.entry(claimant).or_insert(shard);
        for (at, wanted) in [(SHARDS[0], shard), (shard, home)] {
            let claims = vec![(claimant, wanted)];
            let claimed = self.world.apply(
                at,
                &Command::ClaimHomes {
                    event: EVENT,
                    claims,
                },
            );
            assert_eq!(
                claimed,
                Ok(Receipt::HomesClaimed { homes: vec![home] }),
                "the first claim holds"
            );
        }
        home
    }

    pub fn send(&mut self, shard: ShardId, command: &Command) -> Option<()> {
        let pending: Vec<_> = self
            .world
            .shard(shard)
            .pending_transactions()
            .cloned()
            .collect();
        let before: Vec<TicketId> = self
            .orders(OrderPhase::Paid)
            .iter()
            .flat_map(Order::tickets)
            .collect();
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
                Ok(Receipt::Payment { .. }),
            ) = decision
            {
                self.returned.extend(
                    tickets
                        .iter()
                        .filter(|it| before.contains(it))
                        .map(|it| (*it, *holder)),
                );
            }
        }
        if self.rng.one_in(10) {
            *ledger = restored(ledger);
        }
        if !self.has_lost_entries {
            self.check_limits();
            self.check_tickets();
            self.check_agreement();
        }
        outcome.ok().map(drop)
    }

    /// Delivers the next message of a random outbox. `None` if there is none.
    pub fn deliver(&mut self) -> Option<()> {
        let all = self.world.shards.iter().flat_map(|from| {
            from.outboxes().filter_map(|(to, it)| {
                Some((from.shard(), to, it.first(), it.messages().next()?.clone()))
            })
        });
        let all = all.filter(|it| self.world.shard(it.1).closed_since().is_none());
        let (from, to, first, message) = self.pick(all.collect())?;
        if let Message::Finish {
            transaction,
            committed,
        } = &message
        {
            let steps = self.world.shard(to).prepared_steps().filter(|it| {
                (it.coordinator, it.transaction) == (from, *transaction)
                    && committed.contains(&it.index)
            });
            for step in steps.map(|it| &it.step) {
                self.committed.insert(step.kind());
                if let (Step::TradeIn(exchange), false) = (step, self.has_lost_entries) {
                    locked_trade_in::disturb_and_commit(self.world.clone(), exchange);
                }
            }
        }
        self.send(
            to,
            &Command::Deliver {
                from,
                first,
                messages: vec![message],
            },
        )
        .expect("no gap");
        self.world
            .apply(from, &Command::Acknowledge { to, through: first })
            .expect("it was sent");
        Some(())
    }

    pub fn pick<T>(&mut self, all: Vec<T>) -> Option<T> {
        let at = self.rng.below(all.len());
        all.into_iter().nth(at)
    }

    fn total(&self, counter: Counter) -> u32 {
        self.world
            .shards
            .iter()
            .map(|it| it.own_count(EVENT, counter))
            .sum()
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
            assert!(
                scans.is_empty(),
                "used, and returned, moved or resold: {ticket:?}"
            );
            let returned_by = self.returned.get(&ticket.id);
            assert!(
                returned_by.is_none_or(|it| *it == ticket.buyer),
                "returned and transferred: {ticket:?}"
            );
        }
    }

    fn check_agreement(&self) {
        let ledgers: Vec<&Ledger> = self.world.shards.iter().collect();
        let Some(wrong) = disagreements(&ledgers, EVENT) else {
            return;
        };
        assert_eq!(wrong, [""; 0]);
        exchanges::check(&ledgers);
        for person in self.people().filter(|it| !self.unlimited.contains(it)) {
            assert!(
                self.total(Counter::Of(Claimant::Person(person))) <= BUYER_MAX.into(),
                "{person:?} is above the limit"
            );
        }
        for order in self
            .orders(OrderPhase::Held)
            .iter()
            .filter(|it| self.world.now < it.until)
        {
            for (leg, part) in (0..).zip(order.legs.iter()) {
                let key = LegKey {
                    order: order.id,
                    leg,
                };
                assert!(
                    self.world.shard(part.shard).seats().leg(key).is_some(),
                    "{key:?} has lost its seats"
                );
            }
        }
    }
}
