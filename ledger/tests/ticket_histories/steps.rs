//! The course of a history: a first purchase, random steps, and a last phase in which everything pending ends.

use ledger::command::CloseReason;
use ledger::event::Sale;
use ledger::outcome::OrderPhase;
use ledger::*;

use super::history::{History, index};
use super::setting::{HOLD_MS, START, event_of};
use super::tally::Kind;

/// Returns `None` if the history has nothing that the step could apply to.
type Step = fn(&mut History) -> Option<()>;

/// Each step with its weight.
const STEPS: &[(usize, Step)] = &[
    (6, History::buy),
    (9, History::open),
    (24, History::pay),
    (40, History::call_provider),
    (1, History::close),
    (12, History::use_credit),
    (8, History::send_credit),
    (12, History::deliver),
    (10, History::split),
    (6, History::offer),
    (7, History::accept),
    (12, History::resell),
    (7, History::return_tickets),
    (2, History::refund),
    (3, History::pay_out),
    (5, History::move_tickets),
    (2, History::give),
    (4, History::scan),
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
        for shard in self.shards() {
            let (version, plan) = (version::NEWEST, Box::new(self.plan(shard).clone()));
            for command in [Command::SetVersion { version }, Command::InstallEvent(plan)] {
                self.apply(shard, command).expect("the event is valid");
            }
        }
        self.buy();
        // A crash costs more than all else, and more with each order. Most histories are short, so that a million take minutes.
        let mut left = match self.rng.one_in(8) {
            true => 25 + self.rng.below(16),
            false => 10 + self.rng.below(9),
        };
        while left > 0 {
            let step = self.draw_step();
            if step(self).is_some() {
                left -= 1;
                self.now = self.now.plus_ms(self.rng.below(400) as u64);
            }
        }
        self.settle();
        self.check_settled();
    }

    fn draw_step(&mut self) -> Step {
        let mut drawn = self.rng.below(STEPS.iter().map(|(weight, _)| weight).sum());
        for (weight, step) in STEPS {
            match drawn.checked_sub(*weight) {
                Some(rest) => drawn = rest,
                None => return *step,
            }
        }
        unreachable!("the number is below the sum of the weights")
    }

    fn settle(&mut self) {
        self.finish_pending();
        self.now = self.now.plus_ms(SETTLE_MS);
        self.tick();
        self.finish_pending();
    }

    fn finish_pending(&mut self) {
        for _ in 0..100 {
            self.answer_calls(|_| true);
            let step = self.end_cancelled_order().or_else(|| self.deliver());
            let step = step.or_else(|| self.pay_out());
            if step.is_none() {
                return;
            }
        }
        panic!("the history does not settle");
    }

    /// Sometimes the `Tick` is late, so that other commands meet deadlines that have passed.
    fn wait(&mut self) -> Option<()> {
        // One long wait at most: after an hour, the ledger forgets closed orders and takes a late `OpenOrder` for a new one.
        let is_long = self.rng.one_in(6) && self.now.since_ms(START) < LONG_WAIT_MS;
        self.now = self.now.plus_ms(match is_long {
            true => LONG_WAIT_MS,
            false => self.rng.below(HOLD_MS as usize * 3 / 2) as u64,
        });
        if !self.rng.one_in(4) {
            self.tick();
        }
        Some(())
    }

    fn tick(&mut self) {
        for shard in self.shards() {
            if self
                .ledger(shard)
                .next_due()
                .is_some_and(|due| due <= self.now)
                && let Ok(Receipt::Ticked { swept: 1.. }) = self.send(shard, Command::Tick)
            {
                self.tally.count(Kind::DeadlinePassed);
            }
        }
    }

    fn arrive_late(&mut self) -> Option<()> {
        let at = self.rng.below(self.in_transit.len());
        self.in_transit.get(at)?;
        let (shard, command) = self.in_transit.swap_remove(at);
        self.tally.count(Kind::RepeatedLate);
        let _ = self.apply(shard, command);
        Some(())
    }

    /// A new leader extends the holds, and makes all pending calls again.
    fn elect_leader(&mut self) -> Option<()> {
        let shard = self.any_shard();
        self.now = self.now.plus_ms(2_000);
        self.tally.count(Kind::NewLeader);
        let _ = self.apply(shard, Command::ExtendHolds);
        for due in self.ledger(shard).payments_due(usize::MAX) {
            self.answer_call(&due);
        }
        Some(())
    }

    fn cancel_event(&mut self) -> Option<()> {
        let shard = self.any_shard();
        let plan = &mut self.plans[index(shard)];
        if plan.rules.sale == Sale::Cancelled || self.rng.one_in(2) {
            return None;
        }
        plan.rules.sale = Sale::Cancelled;
        let command = Command::SetRules {
            event: event_of(shard),
            version: 2,
            rules: Box::new(plan.rules.clone()),
        };
        self.send(shard, command).expect("the rules are valid");
        self.tally.count(Kind::EventCancelled);
        Some(())
    }

    /// Ends one order as `server/src/leader_tasks/cancelled_events.rs` does.
    fn end_cancelled_order(&mut self) -> Option<()> {
        let mut ledgers = self.ledgers.iter();
        let (order, buyer, phase) =
            ledgers.find_map(|ledger| ledger.orders_of_cancelled_events(1).pop())?;
        let why = CloseReason::Cancelled;
        let command = match phase {
            OrderPhase::Paid => Command::StartRefund { order },
            _ => Command::CloseOrder { order, buyer, why },
        };
        self.send(order.home(), command).expect("the order can end");
        Some(())
    }
}
