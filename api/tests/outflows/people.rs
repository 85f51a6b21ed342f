//! The steps of clerks and of the buyer. Each counts what is handed over, and returns `None` if nothing has happened.
//!
//! A clerk pays what Usher's answer or the order's page states.

use ::after_sale::restore::{Decision, OpenDecision, Question, TicketChoice, decide, open_decisions};
use serde_json::{Value, json};
use test_server::best_in;

use super::client::{accepted, cents, items, text};
use super::oracle::Ticket;
use super::purchase::{FOR_CREDIT, Section};
use super::steps::Method;
use super::world::World;

impl World {
    fn ticket(&self, at: usize) -> Ticket {
        self.oracle.counts.tickets[at].clone()
    }

    /// Notes an accepted request that ends these tickets.
    fn end_tickets(&mut self, is_meant: impl Fn(&Ticket) -> bool) {
        let tickets = self.oracle.counts.tickets.iter_mut();
        for ticket in tickets.filter(|it| is_meant(it)) {
            ticket.has_ended = true;
            self.oracle.requested.insert(ticket.id.clone());
        }
    }

    /// A transfer names the payment, and the order that it refunds.
    fn pay_by_hand(&mut self, order: &str, amount: u64, is_transfer: bool) {
        if is_transfer && amount > 0 {
            let (debit, now_s) = (-amount.cast_signed(), self.node.server.now_s());
            let purpose = format!("{} {order}", self.reference);
            self.bank.book(debit, &purpose, "NOTPROVIDED", now_s);
            self.oracle.transferred += amount;
        } else {
            self.oracle.counts.cash += amount;
        }
    }

    fn pay_parts(&mut self, order: &str, answer: &Value) {
        for part in items(&answer["parts"]).filter(|it| it["state"] == "paid_out") {
            self.pay_by_hand(order, cents(&part["amount"]), part["method"] == "transfer");
        }
    }

    async fn money(&self, order: &str) -> Value {
        self.clerk().get(&format!("orders/{order}")).await["money"].take()
    }

    pub async fn refund(&mut self, at: usize, pay_out: bool) -> Option<()> {
        let Ticket { id, order, .. } = self.ticket(at);
        let request = json!({"ticket_ids": [id], "pay_out": pay_out});
        let path = format!("orders/{order}/refund");
        let answer = self.clerk().post(&path, request).await?;
        self.end_tickets(|it| it.id == id);
        self.pay_parts(&order, &answer);
        Some(())
    }

    pub async fn refund_order(&mut self) -> Option<()> {
        let order = self.order.clone();
        let (path, request) = (format!("orders/{order}/refund"), json!({"pay_out": false}));
        let answer = self.clerk().post(&path, request).await?;
        self.end_tickets(|it| it.order == order);
        self.pay_parts(&order, &answer);
        Some(())
    }

    pub async fn return_ticket(&mut self, at: usize) -> Option<()> {
        let id = self.ticket(at).id;
        let path = format!("tickets/{id}");
        let shown = accepted(self.buyer().send("GET", &path, Value::Null).await)?;
        let request = json!({
            "ticket_ids": [id], "refund": {"amount": cents(shown.get("refund")?)},
            "refund_credit": {"amount": cents(&shown["refund_credit"])},
        });
        self.buyer().post("returns", request).await?;
        self.end_tickets(|it| it.id == id);
        Some(())
    }

    pub async fn exchange(&mut self, at: usize, (section, price): Section) -> Option<()> {
        let old = self.ticket(at);
        let before = self.clerk().get(&format!("orders/{}", old.order)).await;
        let request = json!({
            "event_id": self.dates[1], "tickets": [{"ticket_id": old.id, "seat_id": format!("{section}-1-{}", at + 1)}],
            "price": {"amount": cents(&before["price"]) + price - old.price}, "method": "cash",
        });
        let path = format!("organizer/orders/{}/move", old.order);
        // The read before the exchange can void the ticket.
        let answer = Some(self.clerk().send("POST", &path, request).await);
        let answer = accepted(answer.filter(|it| it.status != 404)?)?;
        let order = text(&answer["order_id"]).to_owned();
        self.node.work().await;
        let new = self.clerk().get(&format!("orders/{order}")).await;
        self.end_tickets(|it| it.id == old.id);
        self.oracle.counts.paid += price.saturating_sub(old.price);
        self.oracle.counts.tickets[at] = Ticket {
            id: text(&new["ticket_ids"][0]).to_owned(),
            order,
            price,
            has_ended: false,
        };
        let paid_out = cents(&self.money(&old.order).await["paid_out"]);
        let difference = paid_out - cents(&before["money"]["paid_out"]);
        self.pay_by_hand(&old.order, difference, self.method == Method::Transfer);
        Some(())
    }

    /// The second date stays on sale once credit has paid for it, because the oracle does not follow those tickets.
    pub async fn cancel(&mut self, date: usize) -> Option<()> {
        (date == 0 || self.oracle.counts.credit_spent == 0).then_some(())?;
        let (path, order) = (format!("events/{}/sale", self.dates[date]), self.order.clone());
        let cancel = json!({"action": "cancel"});
        accepted(self.clerk().send("PATCH", &path, cancel).await)?;
        self.end_tickets(|it| (it.order == order) == (date == 0));
        Some(())
    }

    pub async fn pay_out(&mut self) -> Option<()> {
        let debts = self.clerk().get("organizer/debts").await;
        let debt = debts["debts"].get(0)?;
        let order = text(&debt["order_id"]);
        let is_transfer = self.method == Method::Transfer;
        let method = if is_transfer { "transfer" } else { "cash" };
        let amount = cents(&debt["amount"]);
        let request = json!({"amount": {"amount": amount}, "method": method});
        let path = format!("organizer/orders/{order}/payout");
        let answer = self.clerk().post(&path, request).await?;
        self.pay_parts(order, &answer);
        Some(())
    }

    pub async fn pay_otherwise(&mut self) -> Option<()> {
        let before = self.money(&self.order).await;
        before.get("stuck").or(before.get("owed"))?;
        let path = format!("orders/{}/refund", self.order);
        let request = json!({"paid_otherwise": true});
        self.clerk().post(&path, request).await?;
        let paid_out = cents(&self.money(&self.order).await["paid_out"]);
        self.oracle.counts.cash += paid_out - cents(&before["paid_out"]);
        Some(())
    }

    pub async fn send_payout_file(&mut self) -> Option<()> {
        let file = self.clerk().post("organizer/bank/files", json!({})).await?;
        let path = format!("organizer/bank/files/{}", text(&file["file_id"]));
        let download = self.clerk().send("GET", &path, Value::Null).await;
        assert_eq!(download.status, 200, "{download:?}");
        let xml = String::from_utf8_lossy(&download.bytes);
        self.oracle.transferred += self.bank.pay_file(&xml, self.node.server.now_s());
        let sent = self.clerk().send("DELETE", &path, Value::Null).await;
        sent.expect(204);
        Some(())
    }

    pub async fn spend_credit(&mut self) -> Option<()> {
        let (section, price) = FOR_CREDIT;
        let buyer = self.buyer();
        let mut wanted = best_in(section, 1);
        wanted["event_id"] = json!(self.dates[1]);
        let order = buyer.post("seats/reserve", wanted).await?;
        let path = format!("orders/{}", text(&order["order_id"]));
        let spend = json!({"spend": true});
        let applied = buyer.post(&format!("{path}/credit"), spend).await;
        let is_covered = applied.is_some_and(|it| it["price"]["amount"] == 0);
        if !is_covered || buyer.post(&format!("{path}/pay"), json!({})).await.is_none() {
            let hold = format!("{path}/hold");
            buyer.send("DELETE", &hold, Value::Null).await.expect(200);
            return None;
        }
        self.node.work().await;
        assert_eq!(self.buyer().get(&path).await["status"], "paid");
        self.oracle.counts.credit -= price;
        self.oracle.counts.credit_spent += price;
        Some(())
    }

    /// A refund was for the tickets whose end a person has requested, and a debt was paid if cash has left.
    pub async fn decide(&mut self) -> Option<()> {
        let context = &self.node.server.context;
        let open = open_decisions(context).expect("all shards are local");
        for OpenDecision { order, question, .. } in &open {
            let was_requested = |choice: &TicketChoice| {
                let ticket = &self.oracle.counts.tickets[usize::from(choice.place)];
                self.oracle.requested.contains(&ticket.id).then_some(choice.place)
            };
            let decision = match question {
                Question::WhichTickets { tickets, .. } => {
                    Decision::RefundedTickets(tickets.iter().filter_map(was_requested).collect())
                }
                Question::PaidOtherwise if self.oracle.cash_lost > 0 => Decision::PaidOut,
                Question::PaidOtherwise => Decision::StillOwed,
            };
            decide(context, *order, decision).await.ok()?;
        }
        open.first().map(drop)
    }

    /// The check after a restore, as `docs/organizers/payout-files.md` describes it. Every debit is a refund. One that
    /// Usher refuses to record stays undecided, and suspends its order.
    pub async fn check_bank(&self) {
        let clerk = self.clerk();
        clerk.import(self.bank.statement()).await;
        let decide = async |entry: &Value, decision| {
            let path = format!("organizer/bank/entries/{}", text(&entry["entry_id"]));
            clerk.post(&path, decision).await
        };
        for debit in items(&clerk.get("organizer/bank").await["entries"]) {
            let purpose = text(&debit["party"]["text"]);
            let named = items(&debit["order_ids"]).map(text).find(|it| purpose.contains(it));
            let order = named.unwrap_or(&self.order);
            decide(debit, json!({"action": "refund", "order": order})).await;
        }
        for notice in items(&clerk.get("organizer/bank").await["notices"]) {
            let dismissed = decide(notice, json!({"action": "dismiss"})).await;
            dismissed.expect("a notice can be dismissed");
        }
        // If every debit is recorded, the transfers that still wait are unpaid.
        let bank = clerk.get("organizer/bank").await;
        if items(&bank["entries"]).next().is_none() {
            for held in items(&bank["transfers"]).filter(|it| it["hold_id"].is_string()) {
                let hold = json!({"entry_id": held["hold_id"]});
                decide(&hold, json!({"action": "dismiss"})).await;
            }
        }
    }
}
