//! A second house whose buyers pay by bank transfer. They want more seats than may be unpaid, in two shards. Its
//! treasurer imports a statement several times, refunds an order, decides about debits in a table without headings, and
//! returns money with a payout file.
//!
//! The checker `transfers_are_kept` and those of seats and money judge the result.

use std::collections::BTreeMap;
use std::sync::Arc;

use catalogue::text;
use cluster::route::SHARDS_MAX;
use futures::future::{join, join_all};
use ledger::Timestamp;
use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use super::event::EventOnSale;
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success, SuccessKind};

const TRIES: u32 = 12;
const BANK: &str = "/organizer/bank";
const SECTIONS: [&str; 2] = ["Left", "Right"];
const CAPACITY: u64 = 6;
const BUYERS: usize = 4;
const UNPAID_SEATS_MAX: u64 = 3;
/// Of the statement's line without a reference, in cents.
const STRAY_AMOUNT: u64 = 700;

/// An order that waits for its transfer.
struct Awaited<D> {
    buyer: BuyerClient<D>,
    order: Success,
    reference: String,
}

pub async fn sell<D: Endpoint>(endpoint: Arc<D>, history: Arc<History>, main: EventOnSale, entropy: u64) {
    let entropy = entropy.rotate_left(43);
    let mut treasurer = BuyerClient {
        client: Client::sign_in(endpoint, history, entropy, "treasurer", "organizer").await,
        event: main,
        entropy,
        pass: String::new(),
    };
    let is_complete = play(&mut treasurer).await.is_some();
    treasurer.note(&format!("the story of transfers is complete: {is_complete}"));
}

async fn play<D: Endpoint>(treasurer: &mut BuyerClient<D>) -> Option<()> {
    let terms = treasurer.offer_transfers().await?;
    let treasurer = &*treasurer;
    let orders = join_all((0..BUYERS).map(|number| treasurer.order_by_transfer(number))).await;
    let orders: Vec<_> = orders.into_iter().flatten().collect();
    treasurer.ask_bank("GET", &terms, &Value::Null).await;
    let change_of_mind = async {
        let last = orders.get(1..)?.last()?;
        last.buyer.change_mind(&last.order).await;
        Some(())
    };
    join(treasurer.import_statement(&orders), change_of_mind).await;
    treasurer.ask_bank("DELETE", &terms, &Value::Null).await;
    if let Some(first) = orders.first() {
        treasurer.refund_transfer(first).await;
    }
    let others = orders.get(1..).unwrap_or_default();
    treasurer.import_debits(others).await;
    let prices = orders.iter().map(|it| it.order.amount);
    let received = STRAY_AMOUNT + prices.sum::<u64>();
    let dismissed = orders.first().filter(|_| treasurer.entropy.is_multiple_of(2));
    treasurer.return_money(received, dismissed).await
}

impl<D: Endpoint> BuyerClient<D> {
    /// `None` without a success. The path is the idempotency key.
    async fn ask_bank(&self, method: &str, path: &str, body: &Value) -> Option<Value> {
        let path = format!("/api/v1{path}");
        let key = (method == "POST").then_some(path.as_str());
        let reply = self.client.call_until_final(TRIES, method, &path, key, body).await;
        self.note(&format!("transfers, {method} {path}: {}", reply.code()));
        let is_valid = !matches!(&*reply.code(), "BODY_INVALID" | "STATEMENT_INVALID");
        self.must(is_valid, "a valid request about transfers", reply.clone());
        match reply {
            Reply::Answered(200..300, answer) => Some(answer),
            _ => None,
        }
    }

    /// Creates the house and its event. Returns the path of the event's terms.
    async fn offer_transfers(&mut self) -> Option<String> {
        let account = json!({"holder": "The Guild", "iban": "DE89370400440532013000"});
        let house = json!({"revision": 0, "face": {"name": "The Guild", "bank_account": account}});
        // After a lost answer the revision is refused. The terms are refused if the account is missing.
        self.ask_bank("PATCH", "/house", &house).await;
        let seller = json!({
            "name": "The Guild", "address": "Guild Road 1", "postcode": "1234", "town": "Lindhaven", "country": "DE", "vat_id": "DE123456789",
        });
        let event = json!({
            "name": "The Lecture", "venue": "The Hall", "currency": "EUR", "opens_at": "2000-01-01T00:00:00Z", "queue": null,
            "hold_seconds": 30, "max_per_order": 2, "max_per_buyer": 2, "release_window_seconds": 0, "spread": SHARDS_MAX,
            "ticket_types": [{"name": "Full"}, {"name": "Reduced"}],
            "sections": SECTIONS.map(|name| json!({"name": name, "capacity": CAPACITY, "price": 1_250, "type_prices": [900]})),
            "about": {"tax": {"seller": seller, "rates": [{"rate": 1_900}]}},
        });
        let created = self.ask_bank("POST", "/events", &event).await?;
        let id = created["event_id"].as_str()?;
        self.event.published.add(id, 2 * CAPACITY);
        id.clone_into(&mut self.event.event_id);
        let path = format!("/events/{id}/bank-transfer");
        let terms = json!({"days_to_pay": 5, "ends_days_before": 2, "unpaid_seats_max": UNPAID_SEATS_MAX});
        self.ask_bank("POST", &path, &terms).await?;
        Some(path)
    }

    /// A buyer who is refused a transfer pays online. The first one is a company.
    async fn order_by_transfer(&self, number: usize) -> Option<Awaited<D>> {
        let buyer = BuyerClient {
            client: self.sign_in_as(&format!("payer-{number}"), "buyer").await,
            event: self.event.clone(),
            entropy: self.entropy,
            pass: String::new(),
        };
        let places = json!({"section": SECTIONS[number % 2], "count": 1 + number / 2});
        let wanted = json!({"event_id": self.event.event_id, "general_admission": [places]});
        let order = buyer.reserve("transfer", &wanted).await?;
        let path = format!("/orders/{}", order.order);
        if number == 0 {
            let address = json!({"company": "School", "address": "Mill Lane 1", "postcode": "1234", "town": "Lindhaven", "country": "DE"});
            let path = format!("{path}/invoice-address");
            buyer.ask_bank("PATCH", &path, &address).await;
        } else {
            buyer.client.pause(300, 2_000).await;
        }
        let price = json!({"price": {"amount": order.amount}});
        let choice = format!("{path}/bank-transfer");
        let Some(chosen) = buyer.ask_bank("POST", &choice, &price).await else {
            buyer.pay(&order, "pm_ok").await;
            return None;
        };
        // With the later deadline.
        let order = read_success(SuccessKind::Held, &chosen);
        buyer.client.history().success(order.clone());
        for file in ["pro-forma.pdf", "pro-forma.xml"].iter().filter(|_| number == 0) {
            buyer.get(&format!("/api/v1{path}/{file}")).await;
        }
        let types = json!({"types": vec!["Reduced"; 1 + number / 2]});
        let path = format!("/api/v1{path}/ticket-types");
        let reply = buyer.client.call("POST", &path, None, &types).await;
        let is_refused = !matches!(reply, Reply::Answered(200..300, _));
        buyer.must(is_refused, "the price of a transfer is fixed", reply);
        let reference = chosen["bank_transfer"]["reference"].as_str()?.to_owned();
        Some(Awaited {
            buyer,
            order,
            reference,
        })
    }

    /// The buyer acts while the money arrives.
    async fn change_mind(&self, order: &Success) {
        self.client.pause(0, 1_000).await;
        match self.client.random().below(3) {
            0 => self.give_back(order).await,
            1 => _ = self.pay(order, "pm_ok").await,
            _ => {
                for attempt in 0..=ledger::limits::PAYMENT_ATTEMPTS_MAX {
                    let body = json!({"payment_method": "pm_declined"});
                    self.pay_with_key(order, &body, &format!("pay-{attempt}")).await;
                }
            }
        }
    }

    /// The statement has the price of each order, and one payment without a reference.
    async fn import_statement(&self, orders: &[Awaited<D>]) {
        let now = text::time(Timestamp(self.client.endpoint().now_ms()));
        let line = |cents: u64, reference: &str| {
            let (day, amount) = (&now[..10], format!("{}.{:02}", cents / 100, cents % 100));
            format!("{day};{amount};EUR;A Payer;DE02120300000000202051;{reference}\n")
        };
        let mut file = "Date;Amount;Currency;Name;IBAN;Reference\n".to_owned();
        file.extend(orders.iter().map(|it| line(it.order.amount, &it.reference)));
        let file = json!(file + &line(STRAY_AMOUNT, "no reference"));
        let [preview, import] = [true, false].map(|it| format!("{BANK}/statements?dry_run={it}"));
        self.ask_bank("POST", &preview, &file).await;
        let import = || self.ask_bank("POST", &import, &file);
        join(import(), import()).await;
        import().await;
    }

    /// Each order has a debit of its price. Two requests decide about it at once, as a reversal and as a refund by
    /// hand.
    async fn import_debits(&self, orders: &[Awaited<D>]) -> Option<()> {
        let now = text::time(Timestamp(self.client.endpoint().now_ms()));
        let line = |it: &Awaited<D>| {
            let (day, cents) = (&now[..10], it.order.amount);
            format!("{day};{}.{:02};out;{}\n", cents / 100, cents % 100, it.reference)
        };
        // A refund by hand voids the tickets if it is all of their money.
        for Awaited { order, .. } in orders {
            for kind in [SuccessKind::RefundRequested, SuccessKind::AmountRefundRequested] {
                self.client.history().success(Success { kind, ..order.clone() });
            }
        }
        let lines: String = orders.iter().map(line).collect();
        let file = json!(format!("{lines}{};1.00;out;Bank fee\n", &now[..10]));
        let import = format!("{BANK}/statements?columns=1:date,2:amount,3:direction,4:reference");
        self.ask_bank("POST", &import, &file).await;
        let listed = self.ask_bank("GET", BANK, &Value::Null).await?;
        let entries = listed["entries"].as_array()?.iter();
        for entry in entries.filter(|it| it["reason"] == "reversal") {
            let path = &format!("/api/v1{BANK}/entries/{}", entry["entry_id"].as_str()?);
            let decide = |action: &'static str| async move {
                self.client.pause(0, 200).await;
                let body = json!({ "action": action });
                let reply = self.client.call_until_final(TRIES, "POST", path, None, &body).await;
                self.note(&format!("transfers, {action}: {}", reply.code()));
            };
            join(decide("reverse"), decide("refund")).await;
        }
        Some(())
    }

    /// The refund is a debt of the house.
    async fn refund_transfer(&self, awaited: &Awaited<D>) -> Option<()> {
        let path = format!("/orders/{}", awaited.order.order);
        let fresh = format!("{path}?consistency=linearizable");
        let shown = awaited.buyer.ask_bank("GET", &fresh, &Value::Null).await?;
        (shown["status"] == "paid").then_some(())?;
        let history = self.client.history();
        history.success(read_success(SuccessKind::Paid, &shown));
        history.success(read_success(SuccessKind::RefundRequested, &shown));
        let path = format!("{path}/refund");
        let as_debt = json!({"pay_out": false});
        self.ask_bank("POST", &path, &as_debt).await.map(drop)
    }

    /// An unrelated debit holds the order's transfer back. Both are dismissed, so the refund is owed again.
    async fn dismiss_transfer(&self, awaited: &Awaited<D>) -> Option<()> {
        let now = text::time(Timestamp(self.client.endpoint().now_ms()));
        let file = json!(format!("{};0.01;out;{}\n", &now[..10], awaited.reference));
        // The query differs from that of the other debits, because it is part of the idempotency key.
        let import = format!("{BANK}/statements?columns=2:amount,1:date,3:direction,4:reference");
        self.ask_bank("POST", &import, &file).await;
        // A transfer that is removed from its file gets a hold, whose dismissal confirms that it is unpaid.
        for field in ["entry_id", "hold_id"] {
            let listed = self.ask_bank("GET", BANK, &Value::Null).await?;
            let all = listed["transfers"]
                .as_array()?
                .iter()
                .chain(listed["entries"].as_array()?);
            let own = all.filter(|it| it["order_id"] == awaited.order.order);
            let own = own.filter(|it| field == "entry_id" || it["held_reason"] == "removed");
            for id in Vec::from_iter(own.filter_map(|it| it[field].as_str())) {
                let path = format!("{BANK}/entries/{id}");
                self.ask_bank("POST", &path, &json!({"action": "dismiss"})).await;
            }
        }
        Some(())
    }

    /// Sends back everything that needs a clerk. The payout files must not have more money than the statement.
    async fn return_money(&self, received: u64, dismissed: Option<&Awaited<D>>) -> Option<()> {
        let listed = self.ask_bank("GET", BANK, &Value::Null).await?;
        for entry in listed["entries"].as_array()? {
            let path = format!("{BANK}/entries/{}", entry["entry_id"].as_str()?);
            self.ask_bank("POST", &path, &json!({"action": "return"})).await;
        }
        let path = format!("{BANK}/files");
        let create = || self.ask_bank("POST", &path, &Value::Null);
        join(create(), create()).await;
        if let Some(awaited) = dismissed {
            self.dismiss_transfer(awaited).await;
        }
        let shown = self.ask_bank("GET", BANK, &Value::Null).await?;
        let mut totals = BTreeMap::new();
        for file in shown["files"].as_array()? {
            totals.insert(file["file_id"].as_str()?, file["total"]["amount"].as_u64()?);
        }
        let fits = totals.values().sum::<u64>() <= received;
        let reply = Reply::Answered(200, shown.clone());
        self.must(fits, "money is returned once", reply);
        for id in totals.keys() {
            for method in ["GET", "DELETE"] {
                self.ask_bank(method, &format!("{path}/{id}"), &Value::Null).await?;
            }
        }
        Some(())
    }
}
