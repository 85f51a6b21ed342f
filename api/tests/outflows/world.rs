//! One run of a sequence: takes each step, and shows its outflows and voided tickets to the oracle.

use std::time::Duration;

use serde_json::json;
use test_server::{Backup, TestServer};

use super::bank::Bank;
use super::client::{Client, cents, items};
use super::node::Node;
use super::oracle::{Counts, Oracle, Ticket, Violation, check_books, check_ended};
use super::provider::{Faults, Provider};
use super::purchase::{CHEAPER, DEARER, FOR_CREDIT, PRICE};
use super::steps::{ENUMERATED, Method, Step};
use super::webhooks::{Cause, Webhooks};

const WAIT: Duration = Duration::from_mins(2);
/// The pauses before the rest. They outlast the longest pause between two tries of a refund, and a suspension at Adyen.
const PAUSES: [Duration; 4] = [WAIT, Duration::from_hours(25), Duration::from_hours(11 * 24), WAIT];
/// More than the tries of a refund.
const ROUNDS_MAX: usize = 20;

pub struct Tokens {
    pub clerk: String,
    pub buyer: String,
    pub operator: String,
}

impl Tokens {
    pub async fn new(server: &TestServer) -> Self {
        Self {
            clerk: server.token("olga", "organizer").await,
            buyer: server.token("ann", "buyer").await,
            operator: server.token("otto", "operator").await,
        }
    }
}

pub struct World {
    pub method: Method,
    pub node: Node,
    pub provider: Box<dyn Provider>,
    pub webhooks: Webhooks,
    pub bank: Bank,
    pub oracle: Oracle,
    pub backup: (Backup, Counts),
    pub tokens: Tokens,
    /// The ids of both events.
    pub dates: [String; 2],
    /// The id of the first order, and its payment reference if a transfer has paid it.
    pub order: String,
    pub reference: String,
    /// A line for each step.
    pub trace: Vec<String>,
}

impl World {
    pub fn clerk(&self) -> Client<'_> {
        let (server, token) = (&self.node.server, &*self.tokens.clerk);
        Client { server, token }
    }

    pub fn operator(&self) -> Client<'_> {
        let (server, token) = (&self.node.server, &*self.tokens.operator);
        Client { server, token }
    }

    pub fn buyer(&self) -> Client<'_> {
        let (server, token) = (&self.node.server, &*self.tokens.buyer);
        Client { server, token }
    }

    /// Takes a step, and checks invariant 1. Returns false if the step was impossible or refused.
    pub async fn take(&mut self, step: Step) -> Result<bool, Violation> {
        let before = self.oracle.clone();
        let has_happened = self.is_possible(step) && Box::pin(self.act(step)).await.is_some();
        // The earlier counts are not comparable with restored ones.
        let before = match step {
            Step::Restore => self.oracle.clone(),
            _ => before,
        };
        let refused = if has_happened { "" } else { " is refused" };
        self.check_effects(&before, &format!("{step:?}{refused}")).await?;
        Ok(has_happened)
    }

    async fn act(&mut self, step: Step) -> Option<()> {
        let (provider, server) = (&*self.provider, &self.node.server);
        let has_happened = match step {
            Step::Refund(at) => return self.refund(at, false).await,
            Step::RefundAndPay(at) => return self.refund(at, true).await,
            Step::RefundOrder => return self.refund_order().await,
            Step::Return(at) => return self.return_ticket(at).await,
            Step::ExchangeDown(at) => return self.exchange(at, CHEAPER).await,
            Step::ExchangeUp(at) => return self.exchange(at, DEARER).await,
            Step::RefundAgain(at) => return self.refund(at, false).await,
            Step::Cancel(date) => return self.cancel(date).await,
            Step::Decide => return self.decide().await,
            Step::PayOut => return self.pay_out().await,
            Step::PayOtherwise => return self.pay_otherwise().await,
            Step::PayoutFile => return self.send_payout_file().await,
            Step::SpendCredit => return self.spend_credit().await,
            Step::Dashboard(_) | Step::FailRefund(_) | Step::Dispute | Step::WinDispute => {
                let has_moved = self.move_money(step);
                self.webhooks.collect(&*self.provider, Cause::Other);
                has_moved
            }
            Step::LoseAnswer => !std::mem::replace(&mut provider.faults().loses_answer, true),
            Step::Outage => !std::mem::replace(&mut provider.faults().is_down, true),
            Step::Webhook(at) => self.webhooks.deliver(at, provider, server).await,
            Step::RepeatWebhook(at) => self.webhooks.repeat(at, provider, server).await,
            Step::ExpireKeys => self.pass(provider.expire_keys()).await,
            Step::Wait => self.pass(WAIT).await,
            Step::Backup => {
                self.backup = (server.backend.back_up(), self.oracle.counts.clone());
                true
            }
            Step::Crash => {
                self.node.restart(None, provider).await;
                true
            }
            Step::Restore => {
                *provider.faults() = Faults::default();
                self.node.restart(Some(&self.backup.0), provider).await;
                self.tokens = Tokens::new(&self.node.server).await;
                self.oracle.restore(&self.backup.1);
                true
            }
            Step::Resume => {
                *provider.faults() = Faults::default();
                let operator = self.operator();
                let resumed = operator.post("organizer/restore/resume", json!({}));
                resumed.await.expect("the shop resumes");
                if self.method == Method::Transfer {
                    self.check_bank().await;
                }
                true
            }
        };
        has_happened.then_some(())
    }

    /// False if the step's object is missing. Usher or the provider may still refuse a possible step.
    pub fn is_possible(&self, step: Step) -> bool {
        let (counts, chargeback) = (&self.oracle.counts, self.provider.chargebacks().pop());
        let valid = |at: usize| counts.tickets.get(at).filter(|it| !it.has_ended);
        match step {
            Step::Refund(at) | Step::RefundAndPay(at) | Step::Return(at) => valid(at).is_some(),
            Step::ExchangeDown(at) | Step::ExchangeUp(at) => valid(at).is_some_and(|it| it.order == self.order),
            Step::RefundAgain(at) => valid(at).is_none(),
            Step::SpendCredit => counts.credit >= FOR_CREDIT.1,
            Step::FailRefund(at) => self.live_refund(at).is_some(),
            // A payment has at most one dispute.
            Step::Dispute => chargeback.is_none(),
            Step::WinDispute => chargeback.is_some_and(|it| it.is_live),
            Step::LoseAnswer => !self.provider.faults().loses_answer,
            Step::Outage => !self.provider.faults().is_down,
            Step::Webhook(at) => at < self.webhooks.undelivered_count(),
            Step::Resume => self.node.is_closed(),
            Step::Decide => self.oracle.was_restored,
            _ => true,
        }
    }

    /// The steps of the enumeration that are possible now.
    pub fn choices(&self) -> Vec<Step> {
        let steps = ENUMERATED.iter().filter(|it| self.is_possible(**it));
        let webhooks = (0..self.webhooks.undelivered_count()).map(Step::Webhook);
        steps.copied().chain(webhooks).collect()
    }

    /// The position of a live refund, counted from the newest one.
    fn live_refund(&self, at: usize) -> Option<usize> {
        let refunds = self.provider.refunds().into_iter().enumerate();
        Some(refunds.filter(|(_, it)| it.is_live).nth_back(at)?.0)
    }

    fn move_money(&self, step: Step) -> bool {
        match step {
            Step::Dashboard(amount) => return self.provider.refund_in_dashboard(amount),
            Step::FailRefund(at) => self.provider.fail_refund(self.live_refund(at).expect("it is possible")),
            Step::Dispute => self.provider.dispute(),
            Step::WinDispute => self.provider.win_dispute(),
            _ => unreachable!("{step:?} moves no money at the provider"),
        }
        true
    }

    async fn pass(&mut self, time: Duration) -> bool {
        self.provider.faults().is_down = false;
        tokio::time::advance(time).await;
        self.provider.close_report();
        // Tokens expire after twelve hours.
        if time > WAIT {
            self.tokens = Tokens::new(&self.node.server).await;
        }
        true
    }

    async fn is_void(&self, ticket: &str) -> bool {
        self.operator().get(&format!("tickets/{ticket}")).await["status"] == "void"
    }

    /// Lets the node work, and then looks at the tickets, the credit and the provider's books.
    async fn check_effects(&mut self, before: &Oracle, cause: &str) -> Result<(), Violation> {
        self.node.work().await;
        let mut is_voided = false;
        for at in 0..self.oracle.counts.tickets.len() {
            let Ticket { id, has_ended, .. } = &self.oracle.counts.tickets[at];
            if !has_ended && self.is_void(id).await {
                is_voided |= !self.oracle.requested.contains(id);
                self.oracle.counts.tickets[at].has_ended = true;
            }
        }
        if !self.node.is_closed() {
            let credit = self.buyer().get("credit").await;
            let credit = items(&credit["credit"]).map(|it| cents(&it["balance"]));
            self.oracle.counts.credit = credit.sum();
        }
        let is_lost = std::mem::take(&mut self.provider.faults().has_lost_answer);
        let caller = if is_lost { Cause::Unanswered } else { Cause::Usher };
        let has_refunded = self.webhooks.collect(&*self.provider, caller);

        let (oracle, returned) = (&self.oracle, self.webhooks.returned());
        self.trace.push(format!("{cause}: {}", oracle.describe(returned)));
        let (now, then) = (&oracle.counts, &before.counts);
        if has_refunded || oracle.transferred > before.transferred || now.credit > then.credit {
            oracle.check_outflow(returned)?;
        } else if now.cash > then.cash {
            oracle.check_cash(returned)?;
        }
        // A restore loses webhooks, which then count as undelivered until the settlement report has arrived.
        if now.credit_spent > then.credit_spent && !self.node.is_reconciling() {
            oracle.check_spending(returned)?;
        }
        if is_voided {
            oracle.check_voiding(returned)?;
        }
        Ok(())
    }

    /// Delivers the oldest webhooks until none is left, or Usher refuses one for now. Returns the choices after each.
    pub async fn deliver_all(&mut self) -> Result<Vec<Vec<Step>>, Violation> {
        let mut choices = Vec::new();
        for _ in 0..ROUNDS_MAX {
            if self.webhooks.undelivered_count() == 0 || !self.take(Step::Webhook(0)).await? {
                return Ok(choices);
            }
            choices.push(self.choices());
        }
        panic!("each webhook causes another one");
    }

    /// Ends all faults, lets everything that is under way finish, and checks invariant 2.
    ///
    /// In an open shop without faults, that begins with the steps `Webhook(0)`. The run is then also that of each
    /// sequence which continues with them, and the result has the choices after each of these steps.
    pub async fn come_to_rest(&mut self) -> Result<Vec<Vec<Step>>, Violation> {
        let faults = std::mem::take(&mut *self.provider.faults());
        let is_closed = self.node.is_closed();
        if is_closed {
            self.take(Step::Resume).await?;
        }
        let mut choices = self.deliver_all().await?;
        if is_closed || faults.loses_answer || faults.is_down {
            choices.clear();
        }
        for pause in PAUSES {
            for _ in 0..ROUNDS_MAX {
                let before = self.oracle.clone();
                self.pass(pause).await;
                self.check_effects(&before, &format!("{pause:?} pass")).await?;
                self.deliver_all().await?;
                if self.oracle.was_restored {
                    self.take(Step::Decide).await?;
                }
                let was_called = std::mem::take(&mut self.provider.faults().was_called);
                if !was_called || pause == WAIT {
                    break;
                }
            }
        }
        let refused = self.webhooks.undelivered_count();
        assert_eq!(refused, 0, "Usher still refuses webhooks");

        for Ticket { id, has_ended, .. } in &self.oracle.counts.tickets {
            check_ended(*has_ended, self.is_void(id).await)?;
        }
        let returned = self.webhooks.returned();
        let debts = self.clerk().get("organizer/debts").await;
        let debts = items(&debts["totals"]).map(cents).sum();
        self.oracle.check_rest(returned, debts)?;
        let statement = self.clerk().get("organizer/statement").await;
        let mut accounts = items(&statement["currencies"][0]["accounts"]);
        let account = accounts.find(|it| it["account"] == "provider");
        let posted = account.and_then(|it| it["closing"].as_i64());
        let captured = PRICE * u64::from(self.method != Method::Transfer);
        let kept = captured.cast_signed() - returned.actual.cast_signed();
        check_books(posted.expect("a statement has all accounts"), kept)?;
        Ok(choices)
    }
}
