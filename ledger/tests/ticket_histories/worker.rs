//! Steps of the payment worker: it makes the pending calls to the provider, and records the answers.

use ledger::payments::{PaymentDue, PaymentResult};
use ledger::*;
use test_ledger::Scenario;
use test_ledger::commands::answer;

use super::history::History;
use super::tally::Kind;

impl History {
    /// Makes one pending call. The request or its answer may be lost, and the answer may be late.
    pub fn call_provider(&mut self) -> Option<()> {
        let due = &self.world.due_call()?;
        let shard = due.order.home();
        let fault = self.world.rng.below(16);
        if fault > 2 {
            self.answer_call(due);
            return Some(());
        }
        if fault > 0 {
            let result = self.provider.call(due, &self.world.rng, &mut self.tally);
            self.in_transit.push((shard, answer(due, result)));
        }
        if fault < 2 && self.send(shard, answer(due, PaymentResult::Unknown)).is_ok() {
            self.tally.count(Kind::AnswerUnknown);
        }
        Some(())
    }

    pub fn answer_call(&mut self, due: &PaymentDue) {
        let result = self.provider.call(due, &self.world.rng, &mut self.tally);
        let _ = self.send(due.order.home(), answer(due, result));
    }

    /// Answers the calls for these orders until none is pending.
    pub fn answer_calls(&mut self, is_wanted: impl Fn(OrderId) -> bool) {
        for _ in 0..100 {
            let first = |ledger: &Ledger| ledger.payments_due_of(1, |order, _, _| is_wanted(order)).pop();
            let Some(due) = self.world.shards.iter().find_map(first) else {
                return;
            };
            self.answer_call(&due);
        }
        panic!("calls to the provider do not end");
    }
}
