//! Application of a promo code to a held order.

use api_types::orders::OrderView;
use api_types::problem::{Code, Problem};
use api_types::vouchers::VoucherCodeRequest;
use ledger::command::Command;
use ledger::{Rejection, version};

use super::tries::CodeTries;
use crate::auth::{Caller, Task};
use crate::halls::Places;
use crate::orders::view::order_view;
use crate::orders::{FoundOrder, find_own_held, find_visible};
use crate::{Context, rejections};

/// Uses a voucher for an order, in place of any other.
pub async fn set(
    context: &Context,
    caller: Caller,
    id: &str,
    request: VoucherCodeRequest,
) -> Result<OrderView, Problem> {
    let buyer = caller.require_buyer()?;
    let found = find_own_held(context, id, buyer).await?;
    let order = found.id();
    let FoundOrder::Open(held) = &found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    context.require_version(order.home(), version::VOUCHERS)?;
    let record = context.event(found.event())?;
    let unknown = || rejections::problem(Rejection::VoucherUnknown).at("code");
    let code = match &request.code {
        Some(typed) => {
            let code = CodeTries::of(&caller).find(context, &record.plan.rules, typed)?;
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
    let deadline = context.config.limits.deadline;
    let committed = context
        .backend
        .propose(order.home(), command, deadline)
        .await?;
    committed
        .outcome
        .map_err(|why| rejections::problem(why).at("code"))?;
    let (found, _) = find_visible(context, id, &caller, Task::Orders, true).await?;
    let places = Places::of(context, &record)?;
    Ok(order_view(&places, &found, true))
}
