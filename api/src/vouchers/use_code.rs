//! `POST /api/v1/orders/{id}/voucher`: the buyer of a held order enters a code, and the price follows.

use axum::extract::State;
use ledger::Rejection;
use ledger::command::Command;
use ledger::version;
use serde::Deserialize;
use utoipa::ToSchema;

use super::tries::CodeTries;
use crate::auth::{Caller, Task};
use crate::extract::{Json, PathText};
use crate::halls::Places;
use crate::orders::{FoundOrder, OrderView, find_own_held, find_visible};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VoucherCodeRequest {
    /// As people type it. Null: the order has no voucher any more.
    #[schema(max_length = 100)]
    pub code: Option<String>,
}

/// Uses a voucher for an order, in place of any other. If it is good for fewer tickets than the order has, the others keep their price.
/// A voucher that is `required` for the seats stays (`VOUCHER_NEEDED`).
#[utoipa::path(post, path = "/api/v1/orders/{id}/voucher", tag = "orders", params(("id" = String, Path)),
    request_body = VoucherCodeRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn set(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<VoucherCodeRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    let buyer = caller.require_buyer()?;
    let found = find_own_held(&state, &id, buyer).await?;
    let order = found.id();
    let FoundOrder::Open(held) = &found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    state.require_version(order.home(), version::VOUCHERS)?;
    let record = state.event(found.event())?;
    let unknown = || rejections::problem(Rejection::VoucherUnknown).at("code");
    let code = match &request.code {
        Some(typed) => {
            let code = CodeTries::of(&caller).find(&state, &record.plan.rules, typed)?;
            Some(code.ok_or_else(unknown)?)
        }
        None => None,
    };
    // Below cluster version 5 the ledger does not check this.
    let is_other = held.voucher().map(|used| used.code) != code;
    if is_other && !held.is_sold() && held.needs_voucher(&record.plan) {
        return Err(rejections::problem(Rejection::VoucherNeeded).at("code"));
    }
    let command = Command::UseVoucher { order, buyer, code };
    let deadline = state.config.limits.deadline;
    let committed = state
        .backend
        .propose(order.home(), command, deadline)
        .await?;
    committed
        .outcome
        .map_err(|why| rejections::problem(why).at("code"))?;
    let (found, _) = find_visible(&state, &id, &caller, Task::Orders, true).await?;
    let places = Places::of(&state, &record);
    Ok(axum::Json(OrderView::of(&places, &found, true)))
}
