//! Checkout of a simulated buyer: most pay a granted order and verify its tickets, some cancel or abandon it.

use std::time::Duration;

use api_types::client::{Refusal, calls};
use api_types::orders::OrderState;
use api_types::problem::Code;
use api_types::tickets::TicketView;
use ops::verify::online::{OrderOutcome, Promise};

use super::buyer::{Session, WRITE_TIMEOUTS, pause};
use super::sale::{READ_TIMEOUTS, Sale};
use crate::client::{Timeouts, api_adapter, now_ms, requests};

/// A node waits for the payment provider for up to 10 s before it answers.
const PAY_TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(15),
    total: Duration::from_secs(60),
};
/// Number of times that a buyer repeats a payment which is still being processed.
const PAY_ATTEMPTS_MAX: usize = 60;
/// Number of times that a buyer asks for a payment that waits for the bank, before paying in another way. The sandbox's
/// buyers answer the bank within two seconds or never.
const BANK_ATTEMPTS_MAX: usize = 10;
const TICKET_ATTEMPTS_MAX: usize = 40;

const ABANDON_PERCENT: u8 = 2;
/// Buyers who pay only after the next step of an upgrade.
const PAYS_LATER_PERCENT: u8 = 20;
const CANCEL_PERCENT: u8 = 3;
const DECLINED_CARD_PERCENT: u8 = 3;

impl Session<'_> {
    /// `entry` is the order's index in the clients' record.
    pub(super) async fn complete_order(&mut self, entry: usize) {
        let counts = self.sale.counts();
        // Late in the sale an abandoned order would make all other buyers wait for its deadline.
        let early = counts.available * 2 > counts.capacity;
        if self.rng.percent(ABANDON_PERCENT) && early {
            return;
        }
        if self.rng.percent(CANCEL_PERCENT) {
            return self.cancel(entry).await;
        }
        if self.rng.percent(DECLINED_CARD_PERCENT) {
            self.sale.record().allow_early_release(entry);
            self.pay(entry, "pm_decline").await;
            let over = self.sale.record().entries()[entry].claim.outcome == OrderOutcome::Closed;
            if over {
                return;
            }
            if self.rng.percent(50) {
                return self.cancel(entry).await;
            }
        }
        let steps = &self.sale.steps;
        let opened = steps.completed();
        if self.rng.percent(PAYS_LATER_PERCENT) {
            let held_until = self.sale.record().entries()[entry].held_until_ms;
            // Half of the time is left for the payment.
            let limit = (held_until - now_ms()).max(0).unsigned_abs() / 2;
            steps.wait_for_next(Duration::from_millis(limit)).await;
        }
        let is_later = steps.completed() != opened;
        self.pay(entry, "pm_ok").await;
        let outcome = self.sale.record().entries()[entry].claim.outcome.clone();
        if let OrderOutcome::Paid { tickets } = outcome {
            self.sale.record().paid_after_step += u64::from(is_later);
            verify_tickets(self.sale, self.first_node, entry, &tickets).await;
        }
    }

    async fn cancel(&mut self, entry: usize) {
        self.sale.record().allow_early_release(entry);
        let call = calls::order_cancel(&self.order_id(entry));
        let answered = self
            .sale
            .call("cancel", self.first_node, &call, &self.headers, WRITE_TIMEOUTS);
        let outcome = match answered.await {
            Ok(Some(_)) => OrderOutcome::Cancelled,
            Ok(None) | Err(_) => OrderOutcome::Unknown,
        };
        self.sale.record().set_outcome(entry, outcome);
    }

    /// Ends a payment that waits for the bank.
    async fn abandon_payment(&self, order: &str) {
        let call = calls::order_pay_abandon(order);
        let answered = self
            .sale
            .call("abandon", self.first_node, &call, &self.headers, WRITE_TIMEOUTS);
        // The payment may have been decided meanwhile; paying again tells.
        _ = answered.await;
    }

    /// The account that the order states, if the cluster has several.
    async fn payment_account(&self, order: &str) -> Option<String> {
        let (sale, call) = (self.sale, calls::order_show(order));
        sale.has_accounts.then_some(())?;
        let answered = sale.call("order", self.first_node, &call, &self.headers, READ_TIMEOUTS);
        answered.await.ok()??.payment_account
    }

    /// Repeats the payment until its outcome is known or the attempts are used up.
    async fn pay(&mut self, entry: usize, method: &str) {
        if self.sale.may_decline {
            self.sale.record().allow_early_release(entry);
        }
        self.sale.record().set_outcome(entry, OrderOutcome::Unknown);
        let order = self.order_id(entry);
        let mut payment = requests::payment(method);
        payment.account = self.payment_account(&order).await;
        let mut asked_by_bank = 0;
        for _ in 0..PAY_ATTEMPTS_MAX {
            let call = calls::order_pay(&order, &payment);
            let request = api_adapter::request(&call, &self.headers);
            let client = &self.sale.client;
            let Ok(answered) = client.call(self.first_node, &request, PAY_TIMEOUTS).await else {
                return;
            };
            let answer = answered.answer;
            if !matches!(answer.status, 200 | 202) {
                self.record_refusal(entry, method, answer.status, &answer.problem());
                let refusal = Refusal::read(&answer.body);
                if refusal.is(Code::PAYMENT_ACCOUNT_UNAVAILABLE) {
                    payment.account = refusal.text("account").map(str::to_owned);
                    continue;
                }
                // After a declined payment the order is either held again, or over if this was the last
                // allowed attempt.
                if let Some(outcome) = read_outcome(self.sale, self.first_node, entry).await {
                    self.sale.record().set_outcome(entry, outcome);
                }
                return;
            }
            match api_adapter::answer(&call, answer.status, &answer.body) {
                Ok(payment) if payment.state() == OrderState::Paid => {
                    let tickets = payment.ticket_ids;
                    let outcome = OrderOutcome::Paid { tickets };
                    return self.sale.record().set_outcome(entry, outcome);
                }
                Ok(payment) if payment.state() == OrderState::ActionRequired => {
                    asked_by_bank += 1;
                    if asked_by_bank % BANK_ATTEMPTS_MAX == 0 {
                        self.abandon_payment(&order).await;
                    }
                    pause(&mut self.rng, 200, 600).await;
                }
                _ => pause(&mut self.rng, 200, 600).await,
            }
        }
    }

    /// Declining a good card breaks a promise: the buyer loses seats that were granted.
    fn record_refusal(&self, entry: usize, method: &str, status: u16, problem: &str) {
        let order = self.order_id(entry);
        let mut record = self.sale.record();
        record.add_refusal("pay", status, problem);
        if problem == Code::PAYMENT_DECLINED.error && method == "pm_ok" && !self.sale.may_decline {
            let what = format!("order {order} was granted, and a good card was declined");
            record.findings.add_violation(Promise::P3, what);
        }
    }

    fn order_id(&self, entry: usize) -> String {
        self.sale.record().entries()[entry].claim.order.clone()
    }
}

/// Reads the current state of an order. `None` if no node knows it or answers.
pub(super) async fn read_outcome(sale: &Sale, first_node: usize, entry: usize) -> Option<OrderOutcome> {
    let (order, headers) = order_and_headers(sale, entry);
    let call = calls::order_show(&order);
    let answered = sale.call("order", first_node, &call, &headers, READ_TIMEOUTS);
    let order = answered.await.ok()??;
    Some(match order.state() {
        OrderState::Paid => OrderOutcome::Paid {
            tickets: order.ticket_ids,
        },
        OrderState::Pending => OrderOutcome::Held,
        OrderState::Processing | OrderState::ActionRequired => OrderOutcome::Unknown,
        OrderState::Cancelled => OrderOutcome::Cancelled,
        OrderState::Failed | OrderState::Expired | OrderState::Refunded => OrderOutcome::Closed,
    })
}

/// Fetches the tickets of an order and verifies their signatures. A missing or invalid ticket breaks P2.
pub(super) async fn verify_tickets(sale: &Sale, first_node: usize, entry: usize, tickets: &[String]) {
    let (order, headers) = order_and_headers(sale, entry);
    let event = sale.record().entries()[entry].claim.event.clone();
    for ticket in tickets {
        let verified = verify_ticket(sale, first_node, ticket, &order, &event, &headers).await;
        let mut record = sale.record();
        match verified {
            Ok(()) => record.tickets_verified += 1,
            Err(reason) => {
                let what = format!("ticket {ticket} of order {order}: {reason}");
                record.findings.add_violation(Promise::P2, what);
            }
        }
    }
}

async fn verify_ticket(
    sale: &Sale,
    first_node: usize,
    ticket: &str,
    order: &str,
    event: &str,
    headers: &str,
) -> Result<(), String> {
    let call = calls::ticket_show(ticket);
    let request = api_adapter::request(&call, headers);
    let mut last = String::new();
    for _ in 0..TICKET_ATTEMPTS_MAX {
        match sale.client.call(first_node, &request, READ_TIMEOUTS).await {
            Ok(answered) if answered.answer.status == 200 => {
                let ticket: TicketView = answered.answer.json().map_err(|error| error.to_string())?;
                let verified = sale.ticket_keys.verify(&ticket, order, event);
                return verified.map_err(|invalid| invalid.to_string());
            }
            Ok(answered) => {
                let answer = answered.answer;
                last = format!("{} {}", answer.status, answer.problem());
            }
            Err(_) => "unanswered".clone_into(&mut last),
        }
        // The node may not have applied yet what another one has already confirmed.
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Err(last)
}

fn order_and_headers(sale: &Sale, entry: usize) -> (String, String) {
    let record = sale.record();
    let entry = &record.entries()[entry];
    (entry.claim.order.clone(), entry.headers.clone())
}
