//! An event whose three sections are in different shards, and people who use every feature across them. A run plays one
//! of four stories. The checker `shards_agree` and those of seats and money judge the result.

use std::sync::Arc;

use cluster::route::SHARDS_MAX;
use futures::future::join_all;
use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use super::event::{EventOnSale, create};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success, SuccessKind};
use crate::scenario::Scenario;

const TRIES: u32 = 12;
/// The first one counts the promo code. The last one has a single place, so that its second buyer gets a resale ticket.
const SECTIONS: [(&str, u64); 3] = [("North", 8), ("East", 7), ("West", 1)];
const CODE: &str = "TOUR-27";
const OFFICE: &str = "/api/v1/organizer/orders";

pub struct Tour<D> {
    id: String,
    clerk: BuyerClient<D>,
    is_card_story: bool,
}

impl<D: Endpoint> Tour<D> {
    /// `None` if the run has no such event.
    pub async fn create(
        endpoint: Arc<D>,
        history: Arc<History>,
        main: &EventOnSale,
        scenario: &Scenario,
    ) -> Option<Self> {
        if !scenario.tour || scenario.shards == 1 {
            return None;
        }
        let entropy = scenario.entropy.rotate_left(17);
        let client = Client::sign_in(endpoint, history, entropy, "organizer", "organizer").await;
        let event = json!({
            "name": "The Tour", "venue": "The Bowl", "currency": "EUR", "opens_at": "2000-01-01T00:00:00Z",
            "hold_seconds": 60, "max_per_order": 3, "max_per_buyer": 3, "queue": null, "release_window_seconds": 0,
            "spread": SHARDS_MAX, "about": {"after_sale": {"resale": {"kept": 1_000}, "returns": {"kept": 0}}},
            "sections": SECTIONS.map(|(name, capacity)| json!({"name": name, "capacity": capacity, "price": 100 * capacity})),
        });
        let id = create(&client, "the-tour", &event).await;
        main.published
            .add(&id, SECTIONS.iter().map(|(_, capacity)| capacity).sum());
        let clerk = BuyerClient {
            client,
            event: main.clone(),
            entropy,
            pass: String::new(),
        };
        let code = json!({"name": "Tour", "code": CODE, "discount": {"share": 5_000}, "tickets": 3, "tickets_each": 2});
        clerk
            .post(&format!("/api/v1/events/{id}/vouchers"), Some("tour"), code)
            .await;
        Some(Self {
            id,
            clerk,
            is_card_story: scenario.entropy.is_multiple_of(8),
        })
    }

    pub async fn play(self) {
        let ended = match self.clerk.client.random().below(3) {
            _ if self.is_card_story => self.exceed_card_limit().await,
            0 => self.share_code_and_card().await,
            1 => self.serve_at_counter().await,
            _ => self.resell().await,
        };
        self.clerk
            .note(&format!("the tour's story is complete: {}", ended.is_some()));
    }

    async fn fan(&self, name: &str) -> BuyerClient<D> {
        BuyerClient {
            client: self.clerk.sign_in_as(&format!("fan of {name}"), "buyer").await,
            event: self.clerk.event.clone(),
            entropy: self.clerk.entropy,
            pass: String::new(),
        }
    }

    /// One place in each section. The first one becomes the home of a new buyer.
    fn places(&self, sections: &[&str]) -> Value {
        let places: Vec<_> = sections.iter().map(|it| json!({"section": it, "count": 1})).collect();
        json!({"event_id": self.id, "general_admission": places})
    }

    /// Two people want more tickets than their code has, add a place in another shard, and pay with the same card.
    async fn share_code_and_card(&self) -> Option<()> {
        let buy = |sections: [&'static str; 2]| async move {
            let (fan, mut wanted) = (self.fan(sections[0]).await, self.places(&sections[..1]));
            wanted["voucher"] = json!(CODE);
            let (first, mut wanted) = (fan.reserve("tour 1", &wanted).await?, self.places(&sections));
            wanted["replaces"] = json!(first.order);
            let order = fan.reserve("tour 2", &wanted).await?;
            (fan.pay(&order, "pm_card_tour").await == "200").then_some(())
        };
        join_all([["North", "East"], ["East", "North"]].map(buy))
            .await
            .into_iter()
            .collect()
    }

    /// Four people with two homes want eight tickets at once with one card, which can pay for six.
    async fn exceed_card_limit(&self) -> Option<()> {
        let buy = |number: usize| async move {
            let fan = self.fan(&format!("card {number}")).await;
            let mut sections = ["North", "East"];
            sections.rotate_left(number % 2);
            let order = fan.reserve("tour", &self.places(&sections)).await?;
            (fan.pay(&order, "pm_card_tour").await == "200").then_some(())
        };
        let paid = join_all((0..4).map(buy)).await.into_iter().flatten();
        (paid.count() == 3).then_some(())
    }

    /// A reservation is split, paid, given away and moved. Another one changes to an account with another home.
    async fn serve_at_counter(&self) -> Option<()> {
        let (clerk, both) = (&self.clerk, self.places(&["North", "East"]));
        let reserved = clerk.post(OFFICE, Some("tour split"), both.clone()).await?;
        let split = format!("{OFFICE}/{}/split", reserved["order_id"].as_str()?);
        clerk
            .post(&split, Some("tour split"), json!({"seats": [true, false], "name": "A"}))
            .await;
        let order = clerk.take_money("tour cash", &both, "cash").await?;
        let (tickets, path) = (clerk.tickets(&order).await?, format!("{OFFICE}/{}", order.order));
        clerk
            .post(
                &format!("{path}/split"),
                None,
                json!({"ticket_ids": tickets, "email": "tour@example.org"}),
            )
            .await;
        clerk.client.history().success(Success {
            kind: SuccessKind::MoveRequested,
            ..order
        });
        clerk
            .post(
                &format!("{path}/move"),
                None,
                json!({"tickets": [{"ticket_id": tickets.get(1)?, "section": "West"}]}),
            )
            .await;

        let (from, to) = (self.fan("North").await, self.fan("East").await);
        // Two first orders at once, which claim different homes.
        let [east, north] = ["East", "North"].map(|section| self.places(&[section]));
        let own = join_all([to.reserve("east", &east), to.reserve("north", &north)]).await;
        let spare = own.into_iter().flatten().next()?;
        to.give_back(&spare).await;
        let order = from.reserve("tour", &both).await?;
        let change = format!("/api/v1/orders/{}/buyer", order.order);
        from.post(&change, None, json!({"token": to.client.token}))
            .await
            .map(drop)
    }

    /// Seller, seat and new buyer are in three shards. The new buyer then returns the ticket.
    async fn resell(&self) -> Option<()> {
        for (home, route, field) in [("North", "resales", "resale_refund"), ("East", "returns", "refund")] {
            let fan = self.fan(home).await;
            let order = fan.reserve("tour", &self.places(&[home, "West"])).await?;
            fan.pay(&order, "pm_ok").await;
            let ticket = fan.tickets(&order).await?.pop()?;
            let shown = fan.read(&format!("/api/v1/tickets/{ticket}")).await?;
            fan.client.history().success(Success {
                kind: SuccessKind::RefundRequested,
                ..order
            });
            let request = json!({"ticket_ids": [ticket], "refund": {"amount": shown[field]["amount"].as_u64()?}});
            fan.post(&format!("/api/v1/{route}"), None, request).await?;
        }
        Some(())
    }
}

impl<D: Endpoint> BuyerClient<D> {
    async fn post(&self, path: &str, key: Option<&str>, body: Value) -> Option<Value> {
        let reply = self.client.call_until_final(TRIES, "POST", path, key, &body).await;
        self.note(&format!("the tour, {path}: {}", reply.code()));
        granted(reply)
    }

    async fn read(&self, path: &str) -> Option<Value> {
        granted(
            self.client
                .call_until_final(TRIES, "GET", path, None, &Value::Null)
                .await,
        )
    }

    /// In the order of the legs.
    async fn tickets(&self, order: &Success) -> Option<Vec<String>> {
        let shown = self
            .read(&format!("/api/v1/orders/{}?consistency=linearizable", order.order))
            .await?;
        Some(read_success(SuccessKind::Paid, &shown).tickets).filter(|it| !it.is_empty())
    }
}

fn granted(reply: Reply) -> Option<Value> {
    match reply {
        Reply::Answered(200..300, answer) => Some(answer),
        _ => None,
    }
}
