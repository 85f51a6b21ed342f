//! `/api/v1/credit`: what people have got for returned tickets in place of money, and how they pay with it (ADR 0069).

use std::collections::BTreeMap;
use std::time::Duration;

use axum::extract::State;
use ledger::command::Command;
use ledger::credit::Account;
use ledger::orders::Order;
use ledger::{IssuerId, OrderId, version};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use utoipa::ToSchema;

use crate::auth::{Caller, Task};
use crate::events::organizer_name;
use crate::extract::{Json, PathText};
use crate::halls::Places;
use crate::orders::{FoundOrder, OrderView, Price, find_own_held, find_visible};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

/// Between two looks at credit that is on its way to another shard.
const ARRIVAL_POLL: Duration = Duration::from_millis(20);

#[derive(Serialize, ToSchema)]
pub struct CreditList {
    /// One entry for each organizer and currency.
    credit: Vec<CreditView>,
}

#[derive(Serialize, ToSchema)]
struct CreditView {
    /// It pays for events with this `organizer`.
    organizer: String,
    /// What people call the organizer.
    name: String,
    /// Without what pays for reserved seats.
    balance: Price,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreditRequest {
    /// `false`: the order uses no credit any more.
    pub spend: bool,
}

/// The caller's credit.
#[utoipa::path(get, path = "/api/v1/credit", tag = "orders",
    responses((status = 200, body = CreditList), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<CreditList>, Problem> {
    let buyer = caller.require_buyer()?;
    let mut sums: BTreeMap<Account, u64> = BTreeMap::new();
    for shard in state.router()?.shards() {
        state.read(shard, |ledger, _| {
            for (account, amount) in ledger.balances().of_buyer(buyer) {
                *sums.entry(account).or_default() += amount;
            }
        })?;
    }
    // The event at which it was granted has orders, so it exists.
    let credit = sums.into_iter().filter_map(|(account, amount)| {
        let record = state.backend.events().into_iter().find(|record| {
            record.organizer == account.issuer.0 && record.plan.rules.currency == account.currency
        })?;
        Some(CreditView {
            organizer: organizer_name(&record),
            name: state.seller(&record),
            balance: Price::of(&record, amount),
        })
    });
    Ok(axum::Json(CreditList {
        credit: credit.collect(),
    }))
}

/// Pays as much as possible of a held order with the caller's credit. `price` is what is left. The credit returns if the order ends
/// unpaid, and with each ticket that is taken back.
#[utoipa::path(post, path = "/api/v1/orders/{id}/credit", tag = "orders", params(("id" = String, Path)),
    request_body = CreditRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn spend(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<CreditRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    let buyer = caller.require_buyer()?;
    let FoundOrder::Open(order) = find_own_held(&state, &id, buyer).await? else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    let home = order.id.home();
    state.require_version(home, version::AFTER_SALE)?;
    let record = state.event(order.event)?;
    let account = Account {
        buyer,
        issuer: IssuerId(record.organizer),
        currency: record.plan.rules.currency,
    };
    if request.spend {
        gather(&state, account, order.id).await?;
    }
    let command = Command::UseCredit {
        order: order.id,
        buyer,
        issuer: request.spend.then_some(account.issuer),
    };
    let deadline = state.config.limits.deadline;
    let committed = state.backend.propose(home, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    let (found, _) = find_visible(&state, &id, &caller, Task::Orders, true).await?;
    let places = Places::of(&state, &record);
    Ok(axum::Json(OrderView::of(&places, &found, true)))
}

/// Brings the credit that other shards have to the home shard of an order, and waits until it is there.
async fn gather(state: &AppState, account: Account, order: OrderId) -> Result<(), Problem> {
    let (home, deadline) = (order.home(), state.config.limits.deadline);
    let at_home = || {
        state.read(home, |ledger, _| {
            let spent = ledger.order(order).and_then(Order::credit);
            ledger.balances().of(account) + spent.map_or(0, |credit| credit.spent)
        })
    };
    let mut expected = at_home()?;
    for shard in state.router()?.shards().filter(|shard| *shard != home) {
        let balance = state.read(shard, |ledger, _| ledger.balances().of(account))?;
        if balance > 0 {
            let command = Command::SendCredit { account, to: home };
            let sent = state.backend.propose(shard, command, deadline).await?;
            sent.outcome.map_err(rejections::problem)?;
            expected += balance;
        }
    }
    let until = Instant::now() + deadline;
    while at_home()? < expected {
        if Instant::now() >= until {
            return Err(Problem::new(Code::OVERLOADED, "the credit is on its way"));
        }
        tokio::time::sleep(ARRIVAL_POLL).await;
    }
    Ok(())
}
