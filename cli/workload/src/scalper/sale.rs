//! One sale: the reseller buys, perhaps somebody looks at the orders, and the tickets are passed on.

use std::net::SocketAddr;
use std::time::Duration;

use http_client::bearer;
use serde_json::{Value, json};

use super::fan::Fan;
use super::{ACCOUNTS_PER_CARD, Error, Outcome, PRICE, Rules};
use crate::client::open_event::{self, OpenedEvent, event_on_sale, rfc3339};
use crate::client::{Buyer, now_ms};

const DAY_MS: i64 = 24 * 3_600_000;
/// Tickets that one account buys, if it may.
const PER_ACCOUNT: u32 = 8;
/// What a person may have, where that is limited.
const PER_PERSON: u32 = 4;
/// Replicas need less to apply the last orders.
const BEFORE_REVIEW: Duration = Duration::from_secs(1);

/// An account of the reseller with its tickets.
struct Stock {
    account: Buyer,
    tickets: Vec<String>,
}

pub(super) async fn run(
    nodes: &[SocketAddr],
    accounts: &[String],
    fans: &mut [Fan],
    rules: Rules,
) -> Result<Outcome, Error> {
    let event = open_event::create(nodes, &wanted_event(accounts.len(), rules)).await?;
    let mut stocks = Vec::new();
    for (number, token) in accounts.iter().enumerate() {
        let node = nodes[number % nodes.len()];
        let mut account = Buyer::new(node, bearer(token), &event.id);
        let card = format!("pm_card_{}", number / ACCOUNTS_PER_CARD);
        let tickets = buy(&mut account, &card, per_person(rules)).await?;
        if !tickets.is_empty() {
            stocks.push(Stock { account, tickets });
        }
    }
    if rules == Rules::Review {
        tokio::time::sleep(BEFORE_REVIEW).await;
        review(nodes[0], &event).await?;
    }
    let (mut bought, mut sold_on) = (0, 0);
    for (number, stock) in stocks.iter_mut().enumerate() {
        bought += stock.tickets.len() as u64;
        let fan = &mut fans[number % fans.len()];
        sold_on += pass_on(stock, fan).await?;
    }
    Ok(Outcome::new(rules, bought, sold_on))
}

fn per_person(rules: Rules) -> u32 {
    match rules {
        Rules::Free => PER_ACCOUNT,
        Rules::Limits | Rules::Personal | Rules::Review => PER_PERSON,
    }
}

/// An event in a month, with a seat for everything that the reseller wants.
fn wanted_event(accounts: usize, rules: Rules) -> Value {
    let seats_per_row = accounts * PER_ACCOUNT as usize / 10 + 1;
    let sections = json!([
        {"name": "A", "rows": 10, "seats_per_row": seats_per_row, "price": PRICE},
    ]);
    // Fans are people too: without rules, one of them can have any number.
    let of_person = match rules {
        Rules::Free => accounts as u32 * PER_ACCOUNT,
        _ => PER_PERSON,
    };
    let limits = (per_person(rules), of_person);
    let mut event = event_on_sale("Rush", "Bench", 600, limits, sections);
    event["about"] = json!({
        "starts_at": rfc3339(now_ms() + 30 * DAY_MS),
        "after_sale": { "pass_on": rules != Rules::Personal },
    });
    event
}

/// The tickets that an account gets. None if the card has paid for too many.
async fn buy(account: &mut Buyer, card: &str, count: u32) -> Result<Vec<String>, Error> {
    let reserved = account.reserve(json!({"best_available": {"count": count}}));
    let reserved = reserved.await;
    let order = reserved.order();
    let order = order.ok_or_else(|| Error::refused("a reservation", &reserved))?;
    let paid = account.pay(&order, card).await;
    let answer = paid.json();
    if answer["error"] == "CARD_LIMIT_EXCEEDED" {
        return Ok(Vec::new());
    }
    if paid.status != 200 {
        return Err(Error::refused("a payment", &paid));
    }
    let tickets = answer["ticket_ids"].as_array().into_iter().flatten();
    let tickets = tickets.filter_map(|ticket| ticket.as_str().map(str::to_owned));
    Ok(tickets.collect())
}

/// Somebody of the house delivers the tickets of all listed orders later.
async fn review(node: SocketAddr, event: &OpenedEvent) -> Result<(), Error> {
    let mut office = Buyer::new(node, event.organizer_header.clone(), &event.id);
    let path = format!("/api/v1/events/{}/review", event.id);
    loop {
        let listed = office.get(&path).await;
        let answer = listed.json();
        let groups = answer["groups"].as_array();
        let groups = groups.ok_or_else(|| Error::refused("the review", &listed))?;
        let mut open = groups
            .iter()
            .filter(|group| group["delivered_at"].is_null());
        let Some(first) = open.next() else {
            return Ok(());
        };
        for group in std::iter::once(first).chain(open) {
            let orders = group["orders"].as_array().into_iter().flatten();
            let orders: Vec<&Value> = orders.map(|order| &order["order_id"]).collect();
            let later = json!({ "orders": orders, "decision": "later" });
            let decided = office.post(&path, &later).await;
            if decided.status != 200 {
                return Err(Error::refused("a decision", &decided));
            }
        }
    }
}

/// Returns how many tickets the fan has paid for.
async fn pass_on(stock: &mut Stock, fan: &mut Fan) -> Result<u64, Error> {
    let offer = json!({ "ticket_ids": stock.tickets, "email": fan.address });
    let offered = stock.account.post("/api/v1/ticket-offers", &offer).await;
    match offered.status {
        204 => fan.accept(&stock.tickets).await,
        _ if offered.json()["error"] == "TICKET_PERSONAL" => Ok(0),
        _ => Err(Error::refused("an offer", &offered)),
    }
}
