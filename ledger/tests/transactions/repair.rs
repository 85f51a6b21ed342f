//! Goal (P1, P2, P4): the repair of one or two shards from copies that lag ends with shards that agree, sells no seat
//! twice, keeps the tickets of the other shards, and accounts for every payment.
//!
//! Method: a sale stops in the middle, and shards are replaced by the result of a part of their logs. With every other
//! seed the remaining shards keep working during the repair. Then the sale continues. `LEDGER_REPAIRS` sets the number
//! of seeds.

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use ledger::agreement::disagreements;
use ledger::command::RepairStep;
use ledger::events::Sale as SaleState;
use ledger::outcome::OrderPhase;
use ledger::payments::{AttemptState, PaymentKind};
use ledger::repair::{Finding, next_round};
use ledger::seats::{Ticket, TicketState};
use ledger::*;
use test_ledger::commands::install;
use test_ledger::names::EVENT;
use test_ledger::{Scenario, seeds};

use super::exchanges::SECOND_DATE;
use super::sale::{PLACES, SHARDS, Sale};

const SEEDS: u64 = 150;
const ROUNDS_MAX: usize = 60;

struct Repair {
    sale: Sale,
    lost: BTreeSet<ShardId>,
    findings: Vec<Finding>,
    /// Names of the steps and findings that have occurred.
    seen: BTreeSet<String>,
}

fn variant(value: &impl std::fmt::Debug) -> String {
    let text = format!("{value:?}");
    text.chars().take_while(char::is_ascii_alphabetic).collect()
}

impl Repair {
    fn play(&mut self, keeps_working: bool) {
        let start = self.sale.world.shards.clone();
        let steps = 20 + self.sale.world.rng.below(100);
        self.sale.act(steps);
        let paid = self.sale.orders(OrderPhase::Paid);
        let paid: Vec<TicketId> = paid.flat_map(|order| order.tickets()).collect();
        let mut tickets = self.sale.tickets(TicketState::Valid);
        tickets.retain(|ticket| paid.contains(&ticket.id));
        for _ in 0..1 + usize::from(self.sale.world.rng.one_in(4)) {
            let at = self.sale.world.rng.below(SHARDS.len());
            self.lose(start[at].clone());
        }
        self.repair(keeps_working);
        if !keeps_working {
            tickets.iter().for_each(|it| self.check_ticket(it));
        }
        self.check();
        let registrar = self.sale.world.shard(SHARDS[0]);
        let homes = &mut self.sale.homes;
        homes.retain(|claimant, _| registrar.home_of(EVENT, *claimant).is_some());
        self.sale.act(30);
        self.check();
    }

    /// Replaces a shard by a copy that lacks some of its newest entries.
    fn lose(&mut self, mut copy: Ledger) {
        let shard = copy.shard();
        let log = self.sale.world.entries().iter();
        let log: Vec<_> = log.filter(|entry| entry.0 == shard).collect();
        let lag_max = self.sale.world.rng.one_of(&[1, 4, 20, 100]);
        let kept = log.len().saturating_sub(self.sale.world.rng.below(lag_max));
        for (_, stamp, command, outcome) in &log[..kept] {
            assert_eq!(copy.apply(*stamp, command), *outcome);
        }
        copy.begin_generation(1);
        for (_, stamp, command, _) in &log[kept..] {
            if matches!(command, Command::OpenOrder(_) | Command::HoldLeg(_)) {
                let outcome = copy.clone().apply(*stamp, command);
                assert_eq!(outcome, Err(Rejection::Repairing));
            }
        }
        let lost = self.sale.world.shard_mut(shard);
        if self.lost.insert(shard) {
            assert!(copy.feed_sequence() > lost.feed_sequence());
            assert!(copy.seats().marks().0 > lost.seats().marks().0);
            *lost = copy;
        }
        self.sale.has_lost_entries = true;
    }

    fn repair(&mut self, keeps_working: bool) {
        let payments: Vec<_> = self.sale.payments.values().cloned().collect();
        for _ in 0..ROUNDS_MAX {
            let ledgers = self.sale.world.ledgers();
            let round = next_round(&ledgers, &payments, |_, _| SHARDS[0]);
            if round.steps.is_empty() && !round.waits {
                return;
            }
            round.findings.into_iter().for_each(|it| self.record(it));
            for (shard, step) in round.steps {
                self.seen.insert(variant(&step));
                let is_last = matches!(step, RepairStep::Open { .. });
                if keeps_working && self.sale.world.rng.one_in(3) {
                    self.sale.act_during_repair();
                }
                // After a rejection or a failover, the next round begins.
                let is_applied = self.sale.attempt(shard, Command::Repair(Box::new(step)));
                if is_applied.is_none() || !is_last && self.sale.world.rng.one_in(20) {
                    break;
                }
            }
            while (round.waits || self.sale.world.rng.one_in(2)) && self.sale.relay_one().is_some() {}
        }
        panic!("the repair does not end");
    }

    /// Does what the catalogue does with a finding.
    fn record(&mut self, finding: Finding) {
        if self.findings.contains(&finding) {
            return;
        }
        if let Some(measure) = finding.measure() {
            let known = self.sale.world.shard(SHARDS[2]).event(measure.event());
            let mut plan = known.expect("it is installed").plan.clone();
            measure.apply(&mut plan);
            // The organizer continues the sale at once.
            (plan.version, plan.rules.sale) = (plan.version + 1, SaleState::Open);
            let outcomes = self.sale.world.apply_everywhere(&install(plan));
            assert!(outcomes.iter().all(Result::is_ok));
        }
        self.seen.insert(variant(&finding));
        self.findings.push(finding);
    }

    fn is_listed(&self, id: OrderId) -> bool {
        self.findings.iter().any(|finding| match finding {
            Finding::LostSeats { order, .. }
            | Finding::LostPayment { order, .. }
            | Finding::Cancelled { order }
            | Finding::Refunded { order, .. } => *order == id,
            _ => false,
        })
    }

    /// A ticket that was valid before the loss is valid or listed, unless only lost shards have known it.
    fn check_ticket(&mut self, ticket: &Ticket) {
        let is_lost = |shard| self.lost.contains(&shard);
        let (has_order, has_seat) = (!is_lost(ticket.order.home()), !is_lost(ticket.id.shard()));
        self.sale.settle();
        let found = self.sale.world.shard(ticket.id.shard()).tickets().get(ticket.id);
        let is_valid = found.is_some_and(|it| it.state == TicketState::Valid);
        let order = self.sale.world.shard(ticket.order.home()).order(ticket.order);
        // A purchase that was under way has bought it from its seller.
        let is_resold = order.is_some_and(|it| !it.is_paid() || it.place_of(ticket.id).is_some());
        if has_order && ticket.seat.is_some() {
            assert!(!self.is_listed(ticket.order) || is_valid, "{ticket:?} is lost");
        }
        if has_order || has_seat {
            let is_explained = is_valid || is_resold || self.is_listed(ticket.order);
            assert!(is_explained, "{ticket:?} is lost silently");
        }
    }

    fn check(&mut self) {
        self.sale.settle();
        let ledgers = self.sale.world.ledgers();
        for event in [EVENT, SECOND_DATE] {
            assert_eq!(disagreements(&ledgers, event), Some(Vec::new()));
        }
        let valid = self.sale.tickets(TicketState::Valid);
        for Ticket { section, .. } in &valid {
            let is_reported = self
                .findings
                .iter()
                .any(|finding| matches!(finding, Finding::Overbooked { section: it, .. } if it == section));
            let count = valid.iter().filter(|it| it.section == *section).count();
            assert!(count <= PLACES.into() || is_reported, "{section:?} is oversold");
        }
        for payment in self.sale.payments.values() {
            let home = self.sale.world.shard(payment.order.home());
            let attempt = home.attempt(payment.order, payment.attempt);
            assert!(
                attempt.is_some_and(|it| it.reference == payment.reference)
                    && home.order(payment.order).is_some_and(|it| it.was_paid()),
                "no order has {payment:?}"
            );
        }
        let has_lost_exchange = self.seen.contains("LostExchange");
        for finding in self.findings.iter().filter(|_| !has_lost_exchange) {
            let Finding::Refunded { order, .. } = finding else {
                continue;
            };
            let home = self.sale.world.shard(order.home());
            let parts = PaymentKind::Part.numbers().filter_map(|it| home.attempt(*order, it));
            let mut fees = parts.filter(|it| it.state == AttemptState::Kept);
            assert!(fees.all(|it| it.amount < Money(999)), "{order} has lost its money");
        }
    }
}

/// The steps and findings that have occurred, or the log of a failed sale.
fn run(seed: u64) -> Result<BTreeSet<String>, String> {
    let mut repair = Repair {
        sale: Sale::new(seed),
        lost: BTreeSet::new(),
        findings: Vec::new(),
        seen: BTreeSet::new(),
    };
    if catch_unwind(AssertUnwindSafe(|| repair.play(seed % 2 == 1))).is_ok() {
        return Ok(repair.seen);
    }
    let log = seeds::report(seed, &repair.sale.world);
    Err(format!("{log}\n{:?}, lost {:?}", repair.findings, repair.lost))
}

#[test]
fn shards_agree_after_a_repair_from_copies_that_lag() {
    let seeds = seeds::variable("LEDGER_REPAIRS").unwrap_or(SEEDS);
    let seen = (0..seeds).flat_map(|seed| run(seed).unwrap_or_else(|log| panic!("{log}")));
    let seen: BTreeSet<String> = seen.collect();
    let expected = "Cancelled ClaimHomes Deliver EndOrder Fence Free Handle LostExchange LostPayment LostSeats Open Refund \
        Refunded Reinstate Resume ReturnPayment UnknownSeats";
    for name in expected.split(' ') {
        assert!(seen.contains(name), "no seed has reached {name}");
    }
}

#[test]
#[cfg(debug_assertions)]
fn planted_bugs_in_repairs_are_detected() {
    seeds::assert_detected(&seeds::bugs_of("repairs"), SEEDS, |seed| run(seed).is_err());
}
