//! `GET /api/v1/orders/{id}`.

use axum::extract::State;
use ledger::payments::OrderMoney;
use serde::Deserialize;

use super::find::{self, FoundOrder};
use super::view::{MoneyView, OrderView, Price};
use crate::auth::{Caller, Task};
use crate::extract::{PathText, Query};
use crate::halls::Places;
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShowQuery {
    consistency: Option<String>,
}

/// Parses the query parameter `consistency`: whether the answer must include everything that any node
/// acknowledged before the request.
pub fn linearizable(consistency: Option<&str>) -> Result<bool, Problem> {
    match consistency {
        None | Some("local") => Ok(false),
        Some("linearizable") => Ok(true),
        Some(_) => {
            Err(Problem::new(Code::QUERY_INVALID, "local or linearizable").at("consistency"))
        }
    }
}

/// An order, for its buyer and for the people who run its event.
#[utoipa::path(get, path = "/api/v1/orders/{id}", tag = "orders",
    params(("id" = String, Path), ("consistency" = Option<String>, Query, pattern = "^(local|linearizable)$")),
    responses((status = 200, body = OrderView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(query): Query<ShowQuery>,
) -> Result<axum::Json<OrderView>, Problem> {
    let linearizable = linearizable(query.consistency.as_deref())?;
    let (order, record) =
        find::find_visible(&state, &id, &caller, Task::Orders, linearizable).await?;
    let for_buyer = order.buyer() == caller.person;
    let (paused_until, money, resold) = state.read(order.id().home(), |ledger, _| {
        let (money, resold) = match &order {
            FoundOrder::Open(order) => (ledger.money_of(order), ledger.resold_seats(order)),
            FoundOrder::Closed(_) => (OrderMoney::default(), 0),
        };
        (
            ledger.paused_until(order.event(), order.buyer()),
            money,
            resold,
        )
    })?;
    let places = Places::of(&state, &record);
    Ok(axum::Json(OrderView {
        paused_until: paused_until.filter(|_| for_buyer).map(text::time),
        resold_seats: Some(resold).filter(|seats| *seats > 0),
        money: (money.paid > 0).then(|| MoneyView {
            paid: Price::of(&record, money.paid),
            returned: Price::of(&record, money.returned),
            stuck: (money.stuck > 0).then(|| Price::of(&record, money.stuck)),
        }),
        ..OrderView::of(&places, &order, for_buyer)
    }))
}
