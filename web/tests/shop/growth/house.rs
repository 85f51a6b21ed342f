//! A house with one event on sale, and the sending of the benchmark's requests to it.

use std::collections::BTreeMap;
use std::time::Duration;

use api::auth::access::Access;
use axum::body::Body;
use base::identity::Role;
use http::Method;
use serde_json::{Value, json};
use test_server::server::request;
use test_server::{TestServer, best_in};
use tokio::time::Instant;

use super::requests::Requests;
use crate::browser::{Browser, HOST};
use crate::shop;

/// Usual numbers: sections of 400 seats, and paid orders of two.
const SECTIONS: usize = 4;
const ORDERS: usize = 400;

/// The placeholders that the fields of answers fill.
const FROM_ANSWERS: [(&str, &str); 10] = [
    ("event_id", "EVENT"),
    ("order_id", "ORDER"),
    ("draft_id", "DRAFT"),
    ("chart_id", "CHART"),
    ("member_id", "MEMBER"),
    ("webhook_id", "HOOK"),
    ("revision", "REVISION"),
    ("setup_code", "SETUP"),
    ("queue_token", "TURN"),
    ("token", "CODE"),
];

/// Values by placeholder.
type Values = BTreeMap<&'static str, Value>;

pub struct House {
    pub server: TestServer,
    pub requests: Requests,
    browser: Browser,
    organizer: String,
    scale: usize,
    values: Values,
    /// The values of paid orders, first those sold online and then those of the counter. Each change takes another one.
    orders: [Vec<Values>; 2],
    /// Number of runs so far.
    serial: usize,
}

impl House {
    pub async fn filled(scale: usize) -> Self {
        let server =
            TestServer::with_config(|config| config.client_limits.program_per_s = 1_000_000).await;
        let organizer = server.token("olga", "organizer").await;
        let account = json!({"holder": "Theatre", "iban": "DE89370400440532013000"});
        let face = json!({"revision": 0, "face": {"name": "Theatre", "bank_account": account}});
        server
            .patch("/api/v1/house", &organizer, face)
            .await
            .expect(200);
        let event = server.event(|event| plan(event, scale)).await;
        let queue = json!({"admit_per_minute": 6000, "draw": "random"});
        let queued = server.event(|event| event["queue"] = queue).await;
        server.admit_nobody(&queued).await;
        let mut house = Self {
            requests: Requests::read(&server),
            browser: Browser::new(shop(&server, None)),
            values: Values::from([("EVENT", json!(event)), ("QUEUED", json!(queued))]),
            orders: Default::default(),
            serial: 0,
            server,
            organizer,
            scale,
        };
        for number in 0..ORDERS * scale {
            house.sell(&event, number).await;
        }
        for (name, count) in house.requests.fill() {
            for _ in 0..count * scale {
                let mut values = house.next_values();
                let sent = house.send_with_earlier(&name, &mut values).await;
                sent.unwrap_or_else(|refusal| panic!("{name}: {refusal}"));
                values.append(&mut house.values);
                house.values = values;
            }
        }
        house
    }

    /// Sells three of ten orders at the counter, and the others online.
    async fn sell(&mut self, event: &str, number: usize) {
        let (server, is_at_counter) = (&self.server, number % 10 < 3);
        let buyer = server.token(&format!("buyer {number}"), "buyer").await;
        let mut wanted = best_in(&format!("S{}", number % (SECTIONS * self.scale - 1)), 2);
        let (orders, seller, payment) = if is_at_counter {
            wanted["name"] = json!(format!("Ann Lee {number}"));
            wanted["email"] = json!(format!("ann{number}@example.org"));
            (
                "/api/v1/organizer/orders",
                &self.organizer,
                json!({"method": "cash"}),
            )
        } else {
            ("/api/v1/orders", &buyer, json!({"payment_method": "pm_ok"}))
        };
        wanted["event_id"] = json!(event);
        let reserve = if is_at_counter {
            orders
        } else {
            "/api/v1/seats/reserve"
        };
        let held = server.post(reserve, seller, wanted).await.expect(201);
        let order = held["order_id"].as_str().expect("an id");
        let pay = format!("{orders}/{order}/pay");
        let paid = server.post(&pay, seller, payment).await.expect(200);
        self.orders[usize::from(is_at_counter)].push(Values::from([
            ("ORDER", json!(order)),
            ("TICKET", paid["ticket_ids"][0].clone()),
            ("SOLD", held["seats"][0]["seat_id"].clone()),
            ("BUYER", json!(buyer)),
        ]));
    }

    /// Sends a request about a paid order. Returns its time, or the refusal.
    pub async fn run(&mut self, name: &str) -> Result<Duration, String> {
        let mut values = self.next_values();
        let target = self.requests.target(name);
        let is_at_counter = target
            .path(Some(""))
            .is_some_and(|it| it.contains("/organizer/"));
        let orders = &mut self.orders[usize::from(is_at_counter)];
        if target.method != Method::GET {
            orders.rotate_left(1);
        }
        values.extend(orders[0].clone());
        self.send_with_earlier(name, &mut values).await
    }

    fn next_values(&mut self) -> Values {
        self.serial += 1;
        let free = format!("A-{}-{}", self.serial / 20 % 20 + 1, self.serial % 20 + 1);
        let mut values = self.values.clone();
        values.insert("SERIAL", json!(format!("{:012}", self.serial)));
        values.insert("FREE", json!(free));
        values
    }

    async fn send_with_earlier(
        &mut self,
        name: &str,
        values: &mut Values,
    ) -> Result<Duration, String> {
        for earlier in self.requests.entry(name).after {
            let sent = self.send(&earlier, values).await;
            sent.map_err(|refusal| format!("{earlier}: {refusal}"))?;
        }
        self.send(name, values).await
    }

    async fn send(&mut self, name: &str, values: &mut Values) -> Result<Duration, String> {
        let (target, entry) = (self.requests.target(name), self.requests.entry(name));
        if entry.new_buyer {
            let person = format!("fan {}", self.serial);
            values.insert("BUYER", json!(self.server.token(&person, "buyer").await));
        }
        let token_of = |name: &str| values.get(name).and_then(Value::as_str).unwrap_or_default();
        let token = match target.access {
            Some(Access::Roles(roles)) if roles.contains(&Role::Organizer) => {
                self.organizer.as_str()
            }
            Some(Access::Roles(_)) => token_of("BUYER"),
            Some(Access::QueueToken) => token_of("TURN"),
            _ => "",
        };
        let (kind, body) = match (&entry.file, &entry.body) {
            (Some((header, line, count)), _) => {
                let numbered = |at: usize| {
                    line.replace("LINE", &(at + 1).to_string())
                        .replace("GROUP", &(at / 25).to_string())
                };
                let lines: Vec<String> = (0..count * self.scale).map(numbered).collect();
                (
                    "application/octet-stream",
                    format!("{header}\n{}\n", lines.join("\n")),
                )
            }
            (None, body) => (
                "application/json",
                body.as_ref().map(Value::to_string).unwrap_or_default(),
            ),
        };
        let mut path = target.path(entry.id.as_deref()).expect("an id");
        if let Some(query) = &entry.query {
            path = format!("{path}?{query}");
        }
        let path = fill(&path, values);
        let cookies = format!(
            "usher_session={}; usher_organizer={}",
            token_of("BUYER"),
            self.organizer
        );
        let request = request(target.method.as_str(), &path, token)
            .header("host", HOST)
            .header("cookie", cookies)
            .header("content-type", kind)
            .header(
                "idempotency-key",
                format!("{}-{}", self.serial, name.replace(' ', "-")),
            );
        let request = request
            .body(Body::from(fill(&body, values)))
            .expect("a request");

        let began = Instant::now();
        let page = self.browser.send(&path, request).await;
        let took = began.elapsed();

        assert_ne!(page.status, 500, "{name}: {}", page.html);
        let answer: Value = serde_json::from_str(&page.html).unwrap_or_default();
        if !page.status.is_success() {
            let detail = answer["detail"].as_str().unwrap_or(page.header("location"));
            return Err(format!("{} {detail}", page.status));
        }
        for (field, placeholder) in FROM_ANSWERS {
            let value = answer.get(field).filter(|it| !it.is_null());
            values.extend(value.map(|it| (placeholder, it.clone())));
        }
        Ok(took)
    }
}

/// Section `A` stays available for requests that name a seat.
fn plan(event: &mut Value, scale: usize) {
    let section = |name: &str, tier: u8| json!({"name": name, "rows": 20, "seats_per_row": 20, "price": 5000, "tier": tier});
    let sold = (0..SECTIONS * scale - 1).map(|number| section(&format!("S{number}"), 0));
    event["sections"] = sold.chain([section("A", 1)]).collect();
    let seller = json!({
        "name": "Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven", "country": "DE",
        "vat_id": "DE 123 456 789",
    });
    event["about"] = json!({
        "starts_at": "2999-01-01T19:00:00Z",
        "tax": {"seller": seller, "rates": [{"rate": 1900}]},
        "after_sale": {"returns": {"kept": 0}, "resale": {"kept": 0}},
    });
}

fn fill(text: &str, values: &Values) -> String {
    values
        .iter()
        .fold(text.to_owned(), |text, (name, value)| match value {
            Value::String(value) => text.replace(name, value),
            number => text.replace(&format!("\"{name}\""), &number.to_string()),
        })
}
