//! The refunds of the scripted provider: those that Usher requests, those in its dashboard, and their failures. None of
//! them sends a webhook.

use std::collections::BTreeMap;

use ledger::Money;
use ledger::payments::PaymentStep;
use payments::model::{Payment, Refund, RefundRequest, RefundState};
use payments::{GatewayAnswer, PaymentCall, ProviderRefund, ProviderState, SandboxWebhook};

use super::ScriptedGateway;

/// The amount of a payment that this provider has not made, and that a test refunds all the same.
const UNKNOWN_AMOUNT: Money = Money(1_000_000_000);

impl ScriptedGateway {
    /// The refunds of an order's captured payment, the oldest first.
    pub fn refunds_of(&self, order: &str) -> Vec<Refund> {
        self.with_payment_of(order, |payment| payment.refunds.clone())
    }

    /// Refunds `amount` of an order's payment in the dashboard. Returns the refund's key.
    pub fn refund_in_dashboard(&self, order: &str, amount: u64) -> String {
        self.with_payment_of(order, |payment| refund_by_hand(payment, amount))
    }

    /// The buyer's bank sends the refund with this key back.
    pub fn fail_refund(&self, order: &str, key: &str, reason: &str) {
        let has_failed = self.with_payment_of(order, |payment| payment.fail_refund(key, reason));
        assert!(has_failed, "{order} has no live refund {key}");
    }

    fn with_payment_of<T>(&self, order: &str, change: impl FnOnce(&mut Payment) -> T) -> T {
        let mut payments = self.payments.lock().expect("no panics");
        change(paid_for(&mut payments, order).expect("the order was paid here"))
    }

    /// Answers a refund call as [`Self::refunds`] scripts it. `Accepted` leaves the refund pending. `Refused` makes
    /// none, or lets a pending one fail. `Unknown` changes nothing.
    pub(super) fn refund_now(&self, call: &PaymentCall) -> (GatewayAnswer, Option<ProviderRefund>) {
        let known = (call.key.clone(), call.amount.0);
        self.refund_calls.lock().expect("no panics").push(known);
        let scripted = self.refunds.lock().expect("no panics").pop();
        let mut payments = self.payments.lock().expect("no panics");
        let payment = captured(&mut payments, &call.reference, &call.order, UNKNOWN_AMOUNT);
        let answer = match scripted {
            Some(GatewayAnswer::Unknown) => return (GatewayAnswer::Unknown, None),
            Some(GatewayAnswer::Refused { reason }) => {
                payment.fail_refund(&call.key, &reason);
                GatewayAnswer::Refused { reason }
            }
            Some(accepted @ GatewayAnswer::Accepted { .. }) => {
                if payment.is_new_refund(PaymentStep::Refund, call) {
                    let refund = payment.refund(RefundRequest::of(call));
                    refund.expect("the payment covers it").status = RefundState::Pending;
                }
                accepted
            }
            _ => {
                payment.complete_refund(&call.key);
                payment.carry_out(PaymentStep::Refund, call)
            }
        };
        payment.with_record(call, answer)
    }

    /// Enters what a test's webhook states: the failure of the refund with its key, or a sum of refunds. The part of
    /// the sum that the payment lacks becomes one refund in the dashboard. Returns the payment's id if the webhook is
    /// about refunds.
    pub(super) fn enter(&self, webhook: &SandboxWebhook) -> Option<String> {
        let mut payments = self.payments.lock().expect("no panics");
        if webhook.kind == "refund_failed" {
            let payment = paid_for(&mut payments, &webhook.order)?;
            payment.fail_refund(&webhook.key, webhook.reason.as_deref().unwrap_or_default());
            return Some(payment.id.clone());
        }
        let stated = webhook.refunded.filter(|sum| *sum > 0)?;
        let id = webhook.payment_key.as_ref().unwrap_or(&webhook.key);
        let amount = webhook.amount.map_or(UNKNOWN_AMOUNT, Money);
        let payment = captured(&mut payments, id, &webhook.order, amount);
        let total = self.refunded_total.lock().expect("no panics");
        let total = total.unwrap_or(stated);
        if total > payment.refunded_amount {
            refund_by_hand(payment, total - payment.refunded_amount);
        }
        Some(id.clone())
    }
}

fn paid_for<'a>(payments: &'a mut BTreeMap<String, Payment>, order: &str) -> Option<&'a mut Payment> {
    let mut all = payments.values_mut();
    all.find(|it| it.order == order && it.captured_amount > 0)
}

fn refund_by_hand(payment: &mut Payment, amount: u64) -> String {
    let key = format!("dashboard {}", payment.refunds.len() + 1);
    let request = RefundRequest {
        key: &key,
        amount: Some(amount),
        ..RefundRequest::default()
    };
    payment.refund(request).expect("the payment covers it");
    key
}

/// The payment with this id. If a test has recorded it in the ledger only, it is added as captured.
fn captured<'a>(payments: &'a mut BTreeMap<String, Payment>, id: &str, order: &str, amount: Money) -> &'a mut Payment {
    payments.entry(id.to_owned()).or_insert_with(|| {
        let authorization = PaymentCall {
            key: id.to_owned(),
            order: order.to_owned(),
            amount,
            ..PaymentCall::default()
        };
        let mut payment = Payment::new(id.to_owned(), &authorization, ProviderState::Authorized);
        payment.capture();
        payment
    })
}
