//! Random actions of buyers, holders, clerks and the provider. Most begin before the earlier ones have ended.

use ledger::payments::{PaymentResult, PaymentStep};
use ledger::repair::ProviderPayment;
use ledger::*;
use test_ledger::actions::{events, orders, payments, tickets};
use test_ledger::commands::answer;
use test_ledger::names::EVENT;
use test_ledger::{Action, Scenario};

use super::sale::Sale;

/// Steps that need the registrar, each with its weight.
const STEPS_WITH_CLAIMS: &[(usize, Action<Sale>)] = &[
    (8, |it| orders::open_for(it, EVENT).map(drop)),
    (1, |it| orders::close(it)),
    (1, |it| orders::use_voucher(it)),
    (2, |it| orders::split(it)),
    (1, |it| orders::change_buyer(it)),
    (7, |it| payments::start_by_card(it)),
    (3, |it| tickets::offer(it)),
    (4, |it| tickets::accept_together(it)),
    (1, |it| tickets::give(it)),
    (3, |it| tickets::exchange(it)),
    (2, |it| events::repeat(it, 20)),
];

/// Steps that can also happen while the registrar is closed for a repair.
const OTHER_STEPS: &[(usize, Action<Sale>)] = &[
    (14, Sale::call_provider),
    (5, |it| tickets::resell(it)),
    (2, |it| tickets::give_back(it)),
    (1, |it| tickets::refund(it)),
    (4, |it| tickets::move_tickets(it)),
    (1, |it| tickets::scan(it)),
    (2, Sale::wait),
];

impl Sale {
    pub fn play(&mut self) {
        self.act(150);
        self.settle();
    }

    pub fn act(&mut self, count: usize) {
        let steps = [STEPS_WITH_CLAIMS, OTHER_STEPS].concat();
        let pace = 2 + self.world.rng.below(4);
        for _ in 0..count {
            self.world.rng.weighted(&steps)(self);
            while !self.world.rng.one_in(pace) && self.relay_one().is_some() {}
        }
    }

    pub fn act_during_repair(&mut self) {
        self.world.rng.one_of(OTHER_STEPS).1(self);
    }

    pub fn settle(&mut self) {
        while self.relay_one().or_else(|| self.call_provider()).is_some() {}
    }

    /// Delivers the next message of a random outbox. `None` if there is none.
    pub fn relay_one(&mut self) -> Option<()> {
        events::relay(self, 1, false)
    }

    fn call_provider(&mut self) -> Option<()> {
        let due = self.world.due_call()?;
        let reference = if due.reference.is_empty() {
            format!("{} {} {}", due.order, due.attempt, due.opened_s).into()
        } else {
            due.reference.clone()
        };
        let is_declined =
            due.step == PaymentStep::Authorize && self.world.rng.one_in(6) && !self.payments.contains_key(&reference);
        if is_declined {
            let reason = "declined".into();
            return self.attempt(due.order.home(), answer(&due, PaymentResult::Refused { reason }));
        }
        match due.step {
            PaymentStep::Authorize | PaymentStep::Capture => {
                let payment = ProviderPayment {
                    order: due.order,
                    attempt: due.attempt,
                    opened_s: due.opened_s,
                    reference: reference.clone(),
                    amount: due.amount,
                    is_captured: false,
                };
                let known = self.payments.entry(reference.clone()).or_insert(payment);
                known.is_captured |= due.step == PaymentStep::Capture;
            }
            PaymentStep::Refund if due.has_parts => {}
            PaymentStep::Cancel | PaymentStep::Refund => drop(self.payments.remove(&reference)),
        }
        self.attempt(due.order.home(), answer(&due, PaymentResult::Done { reference }))
    }

    /// Long enough for the home shard to request missing legs, and sometimes for transactions to time out.
    fn wait(&mut self) -> Option<()> {
        self.world.now.0 += self.world.rng.one_of(&[3_000, 3_000, 16_000]);
        self.send_to_all(&Command::Tick);
        Some(())
    }
}
