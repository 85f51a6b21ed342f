//! Goal: one request repeats the refunds of an event that have failed for lack of funds, and no other debt.
//!
//! Method: the leader task that refunds the orders of a cancelled event does not run here, so valid tickets have to
//! stay valid.

use serde_json::{Value, json};

use super::{Sale, until};

impl Sale {
    async fn change_sale(&self, action: &str) -> Value {
        let operator = self.server.token("otto", "operator").await;
        let path = format!("/api/v1/events/{}/sale", self.event);
        let answer = self.server.patch(&path, &operator, json!({"action": action}));
        answer.await.expect(200)
    }

    /// Sends the webhooks until this many orders have debts, and this many of them for lack of funds.
    async fn await_debts(&self, owed: u64, unfunded: u64) {
        let operator = self.server.token("otto", "operator").await;
        let path = format!("/api/v1/events/{}/refunds", self.event);
        until("these debts", async || {
            self.send(&self.events()).await;
            let refunds = self.server.get(&path, &operator).await.expect(200);
            ["owed", "unfunded"].map(|it| refunds[it].as_u64().unwrap_or(0)) == [owed, unfunded]
        })
        .await;
    }
}

#[tokio::test]
async fn refunds_without_funds_are_repeated_for_a_whole_event() {
    for action in ["retry_refunds", "cancel"] {
        let sale = Sale::start().await;
        let (ann, whole) = sale.buy(1, "visa").await;
        let (ben, single) = sale.buy(2, "visa").await;
        let (cem, mixed) = sale.buy(3, "visa").await;
        let tickets = cem.show().await["ticket_ids"].clone();
        // The bank sends Cem's first refund back.
        cem.refund(json!({"ticket_ids": [tickets[0]]})).await;
        let returned = sale.await_event("REFUND", &mixed).await.reference;
        sale.send_all().await;
        sale.account().reverse_refund(&returned).unwrap();
        sale.await_debts(1, 0).await;

        sale.account().lacks_funds = true;
        ann.refund(Value::Null).await;
        let ticket = ben.show().await["ticket_ids"][1].clone();
        ben.refund(json!({"ticket_ids": [ticket]})).await;
        sale.await_debts(3, 2).await;
        if action == "cancel" {
            sale.change_sale(action).await;
        }
        // Without a top-up they fail again.
        let calls = sale.events().len();
        sale.change_sale(action).await;
        until("two calls", async || sale.events().len() >= calls + 2).await;
        sale.await_debts(3, 2).await;

        sale.account().lacks_funds = false;
        let answer = sale.change_sale(action).await;
        assert_eq!(answer["sale"] == "cancelled", action == "cancel");
        let balances = || [&whole, &single, &mixed].map(|it| sale.books(it).1);
        until("the refunds", async || balances() == [0, 5_000, 10_000]).await;
        sale.await_debts(1, 0).await;
        assert_eq!(ben.show().await["status"], "paid");
        assert_eq!(cem.money("owed").await, 5_000);
    }
}

#[tokio::test]
async fn a_refund_without_a_ticket_is_repeated_while_the_tickets_stay_valid() {
    let sale = Sale::start().await;
    let (ann, payment) = sale.buy(1, "visa").await;
    sale.account().lacks_funds = true;
    let operator = sale.server.token("otto", "operator").await;
    let path = format!("{}/refund", ann.path);
    let amount = json!({"amount": {"amount": 1_000, "currency": "EUR"}});
    let answer = sale.server.keyed(&path, &operator, "part", amount).await;
    assert!(answer.status.is_success(), "{}", answer.json());
    sale.await_debts(1, 1).await;

    sale.account().lacks_funds = false;
    sale.change_sale("retry_refunds").await;
    until("the refund", async || sale.books(&payment).1 == 9_000).await;
    sale.await_debts(0, 0).await;
    assert_eq!(ann.show().await["status"], "paid");
}
