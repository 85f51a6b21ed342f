//! `POST /api/v1/organizer/orders/{id}/pay`: money that the box office has taken, or tickets that it gives away.

use axum::extract::State;
use axum::response::Response;
use catalogue::text;
use ledger::command::{Command, VoucherCode};
use ledger::version;
use payments::OfficeWay;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::auth::{AuditContext, Caller, Task};
use crate::extract::{Json, PathText};
use crate::orders::pay::{PayAnswer, pay_at_office};
use crate::orders::{ExpectedPrice, FoundOrder, find_visible};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfficePayRequest {
    /// `cash`, `card` for a terminal that is not connected to Usher, `transfer`, or `free` for complimentary tickets.
    #[schema(pattern = "^(cash|card|transfer|free)$")]
    pub method: String,
    /// `price` of the order, as the clerk has seen it.
    pub price: Option<ExpectedPrice>,
}

/// Records the payment of a reserved order, and issues its tickets.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/pay", tag = "orders", params(("id" = String, Path)),
    request_body = OfficePayRequest,
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn pay(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<OfficePayRequest>,
) -> Result<Response, Problem> {
    let (found, record) = find_visible(&state, &id, &caller, Task::Orders, true).await?;
    state.require(&caller, Task::Orders, &record)?;
    let FoundOrder::Open(order) = found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    let home = order.id.home();
    state.require_version(home, version::OFFICE_ORDERS)?;
    let way = OfficeWay::parse(&request.method);
    if way.is_none() && request.method != "free" {
        return Err(Problem::field("method", "cash, card, transfer or free"));
    }
    let about = format!("{} {}", text::id(order.id.0), request.method);
    state
        .add_audit_entry(audit.entry(&state, "office.pay", about))
        .await?;
    let method = match way {
        Some(way) => way.method(caller.person.0),
        None => {
            let command = Command::UseVoucher {
                order: order.id,
                buyer: order.buyer,
                code: Some(VoucherCode::COMPLIMENTARY),
            };
            let deadline = state.config.limits.deadline;
            let given = state.backend.propose(home, command, deadline).await?;
            match given.outcome {
                // A repeated request.
                Ok(_) | Err(ledger::Rejection::OrderInPayment) => String::new(),
                Err(why) => return Err(rejections::problem(why)),
            }
        }
    };
    pay_at_office(&state, &order, method, request.price).await
}
