//! A house whose buyers pay by bank transfer for seats in the shard that is lost. Its treasurer imports a statement,
//! pays debts with a payout file and confirms a reversal while entries can be lost.
//!
//! Afterwards every payment that was booked has paid its order or is listed, and so is every order that waited for its
//! transfer. No debt is paid out twice, and no payment is both kept and returned.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use catalogue::text;
use cluster::route::SHARDS_MAX;
use futures::future::try_join_all;
use ledger::orders::Order;
use ledger::{EventId, Ledger, OrderId};
use serde_json::{Value, json};

use super::callers::{Caller, Loss, event_of, text_of, wait_until, wall_clock};
use super::{Case, eventually, record_of};

const BANK: &str = "/organizer/bank";
const STATEMENTS: &str = "/organizer/bank/statements";
const FILES: &str = "/organizer/bank/files";
/// Of every order, in cents.
const PRICE: u64 = 1_200;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    /// It is paid and refunded before the lag. The payout is in the lag.
    Refunded,
    /// It is paid before the lag. The refund and the payout are in the lag.
    RefundedLate,
    /// It is paid before the lag, in which the bank takes the payment back.
    Reversed,
    /// It is paid in the lag.
    Paid,
    /// It is ordered and paid in the lag.
    PaidAtOnce,
    /// It is ordered in the lag, and never paid.
    UnpaidLate,
    Unpaid,
}

/// An order whose buyer has chosen to pay by transfer.
struct Awaited {
    id: OrderId,
    text_id: String,
    reference: String,
}

pub(super) struct Transfers {
    treasurer: Caller,
    pub event: EventId,
    /// The body of a reservation in the lost shard.
    wanted: Value,
    orders: BTreeMap<Role, Awaited>,
    /// The orders that an import has reported as paid.
    booked: BTreeSet<String>,
    /// The totals of payout files, by their id.
    files: BTreeMap<String, u64>,
    is_reversal_confirmed: bool,
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// The body of a refund that a payout file has to pay.
fn as_debt() -> Value {
    json!({"pay_out": false})
}

fn today() -> String {
    wall_clock(Duration::ZERO)[..10].to_owned()
}

impl Transfers {
    pub async fn prepare(case: &Case) -> Result<Self, String> {
        let treasurer = case.sign_in("last treasurer", "organizer").await;
        let (event, wanted) = offer_transfers(case, &treasurer).await?;
        let mut transfers = Self {
            event,
            wanted,
            treasurer,
            orders: BTreeMap::new(),
            booked: BTreeSet::new(),
            files: BTreeMap::new(),
            is_reversal_confirmed: false,
        };
        let order = async |role: Role| {
            let awaited = transfers.order(case, role, None).await;
            awaited.map(|it| (role, it))
        };
        let paid = [Role::Refunded, Role::RefundedLate, Role::Reversed];
        let roles = paid.into_iter().chain([Role::Paid, Role::Unpaid]);
        let orders = try_join_all(roles.map(order)).await?;
        transfers.orders.extend(orders);
        let (treasurer, statement) = (&transfers.treasurer, transfers.statement(&paid));
        let imported = treasurer.require("POST", STATEMENTS, &statement).await?;
        let refund = transfers.refund_path(Role::Refunded);
        treasurer.require("POST", &refund, &as_debt()).await?;
        transfers.note_booked(&imported);
        Ok(transfers)
    }

    /// During a loss, each request is sent once.
    async fn order(&self, case: &Case, role: Role, loss: Option<&Loss>) -> Result<Awaited, String> {
        let buyer = case.sign_in(&format!("payer {role:?}"), "buyer").await;
        let post = async |path: &str, body: &Value| match loss {
            Some(loss) => {
                let answer = buyer.try_during(loss, "POST", path, body).await;
                answer.ok_or_else(|| "no success".to_owned())
            }
            None => buyer.require("POST", path, body).await,
        };
        let text_id = text_of(&post("/seats/reserve", &self.wanted).await?, "order_id")?;
        let (path, price) = (
            format!("/orders/{text_id}/bank-transfer"),
            json!({"price": {"amount": PRICE}}),
        );
        let chosen = post(&path, &price).await?;
        Ok(Awaited {
            id: text::parse_order(&text_id).ok_or("the id of an order is invalid")?,
            reference: text_of(&chosen["bank_transfer"], "reference")?,
            text_id,
        })
    }

    /// A file with the payments of those of these orders that exist.
    fn statement(&self, roles: &[Role]) -> Value {
        let (day, euros) = (today(), PRICE / 100);
        let line = |it: &Awaited| {
            let reference = &it.reference;
            format!("{day};{euros}.00;EUR;A Payer;DE02120300000000202051;{reference}\n")
        };
        let orders = roles.iter().filter_map(|role| self.orders.get(role));
        let lines: String = orders.map(line).collect();
        json!(format!("Date;Amount;Currency;Name;IBAN;Reference\n{lines}"))
    }

    fn refund_path(&self, role: Role) -> String {
        format!("/orders/{}/refund", self.orders[&role].text_id)
    }

    fn note_booked(&mut self, imported: &Value) {
        let booked = list(&imported["entries"]).filter(|it| it["reason"].is_null());
        let orders = booked.filter_map(|it| it["order_id"].as_str());
        self.booked.extend(orders.map(str::to_owned));
    }

    fn note_file(&mut self, file: &Value) -> Option<String> {
        let id = file["file_id"].as_str()?.to_owned();
        self.files.insert(id.clone(), file["total"]["amount"].as_u64()?);
        Some(id)
    }

    /// The loss can interrupt it at any step.
    pub async fn book_during(&mut self, case: &Case, loss: &Loss) {
        let random = self.treasurer.client.random();
        let span_ms = (loss.lost_at - loss.lags_at).as_millis() as u64;
        let begins_at = loss.lags_at + Duration::from_millis(random.between(0, span_ms / 2));
        wait_until(begins_at).await;
        for role in [Role::PaidAtOnce, Role::UnpaidLate] {
            let awaited = self.order(case, role, Some(loss)).await;
            self.orders.extend(awaited.map(|it| (role, it)));
        }
        let statement = self.statement(&[Role::Paid, Role::PaidAtOnce]);
        if let Some(imported) = self.post_during(loss, STATEMENTS, &statement).await {
            self.note_booked(&imported);
        }
        let refund = self.refund_path(Role::RefundedLate);
        self.post_during(loss, &refund, &as_debt()).await;
        let file = self.post_during(loss, FILES, &Value::Null).await;
        if let Some(id) = file.and_then(|it| self.note_file(&it))
            && self.treasurer.client.random().percent(50)
        {
            let path = format!("{FILES}/{id}");
            self.treasurer.try_during(loss, "DELETE", &path, &Value::Null).await;
        }
        self.is_reversal_confirmed = self.confirm_reversal(loss).await.is_some();
    }

    async fn post_during(&self, loss: &Loss, path: &str, body: &Value) -> Option<Value> {
        self.treasurer.try_during(loss, "POST", path, body).await
    }

    async fn confirm_reversal(&self, loss: &Loss) -> Option<()> {
        let (day, euros) = (today(), PRICE / 100);
        let reference = &self.orders[&Role::Reversed].reference;
        let file = json!(format!("{day};{euros}.00;out;{reference}\n{day};1.00;out;Bank fee\n"));
        let path = format!("{STATEMENTS}?columns=1:date,2:amount,3:direction,4:reference");
        let imported = self.post_during(loss, &path, &file).await?;
        let debit = list(&imported["entries"]).find(|it| it["reason"] == "reversal")?;
        let path = format!("{BANK}/entries/{}", debit["entry_id"].as_str()?);
        let decision = json!({"action": "reverse"});
        self.post_during(loss, &path, &decision).await.map(drop)
    }

    /// The repair has ended, and with it the comparison of the bank records.
    pub async fn check(&mut self, case: &Case) -> Result<(), String> {
        self.orders_are_kept_or_listed(case).await?;
        let reversed = self.orders[&Role::Reversed].id;
        if self.is_reversal_confirmed && !read(case, reversed, |it| it.is_disputed(reversed))? {
            return Err(format!("the reversal of {reversed} is forgotten"));
        }
        let statement = self.statement(&[Role::Paid, Role::PaidAtOnce]);
        let imported = self.treasurer.require("POST", STATEMENTS, &statement);
        let imported = imported.await?;
        self.note_booked(&imported);
        eventually(async || self.orders_are_kept_or_listed(case).await).await?;
        self.money_is_returned_once(case).await
    }

    async fn overview(&self) -> Result<Value, String> {
        self.treasurer.require("GET", BANK, &Value::Null).await
    }

    async fn orders_are_kept_or_listed(&self, case: &Case) -> Result<(), String> {
        let shown = self.overview().await?;
        for (role, Awaited { id, text_id, .. }) in &self.orders {
            let order = read(case, *id, |it| it.order(*id).cloned())?;
            let is_about = |it: &&Value| it["order_id"] == text_id.as_str();
            let mut entries = list(&shown["entries"]).filter(is_about);
            let is_relisted = entries.any(|it| it["relisted"] == true);
            let (is_kept, kind) = if self.booked.contains(text_id) {
                (order.as_ref().is_some_and(Order::was_paid), "payment_returned")
            } else {
                (order.is_some(), "reservation_lost")
            };
            let mut notices = list(&shown["notices"]).filter(is_about);
            if !is_kept && !is_relisted && !notices.any(|it| it["kind"] == kind) {
                return Err(format!(
                    "the transfer of {text_id} ({role:?}) is forgotten: its order is {order:?}, and the bank page has {shown}"
                ));
            }
        }
        Ok(())
    }

    /// The buyer of the late refund asks for it again, and the treasurer returns every payment that is listed.
    async fn money_is_returned_once(&mut self, case: &Case) -> Result<(), String> {
        let (treasurer, shown) = (&self.treasurer, self.overview().await?);
        for (list_name, field, value, row) in [
            (
                "entries",
                "relisted",
                json!(true),
                "lost shard: a bank entry is listed again",
            ),
            (
                "notices",
                "kind",
                json!("reservation_lost"),
                "lost shard: a waiting transfer is listed",
            ),
            (
                "notices",
                "kind",
                json!("refund_lost"),
                "lost shard: a lost refund is in a payout file",
            ),
        ] {
            if list(&shown[list_name]).any(|it| it[field] == value) {
                case.world.count(row);
            }
        }
        let refund = self.refund_path(Role::RefundedLate);
        treasurer.ask("POST", &refund, &as_debt()).await;
        let can_return = |entry: &&Value| list(&entry["actions"]).any(|it| it == "return");
        let returns = list(&shown["entries"]).filter(can_return);
        let decisions = returns.map(|it| (it, "return"));
        for (entry, action) in decisions.chain(list(&shown["notices"]).map(|it| (it, "dismiss"))) {
            let path = format!("{BANK}/entries/{}", text_of(entry, "entry_id")?);
            treasurer.require("POST", &path, &json!({ "action": action })).await?;
        }
        treasurer.ask("POST", FILES, &Value::Null).await;
        let shown = self.overview().await?;
        for file in list(&shown["files"]) {
            self.note_file(file);
        }
        let mut owed = 0;
        for (role, Awaited { id, .. }) in &self.orders {
            let was_paid = read(case, *id, |it| it.order(*id).is_some_and(Order::was_paid))?;
            owed += match role {
                Role::Refunded | Role::RefundedLate => PRICE,
                Role::Paid | Role::PaidAtOnce if !was_paid => PRICE,
                _ => 0,
            };
        }
        if self.files.values().sum::<u64>() == owed {
            Ok(())
        } else {
            Err(format!(
                "the house owes {owed}, its payout files are {:?}, and the bank page has {shown}",
                self.files
            ))
        }
    }
}

/// Creates the house, and an event with a section in every shard. Returns the event, and the body of a reservation in
/// the lost shard.
async fn offer_transfers(case: &Case, treasurer: &Caller) -> Result<(EventId, Value), String> {
    let account = json!({"holder": "The Club", "iban": "DE89370400440532013000"});
    let house = json!({"revision": 0, "face": {"name": "The Club", "bank_account": account}});
    treasurer.require("PATCH", "/house", &house).await?;
    let section = |number| json!({"name": format!("S{number}"), "capacity": 10, "price": PRICE});
    let event = json!({
        "name": "The Last Lecture", "venue": "The Hall", "currency": "EUR", "opens_at": "2000-01-01T00:00:00Z", "queue": null,
        "hold_seconds": 30, "max_per_order": 1, "max_per_buyer": 1, "release_window_seconds": 0, "spread": SHARDS_MAX,
        "sections": Vec::from_iter((0..case.world.scenario.all_shards()).map(section)),
    });
    let created = treasurer.require("POST", "/events", &event).await?;
    let id = text_of(&created, "event_id")?;
    let terms = json!({"days_to_pay": 5, "ends_days_before": 2, "unpaid_seats_max": 10});
    let path = format!("/events/{id}/bank-transfer");
    treasurer.require("POST", &path, &terms).await?;
    let event = event_of(&created, "event_id")?;
    let record = record_of(&case.core, event).await?;
    let mut sections = record.plan.sections.iter().zip(&record.section_names);
    let found = sections.find(|(plan, _)| plan.shard == case.shard);
    let (_, name) = found.ok_or("an event has no section in the lost shard")?;
    let wanted = json!({"event_id": id, "general_admission": [{"section": name, "count": 1}]});
    Ok((event, wanted))
}

/// Reads the surviving core node's copy of an order's home shard.
fn read<R>(case: &Case, order: OrderId, read: impl FnOnce(&Ledger) -> R) -> Result<R, String> {
    let replica = case.core.replicas.ledgers.get(order.home());
    Ok(replica.ok_or("no replica")?.read(|it, _, _| read(it)))
}
