//! A model of the payment provider and of the box office's till. A repeated idempotency key gets the first answer.
//!
//! Property: a key always names the same amount, and no payment returns more than it has taken.

use ledger::payments::PaymentKind;
use ledger::payments::{PaymentDue, PaymentResult, PaymentStep};
use ledger::{Money, OrderId, PlaceMask};
use test_ledger::Rng;
use test_ledger::commands::CASH;

use super::tally::{Kind, Tally};

#[derive(Default)]
pub struct Provider {
    payments: Vec<Payment>,
    calls: Vec<Call>,
    /// What the till has taken, in cents.
    till: Vec<(OrderId, u64)>,
}

struct Call {
    /// The parts of the payment worker's key: order, step, attempt, seats and failures.
    key: (OrderId, PaymentStep, u8, PlaceMask, u8),
    amount: u64,
    result: PaymentResult,
}

struct Payment {
    order: OrderId,
    attempt: u8,
    state: State,
    /// Cents that were authorized and not refunded.
    left: u64,
    /// Refunds fail, because the card was closed.
    is_card_gone: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Authorized,
    Captured,
    /// Declined or cancelled.
    Ended,
}

impl Provider {
    pub fn call(&mut self, due: &PaymentDue, rng: &Rng, tally: &mut Tally) -> PaymentResult {
        let key = (due.order, due.step, due.attempt, due.seats, due.failures);
        let amount = due.amount;
        if let Some(known) = self.calls.iter().find(|call| call.key == key) {
            assert_eq!(known.amount, amount.0, "a key with another amount: {due:?}");
            tally.count(Kind::CallRepeated);
            return known.result.clone();
        }
        let reference = if due.method == CASH || due.reference == CASH {
            Some(self.at_till(due))
        } else {
            self.with_card(due, rng, tally).map(|at| at.to_string())
        };
        let result = match reference {
            Some(reference) => PaymentResult::Done {
                reference: reference.into(),
            },
            None => PaymentResult::Refused { reason: "card".into() },
        };
        self.calls.push(Call {
            key,
            amount: amount.0,
            result: result.clone(),
        });
        result
    }

    fn at_till(&mut self, due: &PaymentDue) -> String {
        match due.step {
            PaymentStep::Capture => self.till.push((due.order, due.amount.0)),
            PaymentStep::Refund => panic!("only a clerk pays out cash: {due:?}"),
            PaymentStep::Authorize | PaymentStep::Cancel => {}
        }
        CASH.into()
    }

    /// Returns the number of the payment, which is its reference; `None` if the call is refused.
    fn with_card(&mut self, due: &PaymentDue, rng: &Rng, tally: &mut Tally) -> Option<usize> {
        let at = due.reference.parse().unwrap_or_else(|_| self.find_or_add(due, rng));
        let payment = &mut self.payments[at];
        assert_eq!(payment.order, due.order, "the payment of another order");
        let refusal = match (due.step, payment.state) {
            (PaymentStep::Authorize, State::Authorized) if !rng.one_in(10) => None,
            (PaymentStep::Authorize, State::Authorized | State::Ended) => {
                payment.state = State::Ended;
                Some(Kind::Declined)
            }
            (PaymentStep::Capture, State::Authorized) if rng.one_in(16) => Some(Kind::CaptureRefused),
            (PaymentStep::Capture, State::Authorized) => {
                assert_eq!(due.amount, Money(payment.left), "the authorized amount");
                payment.state = State::Captured;
                None
            }
            (PaymentStep::Cancel, State::Authorized | State::Ended) => {
                tally.count(Kind::PaymentCancelled);
                payment.state = State::Ended;
                None
            }
            (PaymentStep::Refund, State::Captured) if payment.is_card_gone => {
                // Some banks pass the next refund on to the new card.
                payment.is_card_gone = rng.one_in(2);
                Some(Kind::RefundRefused)
            }
            (PaymentStep::Refund, State::Captured) => {
                // The payment worker asks for all that is left if the payment has no parts.
                let is_rest = PaymentKind::of(due.attempt).is_order_charge() && !due.has_parts;
                let amount = if is_rest { payment.left } else { due.amount.0 };
                assert!(0 < amount && amount <= payment.left, "{} left: {due:?}", payment.left);
                payment.left -= amount;
                tally.count(Kind::RefundDone);
                None
            }
            (_, state) => panic!("a call for a payment that is {state:?}: {due:?}"),
        };
        refusal.inspect(|kind| tally.count(*kind));
        refusal.is_none().then_some(at)
    }

    fn find_or_add(&mut self, due: &PaymentDue, rng: &Rng) -> usize {
        let (order, attempt) = (due.order, due.attempt);
        let is_same = |known: &Payment| (known.order, known.attempt) == (order, attempt);
        self.payments.iter().position(is_same).unwrap_or_else(|| {
            let may_be_first = matches!(due.step, PaymentStep::Authorize | PaymentStep::Cancel);
            assert!(may_be_first, "no such payment: {due:?}");
            self.payments.push(Payment {
                order,
                attempt,
                state: State::Authorized,
                left: due.amount.0,
                is_card_gone: rng.one_in(6),
            });
            self.payments.len() - 1
        })
    }

    /// Charges minus refunds of an order in cents: on cards, and at the till.
    pub fn balances(&self, order: OrderId) -> (i128, i128) {
        let cards = self.payments.iter();
        let cards = cards.filter(|paid| paid.order == order && paid.state == State::Captured);
        let till = self.till.iter().filter(|(of, _)| *of == order);
        (
            cards.map(|paid| i128::from(paid.left)).sum(),
            till.map(|(_, amount)| i128::from(*amount)).sum(),
        )
    }

    /// Whether money is reserved on a card, and neither captured nor released.
    pub fn has_open_authorization(&self) -> bool {
        let mut payments = self.payments.iter();
        payments.any(|payment| payment.state == State::Authorized)
    }

    /// Whether the latest call for this refund was refused.
    pub fn has_refused_refund(&self, order: OrderId, attempt: u8) -> bool {
        let is_same = |call: &&Call| {
            let (of, step, number, ..) = call.key;
            (of, step, number) == (order, PaymentStep::Refund, attempt)
        };
        let latest = self.calls.iter().rfind(is_same);
        latest.is_some_and(|call| matches!(call.result, PaymentResult::Refused { .. }))
    }
}
