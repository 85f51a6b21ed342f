//! People with a code buy tickets of an event before its sale opens. The code is good for fewer tickets than they want.

use serde_json::{Value, json};

use super::buyer::BuyerClient;
use crate::client::Reply;
use crate::endpoint::Endpoint;
use crate::history::Success;

const CODE: &str = "EARLY-27";
const TRIES: u32 = 10;

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn make_vouchers(&self) {
        if self.event.other_id.is_empty() {
            return;
        }
        let path = format!("/api/v1/events/{}/vouchers", self.event.other_id);
        let early = json!({
            "name": "Friends", "code": CODE, "discount": {"share": 5_000}, "tickets": 2, "tickets_each": 1,
            "opens_at": "2000-01-01T00:00:00Z",
        });
        let single = json!({"name": "Press", "single_codes": 20, "discount": {"price": 0}});
        for (key, voucher) in [("friends", &early), ("press", &single)] {
            let made = self
                .client
                .call_until_final(TRIES, "POST", &path, Some(key), voucher)
                .await;
            self.note(&format!("a voucher is made: {}", made.code()));
            let Reply::Answered(201, made) = made else {
                continue;
            };
            let own = format!("{path}/{}", made["number"]);
            self.get(&format!("{own}/codes")).await;
            let change = json!({"name": "Friends of the house"});
            self.client.call("PATCH", &own, None, &change).await;
        }
        self.get(&path).await;
    }

    pub(super) async fn reserve_with_code(&self, key: &str) -> Option<Success> {
        let event = &self.event.other_id;
        if event.is_empty() {
            return None;
        }
        let offer = format!("/api/v1/events/{event}/voucher?code={CODE}");
        let offer = self.client.call("GET", &offer, None, &Value::Null).await;
        // It may not exist yet.
        if !matches!(offer, Reply::Answered(200, _)) {
            return None;
        }
        let wanted = json!({
            "event_id": event, "general_admission": [{"section": "Shed", "count": 1}], "voucher": CODE,
        });
        self.reserve(&format!("{key} early"), &wanted).await
    }

    pub(super) async fn buy_with_voucher(&self, key: &str) {
        let Some(order) = self.reserve_with_code(key).await else {
            return;
        };
        // Half of 100.
        let with_code = order.amount == 50;
        self.must(
            with_code,
            "the price with the code",
            Reply::Answered(201, json!({"amount": order.amount})),
        );
        if order.order.as_bytes().last().is_some_and(|digit| digit % 3 == 0) {
            self.change_buyer_and_cancel(&order).await;
            return;
        }
        // This is refused if the order was opened before the sale.
        self.use_code(&order, Value::Null).await;
        // The code is good for one ticket of each person, whichever order has it.
        if let Some(second) = self.reserve_with_code(&format!("{key} second")).await {
            let reply = self.use_code(&order, json!(CODE)).await;
            let is_refused = second.amount != 50 || !matches!(reply, Reply::Answered(200, _));
            self.must(is_refused, "a refusal of a code that is used up", reply);
            self.cancel(&second).await;
        }
        self.use_code(&order, json!(CODE)).await;
        self.pay_shown_price(&order).await;
    }

    /// The buyer signs in with another account, which gets the order with its code, and then gives it up.
    async fn change_buyer_and_cancel(&self, order: &Success) {
        let other = self.sign_in_as(&format!("{} at work", self.name()), "buyer").await;
        let path = format!("/api/v1/orders/{}/buyer", order.order);
        let change = json!({ "token": other.token });
        let reply = self.client.call_until_final(TRIES, "POST", &path, None, &change).await;
        self.note(&format!("{} gets another buyer: {}", order.order, reply.code()));
        let Reply::Answered(200, changed) = &reply else {
            return self.cancel(order).await;
        };
        let path = format!(
            "/api/v1/orders/{}/hold",
            changed["order_id"].as_str().unwrap_or_default()
        );
        other.call_until_final(TRIES, "DELETE", &path, None, &Value::Null).await;
    }

    /// `null` removes the order's code.
    async fn use_code(&self, order: &Success, code: Value) -> Reply {
        let path = format!("/api/v1/orders/{}/voucher", order.order);
        let used = json!({ "code": code });
        let reply = self.client.call_until_final(TRIES, "POST", &path, None, &used).await;
        self.note(&format!("{} uses {code}: {}", self.name(), reply.code()));
        reply
    }
}
