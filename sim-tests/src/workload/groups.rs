//! A class whose reservation is invoiced, extended, changed, and moved to other shards and another date before it is
//! paid. A second reservation expires and is renewed.
//!
//! Each answer must have the first order number, the invoice and the expected price. The checkers of seats and money
//! judge the rest.

use std::sync::Arc;

use catalogue::text;
use cluster::route::SHARDS_MAX;
use ledger::Timestamp;
use ledger::limits::HOLD_EXTENSION_MS_MAX;
use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use super::event::{EventOnSale, create};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success, SuccessKind};
use crate::scenario::Scenario;

const TRIES: u32 = 12;
const DAY_MS: u64 = 86_400_000;
/// Of each section.
const CAPACITY: u64 = 20;
/// Of a pupil's ticket, in every section.
const PRICE: u64 = 90;

pub struct Group<D> {
    dates: Vec<String>,
    clerk: BuyerClient<D>,
}

fn class(pupils: u64) -> Value {
    json!([{"ticket_type": "Pupils", "count": pupils}, {"count": 1, "complimentary": true}])
}

fn path(order: &Value, route: &str) -> Option<String> {
    Some(format!(
        "/api/v1/organizer/orders/{}/{route}",
        order["order_id"].as_str()?
    ))
}

impl<D: Endpoint> Group<D> {
    /// Half of the runs with a tour have a group.
    pub async fn create(
        endpoint: Arc<D>,
        history: Arc<History>,
        main: &EventOnSale,
        scenario: &Scenario,
    ) -> Option<Self> {
        let entropy = scenario.entropy.rotate_left(29);
        if !scenario.tour || scenario.entropy.is_multiple_of(2) {
            return None;
        }
        let client = Client::sign_in(endpoint, history, entropy, "organizer", "organizer").await;
        let event = json!({
            "name": "The Matinee", "venue": "The Bowl", "currency": "EUR", "opens_at": "2000-01-01T00:00:00Z", "queue": null,
            "hold_seconds": 60, "max_per_order": 2, "max_per_buyer": 2, "release_window_seconds": 0, "spread": SHARDS_MAX,
            "ticket_types": [{"name": "Adults"}, {"name": "Pupils"}],
            "sections": [
                {"name": "Seats", "rows": 2, "seats_per_row": CAPACITY / 2, "price": 200, "type_prices": [PRICE]},
                {"name": "Lawn", "capacity": CAPACITY, "price": 200, "type_prices": [PRICE]},
            ],
        });
        let mut dates = Vec::new();
        for key in ["the-matinee-1", "the-matinee-2"] {
            let id = create(&client, key, &event).await;
            main.published.add(&id, 2 * CAPACITY);
            dates.push(id);
        }
        let clerk = BuyerClient {
            client,
            event: main.clone(),
            entropy,
            pass: String::new(),
        };
        Some(Self { dates, clerk })
    }

    pub async fn play(self) {
        let is_complete = self.book().await.is_some();
        self.clerk.note(&format!("the group has paid: {is_complete}"));
        let is_complete = self.pay_late().await.is_some();
        self.clerk.note(&format!("the latecomer has paid: {is_complete}"));
    }

    fn after_ms(&self, ms: u64) -> Timestamp {
        Timestamp(self.clerk.client.endpoint().now_ms()).plus_ms(ms)
    }

    async fn book(&self) -> Option<()> {
        let clerk = &self.clerk;
        let mut sections = ["Seats", "Lawn"];
        sections.rotate_left(clerk.client.random().below(2) as usize);
        let in_days = |days| text::time(self.after_ms(days * DAY_MS));
        let list = format!("/api/v1/events/{}/reservations", self.dates[0]);
        let wanted = json!({"name": "Class", "tickets": class(17), "sections": [sections[0]], "until": in_days(1)});
        let first = self.post(&list, "group", &wanted).await?;
        let address = json!({"company": "School", "address": "Mill Lane 1", "postcode": "1234", "town": "Lindhaven", "country": "DE"});
        let invoice = json!({"address": address, "bank_details": "Account 123"});
        let mut order = self
            .post(&path(&first, "pro-forma-invoices")?, "group", &invoice)
            .await?;
        for read in [list, path(&order, "reservation")?, path(&order, "reservation.pdf")?] {
            clerk.get(&read).await;
        }
        self.try_to_replace(&order).await;
        let changes = [
            (json!({"sections": [sections[1]]}), 17),
            (json!({"tickets": class(CAPACITY)}), CAPACITY),
            (json!({"tickets": class(19)}), 19),
            (json!({"until": in_days(2)}), 19),
            (json!({"event_id": self.dates[1], "tickets": class(18)}), 18),
        ];
        for (step, (change, pupils)) in changes.into_iter().enumerate() {
            clerk.client.pause(100, 1_500).await;
            if clerk.client.random().percent(30) {
                self.relocate(&order, step).await;
            }
            let changed = self
                .post(&path(&order, "reservation")?, &format!("group-{step}"), &change)
                .await;
            // With its teacher, this class does not fit. The story goes on with the seats that it has.
            if pupils == CAPACITY && changed.is_none() {
                continue;
            }
            order = changed?;
            let is_kept = ["number", "name"].iter().all(|it| order[*it] == first[*it])
                && order["invoices"].as_array().map(Vec::len) == Some(1)
                && order["price"]["amount"] == pupils * PRICE
                && pupils < CAPACITY;
            clerk.must(
                is_kept,
                "a changed reservation keeps its terms",
                Reply::Answered(200, order.clone()),
            );
        }
        self.bring_forward(&order).await;
        self.pay(&order).await
    }

    /// Lets the event end before the reservation does.
    async fn bring_forward(&self, order: &Value) -> Option<()> {
        let (client, end) = (&self.clerk.client, self.after_ms(DAY_MS));
        let about = json!({"starts_at": text::time(self.after_ms(DAY_MS / 2)), "ends_at": text::time(end)});
        let (event, change) = (
            format!("/api/v1/events/{}", order["event_id"].as_str()?),
            json!({"about": about}),
        );
        let changed = client.call_until_final(TRIES, "PATCH", &event, None, &change);
        if !matches!(changed.await, Reply::Answered(200, _)) {
            return None;
        }
        let path = path(order, "reservation")?;
        let reply = client.call("GET", &path, None, &Value::Null).await;
        let Reply::Answered(200, shown) = &reply else {
            return None;
        };
        let until = text::parse_time(shown["until"].as_str()?)?;
        let fits = until <= end.plus_ms(HOLD_EXTENSION_MS_MAX);
        self.clerk.must(fits, "a reservation ends with its event", reply);
        Some(())
    }

    /// After an outage the reservation may not have expired yet, and the renewal extends it.
    async fn pay_late(&self) -> Option<()> {
        let list = format!("/api/v1/events/{}/reservations", self.dates[0]);
        let until = text::time(self.after_ms(2_000));
        let wanted = json!({"name": "Latecomer", "tickets": class(1), "until": until});
        let first = self.post(&list, "latecomer", &wanted).await?;
        self.clerk.client.pause(1_500, 4_000).await;
        let renewal = json!({"until": text::time(self.after_ms(DAY_MS))});
        let order = self
            .post(&path(&first, "reservation")?, "latecomer-renewed", &renewal)
            .await?;
        let terms = ["number", "name", "seats", "price"];
        self.clerk.must(
            terms.iter().all(|it| order[*it] == first[*it]),
            "a renewed reservation keeps its terms",
            Reply::Answered(200, order.clone()),
        );
        self.pay(&order).await
    }

    async fn try_to_replace(&self, order: &Value) {
        let wanted = json!({"event_id": order["event_id"], "replaces": order["order_id"]});
        let path = "/api/v1/organizer/orders";
        let reply = self
            .clerk
            .client
            .call("POST", path, Some("group-replaced"), &wanted)
            .await;
        let is_refused = !matches!(reply, Reply::Answered(200..300, _));
        self.clerk.must(is_refused, "`replaces` refuses a group", reply);
    }

    /// Makes a notice due about the reservation, which the next change may end before the notice is recorded.
    async fn relocate(&self, order: &Value, step: usize) {
        let event = order["event_id"].as_str().unwrap_or_default();
        let path = format!("/api/v1/events/{event}");
        let change = json!({"venue": format!("Hall {step}")});
        self.clerk.client.call("PATCH", &path, None, &change).await;
    }

    async fn pay(&self, order: &Value) -> Option<()> {
        for _ in 0..TRIES {
            let paid = self
                .post(&path(order, "pay")?, "group", &json!({"method": "transfer"}))
                .await?;
            if paid["status"] == "paid" {
                self.clerk.client.history().success(Success {
                    order: order["order_id"].as_str()?.to_owned(),
                    amount: order["price"]["amount"].as_u64()?,
                    ..read_success(SuccessKind::Paid, &paid)
                });
                return Some(());
            }
            self.clerk.client.pause(300, 1_500).await;
        }
        None
    }

    async fn post(&self, path: &str, key: &str, body: &Value) -> Option<Value> {
        let reply = self
            .clerk
            .client
            .call_until_final(TRIES, "POST", path, Some(key), body)
            .await;
        self.clerk.note(&format!("the group, {path}: {}", reply.code()));
        match reply {
            Reply::Answered(200..300, answer) => Some(answer),
            _ => None,
        }
    }
}
