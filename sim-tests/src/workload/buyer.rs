//! One buyer, from joining the waiting room to the tickets or to giving up.

use std::sync::Arc;
use std::time::Duration;

use catalogue::text::parse_order;
use futures::future::{join, join_all};
use serde_json::{Value, json};

use super::event::EventOnSale;
use super::person::{NextAction, Person, Role, SeatRequest, Task};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success, SuccessKind};

/// Maximum number of polls while waiting.
const POLLS_MAX: u32 = 150;

/// A buyer at an event.
pub(super) struct BuyerClient<D> {
    pub(super) client: Client<D>,
    pub(super) event: EventOnSale,
    pub(super) entropy: u64,
    /// Queue token; empty for events without a waiting room.
    pub(super) pass: String,
}

/// Carries out all tasks of a person.
pub async fn buyer<D: Endpoint>(
    endpoint: Arc<D>,
    event: EventOnSale,
    history: Arc<History>,
    entropy: u64,
    person: Person,
) {
    let name = &person.name;
    let role = match person.role {
        Role::Buyer => "buyer",
        Role::Organizer => "organizer",
    };
    let client = Client::sign_in(endpoint, history, entropy, name, role).await;
    client.pause(person.arrives_ms, person.arrives_ms).await;
    let mut buyer = BuyerClient {
        client,
        event,
        entropy,
        pass: String::new(),
    };
    if person.role == Role::Buyer && !buyer.enter(&person).await {
        return;
    }
    for (round, task) in person.tasks.iter().enumerate() {
        buyer.task(&format!("{name}-{round}"), task).await;
    }
}

/// Buys one of the best seats with a client that has signed in. Returns the order if it was paid.
pub async fn buy_one<D: Endpoint>(client: Client<D>, event: EventOnSale) -> Option<Success> {
    buy_with_key(client, event, "one").await
}

/// As [`buy_one`]. Each `key` opens another order.
pub async fn buy_with_key<D: Endpoint>(client: Client<D>, event: EventOnSale, key: &str) -> Option<Success> {
    let person = Person {
        name: client.name().to_owned(),
        role: Role::Buyer,
        arrives_ms: 0,
        tasks: Vec::new(),
    };
    let mut buyer = BuyerClient {
        client,
        event,
        entropy: 0,
        pass: String::new(),
    };
    if !buyer.enter(&person).await {
        return None;
    }
    let wanted = buyer.wanted(&SeatRequest::Best(1), &buyer.pass);
    let order = buyer.reserve(key, &wanted).await?;
    buyer.agree_to_news(&order).await;
    (buyer.pay(&order, "pm_ok").await == "200").then_some(order)
}

/// A payment that starts this close to the deadline counts as a payment in the last moment.
const DEADLINE_MARGIN_MS: u64 = 200;
const TIMEOUT: Duration = Duration::from_secs(60);
/// Every second seat gets the reduced price.
const TYPES: [&str; 2] = ["Full", "Reduced"];

impl<D: Endpoint> BuyerClient<D> {
    pub(super) fn name(&self) -> &str {
        self.client.name()
    }

    pub(super) fn note(&self, what: &str) {
        self.client.history().note(what);
    }

    /// Joins the waiting room and waits until admitted. Impatient buyers attempt to reserve before.
    pub(super) async fn enter(&mut self, person: &Person) -> bool {
        if !self.event.queue {
            return true;
        }
        let Some(pass) = self.join().await else {
            return false;
        };
        self.event.others.pass(self.name(), &pass);
        self.pass = pass;
        self.reserve_before_admission(person).await;
        for _ in 0..POLLS_MAX {
            let reply = self
                .client
                .call_as(&self.pass, "GET", "/api/v1/queue/status", None, &Value::Null)
                .await;
            if let Reply::Answered(200, body) = reply {
                match body["status"].as_str() {
                    Some("admitted") => return true,
                    Some("waiting") => {}
                    other => {
                        self.note(&format!("{} status: {other:?}", self.name()));
                        return false;
                    }
                }
            }
            self.client.pause(300, 1_000).await;
        }
        false
    }

    /// Returns the queue token.
    pub(super) async fn join(&self) -> Option<String> {
        let path = format!("/api/v1/queue/join?event_id={}", self.event.event_id);
        let reply = self
            .client
            .call_until_final(60, "POST", &path, Some("join"), &Value::Null)
            .await;
        self.note(&format!("{} join: {}", self.name(), reply.code()));
        match reply {
            Reply::Answered(200, body) => body["queue_token"].as_str().map(str::to_owned),
            _ => None,
        }
    }

    async fn task(&self, key: &str, task: &Task) {
        self.client.pause(task.pause_ms, task.pause_ms).await;
        for action in &task.other_actions {
            self.action(key, action).await;
        }
        if task.seats == SeatRequest::Nothing {
            return;
        }
        let body = self.wanted(&task.seats, &self.pass);
        let order = self.reserve(key, &body).await;
        if let NextAction::RepeatLater { after_ms } = task.then {
            self.client.pause(after_ms, after_ms).await;
            self.reserve(key, &body).await;
            return;
        }
        let Some(order) = order else { return };
        self.event.others.order(self.name(), &order.order);
        if let NextAction::CancelAndRequestConcurrently { others } = &task.then {
            self.request_concurrently(key, &order, &task.seats, others).await;
            return;
        }
        self.then(&order, &task.then).await;
    }

    async fn then(&self, order: &Success, then: &NextAction) {
        match then {
            NextAction::Leave | NextAction::RepeatLater { .. } | NextAction::CancelAndRequestConcurrently { .. } => {
                self.reread(order).await;
            }
            NextAction::Cancel => self.cancel(order).await,
            NextAction::ChangeChoice { seats } => {
                let mut wanted = self.wanted(seats, &self.pass);
                wanted["replaces"] = json!(order.order);
                let key = format!("instead of {}", order.order);
                match self.reserve(&key, &wanted).await {
                    Some(other) => _ = self.pay(&other, "pm_ok").await,
                    // They have kept their seats, or have them again.
                    None => self.reread(order).await,
                }
            }
            NextAction::CancelOnIsolatedNode => self.cancel_on_isolated_node(order).await,
            NextAction::PayAtDeadline { early_ms } => self.pay_at_deadline(order, *early_ms).await,
            NextAction::Pay { after_ms } => {
                self.client.pause(*after_ms, *after_ms).await;
                self.pay(order, "pm_ok").await;
            }
            NextAction::PayWith {
                method,
                then_valid_card,
            } => {
                let code = self.pay(order, method).await;
                if *then_valid_card && code == "PAYMENT_DECLINED" {
                    self.pay(order, "pm_ok").await;
                }
            }
            NextAction::ChooseTypesAndPay { at_once } => {
                let chosen = if *at_once {
                    // Whatever comes first, they pay the price that they have seen, or nothing.
                    let pay = async {
                        // A choice of types takes longer to reach the log.
                        self.client.pause(0, 150).await;
                        self.pay_price(order).await;
                    };
                    join(self.choose_types(order, &TYPES), pay).await.0
                } else {
                    self.choose_types(order, &TYPES).await
                };
                if let Reply::Answered(..) = chosen {
                    self.pay_shown_price(order).await;
                }
            }
            NextAction::GetFreeTickets => {
                let chosen = self.choose_types(order, &["Free"]).await;
                if let Reply::Answered(200, _) = chosen {
                    let order = Success {
                        amount: 0,
                        ..order.clone()
                    };
                    self.pay(&order, "").await;
                }
            }
            NextAction::PayAndFetchFiles => {
                self.copy_entries(order).await;
                self.name_people(order).await;
                if self.pay(order, "pm_ok").await == "200" {
                    self.fetch_files(order).await;
                    self.use_wallets(order).await;
                }
            }
            NextAction::PayTwice => {
                join(self.pay(order, "pm_ok"), self.pay(order, "pm_ok")).await;
            }
            NextAction::PayAndCancel => {
                join(self.pay(order, "pm_ok"), self.cancel(order)).await;
            }
            NextAction::CancelPaid => {
                self.pay(order, "pm_ok").await;
                self.cancel(order).await;
            }
            NextAction::PayWithoutWaiting => {
                let path = format!("/api/v1/orders/{}/pay", order.order);
                let body = json!({"payment_method": "pm_ok"});
                self.client.call("POST", &path, Some("pay"), &body).await;
            }
            NextAction::PayAndRefund { after_ms } => {
                self.pay(order, "pm_ok").await;
                self.client.pause(*after_ms, *after_ms).await;
                self.refund(order).await;
            }
            NextAction::PayAndMove { to } => {
                if self.pay(order, "pm_ok").await == "200" {
                    self.move_ticket(order, to).await;
                }
            }
            NextAction::PayAndReturn => {
                if self.pay(order, "pm_ok").await == "200" {
                    self.return_ticket(order).await;
                }
            }
            NextAction::PayAndRefundInSteps => {
                if self.pay(order, "pm_ok").await == "200" {
                    self.refund_in_steps(order).await;
                }
            }
        }
    }

    /// The body of a reservation.
    pub(super) fn wanted(&self, seats: &SeatRequest, pass: &str) -> Value {
        let mut body = json!({"event_id": self.event.event_id});
        if !pass.is_empty() {
            body["queue_token"] = pass.into();
        }
        // The nodes report these names with `CountVisits`. A blank one is no source.
        let number: usize = self.name().bytes().map(usize::from).sum();
        body["source"] = ["", "Poster", "news/email"][number % 3].into();
        let floor = |count: &u64| json!([{"section": "Floor", "count": count}]);
        match seats {
            SeatRequest::Nothing => {}
            SeatRequest::Best(count) => body["best_available"] = json!({ "count": count }),
            SeatRequest::BestIn(section, count) => {
                body["best_available"] = json!({ "count": count, "sections": [section] });
            }
            SeatRequest::Standing(count) => body["general_admission"] = floor(count),
            SeatRequest::Seats(seats) => body["seat_ids"] = json!(seats),
            SeatRequest::Mixed(seats, count) => {
                body["seat_ids"] = json!(seats);
                body["general_admission"] = floor(count);
            }
        }
        body
    }

    /// Repeats the reservation until it has an answer.
    pub(super) async fn reserve(&self, key: &str, body: &Value) -> Option<Success> {
        let reply = self
            .client
            .call_until_final(12, "POST", "/api/v1/seats/reserve", Some(key), body)
            .await;
        self.reserved(key, &reply)
    }

    /// Records the answer to a reservation.
    pub(super) fn reserved(&self, key: &str, reply: &Reply) -> Option<Success> {
        let Reply::Answered(201, answer) = reply else {
            self.note(&format!("{key} reserve: {}", reply.code()));
            return None;
        };
        let success = read_success(SuccessKind::Held, answer);
        self.client.history().success(success.clone());
        Some(success)
    }

    /// Tries once to pay the price that the order had when it was reserved.
    async fn pay_price(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}/pay", order.order);
        let body = json!({"payment_method": "pm_ok", "price": {"amount": order.amount}});
        let reply = self.client.call("POST", &path, Some("pay"), &body).await;
        self.note(&format!("pay the price {}: {}", order.order, reply.code()));
        if let Reply::Answered(200, answer) = &reply {
            self.client.history().success(paid(order, answer));
        }
    }

    /// Pays the price that the order has now, as the shop's page does. Ticket types that were refused can still change
    /// it, if the request arrives again.
    pub(super) async fn pay_shown_price(&self, order: &Success) {
        for _ in 0..3 {
            let Some(amount) = self.price(order).await else {
                return;
            };
            let shown = Success {
                amount,
                ..order.clone()
            };
            let body = json!({"payment_method": "pm_ok", "price": {"amount": amount}});
            if self.pay_with(&shown, &body).await != "PRICE_CHANGED" {
                return;
            }
        }
    }

    /// Repeats the payment until the answer is final. Returns its code. `method` is empty for an order that costs
    /// nothing.
    pub(super) async fn pay(&self, order: &Success, method: &str) -> String {
        let body = match method {
            "" => json!({}),
            method => json!({"payment_method": method}),
        };
        self.pay_with(order, &body).await
    }

    async fn pay_with(&self, order: &Success, body: &Value) -> String {
        self.pay_with_key(order, body, "pay").await
    }

    /// After a decline, the same payment method needs another `key` for a further attempt.
    pub(super) async fn pay_with_key(&self, order: &Success, body: &Value, key: &str) -> String {
        let path = format!("/api/v1/orders/{}/pay", order.order);
        let mut body = body.clone();
        if let Some(account) = self.payment_account(order).await {
            body["account"] = account;
        }
        for _ in 0..14 {
            let reply = self.client.call_until_final(10, "POST", &path, Some(key), &body).await;
            match &reply {
                Reply::Answered(200, answer) => {
                    let paid = paid(order, answer);
                    self.client.history().success(paid.clone());
                    self.reread(order).await;
                    self.collect(&paid).await;
                    return reply.code();
                }
                Reply::Answered(202, answer) if answer["status"] == "action_required" => {
                    self.confirm(order, &path, answer).await;
                }
                Reply::Answered(_, refusal) if reply.code() == "PAYMENT_ACCOUNT_UNAVAILABLE" => {
                    body["account"] = refusal["account"].clone();
                }
                Reply::Answered(202, _) | Reply::Unknown => self.client.pause(300, 1_500).await,
                _ if reply.code() == "ORDER_NOT_HELD_YET" => self.client.pause(100, 500).await,
                _ => {
                    self.note(&format!("pay {}: {}", order.order, reply.code()));
                    return reply.code();
                }
            }
        }
        self.note(&format!("pay {}: still in doubt", order.order));
        String::new()
    }

    /// The account that the order shows. Some buyers have a client that knows none.
    async fn payment_account(&self, order: &Success) -> Option<Value> {
        if !self.client.endpoint().has_accounts() || self.client.random().percent(15) {
            return None;
        }
        let path = format!("/api/v1/orders/{}", order.order);
        match self.client.call("GET", &path, None, &Value::Null).await {
            Reply::Answered(200, shown) => shown.get("payment_account").cloned(),
            _ => None,
        }
    }

    /// What a buyer does who has to confirm a payment. The provider knows whether they have.
    async fn confirm(&self, order: &Success, pay: &str, answer: &Value) {
        self.client.pause(300, 4_000).await;
        let digit = order.order.bytes().last().unwrap_or_default();
        match digit % 4 {
            // Pays in another way.
            0 => self.client.call("DELETE", pay, None, &Value::Null).await,
            1 => {
                self.client
                    .call("GET", pay.trim_end_matches("/pay"), None, &Value::Null)
                    .await
            }
            _ => {
                let resume = format!("{pay}/resume");
                let page = answer["action"]["url"].as_str().unwrap_or_default();
                let proof = self.client.endpoint().page_result(page);
                let body = proof.map_or(json!({}), |proof| json!({ "proof": proof }));
                self.client.call("POST", &resume, Some("back"), &body).await
            }
        };
    }

    /// The seats get the types in turn. A buyer does this once, because the answer contains the order's present state.
    async fn choose_types(&self, order: &Success, types: &[&str]) -> Reply {
        // Standing places are written as `section x count`.
        let count = |seat: &String| match seat.rsplit_once(" x ") {
            Some((_, count)) => count.parse().unwrap_or(1),
            None => 1,
        };
        let seats: usize = order.seats.iter().map(count).sum();
        let types = types.iter().cycle().take(seats);
        let body = json!({ "types": types.collect::<Vec<_>>() });
        let path = format!("/api/v1/orders/{}/ticket-types", order.order);
        let reply = self.client.call("POST", &path, None, &body).await;
        self.note(&format!("ticket types {}: {}", order.order, reply.code()));
        reply
    }

    /// The price of an order now, in minor units.
    async fn price(&self, order: &Success) -> Option<u64> {
        let path = format!("/api/v1/orders/{}?consistency=linearizable", order.order);
        for _ in 0..20 {
            let reply = self.client.call("GET", &path, None, &Value::Null).await;
            let Reply::Answered(200, shown) = reply else {
                continue;
            };
            // It is 0 until all seats are recorded as held.
            let amount = shown["price"]["amount"].as_u64();
            if amount > Some(0) {
                return amount;
            }
            self.client.pause(100, 500).await;
        }
        None
    }

    /// Ticks the box for news, if the buyer has a session and has not agreed yet.
    async fn agree_to_news(&self, order: &Success) {
        let path = format!("/api/v1/events/{}/news-consent", self.event.event_id);
        let offer = self.client.call("GET", &path, None, &Value::Null).await;
        if let Reply::Answered(200, offer) = offer
            && let Some(request) = offer.get("request")
        {
            let path = format!("/api/v1/orders/{}/news-consent", order.order);
            let body = json!({ "consent": request });
            self.client.call("POST", &path, None, &body).await;
        }
    }

    /// Asks for the entries of an earlier order that had none.
    async fn copy_entries(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}/entries", order.order);
        let body = json!({ "order_id": catalogue::text::id(1), "tickets": [] });
        self.client.call("POST", &path, None, &body).await;
    }

    /// Answers the organizer's questions. What was saved has to be there when it is read again.
    async fn name_people(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}/answers", order.order);
        let asked = self.client.call("GET", &path, None, &Value::Null).await;
        let Reply::Answered(200, asked) = asked else {
            return;
        };
        let question = asked["questions"][0]["id"].as_str().unwrap_or_default();
        let tickets = asked["tickets"].as_array().into_iter().flatten();
        let named = tickets.map(|_| match question {
            "" => json!({}),
            question => json!({ question: self.name() }),
        });
        let mut body = json!({ "tickets": named.collect::<Vec<_>>() });
        if let Some(question) = asked["order_questions"][0]["id"].as_str() {
            body["order"] = json!({ question: self.name() });
        }
        let saved = self.client.call_until_final(10, "PATCH", &path, None, &body).await;
        self.note(&format!("names for {}: {}", order.order, saved.code()));
        if question.is_empty() || !matches!(saved, Reply::Answered(200, _)) {
            return;
        }
        let read = self.client.call("GET", &path, None, &Value::Null).await;
        if let Reply::Answered(200, shown) = &read {
            let is_kept = shown["tickets"][0]["answers"][question] == self.name() && shown["order"] == body["order"];
            self.must(is_kept, "the names that were saved", read.clone());
        }
    }

    async fn fetch_files(&self, order: &Success) {
        let order = format!("/api/v1/orders/{}", order.order);
        let address = json!({
            "company": self.name(), "address": "Harbour Street 4", "postcode": "1234", "town": "Lindhaven", "country": "DE",
        });
        let path = format!("{order}/invoice-address");
        self.client.call("PATCH", &path, None, &address).await;
        for file in ["tickets.pdf", "event.ics", "receipts", "receipt.pdf", "receipt.xml"] {
            self.get(&format!("{order}/{file}")).await;
        }
        let mail = format!("{order}/mail");
        self.client.call("POST", &mail, None, &Value::Null).await;
    }

    pub(super) async fn cancel(&self, order: &Success) {
        self.give_back(order).await;
        self.reread(order).await;
    }

    /// Cancels an order.
    pub(super) async fn give_back(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}/hold", order.order);
        let reply = self
            .client
            .call_until_final(10, "DELETE", &path, None, &Value::Null)
            .await;
        if let Reply::Answered(200, _) = reply {
            self.client.history().success(Success {
                kind: SuccessKind::Cancelled,
                ..order.clone()
            });
        } else {
            self.note(&format!("cancel {}: {}", order.order, reply.code()));
        }
    }

    /// Waits for a node that is disconnected from the others and cancels the order there.
    async fn cancel_on_isolated_node(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}/hold", order.order);
        let too_long = self.client.endpoint().elapsed() + TIMEOUT;
        while self.client.endpoint().now_ms() + 1_000 < order.held_until_ms
            && self.client.endpoint().elapsed() < too_long
        {
            let Some(at) = self.client.endpoint().cut_off() else {
                self.client.pause(100, 100).await;
                continue;
            };
            let reply = self.client.call_at(at, "DELETE", &path, None, &Value::Null);
            let reply = reply.await;
            self.note(&format!("cancel on an isolated node: {}", reply.code()));
            if let Reply::Answered(200, _) = reply {
                self.client.history().success(Success {
                    kind: SuccessKind::Cancelled,
                    ..order.clone()
                });
                break;
            }
            // A refusal can arrive immediately and repeatedly.
            self.client.pause(100, 100).await;
        }
        self.reread(order).await;
    }

    /// Starts the payment just before the hold ends by its home shard's clock, and again later.
    async fn pay_at_deadline(&self, order: &Success, early_ms: u64) {
        let Some(id) = parse_order(&order.order) else {
            return;
        };
        let left = || {
            let (at, now) = self.client.endpoint().home_leader(id)?;
            Some((at, order.held_until_ms.saturating_sub(now)))
        };
        // After a clock jump the deadline can be hours away.
        let too_long = self.client.endpoint().elapsed() + TIMEOUT;
        while let Some((_, ms)) = left().filter(|(_, ms)| *ms > DEADLINE_MARGIN_MS)
            && self.client.endpoint().elapsed() < too_long
        {
            let ms = (ms - 150).min(1_000);
            self.client.pause(ms, ms).await;
        }
        if let Some((at, ms)) = left().filter(|(_, ms)| *ms <= DEADLINE_MARGIN_MS) {
            let path = format!("/api/v1/orders/{}/pay", order.order);
            let body = json!({"payment_method": "pm_ok"});
            let pays = async {
                let ms = ms.saturating_sub(early_ms);
                self.client.pause(ms, ms).await;
                let paid = self.client.call_at(at, "POST", &path, Some("pay"), &body);
                paid.await
            };
            join(self.client.endpoint().keep_busy(id, ms + 20), pays).await;
        }
        self.pay(order, "pm_ok").await;
    }

    /// Reads the buyer's order through every node: everything that was acknowledged has to be visible, whichever
    /// node is asked. A former leader that does not know of its successor must not answer.
    pub(super) async fn reread(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}", order.order);
        let fresh = format!("{path}?consistency=linearizable");
        let read = |at| self.client.call_at(at, "GET", &fresh, None, &Value::Null);
        join_all((0..self.client.endpoint().nodes()).map(read)).await;
        self.client.call("GET", &path, None, &Value::Null).await;
    }

    /// Fetches the order's tickets.
    async fn collect(&self, order: &Success) {
        for ticket in order.tickets.iter().take(1) {
            let path = format!("/api/v1/tickets/{ticket}");
            let code = format!("{path}/qr.svg");
            self.client.call("GET", &code, None, &Value::Null).await;
            let shown = self.client.call("GET", &path, None, &Value::Null).await;
            if let Reply::Answered(200, shown) = shown
                && self.client.random().percent(50)
            {
                self.come_in(order, &shown).await;
            }
        }
    }

    /// The organizer refunds the order.
    pub(super) async fn refund(&self, order: &Success) {
        let organizer = self.organizer().await;
        self.client.history().success(Success {
            kind: SuccessKind::RefundRequested,
            ..order.clone()
        });
        let shown = format!("/api/v1/orders/{}", order.order);
        let path = format!("{shown}/refund");
        // One ticket first, if there are others.
        let reply = organizer.call("GET", &shown, None, &Value::Null).await;
        if let Reply::Answered(200, answer) = &reply
            && let Some([first, _, ..]) = answer["ticket_ids"].as_array().map(Vec::as_slice)
        {
            let body = json!({ "ticket_ids": [first] });
            for _ in 0..2 {
                organizer
                    .call_until_final(10, "POST", &path, Some("ticket"), &body)
                    .await;
            }
        }
        for _ in 0..2 {
            let reply = organizer
                .call_until_final(10, "POST", &path, Some("refund"), &json!({}))
                .await;
            self.note(&format!("refund {}: {}", order.order, reply.code()));
        }
        self.client.pause(300, 3_000).await;
        let counts = format!("/api/v1/events/{}/refunds", self.event.event_id);
        let reply = organizer.call("GET", &counts, None, &Value::Null).await;
        let Reply::Answered(200, answer) = reply else {
            return;
        };
        let mut failures = answer["failures"].as_array().into_iter().flatten();
        if failures.any(|failure| failure["order_id"] == order.order.as_str()) && self.client.random().percent(50) {
            // The organizer returns the money by bank transfer.
            let body = json!({"paid_otherwise": true});
            let reply = organizer
                .call_until_final(10, "POST", &path, Some("otherwise"), &body)
                .await;
            self.note(&format!("paid otherwise {}: {}", order.order, reply.code()));
        }
    }

    /// A client with the organizer's token.
    pub(super) async fn organizer(&self) -> Client<D> {
        self.sign_in_as("organizer", "organizer").await
    }

    pub(super) async fn sign_in_as(&self, name: &str, role: &str) -> Client<D> {
        let (endpoint, history) = (self.client.endpoint().clone(), self.client.history().clone());
        let entropy = self.entropy ^ self.client.random().next();
        Client::sign_in(endpoint, history, entropy, name, role).await
    }
}

/// What the answer to a successful payment says.
fn paid(order: &Success, answer: &Value) -> Success {
    let tickets = answer["ticket_ids"].as_array().into_iter().flatten();
    let tickets = tickets.filter_map(Value::as_str).map(str::to_owned);
    Success {
        kind: SuccessKind::Paid,
        tickets: tickets.collect(),
        ..order.clone()
    }
}

/// The held seats in the answer to a reservation or in an order.
pub fn read_success(kind: SuccessKind, answer: &Value) -> Success {
    let seat = |seat: &Value| match seat["seat_id"].as_str() {
        Some(id) => id.to_owned(),
        None => format!("{} x {}", seat["section"].as_str().unwrap_or("?"), seat["count"]),
    };
    let text = |field: &str| answer[field].as_str().unwrap_or_default().to_owned();
    let mut seats: Vec<String> = answer["seats"].as_array().into_iter().flatten().map(seat).collect();
    seats.sort_unstable();
    let tickets = answer["ticket_ids"].as_array().into_iter().flatten();
    let until = text("held_until").parse::<jiff::Timestamp>();
    Success {
        kind,
        order: text("order_id"),
        seats,
        amount: answer["price"]["amount"].as_u64().unwrap_or(0),
        held_until_ms: until.map_or(0, |until| until.as_millisecond() as u64),
        tickets: tickets.filter_map(Value::as_str).map(str::to_owned).collect(),
    }
}
