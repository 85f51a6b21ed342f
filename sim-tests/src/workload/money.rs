//! The office refunds amounts, keeps fees, pays out debts and credit, and reads its books.

use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::Reply;
use crate::endpoint::Endpoint;
use crate::history::{Success, SuccessKind};

const TRIES: u32 = 6;

fn price(amount: u64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

impl<D: Endpoint> BuyerClient<D> {
    /// Sells a ticket at the counter, and gives its money back in two steps.
    pub(super) async fn refund_at_counter(&self, key: &str, way: &str) {
        if self.event.other_id.is_empty() {
            return;
        }
        let office = self.office().await;
        let wanted = self.counter_ticket();
        let Some(order) = office.take_money(key, &wanted, way).await else {
            return;
        };
        office.refund_amount(&order, 30).await;
        office.pay_out(&order).await;
        office.refund_rest(&order).await;
        let now = jiff::Timestamp::from_millisecond(self.client.endpoint().now_ms() as i64);
        let now = now.expect("simulated time is in range").to_string();
        let statement = format!("/api/v1/organizer/statement?month={}", &now[.."YYYY-MM".len()]);
        office.get(&statement).await;
    }

    /// The buyer of a paid order names two recipients of its invoice, and may exchange or return a ticket. The office
    /// refunds the rest.
    pub(super) async fn refund_in_steps(&self, order: &Success) {
        let office = self.office().await;
        self.name_recipient(order, "First Ltd").await;
        if self.client.random().percent(50)
            && let Some(new) = office.exchange_for_new_date(order).await
            && self.client.random().percent(50)
        {
            // A later loss meets a debt.
            office.refund_exchanged(&new).await;
        }
        let credit = if self.client.random().percent(50) {
            self.return_first_ticket(order).await
        } else {
            0
        };
        for action in ["pay_out", "withdraw"].into_iter().filter(|_| credit > 2) {
            let body = json!({"credit": {"action": action, "amount": price(credit / 3)}});
            office.request_refund(order, action, &body).await;
        }
        office.refund_amount(order, 500).await;
        self.name_recipient(order, "Second Ltd").await;
        office.name_recipient(order, "Second Ltd").await;
        // The buyer's bank may act meanwhile.
        self.client.pause(100, 6_000).await;
        office.refund_rest(order).await;
        self.reread(order).await;
    }

    /// The organizer, at the same event.
    pub(super) async fn office(&self) -> Self {
        Self {
            client: self.organizer().await,
            event: self.event.clone(),
            entropy: self.entropy,
            pass: String::new(),
        }
    }

    async fn name_recipient(&self, order: &Success, company: &str) {
        let path = format!("/api/v1/orders/{}", order.order);
        let address = json!({
            "company": company, "address": "Harbour Street 4", "postcode": "1234", "town": "Lindhaven", "country": "DE",
        });
        let change = format!("{path}/invoice-address");
        let named = self
            .client
            .call_until_final(TRIES, "PATCH", &change, None, &address)
            .await;
        self.note(&format!("{} for {company}: {}", order.order, named.code()));
        self.get(&format!("{path}/receipt.xml")).await;
    }

    /// Sends a request twice. The repetition must have no effect, which the checkers of money would notice.
    pub(super) async fn request_refund(&self, order: &Success, step: &str, body: &Value) {
        let path = format!("/api/v1/orders/{}/refund", order.order);
        for _ in 0..2 {
            let reply = self
                .client
                .call_until_final(TRIES, "POST", &path, Some(step), body)
                .await;
            self.note(&format!("refund {} {step}: {}", order.order, reply.code()));
        }
    }

    /// The tickets stay valid, and money of a till is owed.
    async fn refund_amount(&self, order: &Success, amount: u64) {
        self.client.history().success(Success {
            kind: SuccessKind::AmountRefundRequested,
            amount,
            ..order.clone()
        });
        let body = json!({"amount": price(amount), "pay_out": false});
        let check = format!("/api/v1/orders/{}/refund?check=true", order.order);
        self.client.call("POST", &check, Some("check"), &body).await;
        self.request_refund(order, "amount", &body).await;
    }

    /// Refunds all tickets less a fee. If that is refused, they are refunded without one.
    async fn refund_rest(&self, order: &Success) {
        self.client.history().success(Success {
            kind: SuccessKind::RefundRequested,
            ..order.clone()
        });
        let body = json!({"fee": price(10), "pay_out": self.client.random().percent(50)});
        self.request_refund(order, "fee", &body).await;
        self.request_refund(order, "rest", &json!({})).await;
        self.pay_out(order).await;
    }

    /// Pays out what the list of debts states for an order.
    async fn pay_out(&self, order: &Success) {
        let listed = self
            .client
            .call_until_final(TRIES, "GET", "/api/v1/organizer/debts", None, &Value::Null)
            .await;
        let Reply::Answered(200, list) = listed else {
            return;
        };
        let mut debts = list["debts"].as_array().into_iter().flatten();
        let Some(debt) = debts.find(|debt| debt["order_id"] == order.order.as_str()) else {
            return;
        };
        let path = format!("/api/v1/organizer/orders/{}/payout", order.order);
        let key = format!("payout-{}", self.client.random().next());
        let body = json!({"amount": debt["amount"]});
        for _ in 0..2 {
            let paid = self
                .client
                .call_until_final(TRIES, "POST", &path, Some(&key), &body)
                .await;
            self.note(&format!("payout for {}: {}", order.order, paid.code()));
        }
    }
}
