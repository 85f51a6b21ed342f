//! The course of a history: a first purchase, random steps, and a last phase in which everything pending ends.

use ledger::command::CloseReason;
use ledger::events::Sale;
use ledger::outcome::OrderPhase;
use ledger::*;
use test_ledger::actions::{events, money, orders, payments, tickets};
use test_ledger::commands::{CASH, ISSUER, account, install, set_rules};
use test_ledger::{Action, Scenario};

use super::history::{History, index};
use super::setting::{HOLD_MS, START, event_of};
use super::tally::Kind;

/// Each step with its weight.
const STEPS: &[(usize, Action<History>)] = &[
    (6, History::buy),
    (9, |it| orders::open(it).map(drop)),
    (24, |it| it.pay(it.world.order(OrderPhase::Held)?.id)),
    (40, History::call_provider),
    (1, |it| orders::close(it)),
    (12, |it| orders::use_credit(it)),
    (16, |it| orders::send_credit(it)),
    (12, History::deliver_credit),
    (10, |it| orders::split(it)),
    (8, |it| tickets::offer(it)),
    (7, |it| tickets::accept(it)),
    (10, |it| tickets::resell(it)),
    (7, |it| tickets::give_back(it)),
    (1, |it| tickets::refund(it)),
    (1, |it| payments::refund_order(it)),
    (3, History::pay_out),
    (5, |it| tickets::move_tickets(it)),
    (3, |it| tickets::give(it)),
    (4, |it| tickets::scan(it)),
    (3, History::wait),
    (5, History::arrive_late),
    (1, History::elect_leader),
    (1, History::cancel_event),
    (20, History::end_cancelled_order),
];

/// Longer than every hold with its extensions.
const SETTLE_MS: u64 = 1_800_000;
/// Longer than the ledger waits for the outcome of an authorization.
const LONG_WAIT_MS: u64 = limits::PAYMENT_UNKNOWN_TIMEOUT_MS + 1_000;

impl History {
    pub fn run(&mut self) {
        for shard in self.world.shard_ids() {
            let (version, plan) = (version::NEWEST, self.plan(shard).clone());
            for command in [Command::SetVersion { version }, install(plan)] {
                self.apply(shard, command).expect("the event is valid");
            }
        }
        self.buy();
        // A crash costs more than all else, and more with each order. Most histories are short, so that a million take
        // minutes.
        let mut left = if self.world.rng.one_in(8) {
            25 + self.world.rng.below(16)
        } else {
            10 + self.world.rng.below(9)
        };
        while left > 0 {
            let (step, sent) = (self.world.rng.weighted(STEPS), self.world.entries().len());
            if step(self).is_some() || self.world.entries().len() > sent {
                left -= 1;
                self.world.now = self.world.now.plus_ms(self.world.rng.below(400) as u64);
            }
        }
        self.settle();
        self.check_settled();
    }

    /// A purchase without steps in between, with all credit that the buyer has.
    fn buy(&mut self) -> Option<()> {
        let order = orders::open(self)?;
        let (home, buyer, issuer) = (order.home(), self.records.order(order).buyer, Some(ISSUER));
        if self.world.shard(home).balances().of(account(buyer)) > Money::ZERO {
            let command = Command::UseCredit {
                order,
                buyer,
                issuer,
                frozen: Money::ZERO,
            };
            self.attempt(home, command);
        }
        self.pay(order);
        self.answer_calls(|of| of == order);
        Some(())
    }

    fn pay(&mut self, order: OrderId) -> Option<()> {
        let is_by_office = self.world.shard(order.home()).order(order)?.is_by_office();
        let is_cash = is_by_office && self.world.rng.one_in(2);
        payments::start(self, order, if is_cash { CASH } else { "card" })
    }

    fn deliver_credit(&mut self) -> Option<()> {
        let is_acknowledgement_lost = self.world.rng.one_in(4);
        events::relay(self, usize::MAX, is_acknowledgement_lost)
    }

    fn pay_out(&mut self) -> Option<()> {
        let debt = |ledger: &Ledger| ledger.orders_with_debts(event_of(ledger.shard())).next();
        let order = self.world.shards.iter().find_map(debt)?;
        money::pay_out(self, order).expect("the order owes this amount");
        Some(())
    }

    fn settle(&mut self) {
        self.finish_pending();
        self.world.now = self.world.now.plus_ms(SETTLE_MS);
        self.tick();
        self.finish_pending();
    }

    fn finish_pending(&mut self) {
        for _ in 0..100 {
            self.answer_calls(|_| true);
            let step = self.end_cancelled_order().or_else(|| self.deliver_credit());
            let step = step.or_else(|| self.pay_out());
            if step.is_none() {
                return;
            }
        }
        panic!("the history does not settle");
    }

    /// Sometimes the `Tick` is late, so that other commands meet deadlines that have passed.
    fn wait(&mut self) -> Option<()> {
        // One long wait at most: after an hour, the ledger forgets closed orders and takes a late `OpenOrder` for a new
        // one.
        let is_long = self.world.rng.one_in(6) && self.world.now.since_ms(START) < LONG_WAIT_MS;
        self.world.now = self.world.now.plus_ms(if is_long {
            LONG_WAIT_MS
        } else {
            self.world.rng.below(HOLD_MS as usize * 3 / 2) as u64
        });
        if !self.world.rng.one_in(4) {
            self.tick();
        }
        Some(())
    }

    fn tick(&mut self) {
        for shard in self.world.shard_ids() {
            if self
                .world
                .shard(shard)
                .next_due()
                .is_some_and(|due| due <= self.world.now)
                && let Ok(Acceptance::Ticked { swept: 1.. }) = self.send(shard, Command::Tick)
            {
                self.tally.count(Kind::DeadlinePassed);
            }
        }
    }

    fn arrive_late(&mut self) -> Option<()> {
        let at = self.world.rng.below(self.in_transit.len());
        self.in_transit.get(at)?;
        let (shard, command) = self.in_transit.swap_remove(at);
        self.tally.count(Kind::RepeatedLate);
        let _ = self.apply(shard, command);
        Some(())
    }

    /// A new leader extends the holds, and makes all pending calls again.
    fn elect_leader(&mut self) -> Option<()> {
        let shard = self.world.any_shard();
        self.world.now = self.world.now.plus_ms(2_000);
        self.tally.count(Kind::NewLeader);
        let _ = self.apply(shard, Command::ExtendHolds);
        for due in self.world.shard(shard).payments_due(usize::MAX) {
            self.answer_call(&due);
        }
        Some(())
    }

    fn cancel_event(&mut self) -> Option<()> {
        let shard = self.world.any_shard();
        let plan = &mut self.world.plans[index(shard)];
        if plan.rules.sale == Sale::Cancelled || self.world.rng.one_in(2) {
            return None;
        }
        (plan.version, plan.rules.sale) = (2, Sale::Cancelled);
        let command = set_rules(plan.clone());
        self.send(shard, command).expect("the rules are valid");
        self.tally.count(Kind::EventCancelled);
        Some(())
    }

    /// Ends one order as `server/src/leader_tasks/cancelled_events.rs` does.
    fn end_cancelled_order(&mut self) -> Option<()> {
        let mut ledgers = self.world.shards.iter();
        let (order, buyer, phase) = ledgers.find_map(|ledger| ledger.orders_of_cancelled_events(1).pop())?;
        let why = CloseReason::Cancelled;
        let command = match phase {
            OrderPhase::Paid => Command::StartRefund { order },
            _ => Command::CloseOrder { order, buyer, why },
        };
        self.send(order.home(), command).expect("the order can end");
        Some(())
    }
}
