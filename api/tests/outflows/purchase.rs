//! The start of every sequence: a house with two dates, and a paid order of two tickets for the first one.

use serde_json::{Value, json};
use test_server::server::SHARDS;
use test_server::{LocalBackend, TestServer, order_id};

use super::bank::{Bank, HOUSE_IBAN};
use super::client::{items, text};
use super::node::Node;
use super::oracle::{Counts, Oracle, Ticket};
use super::steps::{Method, Step};
use super::webhooks::{Cause, Webhooks};
use super::world::{Tokens, World};
use super::{adyen, stripe};
use crate::bank_transfer::set_account;
use crate::issued_documents::tax;

/// A section's name, and the price of its seats.
pub type Section = (&'static str, u64);
const BOUGHT: Section = ("A", 5_000);
pub const CHEAPER: Section = ("B", 3_000);
pub const DEARER: Section = ("C", 6_000);
pub const FOR_CREDIT: Section = ("D", 2_500);
pub const PRICE: u64 = 2 * BOUGHT.1;

async fn date(server: &TestServer, sections: &[Section]) -> String {
    let section = |(name, price): &Section| json!({"name": name, "rows": 1, "seats_per_row": 8, "price": price});
    let returns = json!({"returns": {"kept": 0, "as_credit": true}});
    let about = json!({"starts_at": "2030-01-01T19:00:00Z", "tax": tax(), "after_sale": returns});
    let event = server.event(|event| {
        event["sections"] = sections.iter().map(section).collect();
        event["about"] = about;
    });
    event.await
}

impl World {
    pub async fn after_purchase(method: Method) -> Self {
        let backend = LocalBackend::new(SHARDS);
        let provider = match method {
            Method::Adyen => adyen::open(backend.clone()),
            Method::Stripe | Method::Transfer => stripe::open(backend.clone()),
        };
        let node = Node::start(backend.clone(), &*provider).await;
        let server = &node.server;
        let dates = [
            date(server, &[BOUGHT]).await,
            date(server, &[CHEAPER, DEARER, FOR_CREDIT]).await,
        ];
        let tokens = Tokens::new(server).await;
        let order = server.reserve(&dates[0], &tokens.buyer, ["A-1-1", "A-1-2"]);
        let mut world = Self {
            order: order_id(&order.await),
            backup: (backend.back_up(), Counts::default()),
            oracle: Oracle::default(),
            webhooks: Webhooks::default(),
            bank: Bank::default(),
            reference: String::new(),
            trace: Vec::new(),
            method,
            node,
            provider,
            dates,
            tokens,
        };
        match method {
            Method::Transfer => world.pay_by_transfer().await,
            Method::Stripe | Method::Adyen => world.pay_online().await,
        }
        let order = world.buyer().get(&format!("orders/{}", world.order)).await;
        assert_eq!(order["status"], "paid");
        let ticket = |id: &Value| Ticket {
            id: text(id).to_owned(),
            order: world.order.clone(),
            price: BOUGHT.1,
            has_ended: false,
        };
        world.oracle.counts.tickets = items(&order["ticket_ids"]).map(ticket).collect();
        world.oracle.counts.paid = PRICE;
        world.oracle.is_unreadable = method == Method::Adyen;
        world.take(Step::Backup).await.expect("nothing has left");
        world.trace.clear();
        world
    }

    async fn pay_online(&mut self) {
        let path = format!("orders/{}", self.order);
        let card = (self.method == Method::Stripe).then_some("pm_card_visa");
        let pay = json!({ "payment_method": card });
        let begun = self.buyer().post(&format!("{path}/pay"), pay).await;
        begun.expect("the payment begins");
        self.node.work().await;
        if let Some(url) = self.buyer().get(&path).await["action"]["url"].as_str() {
            self.provider.pay_on_page(url);
        }
        self.webhooks.collect(&*self.provider, Cause::Other);
        self.deliver_all().await.expect("nothing has left");
    }

    async fn pay_by_transfer(&mut self) {
        let server = &self.node.server;
        let account = json!({"holder": "Old Theatre", "iban": HOUSE_IBAN});
        set_account(server, account).await.expect(200);
        let terms = json!({"days_to_pay": 7, "ends_days_before": 2, "unpaid_seats_max": 8});
        let path = format!("events/{}/bank-transfer", self.dates[0]);
        self.clerk().send("POST", &path, terms).await.expect(200);
        let path = format!("orders/{}/bank-transfer", self.order);
        let chosen = self.buyer().send("POST", &path, json!({})).await;
        self.reference = text(&chosen.expect(200)["bank_transfer"]["reference"]).to_owned();
        let (price, now_s) = (PRICE.cast_signed(), server.now_s());
        self.bank.book(price, &self.reference, "NOTPROVIDED", now_s);
        assert_eq!(self.clerk().import(self.bank.statement()).await["booked"], 1);
        self.node.work().await;
    }
}
