//! Actions besides buying: reading public documents, and running the sale as the organizer.

use ledger::limits::UNPAID_ORDERS_MAX;
use ledger::queue::beacon::test_value;
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use super::doors::CLOSED_DOOR;
use super::person::{OtherAction, SeatRequest};
use crate::client::{Client, ClientRequest, Reply};
use crate::endpoint::Endpoint;

impl<D: Endpoint> BuyerClient<D> {
    pub(super) async fn action(&self, key: &str, action: &OtherAction) {
        let event = format!("/api/v1/events/{}", self.event.event_id);
        match action {
            OtherAction::LookAtSeats { section, fresh } => {
                self.read_seats(&event, section.as_deref(), *fresh).await;
            }
            OtherAction::LookAtEvent => self.get(&event).await,
            OtherAction::ListEvents => self.get("/api/v1/events").await,
            OtherAction::LookAtQueue => self.get(&format!("{event}/queue")).await,
            OtherAction::Proof => {
                for path in ["/api/v1/queue/proof", "/api/v1/queue/group"] {
                    self.client.call_as(&self.pass, "GET", path, None, &Value::Null).await;
                }
            }
            OtherAction::HoldAgainAndAgain => self.hold_again_and_again(key).await,
            OtherAction::SubmitBeaconValue => self.submit_beacon_value(&event).await,
            OtherAction::DownloadDraw => self.get(&format!("{event}/queue/draw")).await,
            OtherAction::JoinAgain => {
                if self.event.queue {
                    self.join().await;
                }
            }
            OtherAction::MyOrders => self.get("/api/v1/orders?limit=50").await,
            OtherAction::MyTickets => self.get("/api/v1/tickets").await,
            OtherAction::Feed => {
                self.get(&format!("{event}/feed?shard=1&from=1&limit=50")).await;
                self.get("/api/v1/feed?limit=50").await;
                self.get(&format!("{event}/live")).await;
            }
            OtherAction::TicketKeys => self.get("/.well-known/usher-ticket-keys.json").await,
            OtherAction::Probes => {
                for path in ["/livez", "/readyz"] {
                    self.get(path).await;
                }
            }
            OtherAction::PauseFor { ms } => {
                let paused = self.sale(json!({"action": "pause"})).await;
                self.client.pause(*ms, *ms).await;
                // The sale is resumed whatever the answer to the pause was.
                if paused.code() != "TRANSITION_ILLEGAL" {
                    self.sale(json!({"action": "resume"})).await;
                }
            }
            OtherAction::CancelEvent => {
                let cancelled = self.sale(json!({"action": "cancel"})).await;
                self.note(&format!("the event is cancelled: {}", cancelled.code()));
            }
            OtherAction::Rate { per_minute } => {
                let reply = self.sale(json!({"admit_per_minute": per_minute})).await;
                self.note(&format!("{} people a minute: {}", per_minute, reply.code()));
            }
            OtherAction::CreateAgain | OtherAction::CreateOther => self.create_again(action).await,
            OtherAction::CreateAndDelete => self.create_and_delete(key, &self.event.body).await,
            OtherAction::UseHall => self.use_hall(key).await,
            OtherAction::WriteDraft => self.write_draft(key).await,
            OtherAction::RunBatches => self.run_batches(key).await,
            OtherAction::RunHouse => self.run_house(key).await,
            OtherAction::ChangeEvent { number } => self.change_event(&event, *number).await,
            OtherAction::CorrectEvent { number } => self.correct_event(&event, *number).await,
            OtherAction::MakeVouchers => self.make_vouchers().await,
            OtherAction::BuyWithVoucher => self.buy_with_voucher(key).await,
            OtherAction::SetStandbyRules => self.set_standby_rules().await,
            OtherAction::BuyOrWait { then } => self.buy_or_wait(key, then).await,
            OtherAction::SellAtCounter { way } => self.sell_at_counter(key, way).await,
            OtherAction::RefundAtCounter { way } => self.refund_at_counter(key, way).await,
            OtherAction::ExchangeAtCounter => self.exchange_at_counter(key).await,
            forbidden => self.forbidden(key, forbidden).await,
        }
    }

    pub(super) async fn get(&self, path: &str) {
        self.client.call("GET", path, None, &Value::Null).await;
    }

    async fn hold_again_and_again(&self, key: &str) {
        let body = self.wanted(&SeatRequest::Best(1), &self.pass);
        for round in 0..u32::from(UNPAID_ORDERS_MAX) + 5 {
            let key = format!("{key}-again-{round}");
            let reply = self
                .client
                .call("POST", "/api/v1/seats/reserve", Some(&key), &body)
                .await;
            match self.reserved(&key, &reply) {
                Some(order) => self.give_back(&order).await,
                // A leader may change meanwhile.
                None if reply.code() == "TOO_MANY_UNPAID" => self.client.pause(500, 3_000).await,
                None => return,
            }
        }
    }

    /// The value may be submitted before it counts: anyone can compute those of the test beacon. Then it must be
    /// refused.
    async fn submit_beacon_value(&self, event: &str) {
        let document = self
            .client
            .call("GET", &format!("{event}/queue"), None, &Value::Null)
            .await;
        let Reply::Answered(200, document) = document else {
            return;
        };
        let Some(round) = document["draw"]["round"].as_u64() else {
            return;
        };
        let path = format!("{event}/queue/draw");
        let submit = async |round: u64, value_of: u64| {
            let signature = catalogue::text::hex(&test_value(value_of));
            let value = json!({"round": round, "signature": signature});
            self.client.call("POST", &path, None, &value).await
        };
        let forged = submit(round, round + 1).await;
        self.refused("a forged value", forged, &["BEACON_VALUE_WRONG"]);
        let other = submit(round + 1, round + 1).await;
        self.refused(
            "the value of another round",
            other,
            &["BEACON_VALUE_WRONG", "NOT_DRAWN_YET"],
        );
        submit(round, round).await;
    }

    async fn read_seats(&self, event: &str, section: Option<&str>, fresh: bool) {
        let mut path = format!("{event}/seats");
        if let Some(section) = section {
            path = format!("{path}?section={section}");
        }
        if fresh {
            let joint = if section.is_some() { '&' } else { '?' };
            path = format!("{path}{joint}consistency=linearizable");
        }
        let request = ClientRequest {
            token: "",
            method: "GET",
            path: &path,
            key: None,
            headers: &[],
            body: &Value::Null,
        };
        let (_, tag) = self.client.send(&request).await;
        if let Some(tag) = tag {
            let headers = [("if-none-match", tag.as_str())];
            let again = ClientRequest {
                headers: &headers,
                ..request
            };
            self.client.send(&again).await;
        }
    }

    /// Changes the sale as the organizer.
    async fn sale(&self, change: Value) -> Reply {
        let path = format!("/api/v1/events/{}/sale", self.event.event_id);
        self.client.call_until_final(30, "PATCH", &path, None, &change).await
    }

    async fn create_again(&self, action: &OtherAction) {
        let mut body = self.event.body.clone();
        let path = "/api/v1/events";
        if *action == OtherAction::CreateAgain {
            let reply = self.client.call("POST", path, Some("the-show"), &body).await;
            if let Reply::Answered(200 | 201, answer) = &reply {
                let same = answer["event_id"] == self.event.event_id.as_str();
                self.must(same, "the same event created again", reply.clone());
            }
            return;
        }
        body["max_per_buyer"] = json!(9);
        let reply = self.client.call("POST", path, Some("the-show"), &body).await;
        self.refused("another event under the same key", reply, &["IDEMPOTENCY_KEY_REUSED"]);
    }

    /// Changes the place, about which everybody gets a mail who has tickets, and closes a door for ever.
    async fn change_event(&self, event: &str, number: u64) {
        let mut body = json!({ "venue": format!("The Bowl, gate {number}") });
        if number.is_multiple_of(2) {
            body["about"] = json!({"doors": [{"name": CLOSED_DOOR, "from": "2999-01-01T00:00:00Z"}]});
        }
        let changed = self.client.call_until_final(10, "PATCH", event, None, &body).await;
        self.note(&format!("the event is changed: {}", changed.code()));
        self.get(&format!("{event}/tax")).await;
    }

    async fn correct_event(&self, event: &str, number: u64) {
        let mut blocked = vec!["A-1-1".to_owned()];
        blocked.extend((0..number % 3).map(|seat| format!("A-1-{}", 2 + seat)));
        let section = json!({"name": "A", "price": 4_500 + number, "blocked": blocked});
        let body = json!({ "sections": [section] });
        let corrected = self.client.call_until_final(10, "PATCH", event, None, &body).await;
        self.note(&format!("the event is corrected: {}", corrected.code()));
        self.change_seats(event, number).await;
    }

    /// The box office takes a seat out of the sale, puts it back, and asks where the people of a row could sit instead.
    async fn change_seats(&self, event: &str, number: u64) {
        let path = format!("{event}/seats");
        let seat = format!("A-1-{}", 4 + number % 3);
        for field in ["block", "release"] {
            let body = json!({ field: [seat] });
            let changed = self.client.call_until_final(10, "PATCH", &path, None, &body).await;
            self.note(&format!("{field} {seat}: {}", changed.code()));
        }
        self.block_until_soon(event, &seat).await;
        let (path, crowd) = (format!("{event}/readiness"), json!({"people": 1 + number % 1_000}));
        self.client.call("POST", &path, None, &crowd).await;
        self.get(&path).await;
        let seats = json!({ "seats": ["A-1-2", "A-1-3", seat] });
        let path = format!("{event}/reseating");
        let proposed = self.client.call_until_final(10, "POST", &path, None, &seats).await;
        self.note(&format!("other seats for a row: {}", proposed.code()));
    }

    /// Blocks a seat under a name, for the leader to release it.
    async fn block_until_soon(&self, event: &str, seat: &str) {
        let path = format!("{event}/tour/live");
        self.client.call("GET", &path, None, &Value::Null).await;
        let path = format!("{event}/live");
        let Reply::Answered(200, live) = self.client.call("GET", &path, None, &Value::Null).await else {
            return;
        };
        let now = live["at"].as_str().and_then(catalogue::text::parse_time);
        let time = now.map(|now| catalogue::text::time(now.plus_ms(3_000)));
        let body = json!({"block": [seat], "name": "Press", "release_at": time});
        let path = format!("{event}/seats");
        let blocked = self.client.call("PATCH", &path, None, &body).await;
        self.note(&format!("{seat} is blocked for the press: {}", blocked.code()));
        self.get(&format!("{event}/blocks")).await;
    }

    pub(super) async fn create_and_delete(&self, key: &str, event: &Value) {
        let (path, key) = ("/api/v1/events", format!("{key}-deleted"));
        let created = self.client.call_until_final(10, "POST", path, Some(&key), event).await;
        let Reply::Answered(201, event) = &created else {
            return;
        };
        let id = event["event_id"].as_str().unwrap_or_default();
        let event = format!("{path}/{id}");
        let (sale, close) = (format!("{event}/sale"), json!({"action": "close"}));
        self.client.call_until_final(10, "PATCH", &sale, None, &close).await;
        if self.event.queue {
            self.join_closed(id).await;
        }
        let deleted = self
            .client
            .call_until_final(10, "DELETE", &event, None, &Value::Null)
            .await;
        self.note(&format!("an event is deleted: {}", deleted.code()));
    }

    /// A buyer tries to join the waiting room of an event whose sale was closed.
    async fn join_closed(&self, event: &str) {
        let (endpoint, history) = (self.client.endpoint().clone(), self.client.history().clone());
        let entropy = self.entropy ^ self.client.random().next();
        let buyer = Client::sign_in(endpoint, history, entropy, "latecomer", "buyer").await;
        let path = format!("/api/v1/queue/join?event_id={event}");
        let reply = buyer.call("POST", &path, None, &Value::Null).await;
        self.note(&format!("join after the sale: {}", reply.code()));
    }

    /// A client without a token.
    pub(super) fn client_without_token(&self) -> Client<D> {
        let (endpoint, history) = (self.client.endpoint().clone(), self.client.history().clone());
        let entropy = self.entropy ^ self.client.random().next();
        Client::new(endpoint, history, entropy, &format!("{}'s double", self.name()))
    }
}
