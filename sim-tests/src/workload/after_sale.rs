//! After-sale workload: the box office moves a ticket to another seat while others buy, or its holder returns it and
//! spends the store credit.

use futures::future::join;
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use super::person::SeatRequest;
use crate::client::Reply;
use crate::endpoint::Endpoint;
use crate::history::{Success, SuccessKind};

const TRIES: u32 = 12;

impl<D: Endpoint> BuyerClient<D> {
    /// A seat that somebody else has is refused, and the buyer keeps theirs.
    pub(super) async fn move_ticket(&self, order: &Success, to: &str) {
        let Some(ticket) = self.first_ticket(order).await else {
            return;
        };
        let organizer = self.organizer().await;
        let path = format!("/api/v1/organizer/orders/{}/move", order.order);
        let mut request = json!({
            "tickets": [{"ticket_id": ticket, "seat_id": to}], "price": {"amount": 0}, "method": "cash",
        });
        let check = format!("{path}?check=true");
        let checked = organizer.call_until_final(TRIES, "POST", &check, None, &request).await;
        let Reply::Answered(200, prices) = checked else {
            return self.note(&format!("move {}: {}", order.order, checked.code()));
        };
        request["price"]["amount"] = prices["after"]["amount"].clone();
        self.client.history().success(Success {
            kind: SuccessKind::MoveRequested,
            ..order.clone()
        });
        for _ in 0..2 {
            let moved = organizer.call_until_final(TRIES, "POST", &path, None, &request).await;
            self.note(&format!("move {} to {to}: {}", order.order, moved.code()));
        }
        self.reread(order).await;
    }

    pub(super) async fn return_ticket(&self, order: &Success) {
        if self.return_first_ticket(order).await > 0 {
            self.spend_credit(&format!("{}-credit", order.order)).await;
        }
    }

    /// Returns the credit that was stated for the ticket, in minor units.
    pub(super) async fn return_first_ticket(&self, order: &Success) -> u64 {
        let Some(ticket) = self.first_ticket(order).await else {
            return 0;
        };
        let path = format!("/api/v1/tickets/{ticket}");
        let shown = self.client.call("GET", &path, None, &Value::Null).await;
        let Reply::Answered(200, shown) = shown else {
            return 0;
        };
        // Absent if the event has no rules for it.
        let Some(refund) = shown["refund"]["amount"].as_u64() else {
            return 0;
        };
        self.client.history().success(Success {
            kind: SuccessKind::RefundRequested,
            ..order.clone()
        });
        let credit = shown["refund_credit"]["amount"].as_u64().unwrap_or(0);
        let request =
            json!({"ticket_ids": [ticket], "refund": {"amount": refund}, "refund_credit": {"amount": credit}});
        for _ in 0..2 {
            let returned = self
                .client
                .call_until_final(TRIES, "POST", "/api/v1/returns", None, &request)
                .await;
            self.note(&format!("a ticket of {} is returned: {}", order.order, returned.code()));
        }
        self.reread(order).await;
        self.get("/api/v1/credit").await;
        credit
    }

    /// Two orders ask for the same credit at once, of which one can belong to another shard. One of them is paid.
    async fn spend_credit(&self, key: &str) {
        let wanted = self.wanted(&SeatRequest::Best(1), &self.pass);
        let here = self.reserve(key, &wanted).await;
        let elsewhere = self.reserve_with_code(key).await;
        join(self.use_credit(here.as_ref()), self.use_credit(elsewhere.as_ref())).await;
        if let Some(order) = elsewhere {
            self.cancel(&order).await;
        }
        self.use_credit(here.as_ref()).await;
        if let Some(order) = here {
            self.pay_shown_price(&order).await;
        }
    }

    async fn use_credit(&self, order: Option<&Success>) {
        let Some(order) = order else {
            return;
        };
        let (path, spend) = (format!("/api/v1/orders/{}/credit", order.order), json!({"spend": true}));
        let spent = self.client.call_until_final(TRIES, "POST", &path, None, &spend).await;
        self.note(&format!("credit for {}: {}", order.order, spent.code()));
    }

    pub(super) async fn first_ticket(&self, order: &Success) -> Option<String> {
        let path = format!("/api/v1/orders/{}", order.order);
        let shown = self.client.call("GET", &path, None, &Value::Null).await;
        let Reply::Answered(200, shown) = shown else {
            return None;
        };
        shown["ticket_ids"][0].as_str().map(str::to_owned)
    }
}
